package fields

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// DefaultOption makes the card of a plan choose its fields itself. Only the live card sets it, and it is never part of a link.
const DefaultOption = "default.fields" //text:no

// usualKeys are the inputs that a card offers by default, the most useful first. The measurements lead.
//
//text:no
var usualKeys = []string{
	scenario.UsedKey, scenario.GrowthKey, "topic.size", "partition.size",
	throughput, "produce", "retention.ms", "local.retention.ms", "retention.bytes", "disk", "storage", "brokers", "partitions", "segment.bytes", "replication.factor",
}

// Default returns the fields of a card whose author has named none: the inputs of its change, and then the other [usualKeys] that were
// entered. authored is as in [IsChange].
func (form Form) Default(authored planfile.Document) (chosen []Field) {
	offered := form.Offered()
	candidates := slices.DeleteFunc(slices.Clone(offered), func(f Field) bool { return !form.isEntered(f) })
	if len(candidates) == 0 {
		candidates = offered
	}
	isChanged := changedIn(authored)
	candidates = slices.DeleteFunc(candidates, func(f Field) bool { return !isChanged(f) && !slices.Contains(usualKeys, f.Key) })
	ranks := map[Field][]int{}
	for _, f := range candidates {
		isUsual := slices.Contains(usualKeys, f.Key)
		ranks[f] = []int{unless(isChanged(f)), unless(describesToday(f.Key)), unless(f.Topic == ""), unless(isUsual), slices.Index(usualKeys, f.Key)}
	}
	stable.Sort(candidates, func(a, b Field) int { return slices.Compare(ranks[a], ranks[b]) })
	// Readers would enter the usage of their own disks, and take the other fields for those disks.
	changesHardware := slices.ContainsFunc(candidates, func(f Field) bool { return isHardware(f.Key) && isChanged(f) })
	chosen = slices.DeleteFunc(candidates, func(f Field) bool {
		return f.Key == scenario.UsedKey && changesHardware || isHardware(f.Key) && hasRemainder(form.Plan) && !isChanged(f)
	})
	return chosen[:min(len(chosen), most)]
}

// unless sorts what meets a condition first.
func unless(condition bool) int {
	if condition {
		return 0
	}
	return 1
}

// isEntered reports whether the value of a field is the author's, and no default.
func (form Form) isEntered(f Field) bool {
	d := form.Plan
	if row := rowFor(d, f); row >= 0 && d.Topics[row].Settings.Get(f.Key) != "" {
		return true
	}
	if f.Topic != "" { // it follows the value for all topics
		return false
	}
	return d.Cluster.Get(f.Key) != "" || f.Key == throughput && d.Cluster.Get(planfile.FactorKey) != ""
}

// changedIn returns a function that reports whether a plan changes the value of a field.
func changedIn(d planfile.Document) func(Field) bool {
	if !holdsChange(d) {
		return func(Field) bool { return false }
	}
	today, _ := d.BeforeChange()
	before, after := Form{Plan: today}, Form{Plan: d}
	return func(f Field) bool { return !describesToday(f.Key) && before.valueOf(f) != after.valueOf(f) }
}
