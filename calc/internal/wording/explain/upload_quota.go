package explain

import (
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// OverQuota is a broker that leads more tiered throughput than it may upload.
type OverQuota struct {
	Led, Allowed units.ByteRate
	Lasting      bool // otherwise it does so only at times, after a failure, or with an assumed number of brokers
}

// Phrase returns words such as "uploads fall behind, so the disks fill up: a broker leads 4 MB/s, but its upload quota allows 1 MB/s".
func (o OverQuota) Phrase(w brief.Words) brief.Phrase {
	if o.Lasting {
		return w.Say("uploads fall behind, so the disks fill up: a broker leads %s, but its upload quota allows %s", o.Led, o.Allowed)
	}
	return w.Say("a broker can lead %s of tiered topics, but %s allows it to upload %s. The figures leave out the segments that then wait on its disk",
		o.Led, upload.QuotaKey, o.Allowed)
}

// SharedQuota is the cause of [OverQuota].
type SharedQuota struct{}

// Phrase implements [brief.Part].
func (SharedQuota) Phrase(w brief.Words) brief.Phrase {
	return w.Say("all partitions that a broker leads share %s. Kafka deletes no local segment before it is uploaded", upload.QuotaKey)
}

// MayFallBehind continues a headline whose figures assume that uploads keep up.
type MayFallBehind struct{}

// Phrase implements [brief.Part].
func (MayFallBehind) Phrase(w brief.Words) brief.Phrase { return w.Say("but uploads can fall behind") }

// UploadsKeepUp is the effect of a higher quota.
const UploadsKeepUp = "the quota no longer delays uploads"
