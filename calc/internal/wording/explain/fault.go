package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Fault is the fact of a finding that has an ID. Its phrase is one short statement.
type Fault interface {
	brief.Part
	Describe(brief.Words) Description
}

// Description is what the details and JSON add to the phrase of a [Fault].
type Description struct {
	Title string
	Key   string       // the setting whose documentation applies, or ""
	Rule  string       // the class and method in Kafka
	OS    bool         // Kafka's requirements on the operating system apply
	Issue string       // in Kafka's tracker, or ""
	More  []brief.Part // sentences
}

func describe(title, key, rule string, more ...brief.Part) Description {
	return Description{Title: title, Key: key, Rule: rule, More: more}
}

func describeOS(title, rule string, more ...brief.Part) Description {
	return Description{Title: title, Rule: rule, OS: true, More: more}
}

// The methods of Kafka 4.3.1 that findings cite.
const (
	RuleAppend      = "UnifiedLog.append"
	RuleRoll        = "LogSegment.shouldRoll"
	RuleOpen        = "LogSegment.open"
	RuleNewest      = "LogSegment.largestTimestamp"
	RuleDeletable   = "UnifiedLog.deletableSegments"
	RuleBySize      = "UnifiedLog.deleteRetentionSizeBreachedSegments"
	RuleByTime      = "UnifiedLog.deleteRetentionMsBreachedSegments"
	RuleCheck       = "LogManager.cleanupLogs"
	RulePreallocate = "AbstractIndex.createAndAssignMmap"
	RuleValidate    = "UnifiedLog.analyzeAndValidateRecords"
	RuleOffline     = "LogManager.handleLogDirFailure"
	RuleCleaner     = "LogCleaner.CleanerThread"
	RuleCleanable   = "LogCleanerManager.cleanableOffsets"
	RuleCleaned     = "Cleaner.cleanSegments"
)

// Titled is a fault whose phrase needs its title to stand alone.
type Titled struct{ Fault Fault }

// Phrase returns the title and the statement.
func (t Titled) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s. %s", brief.Title(t.Fault.Describe(w).Title), t.Fault.Phrase(w).Capital())
}

// when returns a part if it applies, and otherwise nil, which is left out of any text.
func when(applies bool, part brief.Part) brief.Part {
	if applies {
		return part
	}
	return nil
}

func replicas(n int64) string { return textfmt.Count(n, "replica", "replicas") }

// PartitionSize is a size of the simulated partition.
type PartitionSize struct {
	Bytes  units.Bytes
	Skewed bool
}

// Phrase implements [brief.Part].
func (p PartitionSize) Phrase(w brief.Words) brief.Phrase {
	if p.Skewed {
		return w.Say("%s for the hottest partition", p.Bytes)
	}
	return w.Say("%s per partition", p.Bytes)
}

// setting is the value of a setting, in the units in which it was most likely written.
type setting units.Bytes

func (s setting) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s", format.Sizes{Units: w.Units, HasDisk: true}.Setting(units.Bytes(s)))
}
