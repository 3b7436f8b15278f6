package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
)

// Form is the cluster of a link's Cluster view: the scenario's with the view's steps, a separate one, or defaults for files.
type Form struct {
	Description *cluster.Description // incomplete if there are problems
	Problems    []FormProblem
	Warnings    []string
	Assumed     []calc.Assumption

	BrokersAssumed bool // the link has no number of brokers

	Decimal bool // sizes are shown in TB and not in TiB, as the disk size was entered

	state    link.State
	entered  []calc.Pair // the settings that the description was made from
	hasFiles bool        // the files define the brokers and the topics

	brokers, dirs int
	racks         int // 0 if the brokers have none
	dirSize       calc.Bytes
	unequal       []calc.Bytes    // the sizes that the brokers' log directories have in turn, in place of dirSize
	paths         []string        // of the scenario's log directories; nil for a separate cluster
	list          *link.TopicList // that has the topics
	mainTopics    int             // topics that precede those of the list
	stepRows      []int           // the row of the form for each change of the description
}

// FormFile names a [Form] in messages.
const FormFile = "the form" //text:yes

// FormProblem is an invalid option of the Cluster view.
type FormProblem struct {
	Field string // an option, a setting or a [link.FieldName]; empty if no field is at fault
	Text  string
	Cause error // the parser's error, if there is one
}

// NewForm reads the options of the Cluster view. If hasFiles is true, files define the brokers and the topics.
func NewForm(state link.State, hasFiles bool) *Form {
	f := &Form{state: state, hasFiles: hasFiles, list: link.ClusterList}
	f.Description = f.description()
	size, _ := state.Settings.Given("disk")
	size = cmp.Or(f.option(link.ClusterSize).text, size)
	f.Decimal = format.Choose(func(key string) (string, bool) { return size, key == "disk" }).For(0, format.Decimal) == format.Decimal
	return f
}

// WithForm returns the input with the cluster of a form, unless a file is a description.
func (in Input) WithForm(f *Form) Input {
	options := f.state.Options
	in.Form, in.Assumed, in.Warnings = f, slices.Concat(in.Assumed, f.Assumed), slices.Concat(in.Warnings, f.Warnings)
	in.rules = rulesOfLink(options)
	in.Settings = slices.Concat(options.Only(link.MaxUsage, link.Survive, link.DiskPrice), in.Settings)
	for _, p := range f.Problems {
		in.Problems = append(slices.Clip(in.Problems), &calc.FieldError{Key: p.Field, Problem: p.Text})
	}
	if f.hasFiles {
		in.DirSize, in.Feed = options.Get(link.ClusterSize), options.Get(link.ClusterFeed)
	}
	return in
}

// scenarioKeys describe the main topic and the brokers. A separate cluster has its own.
var scenarioKeys = []string{"produce", "topic.produce", "skew", "partitions", "replication.factor", "brokers", "disk", "kafka.version", "horizon", "topic.name"}

// maxExact is the largest whole number that JSON holds exactly.
const maxExact = 1 << 53

func (f *Form) description() *cluster.Description {
	d := &cluster.Description{}
	f.dirs = int(f.integer(f.option(link.ClusterDirs), 1, cluster.MaxCountedDirs))
	main, err := calc.NewScenario(f.state.Settings)
	switch f.check(field{}, err); {
	case err != nil:
		return d
	case f.hasFiles:
		f.addDefaults(d, main)
		f.dirSize = f.size(field{link.ClusterSize, f.state.Options.Get(link.ClusterSize)})
	case f.state.Options.Get(link.ClusterSource) == link.FromScenario:
		d = f.scenarioCluster()
	default:
		f.addDefaults(d, main)
		f.addSeparateCluster(d)
	}
	seed := d.Seed
	d.Brokers = nil
	for id := range int32(f.brokers) {
		d.Brokers = append(d.Brokers, f.brokerSpec(id+1))
	}
	d.Internal, d.Seed = true, f.integer(f.option(link.ClusterSeed), 0, maxExact)
	if f.state.Options.Get(link.ClusterSeed) != "" {
		cluster.Pin(d, d.Seed)
	} else if f.state.Settings.IsSet("seed") && f.paths != nil {
		cluster.Pin(d, seed)
	}
	d.Limits = cluster.Limits{OpenFiles: f.integer(f.option(link.ClusterFiles), 1, maxExact), MemoryMaps: f.integer(f.option(link.ClusterMaps), 1, maxExact)}
	f.stepRows = make([]int, len(d.Changes))
	for i, step := range link.ParseSteps(f.state.Options.Get(link.ClusterSteps)) {
		for _, one := range perBroker(step, d) {
			d.Changes, f.stepRows = append(d.Changes, f.change(i, one)), append(f.stepRows, i)
		}
	}
	cluster.Locate(d, FormFile)
	return d
}

// addDefaults makes the link's settings the defaults of all topics.
func (f *Form) addDefaults(d *cluster.Description, s calc.Scenario) {
	if f.state.Settings.IsSet("kafka.version") {
		d.Version = s.Version()
	}
	if f.state.Settings.IsSet("horizon") {
		d.Horizon = s.Horizon()
	}
	for _, p := range f.state.Pairs().Without(scenarioKeys...) {
		if _, _, known := calc.SettingOf(p.Key); known && cluster.OwnKey(p.Key) {
			f.Warnings = append(f.Warnings, fmt.Sprintf("The Cluster view ignores %s.", p.Key))
		} else if known {
			d.Settings = append(d.Settings, p)
		}
	}
}

// maxBrokers is the largest cluster that the form accepts.
const maxBrokers = 2000

// scenarioCluster returns the cluster that the Sizing view starts from, so that both views agree.
func (f *Form) scenarioCluster() *cluster.Description {
	settings := f.state.Pairs()
	if typed, given := f.state.Settings.Given("retention.ms"); given { // it is not assumed, even if it equals the default
		settings = settings.With("retention.ms", typed)
	}
	if brokers := f.option(link.ClusterBrokers); brokers.text != "" {
		settings = settings.With("brokers", strconv.FormatInt(f.integer(brokers, 1, maxBrokers), 10))
	}
	s := Load(sizingFor("disk", false, settings, f.state.Options.Without(link.MaxUsage, link.Survive, link.DiskPrice)).Input)
	f.entered, f.BrokersAssumed = s.Settings, settings.Get("brokers") == ""
	described, err := s.Cluster()
	if err == nil {
		described.ShareStorage()
	}
	f.list, f.mainTopics, f.Warnings, f.Assumed = link.MoreList, 1, described.Warnings, described.Assumed
	for _, p := range cluster.ProblemsOf(err) {
		f.Problems = append(f.Problems, FormProblem{Field: s.FieldOf(p), Text: p.Says()})
	}
	if err != nil {
		return described.Description
	}
	for _, t := range described.Topics {
		// A lone topic gets the highest throughput that fits, and a size or a size limit says something too.
		if _, limited := limit.OfReplica(cluster.LogOf(described.Description, &t)); !t.HasThroughput() && !strings.HasPrefix(t.Name, "__") &&
			len(s.Topics) > 1 && !limited && cluster.MeanSize(&t) == 0 {
			f.fail(field{name: TopicField(s.Topics, t.Name, "topic.produce")}, "Enter this topic's write throughput.")
		}
	}
	f.brokers = int(f.integer(field{"brokers", strconv.Itoa(len(described.Brokers))}, 1, maxBrokers))
	dirs := described.Brokers[0].Dirs
	for _, dir := range dirs {
		f.paths = append(f.paths, dir.Path)
	}
	f.racks, f.dirs, f.dirSize = described.Racks(), len(dirs), dirs[0].Size
	size := f.option(link.ClusterSize)
	if f.unequal = DiskSizes(size.text); f.unequal == nil {
		f.dirSize = cmp.Or(f.size(size), f.dirSize)
	} else if len(f.unequal) > f.brokers {
		f.fail(field{name: "disk"}, "Enter at least %d brokers, or fewer disk sizes.", len(f.unequal))
	}
	return described.Description
}

// addSeparateCluster reads the example, or a cluster that a link defines apart from the scenario.
func (f *Form) addSeparateCluster(d *cluster.Description) {
	f.dirSize, f.brokers = f.size(f.option(link.ClusterSize)), int(f.integer(f.option(link.ClusterBrokers), 1, maxBrokers))
	for i, row := range link.ClusterList.Parse(link.ClusterOption(f.state.Options, link.ClusterTopics)) {
		var cells []field
		for k, column := range link.ClusterList.AllColumns() {
			cells = append(cells, field{link.FieldName(link.ClusterTopics, i, k), strings.TrimSpace(row[column])})
		}
		t := f.topic(cells)
		t.Skew, t.Settings = f.skew(cells[4]), f.settings(cells[5])
		d.Topics = append(d.Topics, t)
	}
}

// topic reads a name, a partition count, a replication factor and a throughput.
func (f *Form) topic(cells []field) cluster.Topic {
	return cluster.Topic{Name: f.required(cells[0]), Count: 1, Partitions: int(f.integer(cells[1], 1, 1_000_000)),
		Replication: int(f.integer(cells[2], 1, 1000)), Produce: f.rate(cells[3])}
}

func (f *Form) brokerSpec(id int32) placement.BrokerSpec {
	spec := placement.BrokerSpec{ID: id}
	if f.racks > 1 { // broker IDs are assigned to the racks in turn
		like := cluster.UniformBrokers(f.racks, f.racks, 0)[(int(id)+f.racks-1)%f.racks]
		spec.Rack, spec.Racked = like.Rack, like.Racked
	}
	size := f.dirSize
	if n := len(f.unequal); n > 0 {
		size = f.unequal[(int(id)+n-1)%n]
	}
	for i := range f.dirs {
		spec.Dirs = append(spec.Dirs, placement.DirSpec{Path: f.dirPath(i), Size: size})
	}
	return spec
}

func (f *Form) dirPath(i int) string {
	if len(f.paths) > i && f.paths[i] != cluster.DefaultLogDir {
		return f.paths[i]
	}
	return cluster.CountedDir(i)
}

// FieldOf returns the field for a JSON path of the description, such as topics[2].partitions, or "".
func (f *Form) FieldOf(path string) string {
	list, rest, _ := strings.Cut(path, "[")
	index, key, _ := strings.Cut(rest, "]")
	key, _, _ = strings.Cut(strings.TrimPrefix(key, "."), ".")
	i, err := strconv.Atoi(index)
	column, isColumn := map[string]int{"name": 0, "partitions": 1, "replication": 2, "produce": 3, "skew": 4, "weights": 4, "keys": 4, "settings": 5}[key]
	switch {
	case err != nil:
		return map[string]string{"brokers": link.ClusterBrokers, "seed": link.ClusterSeed}[path]
	case list == "topics" && isColumn && i >= f.mainTopics:
		return link.FieldName(f.list.Key, i-f.mainTopics, column)
	case list == "steps" && i >= len(f.stepRows):
	case list == "steps" && key == "at":
		return link.FieldName(link.ClusterSteps, f.stepRows[i], 1)
	case list == "steps":
		return link.FieldName(link.ClusterSteps, f.stepRows[i], 2)
	}
	return ""
}
