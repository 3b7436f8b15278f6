package render

import (
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// Metadata is the result of the check of __remote_log_metadata.
type Metadata struct {
	Finding    *core.MetadataFinding // nil if no topic is tiered
	Throughput string
	Assumed    []core.Assumption
	Warnings   []string

	HasTopics bool // otherwise one with the broker defaults stands in for them
	// HasOwnRetention is false if only a broker's property has the retention of the metadata.
	HasOwnRetention bool
	HasThroughput   bool // of every topic; otherwise the times are those of an example
}

// Unsafe reports whether a finding is a violation.
func Unsafe(f *core.MetadataFinding) bool { return f.Verdict == core.VerdictAtRisk || !f.Covered }

// Sentence summarizes the result.
func (m *Metadata) Sentence() string {
	if m.Finding == nil {
		return "No topic has remote.storage.enable=true."
	}
	if m.isUnknown() {
		return brief.Words{}.Sentences(brief.UnknownWithout(topicsGap))
	}
	if m.restsOnProperty() {
		return brief.Words{}.Sentences(brief.SafeIfAsProperty(m.Finding.Retention), brief.PropertyOnlyCreates{})
	}
	return metadataSummary(m.Finding, m.Assumed)
}

var topicsGap = gap.Gap{Missing: "the retention of the tiered topics", Next: gap.RunTool("kafka-topics.sh --describe"), About: gap.Configs}

// dependsOnTopics reports whether a topic that the input lacks can outlive its metadata.
func (m *Metadata) dependsOnTopics() bool { return !m.HasTopics && m.Finding.Retention >= 0 }

// isUnknown reports whether the metadata is safe only for the assumed topic.
func (m *Metadata) isUnknown() bool { return m.dependsOnTopics() && !Unsafe(m.Finding) }

var ownRetentionGap = gap.Gap{
	Missing: "the retention of " + core.MetadataTopicName, About: gap.Configs,
	Next: gap.RunTool("kafka-topics.sh --describe --topic " + core.MetadataTopicName),
}

// restsOnProperty reports whether the metadata is safe only if its topic has the retention of the broker's property.
func (m *Metadata) restsOnProperty() bool { return !m.HasOwnRetention && !Unsafe(m.Finding) }

// The values of "verdict" that are no [core.Verdict].
const (
	nothingToCheck = "nothing to check" //text:no
	unknownVerdict = "unknown"          //text:no
)

// JSON returns the result as partsize-metadata-check/1.
func (m *Metadata) JSON(unsafe bool) ([]byte, error) {
	if m.Finding == nil {
		return format.IndentedJSON(metadataJSON{Sentence: m.Sentence(), Assumed: []core.Assumption{}, Format: metadataFormat,
			Verdict: nothingToCheck, Unsafe: unsafe, Topics: []metadataTopicJSON{}, Traps: []trapJSON{}, Warnings: append([]string{}, m.Warnings...)})
	}
	j := metadataJSONOf(m.Finding, m.Assumed, m.Warnings)
	j.Sentence, j.Unsafe = m.Sentence(), unsafe
	if m.isUnknown() || m.restsOnProperty() {
		j.Verdict = unknownVerdict
		j.Covered = false
	}
	return format.IndentedJSON(j)
}

// Draft returns the verdict and its cause. The caller adds the question and the fix.
func (m *Metadata) Draft() brief.Draft {
	f := m.Finding
	d := brief.Draft{Assumed: m.Assumed, AssumedLines: 2, Ignores: gap.Capacity | gap.Usage}
	if f == nil {
		d.Add(brief.Entry{Rank: brief.Answer, Headline: brief.Finding{Verdict: brief.NothingToCheck, Fact: brief.NothingTiered{}}})
		d.Next = []brief.Step{{Type: "--service NAME", For: "check the limits of a managed service"}, {Type: "disk=SIZE", For: "check whether the disks fit"}}
		return d
	}
	own := brief.Entry{Rank: brief.Answer, Headline: m.finding()}
	d.Figures, d.Next = m.retentionTable(false), []brief.Step{{Type: "--details", For: "the minimum term by term, each topic, all warnings"}}
	if d.Figures.Indented, d.Figures.Rows = true, d.Figures.Rows[1:]; Unsafe(f) {
		own.Status = brief.Fails
	}
	if !m.HasThroughput { // no figure of the first screen rests on the example throughput
		own.Covers = keyset.OfOnePartition
	}
	if m.asksForMinimum() {
		own.Headline = brief.Finding{Fact: brief.MetadataNeeds(f.Least.Time), Also: []brief.Part{brief.DefaultIsSafe{}}}
		own.Covers = append(own.Covers, assumedMetadataRetention)
		d.Figures.Rows = d.Figures.Rows[1:] // the headline has the assumed retention
		if m.HasThroughput {
			own.Says = brief.Finding{When: brief.WithDefault{}, Fact: brief.MetadataGrows(f.PerYear)}
		}
	}
	if f.Verdict == core.VerdictAtRisk && !f.Config.Log.Compact {
		own.Causes = []brief.Part{brief.MetadataDeletedFirst{}}
		if m.HasThroughput {
			own.Causes = append(own.Causes, restartOf(f))
		}
	}
	if m.dependsOnTopics() {
		d.Gaps = []gap.Gap{topicsGap}
	}
	if m.restsOnProperty() && !m.isUnknown() {
		own.Holds.Fact, own.Despite = brief.SafeIfAsProperty(f.Retention), []brief.Open{{Gap: ownRetentionGap}}
		own.Causes = append(own.Causes, brief.PropertyOnlyCreates{})
	}
	d.Add(own)
	for _, trap := range f.TrapGroups() {
		switch trap.Kind {
		case core.TrapCompacted: // the headline has it
		case core.TrapForever: // the row of the minimum safe retention has it
			d.Say(brief.Detail, trap.Kind.Title())
		case core.TrapMSK: // it is reported wherever the cluster runs
			d.Say(brief.Detail, trap.Kind.Title())
		default:
			d.Say(brief.Warning, trap.Kind.Title())
		}
	}
	return d
}

const assumedMetadataRetention = core.MetadataTopicName + ":retention.ms"

// asksForMinimum reports whether the input has the tiered topics, but no retention of the metadata to judge.
func (m *Metadata) asksForMinimum() bool {
	isAssumed := slices.ContainsFunc(m.Assumed, func(a core.Assumption) bool { return a.Key == assumedMetadataRetention })
	return isAssumed && m.HasTopics && m.Finding.Least.OK && m.Finding.Verdict == core.VerdictUnbounded && !Unsafe(m.Finding)
}

// finding returns the verdict of a check that has a tiered topic.
func (m *Metadata) finding() brief.Finding {
	f := m.Finding
	switch {
	case f.Config.Log.Compact:
		return brief.Finding{Verdict: brief.AtRisk, Fact: brief.CompactedMetadata{}}
	case f.Verdict == core.VerdictAtRisk && !m.HasThroughput:
		return brief.Finding{Verdict: brief.AtRisk, Fact: brief.CanOrphan{}}
	case f.Verdict == core.VerdictAtRisk && len(f.Topics) > 1:
		return brief.Finding{Verdict: brief.AtRiskFrom(f.From), Fact: brief.CanOrphan{Topic: byRisk(f)[0].Name}}
	case f.Verdict == core.VerdictAtRisk:
		return brief.Finding{Verdict: brief.AtRiskFrom(f.From), Fact: brief.CanOrphan{}}
	case f.Verdict == core.VerdictUnbounded && !m.HasThroughput:
		return brief.Finding{Verdict: brief.SafeBut, Fact: brief.MetadataKeepsGrowing{}, Only: assuming(m.Assumed)}
	case f.Verdict == core.VerdictUnbounded:
		return brief.Finding{Verdict: brief.SafeBut, Fact: brief.MetadataGrows(f.PerYear), Only: assuming(m.Assumed)}
	case f.Covered:
		return brief.Finding{Verdict: brief.Safe, Fact: brief.MetadataOutlives{}, Only: assuming(m.Assumed)}
	case f.Config.Log.RetentionBytes >= 0:
		return brief.Finding{Verdict: brief.NotAlwaysSafe, Fact: brief.MetadataTooShort{SizeLimit: format.Sizes{HasDisk: true}.Setting(f.Config.Log.RetentionBytes)}}
	}
	return brief.Finding{Verdict: brief.NotAlwaysSafe, Fact: brief.MetadataTooShort{}}
}

// assuming returns the retention values that a safe result assumes, as its condition. It names only the first, because a
// headline leaves out a condition that is too long. Hardly anyone limits the size of the metadata, so the list of assumptions is enough
// for that default.
func assuming(assumed []core.Assumption) []brief.Part {
	retention := slices.DeleteFunc(assumedRetention(assumed), func(a core.Assumption) bool {
		return a.Key == core.MetadataTopicName+":retention.bytes" && a.Value == "-1"
	})
	if len(retention) == 0 {
		return nil
	}
	values := []string{provider.ListAssumptions(retention[:1])}
	if more := len(retention) - 1; more > 0 {
		values = append(values, textfmt.Count(more, "more default", "more defaults"))
	}
	return []brief.Part{brief.Assuming{Values: values}}
}
