package render

import (
	"strings"

	"github.com/partsize/partsize/calc"
)

// Metadata is the result of the check of __remote_log_metadata.
type Metadata struct {
	Finding    *calc.MetadataFinding // nil if no topic is tiered
	Throughput string
	Assumed    []calc.Assumption
	Warnings   []string
}

// Unsafe reports whether a finding is a violation.
func Unsafe(f *calc.MetadataFinding) bool { return f.Verdict == calc.VerdictAtRisk || !f.Covered }

// Sentence summarizes the result.
func (m *Metadata) Sentence() string {
	if m.Finding == nil {
		return "No topic has remote.storage.enable=true."
	}
	return metadataSummary(m.Finding, m.Assumed)
}

// Text formats the result for a terminal.
func (m *Metadata) Text() ([]byte, error) {
	if m.Finding == nil {
		return []byte("nothing to check: no topic has remote.storage.enable=true\n"), nil
	}
	var b strings.Builder
	printMetadata(&b, m.Finding, m.Throughput, m.Assumed)
	return []byte(b.String()), nil
}

// JSON returns the result as partsize-metadata-check/1.
func (m *Metadata) JSON() ([]byte, error) {
	if m.Finding == nil {
		return indentedJSON(metadataJSON{Sentence: m.Sentence(), Assumed: []calc.Assumption{}, Format: metadataFormat,
			Verdict: "nothing to check", Topics: []metadataTopicJSON{}, Traps: []trapJSON{}, Warnings: append([]string{}, m.Warnings...)})
	}
	return indentedJSON(metadataJSONOf(m.Finding, m.Assumed, m.Warnings))
}
