package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestUnequalRacksExplainTheFullestBroker(t *testing.T) {
	for _, c := range []struct{ settings, racks, next string }{
		{"rf=3 racks=3 brokers=5", "2, 2 and 1", "brokers=6"},
		{"rf=3 racks=3 brokers=7", "3, 2 and 2", "brokers=9"},
		{"rf=2 racks=2 brokers=3", "2 and 1", "brokers=4"},
		{"rf=3 racks=3 brokers=5 survive=broker", "2, 2 and 1", ""},
		{"rf=3 racks=3 brokers=5 disk=20TB", "2, 2 and 1", ""},
		{"rf=3 racks=3 brokers=9", "", ""},
		{"rf=3 racks=2 brokers=5", "", ""},
		{"rf=3 brokers=5", "", ""},
	} {
		exit, out, messages := runIn(t, strings.Fields("size throughput=1MB/s retention=5d partitions=32 "+c.settings)...)
		require.Zero(t, exit, messages)
		words := strings.Join(strings.Fields(out), " ")
		if c.racks == "" {
			assert.NotContains(t, words, "the racks have", c.settings)
		} else {
			assert.Contains(t, words, "Uneven placement: the racks have "+c.racks+" brokers", c.settings)
		}
		assert.Equal(t, c.next != "", strings.Contains(words, c.next+" the same number in each rack"), out)
	}
}
