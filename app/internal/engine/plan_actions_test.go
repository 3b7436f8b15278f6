package engine_test

import (
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

// values is all input of the Plan and Partition tabs. A topic's name is among its values. Those of a change are its Try, and
// its Today under the names of [view.TodayField].
type values struct {
	Question  string
	Cluster   map[string]string
	Topics    []map[string]string
	Partition string
	HasToday  bool
}

func byKey(pairs view.Pairs) map[string]string {
	m := map[string]string{}
	for _, p := range pairs {
		m[p.Key] = p.Value
	}
	return m
}

func valuesOf(s *store.Store) values {
	v := values{Question: s.Plan.Document.Question, Cluster: byKey(s.Plan.Document.Cluster), Partition: s.Partition.Address(), HasToday: s.Plan.Document.Baseline != nil}
	if change := view.ChangeOf(s.Plan.Document); change != nil {
		columns := func(row int, fields view.Pairs) map[string]string {
			for _, key := range change.Keys(row) {
				e := change.Entry(row, key)
				fields = fields.With(view.TodayField(key), e.Today).With(key, e.Try)
			}
			return byKey(fields)
		}
		v.Cluster = columns(view.ClusterRow, slices.DeleteFunc(slices.Clone(s.Plan.Document.Cluster), func(p view.Pair) bool { return !view.IsGoal(p.Key) }))
		for i, row := range view.TopicsOf(s.Plan.Document) {
			v.Topics = append(v.Topics, columns(i, view.Pairs{}.With(view.NameKey, row.Name)))
		}
		return v
	}
	for _, row := range s.Plan.Document.Topics {
		v.Topics = append(v.Topics, byKey(row.Settings.With(view.NameKey, row.Name)))
	}
	return v
}

func (v *values) set(fields ...view.Pair) {
	for _, f := range fields {
		m := v.Cluster
		row, key := view.ParseField(f.Key)
		if row != view.ClusterRow {
			m = v.Topics[row]
		}
		if key == store.PerTopic && f.Value != "" && m[store.TopicSize] != "" { // both are the topic's load
			delete(m, store.TopicSize)
			delete(m, view.MeasuredRetention)
		}
		if view.IsTodayField(f.Key) {
			key = view.TodayField(key)
		}
		if m[key] = f.Value; f.Value == "" {
			delete(m, key)
		}
	}
}

// user acts at random. Each action also changes want, by only the values that it names.
type user struct {
	*browserTab
	*rand.Rand
	want values
}

func pickOne[T any](u *user, all []T) T { return all[u.IntN(len(all))] }

// Texts of fields, separated by |.
var (
	topicTexts = link.Decode("topic.name=orders|clicks|a.b&topic.produce=2MB/s|40 GB/day|300/s&retention.ms=1d|36 hours|7d&partitions=1|6|12&replication.factor=1|2|3" +
		"&retention.bytes=5GB|-1&segment.bytes=1GiB|256MiB&record.value=500B&skew=even|zipf 0.6")
	clusterTexts = link.Decode("brokers=3|4|6&racks=2|3&log.dirs=1|3&disk=500GB|2 TB&survive=none|broker&max.disk.usage=70%25&segment.bytes=256MiB&disk.price=$0.08")
)

func (u *user) typeText() {
	field := pickOne(u, clusterTexts)
	if u.IntN(3) > 0 {
		field = pickOne(u, topicTexts)
		field.Key = view.RowField(u.IntN(len(u.want.Topics)), field.Key)
	}
	switch field.Value = pickOne(u, strings.Split(field.Value, "|")); u.IntN(12) {
	case 0, 1:
		field.Value = ""
	case 2:
		field.Value = pickOne(u, garbage)
	}
	if field.Key == u.want.Question || u.Plan.Solved.Get(field.Key) != "" {
		u.want.Question = view.Fit
	}
	u.want.set(field)
	u.Plan.Enter(field.Key, field.Value)
}

func (u *user) askQuestion() {
	question := pickOne(u, store.Questions(u.Plan.Document.Cluster))
	u.want.Question = question
	u.Plan.SolveFor(question)
}

func (u *user) chooseTopic() { u.Plan.ChooseTopic(u.IntN(len(u.want.Topics))) }

func (u *user) useSolution() {
	u.want.set(u.Plan.Solved...)
	u.Plan.UseSolution()
	assert.True(u.t, u.Plan.UsesSolution())
}

// editInAnotherBrowserTab changes the same plan there. Both versions stay.
func (u *user) editInAnotherBrowserTab() {
	u.Keep()
	newBrowserTab(u.t, u.local, u.Address()).keepWithBrokers("99")
	u.Plan.StorageChanged()
}

// keptValues returns the values of each kept plan as text, by ID.
func (u *user) keptValues() map[string]string {
	u.Keep()
	all := map[string]string{}
	for key, record := range u.local.texts {
		_, file, _ := strings.Cut(record, "\n")
		all[strings.TrimPrefix(key, "partsize.plan.")] = asked.ReplaceAllString(file, "")
	}
	return all
}

var asked = regexp.MustCompile(`"question": "[a-z.]*"|"solve": true, `)

func (u *user) pasteRow() {
	name := pickOne(u, []string{"refunds", "emails", "search"})
	topics := u.Plan.PastedTopics(u.readForPlan("Topic\tMB/s\tPartitions\n"+name+"\t1\t4\n"), nil)
	if u.IntN(3) == 0 {
		u.want.Topics = nil
		u.Plan.ReplaceTopics(topics, nil)
	} else {
		u.Plan.AddTopics(topics, nil)
	}
	row := slices.IndexFunc(u.want.Topics, func(m map[string]string) bool { return m[view.NameKey] == name })
	if row < 0 {
		row, u.want.Topics = len(u.want.Topics), append(u.want.Topics, map[string]string{view.NameKey: name})
	}
	u.want.Topics[row][store.PerTopic], u.want.Topics[row]["partitions"] = "1MB/s", "4"
}

func (u *user) addOrRemoveRow() {
	if n := len(u.want.Topics); n > 1 {
		row := u.IntN(n)
		u.want.Topics = slices.Delete(u.want.Topics, row, row+1)
		u.Plan.RemoveTopic(row)
		return
	}
	u.Plan.AddTopic()
	u.want.Topics = append(u.want.Topics, byKey(u.Plan.Document.Topics[0].Settings.Only("partitions", "replication.factor").With(view.NameKey, u.Plan.Document.Topics[1].Name)))
}

func (u *user) useAnotherTab() {
	switch u.IntN(3) {
	case 0:
		u.Open(pickOne(u, []string{u.Partition.Address(), pickOne(u, store.Examples()).Link()}))
		u.Set("retention.ms", pickOne(u, []string{"2d", "9d", "soon"}))
		u.want.Partition = u.Link()
	case 1:
		u.Open(u.Running.Address())
	default:
		u.Handover.OpenLog(u.IntN(len(u.want.Topics)))
		u.Set("retention.ms", "5h")
	}
	if u.IntN(2) == 0 {
		u.reload()
	}
	u.Open(u.Plan.Address())
}

func (u *user) openExample() {
	fragment, partition := pickOne(u, []string{"view=sizing", pickOne(u, store.PlanExamples).Link()}), u.want.Partition
	if fragment == store.ChangeExample.Link() || fragment == store.SaleExample.Link() { // TestAnActionOnAChangeKeepsBothColumns has the changes
		return
	}
	u.want = valuesOf(open(u.t, fragment).Store)
	u.want.Partition = partition
	u.Open(fragment)
}

func (u *user) undoAnAction() {
	before := valuesOf(u.Store)
	u.EndGesture()
	if pickOne(u, []func(){u.typeText, u.askQuestion, u.pasteRow, u.addOrRemoveRow, u.openExample})(); assert.ObjectsAreEqual(before, u.want) {
		return
	}
	u.Undo()
	u.Redo()
	require.Equal(u.t, u.want, valuesOf(u.Store), "after Redo")
	u.Undo()
	u.want = before
}

func (u *user) saveAndOpen() {
	file := u.save()
	u.Plan.Open(store.NewPlan())
	u.openFile(file)
}

// readAnswer puts the solution on screen, and compares the answer with that of partsize size for the saved file.
func (u *user) readAnswer() (compared bool) {
	plan := get(u.page, view.PlanFixesPanel)
	if plan.Problems != nil || plan.Incomplete {
		return false
	}
	u.Plan.Solved = plan.Solved
	file := view.File{Name: "plan.json", Data: view.EncodeDocument(*u.Plan.Document)}
	saved := answer.Load(answer.Input{Files: []view.File{file}})
	cli, err := answer.Ask(u.t.Context(), saved, saved.Question())
	require.NoError(u.t, err, "%s", file.Data)
	assert.Equal(u.t, plain(view.Plain(cli.Brief().Headline)), plain(plan.Headline), "%s", file.Data)
	return true
}

func TestAnActionChangesOnlyWhatItNames(t *testing.T) {
	t.Parallel()
	const steps = 100
	seeds, compared := testsize.Pick(4, 100), 0
	for seed := range uint64(seeds) {
		u := &user{browserTab: newBrowserTab(t, newStorage(), "view=sizing"), Rand: rand.New(rand.NewPCG(seed, 0))}
		looks := []func(){u.reload, u.saveAndOpen, u.openExample, u.useAnotherTab, u.askQuestion, u.chooseTopic, u.editInAnotherBrowserTab}
		edits := []func(){u.undoAnAction, u.addOrRemoveRow, u.pasteRow, u.useSolution, u.typeText, u.typeText, u.typeText, u.typeText}
		actions := slices.Concat(looks, edits)
		for step := range steps {
			if step%50 == 10 && u.readAnswer() {
				compared++
			}
			action := u.IntN(len(actions))
			u.want = valuesOf(u.Store)
			kept := u.keptValues()
			if action >= len(looks) || u.Plan.HasSampleTopics() {
				delete(kept, u.Plan.ID)
			}
			actions[action]()
			require.Subset(t, slices.Collect(maps.Values(u.keptValues())), slices.Collect(maps.Values(kept)), "seed %d, step %d", seed, step)
			require.Equal(t, u.want, valuesOf(u.Store), "seed %d, step %d, action %d", seed, step, action)
		}
	}
	assert.Greater(t, compared, seeds/2)
}

func (p *page) readForPlan(text string) *view.PlanPaste {
	return p.Use(view.PlanPastePanel, view.Request{Files: []view.File{{Data: []byte(text)}}, FilesID: p.NewFilesID()}).Data
}

func TestNewPlanHasNoHiddenValues(t *testing.T) {
	t.Parallel()
	p := open(t, "view=sizing")
	p.typeInto(store.PerTopic, "80MB/s")
	p.typeInto("retention.ms", "5d")
	p.typeInto("brokers", "6")
	assert.Contains(t, p.headline(), "21.7 TB")
	p.Plan.AddTopics(p.Plan.PastedTopics(p.readForPlan("refunds\t10kB/s\t1d\t6\t3"), nil), nil)
	assert.Len(t, p.plan().Topics, 2)
	assert.Contains(t, p.headline(), "21.7 TB")
}

func threeTopics() view.Document {
	return documentOf(view.Fit, "brokers=6&disk=8TB&replication.factor=3", "a topic.produce=10MB/s&retention.ms=3d&partitions=24",
		"b topic.produce=2MB/s&retention.ms=14d&partitions=12", "c topic.produce=100kB/s&retention.ms=365d&partitions=12")
}

func TestEveryOrderOfQuestionsGivesTheSameAnswers(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "")
	b.Plan.Open(threeTopics())
	answers := map[string]string{}
	for _, first := range store.Questions(nil) {
		for _, second := range store.Questions(nil) {
			for _, question := range []string{first, second} {
				b.Plan.SolveFor(question)
				shown := b.plan()
				b.Plan.Solved = shown.Solved
				if answers[question] == "" {
					answers[question] = plain(shown.Headline)
				}
				assert.Equal(t, answers[question], plain(shown.Headline), "%s, then %s", first, second)
			}
		}
		b.reload()
	}
	assert.True(t, b.Plan.Document.Equal(threeTopics()))
	assert.Contains(t, answers[view.Fit], "52 %")

	b.Plan.SolveFor("brokers")
	b.Plan.Solved = b.plan().Solved
	assert.False(t, b.Plan.UsesSolution())
	b.Plan.UseSolution()
	assert.Equal(t, "4", b.Text("brokers"), "24.5 TB ÷ 6.4 TB")
	assert.Equal(t, "brokers", b.Plan.Document.Question)
}

func TestChosenTopicFollowsItsRow(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	p.Plan.Open(threeTopics())
	p.Plan.SolveFor("retention")
	assert.Equal(t, "c", p.Plan.Document.ChosenTopic(), "the largest")
	p.Plan.ChooseTopic(1)
	p.Plan.Enter(view.RowField(1, view.NameKey), "clicks")
	p.openFile(p.save())
	assert.Equal(t, "clicks", open(t, p.Link()).Plan.Document.ChosenTopic())
	p.Plan.RemoveTopic(1)
	assert.Equal(t, "c", p.Plan.Document.ChosenTopic())

	p.Plan.ChooseTopic(-1)
	p = open(t, p.Link())
	p.Plan.Enter("brokers", "9")
	assert.Empty(t, p.Plan.Document.ChosenTopic(), "a link without the choice keeps its meaning")

	p.Plan.Open(planFrom(t, unevenDirs()))
	p.Plan.AddTopic()
	p.Plan.SolveFor("retention")
	assert.Equal(t, 2, p.Plan.Document.ChosenRow(), "the new topic")
}

func TestMessageRateStaysAsTyped(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"400 million a day", "20000/s", "20000", "many"} {
		p := open(t, "view=sizing")
		p.Plan.Enter(view.RowField(0, store.Messages), typed)
		p.openFile(p.save())
		assert.Equal(t, typed, store.FieldText(open(t, p.Link()).Plan.Document.Topics[0], store.Messages))
	}
}

func TestOnlyUntouchedTopicsAreASample(t *testing.T) {
	t.Parallel()
	assert.True(t, open(t, store.PlanExamples[3].Link()).Plan.HasSampleTopics())
	p := open(t, "view=sizing")
	p.Plan.SolveFor("brokers")
	p.Plan.Enter("disk", "4TB")
	assert.True(t, p.Plan.HasSampleTopics())
	p.typeInto("retention.ms", "5d")
	assert.False(t, p.Plan.HasSampleTopics())
}

func TestValueForAllPastedTopicsSparesThoseOfThePlan(t *testing.T) {
	t.Parallel()
	p := open(t, "view=sizing&spread=auto&topic.name=a&topic.produce=1MB/s&replication.factor=2")
	p.Plan.AddTopics(p.Plan.PastedTopics(p.readForPlan("Topic,MB/s\na,5\nb,6\n"), link.Decode("replication.factor=3")), nil)
	assert.ElementsMatch(t, link.Decode("topic.produce=5MB/s&replication.factor=2"), p.Plan.Document.Topics[0].Settings)
	assert.ElementsMatch(t, link.Decode("topic.produce=6MB/s&replication.factor=3"), p.Plan.Document.Topics[1].Settings)
}

func TestUnknownKeyInALinkDoesNotPreventTheAnswer(t *testing.T) {
	t.Parallel()
	p := open(t, sized+"&utm_source=wiki")
	assert.Equal(t, open(t, sized).headline(), p.headline())
	assert.Contains(t, allText(t, p.Notices()), "utm_source")
}

func TestRetentionWithoutAThroughputAsksForTheDisk(t *testing.T) {
	t.Parallel()
	assert.Contains(t, allText(t, get(open(t, "view=sizing&for=retention&brokers=3"), view.PlanPanel).Missing), "disk")
}
