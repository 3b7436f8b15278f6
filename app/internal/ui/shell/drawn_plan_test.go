package shell

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/provider"
)

// This file enters random plans. Their keys come from the tables, so a new setting or option is drawn without a line here.

// planner enters a plan through the store, and takes back each edit that leaves it without an answer.
type planner struct {
	*visitor
	*rand.Rand
}

func pick[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

func shuffled[T any](r *rand.Rand, values []T) []T {
	values = slices.Clone(values)
	r.Shuffle(len(values), func(i, j int) { values[i], values[j] = values[j], values[i] })
	return values
}

// linkKeys returns every setting and option that a link can hold.
func linkKeys() []string {
	keys := append(slices.Clone(link.AllKeys), view.UsedKey)
	for _, row := range core.Settings() {
		keys = append(keys, row.Key)
	}
	return slices.Compact(slices.Sorted(slices.Values(keys)))
}

// valuesOfKinds are plausible values, which keep a simulation short.
var valuesOfKinds = map[core.Kind][]string{
	core.KindSize: {"200MB", "2 GiB", "900GB", "4TB"}, core.KindDuration: {"2d", "6 h", "10min", "40d"}, core.KindShift: {"-2h", "8h"},
	core.KindCount: {"2", "3", "6", "60", "150"}, core.KindFlag: {"true", "false"}, core.KindRate: {"300kB/s", "20 GB/day", "3MB/s"},
	core.KindRatio: {"2:1"}, core.KindFraction: {"0.4"}, core.KindVersion: {"3.9.1"}, core.KindLength: {"200B"}, core.KindHeaders: {"8:16"},
	core.KindWeights: {"50,150", "100,100,100,100,100,50,50"}, core.KindPercent: {"3%"}, core.KindSeries: {"0:20kB/s, 1d:40kB/s"},
	core.KindSteps: {"2d retention.ms=1d"}, core.KindText: {"zipf", "orders", "3.0", "*", "AAAAAAAAAAAAAAAAAAAAAQ"},
}

// valuesOfOptions are tried for a key that has no kind, until the plan has an answer.
var valuesOfOptions = []string{
	"2", "3", "100000", "70%", "0.08", "$0.08", "120 EUR", "2d", "3months", "2x", "900GB", "12GB/day", "50%, 60%, 55%, 52%, 58%, 51%",
	"broker", "balanced", "none", "steady-state", placement.LeastBytes.String(), "orders",
}

// valuesOf returns the texts to try for a key.
func valuesOf(key string) []string {
	if row, _, ok := core.SettingOf(key); ok {
		return slices.Concat(row.Words, valuesOfKinds[row.Kind], slices.DeleteFunc([]string{row.Default}, func(s string) bool { return s == "" }))
	}
	if option, ok := provider.OptionOf(key); ok && key != link.Plan {
		return slices.Concat(option.Words, valuesOfKinds[option.Kind])
	}
	return valuesOfOptions
}

// answer returns the verdict of the open plan, or nil if it has none.
func (v *visitor) answer() *view.PlanAnswer {
	if !store.WithMeasuredRetentions(*v.Page.Store.Plan.Document).Equal(*v.Page.Store.Plan.Document) || v.Page.Store.Plan.LacksUnit() { // the form asks for a value
		return nil
	}
	plan := v.Page.Store.Use(view.PlanPanel, v.Page.Store.Plan.Request()).Data
	if plan.Problems != nil || plan.Incomplete {
		return nil
	}
	return plan
}

// attempt makes an edit, and reports whether it has stayed.
func (p *planner) attempt(edit func()) bool {
	before := p.Page.Store.Plan.Document
	p.Page.Store.EndGesture()
	if edit(); p.Page.Store.Plan.Document != before && p.answer() != nil {
		return true
	}
	for p.Page.Store.Plan.Document != before {
		p.Page.Store.Undo()
	}
	return false
}

// typeAll enters fields that are written as name=text, separated by spaces. Each # stands for a row.
func (p *planner) typeAll(row int, fields string) {
	for field := range strings.FieldsSeq(strings.ReplaceAll(fields, "#", view.RowField(row, ""))) {
		name, text, _ := strings.Cut(field, "=")
		p.Page.Store.Plan.Enter(name, text)
	}
}

// enterKeys enters some value of each key. An option that has no answer alone is tried together with others.
func (p *planner) enterKeys(keys []string) {
	previous := ""
	for _, key := range p.enterTogether(keys) {
		if row, _, _ := core.SettingOf(key); row.Until != 0 {
			p.enterKey("kafka.version", "")
		}
		if p.enterKey(key, "") || store.IsSetting(key) {
			continue
		}
		partners := slices.DeleteFunc(slices.Clone(link.AllKeys), func(other string) bool {
			return other == key || other != previous && (path.Ext(key) == "" || path.Ext(other) != path.Ext(key))
		})
		_ = slices.ContainsFunc(partners, func(partner string) bool { return p.enterKey(key, partner) })
		previous = key
	}
}

// enterTogether saves simulations. It enters the settings among some keys in one edit, without those that have a problem, and returns
// the keys that are left.
func (p *planner) enterTogether(keys []string) (left []string) {
	var fields view.Pairs
	for _, key := range keys {
		if value := pick(p.Rand, valuesOf(key)...); store.IsSetting(key) && store.SettingProblem(key, value) == "" && p.fieldsOf(key) != nil {
			fields = fields.With(pick(p.Rand, p.fieldsOf(key)...), value)
		}
	}
	hasKey := func(field, key string) bool { _, own := view.ParseField(field); return own == key }
	for len(fields) > 0 {
		var problems []view.Problem
		if p.attempt(func() {
			p.Page.Store.Plan.SetFields("", fields...)
			problems = p.Page.Store.Use(view.PlanPanel, p.Page.Store.Plan.Request()).Data.Problems
		}) {
			break
		}
		count := len(fields)
		fields = slices.DeleteFunc(fields, func(f view.Pair) bool {
			_, key := view.ParseField(f.Key)
			return slices.ContainsFunc(problems, func(problem view.Problem) bool { return hasKey(problem.Field, key) })
		})
		if len(fields) == count {
			fields = fields[:count/2]
		}
	}
	return slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
		return slices.ContainsFunc(fields, func(f view.Pair) bool { return hasKey(f.Key, key) })
	})
}

func isServiceOption(key string) bool {
	_, isOption := provider.OptionOf(key)
	return isOption && !store.IsSetting(key)
}

// enterKey enters some value of a key into one of the fields that it can have, and reports whether it has found one. partner is a further
// key for the same edit, or "".
func (p *planner) enterKey(key, partner string) bool {
	for _, field := range shuffled(p.Rand, p.fieldsOf(key)) {
		for _, value := range shuffled(p.Rand, valuesOf(key)) {
			edit := func() {
				if p.Page.Store.Plan.Enter(field, value); partner != "" {
					p.Page.Store.Plan.Enter(strings.TrimSuffix(field, key)+partner, cmp.Or(partnerValue(partner), value))
				}
			}
			if store.SettingProblem(key, value) == "" && p.attempt(edit) {
				return true
			}
		}
	}
	return false
}

// fieldsOf returns fields of the form that a key can have.
func (p *planner) fieldsOf(key string) (fields []string) {
	if key != view.NameKey {
		fields = []string{key}
	}
	if rows := len(view.TopicsOf(p.Page.Store.Plan.Document)); rows > 0 && (link.IsTopicSetting(key) || strings.HasPrefix(key, "throughput.")) {
		fields = append(fields, view.RowField(rows-1, key))
	}
	if view.IsChange(p.Page.Store.Plan.Document) && !view.IsGoal(key) {
		for _, field := range fields {
			fields = append(fields, view.TodayField(field))
		}
	}
	if view.IsObserved(key) { // it has no Try
		return fields[1:]
	}
	return fields
}

// partnerValue returns a value of a service's option, or "" for any other key.
func partnerValue(key string) string {
	if !isServiceOption(key) || key == link.Plan {
		return ""
	}
	return valuesOf(key)[0]
}

// topicKinds are what a topic has beside its counts.
var topicKinds = []string{
	"#topic.produce=400kB/s #retention.ms=3d",
	"#topic.produce=25GB/d #retention.ms=7d",
	"#topic.produce=300kB/s #retention.ms=7d #remote.storage.enable=true #local.retention.ms=1d",
	"#topic.size=300GB #retention.ms=3d",
	"#topic.produce=20kB/s #cleanup.policy=compact #topic.keys=100000",
}

func (p *planner) addTopic(column, name, kind string) {
	if view.IsChange(p.Page.Store.Plan.Document) || p.Page.Store.Plan.Document.Topics[0].Name != "" {
		p.Page.Store.Plan.AddTopic()
	}
	row := len(p.Page.Store.Plan.Document.Topics) - 1
	p.typeAll(row, "#topic.name="+name)
	if !view.IsChange(p.Page.Store.Plan.Document) && strings.Contains(kind, "topic.size") {
		kind += " #measured.retention.ms=2d"
	}
	p.typeAll(row, strings.ReplaceAll(fmt.Sprintf("#partitions=%d #replication.factor=3 %s", pick(p.Rand, 4, 6, 9), kind), "#", column+"#"))
}

const todaysDisks = "today:brokers=6 today:disk=500GB "

// planShapes are the usual questions. Each starts from an empty plan.
var planShapes = []func(*planner){
	func(p *planner) { // a new topic on a running cluster
		p.typeAll(0, todaysDisks+"today:disk.used="+pick(p.Rand, "70%", "300GB"))
		p.addTopic("", "fraud", topicKinds[0])
	},
	func(p *planner) { // a sale on one topic
		p.typeAll(0, todaysDisks)
		p.addTopic("today:", "orders", topicKinds[0])
		p.addTopic("today:", "clicks", topicKinds[1])
		p.typeAll(p.IntN(2), "#topic.produce="+pick(p.Rand, "4MB/s", "8x")+" #throughput.for=1d")
	},
	func(p *planner) { // a sale on a dashboard's figures
		p.typeAll(0, todaysDisks+"today:disk.used=45% today:retention.ms=7d throughput.factor=3x throughput.for=4d")
		p.typeAll(0, "throughput.in="+time.Now().AddDate(0, 0, 30).Format(time.DateOnly))
	},
	func(p *planner) { // growing disks
		p.typeAll(0, todaysDisks+"today:disk.used=62% today:disk.growth=2GB/day disk=800GB")
	},
	func(p *planner) { // another retention, or fewer brokers
		p.typeAll(0, todaysDisks+pick(p.Rand, "", "today:disk.used=90% today:retention.ms=7d"))
		p.addTopic("today:", "orders", pick(p.Rand, topicKinds[:4]...))
		p.addTopic("today:", "clicks", topicKinds[0])
		p.typeAll(0, pick(p.Rand, "#retention.ms=14d", "retention.ms=2d", "brokers=5"))
	},
	func(p *planner) { // a new cluster
		p.Page.Store.Plan.SwitchToNewCluster()
		p.typeAll(0, "brokers=6 disk=500GB")
		for _, name := range []string{"orders", "clicks", "audit"}[:1+p.IntN(3)] {
			p.addTopic("", name, pick(p.Rand, topicKinds...))
		}
	},
	func(p *planner) { // the retention of one topic
		p.Page.Store.Plan.SwitchToNewCluster()
		p.typeAll(0, "brokers=6 disk=500GB")
		p.addTopic("", "orders", topicKinds[0])
		p.addTopic("", "clicks", topicKinds[1])
		p.Page.Store.Plan.SolveFor("retention")
		p.Page.Store.Plan.ChooseTopic(1)
	},
	func(p *planner) { // pasted topics, and a value under its usual name
		p.Page.Store.Open("view=cluster&c-source=scenario&brokers=6&disk=500GB&topic.name=orders&topic.produce=400kB/s&partitions=6&replication.factor=3" +
			"&retention.ms=3d&segment.ms=1d&unknown=segment.bytes&inherited=retention.ms&maybe.inherited=segment.ms&today=retention.ms:3d&disk.usage=70%25" +
			"&more.topics=clicks,6,3,100kB/s,,retention.ms%3D2d unknown%3Dsegment.ms inherited%3Dretention.ms")
	},
}

// otherEdits are those that enter no key of the tables.
var otherEdits = []func(*planner){
	func(p *planner) {
		p.Page.Store.Plan.SolveFor(pick(p.Rand, store.Questions(p.Page.Store.Plan.Document.Cluster)...))
	},
	func(p *planner) {
		step := p.Page.Store.Plan.NewStep(pick(p.Rand, p.Page.Store.Plan.StepKinds()...).Name, "10")
		p.Page.Store.Plan.SolveFor(view.Fit, view.Pair{Key: link.ClusterSteps, Value: link.FormatSteps([]link.Step{step})})
	},
	func(p *planner) { p.Page.Store.Plan.Enter("disk", "500GB, 500GB, 500GB, 800GB, 800GB, 800GB") },
	func(p *planner) {
		p.Page.Store.Plan.SetFields("", view.Pair{Key: view.SteadyKey, Value: view.SteadyState})
	},
	func(p *planner) { p.Page.Store.Plan.RemoveTopic(p.IntN(len(p.Page.Store.Plan.Document.Topics))) },
	func(p *planner) { p.Page.Store.Plan.SwitchToChange() },
	func(p *planner) { p.runOnServiceWith("") },
}

// runOnServiceWith selects a service and one of its plans that has an option. With "", any will do.
func (p *planner) runOnServiceWith(option string) {
	for _, service := range shuffled(p.Rand, provider.Services()) {
		for _, plan := range shuffled(p.Rand, service.Plans) {
			offered := view.ServiceOf(view.Pairs{{Key: link.Service, Value: service.ID}, {Key: link.Plan, Value: plan.ID}}).Options
			if option == "" || slices.ContainsFunc(offered, func(f view.Field) bool { return f.Key == option }) {
				p.Page.Store.RunOn(service.ID, plan.ID)
				return
			}
		}
	}
}
