package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
)

func TestGuardsAChangeOfASavedPlanIsExported(t *testing.T) {
	const (
		one   = "--saved=fit brokers=3 disk=1TB a:topic.produce=1kB/s a:replication.factor=3 a:retention.ms=3d "
		two   = one + "b:topic.produce=1kB/s b:partitions=3 b:retention.ms=3d "
		added = "new:throughput=1kB/s new:partitions=4"
	)
	checkExports(t, map[string]exportCase{
		"two topics get no command":        {two + "--with a:retention=9d b:retention=9d", "^0 .*name a --add-config retention.ms=777600000.*name b --add-config retention.ms=777600000", ""},
		"two topics lose records unnamed":  {two + "--with retention=1d", "^2 .*delete records of a and b", ""},
		"a topic gets the old retention":   {asPlan + two + "a:partitions=3 --with a:retention=9d", "--topic a .*retention.ms=777600000.*--topic b .*retention.ms=259200000", ""},
		"an inherited value hides the new": {asPlan + one + "a:partitions=3 a:inherited=retention.ms --with a:retention=9d", "--config retention.ms=777600000", ""},
		"a broker setting is dropped":      {asPlan + two + "a:partitions=3 --with log.cleaner.threads=2", "^1 .*Set log.cleaner.threads=2 on the brokers", ""},
		"a new topic is dropped":           {two + "--with " + added, "^0 .*--topic new --partitions 4", "--topic [ab] |retention.ms="},
		"it lacks the simulated retention": {one + "--with " + added, "--topic new .*retention.ms=259200000", ""},
		"a resource drops it in silence":   {one + "--format=strimzi --with " + added, "^1 .*Not included.*new:partitions", ""},
		"the only topic loses its name":    {one + "--with a:retention=9d", "^0 .*--entity-name a ", "TOPIC_NAME"},
	})
}

func TestGuardsASavedPlanTakesAChangeAsItTakesArguments(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 7))
	const plan = "brokers=3 disk=1TB a:topic.produce=1kB/s a:partitions=3 a:retention.ms=3d b:topic.produce=1kB/s b:partitions=2 b:segment.ms=1d"
	for range 12 {
		var change string
		for _, i := range random.Perm(4)[:1+random.IntN(3)] {
			setting := []string{"retention.ms=%dd", "segment.ms=%dh", "retention.bytes=%dGB", "partitions=%d"}[i]
			change += []string{" ", " a:", " b:"}[random.IntN(3)] + fmt.Sprintf(setting, 4+random.IntN(9))
		}
		d := readCaseInput(plan).addTo(answer.Document{Question: "fit"})
		commands := func(s *answer.Scenario) []string {
			e, err := answer.ExportTopics(t.Context(), s, nil, answer.KafkaTopics)
			assert.NoError(t, err, change)
			return strings.Fields(e.Text)
		}
		changed := answer.LoadDocument(d, answer.Input{}).With(nil, pairs(change)...)
		assert.Equal(t, commands(answer.LoadDocument(d, answer.Input{Settings: pairs(change)})), commands(changed), change)
	}
}

func TestGuardsAPlanAltersTheTopicsThatMayExist(t *testing.T) {
	const (
		pasted = "--plan=fit brokers=3 disk=1TB a:topic.produce=1kB/s a:replication.factor=3 a:today=complete,topic.name:a,retention.ms:604800000 "
		typed  = "--plan=fit brokers=3 disk=1TB a:topic.produce=1kB/s a:replication.factor=3 a:retention.ms=3d "
	)
	checkExports(t, map[string]exportCase{
		"a pasted topic keeps its old config":    {asPlan + pasted + "a:retention.ms=1d", "^0 # .*delete records of topic a.*--create.*--alter", ""},
		"its resource is written twice":          {"--format=all-strimzi " + pasted + "a:retention.ms=9d", "^0 .*KafkaTopic.*later deletes", "---"},
		"a pasted default becomes an override":   {asPlan + pasted + "log.retention.hours=24 a:inherited=retention.ms", "^0 .*--create", "retention.ms=|on the brokers"},
		"an existing topic waits for a count":    {asPlan + typed + "--with a:retention.ms=9d", "^0 .*--alter", "Set the number"},
		"an unknown count is a change":           {asPlan + "a:topic.size=1GB b:topic.size=1GB --with a:retention=1d b:partitions=4", `alters existing topics: a\.`, ""},
		"an empty export claims to alter":        {asPlan + typed + "a:partitions=3 a:replication.factor=2 --with a:replication.factor=3", "^1 WARNINGS", ""},
		"a solved limit is dropped":              {"--plan=retention.bytes brokers=1 disk=100GB a:topic.produce=1MB/s a:partitions=1 a:retention.ms=6h b:topic.produce=1kB/s b:partitions=1 --with a:retention.ms=9d", "retention.bytes=", ""},
		"a new topic drops the brokers' value":   {"orders log.retention.hours=240 --with new:throughput=1kB/s new:partitions=3", "--topic new .*--config retention.ms=864000000", ""},
		"a new name collides with a later one":   {asPlan + "colliding dotted", "^2 .*collide", ""},
		"a described topic is created again":     {"one-disk assigned racks=1 disk=2TB --with brokers=2 segment.ms=1h", "--alter", "--create"},
		"Kafka's own topic is created":           {"spare internal racks=1 disk=2TB throughput=1kB/s keys=9 --with placement=balanced", "^2 .*delete records of __consumer_offsets", ""},
		"its unread config fails the export":     {asPlan + "offset-sizes table brokers=3 --service=amazon-msk", "^0 .*--topic fraud", ""},
		"a resource repeats a table's factor":    {"--format=strimzi durable fraud:replication.factor=3", "^0 WARNINGS", ""},
		"the defaults reach an unselected topic": {"--from-defaults orders clicks --with segment.bytes=100MB", "^2 ", ""},
		"a new version of a file is a new topic": {"orders clicks --with durable", "^2 ", ""},
		"a table of topics has no brokers":       {"table --with retention=1d", "^0 .*--alter", "brokers|eassign"},
		"a limit that does not fit is set":       {asPlan + "--for=retention.bytes --service=ibm-event-streams stray racks=1 disk=900GB --with orders:topic.size=100GB cleanup.policy=compact,delete volumes=1", "need more space", "retention.bytes="},
		"a default count fails the export":       {asPlan + "sizes rolling brokers=3 num.partitions=3 --with new:throughput=100kB/s new:partitions=2", "^0 .*--topic new", "on the brokers"},
	})
}

func TestGuardsAnExportOrdersTheConfigsAndTheMoves(t *testing.T) {
	const (
		moves, real    = "--format=reassignment ", "racks=1 disk=2TB "
		later, deletes = "only after the reassignment has ended", "Reassign after the old records are deleted"
		added          = " new:throughput=1kB/s new:partitions=2 new:replicas=2"
	)
	checkExports(t, map[string]exportCase{
		"a refused move lets the configs go first":     {"down " + real + "--with orders:retention=4d remove_broker=2", "need more space. Apply them " + later, ""},
		"a typed retention hides a deletion":           {asPlan + "--for=retention.bytes --service=aiven one-disk disk=900GB orders:retention=-1 --with orders:replicas=3 volumes=1", deletes, ""},
		"a service that tiers all topics gets moves":   {moves + "--service=google-managed-kafka uneven " + real, "^1 .*places the replicas itself", "--execute"},
		"a level cluster waits for moves":              {"level " + real + "--with orders:retention=9d placement=balanced", "--alter", later},
		"a deletion in the first day is not awaited":   {"--format=strimzi spare racks=1 --with orders:cleanup.policy=compact,delete retention.bytes=50GB brokers=2", deletes, ""},
		"a renamed topic has an unknown size":          {"--format=strimzi skewed racks=1 topic.name=x --with orders:throughput=1MB/s orders:compression.type=lz4 placement=balanced", "KafkaTopic", "only if they free space"},
		"unknown racks go unsaid beside a description": {moves + "everywhere brokers=3 disk=300GB placement=balanced", "^1 .*each broker.s rack", ""},
		"a topic without a size is created again":      {moves + "skewed inherited " + real + "--with remove_broker=1", "^1 .*Only one of the files shows topic plain", "--create"},
		"a resource gets the advice of a script":       {"--format=all-strimzi spare broker disk=2TB --with orders:segment.bytes=100MB volumes=3", "KafkaTopic", "Kafka moves no replica"},
		"so does a move to fewer, larger brokers":      {"--format=properties skewed " + real + "--with cleanup.policy=compact brokers=2 volumes=3", "need more space", ""},
		"so does a factor without a baseline":          {"--format=strimzi --topic=compacted compacted table retention.bytes=150GB replicas=3", "only if they free space", ""},
		"a balancing waits for no deletion":            {asPlan + "spare " + real + "remote.storage.enable=true --with orders:partitions=6 placement=balanced", "--partitions 6", deletes},
		"nor do added brokers":                         {"skewed " + real + "--with local.retention.bytes=20GB brokers=4", "Add the brokers first", deletes},
		"an unknown size needs space":                  {moves + "plain tiered --with plain:retention=2d tiered:retention.bytes=60GB plain:throughput=2MB/s remove_broker=2", "name tiered", "need more space"},
		"configs wait for a move that never runs":      {asPlan + "spare racks=1 --with cleanup.policy=compact volumes=3", "--alter", later},
		"a minimum waits for the moves":                {"--format=properties limited --with limited:min.insync.replicas=2 brokers=2", "min.insync.replicas=2", "Otherwise wait|" + later},
		"a topic without a command is started":         {asPlan + "a:throughput=1kB/s --with placement=balanced", "^1 WARNINGS", later},
		"added brokers hide a disk that fills":         {"uneven " + real + "--with retention=9d brokers=4", "without the rest of the change, a disk is full", ""},
		"added partitions do not count in that date":   {"--format=properties lagging " + real + "--with partitions=6 retention=30d remove_broker=3 placement=balanced", "without the rest of the change, a disk is full in about 23 days", ""},
		"a repair postpones a healthy topic's value":   {"down clicked racks=1 --with remove_broker=3 min.insync.replicas=2", "name clicks --add-config min.insync.replicas=2.*of topic orders is not included", ""},
		"a typed topic beside a repair crashes":        {"down racks=1 typed:throughput=1kB/s typed:partitions=1 typed:replicas=2 --with remove_broker=3 min.insync.replicas=2", "^1 ", ""},
		"so does a topic that has only its config":     {"inherited --with plain:replicas=3 plain:retention.bytes=1GB", "--add-config retention.bytes", ""},
		"so do brokers that are only described":        {"--format=reassignment --plan=fit tiered counted --with b:retention.ms=1d tiered:replication.factor=3", "^1 .*whole replica list", "--execute"},
		"so does a disk that is full already":          {moves + "lagging racks=1 disk=400GB", "--execute", ""},
		"an unknown disk size forbids a throttle":      {moves + "uneven throughput=1MB/s", "If you add --replica-alter-log-dirs-throttle", "add no throttle"},
		"a stray directory is moved":                   {moves + "stray " + real + "--with remove_broker=1", "^0 .*--execute", "-stray\""},
		"a broker with one disk hides the other":       {moves + "mixed " + real + "--with placement=balanced" + added, `"topic":"new".*"/b".*--execute`, ""},
		"a plan's replicas need no move":               {moves + "--plan=retention brokers=3 disk=300GB a:topic.produce=100kB/s a:partitions=6 --with a:replication.factor=3", "^1 .*needs a reassignment", ""},
		"fewer replicas need only a scan":              {moves + "table brokers=3 --with replicas=1", "^1 .*deletes replicas. Check min.insync.replicas", ""},
	})
}

func TestGuardsAChangeOfAPlannedChangeStartsFromToday(t *testing.T) {
	t.Parallel()
	const row = "orders topic.produce=1kB/s partitions=3 replication.factor=3 retention.ms="
	plan := typedPlan("brokers=3 disk=1TB", row+"2d")
	plan.Baseline = new(typedPlan("brokers=3 disk=1TB", row+"7d"))
	saved := answer.LoadDocument(plan, answer.Input{})
	for days := 1; days < 10; days++ {
		change := pairs(fmt.Sprintf("orders:retention=%dd", days))
		for _, format := range []export.Format{export.KafkaConfigs, export.Strimzi, export.Terraform} {
			said := saidBy(answer.Change{Before: saved, After: saved.With(nil, change...), Restated: link.Pairs(change).Edits()}.Export(t.Context(), format))
			assert.Equal(t, days < 7, strings.Contains(said, "permanently deletes"), said)
			assert.NotRegexp(t, "UNDO.*172800000", said)
		}
	}
}

func TestGuardsLinesForTheBrokersCutNoOtherTopicUnasked(t *testing.T) {
	const files = "--format=properties --topic=orders broker orders plain clicks "
	checkExports(t, map[string]exportCase{
		"a topic's value cuts another":            {files + "--with orders:retention=4d", "^2 .*delete records of topic plain", "clicks"},
		"so it does without a baseline":           {files + "retention=4d", "^2 .*delete records of topic plain", "clicks"},
		"a longer one keeps all records":          {files + "--with orders:retention=9d", "log.retention.ms=777600000", "delete records of"},
		"a short override hides the brokers' cut": {"--format=properties broker pasted orders:retention=1d --with log.retention.hours=96", "^0 log.retention.ms=345600000.*permanently deletes", "Restoring"},
		"a long one makes a raise a cut":          {"--format=properties broker pasted orders:retention=30d --with log.retention.hours=240", "^0 log.retention.ms=864000000", "permanently deletes"},
		"a listed value counts as an override":    {"--format=properties --topic=orders orders clicks --with orders:retention=4d", "log.retention.ms=345600000.*delete records of .*clicks", ""},
		"an unknown default goes unnamed":         {"--format=properties --topic=orders orders plain --with orders:retention=9d", "log.retention.ms=777600000.*delete records of topic plain", ""},
		"an override hides the brokers' change":   {files + "--with log.retention.hours=96", "log.retention.ms=345600000.*delete records of topic plain", ""},
		"an override keeps its records":           {"--format=properties --topic=plain broker plain orders table --with log.retention.hours=24", "log.retention.ms=86400000.*delete records of topic plain that are older than 1 day\\.", "orders"},
		"a broker setting cuts in silence":        {"--format=properties --topic=plain broker plain more --with log.retention.hours=24", "log.retention.ms=86400000.*delete records of topics plain and orders", ""},
	})
}

func TestGuardsAPlannedChangeAltersOnlyTopicsOfItsBaseline(t *testing.T) {
	t.Parallel()
	plan := func(topics string, days int) answer.Document {
		var rows []string
		for name := range strings.FieldsSeq(topics) {
			rows = append(rows, fmt.Sprintf("%s topic.produce=1kB/s partitions=3 replication.factor=3 retention.ms=%dd", name, days))
		}
		return typedPlan("brokers=3 disk=1TB", rows...)
	}
	for name, c := range map[string]struct{ today, planned, topic, says, neverSays string }{
		"a new topic is altered":          {"a", "b", "", "^0 .*--create.*--topic b", "--alter"},
		"a deleted topic is in the way":   {"a b", "a", "", "^0 .*--alter.*name a .*UNDO.*604800000", ""},
		"another topic's cut goes unsaid": {"a b", "a b", "a", "^1 .*Not included.*b:retention.ms", "name b"},
	} {
		d := plan(c.planned, 2)
		d.Baseline = new(plan(c.today, 7))
		t.Run(name, func(t *testing.T) {
			e, err := answer.Change{After: answer.LoadDocument(d, answer.Input{Topic: c.topic})}.Export(t.Context(), export.KafkaConfigs)
			exportCase{says: c.says, neverSays: c.neverSays}.checkOutput(t, e, err)
		})
	}
}

func TestGuardsAnyAnswerOrBaselineLeadsToTheSameExport(t *testing.T) {
	t.Parallel()
	s := load("racks=1 disk=2TB", strings.Split(exportedFiles["uneven"], nextFile)...)
	want, err := answer.ExportMoves(t.Context(), s, nil)
	require.NoError(t, err)
	require.NotEmpty(t, want.Text)
	got, err := answer.ExportMoves(t.Context(), s, ask(t, s, answer.Partition{}))
	require.NoError(t, err)
	assert.Equal(t, want, got, "an answer without disks has no moves of its own")

	linked := answer.LoadLink(pairs("retention.ms=3d"), nil, nil)
	for name, change := range map[string]answer.Change{
		"from the defaults": {Before: linked, After: linked, FromDefaults: true},
		"beside no link":    {Before: load("retention.ms=3d"), After: linked},
	} {
		assert.Contains(t, saidBy(change.Export(t.Context(), export.KafkaConfigs)), "--add-config retention.ms=259200000", name)
	}
}
