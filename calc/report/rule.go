package report

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/sim"
)

// Rule names the class and method of Kafka 4.3.1 that implements a behavior.
type Rule string

// The rules that breakdowns and findings cite.
const (
	ruleNone        Rule = ""
	ruleAppend      Rule = explain.RuleAppend
	ruleRoll        Rule = explain.RuleRoll
	ruleOpen        Rule = explain.RuleOpen
	ruleNewest      Rule = explain.RuleNewest
	ruleDeletable   Rule = explain.RuleDeletable
	ruleBySize      Rule = explain.RuleBySize
	ruleByTime      Rule = explain.RuleByTime
	ruleByStart     Rule = "UnifiedLog.deleteLogStartOffsetBreachedSegments"
	ruleCheck       Rule = explain.RuleCheck
	rulePerLog      Rule = "LogManager.getOrCreateLog"
	ruleRemove      Rule = "LocalLog.deleteSegmentFiles"
	ruleIndex       Rule = "LogSegment.append"
	rulePreallocate Rule = explain.RulePreallocate
	ruleTimes       Rule = "TimeIndex.maybeAppend"
	ruleOffsets     Rule = "OffsetIndex.append"
	ruleAborted     Rule = "TransactionIndex.append"
	ruleSnapshot    Rule = "ProducerStateManager.takeSnapshot"
	ruleCheckpoint  Rule = "PartitionMetadataFile.write"
	ruleCleaner     Rule = explain.RuleCleaner
	ruleCleanable   Rule = explain.RuleCleanable
	ruleCleaned     Rule = explain.RuleCleaned
	ruleSwap        Rule = "LocalLog.replaceSegments"
)

// Source returns the URL of the class in Kafka's source code.
func (r Rule) Source() string {
	class, _, _ := strings.Cut(string(r), ".")
	path := "storage/src/main/java/org/apache/kafka/storage/internals/log/" + class + ".java"
	if class == "LogManager" {
		path = "core/src/main/scala/kafka/log/LogManager.scala"
	}
	return "https://github.com/apache/kafka/blob/4.3.1/" + path
}

// Name returns the rule in Javadoc notation: Class#method.
func (r Rule) Name() string { return strings.Replace(string(r), ".", "#", 1) }

// Documentation returns the URL of a topic or broker config in Kafka's documentation, or "" for other
// settings.
func Documentation(row *core.Setting) string {
	switch {
	case row.Own, row.Group == core.Records:
		return ""
	case row.Broker:
		return "https://kafka.apache.org/documentation/#brokerconfigs_" + row.Key
	}
	return "https://kafka.apache.org/documentation/#topicconfigs_" + row.Key
}

// ruleOf returns the rule behind a deletion reason.
func ruleOf(r sim.Reason) Rule {
	switch conf.IDOf(outcome.KeyOf(r)) {
	case conf.RetentionBytes, conf.LocalRetentionBytes:
		return ruleBySize
	case conf.RetentionMs, conf.LocalRetentionMs:
		return ruleByTime
	}
	return ruleByStart
}
