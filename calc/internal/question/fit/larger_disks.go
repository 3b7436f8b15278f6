package fit

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file writes a fix with larger disks, so that it shrinks none.

// AtLeast returns the settings that give each broker at least some space. A disk that is large enough keeps its size, if the input lists
// the sizes. Otherwise all get the size of the largest.
func (d Disks) AtLeast(perBroker units.Bytes) conf.Edits {
	each := units.Bytes(intmath.MulDivUp(int64(perBroker), 1, mostDirs(d.Scenario.WithoutAddedDir(d.Cluster))))
	key, items, sizes := d.listedSizes()
	if sizes == nil || slices.Max(sizes) <= each {
		return d.Scenario.Offer().DiskSettings(max(perBroker, d.LargestOfEach()), d.Units.SettingUp)
	}
	for i, item := range items {
		items[i] = strings.ReplaceAll(item, " ", "")
		if sizes[i] < each {
			items[i] = item[:strings.LastIndexByte(item, ':')+1] + d.Scenario.Offer().SizeOnSale(each, d.Units.SettingUp)
		}
	}
	return conf.Edits{{Key: key, Value: strings.Join(items, ",")}}
}

// listedSizes returns the setting that has the size of each log directory or of each broker's disks, with its items and their sizes. Those are
// nil if there is none, or if all are equal.
func (d Disks) listedSizes() (key string, items []string, sizes []units.Bytes) {
	if d.Scenario == nil || !d.hasUnequalDirs() {
		return "", nil, nil
	}
	key, list := "log.dirs", d.Scenario.Input.Settings.Get("log.dirs")
	if _, sizes = cluster.CutDirSizes(list); sizes == nil {
		key, list = "disk", d.Scenario.Input.ListedDisks()
		sizes = planfile.DiskSizes(list)
	}
	if sizes == nil || slices.Contains(sizes, 0) {
		return "", nil, nil
	}
	for item := range strings.SplitSeq(list, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return key, items, sizes
}

// mostDirs returns the most log directories that share the disk of a broker.
func mostDirs(c usage.Cluster) int64 {
	dirs := 1
	for _, b := range c.Brokers {
		dirs = max(dirs, len(b.Dirs))
	}
	return int64(dirs)
}

func (d Disks) hasUnequalDirs() bool {
	disks := d.Scenario.WithoutAddedDir(d.Cluster)
	smallest := disks.SmallestDir()
	for _, b := range disks.Brokers {
		for _, dir := range b.Dirs {
			if dir.Size > 0 && !isSameSize(dir.Size, smallest) {
				return true
			}
		}
	}
	return false
}

// LargestOfEach returns the smallest disk of a whole broker with which no log directory shrinks. It is 0 if they are equal.
func (d Disks) LargestOfEach() (perBroker units.Bytes) {
	if !d.hasUnequalDirs() {
		return 0
	}
	for _, b := range d.Scenario.WithoutAddedDir(d.Cluster).Brokers {
		for _, dir := range b.Dirs {
			perBroker = max(perBroker, units.Bytes(intmath.Mul(int64(dir.Size), int64(len(b.Dirs)))))
		}
	}
	return perBroker
}
