package scenario

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// form reads the options of a plan that are no settings: the seed, the limits, the disk sizes and the scheduled changes.
type form struct {
	options  link.Pairs
	problems []FormProblem

	// A broker or a log directory that is added later is like those of the cluster.
	brokers, dirs int
	racks         int // 0 if the brokers have none
	dirSize       units.Bytes
	unequal       []units.Bytes // the sizes that the brokers' log directories have in turn, in place of dirSize
	paths         []string
}

// FormFile names the options of a plan in messages.
const FormFile = "the form" //text:yes

// FormProblem is an invalid option.
type FormProblem struct {
	Field string // an option, a setting or a [link.FieldName]; empty if no field is at fault
	Text  string
	Cause error // the parser's error, if there is one
}

// maxExact is the largest whole number that JSON holds exactly.
const maxExact = 1 << 53

// addOptions gives a description the seed, the limits and the scheduled changes.
func (f *form) addOptions(d *cluster.Description) {
	if f.options.Get(link.ClusterSeed) != "" {
		cluster.Pin(d, f.integer(f.option(link.ClusterSeed), 0, maxExact))
	}
	if f.options.Get(link.ClusterFiles) != "" {
		d.Limits.OpenFiles = f.integer(f.option(link.ClusterFiles), 1, maxExact)
	}
	if f.options.Get(link.ClusterMaps) != "" {
		d.Limits.MemoryMaps = f.integer(f.option(link.ClusterMaps), 1, maxExact)
	}
	d.Changes = slices.Clip(d.Changes)
	for row, step := range link.ParseSteps(f.options.Get(link.ClusterSteps)) {
		for _, one := range perBroker(step, d) {
			change := f.change(row, one)
			change.Place = cluster.Place{File: FormFile, Path: fmt.Sprintf("steps[%d]", row)} //text:no
			d.Changes = append(d.Changes, change)
		}
	}
}

// sizeDisks gives every log directory a size, or those of each broker the next of a list.
func (f *form) sizeDisks(d *cluster.Description, text string) {
	positions, all := cluster.PositionsOf(d)
	if f.unequal = planfile.DiskSizes(text); len(f.unequal) > all {
		f.fail(field{name: "disk"}, "Enter at least %d brokers, or fewer disk sizes.", len(f.unequal))
	}
	sizes := f.unequal
	if size, err := units.ParseBytes(text); err == nil {
		sizes = []units.Bytes{size}
	}
	for i := 0; i < len(d.Brokers) && sizes != nil; i++ {
		for k := range d.Brokers[i].Dirs {
			d.Brokers[i].Dirs[k].Size = sizes[positions[i]%len(sizes)]
		}
	}
}

// topic reads a name, a partition count, a replication factor and an optional throughput.
func (f *form) topic(cells []field) cluster.Topic {
	t := cluster.Topic{Name: f.required(cells[0]), Count: 1, Partitions: int(f.integer(cells[1], 1, 1_000_000)),
		Replication: int(f.integer(cells[2], 1, 1000))}
	if cells[3].text == "" {
		return cluster.WithoutThroughput(t)
	}
	t.Produce = f.rate(cells[3])
	return t
}

func (f *form) brokerSpec(id int32) placement.BrokerSpec {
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

func (f *form) dirPath(i int) string {
	if len(f.paths) > i && f.paths[i] != cluster.DefaultLogDir {
		return f.paths[i]
	}
	return cluster.CountedDir(i)
}

// field is the text of a form field, with the name under which its problem is reported.
type field struct{ name, text string }

func (f *form) option(key string) field {
	return field{key, strings.TrimSpace(f.options.Get(key))}
}

func (f *form) fail(at field, format string, args ...any) {
	if !slices.ContainsFunc(f.problems, func(p FormProblem) bool { return p.Field == at.name }) {
		f.problems = append(f.problems, FormProblem{Field: at.name, Text: fmt.Sprintf(format, args...)})
	}
}

func (f *form) check(at field, err error) {
	if n := len(f.problems); err != nil {
		if f.fail(at, "%s", err); len(f.problems) > n {
			f.problems[n].Cause = err
		}
	}
}

func quote(text string) string { return core.Printable(textfmt.Clip(text, 40)) }

func (f *form) integer(at field, low, high int64) int64 {
	n, err := units.ParseCount(at.text)
	if err != nil || n < low || n > high {
		f.fail(at, "“%s” is not a whole number from %s to %s.", quote(at.text), textfmt.Number(low), textfmt.Number(high))
		return low
	}
	return n
}

func (f *form) broker(at field) int32 { return int32(f.integer(at, 0, math.MaxInt32)) }

// size returns 0 for an empty field.
func (f *form) size(at field) units.Bytes {
	if at.text == "" {
		return 0
	}
	size, err := units.ParseBytes(at.text)
	f.check(at, err)
	return size
}

func (f *form) rate(at field) units.Rate {
	rate, err := units.ParseRate(at.text)
	f.check(at, err)
	return rate
}

// throttle returns 0, which means no throttle, for an empty field.
func (f *form) throttle(at field) units.ByteRate {
	if at.text == "" {
		return 0
	}
	rate := units.ByteRate(f.rate(at).PerSecond())
	if rate == 0 {
		f.fail(at, "The throttle must be at least 1 B/s.")
	}
	return rate
}

func (f *form) required(at field) string {
	if at.text == "" {
		f.fail(at, "A name or path is missing.")
	}
	return at.text
}

func (f *form) partition(at field) placement.Partition {
	p, ok := placement.ParsePartition(at.text)
	if !ok {
		f.fail(at, "“%s” is not a partition. Enter a value such as orders-0.", quote(at.text))
	}
	return p
}

func (f *form) settings(at field) conf.Edits {
	pairs := link.WordPairs(at.text)
	for _, p := range pairs {
		if cluster.OwnKey(p.Key) {
			f.fail(at, "%s cannot be set here.", p.Key)
		}
		f.check(at, new(core.Input).Set(p.Key, p.Value))
	}
	return pairs.Edits()
}

// perBroker repeats a step that adds a log directory to all brokers, for those that the earlier steps leave.
func perBroker(step link.Step, d *cluster.Description) (steps []link.Step) {
	if step.Kind != "dir" || !strings.EqualFold(strings.TrimSpace(step.Args[0]), "all") || len(d.Brokers) == 0 {
		return []link.Step{step}
	}
	brokers := slices.Clone(d.Brokers)
	for _, c := range d.Changes {
		switch do := c.Do.(type) {
		case placement.AddBroker:
			brokers = append(brokers, do.Broker)
		case placement.LoseBroker:
			brokers = slices.DeleteFunc(brokers, func(b placement.BrokerSpec) bool { return b.ID == do.Broker })
		}
	}
	for _, b := range brokers {
		steps = append(steps, link.Step{Kind: step.Kind, Day: step.Day, Args: append([]string{strconv.Itoa(int(b.ID))}, step.Args[1:]...)})
	}
	return steps
}

// change reads a step. Its fields are the kind, the time, and the arguments of [link.StepKinds].
func (f *form) change(i int, step link.Step) (c cluster.Change) {
	when := field{link.FieldName(link.ClusterSteps, i, 1), strings.TrimSpace(step.Day)}
	if _, err := strconv.Atoi(when.text); err == nil {
		when.text += "d"
	}
	var err error
	c.At, err = units.ParseMillis(when.text)
	f.check(when, err)
	var args []field
	for k, text := range step.Args {
		args = append(args, field{link.FieldName(link.ClusterSteps, i, 2+k), strings.TrimSpace(text)})
	}

	switch step.Kind {
	case "lose":
		c.Do, c.Throttle = placement.LoseBroker{Broker: f.broker(args[0]), Move: true}, f.throttle(args[1])
	case "traffic":
		traffic := cluster.Traffic{Topic: args[0].text}
		traffic.Num, traffic.Den, err = cluster.ParseFactor(args[1].text)
		f.check(args[1], err)
		c.Do = traffic
	case "set":
		if args[1].text == "" {
			f.fail(args[1], "Enter a setting, such as retention.ms=1d.")
		}
		c.Do = cluster.Set{Topic: args[0].text, Settings: f.settings(args[1])}
	case "dir":
		c.Do = placement.AddDir{Broker: f.broker(args[0]), Dir: placement.DirSpec{Path: cmp.Or(args[1].text, f.dirPath(f.dirs+i)), Size: cmp.Or(f.size(args[2]), f.dirSize)}}
	case "broker":
		f.brokers++
		args[0].text = cmp.Or(args[0].text, strconv.Itoa(f.brokers))
		c.Do = placement.AddBroker{Broker: f.brokerSpec(f.broker(args[0]))}
	case "partitions":
		c.Do = cluster.AddPartitions{Topic: f.required(args[0]), N: int(f.integer(args[1], 1, 100_000))}
	case "create":
		c.Do = cluster.Create{Topic: f.topic(args)}
	case "delete":
		c.Do = placement.DeleteTopic{Topic: f.required(args[0])}
	case "fail":
		c.Do = placement.FailDir{Broker: f.broker(args[0]), Path: f.required(args[1])}
	case "move":
		c.Do, c.Throttle = placement.MoveLog{Partition: f.partition(args[0]), Broker: f.broker(args[1]), Path: f.required(args[2])}, f.throttle(args[3])
	case "reassign":
		reassign := placement.Reassign{Partition: f.partition(args[0])}
		for id := range strings.SplitSeq(args[1].text, ",") {
			reassign.Replicas = append(reassign.Replicas, f.broker(field{args[1].name, strings.TrimSpace(id)}))
		}
		c.Do, c.Throttle = reassign, f.throttle(args[2])
	}
	return c
}
