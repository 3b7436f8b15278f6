package engine

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file has what the page adds to the files of a running cluster: the size of each disk.

// disk is a volume as the files show it.
type disk struct {
	name, key string // of its first log directory, and of the setting that resizes it
	broker    string
	used      units.Bytes
	hasSize   bool
	hasID     bool // its broker has, so that every question accepts key
}

// diskCache holds the disks of the last running cluster.
type diskCache struct {
	filesID    int
	disks      []disk
	anyOffline bool // such a log directory is not among the disks
}

func (j *job) measuredDisks() []disk {
	if j.diskCache.filesID == j.FilesID {
		return j.diskCache.disks
	}
	ctx, scenario := j.observed(nil)
	a, invalid := j.ask(ctx, scenario, answer.Scan{SizesOnly: true, SkipUnreadable: true})
	if invalid != nil {
		return nil // the panel reports it
	}
	var disks []disk
	seen := map[int]bool{}
	dirs := a.Detail.(*answer.ScanResult).LogDirs
	for _, d := range dirs {
		if d.Used == nil || seen[d.Volume] {
			continue
		}
		seen[d.Volume] = true
		next := disk{name: d.Name, key: d.Name + ":disk", used: *cmp.Or(d.VolumeUsed, d.Used), hasSize: d.Capacity != nil, hasID: d.Broker != nil}
		if next.broker = hostOf(d); d.Broker != nil {
			next.key = fmt.Sprintf("%d:%s:disk", *d.Broker, d.Path) //text:no
		}
		disks = append(disks, next)
	}
	j.diskCache = diskCache{j.FilesID, disks, slices.ContainsFunc(dirs, func(d answer.ScanLogDir) bool { return d.Used == nil })}
	return disks
}

// sizeEachDisk replaces [view.EachDisk] among the request's settings by those of the CLI. The size is for the disks whose size
// the files do not show. If they show all, it is a what-if.
func (j *job) sizeEachDisk() {
	typed := j.Settings.Get(view.EachDisk)
	if typed == "" {
		return
	}
	if j.Settings = j.Settings.Without(view.EachDisk); j.Settings.Get("disk") != "" {
		return
	}
	j.typedDisk = typed
	size, valid := diskSize(typed)
	if !valid {
		return
	}
	disks, counts := j.sizedDisks(), map[string]int{}
	for _, d := range disks {
		counts[d.broker]++
	}
	isForAll := len(disks) == len(j.measuredDisks()) && !j.diskCache.anyOffline // an offline one would get a share of the setting disk
	if distinct := slices.Compact(slices.Sorted(maps.Values(counts))); len(distinct) == 1 && isForAll {
		j.Settings = j.Settings.With("disk", view.ScaledSize(size.ShortText(), distinct[0], 1))
		return
	}
	for _, d := range disks {
		if j.Settings.Get(d.key) == "" {
			j.Settings = append(slices.Clip(j.Settings), view.Pair{Key: d.key, Value: size.ShortText()})
		}
	}
}

// isDiskSize reports whether a setting is the size of a broker's disks, or of one log directory.
func isDiskSize(p view.Pair) bool { return p.Key == "disk" || strings.HasSuffix(p.Key, ":disk") }

// sizedDisks returns the disks that [view.EachDisk] applies to.
func (j *job) sizedDisks() []disk {
	all := j.measuredDisks()
	if open := slices.DeleteFunc(slices.Clone(all), func(d disk) bool { return d.hasSize }); len(open) > 0 {
		return open
	}
	return all
}

func diskSize(text string) (size units.Bytes, valid bool) {
	read, err := link.ReadSetting("disk", text)
	if err == nil {
		size, err = units.ParseBytes(read.Value)
	}
	return size, err == nil && size > 0
}

// diskProblems returns the problem of a size of each disk that is invalid, or below what a disk already stores.
func (j *job) diskProblems() []view.Problem {
	if j.typedDisk == "" {
		return nil
	}
	size, valid := diskSize(j.typedDisk)
	if !valid {
		return []view.Problem{{Field: view.EachDisk, Text: "Enter the size of each disk with a unit, such as 2 TB."}}
	}
	disks := j.sizedDisks()
	if len(disks) == 0 {
		return nil
	}
	fullest := slices.MaxFunc(disks, func(a, b disk) int { return cmp.Compare(a.used, b.used) })
	if size >= fullest.used {
		return nil
	}
	used := fullest.used.Decimal()
	if strings.Contains(j.typedDisk, "i") {
		used = fullest.used.String()
	}
	text := fmt.Sprintf("Enter a larger size for each disk, because %s already stores %s.", core.Printable(fullest.name), used)
	return []view.Problem{{Field: view.EachDisk, Text: text}}
}
