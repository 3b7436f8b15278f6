package kafkaconf

import (
	"strings"
)

// wrappedLine is a line of tool output whose wrapped parts are being joined.
type wrappedLine struct {
	text     []byte
	number   int
	parts    int
	isTopic  bool // a line of kafka-topics.sh
	inList   bool // the text ends in a comma-separated list of settings
	marked   bool // the text has " sensitive="
	synonyms bool // the text has "synonyms={"
}

// maxParts is the most parts of one wrapped line. Throttled replica lists make lines of many kilobytes.
const maxParts = 10_000

// unwrap passes each trimmed line of kafka-topics.sh and kafka-configs.sh output to use. It first joins the parts of
// lines that a terminal, a pager or a mail program wrapped.
func (d *describeReader) unwrap(text string, use func(line string, number int)) {
	var current wrappedLine
	var guessed tally
	flush := func() {
		if len(current.text) > 0 {
			use(strings.TrimSpace(string(current.text)), current.number)
		}
		current = wrappedLine{text: current.text[:0]}
	}
	number := 0
	for line := range d.reader.lines(text) {
		number++
		trimmed := strings.TrimSpace(line)
		if trimmed == "" || trimmed[0] == '#' {
			if trimmed != "" || line == "" {
				flush()
			}
			continue
		}
		header, isHeader := parseHeader(trimmed)
		isTopic := strings.HasPrefix(trimmed, "Topic:")
		if len(current.text) > 0 && current.parts < maxParts && !isHeader && !isTopic {
			if separator, ok := d.continuation(&current, line, trimmed); ok {
				if current.isTopic || current.inList {
					guessed.add(int64(number))
				}
				current.append(separator + line)
				continue
			}
		}
		flush()
		current.number, current.isTopic, current.inList = number, isTopic, isHeader && header.rest != ""
		current.append(line)
	}
	flush()
	if guessed.count > 0 {
		d.reader.warn(Incomplete, int(guessed.lines[0]), "wrapped lines were joined to the line above (lines: %s); check the values, or use the unwrapped output", guessed)
	}
}

func (w *wrappedLine) append(part string) {
	overlap := max(0, len(w.text)-len(" sensitive="))
	w.text = append(w.text, part...)
	w.parts++
	added := string(w.text[overlap:])
	w.inList = w.inList || w.isTopic && strings.Contains(added, "Configs:")
	w.marked = w.marked || sensitiveMark(added) >= 0
	w.synonyms = w.synonyms || strings.Contains(added, "synonyms={")
}

// continuation reports whether a line continues the current one, and what to put between them.
func (d *describeReader) continuation(w *wrappedLine, line, trimmed string) (separator string, ok bool) {
	tail := string(w.text[max(0, len(w.text)-2*longestKey):])
	switch {
	case w.inList:
		return d.listContinuation(strings.TrimSpace(tail), line, trimmed)
	case w.isTopic:
		if startsWithLabel(trimmed) {
			return " ", true
		}
		// A wrap inside a label or a number, or between a label and its value.
		joined := tail[max(0, len(tail)-len("ReplicationFactor")):] + line
		hasLabel := hasAny(joined[min(len(joined), strings.LastIndexByte(joined[:len(joined)-len(line)], ':')+1):], topicLabels...)
		return "", hasLabel || strings.Trim(trimmed, "0123456789, ") == "" || strings.HasSuffix(tail, ":") && !strings.ContainsAny(trimmed, " =")
	case strings.HasSuffix(strings.TrimSpace(tail), "}"), w.marked && sensitiveMark(line) >= 0:
		return "", false
	case strings.HasPrefix(trimmed, "sensitive="), strings.HasPrefix(trimmed, "synonyms="):
		return " ", true
	case w.synonyms:
		return "", strings.Contains(line, "}") || strings.Contains(line, "_CONFIG") || strings.HasSuffix(trimmed, ",") || settingKey(line) == ""
	case w.marked:
		return "", strings.Contains(tail+line, "synonyms={") || strings.Contains(line, "{")
	}
	// A wrap before or inside " sensitive=".
	return "", settingKey(tail) != "" && !isKeyLike(settingKey(line)) && sensitiveMark(tail+line) >= 0
}

// listContinuation is [describeReader.continuation] for a line that ends in a list of settings.
func (d *describeReader) listContinuation(tail, line, trimmed string) (separator string, ok bool) {
	key := settingKey(trimmed)
	if strings.ContainsAny(strings.ReplaceAll(trimmed, ", ", ","), " \t") {
		return "", false
	}
	last := tail[strings.LastIndexAny(tail, ", \t")+1:]
	last = strings.TrimPrefix(last, "Configs:")
	lastKey, lastValue, assigned := strings.Cut(last, "=")
	complete := last == "delete" || last == "compact"
	if f := d.reader.known(lastKey).topic; assigned && lastValue != "" {
		complete = true
		if f != nil {
			_, problem := parseValue(f.typ, f.words, lastValue)
			complete = problem == ""
		}
	}
	switch {
	case (complete || last == "") && d.reader.known(key).broker != nil && d.reader.known(key).topic == nil:
		return "", false // server.properties follows
	case complete && d.reader.known(key).topic != nil:
		return ",", true
	case last == "":
		return "", key != "" || strings.HasSuffix(tail, ",")
	}
	return "", !complete || strings.ContainsAny(trimmed, "=,") || strings.Trim(line, "0123456789:") == ""
}

func startsWithLabel(text string) bool {
	for _, label := range topicLabels {
		if strings.HasPrefix(text, label) {
			return true
		}
	}
	return false
}
