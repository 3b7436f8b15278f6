package observe

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// maxOutputSize fits a listing of half a million segments.
const maxOutputSize = 256 << 20

// output is a file with what ls, du and df printed on one broker.
type output struct {
	name      string
	id        *int32 // from a line such as node.id=2
	named     *int32 // from the name of the file, or from the only output of df
	host      string // on which the commands ran, or ""
	listing   *listing
	duDirs    []string // the log directories whose own files du shows, even if they have no partition
	volumes   []volume
	exhausted []string // see [dfReader]
	rest      []byte   // the output of du or of a Kafka tool in the same file, with the other lines blank; nil if there is none
}

// IsBrokerOutput reports whether the first MiB of a file has the output of df or of ls -l on a log directory, or that of
// du with a broker's ID.
func IsBrokerOutput(data []byte) bool {
	if extract.Listing.Is(data) || extract.Settings.Is(data) {
		return extract.Listing.Is(data)
	}
	text, err := kafkaconf.Normalize(data[:min(len(data), 1<<20)])
	if err != nil {
		return false
	}
	if !strings.Contains(text.Full, "%") && !strings.Contains(text.Full, "-r") && !strings.Contains(text.Full, ".id") {
		return false
	}
	hasID, hasSizes := false, false
	for l := range shell.Lines(strings.Split(text.Full, "\n")) {
		hasID, hasSizes = hasID || idLine.MatchString(l.Text), hasSizes || duLine.MatchString(l.Text) || duDirIn(l.Text) != ""
		if l.File != nil && isKafkaFile(l.File.Name) || matchRow(l.Text) != nil || hasID && hasSizes {
			return true
		}
	}
	return false
}

// isOutput reports whether a file is for [readOutput].
func isOutput(s inventory.Source) bool {
	return IsBrokerOutput(s.Data) || inventory.Detect(s.Data, s.Name) == kafkaconf.FormatDiskUsage
}

// duFile matches a line of du for a file that each log directory has.
var duFile = regexp.MustCompile(`^\d[\d.,]* ?[kKM]?i?B?[ \t]+(?:[\d-]+ [\d:]+[ \t]+)?((?:[^\d\s].*)?/)?(?:meta\.properties|[a-z-]+-offset-checkpoint)$`) //text:no

// duDirIn returns the log directory that a line of du shows by one of its own files, or "".
func duDirIn(line string) string {
	if !strings.HasSuffix(line, "meta.properties") && !strings.HasSuffix(line, "-checkpoint") {
		return ""
	}
	if match := duFile.FindStringSubmatch(line); match != nil {
		return path.Clean(match[1])
	}
	return ""
}

// isLargeEntry reports whether a line starts with a size that an empty log directory cannot explain.
func isLargeEntry(line string) bool {
	size, _, ok := shell.ParseSize(strings.Fields(line)[0], units.KiB)
	return ok && size >= 100*units.MiB
}

// duLine matches a line of du for a partition, or its second half.
var duLine = regexp.MustCompile(`^(?:\d[\d.,]* ?[kKMGTP]?i?B?[ \t]+(?:\S+[ \t]+){0,2}|/)\S+-\d+/?$`) //text:no

var idLine = regexp.MustCompile(`^(?:\S+:)?(?:node|broker)\.id ?= ?(\d{1,10})$`) //text:no

// kafkaLine matches a line of kafka-topics.sh, kafka-configs.sh, kafka-log-dirs.sh or server.properties.
var kafkaLine = regexp.MustCompile(`^\s*(?:Topic:|log\.[a-z.]+ ?=)|onfigs for |"logDirs"`) //text:no

func newOutput(name string) *output {
	out := &output{name: name}
	if id, ok := idInName(name); ok {
		out.named = &id
	}
	return out
}

func readOutput(source inventory.Source) (*output, error) {
	if len(source.Data) > maxOutputSize {
		return nil, fmt.Errorf("the file is larger than %s; list one log directory per file", units.Bytes(maxOutputSize))
	}
	text, err := kafkaconf.Normalize(source.Data)
	if err != nil {
		return nil, err
	}
	out := newOutput(source.Name)
	ls, df := newListingReader(), dfReader{}
	lines := strings.Split(text.Full, "\n")
	hasSizes, hasLarge, hosts := false, false, map[string]bool{}
	for l := range shell.Lines(lines) {
		line := l.Text
		handled, err := ls.line(l)
		if !handled {
			err = cmp.Or(df.line(line), out.readID(line))
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", l.Index+1, err)
		}
		hasSizes = hasSizes || !handled && duLine.MatchString(line) && matchRow(line) == nil
		if !handled && matchRow(line) == nil {
			hasLarge = hasLarge || isLargeEntry(line)
			if dir := duDirIn(line); dir != "" && !slices.Contains(out.duDirs, dir) {
				out.duDirs = append(out.duDirs, dir)
			} else if host := commandHost(line); host != "" {
				out.host, hosts[host] = host, true
			}
		}
		// The reader of du needs the block size of macOS.
		if handled || matchRow(line) != nil || dfHeaderLine(line) && df.unit != 512 || idLine.MatchString(line) || l.Dir != "" && !kafkaLine.MatchString(line) {
			if lines[l.Index] = ""; l.Wrapped {
				lines[l.Index+1] = ""
			}
		}
	}
	if len(hosts) > 1 {
		out.host = ""
	}
	// The reader of du says what is wrong with an output that shows neither partitions nor an empty log directory.
	hasSizes = hasSizes || out.duDirs != nil && hasLarge && df.volumes == nil || out.duDirs == nil && !IsBrokerOutput(source.Data)
	if hasSizes || slices.ContainsFunc(lines, func(line string) bool { return line != "" && kafkaLine.MatchString(line) }) {
		out.rest = []byte(strings.Join(lines, "\n"))
	}
	out.volumes, out.exhausted = df.volumes, df.exhausted
	if out.listing, err = ls.finish(); err == errNoPartition && (hasSizes || out.volumes != nil || extract.Listing.Is(source.Data)) {
		err = nil
	}
	return out, err
}

func (out *output) readID(line string) error {
	match := idLine.FindStringSubmatch(line)
	if match == nil {
		return nil
	}
	id, err := strconv.ParseInt(match[1], 10, 32)
	if err != nil || out.id != nil && *out.id != int32(id) {
		return fmt.Errorf("invalid or second broker ID %s; use one file per broker", match[1])
	}
	out.id = new(int32(id))
	return nil
}
