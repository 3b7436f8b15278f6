package provider

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// This file has released functions that Partsize itself no longer calls.

// Parse reads an instance and one topic from text such as "retention.bytes=50GiB partitions=36 storage=2TB". The
// prefix "was:" marks a value before a change. The error joins one [*calc.FieldError] per problem, and the request
// contains all valid values.
//
// topic.count=N replaces the topic with N topics, to which the settings after it apply.
//
// Deprecated: Use answer.Load and answer.Service.
func Parse(s *Service, text string) (Request, error) {
	r := Request{Service: s}
	var all []error
	for pair := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(pair, "=")
		n, err := strconv.Atoi(value)
		isCount := err == nil && n >= 1 && n <= MaxTopics
		if key == "topic.count" && isCount {
			// topic.count is no setting. With an invalid count it is passed to Set, which reports it as an unknown key.
			r.Topics = make([]Topic, n)
			for i := range r.Topics {
				r.Topics[i].Name = "topic-" + strconv.Itoa(i+1)
			}
			continue
		}
		if err := r.Set(key, value); err != nil {
			all = append(all, err)
		}
	}
	for _, p := range r.Problems() {
		all = append(all, p)
	}
	if err := r.Measure(); err != nil {
		all = append(all, err)
	}
	return r, errors.Join(all...)
}

// OfAnswer returns a request for the topic of a simulation. in is the scenario's input, and s may be nil. Set options
// with [Request.Set].
//
// Deprecated: Use answer.Load and answer.Service.
func OfAnswer(s *Service, in calc.Input, a *calc.Answer) Request {
	t := Topic{Config: in}
	t.Follow(a)
	return Request{Service: s, Topics: []Topic{t}}
}

// TopicLine formats a topic for [ParseTopics].
func TopicLine(t *Topic) string {
	line := t.Name
	if t.Partitions > 0 {
		line += " " + strconv.FormatInt(t.Partitions, 10)
	}
	for key, value := range t.Config.Changed() {
		// The partition count is already written. ParseTopics splits at spaces and semicolons, so it could not read a pair that has one.
		if key != "partitions" && !strings.ContainsAny(key+value, " \t\n;") {
			line += " " + key + "=" + value
		}
	}
	return line
}

// TieredUse estimates the storage of tiered topics: on all disks together, and in remote storage, which has one copy.
// It uses the retention limits and the average throughput, and assumes that each rolled segment is uploaded
// immediately. Data written between retention checks is excluded.
type TieredUse struct{ Local, Remote calc.Range[calc.Bytes] }

// TieredUseOf estimates the storage of the request's tiered topics. ok is false if there are none, or if one has
// neither a size limit nor a time limit with known traffic.
func TieredUseOf(r Request) (u TieredUse, ok bool) {
	for i := range r.Topics {
		t := &r.Topics[i]
		if !r.tiered(t) {
			continue
		}
		segment, _ := r.number(t, "segment.bytes")
		// segment.ms can roll a segment before it is full.
		if closes, known := r.closes(t); known {
			segment = min(segment, intmath.MulDivUp(int64(closes), int64(t.Traffic.Mean), 1000))
		}
		local, limited := r.kept(t, "local.retention.ms", "local.retention.bytes")
		whole, also := r.kept(t, "retention.ms", "retention.bytes")
		if !limited || !also {
			return TieredUse{}, false // nothing is known to limit this topic, and a sum without it would be too low
		}
		ok = true
		all := intmath.Mul(t.partitions(), r.replicas(t))
		// Every replica has the local retention, plus up to one segment. Remote storage has one copy, without the active segment.
		u.Local.Low = calc.Bytes(intmath.Add(int64(u.Local.Low), intmath.Mul(local, all)))
		u.Local.High = calc.Bytes(intmath.Add(int64(u.Local.High), intmath.Mul(intmath.Add(local, segment), all)))
		u.Remote.Low = calc.Bytes(intmath.Add(int64(u.Remote.Low), intmath.Mul(max(whole-segment, 0), t.partitions())))
		u.Remote.High = calc.Bytes(intmath.Add(int64(u.Remote.High), intmath.Mul(whole, t.partitions())))
	}
	return u, ok
}

// kept returns the bytes per partition that the stricter of two limits retains.
func (r *Request) kept(t *Topic, byTime, bySize string) (int64, bool) {
	n := int64(math.MaxInt64)
	if ms, ok := r.number(t, byTime); ok && ms >= 0 && t.Traffic != nil {
		n = intmath.MulDivUp(ms, int64(t.Traffic.Mean), 1000)
	}
	if b, ok := r.number(t, bySize); ok && b >= 0 {
		n = min(n, b)
	}
	return n, n < math.MaxInt64
}
