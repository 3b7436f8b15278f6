package observe

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// maxOutputSize fits a listing of half a million segments.
const maxOutputSize = 256 << 20

// output is a file with what ls, df or both printed on one broker.
type output struct {
	name    string
	id      *int32 // from a line such as node.id=2
	listing *listing
	volumes []volume
	rest    []byte // the output of a Kafka tool in the same file, with the other lines blank; nil if there is none
}

// IsBrokerOutput reports whether the first MiB of a file has the output of df, or of ls -l on a log directory.
func IsBrokerOutput(data []byte) bool {
	text, err := kafkaconf.Normalize(data[:min(len(data), 1<<20)])
	if err != nil {
		return false
	}
	for line := range strings.Lines(text.Full) {
		line = strings.TrimSpace(line)
		if f, ok := parseFile(line); ok && isKafkaFile(f.name) || matchRow(line) != nil {
			return true
		}
	}
	return false
}

var idLine = regexp.MustCompile(`^(?:\S+:)?(?:node|broker)\.id ?= ?(\d{1,10})$`) //text:no

// kafkaLine matches a line of kafka-topics.sh, kafka-configs.sh, kafka-log-dirs.sh or server.properties.
var kafkaLine = regexp.MustCompile(`^\s*(?:Topic:|log\.[a-z.]+ ?=)|onfigs for |"logDirs"`) //text:no

func readOutput(source inventory.Source) (*output, error) {
	if len(source.Data) > maxOutputSize {
		return nil, fmt.Errorf("the file is larger than %s; list one log directory per file", units.Bytes(maxOutputSize))
	}
	text, err := kafkaconf.Normalize(source.Data)
	if err != nil {
		return nil, err
	}
	out := &output{name: source.Name}
	ls, df := newListingReader(), dfReader{}
	lines := strings.Split(text.Full, "\n")
	for i, line := range lines {
		line = strings.TrimSpace(line)
		handled, err := ls.line(line)
		if !handled {
			err = cmp.Or(df.line(line), out.readID(line))
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if handled || matchRow(line) != nil || dfHeaderLine(line) || strings.HasSuffix(line, ":") && !kafkaLine.MatchString(line) {
			lines[i] = ""
		}
	}
	if slices.ContainsFunc(lines, kafkaLine.MatchString) {
		out.rest = []byte(strings.Join(lines, "\n"))
	}
	out.volumes = df.volumes
	out.listing, err = ls.finish()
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

var (
	groupedNumber = regexp.MustCompile(`^\d{1,3}(?:[,.']\d{3})+$`)
	roundedSize   = regexp.MustCompile(`^(\d{1,15})(?:[.,](\d{1,2}))? ?([BkKMGTPE])(i?B?)$`)
)

// parseSize reads a count of units, or a rounded size such as 1.5G.
func parseSize(text string, unit units.Bytes) (size units.Bytes, rounded, ok bool) {
	if n, err := strconv.ParseUint(text, 10, 63); err == nil {
		return units.Bytes(intmath.MulDiv(int64(n), int64(unit), 1)), false, true
	}
	if groupedNumber.MatchString(text) {
		return parseSize(strings.NewReplacer(",", "", ".", "", "'", "").Replace(text), unit)
	}
	match := roundedSize.FindStringSubmatch(text)
	if match == nil {
		return 0, false, false
	}
	hundredths, _ := strconv.ParseInt(match[1]+(match[2] + "00")[:2], 10, 64)
	base, scale := int64(1024), int64(1)
	if match[3] == "k" || match[4] == "B" {
		base = 1000
	}
	for range strings.Index("BKMGTPE", strings.ToUpper(match[3])) {
		scale *= base
	}
	return units.Bytes(intmath.MulDiv(hundredths, scale, 100)), scale > 1, true
}
