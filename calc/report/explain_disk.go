package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/units"
)

// diskNoun names what [core.DiskUse] describes.
func diskNoun(a *core.Answer) string {
	if outcome.Placed(a).DirsInUse > 1 {
		return "log directory"
	}
	return "disk" //text:yes
}

// FullDisk returns a short label such as "disk full after 3 d", or "" if the disk does not fill up or the
// throughput is unknown.
func FullDisk(a *core.Answer) string {
	if outcome.Predicting(a).Disk == nil || a.Disk.Full.At == units.Never {
		return ""
	}
	return "disk " + fullAfter(a.Disk)
}

func fullAfter(u *core.DiskUse) string {
	if u.Full.At == 0 {
		return "full from the start"
	}
	return "full after " + format.NoBreak(format.Duration(u.Full.At))
}

// roomOf returns the most that the fullest log directory may store in normal operation.
func roomOf(a *core.Answer) units.Bytes {
	r := outcome.Placed(a)
	return remedy.Room(r.Goals, r.Worst, r.Dir.Peak)
}

// replicaShare returns how much each of the topic's replicas may use if the fullest log directory is to store total bytes.
func replicaShare(a *core.Answer, total units.Bytes) units.Bytes {
	return max(0, total-outcome.Placed(a).Dir.Others) / units.Bytes(max(1, a.Disk.Replicas))
}
