package scenario

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
)

// This file remembers that the setting disk was a product such as 4x1TB.

// DiskProduct is such a value. The zero value is none.
type DiskProduct struct {
	Count       int
	Each, Total string
	Volumes     int // that a broker has if each of them is one disk
}

// Text returns the product in plain notation.
func (p DiskProduct) Text() string { return strconv.Itoa(p.Count) + "x" + p.Each }

// noteDisk records how disk was typed. total is its plain value.
func (in *Input) noteDisk(typed, total string) {
	count, each := notation.Disks(typed)
	in.product = DiskProduct{Count: count, Each: each, Total: total}
}

// diskProduct returns the product, unless a question has replaced the disk size since.
func (s *Scenario) diskProduct() DiskProduct {
	if valueOf(s.Settings, "disk") != s.product.Total {
		return DiskProduct{}
	}
	return s.product
}

// withDisksCountedOnce returns some settings with the size of one disk, if the product and volumes state the same number.
func (s *Scenario) withDisksCountedOnce(settings []calc.Pair) []calc.Pair {
	if p := s.diskProduct(); p.Count > 0 && p.Count == countOf(valueOf(settings, "volumes")) && hasKey(settings, "disk") {
		return link.Pairs(settings).With("disk", p.Each)
	}
	return settings
}

// OneVolume returns the product if it counts as a single volume. Beside log.dirs, it is the total of those. A plan has that setting
// also for a single disk.
func (s *Scenario) OneVolume() (p DiskProduct, ok bool) {
	p = s.diskProduct()
	volumes := countOf(valueOf(s.Settings, "volumes"))
	if p.Count == 0 || p.Count == volumes || hasKey(s.Settings, "log.dirs") && s.Document == nil && volumes == 0 {
		return p, false
	}
	c, _ := s.Cluster() // the question reports any problem
	if c.Description == nil || !c.Service.PerBroker() || cluster.HasTypedSizes(c.Description) || volumes == 0 && cluster.BrokersOf(c.Description).FewestDirs() != 1 {
		return p, false
	}
	p.Volumes = p.Count * max(volumes, 1)
	return p, true
}

// Settings returns those that make each disk of the product a volume.
func (p DiskProduct) Settings() []calc.Pair {
	return []calc.Pair{{Key: "disk", Value: p.Each}, {Key: "volumes", Value: strconv.Itoa(p.Volumes)}}
}

// OnSeparateDisks returns the scenario with the same replicas on the disks of [Scenario.OneVolume], if there is such a product.
func (s *Scenario) OnSeparateDisks() *Scenario {
	p, ok := s.OneVolume()
	if !ok {
		return s
	}
	counts := cluster.ChoicesOf(s.mergeAll(false).Description).Partitions
	return s.Edited(func(in *Input) {
		in.Settings = slices.Concat(link.Pairs(in.Settings).Without("disk", "volumes", "log.dirs"), p.Settings())
		if hasKey(s.Settings, "log.dirs") { // the steps of a plan name their paths
			in.Settings = append(in.Settings, calc.Pair{Key: "log.dirs", Value: strconv.Itoa(p.Volumes)})
		}
	}).WithRules(func(r *cluster.Rules) { r.Like.Partitions = counts })
}
