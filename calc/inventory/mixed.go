package inventory

import (
	"regexp"
	"strings"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// lsLine matches any line of ls -l but the name of a directory, and duLine any line of du.
//
//text:no
var (
	lsLine = regexp.MustCompile(`^(?:[ \d.KMG]*[-dl][-rwxsStT]{9}\S? |total \d)`)
	duLine = regexp.MustCompile(`^ *\d[\d.,']* ?[kKMGTP]?i?B?[ \t]+[^\s=,:]+ *$`)
)

// logDirsLine matches the lines that kafka-log-dirs.sh prints.
var logDirsLine = regexp.MustCompile(`^(?:Querying brokers for log dir|Received log directory information|\{"(?:version|brokers)":)`) //text:no

// cutLogDirs separates the output of kafka-log-dirs.sh from that of kafka-topics.sh or kafka-configs.sh in the same file.
// Both parts keep their line numbers. ok is false unless the file has both.
func cutLogDirs(s Source, format kafkaconf.Format) (rest, logDirs Source, ok bool) {
	isTopics := func(f kafkaconf.Format) bool { return f == kafkaconf.FormatTopics || f == kafkaconf.FormatDescribe }
	if !isTopics(format) && format != kafkaconf.FormatLogDirs {
		return s, logDirs, false
	}
	text, err := kafkaconf.Normalize(s.Data)
	if err != nil || !strings.Contains(text.Full, `"logDirs"`) {
		return s, logDirs, false
	}
	lines := strings.Split(text.Full, "\n")
	cut := make([]string, len(lines))
	for i, line := range lines {
		if logDirsLine.MatchString(strings.TrimSpace(line)) {
			cut[i], lines[i] = line, ""
		}
	}
	rest, logDirs = Source{s.Name, []byte(strings.Join(lines, "\n"))}, Source{s.Name, []byte(strings.Join(cut, "\n"))}
	return rest, logDirs, isTopics(Detect(rest.Data, s.Name)) && Detect(logDirs.Data, s.Name) == kafkaconf.FormatLogDirs
}

// cutSizes separates the output of ls -l or du from the output of a Kafka tool in the same file. Both parts keep their
// line numbers. ok is false if the file has no such sizes.
func cutSizes(s Source, format kafkaconf.Format) (rest Source, sizes Text, ok bool) {
	if format != kafkaconf.FormatTopics && format != kafkaconf.FormatDescribe {
		return s, sizes, false
	}
	text, _ := kafkaconf.Normalize(s.Data) // its format was detected
	lines := strings.Split(text.Full, "\n")
	pattern := lsLine
	for _, line := range lines {
		switch line = strings.TrimLeft(line, " "); {
		case line == "" || line[0] != '-' && (line[0] < '0' || line[0] > '9'):
		case listingLine.MatchString(line):
			pattern, sizes.Format = lsLine, kafkaconf.FormatListing
		case sizes.Format == "" && diskUsageLine.MatchString(line):
			pattern, sizes.Format = duLine, kafkaconf.FormatDiskUsage
		}
	}
	if sizes.Format == "" {
		return s, sizes, false
	}
	cut := make([]string, len(lines))
	for i, line := range lines {
		isDirectory := strings.HasSuffix(strings.TrimSpace(line), ":") && i+1 < len(lines) && lsLine.MatchString(lines[i+1]) && !strings.Contains(line, " are:")
		if pattern.MatchString(line) || isDirectory && pattern == lsLine {
			cut[i], lines[i] = line, ""
		} else if strings.Contains(line, "du ") { // the command determines the unit
			cut[i] = line
		}
	}
	sizes.Name, sizes.Full = s.Name, strings.Join(cut, "\n")
	sizes.Body = sizes.Full
	return Source{s.Name, []byte(strings.Join(lines, "\n"))}, sizes, true
}

// addSizes adds the sizes that [cutSizes] found in the document's file.
func (d *Document) addSizes(sizes Text, options Options) {
	if options.Parser == nil {
		d.Warnings = append(d.Warnings, kafkaconf.Notice{Text: "the output of " + string(sizes.Format) + " is skipped; put it in a separate file", Effect: kafkaconf.Incomplete})
		return
	}
	part := options.Parser([]Text{sizes}, options)[0]
	if part.Err != nil {
		d.Warnings = append(d.Warnings, kafkaconf.Notice{Text: part.Err.Error(), Effect: kafkaconf.Incomplete})
		return
	}
	d.Sizes, d.Segments, d.Detail, d.Warnings = part.Sizes, part.Segments, part.Detail, append(d.Warnings, part.Warnings...)
}
