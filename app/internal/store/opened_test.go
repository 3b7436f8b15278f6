package store_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestPlanBeyondTheSizeOfALinkOpensItsLogs(t *testing.T) {
	t.Parallel()
	const prefix = "prod.eu-central.checkout.payment-events.v"
	var rows []string
	for i := range 1000 {
		rows = append(rows, fmt.Sprintf("%s%d,12,3,500kB/s,,retention.ms=3d", prefix, i))
	}
	s := store.New(nil)
	s.Open("v=1&view=sizing&topic.produce=1MB/s")
	s.Apply(view.Pair{Key: link.MoreTopics, Value: strings.Join(rows, ";")})
	plan := s.Link()
	require.Greater(t, len(plan), link.MaxSize)

	s.Open(store.PlannedLink(s.State, prefix+"999"))
	assert.Equal(t, prefix+"999", s.Text(view.NameKey))
	s.Open(plan)
	assert.True(t, plan == s.Link(), "the way back")
	assert.Empty(t, s.LinkProblems)

	other := store.New(nil)
	other.Open(plan)
	assert.NotEmpty(t, other.LinkProblems)
}
