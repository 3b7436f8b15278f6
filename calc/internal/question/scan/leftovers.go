package scan

import (
	"fmt"

	"github.com/partsize/partsize/calc/units"
)

// LeftoversText names the files beside a log directory's records that hold none, for the legend of its bar: those that Kafka has
// deleted, which count for their topics, and those that are not Kafka's. It returns "" if no listing shows a noticeable size.
func (r *Result) LeftoversText(d *LogDir) string {
	if d.dir == nil {
		return ""
	}
	m, v := r.model, d.dir.volume
	noticeable := max(v.used()/100, units.MiB)
	var deleted units.Bytes
	for _, replica := range d.dir.replicas {
		deleted = sum(deleted, replica.DeletedBytes)
	}
	var ofKafka, foreign string
	if deleted >= noticeable {
		ofKafka = fmt.Sprintf("The topics include %s of .deleted files.", m.units.Size(deleted))
	}
	if entries := largeAmong(m.otherFiles(v).movable); sizeOf(entries) >= noticeable {
		foreign = fmt.Sprintf("Not Kafka's files: %s.", m.largestEntries(entries))
	}
	return sentences(ofKafka, foreign)
}
