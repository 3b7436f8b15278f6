package render

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// Draft completes a draft that has the question and the limit. disk is the finding for the fullest broker's disk, which
// is empty unless max.disk.usage applies.
func (c *Service) Draft(d brief.Draft, disk brief.Finding) brief.Draft {
	// The instance's throughput is assumed to be the lowest on offer, and a verdict names it if it is too low.
	own := brief.Entry{Rank: brief.Answer, Covers: []string{"throughput"}}
	if c.Reserves() {
		own.Covers = append(own.Covers, Unreserved(c.Account)...)
	}
	if c.Breach() {
		own.Status = brief.Fails
	}
	if d.Assumed = c.Assumed; c.Rows != nil {
		return c.draftOfAll(d, own)
	}
	remarks := slices.DeleteFunc(c.bySeverity(), func(v provider.Verdict) bool { return !IsRemark(v) })
	if IsRemark(c.Decides) {
		c = c.despite(IsRemark)
	}
	var removals []brief.Fix
	if c.Decides.Effect == provider.Ignored { // it is a finding below the answer, and keeps its status
		own.Status = brief.Tight
		removals = c.fixes(&d)
		c = c.despite(func(v provider.Verdict) bool { return v.Effect == provider.Ignored || IsRemark(v) })
	}
	decides := c.Decides
	d.Next = append(d.Next, brief.Step{Type: "--details", For: "all findings, with links to the sources"})
	c.addBars(&d)
	c.addHeadline(&own, d.Limit, disk)
	own.Headline.Only = append(own.Headline.Only, c.Disks.Headline.Only...)
	own.Causes = append(own.Causes, c.Disks.Causes...)
	if full, fills := c.Disks.Headline.Fact.(brief.FillsUp); fills && c.PerBroker.Lost.IsFailure() && c.aboutDisk(decides) {
		own.Headline.Fact = full // the failure is not to blame
	}
	if decides.Rule != "" && decides.Effect < provider.Noted {
		d.Source = c.Source()
	}
	for _, v := range c.bySeverity() {
		rank := brief.Note
		if v.Breach() {
			rank = brief.Failure
		} else if v.Effect < provider.Noted {
			rank = brief.Warning
		}
		if repeatsRejection(v, decides) || c.isEarlyAlert(v, d.Limit) {
			rank = brief.Detail
		}
		if v.Effect == provider.Unknown && len(v.Missing) > 0 {
			// Of all rules that lack input, Decide has selected one that matters.
			if g := c.missing(v.Missing[0]); decides.Effect == provider.Unknown && provider.Decide([]provider.Verdict{{Effect: provider.Accepted}, v}).Effect == provider.Unknown {
				d.Gaps = append(d.Gaps, g)
				c.answerDespite(&own, g, v)
			} else {
				d.Say(brief.Detail, fmt.Sprintf("The limits that depend on %s were not checked. Add %s.", g.Missing, g.Next))
				if !c.Breach() {
					own.Wants = append(own.Wants, brief.Step{Type: g.Next.Text, For: fmt.Sprintf("to check limits that depend on %s", g.Missing)})
				}
			}
		} else if !isSummary(v) && !IsRemark(v) && (v.Sentence != decides.Sentence || decides.Effect >= provider.Noted) {
			d.Say(rank, d.Words().Sentences(brief.OfTopic{Name: v.Effect.Label(), Fact: statementOf(v)}))
		}
	}
	if decides.Effect == provider.Unknown && len(d.Gaps) == 0 {
		d.Gaps = []gap.Gap{{Missing: "more input", Next: gap.Pass("--details")}}
	}
	for _, v := range remarks {
		AddRemark(&d, c.Request.Service, v)
	}
	own.Fixes = c.fixes(&d)
	if decides.Effect != provider.Unknown { // missing input comes first
		own.Fixes = append(own.Fixes, removals...)
	}
	c.leadWithNeed(&own)
	d.Add(own)
	d.AddNearThreshold(c.Request.Limits().Ceiling)
	if cleanup, cleans := c.Cleanup(); cleans {
		rank := brief.Warning
		if decides.Effect == provider.Refused || decides.Effect == provider.Lost { // the usual cleanup explains neither
			rank = brief.Detail
		}
		d.Add(brief.Entry{Rank: rank, Says: cleanup})
	}
	return d
}

// repeatsRejection reports whether v is Kafka's own rejection of what a rule of the service rejects: the same change fixes both.
func repeatsRejection(v, decides provider.Verdict) bool {
	isSame := func(a, b provider.Fix) bool { return a.Main == b.Main }
	bothReject := v.Effect == provider.Refused && decides.Effect == provider.Refused
	return bothReject && v.Rule == "" && decides.Rule != "" && len(v.Fixes) > 0 && slices.EqualFunc(v.Fixes, decides.Fixes, isSame)
}

// despite returns the check without some verdicts that do not say whether the topics fit, such as that on a setting without effect.
func (c *Service) despite(isAside func(provider.Verdict) bool) *Service {
	others := slices.DeleteFunc(slices.Clone(c.Verdicts), isAside)
	rest := *c
	rest.Decides = provider.Decide(append(others, provider.Verdict{Effect: provider.Accepted}))
	return &rest
}

// answerDespite keeps the answer in the headline if it does not depend on the input g, which the verdict v asks for.
func (c *Service) answerDespite(own *brief.Entry, g gap.Gap, v provider.Verdict) {
	isCompacted := func(t provider.Topic) bool {
		return t.Config.Value(conf.CleanupPolicy).Compacts()
	}
	switch service := c.Request.Service; {
	case service.AlwaysTiered && !slices.ContainsFunc(c.Request.Topics, isCompacted):
		own.Holds.Fact = brief.DecidesLocalData{Service: service.Name}
		own.Despite = append(own.Despite, brief.Open{Gap: g, Tells: "to check the service's minimum disk size"})
	case c.Reserves() && v.Missing[0] == "record.keys":
		own.Holds.Fact = brief.Words{Units: c.Units()}.Say("%s, which the service accepts", own.Holds.Fact)
		own.Despite = append(own.Despite, brief.Open{Gap: g, Tells: "to check whether the data fits"})
		own.Causes = []brief.Part{brief.MayExceedReservation{}}
	}
}

// addHeadline adds the verdict of the deciding rule, with the figure that this rule is about.
func (c *Service) addHeadline(own *brief.Entry, limit goal.Limit, disk brief.Finding) {
	decides := c.Decides
	name := PlanName(c.Request.Service, c.Request.Plan().Name)
	_, threshold, details := decides.Parts()
	figure := c.tightest()
	switch {
	case decides.Effect < provider.Noted && c.aboutInstance(decides):
		own.Status = cmp.Or(own.Status, brief.Tight)
		own.Headline = brief.Finding{Verdict: serviceVerdict{effect: decides.Effect, service: c.Request.Service.Name}, Fact: c.atThreshold()}
		if !decides.Breach() { // otherwise the headline names the threshold
			own.Causes = []brief.Part{brief.Text(threshold)}
		}
	case decides.Effect < provider.Noted && c.aboutDisk(decides) && !c.Usage.Unbounded:
		own.Status = cmp.Or(own.Status, brief.Tight)
		own.Headline = brief.Finding{Verdict: serviceVerdict{effect: decides.Effect, service: name}, Fact: c.usage()}
		own.Causes = []brief.Part{brief.Text(threshold), brief.Text(details)}
		if c.Usage.Size > 0 && c.Usage.Used >= c.Usage.Size && thresholdOf(&c.Request, decides.Effect)%100 == 0 { // a full disk is its own threshold
			own.Causes = own.Causes[1:]
		}
		if decides.Rule == "" && disk.Fact != nil {
			own.Headline = disk
		}
	case decides.Effect < provider.Noted:
		own.Status = cmp.Or(own.Status, brief.Tight)
		own.Headline.Verdict = serviceVerdict{effect: decides.Effect, service: name, quotes: true}
		own.Headline.Fact = brief.Outline{Long: statementOf(decides), Short: c.outline(decides)}
		own.Causes = []brief.Part{brief.Text(details)}
	case c.outgrows():
		own.Status = brief.Tight
		own.Headline = brief.Finding{Verdict: brief.IfEnlarged{Service: name}, Fact: c.usage()}
	case disk.Fact != nil && limit.Status(c.Usage.Used, c.Usage.Size) != brief.OK:
		own.Headline = disk
	default:
		own.Headline.Verdict = serviceVerdict{effect: provider.Accepted, service: name}
		own.Headline.Fact = cmp.Or(figure, brief.Part(brief.NoLimitExceeded{}))
		if u := c.Usage; u != nil && u.GrowsAfter > 0 {
			own.Headline.Verdict = brief.Words{}.Say("%s accepts this input %s:", name, brief.ForNext(u.GrowsAfter))
		}
	}
	switch {
	case figure != nil:
		own.Holds.Fact = brief.OnService{Service: name, Fact: figure}
	case decides.Effect >= provider.Noted:
		own.Holds.Fact = brief.NoLimitExceeded{Service: name}
	}
}

// isEarlyAlert reports whether a verdict only notes a level of a broker's disk that is within the user's own limit. Every fix for that limit
// leads to it.
func (c *Service) isEarlyAlert(v provider.Verdict, limit goal.Limit) bool {
	return v.Effect == provider.Noted && c.aboutDisk(v) && !c.aboutInstance(v) && !c.TooFull(limit)
}

// statementOf returns the sentence of a verdict that names the value and the limit, with its topic.
func statementOf(v provider.Verdict) brief.Part {
	statement, _, _ := v.Parts()
	return brief.OfTopic{Name: v.Topic, Fact: brief.Text(statement)}
}

// outline returns a few words for the rule of a verdict.
func (c *Service) outline(v provider.Verdict) brief.Part {
	rule, _ := c.Request.Service.RuleOf(v.Rule)
	if rule != nil && rule.Reservation != nil && c.reserved() != nil {
		return brief.Text(brief.Words{Units: c.Units()}.Sentences(c.reserved()))
	}
	key := keyOf(rule)
	switch quantity, _, _ := strings.Cut(key, "."); quantity {
	case "stored":
		return brief.Text("Too much data is stored")
	case "storage":
		return brief.Text("This storage size is not available")
	case "traffic":
		return brief.Text("The throughput is too high")
	case "records":
		return brief.Text("Too many records are written per second")
	}
	_, isOption := provider.OptionOf(key)
	if _, _, isSetting := core.SettingOf(key); !isSetting && !isOption {
		key = "" // a derived quantity has no key that the user could enter
	}
	return brief.Rule{Key: key, OfDisk: rule != nil && (rule.Ladder != nil || rule.Staircase != nil)}
}

// keyOf returns the setting that a rule is about, or "". rule may be nil.
func keyOf(rule *provider.Rule) string {
	switch {
	case rule != nil && rule.Bound != nil:
		return rule.Bound.Key
	case rule != nil && rule.Fixed != nil:
		return rule.Fixed.Key
	}
	return ""
}

// reserved returns the reserved storage, or nil if there is no such figure.
func (c *Service) reserved() brief.Part {
	if a := c.Account; a != nil && !a.Endless {
		return brief.Reserved{Bytes: a.Reserved, Size: a.Storage}
	}
	return nil
}

// usage returns the usage of the fullest disk. Usage must not be nil.
func (c *Service) usage() brief.Usage {
	u := brief.Usage{Disk: c.disk(), Bytes: c.Usage.Used, Size: c.Usage.Size}
	if c.Usage.Scope == provider.BrokerStorage {
		u.Lost = c.PerBroker.Lost
	}
	if c.Grown != nil {
		u.Amount, u.Grown = brief.Amount{Bytes: max(c.Grown.Bytes, u.Bytes), Size: c.Grown.Size}, c.Grown.Grown
	}
	return u
}

func (c *Service) disk() brief.Fullest {
	if c.Usage.Scope != provider.BrokerStorage {
		return brief.TheInstance
	}
	if slices.ContainsFunc(c.Request.Given(), func(p conf.Edit) bool { return p.Key == "volumes" && p.Value != "1" }) {
		return brief.FullestLogDir
	}
	return brief.FullestBroker
}

// tightest returns the reserved or the used storage, whichever is nearer to its limit, or nil if there is neither.
func (c *Service) tightest() brief.Part {
	u, a := c.Usage, c.Account
	switch {
	case u == nil || u.Unbounded:
		return c.reserved()
	case c.reserved() == nil || u.Size > 0 && a.Storage > 0 && format.Permille(u.Used, u.Size) > format.Permille(a.Reserved, a.Storage):
		return c.usage()
	}
	return c.reserved()
}

// missing returns the gap for a setting or an option that a rule needs.
func (c *Service) missing(key string) gap.Gap {
	switch key {
	case "produce":
		topic, topics := "", c.Request.Topics
		hasTraffic := func(t provider.Topic) bool { return t.HasTraffic() }
		if i := slices.IndexFunc(topics, func(t provider.Topic) bool { return !hasTraffic(t) }); i >= 0 && slices.ContainsFunc(topics, hasTraffic) {
			topic = topics[i].Name // without it, the setting would replace the throughput of the others
		}
		return gap.Gap{Missing: "the throughput", Next: gap.Set(topic, "topic.produce=RATE")}
	case "disk", "storage":
		return gap.Gap{Missing: fmt.Sprintf("the size of the %s", key), Next: gap.Set("", key+"=SIZE")}
	}
	return gap.Gap{Missing: key, Next: gap.Set("", key+"=VALUE")}
}

// aboutDisk reports whether a verdict is that a broker's disk is too full.
func (c *Service) aboutDisk(v provider.Verdict) bool {
	rule, ok := c.Request.Service.RuleOf(v.Rule)
	return c.Usage != nil && c.Usage.Scope == provider.BrokerStorage && (ok && rule.Ladder != nil || !ok && (v.Effect == provider.Blocked || v.Effect == provider.Advised))
}

// Judged reports whether max.disk.usage applies: the service sells a disk per broker, and neither frees space there nor enlarges it
// by itself.
func (c *Service) Judged() bool {
	if c.outgrows() {
		return false
	}
	return c.Usage != nil && c.Usage.Scope == provider.BrokerStorage && !c.Usage.Unbounded &&
		!slices.ContainsFunc(c.Request.Limits().Thresholds, func(g provider.Rung) bool { return g.Trims && c.Decides.Effect >= provider.Noted })
}

// outgrows reports whether the topics exceed a disk, and the service only notes that it will enlarge it.
func (c *Service) outgrows() bool {
	u := c.Usage
	return u != nil && u.Size > 0 && u.Used >= u.Size && c.Decides.Effect == provider.Noted
}

// addBars adds the reserved and the used storage.
func (c *Service) addBars(d *brief.Draft) {
	if a := c.Account; a != nil && !a.Endless {
		bar := brief.Bar{Label: "Reserved", Peak: a.Reserved, Size: a.Storage, Aside: true}
		d.BarsInDetails = c.Reserves() && !a.Known && c.Usage == nil // the headline and the sum have the figure
		if a.Known && a.Reserved > a.Limit {
			bar.Status, bar.Note = brief.Fails, fmt.Sprintf("above %s", d.Units.Size(a.Limit))
		}
		d.Bars = append(d.Bars, bar)
	}
	if u := c.Usage; u != nil && !u.Unbounded {
		level := c.usage()
		bar := brief.Bar{Label: c.disk().Label(), Peak: level.Bytes, Size: level.Size, Aside: !c.Judged()}
		if u.Scope == provider.InstanceStorage && u.Size > 0 { // elsewhere, disk is the size per broker
			bar.Note = fmt.Sprintf("of %s in total", d.Units.Size(u.Size))
		}
		d.Bars = append(d.Bars, bar)
	}
}

// TooFull reports whether a disk is above a max.disk.usage that applies.
func (c *Service) TooFull(limit goal.Limit) bool {
	return c.Judged() && limit.Status(c.Usage.Used, c.Usage.Size) != brief.OK
}

// fixes returns the fixes for the disks that the service accepts, and those of the deciding verdict that change another setting. Those that
// need a new topic precede any that deletes records, and those that are not enough by themselves come last.
func (c *Service) fixes(d *brief.Draft) (all []brief.Fix) {
	tooFull := c.TooFull(d.Limit)
	if c.aboutDisk(c.Decides) || c.Decides.Effect >= provider.Noted {
		all = slices.Clone(c.Disks.Fixes)
	}
	if c.isEarlyAlert(c.Decides, d.Limit) {
		return all
	}
	shared := all
	var ofNewTopic, partial []brief.Fix
	for _, f := range c.Decides.Fixes {
		hasKey := func(other brief.Fix) bool {
			return len(other.Settings) > 0 && other.Settings[0].Target() == f.Main.Target()
		}
		if len(shared) > 0 && f.Loses || slices.ContainsFunc(shared, hasKey) { // it would aim at a lower threshold, and delete more
			continue
		}
		fix := c.fix(f)
		note := func(text string) { fix.Effect = strings.TrimPrefix(fix.Effect+"; "+text, "; ") }
		peak, isFull := c.peakInQuestion(f, fix.Settings)
		fix.Effect = cmp.Or(peak, fix.Effect)
		list := &all
		if c.Decides.Breach() && !c.aboutDisk(c.Decides) {
			if changed := c.Request; isFull || changed.Apply(f) == nil && c.breachesOther(changed, peak != "") {
				note("not enough by itself")
				list = &partial
			}
		}
		if c.removesPartitions(f) {
			if note("only for a new topic"); list == &all {
				list = &ofNewTopic
			}
		}
		if c.IsUnreached != nil && c.IsUnreached(f) {
			fix.Change = effect.Effect{}
			limit, _ := core.ParseAmount(conf.RetentionBytes, f.Main.Value) // it has been compared with the partitions
			threshold := brief.Threshold{Limit: limit}
			note(threshold.Caution(threshold.Words()).String())
		}
		if c.PriceOf != nil {
			if price := c.PriceOf(f); price != nil {
				note(price.Phrase(d.Words()).String())
			}
		}
		if c.Decides.Effect != provider.Unknown && (fix.Change.Loss < effect.Retained || c.Decides.Effect < provider.Noted || tooFull) { // a note is not worth any records
			*list = append(*list, fix)
		}
	}
	if tooFull {
		brief.LosslessFirst(all)
		brief.LosslessFirst(partial)
	}
	lossless := slices.IndexFunc(all, func(f brief.Fix) bool { return f.Change.Deletes() })
	if lossless < 0 {
		lossless = len(all)
	}
	return slices.Concat(all[:lossless], ofNewTopic, all[lossless:], partial)
}

// removesPartitions reports whether a fix lowers the partition count of a topic that may exist, which Kafka cannot do. The fixes for a
// change respect today's count.
func (c *Service) removesPartitions(f provider.Fix) bool {
	count, err := strconv.ParseInt(f.Main.Value, 10, 64)
	return err == nil && c.Request.Before == nil && slices.ContainsFunc(c.Request.Topics, func(t provider.Topic) bool {
		return f.Main.Sets(conf.Partitions) && f.Main.Reaches(t.Name) && count < t.Partitions
	})
}

// peakInQuestion is [Service.PeakWith] for a fix that changes the size of the brokers' disks.
func (c *Service) peakInQuestion(f provider.Fix, settings conf.Edits) (effect string, isFull bool) {
	if c.PeakWith == nil || !f.Main.SetsUnnamed(conf.Disk) || c.Usage == nil || c.Usage.Scope != provider.BrokerStorage {
		return "", false
	}
	return c.PeakWith(settings)
}

// breachesOther reports whether a request with a fix still breaks one of the other rules that the input breaks. The usage of the brokers'
// disks does not count if the question has judged that.
func (c *Service) breachesOther(changed provider.Request, disksAreJudged bool) bool {
	several := slices.ContainsFunc(c.bySeverity(), func(v provider.Verdict) bool { return v.Breach() && !isSummary(v) && v.Sentence != c.Decides.Sentence })
	return several && slices.ContainsFunc(provider.Check(changed), func(v provider.Verdict) bool {
		return v.Breach() && !isSummary(v) && !(disksAreJudged && c.aboutDisk(v))
	})
}

// fix describes a fix that has been verified.
func (c *Service) fix(f provider.Fix) brief.Fix {
	fix, changed := brief.Fix{Settings: append(conf.Edits{}, f.Edits()...), Change: effectOf(f)}, c.Request
	if f.Main.SetsUnnamed(conf.RemoteStorageEnable) && f.Main.Value == "false" && fix.Change.Loss != effect.Retained { // the rejected input is not today's config
		fix.Effect = "deletes the remote records if the topic is tiered today"
	}
	if c.keepsTodaysRetention(f) {
		fix.Change = effect.Effect{}
	}
	if len(f.Unset) > 0 {
		fix.Unset = f.Unset
		fix.Effect = fmt.Sprintf("remove %s", textfmt.And(f.Unset))
	} else if c.Usage != nil && (c.aboutDisk(c.Decides) || c.aboutInstance(c.Decides) || f.Main.SetsUnnamed(conf.Disk) || f.Main.Key == "storage" && c.Request.SharedStorage > 0) && changed.Apply(f) == nil {
		if u, ok := changed.DiskUsage(); ok && u.Size > 0 {
			fix.Effect = fmt.Sprintf("peaks at %s", format.Share(u.Used, u.Size))
			switch w := (brief.Words{Units: c.Units()}); {
			case f.Main.SetsUnnamed(conf.Brokers) && u.Brokers > 0:
				fix.Effect = brief.OnMoreBrokers{Effect: fix.Effect}.Phrase(w).String()
				fix.OfExisting = brief.ExistingTopicsStay
			case f.Main.Key == "placement":
				fix.Effect += " " + brief.AfterBalancing{}.Phrase(w).String()
			case c.aboutInstance(c.Decides) && u.Used >= recommended(&changed).Of(u.Size):
				fix.Effect = fmt.Sprintf("no early deletion, but above the recommended %s usage", recommended(&changed))
			}
			return fix.OnlyUntil(u.GrowsAfter)
		}
	}
	return fix
}

// recommended returns the disk usage that the service of a request advises to stay below.
func recommended(r *provider.Request) goal.Limit { return goal.LimitAt(r.Limits().UsagePercent) }

// keepsTodaysRetention reports whether a fix only lowers the new retention time of the only topic, and not below that before the change.
func (c *Service) keepsTodaysRetention(f provider.Fix) bool {
	before := c.Request.Before
	if before == nil || len(before.Topics) != 1 || !f.Main.SetsUnnamed(conf.RetentionMs) || len(f.Also)+len(f.Unset) > 0 {
		return false
	}
	config := before.Topics[0].Config
	today, ok := config.Lookup(conf.RetentionMs)
	proposed, _ := core.ParseAmount(conf.RetentionMs, f.Main.Value) // the fix has been verified
	return config.Has(conf.RetentionMs) && ok && 0 <= today && today <= proposed
}
