package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the doubts that belong beside the gaps of a verdict, because they offer another meaning of one setting. For example, disk=2TB
// beside two log directories may be the size of each.

// weighGaps follows the gaps of an answer with those doubts.
func (a *Answer) weighGaps() {
	find := a.gaps
	if find == nil {
		return
	}
	a.gaps = func(d *brief.Draft) gapScope {
		sc := find(d)
		a.weighOtherMeanings(d, sc)
		return sc
	}
}

// weighOtherMeanings adds its entries in a fixed order, because that breaks ties between equal ranks.
func (a *Answer) weighOtherMeanings(d *brief.Draft, sc gapScope) {
	j, q := a.asked.job, a.asked.question
	j.addFormerBrokers(d, q, a)
	if sc.rules != nil && (a.Fullest == nil || a.Fullest.Size == 0) { // a higher limit might overfill the specified disks
		changed, _ := j.afterChange(q)
		changed.addSizeLimitFix(d, sc.rules, nil)
	}
	if sc.canWeighCompression(j) {
		weighCompression(d, j, sc)
	}
	addDividedDisk(d, j, sc)
	if sc.concerns&gap.Capacity != 0 {
		addToleratedOutage(d, j, q)
	}
	j.doubtReplication(d, q, sc, a.Status == Fails)
}

// canWeighCompression reports whether the headline can have the result for a throughput before compression. Beside data that the throughput
// does not explain, a lower one would only leave more of it unexplained.
func (sc gapScope) canWeighCompression(j *job) bool {
	return sc.again != nil && !j.scenario.in.Input.HasOneMeaning && sc.omitted.Description.WithRest() == nil
}

// weighCompression adds the other meaning of a throughput in bytes beside a compression ratio. Such a throughput counts after
// compression, but most people who add a ratio mean the one before it. So the headline has both results.
func weighCompression(d *brief.Draft, j *job, sc gapScope) {
	var settings conf.Edits
	for _, t := range fit.Compressed(sc.omitted.Description) {
		settings = append(settings, t.OnDisk.For(t.Name)...) // the name overrides every other value
	}
	if settings != nil {
		addCompressed(d, sc.omitted.Description, j.resultWith(sc.again, settings...))
	}
}

// addCompressed names that other meaning, with its result unless that is nil.
func addCompressed(d *brief.Draft, all *cluster.Description, result brief.Part) {
	topics := fit.Compressed(all)
	if topics == nil {
		return
	}
	first, subject := topics[0], "the throughput" //text:yes
	name := first.Name
	if len(all.Topics) == 1 {
		name, subject = "", first.Written
	}
	// Without the ratio, the answer does not propose to divide the throughput once more.
	step := append(first.OnDisk.For(name), conf.CompressionRatio.ToText("1").For(name))
	entry := brief.Entry{Rank: brief.Doubt, Covers: []string{"compression.ratio"}}
	if result != nil {
		entry.Clause = d.Words().Say("if %s is before compression, %s", subject, result)
	} else if first.SizesRecords {
		entry.Says = brief.Text(fmt.Sprintf("If %s is the throughput before compression, set %s.", first.Written, brief.AsTyped(first.OnDisk.For(name)...)))
	} else {
		entry.Says = brief.Text(fmt.Sprintf("If %s is the throughput before compression, set %s.", first.Written, brief.AsTyped(step...)))
	}
	if entry.Clause != nil && len(topics) == 1 && !first.SizesRecords {
		entry.Next = []brief.Step{{Type: brief.AsTyped(step...), For: "the same data after compression"}}
	}
	d.Add(entry)
}

// addDividedDisk adds the other meaning of a disk size beside several log directories. They share that size, but many people mean
// the size of each. So the next step has that setting, and the headline has both results if only one of them fails.
func addDividedDisk(d *brief.Draft, j *job, sc gapScope) {
	isTooFull := func(bar brief.Bar) bool { return !bar.Aside && d.Limit.Status(bar.Peak, bar.Size) != brief.OK }
	nothingFits := sc.solves && d.Answer().Status == brief.Fails
	if !nothingFits && !slices.ContainsFunc(d.Bars, isTooFull) {
		return
	}
	product, isDivided := j.scenario.in.DividedDisk(sc.omitted.Description)
	if !isDivided || j.scenario.in.Input.HasOneMeaning {
		return
	}
	each := conf.Edits{conf.Disk.ToText(product.Text())}
	d.Add(brief.Entry{Rank: brief.Doubt, Next: []brief.Step{{Type: brief.AsTyped(each...), For: fmt.Sprintf("if each log directory has %s", product.Each)}}})
	if !nothingFits && !d.OnlyDisksFail() {
		return
	}
	result := j.resultWith(sc.again, each...)
	if _, fillsAnyway := result.(brief.FillsUp); result != nil && !fillsAnyway {
		d.Add(brief.Entry{Rank: brief.Doubt, Clause: d.Words().Say("with %s, %s", brief.AsTyped(each...), result)})
	}
}

// formerBrokers is the number of brokers that release 0.3.0 assumed for a link without any. Later releases assume the
// replication factor, and write the same link.
const formerBrokers = 3

// assumesFewerBrokers reports whether a cluster is that of a plan, as of any link, and has fewer than [formerBrokers] that nobody specified.
func (j *job) assumesFewerBrokers(c *cluster.Description) bool {
	return j.scenario.in.Input.HasRows && len(j.scenario.in.Input.Files) == 0 && j.scenario.in.Offer().HasBrokerDisks() && c.BrokersAssumed() && len(c.Brokers) < formerBrokers
}

// addFormerBrokers adds the verdict of a [Cluster] for [formerBrokers] to a draft, if it differs.
func (j *job) addFormerBrokers(d *brief.Draft, q Question, a *Answer) {
	r, isCluster := a.result.(*clusterResult)
	if !isCluster || !j.assumesFewerBrokers(r.disks.Description()) {
		return
	}
	status := r.disks.Draft(fit.Advice{}).Brief().Status
	if status != brief.Fails && status != brief.Tight {
		return // more brokers do not make it worse
	}
	former, err := j.again(q, changing(conf.Brokers.To(int64(formerBrokers)))).judge()
	if err != nil || former.Fullest == nil {
		return
	}
	if disk := former.Fullest; d.Limit.Status(disk.Peak, disk.Size) != status {
		d.Add(brief.Entry{Rank: brief.Doubt, Clause: brief.FitsWithBrokers{Brokers: formerBrokers, Peak: disk.Peak, Size: disk.Size}})
	}
}

// addAverageRate offers the other meaning of a throughput beside a typed daily peak. It counts as that of the other hours, but a
// dashboard shows the average of the day.
func addAverageRate(d *brief.Draft, j *job, all *cluster.Description) {
	mayBeAverage := func(t cluster.Topic) bool {
		in := all.TopicInput(&t)
		peak, length := fit.DailyPeakOf(in)
		return !peak.Zero() && !in.Has(conf.TopicPeakIncluded) && peak.Records() == t.Produce.Records() &&
			t.Produce.Above(peak.Scaled(int64(length), int64(units.Day)))
	}
	if j.scenario.in.Given("topic.peak") != nil && j.scenario.in.Given(notation.PeakIncluded.Key) == nil && slices.ContainsFunc(all.Topics, mayBeAverage) {
		step := brief.Step{Type: conf.TopicPeakIncluded.To(true).String(), For: "if the throughput is the daily average"}
		d.Add(brief.Entry{Rank: brief.Note, Next: []brief.Step{step}})
	}
}

// addSharedRate adds the other meaning of a throughput beside topics=N. It counts for each topic, but many people know only the sum.
func addSharedRate(d *brief.Draft, j *job) {
	if typed := j.scenario.in.Command; typed.RateOfEach.Key != "" {
		step := brief.Step{Type: quote.Shell(brief.AsTyped(typed.AsTotal)), For: fmt.Sprintf("in place of %s, if that is the sum", typed.RateOfEach.Key)}
		d.Add(brief.Entry{Rank: brief.Doubt, Next: []brief.Step{step}})
	}
}
