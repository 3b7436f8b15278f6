package answer_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/link"
)

const (
	anyLoss = "permanently deletes|can delete records"
	// asPlan is --format kafka-topics. The prefix selects [answer.ExportTopics] for any format.
	asPlan = "--format=all-kafka-configs "
)

func TestGuardsAnExportNamesItsLosses(t *testing.T) {
	checkExports(t, map[string]exportCase{
		"an unnamed loss of two topics":             {"orders clicks --with retention=3d", "^2 .*delete records of (orders and clicks|clicks and orders)", ""},
		"an unnamed loss beside a new topic":        {"orders --with retention=3d new:throughput=1kB/s new:partitions=1", "^2 .*delete records of orders", ""},
		"an outdated file hides an unnamed loss":    {"orders clicks retention=30d --with retention=10d", "^2 .*delete records", ""},
		"a typed baseline hides an unnamed loss":    {"orders clicks retention=1d --with retention=3d", "^2 .*delete records", ""},
		"an assumed default hides an unnamed loss":  {"orders plain --with retention=10d", "^2 .*delete records of plain", "orders"},
		"a broker default cuts a topic":             {"orders plain broker --with log.retention.hours=24", "^2 .*delete records of plain", "orders"},
		"an outdated broker config hides a loss":    {"orders plain broker log.retention.hours=720 --with log.retention.hours=168", "^2 .*delete records of plain", ""},
		"a longer retention loses nothing":          {"orders clicks --with retention=10d", "^0 kafka-configs", anyLoss},
		"a saved script hides its loss":             {"orders clicks --with orders:retention=3d clicks:retention=9d", `^0 # This script alters.*delete records of topic orders that are older than 3 days\..*WARNINGS.*of topic orders that`, "remote"},
		"an outdated file hides a loss":             {"orders retention=30d --with retention=10d", "^0 .*permanently deletes.*UNDO.*retention.ms=2592000000", ""},
		"a typed baseline hides measured records":   {"measured retention=1d --with retention=10d", "^0 .*permanently deletes", ""},
		"the retention of a measurement is ignored": {"topic.size=1GB retention=2d measured.retention.ms=30d --with retention=10d", "^0 .*permanently deletes", ""},
		"a topic's own typed value is ignored":      {"a:retention=30d retention=1d a:throughput=1kB/s b:throughput=1kB/s --with a:retention=9d b:retention=9d", `delete records of topic a that are older than 9 days\..*UNDO.*name a --add-config retention.ms=2592000000`, ""},
		"an assumed default counts as today's":      {"throughput=1kB/s --with retention=7d", "^0 .*retention.ms=604800000.*If the topic has a higher.*UNDO.*--describe", ""},
		"a typed retention rules out a loss":        {"retention=3d --with retention=7d", "^0 ", anyLoss},
		"a table cuts a running topic":              {asPlan + "orders shorter", "^0 # This script alters.*delete records of topic orders.*--alter", "--create"},
		"a resource cuts a running topic":           {"--format=all-strimzi orders shorter table", "^0 # Applying this file.*delete records of topic orders.* --- ", ""},
		"a plan alters a topic that was not read":   {asPlan + "sizes shorter", "^1 WARNINGS.*not read: topic orders", ""},
		"a selected topic's change reaches another": {"orders clicks --topic=orders --with retention=3d", "^0 .*name orders.*permanently deletes", "clicks"},
		"a shorter metadata retention":              {asPlan + "orders metadata __remote_log_metadata:retention.ms=1d", "delete records of topic __remote_log_metadata", "--create"},
	})
}

func TestGuardsAnUndoRestoresWhatWasThere(t *testing.T) {
	checkExports(t, map[string]exportCase{
		"an override is removed":                {"orders --with retention=3d", "UNDO.*do not return.*--add-config retention.ms=604800000", `UNDO \[\{[^{]*--delete-config`},
		"an inherited value is pinned":          {"plain broker --with retention=3d", "UNDO.*--delete-config retention.ms", ""},
		"a typed default is pinned":             {"plain broker log.retention.hours=720 --with retention=10d", "permanently deletes.*UNDO.*--delete-config retention.ms", ""},
		"a typed override is removed":           {"plain broker retention=30d --with retention=10d", "UNDO.*--add-config retention.ms=2592000000", ""},
		"an unknown override is removed":        {"broker retention=3d", "UNDO.*--describe", "--delete-config"},
		"the undo deletes records":              {"orders --with retention=9d", "UNDO.*deletes any records", "WARNINGS.*Restoring"},
		"one of two topics has no undo":         {"orders clicks --with retention=9d", `UNDO \[\{[^{]*--alter[^{]*--alter[^{]*\{If the topic had inherited[^{]*$`, ""},
		"a broker setting is undone on a topic": {"orders --with log.cleaner.threads=2", `^1 .*UNDO \[\]`, ""},
		"Strimzi reverts an undo command":       {"orders --format=strimzi --with retention=9d", `Restoring the old setting later deletes.*UNDO \[\]`, ""},
		"Terraform reverts an undo command":     {"orders --format=terraform --with retention=3d", advice.RevertFile + `.*UNDO \[\]`, "later deletes"},
		"a broker default is undone on a topic": {"broker --format=properties --with log.retention.hours=200", advice.RevertFile + `.*later deletes.*UNDO \[\]`, ""},
		"a new resource has no earlier file":    {"--format=strimzi retention=9d", "^0 .*later deletes", advice.RevertFile},
		"JSON changes nothing":                  {"orders --format=json --with retention=9d", `UNDO \[\]`, ""},
	})
}

func TestGuardsAnExportSaysWhatComesFirst(t *testing.T) {
	const (
		typed                          = "throughput=1kB/s retention=2d partitions=6 replicas=2 brokers=3 "
		tiered                         = typed + "remote.storage.enable=true local.retention.ms=1d "
		brokersFirst, waits, postponed = "Add the brokers first", "Reassign after the old records are deleted", "min.insync.replicas of .* is not included"
	)
	checkExports(t, map[string]exportCase{
		"a longer retention fills today's brokers": {typed + "--with retention=4d brokers=6", `^0 .*step_moved\(\) { change TOPIC_NAME.*WARNINGS.*` + brokersFirst, waits},
		"so does a resource":                       {typed + "--format=strimzi --with retention=4d brokers=6", brokersFirst, ""},
		"so does a new topic":                      {"table brokers=3 --with new:throughput=1kB/s new:partitions=6 brokers=6", "^0 .*--create.*" + brokersFirst, ""},
		"a deletion need not wait for brokers":     {typed + "--with retention=1d brokers=6", "frees space first.*" + waits, brokersFirst},
		"the same brokers need nothing":            {typed + "--with retention=1d brokers=3", "^0 ", "(more|the new) brokers|eassign"},
		"brokers alone have no command":            {typed + "--with brokers=6", "^1 .*needs a reassignment", "this export"},
		"a longer retention fills today's disks":   {typed + "disk=1TB --format=terraform --with retention=4d disk=2TB", "^0 .*Enlarge the disks first", ""},
		"the same disks need nothing":              {typed + "disk=1TB --with retention=4d disk=1000GB", "^0 ", "Enlarge"},
		"new replicas copy deleted records":        {typed + "--with retention=1d replicas=3", "^1 .*" + waits, ""},
		"new replicas copy uploaded segments":      {tiered + "--with local.retention.ms=1h replicas=3", waits, ""},
		"so they do once tiering is turned on":     {typed + "local.retention.ms=1h --with remote.storage.enable=true replicas=3", waits, ""},
		"balancing copies deleted records":         {typed + "--with retention=1d placement=balanced", waits, ""},
		"one topic's copies need another's space":  {"table measured brokers=3 --with fraud:replicas=3 orders:retention=1d", waits, ""},
		"a minimum precedes its replicas":          {typed + "--with replicas=3 min.insync.replicas=3", "^1 .*" + postponed + ".*Set it once", "--add-config"},
		"so it does with an unknown factor":        {"retention=2d --with replicas=3 min.insync.replicas=2", "^1 .*" + postponed, "--add-config"},
		"a factor only describes the topic":        {"replicas=3 min.insync.replicas=2 retention=1d", "^0 .*min.insync.replicas=2", postponed + "|" + waits},
		"a lower minimum need not wait":            {typed + "min.insync.replicas=3 --with replicas=3 min.insync.replicas=2", "--add-config min.insync.replicas=2", postponed},
		"the running topic has the replicas":       {"orders replicas=1 --with replicas=2 min.insync.replicas=2", "--add-config min.insync.replicas=2", postponed},
		"a new topic has its replicas at once":     {"--format=all-strimzi table min.insync.replicas=2", `^0 .*min.insync.replicas: "2"`, "Restoring"},
		"a service turns tiering off itself":       {tiered + "--service=amazon-msk --with remote.storage.enable=false", "^1 WARNINGS.*its own rule", "--alter"},
		"tiering stays on at a service":            {tiered + "--service=amazon-msk --with retention=3d", "^0 kafka-configs", ""},
		"a service's topic was never tiered":       {typed + "--service=amazon-msk --with retention=3d", "^0 kafka-configs", ""},
	})
}

func TestGuardsAnExportHasOnlyWhatChanges(t *testing.T) {
	checkExports(t, map[string]exportCase{
		"another spelling is a change":          {"orders clicks log.segment.bytes=512MiB --with log.segment.bytes=536870912 orders:retention=168h clicks:retention=9d", "^0 .*name clicks", "name orders|on the brokers"},
		"a file's value is a change":            {"orders clicks broker --with log.retention.check.interval.ms=10min clicks:retention=9d", "^0 ", "on the brokers"},
		"a broker setting is dropped":           {"orders clicks --with log.cleaner.threads=2", "^1 WARNINGS Set log.cleaner.threads=2 on the brokers", ""},
		"a plan drops a broker setting":         {asPlan + "orders log.cleaner.threads=2", "^1 .*Set log.cleaner.threads=2 on the brokers", ""},
		"a plan drops a broker default":         {asPlan + "plain log.roll.hours=2", "^1 .*Set log.roll.hours=2 on the brokers", ""},
		"a new topic drops a broker setting":    {asPlan + "table log.cleaner.threads=2 linger.ms=9", "^1 .*on the brokers.*linger.ms=9 in the producers", "--config l"},
		"a new topic repeats today's brokers":   {"orders log.cleaner.threads=2 --with new:throughput=1kB/s new:partitions=3", "^0 .*--topic new --partitions 3", "on the brokers|--alter"},
		"a resource pins the brokers' values":   {"plain broker --format=strimzi segment.ms=1d", "^0 .*segment.ms:", "retention.ms:"},
		"a resource removes an override":        {"orders --format=strimzi segment.ms=1d", `partitions: 2 replicas: 2 .*retention.ms: "604800000"`, ""},
		"the files are a change":                {"orders broker segment.ms=1d", "^0 .*--add-config segment.ms=86400000 WARNINGS", ""},
		"the defaults are no baseline":          {"orders --from-defaults", "--add-config retention.ms=604800000 WARNINGS", ""},
		"added partitions are dropped":          {"orders partitions=4", "^0 .*--topic orders --partitions 4", ""},
		"partitions are removed":                {"orders --with partitions=1", "^[12] ", "--partitions"},
		"an internal topic has its own value":   {"broker topic.name=__consumer_offsets retention=7d", "name __consumer_offsets --add-config retention.ms=604800000", ""},
		"a named internal topic is skipped":     {"orders clicks offsets --with __consumer_offsets:segment.ms=1d orders:retention=9d", "name __consumer_offsets --add-config segment.ms", "--create"},
		"the metadata expires before its topic": {"orders clicks --with __remote_log_metadata:retention.ms=40d retention=30d", "name __remote_log_metadata.*name orders.*WARNINGS", "--create"},
		"a plan alters unread metadata":         {asPlan + "table __remote_log_metadata:retention.ms=40d", "^1 .*not read.*before the brokers first start", "--alter|--topic __"},
		"an unchanged topic is altered":         {asPlan + "orders table", "^0 kafka-topics.sh.*--topic fraud --partitions 6 --replication-factor 2 --config retention.ms=172800000 WARNINGS If a topic already exists[^.]*. UNDO", ""},
		"another topic is created":              {asPlan + "table shorter --topic=fraud", "^0 .*--topic fraud", "orders"},
		"a misspelled topic exports nothing":    {asPlan + "table shorter --topic=frau", "^2 ", ""},
		"assumed values look specified":         {asPlan + "new:throughput=1kB/s", "count was assumed.*factor was assumed.*No retention time", ""},
		"a compacted topic needs no retention":  {asPlan + "new:throughput=1kB/s cleanup.policy=compact keys=10", "^0 ", "No retention time"},
		"a service's topic gets one replica":    {asPlan + "--service=confluent-cloud new:throughput=1kB/s", "--replication-factor 3", "factor was assumed"},
		"Kafka refuses colliding names":         {asPlan + "a.b:throughput=1kB/s a_b:throughput=1kB/s", "^2 .*collide", ""},
		"one resource replaces another":         {"--format=all-terraform a.b:throughput=1kB/s a-b:throughput=1kB/s", `"kafka_topic" "a_b" .*"kafka_topic" "a_b_\w{8}"`, ""},
		"a plan fills a disk":                   {asPlan + "table throughput=1MB/s brokers=2 disk=10GB", "a disk is full", ""},
	})
}

func TestGuardsAnExportNamesWhatItLeavesOut(t *testing.T) {
	const metadata, added = "rlmm.config.remote.log.metadata.topic.retention.ms=40d ", " new:throughput=1kB/s new:partitions=3"
	checkExports(t, map[string]exportCase{
		"an unread retention":                   {asPlan + "unread", "^1 WARNINGS No topic is exported", ""},
		"an assignment":                         {asPlan + "assigned", "^1 .*assignment of topic a is not included", ""},
		"an assignment without a choice":        {asPlan + "everywhere", "^0 ", "assignment"},
		"an assignment beside broker lines":     {"--format=all-properties assigned", "", "assignment"},
		"a scheduled change":                    {asPlan + "scheduled", "^1 .*scheduled changes are not included", "assignment"},
		"a new topic inherits today's configs":  {"orders segment.ms=1h --with" + added, "--topic new .*--config segment.ms=3600000", ""},
		"the topics behind a disk usage":        {asPlan + "brokers=3 disk=1TB disk.used=50% retention=3d --with retention=4d" + added, "^1 .*change TOPIC_NAME retention.ms 259200000 345600000 .*only the disk usage", ""},
		"the moves of typed topics":             {"table measured brokers=3 --with brokers=2", "^1 .*needs a reassignment", ""},
		"a broker setting beside a new topic":   {"broker brokers=3 disk=1TB disk.used=50% --with log.cleaner.threads=2" + added, "^1 .*log.cleaner.threads=2", ""},
		"a name that a running topic rules out": {asPlan + "dotted colliding", "^2 .*collide", ""},
		"the metadata of a new cluster":         {asPlan + "table orders " + metadata, "before the brokers first start", "Broker settings are not"},
		"the metadata in the brokers' file":     {"--format=all-properties table " + metadata, "metadata.topic.retention.ms=3456000000.*WARNINGS.*" + advice.RevertFile, ""},
		"the metadata as a resource":            {"--format=all-strimzi table " + metadata, "^1 .*--alter", "not read"},
		"today's metadata is no change":         {"orders clicks " + metadata + "--with retention=9d", "^0 ", "name __remote"},
		"the metadata has its own command":      {"orders clicks --with retention=9d " + metadata, "^0 .*name __remote", "Broker settings are not"},
		"only the metadata changes":             {"orders clicks --with " + metadata, "^0 # [^#]* kafka-configs.*name __remote", "name orders"},
		"an invalid metadata retention":         {"orders clicks --with retention=9d __remote_log_metadata:retention.ms=soon", "^2 ", ""},
		"another topic than the selected one":   {"uneven racks=1 --topic=orders --with brokers=2 new:retention=1d" + added, "^1 .*export is for orders", "--create"},
		"a plan's added partitions":             {asPlan + "orders more", "^0 # This script alters.*--partitions 4", ""},
		"the running count is no reduction":     {"orders fewer --with partitions=2 retention=9d", "^0 ", "reduce"},
		"sizes suggest no change":               {asPlan + "sizes table", "^0 ", "orders"},
		"a workload is no broker setting":       {asPlan + "orders broker throughput=1kB/s linger.ms=5 horizon=9d", "^0 ", "on the brokers"},
		"a service keeps a typed factor":        {asPlan + "--service=amazon-msk table brokers=3", "--replication-factor 2", ""},
		"a default retention is specified":      {asPlan + "broker colliding", "^0 ", "No retention time"},
		"the consent to end tiering":            {"remote.storage.enable=true --with remote.storage.enable=false", "^1 .*remote.log.delete.on.disable", ""},
		"a deletion beside another config":      {"orders --with retention=1d segment.ms=1h replicas=3", "Reassign after", ""},
		"a larger segment deletes nothing":      {"segment.ms=1h --with segment.ms=2h", "^0 ", "sooner"},
		"a resource has the service's factor":   {"--format=strimzi --service=confluent-cloud retention=1d", "replicas: 3", ""},
		"a typed topic keeps its name":          {"a:throughput=1kB/s a:retention=1d", "--entity-name a ", ""},
		"an unnamed topic gets a placeholder":   {"throughput=1kB/s retention=1d --with retention=2d" + added, "--entity-name TOPIC_NAME", ""},
		"an invalid value":                      {"orders retention=soon", "^2 ", ""},
	})
}

func TestGuardsAnExportKnowsWhereEachValueIsFrom(t *testing.T) {
	const metadata, added = "__remote_log_metadata:retention.ms=40d", " new:throughput=1kB/s new:partitions=3"
	checkExports(t, map[string]exportCase{
		"a resource pins a broker's codec":        {"plain tuned --format=strimzi segment.ms=1d", "segment.ms:", "compression.type"},
		"a resource pins an inherited value":      {"inherited --format=strimzi segment.ms=1d", "segment.ms:", "retention.ms:"},
		"a resource drops a typed override":       {"--format=strimzi retention=30d --with segment.ms=1d", `retention.ms: "2592000000"`, ""},
		"a changed default is dropped":            {"plain broker --format=properties log.retention.hours=200", "^0 log.retention.ms=720000000", ""},
		"the brokers' value is a change":          {"broker topic.name=a retention=7d", "^0 WARNINGS", ""},
		"a listed internal topic has its value":   {"offsets --topic=__consumer_offsets cleanup.policy=compact", "^0 WARNINGS", ""},
		"an internal topic repeats the brokers":   {"broker topic.name=__consumer_offsets segment.ms=1d log.retention.check.interval.ms=10min", "^0 .*--add-config segment.ms=86400000 WARN", ""},
		"a typed segment time hides a real one":   {"rolling segment.ms=1h --with segment.ms=2h", "sooner", ""},
		"so it does for an inherited one":         {"orders segment.ms=1h --with segment.ms=2h", "sooner", ""},
		"a typed count hides the running one":     {"wide fewer --with partitions=2", "^[12] ", "--partitions 2"},
		"an unchanged count is no reduction":      {"wide fewer --with retention=9d", "^0 ", "reduce"},
		"a table's count is raised":               {"table --with partitions=8", "--partitions 8", ""},
		"a service replaces a typed factor":       {"--service=amazon-msk --format=strimzi replicas=2 retention=1d", "replicas: 2", ""},
		"a resource invents a factor":             {"--format=strimzi retention=1d", "^0 ", "replicas:"},
		"a service changes a running factor":      {"inherited --service=confluent-cloud --format=strimzi retention=2d", "retention.ms:", "replicas:"},
		"the metadata has no file to restore":     {"metadata orders --format=strimzi " + metadata, "UNDO.*retention.ms=-1", ""},
		"an unchanged resource needs no undo":     {"orders --format=strimzi --with retention=7d", "^0 WARNINGS", advice.RevertFile},
		"added partitions have no undo":           {"orders --format=strimzi --with partitions=4", "partitions: 4", advice.RevertFile},
		"a resource starts with a separator":      {"--format=all-strimzi table orders", "^0 ", "---"},
		"a postponed minimum looks complete":      {"retention=2d replicas=2 --format=properties --with replicas=3 min.insync.replicas=3", "^1 ", ""},
		"another topic's change looks exported":   {"orders clicks --topic=orders --with retention=9d clicks:retention=9d", "^1 .*clicks:retention", ""},
		"a workload needs no topic's name":        {"orders clicks --with horizon=9d", "^0 WARNINGS", ""},
		"a warning is repeated for each topic":    {"orders clicks --with log.cleaner.threads=2", "^1 ", "on the brokers.*on the brokers"},
		"a producer's setting needs no listing":   {asPlan + "sizes linger.ms=5", "^0 ", "not read"},
		"an invalid value counts as the default":  {"invalid --format=json log.retention.ms=3d", `"before": ""`, ""},
		"a real name becomes the placeholder":     {"named --with retention=2d", "--entity-name topic ", "TOPIC_NAME"},
		"a listed topic may be tiered":            {"orders clicks --with remote.storage.enable=false", "^0 ", anyLoss},
		"a tiered topic loses its remote records": {"orders tiered --with remote.storage.enable=false", "^2 .*delete records of tiered", ""},
		"a tiered topic's loss looks local":       {"orders tiered --with tiered:retention=1d orders:retention=9d", "permanently deletes.*remote", ""},
		"an unread topic may be tiered":           {"named --with remote.storage.enable=false", "^2 .*delete records", ""},
		"a plan creates one of Kafka's topics":    {asPlan + "internal", "--topic other", "--topic __"},
		"a table's internal topic is skipped":     {"internal table --with __consumer_offsets:segment.ms=1d fraud:retention=3d", "name __consumer_offsets", "--create"},
		"a selected topic loses without a name":   {"uneven clicks racks=1 --topic=orders --with retention=1d brokers=2", "^1 .*name orders", "name clicks"},
		"configs wait for a balancing of today":   {"uneven clicks racks=1 placement=balanced --with retention=9d", "^0 ", ""},
		"a resource lets the offsets expire":      {"offset-sizes --topic=__consumer_offsets --format=strimzi segment.ms=1d", `cleanup.policy: "compact"`, ""},
		"running topics may collide":              {asPlan + "dotted underlined", "^0 ", ""},
		"a new name collides in any order":        {asPlan + "underlined --with a.b:throughput=1kB/s a.b:partitions=1", "^2 .*collide", ""},
		"broker lines claim to alter one topic":   {"--format=all-properties orders shorter", "log.retention.ms", "alters existing"},
		"an existing topic keeps its assignment":  {"assigned --with" + added, "^0 ", "assignment"},
		"a new topic is placed as today's are":    {"spare racks=1 placement=balanced --with" + added, "--topic new --replica-assignment", ""},
		"a config alone plans no balancing":       {"uneven racks=1 placement=balanced --with retention=4d", "^0 ", ""},
		"a new topic with a size is created":      {"spare racks=1 --with placement=balanced new:topic.size=1GB" + added, "--topic new --replica-assignment", ""},
		"a measured topic is created again":       {asPlan + "sizes racks=1 placement=balanced", "^1 .*whole replica list", "--create"},
		"a table's missing topic is only altered": {"spare table throughput=1kB/s racks=1 --with placement=balanced", "--create.*--topic fraud", ""},
		"Kafka's own topics need no name":         {"orders offsets --with retention=1d brokers=2", "^[01] .*name orders", "name __"},
	})
}

func TestGuardsALevelClusterIsOfferedNoMoves(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		files, change string
		moves         bool
	}{{"spare", "placement=balanced", false}, {"uneven", "placement=balanced", true}, {"down", "placement=balanced", true}, {"spare", "replicas=3 placement=balanced", true},
		{"one-disk", "placement=balanced", true}} {
		change := changeTo(load("racks=1 disk=2TB", strings.Split(exportedFiles[c.files], nextFile)...), c.change)
		a, err := answer.CompareClusters(t.Context(), change.Before, change.After)
		require.NoError(t, err)
		var text strings.Builder
		require.NoError(t, a.Write(&text, answer.Text))
		assert.Equal(t, c.moves, strings.Contains(text.String(), "the moves for this change"), "%v: %s", c, &text)
	}
}

func TestGuardsMovesStartFromTheRealCluster(t *testing.T) {
	const moves, added = "--format=reassignment disk=2TB ", " new:throughput=1kB/s new:partitions=2 new:replicas=2"
	checkExports(t, map[string]exportCase{
		"suggested moves stay on their broker":      {moves + "uneven", `^0 .*"/b".*--execute`, "No moves are suggested|do not apply them|election"},
		"suggested moves apply no config":           {moves + "uneven retention=4d", "--execute.*do not apply them", ""},
		"nothing is suggested":                      {moves + "spare retention=4d", "^0 WARNINGS.*No moves are suggested", "do not apply them"},
		"a stopped broker is no all-clear":          {moves + "down", "^1 .*is down", "No moves are suggested"},
		"a service places the replicas":             {"--format=reassignment --service=confluent-cloud table throughput=1kB/s", "^1 WARNINGS.*places the replicas itself", ""},
		"replica lists alone permit no drain":       {moves + "orders throughput=1kB/s brokers=2", "^1 WARNINGS", "--execute"},
		"nor do they permit more replicas":          {moves + "orders throughput=1kB/s --with replicas=3", "^1 WARNINGS", "--execute"},
		"a typed drain has no moves":                {moves + "table brokers=3 --with brokers=2", "^1 WARNINGS.*needs a reassignment", ""},
		"a broker setting is no move":               {moves + "spare --with log.cleaner.threads=2", "^1 ", "--execute"},
		"a throughput needs no command":             {moves + "spare --with throughput=2x", "^0 ", "--execute"},
		"a level cluster still needs its script":    {moves + "spare racks=1 --with placement=balanced retention=4d", "^1 # Change [^#]* kafka-configs", "--execute"},
		"a level cluster needs nothing":             {moves + "spare racks=1 --with placement=balanced", "^0 No replica needs", ""},
		"today's placement is balanced":             {moves + "uneven racks=1 placement=balanced --with retention=4d", "^0 .*--execute", ""},
		"a drain without racks":                     {moves + "uneven --with brokers=2", "^1 .*racks=1.*Do not remove broker 3", "--execute|Check that no"},
		"more replicas without racks":               {moves + "uneven --with replicas=3", "^1 .*racks=1", "--execute"},
		"a new topic without racks":                 {asPlan + "spare placement=balanced table throughput=1kB/s", "^1 WARNINGS.*racks=1", ""},
		"added partitions without racks":            {"uneven --with brokers=2 partitions=6", "^1 WARNINGS.*racks=1", ""},
		"a config needs no racks":                   {"uneven --with brokers=2 retention=4d", "^1 .*change orders retention.ms 259200000 345600000", "does not show where"},
		"an empty broker needs only its check":      {moves + "spare --with brokers=2", "^0 .*--broker-list 3", "--execute"},
		"a drain with sizes of some topics":         {moves + "spare clicks racks=1 --with brokers=2", "^1 .*Do not remove broker 3", "Check that no"},
		"a drain with other log directories":        {moves + "uneven racks=1 --with brokers=2 volumes=3", "^1 .*other brokers", "--execute|Check that no"},
		"a table changes the partitions":            {moves + "spare more racks=1 placement=balanced", "^1 .*partitions or the replication factor of topic orders", "--execute"},
		"a new topic needs a stopped broker":        {moves + "down racks=1 --with placement=balanced" + added + " new:replicas=3", "^[12] ", "--execute"},
		"a new topic gets its log directories":      {moves + "spare racks=1 --with placement=balanced" + added, `^0 .*"topic":"new".*"/[ab]".*--disallow-replication`, "is unknown"},
		"a new topic has no throughput":             {moves + "spare table racks=1 placement=balanced", "throughput of topic fraud is unknown", ""},
		"Kafka places a new topic":                  {"uneven racks=1 --with orders:replicas=3" + added, "--topic new --", "needs a partition reassignment|assignment (WARN|--)"},
		"added partitions get the new factor":       {moves + "spare racks=1 --with replicas=3 partitions=2", `"partition":1,"replicas":\[\d,\d,\d\].*--replica-assignment 1:2,\d:\d `, "--disallow"},
		"a resource cannot add replicas":            {"--format=all-strimzi spare racks=1 --with replicas=3 retention=4d", "^1 .*replicas: 2", ""},
		"a follower's move elects nobody":           {moves + "uneven racks=1 --with brokers=2", `"replicas":\[2,1\],"log_dirs":\["any","/[ab]"\]`, "election|rack fails"},
		"a lagging replica postpones no minimum":    {"lagging racks=1 --with brokers=2 min.insync.replicas=2", "--add-config min.insync.replicas=2 WARNINGS", ""},
		"an unapplied minimum stops writes":         {moves + "uneven racks=1 brokers=2 min.insync.replicas=3", "min.insync.replicas=2 .*--execute", ""},
		"an unapplied lower minimum is trusted":     {moves + "uneven strict racks=1 brokers=2 min.insync.replicas=1", "min.insync.replicas=2 .*--execute.*--delete-config min", ""},
		"Kafka puts partitions on a removed broker": {"uneven racks=1 --with brokers=2 replicas=1 partitions=6", "^1 ", "--partitions"},
		"a lone topic needs no name":                {"uneven racks=1 --with brokers=2 retention=1d", "^1 # .*delete records of topic orders", ""},
	})
}

func TestGuardsAPlanIsExportedAsItWasAnswered(t *testing.T) {
	t.Parallel()
	const cluster = "brokers=3 disk=1TB "
	for name, c := range map[string]struct {
		question, cluster, row string
		format                 export.Format
		says, neverSays        string
	}{
		"one partition is assumed":   {"fit", cluster, "replication.factor=3", "", "^1 WARNINGS Set the number of partitions", ""},
		"one partition is specified": {"fit", cluster, "replication.factor=3 partitions=1", "", "^0 .*--partitions 1 ", "scheduled"},
		"one partition is intended":  {"fit", cluster + "spread=none", "replication.factor=3", "", "^0 .*--partitions 1 ", ""},
		"one broker has no choice":   {"fit", "brokers=1 disk=1TB", "replication.factor=1", "", "^0 .*--partitions 1 ", ""},
		"several are assumed":        {"fit", "brokers=6 disk=1TB", "replication.factor=3", "", "^0 .*--create", ""},
		"the brokers need no count":  {"fit", cluster, "replication.factor=3 retention.ms=1d", export.Properties, "log.retention.ms=86400000", "Set the number"},
		"a solved retention":         {"retention", cluster, "partitions=3", "", `^0 .*--config retention.ms=\d+`, "retention.bytes"},
		"no retention fits":          {"retention", "brokers=3 disk=10MB", "partitions=3", "", "", "--config retention.ms"},
		"a full disk":                {"fit", "brokers=3 disk=5GB", "partitions=3", "", "a disk is full", ""},
		"a scheduled change":         {"fit", cluster + link.ClusterSteps + "=dir,10,,all,,", "partitions=3", "", "scheduled changes are not included", ""},
	} {
		t.Run(name, func(t *testing.T) {
			plan := typedPlan(c.cluster, "orders topic.produce=1MB/s "+c.row)
			plan.Question = c.question
			e, err := answer.ExportTopics(t.Context(), answer.LoadDocument(plan, answer.Input{}), nil, cmp.Or(c.format, answer.KafkaTopics))
			exportCase{says: c.says, neverSays: c.neverSays}.checkOutput(t, e, err)
		})
	}
}

func TestGuardsAServicesTopicGetsTheCheckedCounts(t *testing.T) {
	t.Parallel()
	s := answer.Load(answer.Input{Service: "confluent-cloud", Settings: pairs("orders:throughput=1kB/s")})
	e, err := answer.ExportTopics(t.Context(), s, ask(t, s, answer.Service{ID: "confluent-cloud"}), answer.KafkaTopics)
	exportCase{says: `--topic orders --partitions \d+ --replication-factor 3`}.checkOutput(t, e, err)

	for service, says := range map[string]string{"amazon-msk": "--partitions 6 --replication-factor 3", "services": "--partitions 6 (WARN|--config)"} {
		s := answer.LoadDocument(typedPlan("brokers=6 disk=1TB service="+service, "a topic.produce=1kB/s retention.ms=1d partitions=even"), answer.Input{})
		e, err := answer.ExportTopics(t.Context(), s, nil, answer.KafkaTopics)
		exportCase{says: says}.checkOutput(t, e, err)
	}
}

func TestGuardsAnAnswerForKafkasPlacementIsNotExportedAsBalanced(t *testing.T) {
	t.Parallel()
	s := load("racks=1 disk=2TB", strings.Split(exportedFiles["uneven"], nextFile)...)
	p, err := answer.ExportPlacement(t.Context(), s, ask(t, s, answer.Cluster{AnswerOnly: true}))
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(p.Steps), "--execute")
}

func TestGuardsALinkExportsOnlyWhatWasEntered(t *testing.T) {
	t.Parallel()
	const pasted = "today=complete,topic.name:orders,retention.ms:604800000"
	for name, c := range map[string]struct{ options, before, after, says, neverSays string }{
		"an example's value goes unnamed": {"", "retention.ms=1d", "retention.ms=3d", "raises retention.ms of the topic from 1 day to 3 days.*--describe", anyLoss},
		"a paste rules out a loss":        {pasted, "retention.ms=7d", "retention.ms=9d", "name orders.*UNDO.*retention.ms=604800000", anyLoss},
		"an outdated paste hides a loss":  {pasted, "retention.ms=30d", "retention.ms=9d", "permanently deletes", ""},
		"a solved value is applied":       {"solved=retention.ms", "", "retention.ms=1d segment.ms=1h", "--add-config segment.ms", "retention.ms="},
		"so it is beside a change":        {"solved=retention.ms", "retention.ms=1d", "retention.ms=1d segment.ms=1h", "--add-config segment.ms", "retention.ms="},
		"an edited solution is dropped":   {"solved=retention.ms", "retention.ms=1d", "retention.ms=2d", "--add-config retention.ms=172800000", ""},
		"an inherited value is pinned":    {"inherited=retention.ms", "", "retention.ms=1d segment.ms=1h", "--add-config segment.ms", "retention.ms="},
		"a cleared field hides a loss":    {"", "retention.ms=30d", "segment.ms=1h", "permanently deletes", ""},
		"a link's value is today's":       {"", "retention.ms=3d", "retention.ms=9d", "UNDO.*--describe", "UNDO.*--add-config"},
		"a larger segment deletes sooner": {"", "segment.ms=1h", "segment.ms=2h", "--add-config segment.ms", "sooner"},
	} {
		t.Run(name, func(t *testing.T) {
			side := func(settings string) *answer.Scenario { return answer.LoadLink(pairs(settings), pairs(c.options), nil) }
			change := answer.Change{After: side(c.after)}
			if c.before != "" {
				change.Before = side(c.before)
			}
			e, err := change.Export(t.Context(), export.KafkaConfigs)
			exportCase{says: c.says, neverSays: c.neverSays}.checkOutput(t, e, err)
		})
	}
}

func TestGuardsEachDeclaredTopicReachesItsWriter(t *testing.T) {
	t.Parallel()
	change := changeTo(load("", exportedFiles["orders"], exportedFiles["clicks"]), "retention=9d")
	change.Write = func(t *answer.TopicChange) export.Output {
		return export.Output{Text: t.Name + " ", Incomplete: t.Name == "orders"}
	}
	e, err := change.Export(t.Context(), export.KafkaConfigs)
	exportCase{says: "^1 (orders clicks|clicks orders) WARNINGS"}.checkOutput(t, e, err)
}

func TestGuardsAPlanSaysWhatComesFirst(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ question, cluster, orders, first string }{
		{"fit", "brokers=12", "retention.ms=6d", "Add the brokers first"},
		{"brokers", "", "retention.ms=6d", "Add the brokers first"},
		{"disk", "", "retention.ms=6d", "Enlarge the disks first"},
		{"brokers", "", "retention.ms=73h", ""},
		{"disk", "", "retention.ms=73h", ""},
		{"fit", "", "retention.ms=1d", "can delete records"},
		{"fit", "", "partitions=48", ""},
	} {
		plan := changeOfOrders(c.cluster, c.orders)
		plan.Question = c.question
		e, err := answer.ExportTopics(t.Context(), answer.LoadDocument(plan, answer.Input{}), nil, answer.KafkaTopics)
		require.NoError(t, err)
		assert.Contains(t, e.Text, "--alter", c)
		if assert.Contains(t, e.Warnings[0], c.first, c); c.first == "" {
			assert.NotContains(t, strings.Join(e.Warnings, " "), "no command adds", c)
		}
	}
}

func TestGuardsANewTopicsScheduledChangeIsNotDroppedSilently(t *testing.T) {
	t.Parallel()
	for steps, says := range map[string]string{"5d retention.ms=1h": "^1 .*--create.*Scheduled changes", "": "^0 .*--create"} {
		s := answer.Load(answer.Input{Settings: link.Pairs(pairs("orders:throughput=1kB/s orders:partitions=3")).With("steps", steps)})
		e, err := answer.ExportTopics(t.Context(), s, nil, answer.KafkaTopics)
		exportCase{says: says}.checkOutput(t, e, err)
	}
}
