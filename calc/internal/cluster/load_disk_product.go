package cluster

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file remembers that a description has a product such as 4x1TB as the size of a log directory.

// dirSize is such a size, or a plain one.
type dirSize struct {
	total units.Bytes
	disks int // 0 unless it is a product
	text  string
}

func parseDirSize(text string) (dirSize, error) {
	total, err := units.ParseBytes(text)
	disks, _ := notation.Disks(text)
	return dirSize{total, disks, text}, err
}

func totals(sizes []dirSize) []units.Bytes {
	return convert(sizes, func(s dirSize) units.Bytes { return s.total })
}

// perDir returns the sizes of some log directories, of which a description has one for all, or one for each.
func perDir(sizes []dirSize, dirs int) []dirSize {
	if len(sizes) == 1 && dirs > 0 && sizes[0].disks == dirs { // the number of disks applies once
		return []dirSize{{total: sizes[0].total / units.Bytes(dirs)}}
	}
	return sizes
}

// sizedDirs returns the log directories of a broker, and notes their products.
func (d *Description) sizedDirs(broker int32, paths []string, sizes []dirSize) []placement.DirSpec {
	sizes = perDir(sizes, len(paths))
	dirs := specsOf(paths, totals(sizes))
	for i := 0; i < len(dirs) && len(sizes) > 0; i++ {
		if size := sizes[min(i, len(sizes)-1)]; size.disks > 0 {
			if d.products == nil {
				d.products = map[usage.DirID]dirSize{}
			}
			d.products[usage.DirID{Broker: broker, Path: dirs[i].Path}] = size
		}
	}
	return dirs
}

// DescribedProduct returns the first product that counts as one log directory, or "". isAll reports that it is the whole storage of
// every broker.
func DescribedProduct(d *Description) (text string, isAll bool) {
	isAll = true
	for _, b := range d.Brokers {
		for _, dir := range b.Dirs {
			size := d.products[usage.DirID{Broker: b.ID, Path: dir.Path}]
			if text == "" && size.total == dir.Size {
				text = size.text
			}
			isAll = isAll && len(b.Dirs) == 1 && text != "" && size.text == text
		}
	}
	return text, isAll
}

// separateDisks makes each disk of a product a log directory. The first keeps the path, because a step may name it.
func (d *Description) separateDisks() {
	for i := range d.Brokers {
		b := &d.Brokers[i]
		for k, dir := range slices.Clone(b.Dirs) {
			size := d.products[usage.DirID{Broker: b.ID, Path: dir.Path}]
			for n := 1; n < size.disks; n++ {
				b.Dirs[k].Size = size.total / units.Bytes(size.disks)
				b.Dirs = append(b.Dirs, placement.DirSpec{Path: fmt.Sprintf("%s-%d", dir.Path, n), Size: b.Dirs[k].Size}) //text:no
			}
		}
	}
	d.products = nil
}
