package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// AddUnknownRetention keeps a default from deciding whether running topics fit, if no file shows their retention time. Disks fail
// only if they do so with those topics at today's size. The draft must already have its gaps.
func AddUnknownRetention(d *brief.Draft, all *cluster.Description, survive usage.Failure, progress func(done, all int) bool) {
	at := slices.IndexFunc(d.Gaps, func(g gap.Gap) bool { return g.Next.Key == "retention.ms" })
	if at < 0 || !d.OnlyDisksFail() {
		return
	}
	topics := cluster.OfUnknownRetention(all)
	if topics == nil || !fitsAtTodaysSize(all, topics, survive, progress) {
		return
	}
	d.Gaps[at].MayExcuse = true
	var names []string
	for _, i := range topics {
		names = append(names, all.Topics[i].Name)
	}
	assumed := brief.UnknownRetention{Topics: cluster.TopicList(names), Retention: cluster.LogOf(all, &all.Topics[topics[0]]).RetentionMs}
	entry := brief.Entry{Rank: brief.Cause, Causes: []brief.Part{assumed}, Refutes: brief.ItsCause | brief.ItsFindings | brief.ItsFixes}
	entry.Holds.Fact = brief.FitsToday{}
	if len(d.Gaps) == 1 && survive == usage.NoFailure { // any other gap may shorten the time
		if room := roomWithoutRetention(all, topics, progress); 0 < room && room < units.Never {
			entry.Holds.Fact = brief.RoomFor(room)
		}
	}
	d.Add(entry)
}

// fitsAtTodaysSize reports whether no disk fills up if some topics keep their measured size.
func fitsAtTodaysSize(all *cluster.Description, topics []int, survive usage.Failure, progress func(done, all int) bool) bool {
	_, simulated, err := cluster.SimulateSizes(all, progress)
	if err != nil {
		return false
	}
	present := map[string][]units.Bytes{}
	for _, i := range topics {
		present[all.Topics[i].Name] = all.Topics[i].Present
	}
	w := &usage.Workload{Axis: simulated.Axis, Topics: slices.Clone(simulated.Topics), Profiles: slices.Clone(simulated.Profiles)}
	for i := range w.Topics {
		t := &w.Topics[i]
		sizes := present[t.Name]
		t.Profiles = slices.Clone(t.Profiles)
		for n, size := range sizes[:min(len(sizes), len(t.Profiles))] {
			t.Profiles[n] = len(w.Profiles)
			w.Profiles = append(w.Profiles, usage.Profile{Peak: size})
		}
	}
	worst, err := usage.Evaluate(w, usage.NewPlacement(cluster.BrokersOf(all), w.Topics)).Worst(usage.LogDir, survive)
	return err == nil && worst.Size > 0 && !measured.IsFull(worst.Peak, worst.Size)
}

// roomWithoutRetention returns when the first disk is full if some topics have no retention time. It is 0 if that is unknown.
func roomWithoutRetention(all *cluster.Description, topics []int, progress func(done, all int) bool) units.Millis {
	endless := *all
	endless.Topics = slices.Clone(all.Topics)
	for _, i := range topics {
		t := &endless.Topics[i]
		t.Settings = append(slices.Clip(t.Settings), conf.RetentionMs.To(units.Unlimited))
	}
	r, err := cluster.RunWorst(&endless, 0, progress)
	if err != nil {
		return 0
	}
	return firstFull(r)
}
