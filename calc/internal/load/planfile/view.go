package planfile

import (
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// View returns the value of [link.View] that says what the plan asks: [link.SizingView] solves for something,
// [link.ClusterView] asks whether the disks fit, and [link.ServiceView] whether a service accepts the topics.
func (d Document) View() string {
	service := d.Cluster.Get(link.Service)
	switch {
	case service == AllServices || d.Question == Fit && service != "" && !FollowsDisks(d):
		return link.ServiceView
	case d.Question == Fit:
		return link.ClusterView
	}
	return link.SizingView
}

// FollowsDisks reports whether a plan has values that only the simulation of each disk applies. A service's rules know only
// equal disks that stay as they are.
func FollowsDisks(d Document) bool {
	return len(d.Cluster.Only(link.ClusterSteps, link.ClusterPolicy)) > 0 || DiskSizes(d.Cluster.Get("disk")) != nil
}

// DiskSizes reads a size per broker, such as "2TB, 2TB, 4TB". It returns nil for any other text. Each size needs a unit, so
// that 1,500GB is no list.
func DiskSizes(list string) (sizes []units.Bytes) {
	for item := range strings.SplitSeq(list, ",") {
		size, err := units.ParseBytes(item)
		if err != nil || size <= 0 || !strings.ContainsFunc(item, unicode.IsLetter) {
			return nil
		}
		sizes = append(sizes, size)
	}
	if len(sizes) == 1 {
		return nil
	}
	return sizes
}
