package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file makes every first screen account for input that its figures may leave out or misread: disk.used, disk.growth, autoscaling, the
// unit of a price, scheduled changes, and keys that Kafka ignores.

// judgedInput is the input that a first screen must account for.
type judgedInput struct {
	in           *scenario.Scenario // the side that is judged
	today        conf.Edits         // the settings of the other side, in a comparison
	service      string             // the ID of the service that is checked, or ""
	countsGrowth bool               // with today's usage, the question could count disk.growth
	hasSides     bool               // each side has its own files, so in has no level of its own
	ofVolumes    bool               // the question forecasts measured volumes as they are
}

// accountedDraft returns the answer's draft, with what it has misread or left out of the input. Every question's first screen starts here.
func (a *Answer) accountedDraft(g judgedInput) brief.Draft {
	d := a.draft()
	typed := slices.Concat(g.today, g.in.Input.Settings)
	d.Add(brief.Entry{Rank: brief.Doubt, Causes: []brief.Part{brief.Text(fit.MissingUnit(typed))}}) // it explains all the rest
	if !g.ofVolumes {
		accountForAutoscaling(&d, g.in, g.service)
		accountForGrowth(&d, g)
	}
	accountForToday(&d, g)
	addCostInGiB(&d, g)
	if reading := g.in.Input.LimitReading(); reading != "" {
		d.Readings = slices.Concat([]brief.Part{d.Words().Say("%s", reading)}, d.Readings)
	}
	if !g.ofVolumes && !g.hasSides { // neither simulates steps
		a.addSchedule(&d, g.in)
	}
	a.addIgnoredKeys(&d, g.in)
	fit.AddOverriddenChange(&d, g.in)
	return d
}

// accountForGrowth marks disk.growth as unused, or says if a simulated level stands for today's usage.
func accountForGrowth(d *brief.Draft, g judgedInput) {
	switch s := g.in; {
	case s.Goals.Growth <= 0:
	case !d.UsesGrowth:
		d.Unused = append(d.Unused, s.Given(scenario.GrowthKey)...)
	case d.SteadyLevel.Bytes > 0 || !g.hasSides && s.Today().StartsSteady(s.Described(scenario.Plan{})):
		d.Add(brief.Entry{Rank: brief.Risk, Says: d.SteadyLevel})
	}
}

// accountForToday keeps an answer from being favourable while it leaves out today's usage or its growth.
func accountForToday(d *brief.Draft, input judgedInput) {
	s, w := input.in, d.Words()
	var unused []string
	if slices.Contains(d.Unused, scenario.UsedKey) {
		unused = append(unused, scenario.UsedKey)
	}
	if slices.Contains(d.Unused, scenario.GrowthKey) && s.Goals.Growth > 0 {
		unused = append(unused, scenario.GrowthKey)
	}
	if slices.Contains(d.Unused, provider.MaxDiskKey) && d.OnlyDisksFail() && unused == nil {
		found := brief.Finding{Fact: w.Say("this answer leaves out %s", provider.MaxDiskKey)}
		g := gap.Gap{Missing: "a forecast with autoscaling", Next: gap.Run("partsize cluster"), MayExcuse: true}
		d.Add(brief.Entry{Rank: brief.Doubt, Says: found, Despite: []brief.Open{{Gap: g}}})
	}
	if unused == nil || s.ManagesStorage(input.service) {
		return
	}
	names := textfmt.And(unused)
	found := brief.Finding{Fact: w.Say("this answer leaves out %s", names)}
	g := gap.Gap{Missing: "a forecast of today's disks", Next: gap.Run("partsize size brokers=N disk=SIZE disk.used=PERCENT disk.growth=RATE")}
	usedSpace := gap.Gap{Missing: "today's used space", Next: gap.Set("", scenario.UsedKey+"=PERCENT"), OfToday: s.Input.IsCompared()}
	switch c := input.forecast(); {
	case c == nil:
	case !c.Service.HasDisks():
		g = gap.Gap{Missing: "input that the service acts on", Next: gap.Do(fmt.Sprintf("remove %s", names))}
		found.Then = w.Say("%s limits the space that the topics reserve, however much they use", c.Service.Offer.Name)
	case s.Today().MayBeFillingUp(&c.Service, c.Description):
		g = usedSpace
		if writes, _ := cluster.DailyWrites(c.Description); writes > 0 {
			found.Fact = w.Say("the cluster may still be filling up, so its date is unknown without %s", g.Missing)
			found.Then = w.Say("the figures leave out %s, which is at least half of a disk's writes", names)
		}
	case cluster.BrokersOf(c.Description).Disk() == 0:
		g = gap.Gap{Missing: "the size of today's disks", Next: gap.Set("", "disk=SIZE"), OfToday: s.Input.IsCompared()}
	case c.Description.BrokersAssumed():
		g = gap.Gap{Missing: "today's number of brokers", Next: gap.Set("", "brokers=N"), OfToday: s.Input.IsCompared()}
	case s.Today().StartsSteady(c.Description):
		g = usedSpace
	}
	d.Add(brief.Entry{Rank: brief.Doubt, Holds: found, Despite: []brief.Open{{Gap: g}}})
}

// forecast returns the cluster of a question that can count a growth, or nil.
func (g judgedInput) forecast() *scenario.Cluster {
	if !g.countsGrowth {
		return nil
	}
	s := g.in
	if g.service != "" && g.service != allServicesID {
		s = s.RunningOn(g.service)
	}
	if c, err := s.Cluster(); err == nil {
		return c
	}
	return nil
}

// accountForAutoscaling says which maximum applies, or that a full disk assumes none. It marks the options as unused if the answer leaves them out.
func accountForAutoscaling(d *brief.Draft, s *scenario.Scenario, service string) {
	a, w := s.AutoscalingOn(service), d.Words()
	if a.Rule == nil {
		return
	}
	read := func(sentences ...brief.Part) { d.Readings = append(slices.Clip(d.Readings), sentences...) }
	largest := a.Rule.Staircase.Most
	switch disk := cluster.BrokersOf(s.Described(scenario.Plan{})).Disk(); {
	case a.Keys == nil:
		if d.HasDate() {
			read(w.Say("the answer assumes no autoscaling"), w.Say("if it is on, set %s", provider.MaxDiskKey))
		}
	case a.Limit() > 0 && a.Limit() <= disk:
		read(w.Say("autoscaling adds nothing, because its maximum of %s is not above the disk size", format.Disk(d.Units, a.Limit())))
	case !d.UsesAutoscaling:
		d.Unused = append(d.Unused, a.Keys...)
	default:
		d.Assumed = cluster.MergeAssumptions(a.Assumed(), d.Assumed) // a first screen has room for only the first few
		if a.Most > largest {
			read(w.Say("the service limits %s to %s", provider.MaxDiskKey, format.Disk(format.Binary, largest)))
		}
	}
}

// addCostInGiB adds the other cost of a disk in GB, if the service sells GiB. Its console and its prices call those GB.
func addCostInGiB(d *brief.Draft, g judgedInput) {
	cost, offer := d.Cost(), g.in.Offer().Service
	if cost.Cents == 0 {
		return
	}
	if g.service != "" {
		offer, _ = provider.ServiceOf(g.service) // the question has found it
	}
	size := g.in.Input.TypedSize()
	binary, decimal, inGiB, hasUnit := provider.OtherReading(size.Value)
	if offer == nil || !offer.SellsGiB || !hasUnit || inGiB < decimal || cost.Disks%decimal != 0 { // the last are disks of another size, such as a solved one
		return
	}
	disks := units.Bytes(intmath.Mul(int64(cost.Disks/decimal), int64(inGiB)))
	d.OtherCost = brief.SoldInGiB{Setting: size.Key + "=" + binary, Cost: cost, Disks: disks}
}

// addSchedule adds the scheduled changes of the side that is judged, with the records that they lose.
func (a *Answer) addSchedule(d *brief.Draft, in *scenario.Scenario) {
	if all, isCluster := a.result.(*clusterResult); isCluster {
		fit.AddSchedule(d, all.disks.Description(), all.disks.Result())
	} else if topic, isTopic := a.topic(); isTopic {
		fit.AddSchedule(d, topic.judged.Disks.Scenario.Described(scenario.Plan{OneTopic: true}), nil)
	} else {
		fit.AddSchedule(d, in.Described(scenario.Plan{}), nil)
	}
}

// addIgnoredKeys names the settings that Kafka would ignore. Beside an observed age or size, the first is the headline.
func (a *Answer) addIgnoredKeys(d *brief.Draft, s *scenario.Scenario) {
	w := d.Words()
	r, isPartition := a.result.(*topicResult)
	for i, key := range s.Input.IgnoredKeys() {
		fact := brief.IgnoredKey(key)
		entry := brief.Entry{Rank: brief.Doubt}
		observed := s.Given("oldest.record", "topic.size", "partition.size") != nil || isPartition && r.judged.IsObserved()
		switch {
		case i > 0 || !observed:
			entry.Says = brief.Text(w.Sentences(fact, fact.OfFigures(w)))
		case !isPartition || a.Status == Fails || r.judged.Disks.Cluster.Disk() > 0: // the verdict stays in the headline
			entry.Alerts = []brief.Part{fact}
			entry.Says = fact.OfFigures(w)
		default:
			entry.Headline.Fact = fact
			entry.Holds.Fact = fact
			entry.Despite = d.Answer().Despite
			entry.Causes = []brief.Part{fact.OfLog(w)}
			entry.Refutes = brief.ItsCause | brief.ItsFindings | brief.ItsFixes
			d.Figures.Rows = nil
			d.BarsInDetails = true
		}
		d.Add(entry)
	}
}
