package cluster

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file reads log.dirs=/a:500GB,/b:2TB, which has the notation of [AddDirKey].

// CutDirSizes returns a value of log.dirs without its sizes, and those in the order of the paths. A path without one has 0, and
// sizes is nil if none has one. Any other text after a colon is part of the path, as in C:\kafka.
func CutDirSizes(text string) (paths string, sizes []units.Bytes) {
	var all []string
	found := false
	for item := range strings.SplitSeq(text, ",") {
		if strings.TrimSpace(item) == "" {
			continue
		}
		var size units.Bytes
		if i := strings.LastIndexByte(item, ':'); i > 0 && strings.ContainsFunc(item[i:], unicode.IsLetter) {
			if size, _ = units.ParseBytes(item[i+1:]); size > 0 {
				item, found = item[:i], true
			}
		}
		all, sizes = append(all, item), append(sizes, size)
	}
	if !found {
		return text, nil
	}
	return strings.Join(all, ","), sizes
}

// withSizesOfPaths gives the last of some log directories the sizes of [CutDirSizes].
func withSizesOfPaths(dirs []placement.DirSpec, sizes []units.Bytes) []placement.DirSpec {
	for i, size := range sizes {
		if k := len(dirs) - len(sizes) + i; k >= 0 && size > 0 {
			dirs[k].Size = size
		}
	}
	return dirs
}

// warnOfUnreadSizes leaves the verdict open if a path ends in a figure that is no size, such as /a:500 or /a:2T.
func (l *loader) warnOfUnreadSizes(paths []string) {
	for _, path := range paths {
		dir, rest, _ := strings.CutLast(path, ":")
		if rest = strings.TrimSpace(rest); dir != "" && rest != "" && unicode.IsDigit(rune(rest[0])) {
			l.warn(inventory.Place{}, "log.dirs: %s is read as a path; write a size with its unit, as in %s:500GB", textfmt.Shown(path), core.Printable(dir))
			l.Gaps = append(l.Gaps, gap.Gap{Missing: fmt.Sprintf("the size of %s", core.Printable(dir)), Next: gap.Set("", "log.dirs=PATH:SIZE,…"), About: gap.Capacity})
		}
	}
}

// describedPaths returns the distinct paths of the brokers' log directories, and of those that steps add.
func (d *Description) describedPaths() []string {
	var dirs []placement.DirSpec
	for _, b := range d.Brokers {
		dirs = append(dirs, b.Dirs...)
	}
	for _, c := range d.Changes {
		switch do := c.Do.(type) {
		case placement.AddDir:
			dirs = append(dirs, do.Dir)
		case placement.AddBroker:
			dirs = append(dirs, do.Broker.Dirs...)
		}
	}
	paths := convert(dirs, func(dir placement.DirSpec) string { return dir.Path })
	slices.Sort(paths)
	return slices.Compact(paths)
}

// SizeTypedDirs gives the log directories the sizes that log.dirs has. They win over any other.
func SizeTypedDirs(d *Description) {
	for _, b := range d.Brokers {
		for k := range b.Dirs {
			if size := d.dirSizes[b.Dirs[k].Path]; size > 0 {
				b.Dirs[k].Size = size
			}
		}
	}
}

// HasTypedSizes reports whether log.dirs has the size of some log directory, or a change has kept one. Those win over the setting disk.
func HasTypedSizes(d *Description) bool { return d.dirSizes != nil || d.keepsSizes }

// applyDirSizes applies the sizes in log.dirs. The other paths share what those leave of a broker's disk.
func (l *loader) applyDirSizes(o brokerOverrides) {
	if o.sizes == nil || len(o.sizes) != len(o.dirs) { // the paths are invalid
		return
	}
	l.Description.dirSizes = map[string]units.Bytes{}
	var sum units.Bytes
	var open []string
	for i, path := range o.dirs {
		l.Description.dirSizes[path], sum = o.sizes[i], intmath.Add(sum, o.sizes[i])
		if o.sizes[i] == 0 {
			open = append(open, path)
		}
	}
	switch {
	case open == nil && o.disk > 0 && o.disk != sum:
		l.Unused = append(l.Unused, "disk")
		l.warn(inventory.Place{}, "disk is not used, because log.dirs has the size of each log directory; remove those sizes to use it")
	case o.disk > sum && o.volumes == 0:
		for _, path := range open {
			l.Description.dirSizes[path] = (o.disk - sum) / units.Bytes(len(open))
		}
	}
	SizeTypedDirs(l.Description)
}
