package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
)

// A broker config that is pasted into the page says nothing about the tiered topics.
func TestMetadataOfALinkWithoutTopics(t *testing.T) {
	const brokers = "remote.log.storage.system.enable=true rlmm.config.remote.log.metadata.topic.retention.ms=14d "
	for _, c := range []struct {
		settings, status string
		advised          calc.Millis
	}{
		{"", "unknown", calc.Unlimited},
		{"log.retention.hours=72", "unknown", calc.Unlimited},
		{"log.retention.hours=720", "fails", calc.Unlimited},
		{"retention.ms=10d", "ok", 12 * calc.Day},
		{"remote.storage.enable=true", "ok", 9 * calc.Day},
	} {
		a := ask(t, answer.LoadLink(pairs(brokers+c.settings), nil, nil), answer.Metadata{})
		assert.Equal(t, c.status, a.Brief().Status, c.settings)
		assert.Equal(t, c.advised, a.Detail.(*calc.MetadataFinding).Least.Advised, c.settings)
	}
}
