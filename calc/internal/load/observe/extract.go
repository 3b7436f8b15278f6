package observe

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file reduces files to what is read from them, for a saved plan.

// Extracts returns files for which [Inventory] has the same result. Snapshots and the plain output of kafka-log-dirs.sh
// stay as they are.
func Extracts(sources []inventory.Source, options inventory.Options, read Reader) ([]inventory.Source, error) {
	options.Extracts = true
	var listings []inventory.Source
	parts := byHost(sources)
	if outputs, others, err := split(parts); err == nil && areMeasurements(outputs) {
		if _, err := build(readKeepingSnapshot(others, options, read), outputs, options, false); err == nil {
			sources = others
			for _, part := range parts {
				if isOutput(part) {
					listings = append(listings, inventory.Source{Name: part.Name, Data: extractListing(part.Data)})
				}
			}
		}
	}
	inv := read(sources, options)
	if err := inv.Err(); err != nil {
		return nil, err
	}
	sources = slices.Clone(sources)
	for i, f := range inv.Files {
		switch data := sources[i].Data; {
		case snapshot.Is(data) || extract.Settings.Is(data) || onlyListsReplicas(f.Format, data):
		case f.Extract == "":
			return nil, errorIn(f.Name, errors.New("the file was not read completely"))
		default:
			sources[i].Data = append([]byte(f.Extract), omissionsOf(data)...)
		}
	}
	return append(sources, listings...), nil
}

// logDirsRemark matches the lines that kafka-log-dirs.sh prints beside its JSON.
//
//text:no
var logDirsRemark = regexp.MustCompile(`^(?:Querying brokers for log directories information|Received log directory [a-z ]+ [\d,]+)?$`)

func onlyListsReplicas(format kafkaconf.Format, data []byte) bool {
	for line := range strings.Lines(string(data)) {
		line = strings.TrimSpace(line)
		isLogDirs := strings.HasPrefix(line, "{") && strings.HasSuffix(line, "}") && strings.Contains(line, `"logDirs"`)
		if !isLogDirs && !logDirsRemark.MatchString(line) {
			return false
		}
	}
	return format == kafkaconf.FormatLogDirs
}

// omissionsOf returns the lines that stand for the filtering commands of a file in its extract.
func omissionsOf(data []byte) (lines []byte) {
	text, _ := kafkaconf.Normalize(data[:min(len(data), 1<<20)]) // its reader has accepted it
	for _, p := range filterPatterns {
		if p.MatchString(text.Full) {
			lines = append(lines, omissionLine(p.format, p.kind)...)
		}
	}
	return lines
}

//text:no
func omissionLine(format kafkaconf.Format, kind kafkaconf.Kind) []byte {
	return fmt.Appendf(nil, "filter %d of %s\n", kind, format)
}

// extractListing returns the files and volumes of a text that [readOutput] has accepted. Commands and headers are written anew.
//
//text:no
func extractListing(data []byte) []byte {
	text, _ := kafkaconf.Normalize(data)
	ls, df := newListingReader(), dfReader{}
	var lines, heading []string
	for l := range shell.Lines(strings.Split(text.Full, "\n")) {
		header := ls.header
		handled, _ := ls.line(l)
		if header != "" && ls.header == "" {
			heading = []string{header + ":"}
		}
		switch total := totalLine.FindStringSubmatch(l.Text); {
		case !handled:
			heading = nil
			if matchRow(l.Text) != nil {
				lines = append(lines, df.command(), l.Text)
			} else if id := idLine.FindStringSubmatch(l.Text); id != nil {
				lines = append(lines, "node.id="+id[1])
			} else if dir := duDirIn(l.Text); dir != "" {
				lines = append(lines, "0 "+dir+"/meta.properties")
			} else if host := commandHost(l.Text); host != "" {
				lines = append(lines, "ssh "+host+" echo")
			}
			_ = df.line(l.Text)
			continue
		case l.File != nil:
			heading = append(heading, l.Text)
		case total == nil:
			heading = append(heading, "...")
		default:
			heading = append(heading, "total "+total[1])
			if total[1] != "0" && !strings.HasPrefix(l.Text, "total") {
				continue // unless a file follows, it may be a number in a config file
			}
		}
		lines = append(lines, heading...)
		heading = nil
	}
	for _, path := range ls.denied {
		lines = append(lines, "ls: cannot open "+path)
	}
	return []byte(string(extract.Listing) + strings.Join(lines, "\n") + "\n")
}

// command returns one after which the next row has the same meaning.
//
//text:no
func (r *dfReader) command() string {
	words := []string{"df"}
	if r.inodes {
		words = append(words, "-i")
	}
	if r.decimal {
		words = append(words, "-H")
	}
	if r.unit > 0 {
		words = append(words, fmt.Sprintf("-B%d", int64(r.unit)))
	}
	if len(r.asked) > 0 {
		words = append(words, quote.Shell(r.asked[0]))
	}
	return strings.Join(words, " ")
}
