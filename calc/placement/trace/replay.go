package trace

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// scenarioVersion is the Kafka release with which a scenario is replayed.
const scenarioVersion = "4.3.1"

// Replay applies a trace's steps to the model and returns the resulting trace. From the recorded rows it uses only the
// order of directories whose paths have equal hash codes. The error names the step that cannot be replayed.
func Replay(t *Trace) (*Trace, error) {
	out := *t
	if !t.Recorded() {
		out.KafkaVersion = scenarioVersion
		out.Format = strings.Replace(t.Format, "-scenario/", "-trace/", 1)
	}
	version, err := units.ParseVersion(out.KafkaVersion)
	if err != nil {
		return nil, err
	}
	switch out.Format {
	case LogDirsFormat:
		err = playLogDirs(&out, version, t.Rows)
	case ReplicasFormat:
		out.Replicas = playReplicas(t.Replicas)
	default:
		out.Creation = playCreation(t.Creation)
	}
	return &out, err
}

// path returns the path of a directory that a scenario names.
func (l *LogDirs) path(dir string) string {
	if strings.HasPrefix(dir, "/") {
		return dir
	}
	return l.Prefix + "/" + dir
}

// logDirsReplay replays a scenario of one broker's log directories.
type logDirsReplay struct {
	t      *Trace
	broker *placement.Broker
	names  map[string]string // directory names by path
}

func playLogDirs(t *Trace, version units.Version, recorded []Row) error {
	p := logDirsReplay{t: t, names: map[string]string{}}
	config := placement.Config{Version: version, DeleteDelay: t.DeleteDelay, InitialTaskDelay: t.InitialTaskDelay}
	for _, dir := range t.LogDirs.LogDirs {
		config.LogDirs = append(config.LogDirs, p.path(dir))
	}
	for _, text := range t.Cordoned {
		config.Cordoned = append(config.Cordoned, t.path(text))
	}
	var err error
	p.broker, err = placement.NewBroker(config)
	t.Rows = nil
	steps := recorded
	if len(recorded) == 0 || recorded[0].Step.Kind != "start" {
		steps = append([]Row{{Step: Step{Kind: "start"}}}, recorded...)
	}
	for i, r := range steps {
		row := Row{Step: r.Step}
		if i > 0 {
			err = p.step(&row)
		}
		if err != nil && !errors.As(err, &row.refusal) {
			return fmt.Errorf("steps[%d] %s: %w", i, quoted(r.Step), err)
		}
		p.broker.Among(p.paths(r.Next))
		p.result(&row)
		t.Rows = append(t.Rows, row)
		if !p.broker.Running() {
			break
		}
	}
	t.Dirs, t.Paths = nil, p.broker.Known()
	for _, path := range t.Paths {
		t.Dirs = append(t.Dirs, p.names[path])
	}
	return nil
}

// path returns a directory's path, and remembers its name.
func (p *logDirsReplay) path(dir string) string {
	path := p.t.path(dir)
	p.names[path] = dir
	return path
}

func (p *logDirsReplay) paths(dirs []string) []string {
	paths := make([]string, len(dirs))
	for i, dir := range dirs {
		paths[i] = p.path(dir)
	}
	return paths
}

// name returns the scenario's name for a path.
func (p *logDirsReplay) name(path string) string { return p.names[path] }

func (p *logDirsReplay) nameAll(paths []string) []string {
	names := make([]string, len(paths))
	for i, path := range paths {
		names[i] = p.names[path]
	}
	return names
}

// step applies one step.
func (p *logDirsReplay) step(row *Row) error {
	s, b := &row.Step, p.broker
	start := placement.Start{Offline: p.paths(s.Offline), Stray: s.Stray}
	switch s.Kind {
	case "create":
		r := placement.Request{NotNew: !s.IsNew, Target: p.target(s.Target)}
		if s.given["dir"] {
			r.Prefer = p.path(s.Dir)
		}
		c, err := b.Create(s.Partition, r)
		if err == nil {
			row.Dir, row.Existing = p.name(c.Dir), c.Existed
		}
		return err
	case "move", "future":
		var to string
		var err error
		if s.Kind == "move" {
			to, err = b.Move(s.Partition, p.path(s.Dir))
		} else {
			to, err = b.Future(s.Partition)
		}
		if err == nil {
			row.Dir = p.name(to)
		}
		return err
	case "prefer":
		b.Prefer(s.Partition, p.path(s.Dir))
	case "delete":
		return b.Delete(s.Partition)
	case "finish_move":
		return b.FinishMove(s.Partition)
	case "cancel_move":
		return b.CancelMove(s.Partition)
	case "stray":
		return b.Stray(s.Partition)
	case "fail_dir":
		return b.FailDir(p.path(s.Dir))
	case "cordon":
		return b.Cordon(p.t.path(s.Dir))
	case "uncordon":
		return b.Uncordon(p.t.path(s.Dir))
	case "block":
		b.Block(s.Partition, p.path(s.Dir))
	case "unblock":
		b.Unblock(s.Partition, p.path(s.Dir))
	case "restart":
		return b.Restart(start)
	case "add_dir":
		return b.AddDir(p.path(s.Dir), s.At, start)
	case "remove_dir":
		return b.RemoveDir(p.path(s.Dir), start)
	case "advance_ms":
		b.Advance(s.Wait)
	case "names":
		row.Names = b.Names(p.path(s.Dir))
		if p.t.Metadata && s.Dir == p.t.LogDirs.LogDirs[0] {
			row.Names = append(row.Names, "__cluster_metadata-0")
			slices.Sort(row.Names)
		}
	}
	return nil
}

// target returns the directory that the controller assigns. Reserved words such as LOST take precedence over a
// directory with the same name.
func (p *logDirsReplay) target(target string) placement.Target {
	switch target {
	case "", "UNASSIGNED", "LOST", "MIGRATING", "unknown":
		return placement.Target{}
	}
	return placement.Target{Kind: placement.TargetLogDir, Dir: p.path(target)}
}

// result records the state after a step.
func (p *logDirsReplay) result(row *Row) {
	b := p.broker
	row.T = b.Now()
	if row.refusal != nil {
		row.Error = row.refusal.Error()
	}
	row.Up = b.Running()
	if failed := p.nameAll(b.Failed()); len(failed) > 0 && row.Up {
		row.Failed = failed
	} else {
		row.Halt = len(failed) > 0
	}
	if row.Up {
		row.Live, row.Next = p.nameAll(b.Live()), p.nameAll(b.Next())
	}
	for _, dir := range b.Known() {
		if row.Up {
			row.Counted = append(row.Counted, b.Count(dir))
		}
		h := b.Holds(dir)
		row.Disk = append(row.Disk, [4]int{h.Logs, h.Future, h.Deleted, h.Stray})
	}
}

// drawRecorder records the random numbers that are drawn.
type drawRecorder struct {
	random *placement.Random
	draws  [][2]int32
}

func (d *drawRecorder) Below(bound int32) int32 {
	value := d.random.Below(bound)
	d.draws = append(d.draws, [2]int32{bound, value})
	return value
}

func playReplicas(cases []ReplicaCase) []ReplicaCase {
	cases = slices.Clone(cases)
	for i := range cases {
		c := &cases[i]
		c.Results = nil
		random := placement.NewRandom(c.Seed)
		for _, t := range c.Topics {
			d := drawRecorder{random: random}
			var r ReplicaResult
			var err error
			r.Assignments, err = placement.Place(c.Brokers, t.Partitions, t.ReplicationFactor, &d)
			if errors.As(err, &r.refusal) {
				r.Error = strings.TrimPrefix(r.refusal.Error(), ": ")
			}
			r.Draws = d.draws
			c.Results = append(c.Results, r)
			if r.refusal != nil && r.refusal.Class == "" {
				break // Kafka never returns from this call
			}
		}
	}
	return cases
}

func playCreation(cases []CreationCase) []CreationCase {
	cases = slices.Clone(cases)
	for i := range cases {
		c := &cases[i]
		leaders, followers := placement.CreationOrder(c.Broker, c.Topics)
		c.Leaders, c.Followers = partitionNames(leaders), partitionNames(followers)
	}
	return cases
}
