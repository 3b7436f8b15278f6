package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/sizing"
)

// These are parts of the command lines below.
const (
	realDisks    = "racks=1 disk=2TB "
	onlyUsed     = "brokers=3 disk=1TB replicas=3 disk.used=50% retention=7d "
	nearLimit    = "brokers=3 disk=1TB replicas=3 partitions=12 throughput=3MB/s retention=3d " // 78 %
	typedRow     = "--plan=fit brokers=3 disk=1TB a:topic.produce=1kB/s a:partitions=3 a:replication.factor=3 a:retention.ms=3d "
	smallTopic   = " new:throughput=1kB/s new:partitions=2 new:replicas=2"
	deletesFirst = "^0 # This script can delete records"
)

func TestGuardsTheMetadataKeepsItsRecordsInAnExport(t *testing.T) {
	const property, config = "rlmm.config.remote.log.metadata.topic.retention.ms=", "__remote_log_metadata:retention.ms="
	checkExports(t, map[string]exportCase{
		"a shorter property replaces the config":   {"orders --with " + property + "40d " + config + "50d retention=9d", deletesFirst + ".*retention.ms=4320000000", "3456000000"},
		"JSON turns the property into a config":    {"orders --format=json --with " + property + "40d", `"scope": "broker"`, ""},
		"JSON drops the other topic":               {"orders --format=json --with " + config + "40d retention=9d", "^2 .*export|^2 .*one topic", ""},
		"a running cluster gets only the property": {"orders --format=properties --with " + property + "40d", "run this instead.*__remote_log_metadata", "can delete records\\."},
		"an invalid value is only left out":        {"orders --with " + config + "soon", "^2 ", ""},
		"a value above the property loses nothing": {"orders metadata-broker --with " + config + "40d", "^0 kafka-configs", "permanently deletes"},
		"the property counts as the topic's value": {"orders metadata-broker --with " + config + "30d", "--add-config retention.ms=2592000000", ""},
		"so does a table":                          {"metadata-table --topic=orders --with " + config + "40d", "--add-config retention.ms=3456000000", ""},
		"so does an inherited value":               {"orders metadata-all --topic=orders --with " + config + "1d", "--add-config retention.ms=86400000", ""},
		"the property hides a running topic's cut": {"orders metadata-broker metadata --topic=orders --with " + config + "40d", deletesFirst, ""},
		"an unchanged value is set":                {"orders metadata --topic=orders --with " + config + "-1", "^0 WARNINGS", ""},
		"the change of an added file is dropped":   {"orders --with shorter " + config + "40d", "name __remote.*name orders --add-config retention.ms=86400000", ""},
		"a script refuses to lift the limit":       {"--checked orders --with " + property + "-1 retention=9d", "change __remote_log_metadata retention.ms any -1", ""},
		"a script drops the property of a file":    {"--checked orders --with metadata-broker", "change __remote_log_metadata retention.ms \\S+ 2592000000", ""},
		"its change counts as a cut":               {"orders clicks --with orders:retention=2d " + config + "1d restore=3d", `step_restore\(\) {[^}]*change orders`, `step_restore\(\) {[^}]*__remote`},
		"it is changed twice":                      {"orders metadata --with orders:retention=2d " + config + "40d restore=3d", "change __remote", "change __remote.*change __remote"},
	})
}

func TestGuardsLinesForTheBrokersNameWhatTheyDelete(t *testing.T) {
	const lines = "--format=properties "
	checkExports(t, map[string]exportCase{
		"the selected topic may be cut":          {lines + "--topic=plain broker plain orders --with plain:retention=4d", "^0 log.retention.ms=345600000.*records of topic plain", "remote.storage"},
		"the loss seems to be that of one topic": {lines + "orders --with retention=4d", "can delete records that are older", ""},
		"an earlier topic's loss is forgotten":   {lines + "--topic=orders orders clicks table --with orders:retention=4d", "records of topics orders and clicks", ""},
		"a table's override keeps its records":   {lines + "--topic=orders orders table --with orders:retention=1d", "records of topic orders that", "fraud"},
		"Kafka's own topics keep theirs":         {lines + "--topic=orders orders metadata --with log.retention.hours=24", "records of topic orders that", "records of topics"},
		"one topic's value rules out a loss":     {lines + "table --with retention=9d", "can delete records", ""},
		"a typed topic's cut reaches all topics": {"--format=all-properties " + typedRow + "--with a:retention.ms=1d", "^1 WARNINGS", ""},
		"they need no placement":                 {"--format=all-properties spare table " + realDisks + "throughput=1kB/s placement=balanced", "^0 ", "places these topics"},
	})
}

func TestGuardsADeclaredTopicKeepsItsResource(t *testing.T) {
	const sized, raises = "--with brokers=3 disk=1TB orders:topic.produce=1kB/s ", "According to your input, this raises"
	checkExports(t, map[string]exportCase{
		"a running topic's resource is replaced":   {"--format=all-strimzi --plan=fit declared orders " + sized + "orders:retention.ms=9d", `^0 # These lines.*retention.ms: "777600000"`, "kind:"},
		"lines are applied as a file":              {"--format=all-terraform " + typedRow + "--with a:retention.ms=1d", "^0 # These lines", ""},
		"so they are before an unchanged topic":    {"--format=all-strimzi --plan=fit declared pasted clicked --with disk=1TB orders:topic.produce=1kB/s orders:retention.ms=9d", "^0 # These lines", ""},
		"a manifest reverts the command":           {asPlan + "--plan=fit declared " + sized + "orders:retention.ms=1d", "--alter.*can revert these commands", ""},
		"a typed value counts as read":             {asPlan + "measured --with retention=9d", "typed, and not read", "can revert"},
		"a shared resource changes another topic":  {"--format=all-terraform --plan=fit looped --with brokers=3 disk=1TB a:topic.produce=1kB/s b:topic.produce=1kB/s a:retention.ms=1d", "^1 WARNINGS.*would also change b", ""},
		"the heading omits a partly refused topic": {"--format=all-terraform --plan=fit orders " + sized + "orders:partitions=1 orders:retention.ms=1d", "^1 # Applying this file alters existing topics: orders", ""},
		"a raise of an inherited value is no loss": {"declared-plain broker --with retention=9d", raises, anyLoss},
		"nor is it in a plan":                      {"--format=all-strimzi --plan=fit declared-plain broker --with brokers=3 disk=1TB plain:topic.produce=1kB/s plain:retention.ms=9d", raises, anyLoss},
		"nor is a raise of Kafka's default":        {"declared-plain full-broker --with retention=9d", raises, anyLoss},
		"a change of all declared topics crashes":  {"declared declared-plain full-broker --with retention=9d", "plain", ""},
		"an unknown default counts as Kafka's":     {"declared-plain --with retention.bytes=9TB", "If the topic has a higher retention.bytes", ""},
		"a listed topic counts as declared":        {"plain full-broker --with retention=9d", deletesFirst + ".*permanently deletes", raises},
		"a resource is for another cluster":        {"--format=strimzi orders strimzi-cluster --with retention=9d", "strimzi.io/cluster: prod", "my-cluster"},
		"a table's own value is raised":            {"sizes table broker --topic=fraud --with retention=9d", raises, anyLoss},
		"a typed default is raised":                {"sizes log.retention.hours=72 --with retention=9d", raises, anyLoss},
	})
}

func TestGuardsAnExportChangesNoMoreAndNoLessThanItsInput(t *testing.T) {
	const pasted = "topic.name:orders,retention.ms:604800000 log.roll.hours=2 retention.ms=7d segment.bytes=1GB"
	const oneRetention = "--service=apsaramq disk=20TB "
	checkExports(t, map[string]exportCase{
		"a link pins the brokers' default":            {"--link=today=complete," + pasted, "--add-config segment.bytes=1000000000 ", ""},
		"a partial paste rules out a change":          {"--link=today=" + pasted, "--add-config retention.ms=604800000,", ""},
		"a link has no moves":                         {"--format=reassignment --link retention.ms=7d --with retention.ms=2d", "^0 WARNINGS", ""},
		"a plan drops a broker setting":               {asPlan + typedRow + "--with log.cleaner.threads=2 a:retention.ms=4d", "^1 .*Set log.cleaner.threads=2", ""},
		"today's broker setting is no change":         {asPlan + typedRow + "log.cleaner.threads=2 --with a:retention.ms=4d", "^0 ", "on the brokers"},
		"a service's one retention gets a command":    {asPlan + typedRow + oneRetention + "--with a:retention.ms=1d", "^1 WARNINGS.*one retention time", ""},
		"its other configs keep their commands":       {oneRetention + "orders:throughput=1MB/s clicks:throughput=10MB/s retention=3d --with clicks:segment.ms=1d", "^0 kafka-configs", "one retention time"},
		"a change of disk.used looks complete":        {asPlan + onlyUsed + "--with retention=4d", "^1 WARNINGS.*only their disk usage", ""},
		"a plan of disk.used has no command":          {asPlan + "--plan=fit " + onlyUsed + "--with retention.ms=4d", `change TOPIC_NAME.*for each topic\..*Undo only a topic`, ""},
		"a resource cuts the topics of disk.used":     {"--format=all-strimzi " + onlyUsed + "--with retention=4d" + smallTopic, "^1 .*KafkaTopic", "TOPIC_NAME|alters existing"},
		"so does the export of a new topic":           {asPlan + onlyUsed + "--topic=new --with retention=4d" + smallTopic, "--topic new ", "TOPIC_NAME"},
		"so does that of a listed one":                {onlyUsed + "clicks:topic.size=100GB --topic=clicks --with retention=4d restore=3d", "change clicks", "repeat the script"},
		"a table's topic is changed twice":            {"table " + onlyUsed + "--with retention=9d" + smallTopic, "each topic that the plan does not list", ""},
		"a read topic keeps its plain command":        {"pasted " + onlyUsed + "--topic=orders --with retention=4d", deletesFirst, "#!/bin/sh"},
		"a new topic gets too few partitions":         {asPlan + "disk=1TB a:throughput=5MB/s a:replicas=3 retention=3d", "^0 kafka-topics.*--partitions 5", ""},
		"the question for a count is lost":            {asPlan + "--plan=fit brokers=6 disk=1TB placement=balanced a:topic.produce=1kB/s a:replication.factor=3", "^1 WARNINGS Set the number", ""},
		"the undo of turning tiering off is wrong":    {"tiered --with remote.storage.enable=false remote.log.delete.on.disable=true", "deletes the remote records.*UNDO.*remote.storage.enable=true", ""},
		"so it is among several topics":               {"tiered orders --with tiered:remote.storage.enable=false tiered:remote.log.delete.on.disable=true", "deletes the remote records.*UNDO.*remote.storage.enable=true", ""},
		"a baseline's value counts as a change":       {"tiered orders tiered:remote.storage.enable=false --with tiered:retention=1d", "^0 .*--add-config retention.ms=86400000 WARNINGS", ""},
		"the loss of a topic named topic has no name": {"named --with topic:retention=1h", "records of topic topic that", "Undo only"},
		"an untiered topic has no remote records":     {"orders --with remote.storage.enable=true retention=1d", anyLoss, "also from remote storage"},
		"a table of the metadata proves tiering":      {"orders metadata-table --topic=orders --with remote.storage.enable=true", "Kafka rejects remote.storage.enable", ""},
		"a service prepares its brokers":              {"--service=amazon-msk orders --with remote.storage.enable=true", "^0 kafka-configs", "Kafka rejects"},
		"the undo pins a typed default":               {"plain broker log.retention.hours=720 --with retention=3d", "UNDO.*--delete-config retention.ms", "UNDO.*--add-config"},
		"a plan's size limit crashes the export":      {asPlan + "spare " + realDisks + "retention.bytes=150GB", "deletes records if a partition exceeds 150 GB", ""},
		"a resource creates its replicas with it":     {"--format=strimzi retention=2d --with replicas=3 min.insync.replicas=2", `^0 .*min.insync.replicas: "2"`, ""},
		"a typed minimum stops writes in the moves":   {"--format=reassignment uneven " + realDisks + "min.insync.replicas=3 --with brokers=2", "min.insync.replicas=2 .*--execute.*restore min.insync.replicas", ""},
	})
}

func TestGuardsAScriptKeepsItsChecksAndItsDays(t *testing.T) {
	const sale, strimzi = "retention=4d restore=9d in=10d throughput=2x for=2d", "--on=2027-01-01 --format=strimzi " + onlyUsed
	const asOverride, separately = "sets the old value as an override", "Export those separately"
	checkExports(t, map[string]exportCase{
		"a cut has no retention to return to":           {"brokers=3 disk=1TB replicas=3 disk.used=50% --with retention=2d restore=3d", "^2 .*retention to return to", ""},
		"an inherited retention can return":             {"plain --with retention=2d restore=3d", "change plain retention.ms 172800000 default:604800000", asOverride},
		"the restore pins a missing size limit":         {"throughput=1kB/s --with retention.bytes=1GB restore=3d", "Restore 3 days after the cut.*retention.bytes 1000000000 default:-1", ""},
		"an override returns as it was":                 {"pasted --with retention=2d restore=3d", "change orders retention.ms 172800000 604800000", asOverride},
		"a typed value is pinned in silence":            {onlyUsed + "--with retention=4d restore=3d", "from 50 % to 29 %.*" + asOverride + `.*Restore only a topic that it has cut.*UNDO \[\]`, ""},
		"so is a typed default":                         {"throughput=1kB/s log.retention.hours=100 --with log.retention.hours=24 restore=3d", asOverride, ""},
		"a topic beside a cut is refused":               {"orders clicks --topic=clicks --with orders:retention=2d clicks:retention=9d restore=3d", "^1 kafka-configs.*name clicks", ""},
		"a cut lengthens a table's retention":           {asPlan + "orders shorter clicks --with retention=3d restore=3d", "change orders retention.ms 604800000 86400000", ""},
		"an old plan asks for a scan":                   {asPlan + "--on=2027-03-01 --plan=fit " + onlyUsed + "today.date=2027-01-01 --with retention.ms=4d retention.restore=3d", "not_before 2027-03-05", "The scan was"},
		"an unsimulated restore precedes the load":      {"retention=7d --with retention=2d restore=auto for=3d throughput=1MB/s", `5 days after the cut`, ""},
		"the levels count a cut of all topics":          {"uneven clicked " + realDisks + "--topic=orders --with retention=1d restore=auto throughput=4x for=2d", "64 % at the peak", "above the limit"},
		"a resource has no days":                        {strimzi + "--with " + sale, "^0 # Cut on 2027-01-11. Restore on 2027-01-21", separately},
		"its other configs wait for the cut":            {strimzi + "--with segment.ms=1h " + sale, separately, ""},
		"a cut for today needs no second export":        {strimzi + "--with segment.ms=1h retention=4d restore=3d", "Revert it", separately},
		"a later cut is made before the moves":          {"--format=reassignment uneven " + realDisks + "--with brokers=2 retention=1d restore=9d in=10d throughput=2x for=2d", "--execute", "precede the move"},
		"a load removes the check of disk.used":         {"--on=2027-01-01 " + onlyUsed + "--with retention=4d throughput=2x for=2d", "^0 #!/bin/sh # The disks do not need this cut", ""},
		"a typed plan is a plain command next week":     {asPlan + "--on=2027-01-08 " + typedRow + "today.date=2027-01-01 --with a:retention.ms=4d", "^0 #!/bin/sh", ""},
		"it is one on its own day":                      {asPlan + "--on=2027-01-01 " + typedRow + "today.date=2027-01-01 --with a:retention.ms=4d", "# Change retention.ms of a from 3 days to 4 days. kafka-configs", "#!/bin/sh"},
		"tiering starts an unchecked local limit":       {"--checked orders --with remote.storage.enable=true", "local.retention.ms -2 same", ""},
		"an unread local limit is not checked":          {"--checked throughput=1kB/s --with local.retention.ms=2d", "local.retention.ms -2 172800000", ""},
		"nor is a size limit of disk.used":              {onlyUsed + "--with retention.bytes=1GB" + smallTopic, "change TOPIC_NAME retention.bytes -1 1000000000", ""},
		"no limit needs no check":                       {"brokers=3 disk=1TB replicas=3 disk.used=50% --with retention=-1", "--add-config retention.ms=-1", "#!/bin/sh"},
		"nor does another config":                       {onlyUsed + "--with segment.ms=1h" + smallTopic, "^1 kafka-configs.*--topic new", ""},
		"a config waits for a move that copies nothing": {"spare " + realDisks + "--with placement=balanced segment.ms=1d" + smallTopic, "^1 kafka-configs", ""},
		"it waits for a move that is not exported":      {"uneven disk=2TB --with brokers=2 segment.ms=1d", "^1 kafka-configs", ""},
		"a script lacks the caution of its disks":       {"--checked " + nearLimit + "--with disk=2TB retention=5d", "^0 #!/bin/sh # Add the new disk space first", ""},
		"it lacks that of a full disk":                  {"--checked " + nearLimit + "--with retention=9d", "^0 #!/bin/sh # This change can fill a disk", ""},
		"it puts partitions on a removed broker":        {"uneven clicked " + realDisks + "--with brokers=2 orders:partitions=6 clicks:retention=4d", "add_partitions orders 4 6 --replica-assignment", ""},
	})
}

func TestGuardsAnExportSaysWhetherItFillsADisk(t *testing.T) {
	const large, fills = " b:throughput=3MB/s b:partitions=6", "can fill a disk"
	const quota = "brokers=2 disk=90TB throughput=400kB/s partitions=64 retention=6h local.retention.ms=1h segment.bytes=1MiB " + uploadQuota + "="
	const survives = "brokers=4 disk=1TB replicas=3 partitions=12 throughput=3MB/s retention=3d "
	checkExports(t, map[string]exportCase{
		"a new topic precedes its disks":         {nearLimit + "--with disk=3TB" + large, "^0 # Add the new disk space first", ""},
		"it precedes its volumes":                {nearLimit + "--with volumes=3" + large, "^0 # Add the new disk space first", ""},
		"it precedes its brokers":                {nearLimit + "--with brokers=9" + large, "^0 # Add the new brokers", "disk space first"},
		"a small one need not wait":              {nearLimit + "--with disk=3TB" + smallTopic, "^0 kafka-topics", ""},
		"a lost broker goes unnamed":             {survives + "survive=broker --with retention=4d", "does not fit if a broker is lost", ""},
		"tiering outruns its upload quota":       {quota + "100kB --with remote.storage.enable=true", "^0 # This change can fill a disk.*upload quota", ""},
		"a higher quota suffices":                {quota + "9MB --with remote.storage.enable=true", "^0 kafka-configs", "upload quota"},
		"a cluster survives it":                  {survives + "survive=broker --with retention=2d", "^0 ", "does not fit"},
		"a lost rack is called a broker":         {"brokers=8 disk=1TB replicas=3 partitions=24 throughput=6MB/s retention=3d survive=rack racks=4 --with retention=4d", "if a rack is lost", ""},
		"a plan passes its limit in silence":     {asPlan + typedRow + "a:topic.produce=3MB/s a:partitions=12 --with a:retention.ms=88h", "above the limit", ""},
		"a refused move hides a full disk":       {"uneven disk=2TB --with replicas=3 retention=30d", "After this change, a disk is full", "disk space first"},
		"an assumed retention gives a date":      {"brokers=3 disk=1TB replicas=3 partitions=12 throughput=3MB/s --with retention=30d", `a disk fills up\.`, "is full in"},
		"a cut is blamed for the growth":         {onlyUsed + "disk.growth=20GB/day --with retention=6d", "full after.*A command changes only one topic", fills},
		"a harmless throughput need not wait":    {nearLimit + "--with throughput=2800kB/s retention=80h", "^0 kafka-configs", ""},
		"a resource looks balanced":              {nearLimit + "--format=strimzi --with placement=balanced retention=2d", "^1 .*cannot assign replicas", ""},
		"so does one of Terraform":               {nearLimit + "--format=terraform --with placement=balanced retention=2d", "^1 .*cannot assign replicas", ""},
		"so does that of a new topic":            {"--format=all-strimzi spare table " + realDisks + "throughput=1kB/s placement=balanced", "^1 .*Kafka places these topics.*cannot assign replicas", ""},
		"so does a topic without brokers":        {nearLimit + "--with placement=balanced" + smallTopic, "^1 .*needs a reassignment", ""},
		"so does one without log directories":    {asPlan + "spare table " + realDisks + "throughput=1kB/s placement=balanced", "^1 .*cannot choose log directories", "Kafka places"},
		"a service needs no scan":                {asPlan + "--service=confluent-cloud table throughput=1kB/s placement=balanced", "^0 .*places the replicas itself", ""},
		"a removed log directory looks empty":    {"uneven " + realDisks + "--with log.dirs=/a retention=4d", "^1 .*empty a log directory", ""},
		"so does a typed one":                    {nearLimit + "volumes=2 --with volumes=1 retention=4d", "empty a log directory", ""},
		"a config is complete beside a new disk": {"spare " + realDisks + "--with add_dir=/c retention=4d", "^0 kafka-configs", ""},
	})
}

func TestGuardsTheStepsOfAPlacementAreComplete(t *testing.T) {
	const steps, moves, plan = "--format=placement ", "--format=reassignment ", "--format=placement --plan=fit "
	const balanced, newRow = "--with " + realDisks + "placement=balanced ", "new:topic.produce=1kB/s new:partitions=3"
	const notApplied, reassigned = "do not apply them", "only after its replicas have been reassigned"
	checkExports(t, map[string]exportCase{
		"a drain also balances":                     {steps + "uneven " + realDisks + "--with brokers=2", `^0 STEP Save the moves.*"partition":3`, `"partition":[012]`},
		"a new topic is not created":                {steps + "spare " + realDisks + "--with placement=balanced" + smallTopic, "^0 STEP Create.*--topic new.*No retention time", ""},
		"it is created twice":                       {plan + "uneven " + balanced + newRow, "--create.*--execute", "--create.*--create"},
		"it is not checked without moves":           {plan + "level " + balanced + newRow, "^0 STEP Create.*STEP Check", ""},
		"a config without moves is dropped":         {plan + "level " + balanced + "orders:retention.ms=4d", "^0 STEP Run.*--add-config retention.ms=345600000", ""},
		"a config has no undo":                      {plan + "uneven " + balanced + "orders:retention.ms=4d", "UNDO.*retention.ms=259200000", ""},
		"it runs without its moves":                 {plan + "skewed --with disk=2TB brokers=2 orders:retention.ms=4d", "^1 WARNINGS.*racks=1", ""},
		"a level cluster has no step":               {plan + "level " + balanced, "^0 WARNINGS", ""},
		"a postponed minimum looks set":             {steps + "spare " + realDisks + "--with replicas=3 min.insync.replicas=4", "^1 .*min.insync.replicas of topic orders is not included", ""},
		"a drain that leaves a replica looks done":  {plan + "running --with " + realDisks + "brokers=2", "^1 .*Do not remove broker 3", ""},
		"a service has no steps":                    {steps + "--service=confluent-cloud table throughput=1kB/s", "^1 WARNINGS.*places the replicas itself", ""},
		"its balancing looks done":                  {moves + "--service=confluent-cloud table throughput=1kB/s placement=balanced", "^1 WARNINGS.*places the replicas itself", "scan"},
		"its added replicas need no scan":           {moves + "--service=confluent-cloud table throughput=1kB/s --with replicas=3", "^1 WARNINGS.*places the replicas itself", ""},
		"its config needs no move":                  {"--service=confluent-cloud table throughput=1kB/s --with retention=9d", "^0 ", "No moves"},
		"a new disk seems to fill itself":           {moves + "spare " + realDisks + "--with volumes=3", "^1 .*Kafka moves no replica", ""},
		"moves count on an unapplied retention":     {steps + "--for=retention uneven " + realDisks + "brokers=2 throughput=1MB/s", notApplied, ""},
		"they count on unapplied partitions":        {moves + "uneven " + realDisks + "brokers=2 partitions=6", notApplied, ""},
		"they count on an unapplied default":        {moves + "uneven " + realDisks + "log.retention.hours=1 placement=balanced", notApplied, ""},
		"their own steps apply a change":            {moves + "uneven " + realDisks + "--with placement=balanced retention=1d", "--execute", notApplied},
		"they need no config":                       {moves + "uneven " + realDisks + "placement=balanced", "--execute", notApplied},
		"a drain looks like a balancing":            {asPlan + "uneven " + realDisks + "brokers=2", "^1 .*removes broker 3.*" + reassigned, "No replica needs to move"},
		"a drain without a possible move is silent": {"running " + realDisks + "--with brokers=2", "^1 .*removes broker 3.*" + reassigned, ""},
		"added replicas look like a balancing":      {asPlan + "uneven " + realDisks + "--with retention=4d replicas=3", "^1 .*" + reassigned, ""},
		"an empty broker needs no move":             {"spare " + realDisks + "--with brokers=2", "No replica needs to move", ""},
	})
}

// The CLI saves the config export as the script that the steps of the moves run.
func TestGuardsOnlyTheSameScriptStandsForThatOfTheMoves(t *testing.T) {
	t.Parallel()
	const today = "uneven " + realDisks
	change, err := changeBetween(readCaseInput(today), readCaseInput("brokers=2 retention=4d"))
	require.NoError(t, err)
	moves, err := change.Moves(t.Context())
	require.NoError(t, err)
	for changes, isSame := range map[string]bool{"brokers=2 retention=4d": true, "brokers=2 retention=5d": false, "retention=4d": false} {
		e, err := exportOf(t.Context(), today+"--with "+changes)
		require.NoError(t, err)
		assert.Equal(t, isSame, e.HasStepsOf(moves), changes)
	}
}

func TestGuardsAnEarlierWhatIfStillMarksItsExportAsDeleting(t *testing.T) {
	t.Parallel()
	scan := func(whatIfs string) *answer.Answer {
		return ask(t, answer.Load(readCaseInput("spare clicked "+realDisks+whatIfs).Input), answer.Scan{})
	}
	for whatIfs, says := range map[string]string{
		"orders:retention.ms=1d clicks:retention.ms=9d": deletesFirst + ".*undoes orders[^}]*Deleted records do not return",
		"orders:retention.ms=9d clicks:retention.ms=1d": deletesFirst,
		"orders:retention.ms=9d":                        "^0 kafka-configs.*only the new value keeps",
	} {
		e, _ := answer.ExportWhatIfs(scan(whatIfs), scan(""))
		exportCase{says: says}.checkOutput(t, e, nil)
	}
}

func TestGuardsAnExportNamesADiskThatMayFillUp(t *testing.T) {
	t.Parallel()
	for disk, mayFill := range map[string]bool{"disk=286MB": true, "disk=400MB": false} {
		said := saidBy(changeTo(steadyCluster(t, "", disk), "max.message.bytes=2MB").Export(t.Context(), export.KafkaConfigs))
		assert.Equal(t, mayFill, strings.Contains(said, "a disk may fill up"), said)
	}
}

// The page leads with the figure for balanced replicas, which a resource cannot place.
func TestGuardsAnExportFailsIfKafkasPlacementFillsTheDisksOfABalancedAnswer(t *testing.T) {
	t.Parallel()
	s := load("disk=1TB volumes=4 replicas=3 retention=3d a:throughput=9MB/s a:partitions=24 b:throughput=1kB/s b:partitions=72")
	for leading, says := range map[bool]string{true: "^1 .*Kafka places these topics itself", false: "^0 "} {
		e, err := answer.ExportTopics(t.Context(), s, ask(t, s, answer.Size{For: sizing.Brokers, Leading: leading, FirstScreen: true}), export.Strimzi)
		exportCase{says: says}.checkOutput(t, e, err)
	}
}

func TestGuardsAnEditThatIsLeftToTheUserHasItsLoss(t *testing.T) {
	t.Parallel()
	change := changeTo(load("", exportedFiles["orders"]), "retention=1d")
	change.Write = func(*answer.TopicChange) export.Output { return export.Output{Incomplete: true} }
	e, err := change.Export(t.Context(), export.Terraform)
	exportCase{says: "^1 WARNINGS.*records of topic orders that are older than 1 day"}.checkOutput(t, e, err)
}
