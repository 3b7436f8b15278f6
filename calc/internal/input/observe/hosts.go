package observe

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/input/sheet"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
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
// The lines keep their numbers.
func byHost(sources []inventory.Source) (all []inventory.Source) {
	for _, s := range sources {
		if snapshot.Is(s.Data) || isLargeTable(s.Data) {
			all = append(all, s)
			continue
		}
		text, _ := kafkaconf.Normalize(s.Data) // its reader reports an error
		var hosts []string
		var starts []int // of the first output after each change of the host
		host, start, offset := "", 0, 0
		for line := range strings.Lines(text.Full) {
			if named := hostIn(line); named != "" && named != host {
				host, start = named, offset
			}
			if (hosts == nil || hosts[len(hosts)-1] != host) && showsUsage(strings.TrimSpace(line)) {
				hosts, starts = append(hosts, host), append(starts, start)
			}
			offset += len(line)
		}
		if len(hosts) < 2 || len(hosts) > maxHosts {
			all = append(all, s)
			continue
		}
		starts[0] = 0
		all = append(all, splitHosts(s.Name, text.Full, hosts, append(starts, offset))...)
	}
	return all
}

// splitHosts returns one file per host, sorted by name. The section of hosts[i] is text[starts[i]:starts[i+1]]. Blank lines
// stand for the earlier sections of other hosts.
func splitHosts(name, text string, hosts []string, starts []int) (parts []inventory.Source) {
	data, ends := map[string][]byte{}, map[string]int{} // ends: the lines of the file up to the host's last section
	lines := 0
	for i, host := range hosts {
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

const (
	hostMark    = " (on " //text:no
	splitAdvice = "use one file per broker, or keep the prompt or the command that names each of up to 1,000 hosts"
)

// withoutFile returns the host in a name that [byHost] has made, and any other name as it is.
func withoutFile(name string) string {
	_, host, _ := strings.Cut(name, hostMark)
	return cmp.Or(host, name)
}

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

// showsUsage reports whether a line is from df, or from ls or du on a partition.
func showsUsage(line string) bool {
	return len(line) < 1000 && (matchRow(line) != nil || duLine.MatchString(line) || strings.HasSuffix(line, ".log") && segmentLine.MatchString(line))
}
