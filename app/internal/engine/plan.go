package engine

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

func init() {
	handle(view.PlanPanel, (*job).plan)
	handle(view.PlanFixesPanel, (*job).plan)
}

// planned is the answer to the question of the Plan tab.
type planned struct {
	*answer.Answer
	target string     // "" unless it solves for something
	solved view.Pairs // as settings of the CLI

	// On self-managed brokers, disks is the answer itself. A service's rules and its brokers are two questions, so one of these
	// is a second answer about the same input. Either may be nil.
	disks, service *answer.Answer
}

func (j *job) plan() (v view.Plan) {
	if j.lacksDisk() {
		return view.Plan{Result: view.Result{Brief: view.Brief{Headline: view.Plain("Enter a disk size.")}}, Incomplete: true}
	}
	if j.lacksLoad() {
		return view.Plan{Result: view.Result{Brief: j.sizePerThroughput()}, Incomplete: true}
	}
	p, problems := j.askPlan()
	if problems != nil {
		return view.Plan{Problems: problems}
	}
	v = view.Plan{Target: p.target, Solved: j.fieldsOf(p.solved), Topics: map[string]view.TopicResult{}}
	v.Brief, v.Notices, v.Assumptions = j.brief(p.Answer), warningNotices(p.Warnings), p.Assumed
	v.Fixes, v.LacksFixes = j.planFixes(p.Answer), j.defersFixes() && v.Level != view.OK
	if unused := p.Brief().Unused; len(unused) > 0 {
		v.Findings = []view.Notice{{Text: view.Sprintf("No effect on this answer: %s.", view.Code(strings.Join(unused, ", ")))}}
	}
	if r, isSized := p.Detail.(*sizing.Result); isSized {
		v.Counts = j.assumedCounts(r)
		for _, note := range r.Notes {
			v.Findings = append(v.Findings, view.Notice{Text: markKeys(forPage(note))})
		}
	}
	if p.disks != nil {
		j.addDisks(&v, p.disks)
	}
	if p.service != nil {
		j.addService(&v, p.service)
	}
	j.check()
	return v
}

// defersFixes reports whether the plan is so large that its picture should not wait for the search for more brokers.
func (j *job) defersFixes() bool {
	const manyTopics = 10
	return j.Panel == view.PlanPanel.Name && j.Options.Get(link.View) == link.ClusterView && len(view.Topics(j.Settings, j.Options)) >= manyTopics
}

// lacksDisk reports whether the link asks for the highest throughput, but names no space to fill.
func (j *job) lacksDisk() bool {
	asksThroughput := j.Options.Get(link.View) == link.SizingView && j.Options.Get(link.SolveFor) == "throughput"
	return asksThroughput && j.Settings.Get("disk") == "" && j.Options.Get("storage") == ""
}

// lacksLoad reports whether the link asks to size a lone topic of which nothing says how much data it has.
func (j *job) lacksLoad() bool {
	if j.Options.Get(link.View) != link.SizingView || view.HasVolume(j.Settings) {
		return false
	}
	_, example := answer.SizeOfLink(j.Settings, j.Options)
	return example
}

// askPlan asks the question of the link. Only one of the results is not nil.
func (j *job) askPlan() (*planned, []view.Problem) {
	p, instance := &planned{}, view.InstanceOf(j.Options)
	hasDisks := instance.Limits().Scope == provider.BrokerStorage && !instance.Service.AlwaysTiered && !view.ComparesServices(j.Options)
	var problems []view.Problem
	switch j.Options.Get(link.View) {
	case link.ClusterView:
		p.Answer, problems = j.askCluster()
		p.disks = p.Answer
	case link.ServiceView:
		p.Answer, problems = j.askService(nil)
		if p.service = p.Answer; problems == nil && hasDisks {
			p.disks, _ = j.askCluster() // the verdict names what is missing
		}
	default:
		if problems = j.askSize(p); problems == nil && hasDisks {
			p.disks = p.Answer
		} else if problems == nil {
			p.service, _ = j.askService(p.solved)
		}
	}
	if problems != nil {
		return nil, problems
	}
	return p, nil
}

func (j *job) askSize(p *planned) []view.Problem {
	target, _ := answer.SizeOfLink(j.Settings, j.Options)
	options := j.Options
	if target == sizing.Disk { // the form keeps the value that is solved for
		options = options.Without("storage")
	}
	ctx, scenario := j.load(j.Settings, options)
	a, invalid := j.ask(ctx, scenario, answer.Size{FirstScreen: j.Panel == view.PlanPanel.Name})
	if invalid != nil {
		return j.problemsOf(invalid)
	}
	p.Answer, p.target = a, cmp.Or(j.Options.Get(link.SolveFor), string(target))
	if plan := a.Plan(); plan != nil {
		p.solved = plan.Solved
	} else {
		p.solved = solvedAtService(a.Detail.(*sizing.Result))
	}
	return nil
}

// askCluster simulates the link's brokers, or those of the request's files, with the scheduled changes.
func (j *job) askCluster() (*answer.Answer, []view.Problem) {
	options := j.Options
	if options.Get(link.View) != link.ClusterView {
		options = options.Without(link.ClusterKeys...).With(link.ClusterSource, link.FromScenario)
	}
	ctx, progress := j.context()
	form := answer.LoadCluster(j.Settings, options, answer.Input{Files: j.Files, Read: j.read, Progress: progress})
	var problems []view.Problem
	for _, p := range form.Problems {
		if causes := calc.Problems(p.Cause); len(causes) > 0 {
			p.Text = view.ProblemText(causes[0], "")
		}
		problems = append(problems, view.Problem{Field: view.TopicField(view.ParseTopicField(p.Field)), Text: view.Sentence(p.Text)})
	}
	if problems != nil {
		return nil, problems
	}
	q := answer.Cluster{SameBrokers: j.defersFixes()}
	for _, policy := range placement.Policies() {
		if policy.String() == options.Get(link.ClusterPolicy) {
			q.Policy = policy
		}
	}
	a, invalid := j.ask(ctx, form.Scenario, q)
	return a, j.problemsOf(invalid)
}

// askService checks the link against its service, or against all. solved replaces some of its settings.
func (j *job) askService(solved view.Pairs) (*answer.Answer, []view.Problem) {
	q := answer.Service{ID: cmp.Or(j.Options.Get(link.Service), provider.Services()[0].ID)}
	if view.ComparesServices(j.Options) {
		q = answer.Service{ID: "all", FirstScreen: true}
	}
	ctx, scenario := j.load(j.withSolution(solved))
	a, invalid := j.ask(ctx, scenario, q)
	problems := j.problemsOf(invalid)
	// The request's settings are valid, so only a default of the service can contradict them. Its own refusal says more.
	if q.Lenient = true; problems != nil && !slices.ContainsFunc(problems, func(p view.Problem) bool { return j.Settings.Get(p.Field) == "" }) {
		if refused, _ := j.ask(ctx, scenario, q); refused != nil && refused.Status == answer.Fails {
			refused.Warnings = append(refused.Warnings, invalid.Problems[0].Text)
			return refused, nil
		}
	}
	return a, problems
}

// missingTexts ask for missing input. The core's messages use the CLI's syntax.
var missingTexts = map[string]string{
	"topic.produce": "Enter a throughput such as 5MB/s, a message rate, or a measured size.",
	"record.keys":   "Enter the number of distinct keys per partition: the topic's keys divided by its partitions.",
	"disk":          "Enter the disk size, such as 2TB.",
}

// problemsOf assigns the problems of a question to the fields of the form. invalid may be nil.
func (j *job) problemsOf(invalid *answer.Invalid) (problems []view.Problem) {
	if invalid == nil {
		return nil
	}
	topics := view.Topics(j.Settings, j.Options)
	for _, p := range invalid.Problems {
		name, key := j.topicAndKey(p.Key)
		row, column := view.ParseTopicField(p.Field)
		if p.Field == "" {
			row = max(0, slices.IndexFunc(topics, func(t link.FurtherTopic) bool { return t.Name == cmp.Or(p.Topic, name) }))
		} else if column != link.OverridesColumn {
			key = column
		}
		problem := view.Problem{Text: view.Sentence(forPage(p.Text))}
		if _, _, isSetting := calc.SettingOf(key); isSetting && !link.IsTopicSetting(key) || link.IsOption(key) {
			row = 0
		}
		if key != "" && row < len(topics) && len(j.Files) == 0 {
			problem.Field = view.TopicField(row, key)
			isSet := topics[row].Settings.Get(key) != "" || row == 0 && j.Settings.Get(key) != ""
			// With a size, the core's text says why that is not enough.
			if text := missingTexts[key]; text != "" && !isSet && !(strings.HasSuffix(key, "produce") && view.HasVolume(topics[row].Settings)) {
				problem.Text = text
			}
		}
		problems = append(problems, problem)
	}
	return problems
}

var sumClasses = map[string]string{"head": "head", "topic": "item", "term": "term", "headroom": "term", "average": "subtotal", "peak": "subtotal", "subtotal": "subtotal", "disk": "result"}

func sumLines(lines []answer.PlanLine) (all []view.SumLine) {
	for _, l := range lines {
		figure := strings.TrimSpace(strings.TrimPrefix(l.Sign, "=") + " " + l.Value)
		all = append(all, view.SumLine{Class: cmp.Or(sumClasses[l.Kind], "aside"), Label: calc.Printable(l.Label), Note: l.Note, Figure: figure})
	}
	return all
}

// state returns the request's scenario.
func (j *job) state() link.State {
	return link.State{Settings: link.Input(j.Settings), Options: j.Options}
}
