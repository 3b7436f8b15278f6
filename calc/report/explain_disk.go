package report

import (
	"strings"

	"github.com/partsize/partsize/calc"
)

// diskSize formats b in the units in which the disk size was most likely written: decimal for 2TB, binary for 2TiB.
func diskSize(u *calc.DiskUse, b calc.Bytes) string {
	if decimalDisk(u) {
		return strings.ReplaceAll(b.Decimal(), " ", space)
	}
	return SizeText(b)
}

func decimalDisk(u *calc.DiskUse) bool {
	return u != nil && u.Size%1_000_000 == 0 && u.Size%calc.MiB != 0
}

// alsoDecimal returns " (5.47 TB)" if the disk size is decimal, so that b can be compared with it, and "" otherwise.
func alsoDecimal(u *calc.DiskUse, b calc.Bytes) string {
	if !decimalDisk(u) {
		return ""
	}
	return " (" + diskSize(u, b) + ")"
}

// percentText formats part/whole as a whole percentage. Only a full whole shows as 100 %.
func percentText(part, whole calc.Bytes) string {
	percent := int64(min(float64(part)/float64(max(whole, 1))*100+0.5, 1e15))
	switch {
	case part < whole:
		percent = min(percent, 99)
	case part > whole:
		percent = max(percent, 101)
	}
	if percent == 0 && part > 0 {
		return "<" + space + "1" + space + "%"
	}
	return Number(percent) + space + "%"
}

// brokerAndDisk states the usage of the fullest broker, and whether its disk fills up.
func (w *Words) brokerAndDisk(a *calc.Answer) {
	u := a.Disk
	if n, given := a.Scenario.Brokers(); given && n > 1 {
		w.say(" The fullest of " + Number(n) + " brokers has " + count(a.Scenario.ReplicasPerDisk(), "replica", "replicas") + " and needs ")
		w.figure(diskSize(u, BrokerPeak(a)))
		if a.Scenario.Skewed() {
			w.say(" if the hottest partitions share a broker")
		}
		w.say(".")
		w.unevenPlacement(a)
	}
	if u == nil {
		return
	}
	w.say(" The ")
	*w = append(*w, Word{Text: diskSize(u, u.Size), Key: "disk"})
	w.say(" disk")
	w.diskVerdict(a)
	if u.Full.At == calc.Never {
		w.assuming(Assumptions(a))
	}
	w.say(".")
	if !a.Scenario.SparseFiles() {
		w.say(" Preallocated files count at their full length.")
	}
}

// unevenPlacement says so if Kafka can put more replicas on a broker than the even spread that the figures assume.
func (w *Words) unevenPlacement(a *calc.Answer) {
	s := a.Scenario
	if brokers, given := s.Brokers(); given {
		if most := calc.MostReplicasPerBroker(s.Partitions(), s.ReplicationFactor(), brokers); most > s.ReplicasPerDisk() {
			w.say(" This assumes an even spread; Kafka's placement can put up to " + Number(most) + " replicas on one broker.")
		}
	}
}

// diskVerdict continues a sentence whose subject is the disk.
func (w *Words) diskVerdict(a *calc.Answer) {
	u := a.Disk
	switch {
	case u.Full.At != calc.Never:
		w.say(" is ")
		w.figure(fullAfter(u))
		if u.Before && u.Full.At > 0 && !finalConfig(a).Compact {
			w.say(", before any segment is deleted")
		}
	case keepsGrowing(a):
		w.say(" is " + percentText(u.Most.Bytes, u.Size) + " used after " + Span(a.Timeline.Until()) + " and still filling")
	default:
		w.say(" is ")
		w.figure("not full")
		w.say(" (" + percentText(u.Most.Bytes, u.Size) + " at the peak)")
	}
}

// assuming continues a sentence with the assumptions that it rests on.
func (w *Words) assuming(assumed []calc.Assumption) {
	settings := assumedSettings(assumed)
	for i, setting := range settings {
		switch i {
		case 0:
			w.say(", assuming ")
		case len(settings) - 1:
			w.say(" and ")
		default:
			w.say(", ")
		}
		w.key(setting)
	}
}

// FullDisk returns a short label such as "disk full after 3 d", or "" if the disk does not fill up.
func FullDisk(a *calc.Answer) string {
	if a.Disk == nil || a.Disk.Full.At == calc.Never {
		return ""
	}
	return "disk " + fullAfter(a.Disk)
}

func fullAfter(u *calc.DiskUse) string {
	if u.Full.At == 0 {
		return "full from the start"
	}
	return "full after " + Span(u.Full.At)
}

// reserveOf returns the space that should stay free on a disk: a tenth of it, or the index files that the broker
// preallocates on startup if those are larger.
//
// Kafka: LogLoader.load, AbstractIndex.resize.
func reserveOf(a *calc.Answer) calc.Bytes {
	u := a.Disk
	return min(max(u.Size/10, Times(2*a.Scenario.Log().SegmentIndexBytes, u.Replicas)), u.Size)
}

// WithTwice states whether the disk fills up at twice the throughput. It returns nil if there is no disk or the
// simulation would take too long. run simulates a scenario, or returns false to cancel.
func WithTwice(in calc.Input, run func(calc.Scenario) (calc.Answer, bool)) (w Words) {
	scenario, err := calc.NewScenario(in.Doubled())
	if err != nil || scenario.EventBound() > maxTrialEvents {
		return nil
	}
	a, ok := run(scenario)
	if !ok || a.Disk == nil || a.Timeline.Err() != nil {
		return nil
	}
	w.say("At twice the throughput, the disk")
	w.diskVerdict(&a)
	w.say(".")
	return w
}

// doubledAnswer simulates a scenario with a disk at twice the throughput. It returns nil if that is not possible.
func doubledAnswer(a *calc.Answer) *calc.Answer {
	s, err := calc.NewScenario(a.Scenario.Input().Doubled())
	if err != nil {
		return nil
	}
	if doubled := calc.Run(s); doubled.Disk != nil && doubled.Timeline.Err() == nil {
		return &doubled
	}
	return nil
}
