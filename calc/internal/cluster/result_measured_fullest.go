package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// FullestToday returns the fullest log directory with today's data: where the files show the replicas, and where a result places them.
func FullestToday(r *Result) (measured, placed Level) {
	sized, listed := r.layout.runner.cluster.Disk() > 0, listedBytes(r.layout.runner.d.realCluster.sizes)
	raise := func(fullest *Level, used, size units.Bytes) {
		if fullness(used, size, sized) > fullness(fullest.Used, fullest.Size, sized) {
			*fullest = Level{used, size}
		}
	}
	for i, present := range MeasuredByDir(r) {
		dir := &r.Dirs[i]
		raise(&measured, intmath.Add(r.layout.runner.otherIn(&dir.Directory), listed[listedDir{dir.Broker, dir.Path}]), dir.Size)
		raise(&placed, present, dir.Size)
	}
	return measured, placed
}

// MeasuredFullest returns the fullest log directory with the topics at their measured sizes. It is empty without disks.
func MeasuredFullest(all *Description) usage.Fullest {
	brokers := BrokersOf(all)
	if brokers.Disk() == 0 {
		return usage.Fullest{}
	}
	w := AsMeasured(all)
	fullest, err := usage.Evaluate(w, usage.NewPlacement(brokers, w.Topics)).Fullest(usage.LogDir, usage.NoFailure)
	if err != nil {
		return usage.Fullest{}
	}
	return fullest
}
