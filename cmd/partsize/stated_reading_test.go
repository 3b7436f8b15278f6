package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// A plain number in disk.used is repeated as the percentage that it was read as. Only one that fits on the disk also gets the hint at a size.
func TestPlainUsedSpaceIsRepeatedAsItWasRead(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range testsize.Pick(2, 6) {
		disk, unit := 4+random.IntN(5), []string{"TB", "TiB"}[random.IntN(2)]
		small, large := fmt.Sprintf("%d.%d", 1+random.IntN(3), 1+random.IntN(9)), fmt.Sprint(40+random.IntN(30))
		for _, value := range []string{small, large} {
			for _, question := range []string{"size %s", "compare %s --with brokers=9"} {
				line := fmt.Sprintf(question, fmt.Sprintf("brokers=6 disk=%d%s disk.used=%s disk.growth=1GB/day", disk, unit, value))
				_, out, warnings := runWords(t, line)
				assert.Regexp(t, ` `+value+` % \([\d.,]+ [GT]i?B\) used today`, out, line)
				if value == small {
					assert.Contains(t, warnings, "disk.used="+value+unit, line)
				} else {
					assert.Empty(t, warnings, line)
				}
			}
		}
	}
}

// An observation has the same error, or the same date, whether it is typed or in a saved plan.
func TestObservationsAreReadAlikeInEveryForm(t *testing.T) {
	t.Parallel()
	const date = "full after 93 days"
	for _, c := range []struct{ used, growth, disks, wants string }{
		{"2.6TB", "15 GB per broker per day", "1", date},
		{"2.6TB per disk", "15 GB/day per disk", "2", date},
		{"2.6TB (size minus available)", "15GB/day (each disk)", "1", date},
		{"2.6TB (1.4TB free)", "15GB/day", "1", date},
		{"2.6TB", "30 GB/day per broker", "2", "divide it by their number"},
		{"2.6TB", "90 GB/day in total", "1", "divide a total by the number of disks"},
		{"2.6TB", "90 GB/day (all brokers)", "1", "divide a total by the number of disks"},
		{"2.6TB", "-5GB/day", "1", "cannot be negative; use 0"},
		{"2.6TB", "0.5%/day", "1", "use 20GB/day for the disk, or 13GB/day for the used space"},
		{"1.4TB (free)", "15GB/day", "1", "names the free space; use the size of the fullest disk minus its available space"},
		{"35% available", "15GB/day", "1", "names the free space"},
	} {
		plan := filepath.Join(t.TempDir(), "plan.json")
		today := fmt.Sprintf(`"format": "partsize-cluster/1", "question": "fit",
			"brokers": [{"count": 6, "size": "4TB", "log.dirs": %s}], "settings": {"disk.used": %q, "disk.growth": %q}`, c.disks, c.used, c.growth)
		require.NoError(t, os.WriteFile(plan, fmt.Appendf(nil, `{%s, "baseline": {%[1]s}}`, today), 0o600))
		for _, args := range [][]string{{plan}, {"brokers=6", "disk=4TB", "volumes=" + c.disks, "disk.used=" + c.used, "disk.growth=" + c.growth}} {
			exit, out, messages := runIn(t, append([]string{"size"}, args...)...)
			assert.Contains(t, strings.Join(strings.Fields(out+messages), " "), c.wants, args)
			assert.Equal(t, c.wants != date, exit == exitBad, "%q %v", c, args)
		}
	}
}

func TestInvalidDiskIsTheOnlyProblemBesideItsUsedSpace(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"size disk=500G brokers=3", "simulate disk=500GB brokers=x", "cluster disk.size=500 brokers=3"} {
		exit, _, messages := runIn(t, append(strings.Fields(line), "disk.used=392GB")...)
		assert.Equal(t, exitBad, exit, line)
		assert.Equal(t, 1, strings.Count(messages, "\n"), messages)
		assert.NotContains(t, messages, "disk.used", line)
	}
}
