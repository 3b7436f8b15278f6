package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// IsDirSize reports whether a key is BROKER:PATH:disk, the size of one log directory.
func IsDirSize(key string) bool { return strings.HasSuffix(key, ":disk") && strings.Contains(key, "/") }

// resizeDirs applies such settings to a cluster.
func resizeDirs(d *cluster.Description, settings []core.Pair) (problems []*cluster.Problem) {
	sizes := map[string]*units.Bytes{}
	for i, b := range d.Brokers {
		d.Brokers[i].Dirs = slices.Clone(b.Dirs)
		for k, dir := range b.Dirs {
			sizes[fmt.Sprintf("%d:%s:disk", b.ID, dir.Path)] = &d.Brokers[i].Dirs[k].Size //text:no
		}
	}
	for _, p := range settings {
		problem := &units.FieldError{Key: p.Key, Value: p.Value}
		switch size, err := units.ParseBytes(p.Value); {
		case sizes[p.Key] == nil:
			problem.Problem = "no such log directory; name it as BROKER:PATH"
		case err != nil || size < units.MiB:
			problem.Problem = "is not the size of a disk; specify one with a unit, such as 2TiB"
		default:
			*sizes[p.Key] = size
			continue
		}
		problems = append(problems, &cluster.Problem{Text: problem.Error(), Setting: p.Key})
	}
	return problems
}

// PathsWithoutSizes returns the setting that must accompany a new value of disk, because sizes in log.dirs would win over it. It is
// nil if there are none.
func (s *Scenario) PathsWithoutSizes() []core.Pair {
	paths, sizes := cluster.CutDirSizes(valueOf(s.Input.Settings, "log.dirs"))
	if sizes == nil {
		return nil
	}
	return []core.Pair{{Key: "log.dirs", Value: paths}}
}
