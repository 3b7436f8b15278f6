package card

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/textfmt"
	"github.com/partsize/partsize/calc/link"
)

// addOmissions names the parts of a scenario that the card's disk figures leave out, in the caption and as warnings.
func (b *builder) addOmissions(s link.State) {
	if n := len(link.FurtherTopics(s.Options)); n > 0 && (b.View == Partition || b.View == Tiered) {
		others := textfmt.Count(n, "other topic", "other topics")
		b.ignored, b.Warnings = append(b.ignored, others), append(b.Warnings, fmt.Sprintf("the disk figures leave out %s", others))
	}
	dirs, _ := strconv.Atoi(strings.TrimSpace(s.Options.Get(link.ClusterDirs)))
	if dirs > 1 && s.Options.Get(link.ClusterSource) == link.FromScenario && b.View != Cluster && b.View != Metadata {
		b.ignored = append(b.ignored, fmt.Sprintf("%d log directories per broker", dirs))
		b.Warnings = append(b.Warnings, "a broker's log directories count as one disk; one of them can fill up earlier")
	}
}
