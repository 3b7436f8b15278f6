package brief

import (
	"github.com/partsize/partsize/calc/core"
)

// CompactedMetadata is a __remote_log_metadata with cleanup.policy=compact.
type CompactedMetadata struct{}

// Phrase says what fails.
func (CompactedMetadata) Phrase(w Words) Phrase {
	return w.Say("%s is compacted, so uploads fail and the log cleaner deletes its events, which have no key", core.MetadataTopicName)
}
