package collect

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const readingCount = 3

// takeReadings reads the sizes and the offsets of all partitions several times.
func (s *scan) takeReadings(ctx context.Context) error {
	var next time.Time
	for i := range readingCount {
		sleep(ctx, time.Until(next))
		next = time.Now().Add(s.interval)
		s.eachBroker(ctx, fmt.Sprintf("reading sizes and offsets (%d of %d)", i+1, readingCount), maxBusyBrokers, s.takeReading)
		if len(s.topics) == 0 && s.hasGap(gapLogDirs, denied) {
			return &Error{StepRights, "the user may describe neither the cluster nor any topic. It needs the operations " +
				"Describe and DescribeConfigs on both; https://partsize.github.io/partsize/docs/scan.html has the commands. Check allow.everyone.if.no.acl.found first: " +
				"if it is true, as on Amazon MSK by default, a new ACL on all topics or on the cluster locks out other clients"}
		}
		s.refreshLeaders(ctx)
	}
	for _, t := range s.topics {
		for _, p := range t.byID {
			if p.readingError != nil && len(p.Readings) < 2 {
				s.gapFor(gapOffsets, p.readingError).topic(t)
			}
		}
	}
	return nil
}

// takeReading reads a broker's sizes and offsets. The size and the end offset are read back to back, because their
// growth is compared. The last stable offset is read first, so that it never exceeds the end offset.
func (s *scan) takeReading(ctx context.Context, b *broker) {
	var stable map[*partition]record
	if b.conn.supports(kmsg.ListOffsets, 2) {
		stable = s.listOffsets(ctx, b, gapOffsets, readCommitted, queriesFor(b.led, latest))
	}
	sized := s.readLogDirs(ctx, b)
	ends := s.listOffsets(ctx, b, gapOffsets, readUncommitted, queriesFor(b.led, latest))
	at := s.now()
	starts := s.listOffsets(ctx, b, gapOffsets, readUncommitted, queriesFor(b.led, earliest))
	for p, end := range ends {
		if end.offset == none {
			continue
		}
		r := reading{at: at, start: offsetIn(starts, p), end: end.offset, stable: offsetIn(stable, p), bytes: none}
		if i := slices.IndexFunc(p.Logs, func(l log) bool { return l.Broker == b.ID && !l.Future }); sized && i >= 0 {
			r.bytes = p.Logs[i].Bytes
		}
		p.Readings = append(p.Readings, r)
	}
}

func offsetIn(answers map[*partition]record, p *partition) int64 {
	if answer, ok := answers[p]; ok {
		return answer.offset
	}
	return none
}

// readLogDirs replaces a broker's log directories and logs, and reports whether it succeeded.
func (s *scan) readLogDirs(ctx context.Context, b *broker) bool {
	if b.noSizes {
		return false
	}
	response, err := request[*kmsg.DescribeLogDirsResponse](ctx, s, b, kmsg.NewPtrDescribeLogDirsRequest())
	err = cmp.Or(err, kerr.ErrorForCode(valueOf(response).ErrorCode))
	if err == nil && len(response.Dirs) == 0 {
		if err = kerr.UnsupportedVersion; response.Version < 3 { // these versions have no error code
			err = kerr.ClusterAuthorizationFailed
		}
	}
	if err != nil {
		if b.noSizes = true; b.LogDirs == nil { // otherwise the sizes of an earlier reading remain
			s.gapFor(gapLogDirs, err).broker(b)
		}
		return false
	}
	for _, p := range b.stored {
		p.Logs = slices.DeleteFunc(p.Logs, func(l log) bool { return l.Broker == b.ID })
	}
	first := b.LogDirs == nil
	b.LogDirs, b.stored = nil, nil
	// Redpanda lists its object storage as a log directory.
	response.Dirs = slices.DeleteFunc(response.Dirs, func(d kmsg.DescribeLogDirsResponseDir) bool { return strings.HasPrefix(d.Dir, "remote://") })
	slices.SortFunc(response.Dirs, func(a, b kmsg.DescribeLogDirsResponseDir) int { return strings.Compare(a.Dir, b.Dir) })
	for i := range response.Dirs {
		s.addLogDir(b, &response.Dirs[i])
		s.addLogs(b, i, response.Dirs[i].Topics, first)
	}
	return true
}

func (s *scan) addLogDir(b *broker, described *kmsg.DescribeLogDirsResponseDir) {
	dir := logDir{Path: described.Dir, Cordoned: described.IsCordoned}
	switch {
	case described.ErrorCode != 0:
		dir.Error = kerr.TypedErrorForCode(described.ErrorCode).Message
	case described.TotalBytes > 0 && described.UsableBytes >= 0:
		dir.Total, dir.Usable = new(described.TotalBytes), new(described.UsableBytes)
	default:
		s.gap(gapCapacity, unsupported, "the broker does not report the size of its volumes; Kafka does so since 3.3").broker(b)
	}
	b.LogDirs = append(b.LogDirs, dir)
}

// addLogs adds the logs of a directory. A topic that the metadata omits is hidden if the first reading has it, and was
// created during the scan otherwise.
func (s *scan) addLogs(b *broker, dir int, topics []kmsg.DescribeLogDirsResponseDirTopic, first bool) {
	for _, described := range topics {
		t := s.topics[described.Topic]
		if t == nil {
			if !first || len(described.Partitions) == 0 {
				continue
			}
			t = s.topic(described.Topic)
			t.Hidden = true
			s.gapFor(gapTopics, kerr.TopicAuthorizationFailed).topic(t)
		}
		for _, replica := range described.Partitions {
			p := t.partition(replica.Partition)
			p.Logs = append(p.Logs, log{b.ID, dir, max(replica.Size, 0), replica.IsFuture, max(replica.OffsetLag, 0)})
			b.stored = append(b.stored, p)
			if t.Hidden && !replica.IsFuture && cmp.Or(p.sizedBy, b) == b { // its offsets cannot be read
				p.sizedBy, p.Sizes = b, append(p.Sizes, [2]int64{s.now(), max(replica.Size, 0)})
			}
		}
	}
}
