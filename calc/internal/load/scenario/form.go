package scenario

import (
	"fmt"
	"slices"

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
