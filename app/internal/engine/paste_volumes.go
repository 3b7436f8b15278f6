package engine

import (
	"cmp"
	"fmt"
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
	scan := &scanned{ScanResult: a.Detail.(*answer.ScanResult)}
	hosts := map[string]bool{}
	var volumes []answer.ScanLogDir
	for _, d := range scan.LogDirs {
		if d.Capacity != nil && *d.Capacity > 0 && d.VolumeUsed != nil {
			volumes = append(volumes, d)
			hosts[hostOf(d)] = true
		}
	}
	// Beside a larger volume, the root file system is the operating system's.
	dataVolumes := slices.DeleteFunc(slices.Clone(volumes), func(d answer.ScanLogDir) bool {
		return d.Path == "/" && slices.ContainsFunc(volumes, func(other answer.ScanLogDir) bool {
			return hostOf(other) == hostOf(d) && *other.Capacity > *d.Capacity
		})
	})
	if len(dataVolumes) == 0 {
		return nil
	}
	share := func(d answer.ScanLogDir) float64 { return float64(*d.VolumeUsed) / float64(*d.Capacity) }
	fullest := slices.MaxFunc(dataVolumes, func(a, b answer.ScanLogDir) int { return cmp.Compare(share(a), share(b)) })
	size, usage := scan.diskSize(*fullest.Capacity), answer.Percent(*fullest.VolumeUsed, *fullest.Capacity)
	v := &view.PastedVolumes{
		Fields: view.Pairs{{Key: "disk", Value: sizeSetting(size)}, {Key: view.UsedKey, Value: sizeSetting(usage)}},
		Note:   fmt.Sprintf("All disks are assumed to be like %s, which uses %s of %s.", view.Clip(fullest.Name), usage, size),
	}
	if len(hosts) > 1 { // a single host is more likely a sample than the cluster
		v.Hosts = strconv.Itoa(len(hosts))
	}
	return v
}

// hostOf returns a text that is equal for the log directories of one broker or host.
func hostOf(d answer.ScanLogDir) string { return strings.TrimPrefix(d.Name, d.Path) }
