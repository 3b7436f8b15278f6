package request

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/sizing"
)

// Cluster is the cluster of a link's Cluster view.
type Cluster struct {
	Description *fleet.Description // incomplete if there are problems
	Problems    []Problem
	Warnings    []string
	Assumed     []calc.Assumption
	Decimal     bool // sizes are shown in TB and not in TiB, as the disk size was entered

	list       *link.TopicList
	mainTopics int
}

// Problem is an invalid option of the Cluster view.
type Problem struct {
	Field string // an option, a setting or a [link.FieldName]; empty if no field is at fault
	Text  string
	Cause error // the parser's error, if there is one
}

// NewCluster reads the options of the Cluster view. If hasFiles is true, files define the brokers and the topics.
func NewCluster(state link.State, hasFiles bool) *Cluster {
	f := clusterForm{state: state, hasFiles: hasFiles, list: link.ClusterList}
	description := f.description()
	size := f.option(link.ClusterSize).text
	if size == "" {
		size, _ = state.Settings.Given("disk")
	}
	return &Cluster{description, f.problems, f.warnings, f.assumed, !strings.ContainsAny(size, "iI"), f.list, f.mainTopics}
}

// clusterForm turns the Cluster view's options into a description. If it reports a problem, the
// description is incomplete.
type clusterForm struct {
	state    link.State
	hasFiles bool // the files define the brokers and the topics

	problems []Problem
	warnings []string
	assumed  []calc.Assumption

	brokers, dirs int
	racks         int // 0 if the brokers have none
	dirSize       calc.Bytes
	paths         []string        // of the scenario's log directories; nil for a separate cluster
	list          *link.TopicList // that has the topics
	mainTopics    int             // topics that precede those of the list
}

// scenarioKeys describe the main topic and the brokers. A separate cluster has its own.
var scenarioKeys = []string{"produce", "topic.produce", "skew", "partitions", "replication.factor", "brokers", "disk", "kafka.version", "horizon", "topic.name"}

func (f *clusterForm) description() *fleet.Description {
	const maxExact = 1 << 53 // in JSON
	d := &fleet.Description{}
	f.dirs = int(f.integer(f.option(link.ClusterDirs), 1, scenario.MaxLinkDirs))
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
	d.Limits = fleet.Limits{OpenFiles: f.integer(f.option(link.ClusterFiles), 1, maxExact), MemoryMaps: f.integer(f.option(link.ClusterMaps), 1, maxExact)}
	for i, step := range link.ParseSteps(f.state.Options.Get(link.ClusterSteps)) {
		d.Changes = append(d.Changes, f.change(i, step))
	}
	return d
}

// addDefaults makes the link's settings the defaults of all topics.
func (f *clusterForm) addDefaults(d *fleet.Description, s calc.Scenario) {
	if f.state.Settings.IsSet("kafka.version") {
		d.Version = s.Version()
	}
	if f.state.Settings.IsSet("horizon") {
		d.Horizon = s.Horizon()
	}
	for _, p := range f.state.Pairs().Without(scenarioKeys...) {
		if _, _, known := calc.SettingOf(p.Key); known && fleet.OwnKey(p.Key) {
			f.warnings = append(f.warnings, fmt.Sprintf("The Cluster view ignores %s.", p.Key))
		} else if known {
			d.Settings = append(d.Settings, p)
		}
	}
}

// maxBrokers is the largest cluster that the form accepts.
const maxBrokers = 2000

// scenarioCluster returns the cluster that the Sizing view starts from, so that both views agree.
func (f *clusterForm) scenarioCluster() *fleet.Description {
	settings := f.state.Pairs()
	if brokers := f.option(link.ClusterBrokers); brokers.text != "" {
		settings = settings.With("brokers", strconv.FormatInt(f.integer(brokers, 1, maxBrokers), 10))
	}
	question := sizingFor(sizing.Disk, false, settings, f.state.Options.Without(link.MaxUsage, link.Survive, link.DiskPrice))
	described, err := sizing.Describe(question)
	f.list, f.mainTopics, f.warnings, f.assumed = link.MoreList, 1, described.Warnings, append(question.Assumed, described.Assumed...)
	for _, p := range fleet.ProblemsOf(err) {
		f.problems = append(f.problems, Problem{Field: SizingField(&question, p.Topic, p.Setting), Text: p.Says()})
	}
	if err != nil {
		return described.Description
	}
	for _, t := range described.Topics {
		// A lone topic gets the highest throughput that fits, and a size or a size limit says something too.
		if _, limited := limit.OfReplica(cluster.LogOf(described.Description, &t)); !t.HasThroughput() && !strings.HasPrefix(t.Name, "__") &&
			len(question.Topics) > 1 && !limited && cluster.MeanSize(&t) == 0 {
			f.fail(field{name: SizingField(&question, t.Name, "topic.produce")}, "Enter this topic's write throughput.")
		}
	}
	f.brokers = int(f.integer(field{"brokers", strconv.Itoa(len(described.Brokers))}, 1, maxBrokers))
	dirs := described.Brokers[0].Dirs
	for _, dir := range dirs {
		f.paths = append(f.paths, dir.Path)
	}
	f.racks, f.dirs, f.dirSize = described.Racks(), len(dirs), cmp.Or(f.size(f.option(link.ClusterSize)), dirs[0].Size)
	return described.Description
}

// addSeparateCluster reads the example, or a cluster that a link defines apart from the scenario.
func (f *clusterForm) addSeparateCluster(d *fleet.Description) {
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
func (f *clusterForm) topic(cells []field) fleet.Topic {
	return fleet.Topic{Name: f.required(cells[0]), Count: 1, Partitions: int(f.integer(cells[1], 1, 1_000_000)),
		Replication: int(f.integer(cells[2], 1, 1000)), Produce: f.rate(cells[3])}
}

func (f *clusterForm) brokerSpec(id int32) placement.BrokerSpec {
	spec := placement.BrokerSpec{ID: id}
	if f.racks > 1 { // broker IDs are assigned to the racks in turn
		like := fleet.UniformBrokers(f.racks, f.racks, 0)[(int(id)+f.racks-1)%f.racks]
		spec.Rack, spec.Racked = like.Rack, like.Racked
	}
	for i := range f.dirs {
		spec.Dirs = append(spec.Dirs, placement.DirSpec{Path: f.dirPath(i), Size: f.dirSize})
	}
	return spec
}

func (f *clusterForm) dirPath(i int) string {
	if len(f.paths) > i && f.paths[i] != fleet.DefaultLogDir {
		return f.paths[i]
	}
	return scenario.LinkDirPath(i)
}

// FieldOf returns the field for a JSON path of the description, such as topics[2].partitions, or "".
func (c *Cluster) FieldOf(path string) string {
	list, rest, _ := strings.Cut(path, "[")
	index, key, _ := strings.Cut(rest, "]")
	key, _, _ = strings.Cut(strings.TrimPrefix(key, "."), ".")
	i, err := strconv.Atoi(index)
	column, isColumn := map[string]int{"name": 0, "partitions": 1, "replication": 2, "produce": 3, "skew": 4, "weights": 4, "keys": 4, "settings": 5}[key]
	switch {
	case err != nil:
		return map[string]string{"brokers": link.ClusterBrokers, "seed": link.ClusterSeed}[path]
	case list == "topics" && isColumn && i >= c.mainTopics:
		return link.FieldName(c.list.Key, i-c.mainTopics, column)
	case list == "steps" && key == "at":
		return link.FieldName(link.ClusterSteps, i, 1)
	case list == "steps":
		return link.FieldName(link.ClusterSteps, i, 2)
	}
	return ""
}
