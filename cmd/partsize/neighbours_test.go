package main

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has laws that compare the statuses of similar questions. They need no expected value, and find answers that depend on a rounding.

// runningChange is a change to a cluster that is known from disk.used.
type runningChange struct {
	brokers, terabytes, days int     // of today
	used, growth             int     // in percent, and in MB per day; without a growth, the usage is steady
	size                     float64 // of the increase; about 1
	cut, lasts, startsIn     int     // in days
}

func drawRunningChange(r *rand.Rand) runningChange {
	return runningChange{
		brokers: oneOfThese(r, 3, 4, 6, 9), terabytes: oneOfThese(r, 1, 2, 4), days: oneOfThese(r, 3, 7, 14), used: 45 + r.IntN(20),
		growth: oneOfThese(r, 0, 0, 500), size: 0.6 + 0.8*r.Float64(), cut: oneOfThese(r, 1, 2), lasts: oneOfThese(r, 2, 4), startsIn: oneOfThese(r, 0, 7, 60),
	}
}

func (c runningChange) today() string {
	growth := "today=steady-state"
	if c.growth > 0 {
		growth = fmt.Sprintf("disk.growth=%dMB/day", c.growth)
	}
	return fmt.Sprintf("compare brokers=%d disk=%dTB replicas=3 retention=%dd disk.used=%d%% %s", c.brokers, c.terabytes, c.days, c.used, growth)
}

// changes returns the settings for each kind of change.
func (c runningChange) changes() []string {
	topic := fmt.Sprintf("new:throughput=%.2fMB/s new:partitions=36 new:retention=2d", float64(c.terabytes*c.brokers)*0.5*c.size)
	traffic := fmt.Sprintf("throughput=%.2fx", 1+c.size)
	sale, cut := fmt.Sprintf("%s for=%dd in=%dd", traffic, c.lasts, c.startsIn), fmt.Sprintf(" retention=%dd", c.cut)
	return []string{
		topic + " new:for=2d" + cut + " restore=5d", topic + " new:for=2d" + cut + " restore=auto", topic + " new:for=2d", topic + cut, topic,
		sale + cut + " restore=auto", sale + cut, sale, traffic + cut, fmt.Sprintf("%s brokers=%d", traffic, c.brokers+3),
		fmt.Sprintf("retention=%.0fh", float64(24*c.days)*(1+0.4*c.size)),
	}
}

func TestAHarderQuestionNeverGetsAMilderStatus(t *testing.T) {
	t.Parallel()
	const steps = 7
	kinds := len(runningChange{}.changes())
	for seed := range testsize.Pick(2, kinds+2) {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		c, rises := drawRunningChange(r), oneOfThese(r, "usage", "usage", "usage", "change", "growth")
		var easier, status string
		for range steps {
			line := c.today() + " --with " + c.changes()[seed%kinds]
			now := briefOfLine(t, line).Status
			isMilder := now == answer.StatusOK && status != answer.StatusOK || status == answer.StatusFails && now != status
			assert.False(t, easier != "" && isMilder, "%s: %s\n%s: %s", status, easier, now, line)
			switch easier, status = line, now; {
			case rises == "change":
				c.size += 0.12
			case rises == "growth" && c.growth > 0:
				c.growth += 200
			default:
				c.used += 2
			}
		}
	}
}

func TestAChangeThatFitsGainsNoConditionByADecrease(t *testing.T) {
	t.Parallel()
	const cluster = "compare brokers=6 disk=2TB replicas=3 retention=7d partitions=48 "
	changes := []string{ // 1 MB/s stores 15 % of a disk
		"disk.used=10% today=steady-state --with throughput=4MB/s", "disk.used=30% today=steady-state throughput=2MB/s --with throughput=2.4x",
		"disk.used=55% throughput=4.6MB/s --with min.insync.replicas=2", "disk.used=36% today=steady-state throughput=1MB/s --with throughput=2x",
		"disk.used=50% today=steady-state throughput=5MB/s --with throughput=1.5x", "disk.used=36% today=steady-state --with throughput=2x for=3d in=0",
	}
	for seed := range testsize.Pick(1, 3) * len(changes) {
		r := rand.New(rand.NewPCG(uint64(seed), 5))
		line := cluster + changes[seed%len(changes)]
		assert.Equal(t, answer.StatusOK, briefOfLine(t, line).Status, line)
		line += oneOfThese(r, " retention=6d", " retention=2d", " retention=5d restore=9d", " retention.bytes=40GB", " replicas=2")
		b := briefOfLine(t, line)
		assert.Equal(t, answer.StatusOK, b.Status, "%s\n%s", line, b.Headline)
	}
}
