package observe

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the sizes that Kafka has reported to collect.sh after its listing, also in a saved plan.

// laterSizes are those of one broker's replicas.
type laterSizes map[partitionName]*units.Bytes

// storedLaterSize matches the line of an extract with a topic, a partition and that size.
var storedLaterSize = regexp.MustCompile(`^later (\S+) (\d{1,9}) (\d{1,18})$`) //text:no

// read adds the size in a line of an extract, and reports whether it has one.
func (sizes laterSizes) read(line string) bool {
	m := storedLaterSize.FindStringSubmatch(line)
	if m == nil {
		return false
	}
	id, _ := strconv.ParseInt(m[2], 10, 32) // the pattern limits both numbers
	size, _ := strconv.ParseInt(m[3], 10, 64)
	sizes[partitionName{m[1], int32(id)}] = new(units.Bytes(size))
	return true
}

// setLaterSizes gives them to the replicas of a listing, which may be nil.
func (l *listing) setLaterSizes(sizes laterSizes) {
	if l == nil {
		return
	}
	for _, dir := range l.logDirs {
		for i := range dir.replicas {
			dir.replicas[i].log.LaterBytes = sizes[dir.replicas[i].partitionName]
		}
	}
}

// extractLaterSizes returns their lines for a listing, which may be nil.
func (l *listing) extractLaterSizes() (lines []byte) {
	if l == nil {
		return nil
	}
	for _, dir := range l.logDirs {
		for _, r := range dir.replicas {
			if size := r.log.LaterBytes; size != nil {
				lines = fmt.Appendf(lines, "later %s %d %d\n", r.topic, r.id, int64(*size)) //text:no
			}
		}
	}
	return lines
}
