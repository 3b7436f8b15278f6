package snapshot

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestUnmodeledTiering(t *testing.T) {
	config := func(pair string) map[string]string {
		key, value, _ := strings.Cut(pair, "=")
		return map[string]string{key: value}
	}
	for _, c := range []struct{ own, inherited, version, want string }{
		{"confluent.tier.enable=true", "confluent.tier.enable=false", "", "confluent.tier.enable=true"},
		{"confluent.tier.enable=false", "confluent.tier.enable=true", "", ""},
		{"", "redpanda.remote.write=TRUE", "", "redpanda.remote.write=true"},
		{"redpanda.remote.delete=true", "redpanda.storage.mode=unset", "", ""},
		{"redpanda.storage.mode=cloud", "", "", "redpanda.storage.mode=cloud"},
		{"diskless.enable=true", "", "v4.0", "diskless.enable=true"},
		{"remote.storage.enable=true", "", "v2.8", "remote.storage.enable=true before Kafka 3.6"},
		{"remote.storage.enable=true", "", "between v3.5 and v3.6", "remote.storage.enable=true before Kafka 3.6"},
		{"remote.storage.enable=true", "", "v3.6", ""},
		{"remote.storage.enable=true", "", "", ""},
		{"remote.storage.enable=false", "", "v2.8", ""},
	} {
		s := Snapshot{TopicDefaults: config(c.inherited), Brokers: []Broker{{VersionGuess: c.version}}}
		assert.Equal(t, c.want, s.UnmodeledTiering(&Topic{Config: config(c.own)}), "%+v", c)
	}
}
