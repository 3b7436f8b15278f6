package existing

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/load/scenario/scenariotest"
)

func TestGuardsAChangeOfHardwareSaysWhatItNeeds(t *testing.T) {
	const listed = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","error":null,"partitions":[` +
		`{"partition":"orders-0","size":1000,"offsetLag":0,"isFuture":false}]},{"logDir":"/b","error":null,"partitions":[]}]}]}`
	for _, c := range []struct {
		file, today, change string
		want                Reassignment
	}{
		{"", "brokers=3 disk=1TB", "retention.ms=1d", Reassignment{}},
		{"", "brokers=3 disk=1TB", "brokers=2", Reassignment{Needed: true, ChangesDirs: true}},
		{"", "brokers=3 disk=1TB", "brokers=4", Reassignment{Needed: true, ChangesDirs: true, AddsBrokers: true}},
		{"", "partitions=3", "brokers=4", Reassignment{}}, // today's count is unknown
		{"", "brokers=3", "add_dir=/c", Reassignment{GrowsDisks: true, EditsLogDirs: true}},
		{"", "brokers=3 log.dirs=/a:1TB", "log.dirs=/a:1TB,/b:1TB", Reassignment{Needed: true, ChangesDirs: true, GrowsDisks: true}},
		{"", "brokers=3 log.dirs=/a:1TB,/b:3TB", "log.dirs=/a:2TB,/b:2TB", Reassignment{GrowsDisks: true}},
		{listed, "", "log.dirs=/a,/b,/c", Reassignment{ChangesDirs: true, AddsDirs: true}},
		{listed, "", "log.dirs=/a", Reassignment{Needed: true, ChangesDirs: true, DropsDirs: true, FewerDirs: true}},
		{"", "brokers=3 volumes=2", "volumes=1", Reassignment{Needed: true, ChangesDirs: true, FewerDirs: true}},
	} {
		today := scenariotest.Load(c.today, c.file)
		assert.Equal(t, c.want, ReassignmentOf(today.With(nil, scenariotest.Edits(c.change)), today), "%s --with %s", c.today, c.change)
	}
	assert.Zero(t, ReassignmentOf(scenariotest.Load("brokers=3 placement=balanced"), nil), "a new cluster has nothing to move")
}

// A minimum that is taken too low lets a move stop the writes.
func TestGuardsTheHighestMinInSyncCounts(t *testing.T) {
	const excerpt = "All configs for topic orders are:\n" +
		"  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=2}\n"
	s := scenariotest.Load("", excerpt)
	assert.Zero(t, MinInSyncOf(s, "orders", &s.Input.Inventory.Topics[0], nil), "an incomplete config leaves it unknown")

	s = scenariotest.Load("", excerpt+"  retention.ms=604800000 sensitive=false synonyms={}\n  retention.bytes=-1 sensitive=false synonyms={}\n"+
		"  cleanup.policy=delete sensitive=false synonyms={}\n")
	for stated, want := range map[string]MinInSync{
		"":                             {2, true},
		"min.insync.replicas=1":        {2, true},
		"min.insync.replicas=3":        {3, true},
		"orders:min.insync.replicas=1": {2, true},
		"orders:min.insync.replicas=3": {3, false},
	} {
		assert.Equal(t, want, MinInSyncOf(s, "orders", &s.Input.Inventory.Topics[0], scenariotest.Edits(stated)), stated)
	}
}

func TestGuardsAManifestHidesNoMinInSyncOfASnapshot(t *testing.T) {
	const running = `{"format":"partsize-snapshot/1","taken_at_ms":1791900600000,"topic_defaults":{"min.insync.replicas":"2"},
		"brokers":[{"id":1,"state":"running","log_dirs":[{"path":"/a"}]}],
		"topics":[{"name":"orders","partition_count":1,"config":{},"partitions":[{"id":0,"leader":1,"replicas":[1],"isr":[1]}]}]}`
	in := scenario.Request{Files: []cluster.File{{Name: "input", Data: []byte(running)}}}
	in.Files = append(in.Files, cluster.File{Name: "topics.csv", Data: []byte("name,min.insync.replicas\norders,1\n")})
	s := scenario.Load(in)
	assert.Equal(t, MinInSync{2, true}, MinInSyncOf(s, "orders", &s.Input.Inventory.Topics[0], nil))
}
