package inventory_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
)

func TestOneBrokersOverrideDoesNotShortenTheOthers(t *testing.T) {
	const (
		topics     = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: \n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n"
		properties = "log.retention.hours=720\n"
		day, month = "86400000", "2592000000"
	)
	dynamic := func(key, value string) string {
		return fmt.Sprintf("  %s=%s sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:%[1]s=%[2]s}\n", key, value)
	}
	all := func(id, hours int, lines string) string {
		return fmt.Sprintf("All configs for broker %d are:\n  log.retention.hours=%d sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.hours=%[2]d}\n%s",
			id, hours, lines)
	}
	only := func(id int, lines string) string {
		return fmt.Sprintf("Dynamic configs for broker %d are:\n%s", id, lines)
	}
	short := dynamic("log.retention.ms", day)
	for name, test := range map[string]struct {
		outputs, files []string
		want           string // retention.ms and retention.bytes
		warns          bool
	}{
		"one has an override":  {[]string{all(1, 720, short), all(2, 720, "")}, nil, month + " -1", true},
		"both have it":         {[]string{all(1, 720, short), all(2, 720, short)}, nil, day + " -1", false},
		"it is longer":         {[]string{all(1, 24, dynamic("log.retention.ms", month)), all(2, 24, "")}, nil, month + " -1", true},
		"static values":        {[]string{all(1, 24, ""), all(2, 720, "")}, nil, month + " -1", true},
		"one is not described": {[]string{all(1, 720, short)}, nil, month + " -1", true},
		"only its override":    {[]string{only(1, short)}, nil, "604800000 -1", true},
		"only a longer one":    {[]string{only(1, dynamic("log.retention.ms", month))}, nil, month + " -1", false},
		"time and size":        {[]string{all(1, 720, short), all(2, 720, dynamic("log.retention.bytes", "1000000"))}, nil, month + " -1", true},
		"beside the file":      {[]string{only(1, dynamic("log.retention.ms", "864000000")), only(2, "")}, []string{properties}, month + " -1", true},
		"both beside the file": {[]string{only(1, short), only(2, short)}, []string{properties}, day + " -1", false},
	} {
		reversed := slices.Clone(test.outputs)
		slices.Reverse(reversed)
		for _, outputs := range [][]string{test.outputs, reversed, {strings.Join(test.outputs, "")}, {strings.Join(reversed, "")}} {
			var sources, extracts []inventory.Source
			for i, text := range slices.Concat(test.files, outputs, []string{topics}) {
				sources = append(sources, inventory.Source{Name: fmt.Sprint(i, ".txt"), Data: []byte(text)})
			}
			read := inventory.Read(sources, inventory.Options{Extracts: true})
			for _, f := range read.Files {
				extracts = append(extracts, inventory.Source{Name: f.Name, Data: []byte(f.Extract)})
			}
			for _, inv := range []*inventory.Inventory{read, inventory.Read(extracts, inventory.Options{})} {
				require.NoError(t, inv.Err(), name)
				var in core.Input
				inv.Apply(&in, &inv.Topics[0])
				ms, _ := in.KafkaValue("retention.ms")
				bytes, _ := in.KafkaValue("retention.bytes")
				assert.Equal(t, test.want, ms+" "+bytes, "%s: %q", name, outputs)
				assert.Equal(t, test.warns, slices.ContainsFunc(inv.Warnings, func(n inventory.Notice) bool { return n.Key != "" }), "%s: %v", name, inv.Warnings)
			}
		}
	}
}
