package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// solvedBrokers is the fewest brokers.
type solvedBrokers struct {
	problem *problem.Problem
	words   words
}

// heavyWrites is a throughput per broker at which its network or its volumes may limit it before the disk space does.
const heavyWrites units.ByteRate = 50_000_000

func (solvedBrokers) figure(a *search.Attempt) string {
	return textfmt.Count(a.Brokers, "broker", "brokers")
}

func (u solvedBrokers) answer(a *search.Attempt) string {
	if a.Load().Rate < heavyWrites {
		return u.figure(a)
	}
	return brief.Words{Units: u.problem.Units()}.Join(", ", brief.Text(u.figure(a)), brief.Writes(a.Load())).String()
}

func (solvedBrokers) settings(a *search.Attempt) conf.Edits {
	return conf.Edits{conf.Brokers.To(int64(a.Brokers))}
}

func (solvedBrokers) state(_ *describer, r *Solution, a *search.Attempt) {
	r.headline.value = brief.Solved{Sought: brief.BrokerCount, Count: a.Brokers}
}

func (solvedBrokers) addFindings(dr *drafter, d *brief.Draft) {
	addBrokersAfterUploads(dr, d)
	d.Footnote = luckNote(dr.attempt)
	d.Say(brief.Detail, brief.OnlyDiskSized) // a broker count can be mistaken for a full sizing, which also covers the network and the CPU
}

// addBrokersAfterUploads names the fewer brokers that a change to tiered storage needs later. The solved count must still hold today's records.
func addBrokersAfterUploads(dr *drafter, d *brief.Draft) {
	a := dr.leading()
	delta := cluster.DeltaOf(a.Topics)
	if !a.Fits || delta == nil || !slices.ContainsFunc(delta.Topics(), cluster.TopicChange.StartsTiering) {
		return
	}
	fewer, err := search.Solve(dr.problem, dr.progress, search.Limits{OnlySettled: true})
	if err == nil && fewer.Fits && fewer.Brokers < a.Brokers {
		d.Add(brief.Entry{Rank: brief.Risk, Says: brief.BrokersAfterUploads(fewer.Brokers)})
	}
}

func (solvedBrokers) sought() brief.Sought { return brief.BrokerCount }

func (solvedBrokers) withdraw(r *Result) { r.Brokers = nil }

func (u solvedBrokers) explainMisfit(r *Solution, a *search.Attempt, short shortfall) {
	largest := slices.MaxFunc(a.Workload.Profiles, func(x, y cluster.Profile) int { return cmp.Compare(x.Peak, y.Peak) }).Peak
	switch ofDir := short.limit / units.Bytes(r.LogDirs); {
	case largest > ofDir: // one replica exceeds a log directory
		if r.LogDirs > 1 {
			short.allows = fmt.Sprintf("each of the %d log directories allows %s", r.LogDirs, u.words.size(ofDir))
		}
		r.problem("disk", "one replica needs %s, but %s; more brokers do not help, because a replica is stored on one disk", u.words.size(largest), short.allows)
	case a.CutShort: // the search ended at its maximum count
		r.problem("disk", "with %d brokers the fullest one needs %s, but %s; more brokers were not tried; add partitions, or use larger disks", a.Brokers, short.peak, short.allows)
	default:
		r.problem("disk", "even with %d brokers the fullest one needs %s, but %s; add partitions, or use larger disks", a.Brokers, short.peak, short.allows)
	}
}

func (solvedBrokers) cures() []cure {
	return []cure{(*adviser).partitionPerBroker, (*adviser).largerDisk, (*adviser).shorterRetention}
}

// dependsOnLuck reports whether the answer of an attempt could differ with other random placements. A number of brokers does not
// if no placement could do with fewer, and the disks have room to spare.
func dependsOnLuck(a *search.Attempt) bool {
	if a.Problem.BrokersAreOpen() && a.Brokers == a.Problem.FewestBrokers() && a.Needs < a.Limit()/2 {
		return false
	}
	return a.Evaluate().PlacementsDiffer()
}

// luckNote says that a number of brokers is not certain, or returns "".
func luckNote(kafka *search.Attempt) string {
	if !kafka.Problem.BrokersAreOpen() || !kafka.Fits || !dependsOnLuck(kafka) {
		return ""
	}
	return fmt.Sprintf("Kafka's placement is partly random, so even %d brokers can be too few.", kafka.Brokers)
}
