package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// drawnPlan is the input of [TestCommandsLeadWithOneResult].
type drawnPlan struct {
	words           string // the arguments of any command
	disk, retention string // two of them
	service         bool
	several         bool // topics
}

// drawPlan returns a plan whose disks may fit, be tight or overflow. Its seed selects the failure, the volumes and the service in turn.
func drawPlan(seed int) drawnPlan {
	r := rand.New(rand.NewPCG(uint64(seed), 124))
	p := drawnPlan{service: seed%3 == 2, several: r.IntN(3) == 0}
	brokers, volumes, rate, days := 3*(1+r.IntN(2)), 1, 2+r.IntN(30), 1+r.IntN(3)
	if seed%3 == 1 {
		volumes = 2 + r.IntN(2)
	}
	average := 3 * rate * days * 86 / brokers / volumes // in GB per disk
	p.disk = fmt.Sprintf("disk=%dGB", average*(80+r.IntN(170))/100)
	p.retention = fmt.Sprintf("retention=%dd", days)
	p.words = fmt.Sprintf("brokers=%d replicas=3 %s %s", brokers, p.retention, p.disk)
	if p.several {
		p.words += fmt.Sprintf(" video:throughput=%dMB/s video:partitions=%d events:throughput=200kB/s events:partitions=20", rate, 4+r.IntN(20))
	} else {
		p.words += fmt.Sprintf(" throughput=%dMB/s partitions=%d", rate, 4+r.IntN(20))
	}
	if volumes > 1 {
		p.words += fmt.Sprint(" volumes=", volumes)
	}
	if p.service {
		p.words += " --service amazon-msk"
	}
	p.words += []string{"", " survive=broker", "", " survive=rack racks=3"}[seed%4]
	return p
}

// leadingResult is what a headline says about the fullest disk. It has the share, the time until it is full, or both.
type leadingResult struct {
	share      string
	fullAfter  units.Millis
	conditions []string
}

var (
	leadingShare     = regexp.MustCompile(`peaks at (\d+ %)`)
	leadingTime      = regexp.MustCompile(`full after (\d+ [a-z]+(?: \d+ [a-z]+)?)`)
	timePart         = regexp.MustCompile(`\d+ (?:d|h|min)`)
	leadingCondition = regexp.MustCompile(`(?i)a lost (?:broker|rack)|created together|after balancing|assuming [\w.]+=\w+|for the next \d+ \w+|for \d+ years?`)
	reportHeadline   = regexp.MustCompile(`\*\*(.*?)\*\*`)
)

func resultOfHeadline(headline string) (r leadingResult) {
	if m := leadingShare.FindStringSubmatch(headline); m != nil {
		r.share = m[1]
	}
	if m := leadingTime.FindStringSubmatch(headline); m != nil {
		for _, part := range timePart.FindAllString(m[1], -1) {
			length, _ := units.ParseMillis(strings.ReplaceAll(part, " ", "")) // 0 fails the comparison
			r.fullAfter += length
		}
	}
	r.conditions = leadingCondition.FindAllString(strings.ToLower(headline), -1)
	slices.Sort(r.conditions)
	return r
}

// headlineCommands return the headline of a command for a plan, or "" if it does not take that plan.
var headlineCommands = map[string]func(*testing.T, drawnPlan) string{
	"size": func(t *testing.T, p drawnPlan) string { return briefOfLine(t, "size "+p.words).Headline },
	"check": func(t *testing.T, p drawnPlan) string {
		if !p.service {
			return ""
		}
		return briefOfLine(t, "check "+p.words).Headline
	},
	"md": func(t *testing.T, p drawnPlan) string {
		if p.several {
			return ""
		}
		return headlineOfReport(t, "export --format md "+p.words)
	},
	"cluster-md": func(t *testing.T, p drawnPlan) string {
		return headlineOfReport(t, "export --format cluster-md "+p.words)
	},
}

func headlineOfReport(t *testing.T, line string) string {
	_, report, _ := runWords(t, line)
	return reportHeadline.FindStringSubmatch(report)[1]
}

// Every command leads with the figure and the conditions of "cluster". A solved disk is sized for the same peak.
func TestCommandsLeadWithOneResult(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(4, 72) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			plan := drawPlan(seed)
			cluster := briefOfLine(t, "cluster "+plan.words)
			t.Log(plan.words, "\n", cluster.Headline)
			want := resultOfHeadline(cluster.Headline)
			fullest := slices.MaxFunc(cluster.Bars, byPeak)
			if want.fullAfter > 0 {
				want.share = fullest.Percent()
			}
			require.True(t, want.share != "" || strings.Contains(cluster.Headline, "rejects this input"))

			for name, headlineOf := range headlineCommands {
				headline := headlineOf(t, plan)
				if headline == "" {
					continue
				}
				got := resultOfHeadline(headline)
				if got.fullAfter > 0 { // a cluster knows the time only to an interval of its simulation
					assert.InDelta(t, int64(want.fullAfter), int64(got.fullAfter), float64(units.Hour), "%s: %s", name, headline)
				} else {
					assert.Equal(t, want.share, got.share, "%s: %s", name, headline)
				}
				assert.Equal(t, want.conditions, got.conditions, "%s: %s", name, headline)
			}
			checkBothSides(t, plan, fullest, want)
			solved := briefOfLine(t, "size "+strings.Replace(plan.words, plan.disk, "", 1))
			hasRoomForPeak := func(bar answer.Bar) bool {
				return max(bar.Peak-fullest.Peak, fullest.Peak-bar.Peak) < fullest.Peak/200 && bar.Peak <= bar.Size/5*4
			}
			assert.True(t, slices.ContainsFunc(solved.Bars, hasRoomForPeak) || solved.Status == answer.StatusFails, solved.Headline)
		})
	}
}

// checkBothSides compares a plan with the same topics at a retention of one hour, in both directions. The time until a disk is full
// differs from that of "cluster", because a comparison does not start empty.
func checkBothSides(t *testing.T, plan drawnPlan, fullest answer.Bar, want leadingResult) {
	barOf := func(b answer.Brief, label string) answer.Bar {
		i := slices.IndexFunc(b.Bars, func(bar answer.Bar) bool { return bar.Label == label })
		require.GreaterOrEqual(t, i, 0, "%s: %s", label, b.Headline)
		return b.Bars[i]
	}
	shortened := briefOfLine(t, "compare "+plan.words+" --with retention=1h")
	assert.InEpsilon(t, int64(fullest.Peak), int64(barOf(shortened, "Before").Peak), 0.005, shortened.Headline)

	lengthened := briefOfLine(t, "compare "+strings.Replace(plan.words, plan.retention, "retention=1h", 1)+" --with "+plan.retention)
	assert.InEpsilon(t, int64(fullest.Peak), int64(barOf(lengthened, "After").Peak), 0.005, lengthened.Headline)
	got := resultOfHeadline(lengthened.Headline)
	assert.Equal(t, want.fullAfter > 0, got.fullAfter > 0, lengthened.Headline)
	assert.Equal(t, want.conditions, got.conditions, lengthened.Headline)
}

func byPeak(a, b answer.Bar) int { return cmp.Compare(a.Peak, b.Peak) }
