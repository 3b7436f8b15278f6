package engine_test

import (
	"fmt"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// withMoves returns a cluster in which the first of the suggested moves are made at the start.
func withMoves(t *testing.T, fragment string, c *view.Cluster, count int) *view.Cluster {
	var steps []link.Step
	for _, row := range c.Tables[0].Rows[:count] {
		steps = append(steps, link.Step{Kind: "move", Day: "0", Args: []string{row[0].Text, row[2].Text, row[4].Text, ""}})
	}
	p := open(t, fragment)
	p.Set(link.ClusterSteps, link.FormatSteps(steps))
	moved := get(p, view.ClusterPanel)
	require.Empty(t, moved.Problems)
	return moved
}

func numbersIn(t *testing.T, pattern, text string) (numbers []int) {
	match := regexp.MustCompile(pattern).FindStringSubmatch(plain(view.Plain(text)))
	require.NotNil(t, match, text)
	for _, digits := range match[1:] {
		n, _ := strconv.Atoi(digits)
		numbers = append(numbers, n)
	}
	return numbers
}

// The advice is checked by simulating its moves.
func TestAdviceNamesTheFewestMoves(t *testing.T) {
	t.Parallel()
	for _, seed := range []int{1, 5, 13} {
		fragment := fmt.Sprintf("view=cluster&c-seed=%d", seed)
		c := get(open(t, fragment), view.ClusterPanel)
		count := numbersIn(t, `^Move (\d+) replica`, c.Fixes[0].Label)[0]
		assert.Contains(t, c.Fixes[0].Effect, "no log directory fills up")
		assert.Equal(t, c.Tables[0].ID, c.Fixes[0].Key)
		assert.NotEqual(t, "fails", withMoves(t, fragment, c, count).Status, fragment)
		assert.Equal(t, "fails", withMoves(t, fragment, c, count-1).Status, fragment)
	}
}

func TestAdviceNamesTheGain(t *testing.T) {
	t.Parallel()
	const fragment = "view=cluster&c-seed=1&c-brokers=1&c-dirs=2&c-size=2TiB&horizon=100d&c-topics=a,4,1,500KiB/s,weights%208%201%204%201,retention.ms%3D-1"
	day := func(c *view.Cluster) int { return numbersIn(t, `after (\d+) d`, plain(c.Headline))[0] }
	c := get(open(t, fragment), view.ClusterPanel)
	advice := numbersIn(t, `^Move (\d+) replicas?…gains (\d+) days`, c.Fixes[0].Label+c.Fixes[0].Effect)
	assert.InDelta(t, advice[1], day(withMoves(t, fragment, c, advice[0]))-day(c), 1)
}

func TestLateLogDirectoryKeepsTheMoves(t *testing.T) {
	t.Parallel()
	assert.Equal(t, get(open(t, "view=cluster"), view.ClusterPanel).Fixes[0].Label, get(open(t, "view=cluster&c-if=dir,10,,1,,"), view.ClusterPanel).Fixes[0].Label)
}
