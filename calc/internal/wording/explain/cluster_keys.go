package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// KeysOfCluster is the worst case of compacted topics without a throughput.
type KeysOfCluster struct {
	Peak units.Bytes     // of all replicas
	Rate measured.PerDay // per partition, up to which that holds
}

// Phrase returns words such as "all replicas together need 102 GiB or less while writes stay below 1 MB/s per partition".
func (k KeysOfCluster) Phrase(w brief.Words) brief.Phrase {
	return w.Say("all replicas together need %s or less while writes stay below %s per partition", k.Peak, k.Rate.Text(format.Decimal))
}
