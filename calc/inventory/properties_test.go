package inventory_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// conflictingKeys returns the keys on which some files disagree, and checks that their extracts give the same.
func conflictingKeys(t *testing.T, files ...string) []string {
	t.Helper()
	var sources []inventory.Source
	for i, text := range files {
		sources = append(sources, inventory.Source{Name: fmt.Sprint(i), Data: []byte(text)})
	}
	var keys [2][]string
	for pass := range keys {
		inv := inventory.Read(sources, inventory.Options{Extracts: true})
		require.NoError(t, inv.Err())
		for _, n := range inv.Warnings {
			if n.Effect == kafkaconf.Conflict {
				keys[pass] = append(keys[pass], n.Key)
			}
		}
		for i, f := range inv.Files {
			sources[i].Data = []byte(f.Extract)
		}
	}
	assert.Equal(t, keys[0], keys[1])
	return keys[0]
}

func TestPropertiesFilesDisagreeUnderDifferentKeys(t *testing.T) {
	const hour = "node.id=1\nlog.retention.ms=3600000\n"
	for other, want := range map[string][]string{
		"log.retention.hours=720\n":                          {"log.retention.ms"},
		"node.id=2\nlog.dirs=/data\n":                        {"log.retention.ms"},
		"node.id=2\nlog.retention.hours=1\n":                 nil,
		"log.dirs=/data\n":                                   nil,
		"node.id=9\nprocess.roles=controller\nlog.dirs=/m\n": nil,
	} {
		assert.Equal(t, want, conflictingKeys(t, hour, other), other)
		assert.Equal(t, want, conflictingKeys(t, other, hour), other)
	}
}

func TestJoinedPropertiesFilesDisagree(t *testing.T) {
	const month, day = "log.retention.hours=720\n", "log.retention.hours=24\n"
	assert.Equal(t, []string{"log.retention.hours"}, conflictingKeys(t, "node.id=1\nlog.dirs=/a\n"+month+"node.id=2\nlog.dirs=/b\n"+day))
	assert.Empty(t, conflictingKeys(t, "node.id=1\n"+day+"node.id=2\n"+month), "the longer one is used")
	assert.Empty(t, conflictingKeys(t, "node.id=1\n"+month+day), "one broker uses its last value")
}

func TestJoinedPropertiesFilesDisagreeUnderDifferentKeys(t *testing.T) {
	const hour = "node.id=1\nlog.retention.ms=3600000\n"
	for other, want := range map[string][]string{
		"node.id=2\nlog.retention.hours=720\n":  {"log.retention.ms"},
		"node.id=2\n":                           {"log.retention.ms"},
		"node.id=2\nlog.retention.hours=1\n":    nil,
		"node.id=2\nlog.retention.ms=3600000\n": nil,
		"node.id=9\nprocess.roles=controller\n": nil,
	} {
		assert.Equal(t, want, conflictingKeys(t, hour+other), other)
	}
}

func TestControllerDoesNotSetTheBrokersRetention(t *testing.T) {
	broker := inventory.Source{Name: "broker.properties", Data: []byte("node.id=1\nlog.dirs=/a,/b\n")}
	controller := inventory.Source{
		Name: "controller.properties", Data: []byte("node.id=9\nprocess.roles=controller\nlog.dirs=/m\nlog.retention.hours=1\n"),
	}
	valuesOf := func(sources ...inventory.Source) [2]string {
		values := map[string]string{}
		for _, s := range inventory.Read(sources, inventory.Options{}).Broker {
			values[s.Key] = s.Value
		}
		return [2]string{values["log.dirs"], values["log.retention.hours"]}
	}
	assert.Equal(t, [2]string{"/a,/b", ""}, valuesOf(broker, controller))
	assert.Equal(t, [2]string{"/a,/b", ""}, valuesOf(controller, broker))
	assert.Equal(t, [2]string{"/m", "1"}, valuesOf(controller))
}

func TestPropertiesKeepLessThanATopicInherits(t *testing.T) {
	const week = "All configs for topic orders are:\n  retention.ms=604800000 sensitive=false synonyms={}\n"
	assert.Equal(t, []string{"log.retention.hours"}, conflictingKeys(t, week, "log.retention.hours=1\n"))
	assert.Empty(t, conflictingKeys(t, week, "log.retention.hours=168\n"))
	assert.Empty(t, conflictingKeys(t, week, "log.retention.hours=720\n"))
}
