package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Input is a [Request] that has been read: each setting has its own key and a plain value. A question may edit a copy of it.
type Input struct {
	cluster.Input
	Options
	Conventions
	Change
	Variation
	spelling

	// AddDir is the value of [cluster.AddDirKey], which is not among the settings.
	AddDir  string
	used    diskUsage
	storage dividedStorage

	// rules are those of a link, a plan or a question. If they are nil, those for new input apply.
	rules  *cluster.Rules
	stated *statedTopics // nil if the files say where the values are from
	checks checkOptions
	// Defaults are those of [Request.LinkDefaults], and may be nil.
	Defaults *LinkDefaults
	// DirSize is the size of the log directories that have none, and Feed the total throughput of the measured topics that
	// have none. Only [Scenario.Cluster] uses them.
	DirSize, Feed string

	// Document is the resolved plan that the input was made from. It may be nil.
	Document    *planfile.Document
	arguments   conf.Edits     // the settings that override Document
	forAll      conf.Edits     // the topic settings that Document and the arguments have for all topics
	namesTopics bool           // the settings of Document's only topic have its name
	plan        *plannedChange // nil unless Document starts from a running cluster

	// The variants of a scenario share these, as long as they have the same files.
	split *observe.Files
	filed *cluster.Filed
	cache *infer.Cache
}

// Change is what only a change of a running cluster can say. Its other settings are among those of the input.
type Change struct {
	comparison *comparison // nil unless the input is the new side of one
	// FilesChangeNoSize reports that the files of a comparison's new side differ from today's only in what does not affect any size.
	FilesChangeNoSize bool

	changes   conf.Edits // the settings that [Scenario.With] has added last
	spared    conf.Edits // the settings that [Scenario.SparingTopics] has added
	added     []string   // the new topics among all changes
	newRows   []string   // the topics that a plan adds, once it is compared
	loadSizes conf.Edits // see [Change.SizeOfLoad]
	dirs      changedDirs

	factors map[string]cluster.Factor // the multiples of today's throughput, by topic, and for all under ""
	// factorIsTotal reports that the factor without a name stands for a total of all topics, even if one is selected.
	factorIsTotal bool
	lasts         cluster.Durations // see [reader.cutDurations]
	starts        *loadStart        // nil without [cluster.InKey]
	restore       cut
}

// Variation is what a question or a search sets for its own runs. No user can specify it.
type Variation struct {
	// LeastBrokers is the count below which a search for the brokers need not look, or 0.
	LeastBrokers int
	// LargestListed is the largest disk of a broker in a plan with several sizes, of which a sizing uses the smallest. It is 0 otherwise.
	LargestListed units.Bytes
	// IsBaseline marks the input of today's side of a comparison, whose topics have been running.
	IsBaseline bool
	// GrowthPassesLimits keeps the size limits of a change from ending the observed growth. Only limits that the user sets may end it.
	GrowthPassesLimits bool

	solvesFactor bool     // the change had a factor for all topics, which a solution replaces
	askedOf      string   // the service that a question has selected; see [Scenario.AskedOf]
	createdLater []string // see [Scenario.WithNewTopics]
}

// spelling is what the plain settings no longer show of the way in which they were typed.
type spelling struct {
	unreadable  []*units.FieldError // the problems of the settings that were refused
	asNames     []optionAsName
	words       words
	typedTopics typedTopics
	horizonDate calendar.Day // zero unless the horizon was typed as a date
	product     DiskProduct
	// planned is the product of a plan's log directories, while the setting disk is plannedDisk.
	planned     DiskProduct
	plannedDisk string
}

// reject notes the problem of a setting, which every question then reports.
func (in *Input) reject(problem *units.FieldError) {
	in.unreadable = append(slices.Clip(in.unreadable), problem)
}

func (in *Input) warn(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(in.Warnings, text) {
		in.Warnings = append(slices.Clip(in.Warnings), text)
	}
}

// readFiles reads the files unless the input has their inventory, and gives the service its ID.
func (in *Input) readFiles() {
	if offer, err := provider.ServiceOf(in.ServiceID); err == nil {
		in.ServiceID = offer.ID
	}
	if in.Inventory == nil {
		read := in.Read
		if read == nil {
			read = inventory.Read
		}
		in.split = in.Split()
		in.Inventory = in.split.Inventory(ReadOptions(in.Settings), read)
	}
	if in.filed = in.filed.For(in.Inventory); in.cache == nil {
		in.cache = new(infer.Cache)
	}
}

// dropReplacedSettings keeps the last value of each key, under Kafka's name for it. It returns all values under those names.
func (in *Input) dropReplacedSettings() conf.Edits {
	all, last := slices.Clone(in.Settings), make(map[target]int, len(in.Settings))
	for i := range all {
		all[i] = withKafkaKey(all[i])
		p := all[i]
		if k, repeated := last[targetOf(p)]; repeated && all[k].Value != p.Value && IsStorageKey(p.Key) && !p.Is(cluster.RemoveBrokerKey) {
			in.Warnings = append(slices.Clip(in.Warnings), fmt.Sprintf("%s is specified more than once; using %s, not %s", p.Target(), p.Value, all[k].Value))
		}
		last[targetOf(p)] = i
	}
	in.Settings = nil
	for i, p := range all {
		switch {
		case p.Is(""):
			in.Problems = append(slices.Clip(in.Problems), &units.FieldError{Value: "=" + p.Value, Problem: "missing key", Hint: "write settings as key=value, such as retention.ms=7d"})
		case p.Is(cluster.AddDirKey):
			in.AddDir = cmp.Or(p.Value, " ") // an empty value is invalid
		case last[targetOf(p)] == i:
			in.Settings = append(in.Settings, p)
		}
	}
	return all
}
