package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file makes every question about a running cluster agree with its scan.

// continuer lends the forecast of a scan to the other questions, at the mean traffic.
func continuer() cluster.Forecast {
	var lender scan.Lender
	return func(c *estimate.Cluster, inv *inventory.Inventory, settings conf.Edits) usage.Continuer {
		return lender.Logs(c, inv, settings)
	}
}

// atUpperEnd returns the scenario with the highest traffic that its history allows.
func (s *Scenario) atUpperEnd() *Scenario { return s.withLogs("upper", (*scan.Logs).AtUpperEnd) }

// ifFallsLast is [Scenario.atUpperEnd] if no recent fall of the traffic ends.
func (s *Scenario) ifFallsLast() *Scenario { return s.withLogs("fallen", (*scan.Logs).IfFallsLast) }

// withLogs returns the variant of the scenario that continues the observed logs in another way.
func (s *Scenario) withLogs(name string, vary func(*scan.Logs) *scan.Logs) *Scenario {
	mean := s.in.Input.Forecast
	other := func(c *estimate.Cluster, inv *inventory.Inventory, settings conf.Edits) usage.Continuer {
		return vary(mean(c, inv, settings).(*scan.Logs))
	}
	return s.derived(s.in.Variant(name, func(in *scenario.Input) { in.Forecast = other }))
}

func (s *Scenario) edited(edit func(*scenario.Input)) *Scenario {
	return s.derived(s.in.Edited(edit))
}

// observed returns the running cluster that the files show, or nil.
func (j *job) observed() *estimate.Cluster { return cluster.Observed(j.scenario.in.Input.Inventory) }

// noFullVolume is for a question that does not ask whether today's disks fit.
var noFullVolume brief.Part

// withRange returns an answer at the mean traffic with what a scan sees. A scan raises its alarm at the upper end, so if a disk fills up
// only there, that is the answer. full is from [job.fullVolume] if the question is whether today's disks fit.
func (j *job) withRange(q Question, a *Answer, full brief.Part) *Answer {
	c := j.observed()
	if c == nil {
		return a
	}
	var upper *Answer
	var free units.Bytes
	if a.Fullest == nil && a.Status != Fails { // all logs are empty, and stay so
		free = c.LeastUsable()
	}
	if hasRange(c) && a.Status != Fails && a.Fullest != nil && a.Fullest.Size > 0 {
		upper, free = j.askIfFull(q, *a.Fullest)
	}
	isChange := newSide(q) != nil || a.isCluster() && j.scenario.in.Input.IsCompared()
	isUpper := upper != nil
	if isUpper && upper.Status == Fails && isChange {
		a.addUpperEnd(upper)
		isUpper = false
	} else if isUpper {
		a = upper
		a.Assumed = append(a.Assumed, core.Assumption{Key: "topic.produce", Why: upperEnd})
	}
	a.failsAtUpperEnd = upper != nil && upper.Status == Fails
	var fall *scan.Fall
	if full != nil {
		a.Status = Fails
	} else if a.Status == Fails {
		fall = j.doubtFall(q, a)
	}
	a.amend(func(d *brief.Draft) {
		if full != nil {
			verdict := brief.Finding{Verdict: brief.Fit{Status: brief.Fails}, Fact: full}
			d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: verdict, Dates: &brief.Dates{Full: brief.On(0), AboveLimit: brief.On(0)}})
		}
		if fills, ok := d.Answer().Headline.Fact.(brief.FillsUp); ok && isUpper {
			d.Add(mayFillUp(fills))
		}
		d.Appendix.IsUpperEnd = isUpper
		if isUpper && j.scenario.in.Input.KeepsReplicas() { // the page shows a cause in place of the question
			d.Add(brief.Entry{Rank: brief.Risk, Clause: d.Words().Say("this is at the upper end of the measured throughput")})
		} else if isUpper {
			d.Question += "; at the upper end of the measured traffic"
		}
		if len(c.Groups) > 0 {
			j.addUnread(d, a, newSide(q))
		}
		seen := new(scan.Lender).Logs(c, j.scenario.in.Input.Inventory, j.scenario.in.Input.Settings).Observed(free, fall)
		if a.Status != Fails && fall == nil {
			d.Add(brief.Entry{Rank: brief.Note, Clause: seen.Days})
		}
		if !isChange && j.scenario.in.Given("disk") == nil { // other disks may be the cure
			seen.Failure = cmp.Or(seen.Failure, seen.Overfill)
		}
		addObserved(d, seen, j.scenario.in.Input.KeepsReplicas() || j.scenario.in.Input.IsCompared())
	})
	return a
}

// doubtFall withdraws the failure of an answer that holds if a recent fall of the traffic lasts. It returns that fall, or nil.
func (j *job) doubtFall(q Question, a *Answer) *scan.Fall {
	c := j.observed()
	if !slices.ContainsFunc(c.Estimates, func(e estimate.Topic) bool { return e.IfFallLasts != nil }) {
		return nil
	}
	changed, _ := j.afterChange(q)
	fall := new(scan.Lender).Logs(c, changed.scenario.in.Input.Inventory, changed.scenario.in.Input.Settings).Fall()
	if fall == nil {
		return nil
	}
	again := j.again(q, (*Scenario).ifFallsLast)
	_, lower, err := again.question.forecast(again.job)
	if err != nil || lower.Status == Fails || lower.draft().Brief().Status == brief.Fails {
		return nil
	}
	a.Status = InputNeeded
	open := brief.Open{Gap: fall.Gap}
	open.Gap.MayExcuse = true
	a.amend(func(d *brief.Draft) {
		w := d.Words()
		d.Add(brief.Entry{
			Rank: brief.Doubt, Despite: []brief.Open{open},
			Holds:  brief.Finding{Fact: w.Say("a disk fills up if the traffic of %s returns to its usual level", fall.Topic)},
			Causes: []brief.Part{fall.Seen(w), w.Say("that may be a weekend or a holiday. No disk fills up if the fall lasts")},
		})
	})
	return fall
}

// addUpperEnd makes a comparison fail because a disk fills up at the upper end of the traffic. Its figures stay those at the mean, like
// those of its baseline.
func (a *Answer) addUpperEnd(upper *Answer) {
	a.Status, a.upperEnd = Fails, upper
	a.amend(func(d *brief.Draft) {
		high := upper.draft()
		fills, isTimed := high.Answer().Headline.Fact.(brief.FillsUp)
		if !isTimed {
			fills.Disk = brief.FullestLogDir
		}
		entry := mayFillUp(fills)
		entry.Causes = []brief.Part{d.Words().Say("that is at the upper end of the measured throughput, and the bars are at its mean")}
		entry.Refutes, entry.Dates = brief.ItsFixes, &high.Dates
		for _, fix := range high.Brief().Fixes {
			fix.Effect = fmt.Sprintf("at the upper end, %s", fix.Effect)
			fix.Remarks = append(slices.Clip(fix.Remarks), brief.AtUpperEnd)
			entry.Fixes = append(entry.Fixes, fix)
		}
		d.Add(entry)
	})
}

func mayFillUp(full brief.FillsUp) brief.Entry {
	may := brief.MayFillUp{Disk: full.Disk}
	if !full.Within {
		may.At = full.At
	}
	return brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: brief.Finding{Fact: may}}
}

// hasRange reports whether the history of a cluster, which may be nil, shows the throughput of any topic.
func hasRange(c *estimate.Cluster) bool {
	return c != nil && slices.ContainsFunc(c.Estimates, func(e estimate.Topic) bool { return e.Throughput.Known() })
}

// askIfFull returns the answer at the upper end of the traffic, if it fails or fills the disk of the answer at the mean. Otherwise it
// returns nil, and the room that is left on that disk.
func (j *job) askIfFull(q Question, mean LogDir) (upper *Answer, free units.Bytes) {
	upper, err := j.again(q, (*Scenario).atUpperEnd).judge()
	switch {
	case err != nil || upper.Fullest == nil:
		return nil, mean.Size - mean.Peak
	case upper.Status != Fails && upper.Fullest.Peak < mean.Size:
		return nil, mean.Size - max(upper.Fullest.Peak, mean.Peak)
	}
	// This answer replaces the one at the mean, so it needs the details and alternatives that a retry leaves out.
	j, q = &job{j.ctx, j.scenario.atUpperEnd()}, varied(q, (*Scenario).atUpperEnd)
	if whole, err := q.judge(j); err == nil {
		whole.weighGaps()
		j.weighOutageOfSolution(q, whole)
		return whole, 0
	}
	return upper, 0
}

// fullVolume returns the first volume that was measured as full, or nil.
func (j *job) fullVolume() brief.Part {
	c := j.observed()
	if c == nil || j.scenario.in.Given("disk") != nil {
		return nil
	}
	for _, b := range c.Brokers {
		for _, dir := range b.LogDirs {
			if dir.Total != nil && dir.Usable != nil && measured.IsFull(*dir.Total-*dir.Usable, *dir.Total) {
				return brief.FillsUp{Disk: brief.LogDir{Broker: b.ID, Path: dir.Path}, Now: true}
			}
		}
	}
	return nil
}

const upperEnd = "The traffic is at the upper end of its measured range. At its mean, the disks do not fill up."

// addObserved adds what a scan sees to the draft of another question. A plan names a fault below its headline.
func addObserved(d *brief.Draft, o scan.Observed, isPlan bool) {
	d.Gaps = append(d.Gaps, o.Gaps...)
	if o.Unmodeled { // whatever explains the figures is about Apache Kafka
		d.Add(brief.Entry{Rank: brief.Doubt, Refutes: brief.ItsCause | brief.ItsFindings | brief.ItsFixes})
	}
	if o.Failure != "" {
		alert := brief.Finding{Verdict: brief.AtRisk, Fact: brief.Text(o.Failure)}
		d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Alerts: []brief.Part{alert}})
	}
	traffic := o.Findings
	if o.Fault != "" {
		traffic = o.Findings[1:]
		d.Add(observedFault(o, isPlan))
	}
	d.Add(brief.Entry{Rank: brief.Risk, Causes: []brief.Part{o.Doubt}})
	d.Say(brief.Risk, traffic...)
}

// observedFault returns the entry for the fault that the first of a scan's findings describes.
func observedFault(o scan.Observed, isPlan bool) brief.Entry {
	title := brief.Title(o.Fault)
	if isPlan && o.Limited { // the fault no longer explains a full disk
		return brief.Entry{Rank: brief.Warning, Says: brief.OnlySizeLimit{Fault: title}}
	}
	fault := brief.Entry{
		Rank: brief.Cause, Refutes: brief.ItsCause | brief.ItsLargerDisk,
		Next: []brief.Step{{Type: "partsize scan", For: "how to remove the cause, and how to free space"}},
	}
	if isPlan {
		fault.Causes = []brief.Part{title}
	} else if o.Failure == "" {
		fault.Clause = title
	}
	fault.Causes = append(fault.Causes, brief.Text(o.Findings[0]))
	return fault
}

// weighRunningGaps says how much the gaps of running topics can change an answer about today's disks.
func (a *Answer) weighRunningGaps(d *brief.Draft, j *job) {
	s := j.scenario.in
	isOfTopics := func(g gap.Gap) bool { return g.Next.Key == "retention.ms" || g.Next.Key == "topic.produce" }
	_, isPartition := a.result.(*topicResult)
	if !isPartition && !a.isCluster() || len(s.Input.Files) == 0 || !slices.ContainsFunc(d.Gaps, isOfTopics) {
		return
	}
	all := s.Described(scenario.Plan{OneTopic: isPartition})
	fit.AddUnknownRetention(d, all, s.Goals.OfDisks().Survive, j.step)
	observed := cluster.Observed(s.Input.Inventory)
	if observed == nil {
		return
	}
	unknown := cluster.UnknownRatesOf(all)
	names := cluster.NamesOf(slices.Concat(unknown.Open, unknown.Small))
	if len(names) == 0 {
		return
	}
	most, quiet := new(scan.Lender).Logs(observed, s.Input.Inventory, s.Input.Settings).QuietGrowth(names, max(all.Horizon, 30*units.Day))
	if disk := a.tightest(d); quiet && most < disk.Size-disk.Peak {
		d.Gaps = slices.DeleteFunc(d.Gaps, func(g gap.Gap) bool { return g.OfRates && (g.Of == "" || slices.Contains(names, g.Of)) })
		d.Add(brief.Entry{Rank: brief.Detail, Says: brief.QuietTopics(cluster.TopicList(names))})
	}
}

// deletion is [scan.Logs.Deletion] for the scenario's running cluster, if it has one.
func (s *Scenario) deletion(settings conf.Edits) scan.Deletion {
	c := cluster.Observed(s.in.Input.Inventory)
	if c == nil || len(settings) == 0 {
		return scan.Deletion{}
	}
	return new(scan.Lender).Logs(c, existing.Inventory(s.in, c), settings).Deletion()
}

// addUnread adds the records that the settings of a question delete before a consumer group has read them. changed is the new
// side of a [Compare], or nil.
func (j *job) addUnread(d *brief.Draft, a *Answer, changed *Scenario) {
	settings := slices.Concat(d.ShortenedTo, j.scenario.in.Input.Settings, solvedConfigs(a))
	selected := j.scenario.in.Input.Selected
	if changed != nil {
		selected = cmp.Or(selected, changedTopic(j.scenario.in.Input.Settings, changed.in.Input.Settings))
		r := a.ofCompare()
		for _, s := range export.Diff(r.before.log.Scenario.Input(), r.after.log.Scenario.Input()).Settings {
			settings = append(settings, conf.Edit{Key: s.Key, Value: s.After})
		}
	}
	for i, p := range settings {
		if p.Topic == "" && link.IsTopicSetting(p.Key) {
			settings[i].Topic = selected
		}
	}
	if deletion := j.scenario.deletion(settings); deletion.IsUnread {
		d.Say(brief.Loss, deletion.Text)
	}
}
