package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// reader turns what a user has written into an [Input]. An edit of that input needs none.
type reader struct {
	in Input
	// baseline is the scenario that a change is read for. It is nil for a request.
	baseline *Scenario
	// keepsOtherData reports that the input is a side of a plan which has all data of today's account; see [Input.addRemainder].
	keepsOtherData bool
	keys           map[conf.Edit]string // see [Command]
}

// Load reads the files and the settings of a request.
func Load(request Request) *Scenario {
	r := &reader{in: Input{Input: request.Input, Options: request.Options}}
	if request.InBlock {
		r.in.Conventions = r.in.ofBlock()
	}
	switch {
	case request.Link != nil:
		r.addLink(*request.Link)
	case request.LinkDefaults != nil:
		r.addLinkDefaults(*request.LinkDefaults)
	case request.Plan != nil:
		r.addPlan(*request.Plan)
		r.in.Settings = append(r.in.Settings, request.Examples...)
	}
	return r.load()
}

// load reads the files and the settings that have been gathered.
func (r *reader) load() *Scenario {
	r.addSavedPlan()
	r.in.readFiles()
	typed := r.in.Settings
	r.in.Settings = nil
	if r.in.plan != nil || len(r.in.Files) > 0 {
		r.rejectIncrements(typed)
	}
	r.rejectRetentionFor(typed)
	settings := r.withHorizonInDays(r.readSettings(typed, r.in.Inventory.Service))
	r.warnOfAge()
	r.rejectLateSteps(settings)
	if r.in.Document != nil {
		r.rejectSecondRemoval(r.in.arguments)
	} else {
		r.rejectSecondRemoval(settings)
	}
	r.in.Settings = settings
	read := r.in.dropReplacedSettings()
	r.checkDiskCount()
	r.warnOfReplacedCells()
	if r.keepsOtherData {
		r.in.addRemainder(false)
	}
	s := r.in.Scenario()
	s.Command = Command{settings: typed, keys: r.keys, read: read}
	s.Command.RateOfEach, s.Command.AsTotal = r.rateOfEachTopic(typed)
	return s
}

// With reads a change, and returns the scenario with its files and settings. A setting replaces earlier values of its key, and a
// throughput or a measured size replaces one of the other scope. Inferred throughputs stay as they are.
func (s *Scenario) With(files []cluster.File, typed conf.Edits) *Scenario {
	r := &reader{in: s.Input, baseline: s}
	r.in.AsEntered = AsEntered{}
	settings := r.readChange(files, typed)
	r.in.Settings = r.withPeakRates(append(without(s.Input.Settings, s.Input.replacedBy(settings)), settings...), s.Input.Inventory.Service)
	r.in.changes = settings
	if r.in.HasRows && r.in.stated != nil {
		r.in.stated = r.in.stated.with(settings, without(s.Input.Settings, func(p conf.Edit) bool { return !isForAllTopics(p) }))
	}
	if len(files) > 0 || valueOf(settings, "kafka.version") != "" && r.in.Read != nil {
		r.addFiles(files)
	}
	r.in.Settings = r.withHorizonInDays(r.in.Settings) // a scan among the files has its own day
	changed := r.in.Scenario()
	changed.base = s
	if problem := changed.checkAddedDisks(len(files) > 0); problem != nil {
		changed.Input.reject(problem)
		changed.InvalidGoals = append(changed.InvalidGoals, problem)
	}
	return changed
}

// readChange notes what only a change can say, and returns its other settings.
func (r *reader) readChange(files []cluster.File, typed conf.Edits) conf.Edits {
	if others, isListed := r.enterListedSizes(typed); isListed {
		typed = append(others, conf.Disk.ToText(diskPerBroker(*r.in.Document)))
	}
	typed = r.sizesAsLoads(r.withoutEmptyTopics(typed))
	r.rejectLoneBurst(typed)
	r.rejectRetentionFor(typed)
	typed = r.withoutEndOfLongerRetention(typed)
	settings, factors := cutFactors(r.totalAsFactor(r.cutDurations(typed)))
	r.rejectIncrements(settings)
	settings = r.readSettings(settings, r.in.Inventory.Service)
	r.rejectLateSteps(settings)
	r.rejectCountBesideRemoval(settings)
	r.rejectOtherCurrency(settings)
	if r.in.Document != nil { // a change replaces the choice of a plan
		r.rejectSecondRemoval(settings)
	} else if settings.Has(cluster.RemoveBrokerKey) {
		r.rejectSecondRemoval(slices.Concat(r.in.Settings, settings))
	}
	settings = r.withPeakFactors(settings)
	r.noteChangedTopics(settings, factors)
	r.rejectSharedDuration(typed)
	r.noteChangedDirs(files, settings)
	return settings
}

// addFiles reads the files again, with those of a change. The settings of a saved plan among them have their own notation.
func (r *reader) addFiles(files []cluster.File) {
	plan := r.in.Document
	r.in.Files, r.in.Inventory = slices.Concat(r.in.Files, files), nil
	r.addSavedPlan()
	r.in.readFiles()
	if r.in.Document != plan {
		r.in.Settings = r.readSettings(r.in.Settings, r.in.Inventory.Service)
	}
	if r.keepsOtherData {
		r.in.addRemainder(false)
	}
}

// inAnyScope returns the same target for a topic's figure and for that of its partitions.
func inAnyScope(p conf.Edit) target {
	switch p = withKafkaKey(p); {
	case p.Sets(conf.TopicProduce):
		p.Key = conf.Produce.String()
	case p.Sets(conf.TopicSize):
		p.Key = conf.PartitionSize.String()
	}
	return targetOf(p)
}

// replacedBy returns a function that reports whether some new settings replace an old one.
func (in *Input) replacedBy(settings conf.Edits) func(old conf.Edit) bool {
	keys, ofAllRows := map[target]bool{}, map[string]bool{}
	for _, p := range settings {
		set := inAnyScope(p)
		if keys[set] = true; p.Topic != "" {
			continue
		}
		if !in.SelectionNeedsNoName {
			keys[target{in.Selected, set.key}] = true
		}
		if len(in.Topics) == 1 && in.typedTopics.names != nil { // it needs no selection
			keys[target{in.Topics[0], set.key}] = true
		}
		if in.HasRows && isForAllTopics(p) {
			ofAllRows[set.key] = true
		}
	}
	return func(old conf.Edit) bool {
		set := inAnyScope(old)
		return keys[set] || ofAllRows[set.key]
	}
}
