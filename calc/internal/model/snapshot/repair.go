package snapshot

import (
	"slices"
	"strings"
)

// This file corrects the answers of systems that only speak Kafka's protocol.

// remoteScheme begins the name under which Redpanda lists its object storage as a log directory.
const remoteScheme = "remote://"

// dropRemoteDirs removes the log directories that are no disks, with their logs.
func (s *Snapshot) dropRemoteDirs() {
	isRemote := func(d LogDir) bool { return strings.HasPrefix(d.Path, remoteScheme) }
	indexes := map[int32][]int32{} // the new index of each directory, or None
	for i := range s.Brokers {
		b, next := &s.Brokers[i], int32(0)
		if !slices.ContainsFunc(b.LogDirs, isRemote) {
			continue
		}
		for _, d := range b.LogDirs {
			if indexes[b.ID] = append(indexes[b.ID], next); isRemote(d) {
				indexes[b.ID][len(indexes[b.ID])-1] = None
			} else {
				next++
			}
		}
		b.LogDirs = slices.DeleteFunc(b.LogDirs, isRemote)
	}
	for i := 0; i < len(s.Topics) && len(indexes) > 0; i++ {
		for k := range s.Topics[i].Partitions {
			p := &s.Topics[i].Partitions[k]
			kept := p.Logs[:0]
			for _, l := range p.Logs {
				if moved := indexes[l.Broker]; 0 <= l.Dir && int(l.Dir) < len(moved) {
					if l.Dir = moved[l.Dir]; l.Dir == None {
						continue
					}
				}
				kept = append(kept, l)
			}
			p.Logs = kept
		}
	}
}

// dropEmptyAnswers removes the log directories of the brokers that lead partitions with records, but list no log. Redpanda
// answers so without the Describe right.
func (s *Snapshot) dropEmptyAnswers() {
	leads, lists := map[int32]bool{}, map[int32]bool{}
	for _, t := range s.Topics {
		for _, p := range t.Partitions {
			if n := len(p.Readings); p.Leader != nil && n > 0 && p.Readings[n-1].End > max(p.Readings[n-1].Start, 0) {
				leads[*p.Leader] = true
			}
			for _, l := range p.Logs {
				lists[l.Broker] = true
			}
		}
	}
	g := Gap{What: GapLogDirs, Reason: Denied, Detail: "the broker lists no replica, although it leads partitions; check the Describe right on the cluster"}
	for i := range s.Brokers {
		b := &s.Brokers[i]
		if leads[b.ID] && !lists[b.ID] && len(b.LogDirs) > 0 && !slices.ContainsFunc(b.LogDirs, func(d LogDir) bool { return d.Error != "" }) {
			b.LogDirs, g.Brokers = nil, append(g.Brokers, b.ID)
		}
	}
	if g.Brokers != nil {
		s.Gaps = append(s.Gaps, g)
	}
}
