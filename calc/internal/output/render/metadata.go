package render

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/gap"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/format"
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

// JSON returns the result as partsize-metadata-check/1.
func (m *Metadata) JSON() ([]byte, error) {
	if m.Finding == nil {
		return format.IndentedJSON(metadataJSON{Sentence: m.Sentence(), Assumed: []calc.Assumption{}, Format: metadataFormat,
			Verdict: "nothing to check", Topics: []metadataTopicJSON{}, Traps: []trapJSON{}, Warnings: append([]string{}, m.Warnings...)})
	}
	return format.IndentedJSON(metadataJSONOf(m.Finding, m.Assumed, m.Warnings))
}

// Draft returns the verdict and its cause. The caller adds the question and the fix.
func (m *Metadata) Draft() brief.Draft {
	f := m.Finding
	d := brief.Draft{Assumed: m.Assumed, Ignores: gap.Capacity | gap.Usage}
	if f == nil {
		d.Headline = "Nothing to check: no topic has remote.storage.enable=true"
		d.Next = []brief.Step{{Type: "--service NAME", For: "check the limits of a managed service"}, {Type: "disk=SIZE", For: "check whether the disks fit"}}
		return d
	}
	d.Headline, _, _ = strings.Cut(strings.TrimSuffix(m.Sentence(), "."), ". ")
	d.Figures, d.Next = m.retentionTable(), []brief.Step{{Type: "--details", For: "the minimum term by term, each topic, all warnings"}}
	if d.Figures.Indented, d.Figures.Rows = true, d.Figures.Rows[1:]; Unsafe(f) {
		d.Status = brief.Fails
	}
	if f.Verdict == calc.VerdictUnbounded {
		d.Headline = fmt.Sprintf("Safe, but %s grows by %s per year", calc.MetadataTopicName, f.PerYear)
	} else if f.Verdict == calc.VerdictAtRisk {
		d.Headline = fmt.Sprintf("At risk from %s: a restart or reassignment can orphan remote segments", format.Duration(f.From))
		d.Cause = fmt.Sprintf("%s is deleted before the segments that it describes. No broker can then read or delete them (KAFKA-15682).",
			calc.MetadataTopicName)
		if d.Findings = []string{restartText(f)}; len(f.Topics) > 1 {
			d.Headline += " " + fmt.Sprintf("of %s", byRisk(f)[0].Name)
		}
	}
	if f.Verdict == calc.VerdictAtRisk && slices.ContainsFunc(m.Assumed, func(a calc.Assumption) bool { return settingOf(a) == "produce" }) {
		d.Headline, d.Findings = "At risk: a restart or reassignment can orphan remote segments", nil // the time is that of an example
	}
	for _, trap := range f.TrapGroups() {
		d.Findings = append(d.Findings, trap.Kind.Title()+".")
	}
	return d
}
