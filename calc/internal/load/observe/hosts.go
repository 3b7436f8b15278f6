package observe

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// hostPatterns find the host of the lines that follow: in kubectl or docker exec, ssh, Ansible's header, pdsh's prefix, or else the prompt.
//
//text:no
var hostPatterns = []*regexp.Regexp{
	regexp.MustCompile(`\b(?:exec|ssh)(?: +(?:-[ncuplo]|--namespace|--container|--context|--user) +\S+| +-\S+)* +(?:\S+[@/])?(\w[\w.-]*)(?: |$)`),
	regexp.MustCompile(`^([\w.-]+)(?: \| [A-Z]+|: +/dev/)`),
	regexp.MustCompile(`^[^@#$]{0,40}@([\w.-]+)[^@]*?[$#%](?: |$)`),
}

// maxHosts limits the parts of a file. One with more is not split, and is rejected if it shows anything twice.
const maxHosts = 1000

// isLargeTable reports whether a file is a table of topics that would take long to search for prompts.
func isLargeTable(data []byte) bool {
	const large, start = 1 << 20, 64 << 10
	return len(data) > large && sheet.Is(string(data[:start]), false)
}

// byHost replaces each file that has the output of ls, du or df from several hosts by one file per host, named "FILE (on HOST)".
// It also applies [byRun]. The lines keep their numbers.
func byHost(sources []inventory.Source) (all []inventory.Source) {
	for _, s := range sources {
		if snapshot.Is(s.Data) || isLargeTable(s.Data) {
			all = append(all, s)
			continue
		}
		text, _ := kafkaconf.Normalize(s.Data) // its reader reports an error
		hosts, starts := sections(text.Full, brokerIn)
		if len(hosts) < 2 || hosts[0] == "" { // an ID may also follow its output
			hosts, starts = sections(text.Full, hostIn)
		}
		var parts []inventory.Source
		if len(hosts) == 1 {
			parts = byRun(s.Name, text.Full)
		} else if len(hosts) > 1 && len(hosts) <= maxHosts {
			for _, part := range splitHosts(s.Name, text.Full, hosts, append(starts, len(text.Full))) {
				parts = append(parts, byRun(part.Name, string(part.Data))...)
			}
		}
		if len(hosts) < 2 && len(parts) < 2 || parts == nil {
			parts = []inventory.Source{s}
		}
		all = append(all, parts...)
	}
	return all
}

// sections returns the hosts that have output in a text, in their order, and the offsets of the lines that name them.
func sections(text string, hostIn func(line string) string) (hosts []string, starts []int) {
	host, start, offset := "", 0, 0
	for line := range strings.Lines(text) {
		if named := hostIn(line); named != "" && named != host {
			host, start = named, offset
		}
		if (hosts == nil || hosts[len(hosts)-1] != host) && showsUsage(strings.TrimSpace(line)) {
			hosts, starts = append(hosts, host), append(starts, start)
		}
		offset += len(line)
	}
	return hosts, starts
}

// announcedID matches the line node.id=2, and the command that prints it.
var announcedID = regexp.MustCompile(`(?:^|\becho +['"]?)(?:node|broker)\.id=(\d{1,9})\b`) //text:no

// brokerIn returns the broker that a line announces, as the name of a host, or "".
func brokerIn(line string) string {
	if len(line) < 1000 && strings.Contains(line, ".id=") {
		if m := announcedID.FindStringSubmatch(line); m != nil {
			return "broker " + m[1] //text:no
		}
	}
	return ""
}

// splitHosts returns one file per host, sorted by name. The section of hosts[i] is text[starts[i]:starts[i+1]]. Blank lines
// stand for the earlier sections of other hosts.
func splitHosts(name, text string, hosts []string, starts []int) (parts []inventory.Source) {
	data, ends := map[string][]byte{}, map[string]int{} // ends: the lines of the file up to the host's last section
	lines := 0
	// A loop has its command only once, and that says which unit the sizes have.
	loop := loopCommand.FindString(text[:starts[0]])
	if loop != "" {
		loop = "$ " + loop
	}
	starts[0] = 0
	for i, host := range hosts {
		if data[host] == nil && lines > 0 {
			data[host] = []byte(loop)
		}
		section := text[starts[i]:starts[i+1]]
		data[host] = append(append(data[host], strings.Repeat("\n", lines-ends[host])...), section...)
		lines += strings.Count(section, "\n")
		ends[host] = lines
	}
	for _, host := range slices.Sorted(maps.Keys(data)) {
		parts = append(parts, inventory.Source{Name: name + hostMark + cmp.Or(host, "the first host") + ")", Data: data[host]})
	}
	return parts
}

var loopCommand = regexp.MustCompile(`\bd[uf] +-[\w =-]+`) //text:no

const (
	hostMark    = " (on " //text:no
	splitAdvice = "use one file per broker, or keep the prompt or the command that names each of up to 1,000 hosts"
)

// HostOf returns the host in the name of a part of a file that has the output of several, or "".
func HostOf(name string) string {
	name, _, _ = strings.Cut(name, runMark)
	_, host, _ := strings.Cut(name, hostMark)
	return strings.TrimSuffix(host, ")")
}

// wholeFile returns the name of the file that [byHost] has taken a part from.
func wholeFile(name string) string {
	name, _, _ = strings.Cut(name, runMark)
	name, _, _ = strings.Cut(name, hostMark)
	return name
}

// withoutFile returns the host in a name that [byHost] has made, or else the name of the file.
func withoutFile(name string) string { return cmp.Or(HostOf(name), wholeFile(name)) }

func hostIn(line string) string {
	if len(line) > 1000 || !strings.ContainsAny(line, "@|%") && !strings.Contains(line, "exec ") && !strings.Contains(line, "ssh ") {
		return ""
	}
	for _, pattern := range hostPatterns {
		if m := pattern.FindStringSubmatch(strings.TrimSpace(line)); m != nil {
			return m[1]
		}
	}
	return ""
}

// ownCommand matches a line with df, du or ls. On a jump host, other commands can show any broker.
var ownCommand = regexp.MustCompile(`[\s'"(](?:df|du|l[sl]|echo)(?:\s|$)`) //text:no

// commandHost returns the host on which a line runs df, du or ls, or "".
func commandHost(line string) string {
	host := hostIn(line)
	isRemote := strings.Contains(line, "exec ") || strings.Contains(line, "ssh ")
	if host == "" || isRemote && !hostPatterns[0].MatchString(line) || !ownCommand.MatchString(line) && !hostPatterns[1].MatchString(line) {
		return ""
	}
	return host
}

// showsUsage reports whether a line is from df, or from ls or du on a partition.
func showsUsage(line string) bool {
	return len(line) < 1000 && (matchRow(line) != nil || duLine.MatchString(line) || duDirIn(line) != "" || strings.HasSuffix(line, ".log") && segmentLine.MatchString(line))
}
