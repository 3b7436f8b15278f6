package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file presents the fixes of package remedy with their words.

// Fix is a new value for a setting.
type Fix struct{ Key, Value string }

// Remedy is a change that resolves a finding. It has been simulated: Kafka accepts it, the finding disappears, and no
// more severe finding appears.
type Remedy struct {
	Settings    []Fix       // apply all of them together
	Label       string      // such as "Set segment.ms to 5min"
	Effect      string      // the simulated result and any side effects, in full sentences; may be empty
	DeletesData bool        // records are deleted sooner than before, if only those that are expired
	Peak        units.Bytes // peak disk usage per partition after the change
}

func withRemedies(t *fit.Topic, findings []Finding) (verified []Finding, ok bool) {
	verified = slices.Clone(findings)
	for _, f := range t.Findings() {
		if i := slices.IndexFunc(verified, func(n Finding) bool { return n.ID == f.ID }); i >= 0 && f.Fixes != nil {
			verified[i].addRemedies(t, f)
		}
		if t.Why().Canceled {
			return nil, false
		}
	}
	return verified, true
}

func (n *Finding) addRemedies(t *fit.Topic, f *why.Finding) {
	s, kind := t.Search(), f.Problem().Kind
	s.Hardware = s.LargerDisk // a remedy needs nothing but its settings, and the other hardware needs a reassignment
	fixes, exhausted := s.Fixes(f.Problem(), f.Fixes)
	n.Remedies, n.Fixes, n.NoRemedy = nil, nil, ""
	for _, fix := range fixes {
		if kind.IsOfDisk() && onlyPostpones(s.Trial, fix) {
			continue
		}
		fix.Settings = t.Disks.Scenario.Offer().AsOrdered(fix.Settings)
		r := remedyOf(s.Outcome, fix, kind)
		if fix.OnlyHorizon() && t.Why().OthersGrowUntil > 0 { // the longer simulation lacks the later growth of the other topics
			r.Effect = extendsSimulation
		}
		n.Remedies = append(n.Remedies, r)
	}
	switch {
	case len(n.Remedies) > 0:
		n.Fixes = n.Remedies[0].Settings
	case kind == remedy.ShortHorizon || kind == remedy.DiskFullLater:
		n.NoRemedy = "No longer horizon is suggested, because it would take too long to simulate."
	case f.IsCause() && !f.Warn:
		n.NoRemedy = "No retention limit is suggested, because it would delete records to save little space."
	case exhausted:
		n.NoRemedy = "No fix is suggested, because the candidates would take too long to simulate."
	default:
		n.NoRemedy = "No Kafka setting was found that resolves this without causing a worse problem."
	}
}

// onlyPostpones reports whether the log has no limit after a fix, so that the disk fills up later. A growing throughput does
// not count, because no setting ends it.
func onlyPostpones(today *remedy.Trial, fix remedy.Fix) bool {
	after := cmp.Or(fix.After, today)
	return !fix.OnlyHorizon() && after.Endless() && after.Growth != outcome.GrowthThroughput
}

func remedyOf(before *outcome.Outcome, fix remedy.Fix, kind remedy.Kind) Remedy {
	a := before.Simulated
	w := brief.Words{Units: outcome.SizesOf(a).Units}
	r := Remedy{DeletesData: fix.Change.Deletes(), Peak: before.Peak.Allocated.Bytes}
	if fix.After != nil {
		r.Peak = fix.After.Peak.Allocated.Bytes
	}
	effects := slices.Concat(advice.Cautions(fix.Change), advice.SideEffects(fix.Change), []string{w.Sentences(fix.Caveat)}, resultOf(before, fix, kind))
	if remote := outcome.RemoteSegmentsWith(a.Scenario.Input(), fix.Settings); remote != "" {
		effects = append(effects, fmt.Sprintf("The topic then has %s.", remote))
	}
	if fix.Until > 0 && kind.IsOfDisk() && !fix.OnlyHorizon() {
		effects = append(effects, fmt.Sprintf("This holds %s, because disk usage keeps growing.", brief.OnlyUntil(fix.Until).Phrase(w)))
	}
	var changes, brokerKeys []string
	for _, p := range fix.Settings {
		r.Settings = append(r.Settings, Fix{p.Key, p.Value})
		changes = append(changes, p.Key+" to "+p.Value) //text:yes
		if row, _, _ := core.SettingOf(p.Key); row.Broker {
			brokerKeys = append(brokerKeys, p.Key)
		} else if dirs := outcome.Placed(a).DirsInUse; p.SetsUnnamed(conf.Disk) && dirs > 1 && fix.After != nil { // a disk alone says so itself
			effects = append(effects, "The "+p.Value+" are per broker, in "+Number(int64(dirs))+" equal log directories.")
		}
	}
	if len(brokerKeys) > 0 {
		effects = append(effects, textfmt.And(brokerKeys)+textfmt.Plural(len(brokerKeys), " is a broker config and affects all topics.", " are broker configs and affect all topics."))
	}
	for _, added := range fix.Added {
		if added.Warn {
			effects = append(effects, "New warning: "+added.Fault.Describe(w).Title+".")
		}
	}
	// Without its inferred throughput, a measured size would be explained by the new settings.
	if s := outcome.Placed(a).Measured; s.Applies() && s.Bytes > 0 && fix.ChangesKafka() {
		r.Settings = append(r.Settings, Fix{"topic.produce", s.Rate.Setting(w.Units)})
	}
	r.Label = "Set " + textfmt.And(changes)
	r.Effect = textfmt.Sentences(effects...)
	return r
}

const extendsSimulation = "This only extends the simulation and changes nothing in Kafka."

// resultOf returns sentences about the simulated result of a fix.
func resultOf(before *outcome.Outcome, fix remedy.Fix, kind remedy.Kind) []string {
	a := before.Simulated
	switch after := fix.After; {
	case after == nil:
		return []string{"The " + diskNoun(a) + " " + format.KeepUnits(fix.Effect.Phrase(brief.Words{}).String()) + "."}
	case outcome.KeysAssumed(after.Simulated) && !outcome.KeysAssumed(a):
		return []string{"Set record.keys to see how much space compaction frees."}
	case kind == remedy.SizeLimits:
		return []string{"The limits then allow " + percentText(after.Worst.Peak, after.Worst.Size) + " of the " + diskNoun(a) + "."}
	case fix.OnlyHorizon():
		return append([]string{extendsSimulation}, differences(before, after.Outcome)...)
	}
	return differences(before, fix.After.Outcome)
}

// differences returns sentences about the figures that a remedy changes.
func differences(old, after *outcome.Outcome) (effects []string) {
	if from, to := sizeText(old.Simulated, old.Peak.Allocated.Bytes), sizeText(old.Simulated, after.Peak.Allocated.Bytes); from != to {
		effects = append(effects, "The peak changes from "+from+" to "+to+perPartition(old.Simulated)+".")
	}
	if from, to := old.Ages.Readable, after.Ages.Readable; after.Counts.Deletions > 0 && !to.Empty() && (from.Empty() || max(to.High-from.High, from.High-to.High) > from.High/20) {
		stay := "Records stay for up to %s."
		if after.Log.Compact && after.AgeStillRises() {
			stay = "Records stay for at least %s, within the horizon."
		}
		effects = append(effects, fmt.Sprintf(stay, explain.Age(max(to.High, effect.Life(after.Simulated)))))
	}
	_, before, _ := old.Cleaner()
	// An age below delete.retention.ms holds only for keys that are written again.
	if _, stats, ok := after.Cleaner(); ok && stats.OldestTombstone >= after.Log.DeleteRetentionMs && stats.OldestTombstone < before.OldestTombstone/10*9 {
		effects = append(effects, "Tombstones stay for up to "+explain.Age(stats.OldestTombstone)+".")
	}
	switch u := after.Simulated.Disk; {
	case u == nil:
	case u.Full.At != units.Never:
		effects = append(effects, "The disk is "+fullAfter(u)+".")
	case outcome.Placed(after.Simulated).Unknown != nil:
		effects = append(effects, "The "+diskNoun(after.Simulated)+" peaks at "+percentText(u.Most.Bytes, u.Size)+", if the other topics do not grow.")
	default:
		effects = append(effects, "The "+diskNoun(after.Simulated)+" peaks at "+percentText(u.Most.Bytes, u.Size)+".")
	}
	return effects
}

// onlyHorizon reports whether settings change only the simulated time.
func onlyHorizon(settings []Fix) bool { return len(settings) == 1 && settings[0].Key == "horizon" }
