package pullrequest

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file accounts for the changed fields that no reader applies. Each is harmless, or a gap.

// fieldChange is a field whose values differ between the sides. A side may have none, or several from different files.
type fieldChange struct {
	path     []string
	old, now []string // sorted
	inventory.Place
}

// resourceChange is a resource that both sides, or only one, have.
type resourceChange struct {
	old, now []*inventory.Resource // its parts
}

// resource returns a part of the resource, from the new side if it has one.
func (c *resourceChange) resource() *inventory.Resource { return slices.Concat(c.now, c.old)[0] }

// changes returns all resources, in the order of the new files and then of the old ones.
func (p *pairing) changes() (all []*resourceChange) {
	byIdentity := map[identity]*resourceChange{}
	changeOf := func(r *inventory.Resource) *resourceChange {
		c := byIdentity[identityOf(r)]
		if c == nil {
			c = &resourceChange{}
			byIdentity[identityOf(r)] = c
			all = append(all, c)
		}
		return c
	}
	for i := range p.now {
		c := changeOf(&p.now[i])
		c.now = append(c.now, &p.now[i])
	}
	for i := range p.old {
		c := changeOf(&p.old[i])
		c.old = append(c.old, &p.old[i])
	}
	return all
}

// fields returns the fields that differ, sorted by their paths.
func (c *resourceChange) fields() (changed []fieldChange) {
	paths := map[string][]string{}
	valuesOf := func(parts []*inventory.Resource) map[string][]string {
		values := map[string][]string{}
		for _, r := range parts {
			own := map[string]string{} // the elements of a list share a path, and their order matters
			for _, f := range r.Fields {
				key := strings.Join(f.Path, "\n")
				own[key] = strings.TrimPrefix(own[key]+"\n"+f.Value, "\n")
				paths[key] = f.Path
			}
			for key, value := range own {
				values[key] = append(values[key], value)
			}
		}
		return values
	}
	old, now := valuesOf(c.old), valuesOf(c.now)
	for _, key := range slices.Sorted(maps.Keys(paths)) {
		was, is := old[key], now[key]
		if len(was) == len(is) { // as with a file for each broker, where the others must not hide the change of one
			removed := unmatched(was, is)
			is = unmatched(is, was)
			was = removed
		}
		f := fieldChange{path: paths[key], old: distinct(was), now: distinct(is)}
		if !slices.Equal(f.old, f.now) {
			f.Place = c.placeOf(f)
			changed = append(changed, f)
		}
	}
	return changed
}

// unmatched returns the values that remain after each of the others has removed an equal one.
func unmatched(values, others []string) []string {
	values = slices.Clone(values)
	for _, other := range others {
		if i := slices.Index(values, other); i >= 0 {
			values = slices.Delete(values, i, i+1)
		}
	}
	return values
}

func distinct(values []string) []string { return slices.Compact(slices.Sorted(slices.Values(values))) }

// placeOf returns the first place that has a value of a field which the other side lacks.
func (c *resourceChange) placeOf(change fieldChange) inventory.Place {
	for _, r := range slices.Concat(c.now, c.old) {
		for _, f := range r.Fields {
			if slices.Equal(f.Path, change.path) && !(slices.Contains(change.old, f.Value) && slices.Contains(change.now, f.Value)) {
				return inventory.Place{File: r.File, Line: f.Line}
			}
		}
	}
	return c.resource().Place
}

// unaccounted returns a gap for each resource that is removed with its brokers, or has a changed field that is not harmless.
func unaccounted(changes []*resourceChange) (gaps []gap.Gap) {
	var removed []gap.Gap
	for _, c := range changes {
		r := c.resource()
		switch {
		case r.Pool != "": // see refuseStorage
		case r.Role == inventory.RoleBrokers && c.now == nil:
			removed = append(removed, gap.Gap{
				Missing: fmt.Sprintf("the records of %s, which are lost when it is removed or renamed", shown(r.Address)),
				Of:      r.File,
				Next:    gap.Advise("its old name, or a copy of its topics"),
				Loses:   true,
			})
		case r.Role != "" && (c.old == nil || c.now == nil):
		default:
			fields := without(c.fields(), func(f fieldChange) bool { return isHarmless(r.Tool, f) })
			if len(fields) > 0 && r.Address != "" && (c.old == nil || c.now == nil) {
				fields[0].path = nil // the whole resource is added or removed
			}
			gaps = append(gaps, fieldGaps(r, fields)...)
		}
	}
	return slices.CompactFunc(append(removed, gaps...), func(a, b gap.Gap) bool { return a.Missing == b.Missing }) // as of a file that several modules link to
}

// fieldGaps returns one gap for each file with changed fields of a resource. It names the first of them.
func fieldGaps(r *inventory.Resource, fields []fieldChange) (gaps []gap.Gap) {
	for _, f := range fields {
		if !slices.ContainsFunc(gaps, func(g gap.Gap) bool { return g.Of == f.File }) {
			gaps = append(gaps, gap.Gap{Missing: f.describe(r), Of: f.File, Next: NextStep(r.Tool)})
		}
	}
	return gaps
}

// describe names the change of a field. The key of an unknown setting may be the rest of a wrapped secret, so it is never shown.
func (f fieldChange) describe(r *inventory.Resource) string {
	where := shown(cmp.Or(r.Address, path.Base(f.File)))
	switch {
	case f.path == nil:
		return fmt.Sprintf("the effect of changing %s", where)
	case r.Tool != inventory.ToolKafka || scenario.IsStorageKey(f.path[0]) || kafkaconf.IsBrokerSetting(f.path[0]):
		return fmt.Sprintf("the effect of changing %s in %s", shown(pathText(f.path)), where)
	case f.now == nil:
		return fmt.Sprintf("the effect of removing line %d of %s", f.Line, scenario.BaseName(f.File))
	}
	return fmt.Sprintf("the effect of changing line %d of %s", f.Line, scenario.BaseName(f.File))
}

// pathText returns the last keys of a path, such as kafka.template.pod.
func pathText(path []string) string {
	const room = 45
	for len(path) > 1 && len(strings.Join(path, ".")) > room {
		path = path[1:]
	}
	return strings.ReplaceAll(strings.Join(path, "."), ".[", "[")
}

// shown prepares a name from a file for a message.
func shown(name string) string { return textfmt.Clip(core.Printable(kafkaconf.Redact(name)), 100) }

// serviceChanges returns a gap if the change selects another managed service, plan or capacity. Those have limits of their own.
func serviceChanges(before, after *inventory.Inventory) []gap.Gap {
	offer := func(inv *inventory.Inventory) (words []string) {
		for _, o := range inv.ServiceOptions {
			if o.Key != "broker.size" && o.Key != "disk.max" && o.Key != "auto.scaling.target" {
				words = append(words, o.Key+"="+o.Value)
			}
		}
		return append(distinct(words), inv.Service)
	}
	if before.Service == "" || after.Service == "" || slices.Equal(offer(before), offer(after)) {
		return nil
	}
	return []gap.Gap{{Missing: "the effect of changing the service's plan or capacity", Next: gap.Do("run partsize check on the new files")}}
}

// reducedAutoscaling returns a gap if the change turns autoscaling off, lowers its maximum or starts it later. The disks may depend on it, even
// if no topic changes.
func reducedAutoscaling(before, after *scenario.Cluster) []gap.Gap {
	valuesOf := func(c *scenario.Cluster) (most units.Bytes, target int) {
		most, _ = units.ParseBytes(c.Service.Option("disk.max")) // both are 0 if they are not set
		target, _ = strconv.Atoi(c.Service.Option("auto.scaling.target"))
		return most, target
	}
	oldMost, oldTarget := valuesOf(before)
	most, target := valuesOf(after)
	if oldMost == 0 || most >= oldMost && target <= oldTarget {
		return nil
	}
	return []gap.Gap{{Missing: "the effect of reducing the storage autoscaling", Next: gap.Do("run partsize check on the new files")}}
}
