package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestUsualNamesGiveTheAnswerOfTheirKeys(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ command, usual, keys, warning string }{
		{"size brokers=3", "throughput=~2MB/s retention_days=2 rf=3x headroom=30%",
			"topic.produce=2MB/s retention.ms=2d replication.factor=3 max.disk.usage=70%", ""},
		{"size brokers=3 retention=1d", "throughput=10 MB/s", "topic.produce=10MB/s", ""},
		{"compare brokers=3 retention=1d throughput=1MB/s --with", "throughput=10 MB/s", "topic.produce=10MB/s", ""},
		{"size brokers=6 throughput=1MB/s", "disk=6 TB retention=7 days", "disk=6TB retention=7days", ""},
		{"size brokers=6 racks=3 throughput=1MB/s", "survive=zone", "survive=rack", ""},
		{"size brokers=3 disk=1TB throughput=9MB/s remote.storage.enable=true retention=30d --for", "local.retention", "retention", ""},
		{"size", "daily.volume=9GB keep=72hrs copies=3", "topic.produce=9GB/d retention.ms=72hrs replication.factor=3", ""},
		{"size logs=1MB/s", "overhead=25% headroom=25%", "overhead=25% max.disk.usage=75%", ""},
		{"size", "peak_throughput=2MB/s", "topic.produce=2MB/s", "whole day"},
		{"size", "peak=2MB/s throughput=1MB/s", "topic.peak=2MB/s topic.produce=1MB/s", ""},
		{"check --service amazon-msk", "throughput=2MB/s", "topic.produce=2MB/s", ""},
		{"check --service ibm-event-streams storage=4TB", "throughput=300MB/s", "throughput=300", "purchased"},
		{"check --service ibm-event-streams storage=4TB topic.produce=1MB/s", "throughput=300MB/s", "throughput=300", "purchased"},
		{"render", "throughput=2MB/s retention_days=2", "topic.produce=2MB/s retention.ms=2d", ""},
	} {
		exit, got, warnings := runIn(t, strings.Fields(c.command+" "+c.usual)...)
		_, want, _ := runIn(t, strings.Fields(c.command+" "+c.keys)...)
		assert.Zero(t, exit, warnings)
		assert.Equal(t, want, got, c.usual)
		assert.Contains(t, warnings, c.warning)
	}
}

func TestTableAsksOnceForWhatIsMissing(t *testing.T) {
	t.Parallel()
	table := fileWith(t, "topics.csv", "Topic,Partitions,MB/s,Days kept\na,3,1,90\nb,3,1,9\n")
	_, screen, unread := runIn(t, "cluster", table, "brokers=3", "disk=2TB", "rf=3")
	assert.Contains(t, unread, "Days kept")
	assert.Equal(t, 1, strings.Count(screen, "retention.ms=TIME"), screen)
	assert.NotContains(t, screen, "=N")

	exit, _, warnings := runIn(t, "cluster", table, "brokers=3", "disk=2TB", "rf=3", "retention=1d", "partitions=6", "--strict")
	assert.Zero(t, exit)
	assert.Contains(t, warnings, "partitions=6 replaces the table's value for topics a and b")
}

func TestCountOfTopicsMultiplies(t *testing.T) {
	t.Parallel()
	_, screen, _ := runIn(t, "size", "topics=20", "partitions=3", "throughput=1MB/s", "retention=1h", "brokers=3")
	assert.Contains(t, screen, "20 topics")
	assert.Contains(t, screen, "60 partitions")
}
