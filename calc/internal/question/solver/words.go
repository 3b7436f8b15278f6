package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// words writes the values of a problem in its units.
type words struct{ problem *problem.Problem }

func (w words) size(b units.Bytes) string { return w.problem.Units().Size(b) }

func (w words) diskSize(b units.Bytes) string { return format.Disk(w.problem.Units(), b) }

// sizeUp formats a disk to buy.
func (w words) sizeUp(b units.Bytes) string { return w.problem.Units().Size(w.problem.Units().Up(b)) }

// diskText formats a disk to buy, in the unit in which the service sells it.
func (w words) diskText(disk units.Bytes) string {
	if w.problem.Service().Limits.DiskStep == units.GiB {
		return fmt.Sprintf("%s GiB", textfmt.Digits(intmath.MulDivUp(int64(disk), 1, int64(units.GiB)), ","))
	}
	if !w.problem.DiskIsOpen() { // the user's own disk is not rounded up
		return w.diskSize(disk)
	}
	return w.sizeUp(disk)
}

// storageText formats the storage of an instance, rounded up.
func (w words) storageText(size units.Bytes) string {
	units := unitsOnSale(w.problem.Service().Limits, w.problem.Units())
	return units.Size(units.Up(size))
}

// totalStorage returns the value of the option storage that gives each broker the disk of an attempt.
func (w words) totalStorage(a *search.Attempt) string {
	return w.problem.Scenario().Offer().StorageOnSale(a.BoughtDisk(), int64(a.Brokers), w.problem.Units())
}

// totalSize returns the size that [words.totalStorage] stands for. ok is false if it is too large to be a setting.
func (w words) totalSize(a *search.Attempt) (total units.Bytes, ok bool) {
	total, err := units.ParseBytes(w.totalStorage(a))
	return total, err == nil
}

// totalToOrder is [words.totalStorage] for a headline.
func (w words) totalToOrder(a *search.Attempt) string {
	total, ok := w.totalSize(a)
	if !ok || !a.Fits {
		return w.figure(a)
	}
	units := format.UnitsOf(total, w.problem.Units()) // those of the steps, if it has any
	return units.Size(units.Up(total))
}

// unitsOnSale returns the units of the fixed sizes that a service sells, or else the usual ones.
func unitsOnSale(limits provider.Limits, usual format.Units) format.Units {
	if len(limits.Sizes) > 0 && limits.Sizes[0]%units.GiB != 0 {
		return format.Decimal
	}
	return usual
}

// rateText formats a throughput per second, or per day if only that is a round figure.
func (w words) rateText(rate units.Rate) string {
	daily := units.Bytes(measured.Over(units.Bytes(rate.Amount()), rate.Per()))
	if !rate.Records() && isDailyVolume(w.problem.Units(), daily) {
		return w.size(daily) + "/d"
	}
	if w.problem.Units() == format.Binary {
		return rate.String()
	}
	return rate.Decimal()
}

// longestTopicName is the length at which a headline clips the name of a topic.
const longestTopicName = 60

// topicList is [cluster.TopicList] for topics that may include the remainder of disk.used, which has no name.
func (w words) topicList(names []string) string {
	switch others := slices.DeleteFunc(slices.Clone(names), w.problem.Input().IsDiskUsage); len(others) {
	case len(names):
		return cluster.TopicList(names)
	case 0:
		return "the existing data"
	default:
		return fmt.Sprintf("the existing data and %s", cluster.TopicList(others))
	}
}

// variedNames names the topics that a solved retention applies to, or returns "" if that is all.
func (w words) variedNames() string {
	p := w.problem
	if len(p.Varied()) == len(p.Topics().Topics) {
		return ""
	}
	return w.topicList(p.NamesAt(p.Varied()))
}

// answer returns the solved value of an attempt that fits, for a sentence.
func (w words) answer(a *search.Attempt) string { return w.unknown().answer(a) }

// figure returns only the solved value of an attempt.
func (w words) figure(a *search.Attempt) string {
	switch {
	case a.Fits:
		return w.unknown().figure(a)
	case a.CutShort && w.problem.BrokersAreOpen():
		return fmt.Sprintf("over %s brokers", textfmt.Number(a.Brokers))
	}
	return "nothing fits"
}
