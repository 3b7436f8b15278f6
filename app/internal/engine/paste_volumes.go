package engine

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

// pastedVolumes reads files that show only how full the disks are, as df does, into the fields of a typed cluster.
// Those describe equal disks, so the fullest one stands for all. It returns nil if the files show no such disk.
func (j *job) pastedVolumes() *view.PastedVolumes {
	ctx, scenario := j.observed(nil)
	a, invalid := j.ask(ctx, scenario, answer.Scan{SizesOnly: true})
	if invalid != nil {
		return nil
	}
	scan := &scanned{result: a.Detail.(*answer.ScanResult)}
	hosts := map[string][]answer.ScanLogDir{}
	for _, d := range scan.result.LogDirs {
		if d.Capacity != nil && *d.Capacity > 0 && d.VolumeUsed != nil {
			hosts[hostOf(d)] = append(hosts[hostOf(d)], d)
		}
	}
	if len(hosts) == 0 {
		return nil
	}
	var disks []answer.ScanLogDir
	var counts []int
	var leftOut []string
	for _, host := range slices.Sorted(maps.Keys(hosts)) {
		own, others := dataVolumes(hosts[host])
		disks, counts, leftOut = append(disks, own...), append(counts, len(own)), append(leftOut, others...)
	}
	share := func(d answer.ScanLogDir) float64 { return float64(*d.VolumeUsed) / float64(*d.Capacity) }
	fullest := slices.MaxFunc(disks, func(a, b answer.ScanLogDir) int { return cmp.Compare(share(a), share(b)) })
	size, usage := scan.diskSize(*fullest.Capacity), answer.Percent(*fullest.VolumeUsed, *fullest.Capacity)
	v := &view.PastedVolumes{
		Fields: view.Pairs{{Key: "disk", Value: sizeSetting(size)}, {Key: view.UsedKey, Value: sizeSetting(usage)}},
		Note:   fmt.Sprintf("All disks are assumed to be like %s, which uses %s of %s.", view.Clip(fullest.Name), usage, size),
	}
	if count := slices.Min(counts); count > 1 { // one row may be a sample of a broker's disks
		v.Fields = v.Fields.With(view.LogDirs, strconv.Itoa(count))
		v.Note += " " + fmt.Sprintf("Each broker is assumed to have %d of them.", count)
	}
	if slices.Sort(leftOut); leftOut != nil {
		v.Note += " " + fmt.Sprintf("Not counted: %s. To use other volumes, paste only their rows below the header.", strings.Join(slices.Compact(leftOut), ", "))
	}
	if len(hosts) > 1 { // a single host is more likely a sample than the cluster
		v.Hosts = strconv.Itoa(len(hosts))
	}
	return v
}

// dataVolumes returns the largest volume of a host with those of at least three quarters of its size, and the paths of the others.
// The root file system counts only alone, because a further disk that Kafka does not use would promise space.
func dataVolumes(all []answer.ScanLogDir) (data []answer.ScanLogDir, others []string) {
	largest := *slices.MaxFunc(all, func(a, b answer.ScanLogDir) int { return cmp.Compare(*a.Capacity, *b.Capacity) }).Capacity
	isLarge := func(d answer.ScanLogDir) bool { return *d.Capacity >= largest-largest/4 }
	isData := func(d answer.ScanLogDir) bool { return isLarge(d) && d.Path != "/" }
	if !slices.ContainsFunc(all, isData) {
		isData = isLarge
	}
	for _, d := range all {
		if isData(d) {
			data = append(data, d)
		} else {
			others = append(others, view.Clip(d.Path))
		}
	}
	return data, others
}

// hostOf returns a text that is equal for the log directories of one broker or host.
func hostOf(d answer.ScanLogDir) string { return strings.TrimPrefix(d.Name, d.Path) }
