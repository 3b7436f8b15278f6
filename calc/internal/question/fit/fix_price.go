package fit

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file adds to the effect of a suggestion what it costs beside the disks.

// WithRemoteSegments returns the effect of some settings, followed by the number of remote segments if they multiply it.
func WithRemoteSegments(effect string, d *cluster.Description, settings conf.Edits) string {
	return brief.Fix{Effect: effect}.WithRemark("; ", remoteSegments(d, settings)).Effect
}

// remoteSegments returns that number as a clause, or "".
func remoteSegments(d *cluster.Description, settings conf.Edits) string {
	if !slices.ContainsFunc(settings, func(p conf.Edit) bool { return strings.HasPrefix(p.Key, "segment.") }) {
		return ""
	}
	var remote outcome.RemoteSegments
	for i := range d.Topics {
		if t := &d.Topics[i]; cluster.LogOf(d, t).RemoteStorage {
			remote.Add(cluster.InputOf(d, t), max(t.Count, 1), reaching(t.Name, settings))
		}
	}
	return remote.Clause()
}

// RemoteSegmentsAfter returns the number of remote segments if the fix for a service multiplies it, or else "".
func RemoteSegmentsAfter(r provider.Request, f provider.Fix) string {
	var remote outcome.RemoteSegments
	for i, t := range r.Topics {
		remote.Add(r.Input(i), 1, reaching(t.Name, f.Edits()))
	}
	return remote.Clause()
}

// reaching returns those of some settings that apply to a topic, without its name.
func reaching(topic string, settings conf.Edits) (own conf.Edits) {
	for _, p := range settings {
		if name := p.Topic; name == "" || name == topic {
			own = append(own, conf.Edit{Key: p.Key, Value: p.Value})
		}
	}
	return own
}
