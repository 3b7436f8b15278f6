package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

func TestACommentSaysWhichFixesDeleteRecords(t *testing.T) {
	t.Parallel()
	deleting := map[bool]int{}
	for seed := range uint64(testsize.Pick(2, 6)) {
		r := rand.New(rand.NewPCG(seed, 5))
		today := fmt.Sprintf("brokers=6 disk=4TB disk.used=%d%% disk.growth=%dGB/day", 60+r.IntN(8), 1+r.IntN(2))
		args := slices.Concat([]string{"compare", ordersAndClicks(t, 8+r.IntN(2), 4), "--before", ordersAndClicks(t, 6, 4)}, strings.Fields(today))
		_, comment, _ := runIn(t, append(slices.Clip(args), "--format", "md")...)
		for _, fix := range judge(t, args...).Brief.Fixes {
			_, line, isShown := strings.Cut(comment, "- Fix: `"+strings.Join(fix.Settings, " ")+"`")
			require.True(t, isShown, "%v\n%s", fix.Settings, comment)
			line, _, _ = strings.Cut(line, "\n")
			assert.Equal(t, fix.DeletesRecords, strings.Contains(line, "deletes records"), "%v%s", fix.Settings, line)
			deleting[fix.DeletesRecords]++
		}
	}
	assert.Len(t, deleting, 2, "the draws have fixes of both kinds")
}
