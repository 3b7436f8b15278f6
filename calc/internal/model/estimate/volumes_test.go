package estimate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

func TestVolumes(t *testing.T) {
	type dir struct {
		broker           int32
		host, path       string
		replicas, usable units.Bytes
	}
	const G, M = units.GiB, units.MiB
	for name, c := range map[string]struct {
		dirs    []dir
		volumes int
	}{
		"two directories on one volume": {[]dir{{1, "a", "/x", 300 * G, 400 * G}, {1, "a", "/y", 290 * G, 400*G - M}}, 1},
		"two balanced disks":            {[]dir{{1, "a", "/x", 590 * G, 400 * G}, {1, "a", "/y", 590 * G, 400 * G}}, 2},
		"two new disks":                 {[]dir{{1, "a", "/x", 9 * M, 950*G - 9*M}, {1, "a", "/y", 2 * M, 950*G - 2*M}}, 2},
		"brokers on one machine":        {[]dir{{1, "a", "/x", G, 400 * G}, {2, "a", "/x", 2 * G, 400*G - 9*M}}, 1},
		"disks with little data":        {[]dir{{1, "a", "/x", 42 * M, 1000*G - 47*M}, {2, "a", "/y", 83 * M, 1000*G - 146*M}}, 2},
		"equal machines":                {[]dir{{1, "a", "/x", G, 400 * G}, {2, "b", "/x", G, 400 * G}}, 2},
		"behind one load balancer":      {[]dir{{1, "a", "/x", 500 * G, 450 * G}, {2, "a", "/x", 500 * G, 450 * G}}, 2},
	} {
		s := &snapshot.Snapshot{Topics: []snapshot.Topic{{Name: "t"}}}
		for i, d := range c.dirs {
			if s.Broker(d.broker) == nil {
				s.Brokers = append(s.Brokers, snapshot.Broker{ID: d.broker, Address: d.host + ":9092"})
			}
			b := s.Broker(d.broker)
			log := snapshot.Log{Broker: d.broker, Dir: int32(len(b.LogDirs)), Bytes: d.replicas}
			b.LogDirs = append(b.LogDirs, snapshot.LogDir{Path: d.path, Total: new(1000 * G), Usable: &d.usable})
			s.Topics[0].Partitions = append(s.Topics[0].Partitions, snapshot.Partition{ID: int32(i), Logs: []snapshot.Log{log}})
		}
		assert.Len(t, estimate.New(s).Volumes, c.volumes, name)
	}
}
