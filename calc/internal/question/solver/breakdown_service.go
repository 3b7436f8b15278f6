package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/provider"
)

// This file has the sums for services that sell the storage of a whole instance.

// ReservationLines returns what a service reserves for a partition of the request's only topic, and for all topics.
func ReservationLines(r provider.Request, account *provider.Account, units format.Units) []Line {
	return append(partitionLines(r, units), storageLines(account, r.Limits(), units)...)
}

// instanceLines leads from the topics to the storage of a solution.
func (s *solver) instanceLines(r *Solution, a *attempt, topics int) []Line {
	if account, reserves := provider.NewAccount(*r.request); reserves {
		account.Known = account.Known && s.target != Disk
		return storageLines(&account, s.service.Limits, s.units)
	}
	c, storage := s.sum(r, a), s.units.Up(*r.StorageBytes)
	sum := &format.Sum{Unit: s.units.UnitFor(storage)}
	lines := s.topicLines(c, sum, topics)
	lines = append(lines, s.loadLines(c, sum)...)
	if growth := c.additions["growth"]; growth != 0 {
		lines = append(lines, termLine(sum, "Growth", fmt.Sprintf("within %s", format.Duration(a.workload.Horizon)), growth))
	}
	if overhead := c.additions["stated_overhead"]; overhead != 0 {
		lines = append(lines, termLine(sum, "Overhead", "the share that you specified", overhead))
	}
	used, _ := r.request.DiskUsage() // every topic has been simulated
	lines = append(lines, termLine(sum, "Cleanup", "the service deletes data by its own rules", used.Used-sum.Bytes))
	lines = append(lines, termLine(sum, "Headroom", "for the limits and sizes of the service", storage-sum.Bytes))
	return append(lines, Line{"disk", "=", "Storage needed", "", sum.String(), storage})
}

// runningSum writes lines that add up as printed.
type runningSum struct {
	format.Sum
	lines []Line
}

func (s *runningSum) add(kind, label, note string, b calc.Bytes) {
	line := Line{Kind: kind, Label: label, Note: note, Bytes: b}
	if s.Bytes > 0 {
		line.Sign = "+"
	}
	if kind == "topic" {
		line.Value = s.AddResult(b, b)
	} else {
		line.Value = s.Add(b)
	}
	s.lines = append(s.lines, line)
}

func (s *runningSum) conclude(kind, label, note string) {
	s.lines = append(s.lines, Line{Kind: kind, Sign: "=", Label: label, Note: note, Value: s.String(), Bytes: s.Bytes})
}

// partitionLines explains the reservation for a partition of the request's only topic.
func partitionLines(r provider.Request, units format.Units) []Line {
	account, _ := provider.NewAccount(r)
	topic := account.Topics[0]
	sum := runningSum{Sum: format.Sum{Unit: units.UnitFor(topic.Each)}, lines: []Line{{Kind: "head", Label: "One partition"}}}
	if topic.Topic != "" {
		sum.lines[0].Label = fmt.Sprintf("One partition of %s", topic.Topic)
	}
	for _, term := range topic.Terms {
		switch term.Keys[0] {
		case "retention.bytes":
			sum.add("topic", "Retention size", "", term.Bytes)
		case "segment.bytes":
			sum.add("topic", "One segment", term.Bytes.String(), term.Bytes)
		case "segment.index.bytes":
			file, _ := calc.ParseBytes(r.Input(0).Get("segment.index.bytes"))
			pair := max(2*file, 1)
			sum.add("topic", "Indexes", fmt.Sprintf("%s × %s", textfmt.Count(int(term.Bytes/pair), "segment", "segments"), pair), term.Bytes)
		default:
			sum.add("topic", "Reserved", term.Formula, term.Bytes)
		}
	}
	sum.conclude("subtotal", "Reserved per partition", "replicas do not count")
	return sum.lines
}

// storageLines leads from the reservations to the storage to order.
func storageLines(account *provider.Account, limits provider.Limits, units format.Units) []Line {
	const mostTopics = 6
	needed := account.Needed()
	onSale := unitsOnSale(limits, units)
	sum := runningSum{Sum: format.Sum{Unit: onSale.UnitFor(needed)}, lines: []Line{{Kind: "head", Label: "Partitions × reservation"}}}
	topics := account.Topics
	if len(topics) > mostTopics {
		topics = slices.SortedStableFunc(slices.Values(topics), func(a, b provider.Reserved) int { return cmp.Compare(b.Total, a.Total) })[:mostTopics-1]
	}
	for _, t := range topics {
		each := (&format.Product{Unit: sum.Unit, Bytes: t.Total}).Size(units, int64(t.Each), 1)
		sum.add("topic", t.Topic, fmt.Sprintf("%s × %s reserved", textfmt.Count(t.Partitions, "partition", "partitions"), each), t.Total)
	}
	if rest := len(account.Topics) - len(topics); rest > 0 {
		sum.add("topic", fmt.Sprintf("%d other topics", rest), "", account.Reserved-sum.Bytes)
	}
	sum.conclude("subtotal", "Reserved", "")
	sum.add("term", "Headroom", fmt.Sprintf("to stay within %s", format.Share(account.Reserved, needed)), needed-account.Reserved)
	offered, ok := limits.Purchasable(needed)
	if ok && len(limits.Sizes) > 0 {
		sum.add("term", "Unused", fmt.Sprintf("the next available size is %s", onSale.Size(offered)), offered-needed)
	}
	note := ""
	if !ok {
		note = "more than the service offers"
	} else if account.Known {
		note = fmt.Sprintf("the instance has %s", onSale.Size(account.Storage))
	}
	sum.conclude("disk", "Storage needed", note)
	return sum.lines
}
