package answer_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// The verdicts on a lower size limit. All but the first have a threshold. One that is in doubt still counts as a loss.
const limitLoses, limitInDoubt, limitKeeps, limitKeepsIfSteady = "loses", "in doubt", "keeps", "keeps if steady"

var hasThreshold = regexp.MustCompile(`deletes records if a partition (of topic \w+ )?exceeds`)

var mayStillGrow = regexp.MustCompile(`filling up|has stopped growing`)

func limitVerdict(t *testing.T, b answer.Brief) string {
	t.Helper()
	headline := plainSpaces(b.Headline)
	said := plainSpaces(b.Headline + " " + b.Cause)
	assert.LessOrEqual(t, len(mayStillGrow.FindAllString(said, -1)), 1, said)
	isConditional := hasThreshold.MatchString(said)
	switch {
	case b.Shortened != nil && !isConditional && strings.Contains(headline, "deletes records"):
		return limitLoses
	case !isConditional || strings.Contains(said, "change deletes records"):
		return said
	case b.Shortened != nil:
		return limitInDoubt
	case mayStillGrow.MatchString(said):
		return limitKeepsIfSteady
	}
	return limitKeeps
}

// assertLimitVerdict compares one topic, and the whole cluster.
func assertLimitVerdict(t *testing.T, want, settings, changes string, files ...string) {
	t.Helper()
	today := load("brokers=3 disk=500TB replicas=1 "+settings, files...)
	changed := today.With(nil, pairs(changes)...)
	whole, err := answer.CompareClusters(t.Context(), today, changed)
	require.NoError(t, err, settings)
	for _, a := range []*answer.Answer{whole, ask(t, today, answer.Compare{With: changed})} {
		assert.Equal(t, want, limitVerdict(t, a.Brief()), "%s --with %s %s", settings, changes, files)
	}
}

func ordersWith(configs string) string {
	return "Topic: orders\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: " + configs + "\n"
}

func TestGuardsASizeLimitIsALossOnlyBelowTheLargestPartition(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 3))
	for n := range testsize.Pick(7, 70) {
		daily, days, factor := 20+random.IntN(60), 2*(1+random.IntN(4)), 1+random.IntN(3) // in GB per partition
		each := daily * days
		typed := fmt.Sprintf("partitions=3 retention=%dd ", days)
		form := []struct {
			settings string
			files    []string
			largest  int
			harmless string
		}{
			{typed + fmt.Sprintf("throughput=%dGB/d", 3*daily), nil, each, limitKeeps},
			{typed + fmt.Sprintf("throughput=%dGB/d skew=zipf", 11*daily), nil, 6 * each, limitKeeps},
			{typed + fmt.Sprintf("topic.size=%dGB", each), nil, each, limitKeepsIfSteady},
			{typed + fmt.Sprintf("topic.size=%dGB today=steady-state", each), nil, each, limitKeeps},
			{typed + fmt.Sprintf("topic.size=%dGB oldest.record=%dd", each, days/2), nil, 2 * each, limitKeeps},
			{typed + fmt.Sprintf("topic.size=%dGB remote.storage.enable=true local.retention.ms=1d", daily), nil, each, limitKeepsIfSteady},
			{"", []string{ordersWith(fmt.Sprint("retention.ms=", days*86_400_000)), logDirsOfOrders(each, 2*each, each)}, 2 * each, limitKeepsIfSteady},
		}[n%7]
		wants := map[int]string{80: limitLoses, 115: form.harmless}
		if strings.Contains(form.settings, "topic.size") { // the largest partition may have all of it, and the average one has a third
			wants[80], wants[25] = limitInDoubt, limitLoses
		}
		for percent, want := range wants {
			changes := fmt.Sprintf("throughput=%dx retention=%dd retention.bytes=%dGB", factor, days*(1+2*(n%2)), form.largest*factor*percent/100)
			assertLimitVerdict(t, want, form.settings, changes, form.files...)
		}
	}
}

func TestGuardsASizeLimitInDoubtIsALoss(t *testing.T) {
	t.Parallel()
	const size, rate = "partitions=1 topic.size=200GB ", "partitions=1 throughput=40GB/d "
	for _, c := range []struct{ settings, changes, want string }{
		{size + "retention=5d", "", limitKeepsIfSteady},
		{size + "retention=5d", "throughput=50GB/d", limitKeepsIfSteady},
		{size + "retention=5d", "throughput=90GB/d", limitLoses},
		{size + "retention=5d growth=20%/year", "", limitLoses},
		{size + "retention=5d disk.growth=1GB/d", "", limitLoses},
		{size + "retention=5d oldest.record=9d", "", limitLoses},
		{size + "retention=-1", "", limitLoses},
		{size + "retention=5d cleanup.policy=compact,delete", "", limitLoses},
		{size, "", limitKeepsIfSteady},
		{size, "throughput=50GB/d", limitLoses},
		{size, "retention=9d", limitLoses},
		{size + "oldest.record=6d", "", limitLoses},
		{rate + "retention=5d disk.growth=1GB/d", "", limitLoses},
		{rate + "retention=5d disk.growth=0", "", limitKeeps},
		{rate + "retention=5d disk.growth=500MB/d", "", limitInDoubt},
		{rate + "retention=5d disk.growth=500MB/d", "throughput=1.2x", limitLoses}, // the growth rises with it
		{"partitions=30 throughput=1200GB/d retention=5d disk.growth=5GB/d", "", limitInDoubt},
		{"partitions=30 throughput=1200GB/d retention=5d disk.growth=6GB/d", "", limitLoses},
		{"throughput=40GB/d retention=5d disk.growth=600MB/d", "", limitLoses},                // the partition count is assumed
		{"partitions=30 topic.size=200GB retention=5d disk.growth=600MB/d", "", limitInDoubt}, // one partition may have it all
		{"partitions=6 topic.size=1.2TB retention=5d", "", limitInDoubt},
		{"partitions=6 topic.size=1.2TB retention=5d", "skew=even", limitInDoubt},
		{"partitions=6 topic.size=3TB retention=5d", "", limitLoses}, // the average partition reaches it
		{"partitions=6 topic.size=1.2TB retention=5d skew=even", "", limitInDoubt},
		{"partitions=6 topic.size=3TB retention=5d skew=even", "", limitLoses},
		{"partitions=2 topic.size=200GB retention=5d skew=even", "", limitKeepsIfSteady},
		{"partitions=1 throughput=10GB/d retention=5d oldest.record=11d", "", limitKeeps},
		{"partitions=1 throughput=10GB/d retention=5d oldest.record=13d", "", limitLoses}, // retention does not delete them
		{rate + "retention=5d oldest.record=11d", "", limitLoses},
		{rate + "retention=5d backlog=1GB", "", limitLoses},
		{rate + "retention=5d", "backlog=1GB", limitLoses},
		{size + "retention=5d remote.storage.enable=true local.retention.bytes=300GB", "", limitKeepsIfSteady},
		{rate + "retention=5d remote.storage.enable=true", "", limitKeeps},
		{rate + "retention=5d remote.storage.enable=true remote.log.copy.disable=true", "", limitLoses},
		{size + "retention=5d remote.storage.enable=true", "", limitLoses}, // a service may keep only one day locally
		{size + "retention=5d remote.storage.enable=true local.retention.ms=4d", "", limitKeepsIfSteady},
		{rate + "retention=5d", "retention=30d", limitKeeps},
		{rate + "log.retention.hours=120", "retention=30d", limitKeeps},
		{rate + "log.retention.hours=480", "retention=30d", limitLoses},
		{rate, "retention=30d", limitLoses},
		{rate + "retention=5d topic.size=350GB", "retention=30d", limitLoses},
		{rate + "retention=5d burst.rate=20MB/s burst.for=6h", "retention=30d", limitLoses},
		{rate + "retention=30d horizon=1d", "", limitLoses},
	} {
		assertLimitVerdict(t, c.want, c.settings, c.changes+" retention.bytes=400GB")
	}
	today := load("brokers=3 disk=500TB replicas=1 "+rate+"retention=5d").With(nil, core.Pair{Key: "steps", Value: "1d retention.ms=30d"})
	assert.Equal(t, limitLoses, limitVerdict(t, ask(t, today, answer.Compare{With: today.With(nil, pairs("retention.bytes=400GB")...)}).Brief()))
	week := ordersWith("retention.ms=604800000")
	assertLimitVerdict(t, limitLoses, "", "retention.bytes=400GB", week, logDirsOfOrders(50, 50))  // a partition is not measured
	for limit, want := range map[string]string{"300GB": limitLoses, "500GB": limitKeepsIfSteady} { // the hot key stays in one partition
		assertLimitVerdict(t, want, "", "partitions=12 throughput=2x retention.bytes="+limit, week, logDirsOfOrders(10, 200, 10))
	}
}

func TestGuardsAListedSizeHidesNoRemoteSegments(t *testing.T) {
	t.Parallel()
	const month = "retention.ms=2592000000"
	sizes := logDirsOfOrders(40, 40, 40)
	withMetadata := strings.Replace(sizes, `"partitions":[`, `"partitions":[{"partition":"__remote_log_metadata-0","size":1000,"offsetLag":0,"isFuture":false},`, 1)
	for _, c := range []struct {
		settings string
		files    []string
		want     string
	}{
		{"", []string{sizes, ordersWith(month)}, limitKeepsIfSteady},
		{"", []string{sizes, ordersWith(month + ",confluent.tier.enable=false")}, limitKeepsIfSteady},
		{"", []string{sizes, ordersWith(month + ",confluent.tier.enable=true")}, limitLoses},
		{"", []string{sizes, ordersWith(month + ",redpanda.remote.write=true")}, limitLoses},
		{"", []string{sizes, ordersWith(month + ",remote.storage.enable=true,remote.log.copy.disable=true")}, limitLoses},
		{"orders:retention=30d", []string{sizes}, limitKeepsIfSteady},
		{"orders:retention=30d", []string{withMetadata}, limitLoses},
		{"orders:retention=30d remote.log.storage.system.enable=true", []string{sizes}, limitLoses},
		{"orders:retention=30d orders:remote.storage.enable=false", []string{withMetadata}, limitKeepsIfSteady},
		{"", []string{withMetadata, ordersWith(month)}, limitKeepsIfSteady},
	} {
		today := load("disk=1TB "+c.settings, c.files...)
		a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("orders:retention.bytes=100GB")...))
		require.NoError(t, err)
		assert.Equal(t, c.want, limitVerdict(t, a.Brief()), c)
	}
}

func TestGuardsOneLimitedTopicAmongSeveralKeepsItsOldRecords(t *testing.T) {
	t.Parallel()
	const topics = "a:throughput=1MB/s b:throughput=1MB/s partitions=4 retention=3d replicas=3 brokers=3 disk=2TB "
	for age, want := range map[string]string{"3d": limitKeeps, "5d": limitLoses, "20d": limitLoses} {
		b := change(t, topics+"a:oldest.record="+age, "a:retention.bytes=70GB")
		assert.Equal(t, want, limitVerdict(t, b), age)
		assert.NotContains(t, b.Unused, "a:oldest.record", age)
	}
}

func TestGuardsALimitBelowADisksUsedSpaceIsALoss(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ settings, changes, want string }{
		{"retention=4d", "retention.bytes=1.39TB", limitLoses},
		{"retention=4d", "retention.bytes=1.45TB", limitInDoubt},
		{"retention=4d partitions=600", "retention.bytes=1TB", limitLoses},
		{"retention=4d", "retention.bytes=1.45TB throughput=3x", limitLoses},
		{"retention=4d disk.growth=1GB/d", "retention.bytes=1.7TB", limitLoses},
		{"retention=4d disk.growth=1GB/d", "retention.bytes=1.85TB", limitInDoubt},
		{"retention=-1", "retention.bytes=3TB", limitLoses},
	} {
		assert.Equal(t, c.want, limitVerdict(t, change(t, "brokers=6 disk=2TB disk.used=70% replicas=3 "+c.settings, c.changes)), c)
	}
}

func TestGuardsAThresholdNamesWhatItRestsOn(t *testing.T) {
	t.Parallel()
	const rate, broker = "partitions=4 throughput=160GB/d ", "node.id=1\nlog.retention.hours=168\n"
	const two = "a:throughput=160GB/d b:throughput=40GB/d partitions=4 retention=5d"
	week := ordersWith("retention.ms=604800000")
	oneBroker, lacksBroker := logDirsOfOrders(50), strings.Replace(logDirsOfOrders(50, 50, 50), "orders-2", "orders-0", 1)
	for _, c := range []struct {
		settings, changes string
		files             []string
		says              string
		isInDoubt         bool
	}{
		{rate + "retention=5d", "", nil, `exceeds 400 GB With even writes, each partition has 20[01] GB\.$`, false},
		{rate + "retention=5d", "retention=6d", nil, `exceeds 400 GB within 5 days With even writes, each partition has 20[01] GB\.`, false},
		{rate + "retention=5d", "retention=-1", nil, `exceeds 400 GB within 5 days`, false},
		{rate + "retention=5d", "throughput=1.5x", nil, `each partition has 30[01] GB`, false},
		{rate + "retention=5d", "throughput=0.5x", nil, `each partition has 20[01] GB`, false},
		{rate + "retention=5d", "retention=2d", nil, `older than 2 days.* The size limit deletes records if a partition exceeds 400 GB\. With even`, true},
		{rate + "retention=5d", "skew=zipf", nil, `With this skew, the largest partition has 38\d GB`, false},
		{rate + "retention=5d disk.growth=100MB/d", "", nil, `has 20[01] GB, and 22\d GB after a year`, true},
		{rate, "", nil, `has 28\d GB\. This assumes that the retention time is 7 days`, false},
		{rate, "retention=8d", nil, `exceeds 400 GB With even writes, each partition has 32\d GB\. This assumes`, false},
		{"partitions=4 topic.size=200GB retention=5d", "", nil, `all of the topic's writes has 2\d\d GB\..* may still be filling up`, false},
		{"", "", []string{week, logDirsOfOrders(50, 90, 70)}, `The largest listed partition has 90 GB today\.`, false},
		{"today=steady-state", "throughput=2x", []string{week, logDirsOfOrders(50, 90, 70)}, `has 90 GB today, and may reach 18\d GB\.`, false},
		{"", "", []string{ordersWith("retention.ms=604800000,remote.storage.enable=true,local.retention.ms=86400000"), logDirsOfOrders(20, 20, 20)}, `With its remote segments, the largest listed partition may have 1[3-6]\d GB`, false},
		{"", "", []string{broker, logDirsOfOrders(50, 90, 70)}, `No file shows the retention time of topic orders`, true},
		{"orders:retention=7d", "", []string{oneBroker}, `may lack some partitions of topic orders`, true},
		{"orders:retention=7d", "", []string{lacksBroker}, `may lack some partitions`, true},
		{"throughput=20GB/d", "", []string{week, logDirsOfOrders(40, 40)}, `may lack some partitions`, true},
		{two, "", nil, `if a partition exceeds 400 GB.* tightest for topic a\. With even writes, each partition has 20[01] GB`, false},
		{two, "b:retention.bytes=60GB", nil, `exceeds it, such as 60 GB in topic b.* each partition has 50`, false},
		{two, "b:retention.bytes=-1", nil, `if a partition of topic a exceeds 400 GB`, false},
		{two + " c:throughput=2TB/d", "", nil, `Among the topics below it, the limit is tightest for topic a`, true},
		{two, "b:retention=9d", nil, `exceeds 400 GB The limit`, false},
	} {
		today := load("brokers=3 disk=50TB "+c.settings, c.files...)
		a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("retention.bytes=400GB "+c.changes)...))
		require.NoError(t, err, c)
		b := a.Brief()
		said := b.Headline + " " + b.Cause + " "
		for _, f := range b.Findings {
			said += fmt.Sprint(f)
		}
		assert.Regexp(t, c.says, plainSpaces(said), c)
		assert.Equal(t, c.isInDoubt, b.Shortened != nil, c)
	}
}

func TestGuardsASolvedLimitIsTheSmallestWithAThreshold(t *testing.T) {
	t.Parallel()
	for topic, isEven := range map[string]bool{
		"throughput=10MB/s partitions=24": true, "throughput=4MB/s partitions=6 skew=zipf": false, "topic.size=2TB partitions=6 skew=even": true,
	} {
		today := topic + " retention=3d replicas=1 brokers=3"
		headline := plainSpaces(ask(t, load(today), answer.Size{For: "retention.bytes"}).Brief().Headline)
		assert.Equal(t, isEven, strings.Contains(headline, "writes are even"), headline)
		var limit int
		_, err := fmt.Sscanf(headline, "retention.bytes=%dGB", &limit)
		require.NoError(t, err, headline)
		for gigabytes, loses := range map[int]bool{limit: false, limit - 1: true} {
			b := change(t, today, fmt.Sprintf("retention.bytes=%dGB", gigabytes))
			assert.Equal(t, loses, limitVerdict(t, b) == limitLoses, "%s: %d GB", topic, gigabytes)
		}
	}
}

func TestGuardsAnExportWordsASizeLimitAsAComparisonDoes(t *testing.T) {
	t.Parallel()
	const topic, other = "t:throughput=160GB/d t:partitions=4 t:retention=5d brokers=3 disk=9TB ", "u:throughput=1GB/d u:partitions=1 u:retention=5d "
	const threshold, loss = `deletes records if a partition (of topic t )?exceeds 400 GB`, `(?i)permanently|are lost|can delete records`
	for name, c := range map[string]exportCase{
		"a threshold reads as a loss":        {topic + "--with t:retention.bytes=400GB", threshold + `\. With even writes`, loss},
		"a typed old limit makes it one":     {topic + "t:retention.bytes=1TB --with t:retention.bytes=400GB", threshold, loss},
		"a doubt makes it one":               {topic + "disk.growth=1MB/d --with t:retention.bytes=400GB", threshold, loss},
		"a loss reads as a threshold":        {topic + "--with t:retention.bytes=100GB", "permanently", "if a partition"},
		"a threshold hides a shorter time":   {topic + "--with t:retention.bytes=400GB t:retention=2d", "permanently.*" + threshold, ""},
		"it hides the loss of its own topic": {topic + other + "--with t:retention.bytes=400GB t:retention=2d u:segment.ms=9d", "can delete records of topic t.*permanently", ""},
		"it hides that of another topic":     {topic + other + "--with t:retention.bytes=400GB u:retention.bytes=1GB", "can delete records of topic u\\..*" + threshold, ""},
		"a saved script lacks it":            {topic + other + "--with t:retention.bytes=400GB u:segment.ms=9d", "^0 # .* " + threshold + ".* WARNINGS .*" + threshold, loss},
		"an unknown time is cut in silence":  {"t:throughput=160GB/d t:partitions=4 --with t:retention.bytes=400GB t:retention=8d", "higher retention.ms", ""},
		"another topic's limit hides it":     {topic + other + "--topic=t --format=strimzi --with retention.bytes=400GB", threshold, loss},
		"a listed loss lacks its warning":    {asPlan + "down retention.ms=-1 --with retention.bytes=60GB", "permanently deletes", ""},
		"a listing makes it a loss":          {"spare disk=9TB --with orders:retention.bytes=400GB", threshold, loss},
	} {
		t.Run(name, c.check)
	}
}

func TestGuardsEveryQuestionJudgesASizeLimitAlike(t *testing.T) {
	t.Parallel()
	const week = "retention.ms=604800000"
	topics, sizes := ordersWith(week), logDirsOfOrders(100, 200, 100)
	for gigabytes, want := range map[int]string{150: limitLoses, 300: limitKeepsIfSteady} {
		limit := fmt.Sprintf(" retention.bytes=%dGB", gigabytes)
		typed := ask(t, load("disk=500TB"+limit, topics, sizes), answer.Cluster{AnswerOnly: true})
		assert.Equal(t, want, limitVerdict(t, typed.Brief()), "without a baseline")

		solved, _ := solveChange(t, load(fmt.Sprintf("disk=%dGB", gigabytes*3/2), topics, sizes), "retention=30d", "retention.bytes")
		assert.Equal(t, want, limitVerdict(t, solved.Brief()), "solved")

		const brokers, row = "brokers=1 disk=1TB", "orders partitions=1 replication.factor=1 topic.size=200GB retention.ms=7d"
		plan := typedPlan(brokers, row+limit)
		plan.Baseline = new(typedPlan(brokers, row))
		assert.Equal(t, want, limitVerdict(t, askPlan(t, plan).Brief()), "a plan")
	}
	for settings, want := range map[string]string{"partitions=6": limitInDoubt, "partitions=6 skew=even": limitInDoubt, "skew=even": limitLoses,
		"": limitLoses, "partitions=6 throughput=240GB/d": limitLoses} {
		s := load("brokers=6 disk=9TB replicas=1 retention.bytes=400GB "+settings, "name,size,retention.ms,retention.bytes\norders,1.2TB,5d,-1\n")
		assert.Equal(t, want, limitVerdict(t, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief()), settings)
	}
	// Without a baseline, today's partitions may be fewer, and remote storage may have the records of a busier time.
	for _, c := range []struct{ configs, limit, want string }{
		{week, "250GB", limitKeeps}, {week, "100GB", limitLoses}, {week + ",remote.storage.enable=true", "250GB", limitLoses},
	} {
		s := load("brokers=3 disk=1TB throughput=30GB/d retention.bytes="+c.limit, ordersWith(c.configs))
		assert.Equal(t, c.want, limitVerdict(t, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief()), c)
	}
}

func TestGuardsAThresholdStaysWithALongHeadline(t *testing.T) {
	t.Parallel()
	today := load("partitions=1 replicas=1 brokers=1 disk=1TB topic.size=200GB retention=5d")
	a, _ := solveChange(t, today, "retention=7d", "retention.bytes")
	b := a.Brief()
	assert.Regexp(t, `deletes records if a partition exceeds \d+ GB within 5 days\.? A partition with all`, plainSpaces(b.Headline+" "+b.Reading))
	assert.Equal(t, 1, strings.Count(b.Headline+b.Cause, "deletes records"), b.Cause)
}

func TestGuardsACompactedTopicGetsTheSolvedLimitOfItsWrites(t *testing.T) {
	t.Parallel()
	b := ask(t, load("throughput=10GB/d partitions=1 retention=3d cleanup.policy=compact,delete"), answer.Size{For: "retention.bytes"}).Brief()
	assert.Regexp(t, `retention.bytes=30(\.\d)?GB`, b.Headline)
}

func TestGuardsAnExportOfAScannedClusterStatesEachLossOnce(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(t, err)
	plain := string(data)
	tiered := strings.Replace(plain, `"broker_defaults":{`, `"broker_defaults":{"confluent.tier.enable":"true",`, 1)
	loss := regexp.MustCompile(`(?i)permanently lost|permanently deletes|can delete records|deletes records if`)
	for _, c := range []struct {
		snapshot, changes string
		want              []string
	}{
		{plain, "orders:retention=1d", []string{"Permanently lost"}},
		{plain, "orders:retention=1d clicks:segment.ms=9d", []string{"Permanently lost"}},
		{plain, "orders:retention.bytes=5TB", []string{"deletes records if"}},
		{plain, "orders:retention.bytes=5TB orders:retention=1d", []string{"Permanently lost", "deletes records if"}},
		{plain, "orders:retention.bytes=5TB clicks:retention=1h", []string{"Permanently lost", "deletes records if"}},
		{tiered, "orders:retention.bytes=5TB", []string{"Permanently lost"}},
	} {
		e, err := changeTo(load("", c.snapshot), c.changes).Export(t.Context(), export.KafkaConfigs)
		require.NoError(t, err, c.changes)
		assert.Equal(t, c.want, loss.FindAllString(strings.Join(e.Warnings, " "), -1), e.Warnings)
	}
}
