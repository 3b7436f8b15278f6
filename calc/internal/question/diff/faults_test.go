package diff_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	pr "github.com/partsize/partsize/calc/internal/load/pullrequest/changetest"
)

func TestOnlyAChangedTopicHasItsFaultsNamed(t *testing.T) {
	t.Parallel()
	for change, named := range map[string]bool{
		topic(longer): true, pr.Added(topic(hour)): true, topic(hour) + pr.Added(limited): false, pr.Removed(topic(hour)) + limited: false,
	} {
		r, b := compare(t, onDisks(change).With("a:topic.produce=1kB/s"), nil) // a segment is active for 7 d
		comment := string(r.Markdown(b))
		assert.Equal(t, named, strings.Contains(comment, "segment.ms"), comment)
		assert.Equal(t, named, strings.Contains(strings.Join(b.Findings, " "), "segment.ms"), b.Findings)
	}
}
