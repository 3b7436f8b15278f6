package explain

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// SmallBatches is a compression ratio for batches of a few small records.
type SmallBatches struct {
	Ratio   string
	Records int64 // per batch
}

// Phrase implements [brief.Part].
func (f SmallBatches) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s=%s is unlikely, because each batch has only %s. Uncompressed, the records need more disk space",
		"compression.ratio", f.Ratio, textfmt.Count(f.Records, "small record", "small records"))
}

// Describe implements [Fault].
func (f SmallBatches) Describe(w brief.Words) Description {
	return describe("Batches are too small for the compression ratio", "compression.type", RuleAppend,
		w.Say("Kafka compresses each batch on its own. Raise %s in the producers, or use a ratio that was measured on disk", "linger.ms"))
}
