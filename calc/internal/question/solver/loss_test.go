package solver

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// The disks allow 11 days, which is more than the default retention.ms. That still deletes records if the topic has older ones.
func TestGuardsTheOldestRecordCountsAsRetained(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=1MB/s partitions=3 replication.factor=3 brokers=3 disk=1.2TB "
	for age, want := range map[string]conf.Edits{"10d": nil, "30d": {conf.RetentionMs.ToText("2592000000").For("topic")}} {
		r := answerOnly(t, Retention, plan+"oldest.record="+age)
		assert.Equal(t, new(11*units.Day), r.RetentionMs, age)
		assert.Equal(t, want, r.Shortened, age)
	}
}

// The limit holds 2 days at the off-peak throughput, but the daily peak writes as much again.
func TestALimitThatOnlyThePeakReachesCutsTheRetention(t *testing.T) {
	t.Parallel()
	r := answerOnly(t, SizeLimit, "topic.produce=10MB/s topic.peak=70MB/s topic.peak.hours=4h retention.ms=40h partitions=3 replication.factor=3 brokers=3 disk=2.2TB")
	assert.Contains(t, r.Draft().Brief().Cause, "records stay for 23 hours 45 minutes") // 573 GB at 20 MB/s ÷ 3
}

// describedTopic is the output of kafka-topics.sh for a topic with four partitions.
func describedTopic(name, configs string) string {
	return fmt.Sprintf("Topic: %s\tPartitionCount: 4\tReplicationFactor: 1\tConfigs: %s\n", name, configs)
}

// sizesOfOrders is the output of kafka-log-dirs.sh for one broker.
func sizesOfOrders(sizes ...int64) string {
	var partitions []string
	for i, size := range sizes {
		partitions = append(partitions, fmt.Sprintf(`{"partition":"orders-%d","size":%d,"offsetLag":0,"isFuture":false}`, i, size))
	}
	return `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[` + strings.Join(partitions, ",") + "]}]}]}"
}

func askAbout(target Target, settings string, files ...string) Request {
	req := ask(target, settings)
	for i, text := range files {
		req.Files = append(req.Files, cluster.File{Name: fmt.Sprint("file", i), Data: []byte(text)})
	}
	return req
}

func solutionOf(t *testing.T, req Request) *Solution {
	in, q := Load(req)
	q.AnswerOnly = true
	r, err := SolveScenario(in, q, nil)
	require.NoError(t, err)
	return r
}

func TestGuardsASolvedValueDeletesNoRecordUnannounced(t *testing.T) {
	t.Parallel()
	const (
		deletes, mayDelete, keeps = "deletes records", "deletes any older records", ""

		disk = "brokers=1 disk=500GB "  // a partition may have about 100 GB
		slow = "topic.produce=100kB/s " // a partition receives 15.1 GB in a week
		fast = "topic.produce=1MB/s "   // the disk holds 4.6 days
	)
	orders := func(configs string) string { return describedTopic("orders", configs) }
	week, hot, even := orders("retention.ms=604800000"), sizesOfOrders(5e9, 600e9, 5e9, 5e9), sizesOfOrders(5e9, 5e9, 5e9, 5e9)
	hourly := orders("retention.ms=604800000,segment.ms=3600000")
	reserved := func(limit string) Request { // 2 TB allow less than 500 GB per partition
		req := askAbout(Throughput, "storage=2TB replication.factor=3", orders("retention.ms=604800000,retention.bytes="+limit))
		req.Service = "ibm-event-streams"
		return req
	}
	for name, c := range map[string]struct {
		Request
		want string
	}{
		"one hot partition is above the limit":     {askAbout(SizeLimit, disk+slow, hot), deletes},
		"its retention time is unknown":            {askAbout(SizeLimit, disk+slow, orders(""), hot), deletes},
		"all partitions are below the limit":       {askAbout(SizeLimit, disk+slow, even), mayDelete},
		"the average partition is above the limit": {askAbout(SizeLimit, disk+slow+"topic.size=600GB", week), deletes},
		"a week of writes exceeds the limit":       {askAbout(SizeLimit, disk+fast, week), deletes},
		"a week of writes stays below the limit":   {askAbout(SizeLimit, disk+slow, week), mayDelete},
		"only the busiest partition reaches it":    {askAbout(SizeLimit, disk+"topic.produce=500kB/s skew=zipf", week), deletes},
		"it does so only with a backlog":           {askAbout(SizeLimit, disk+slow+"skew=zipf backlog=80GB", week), deletes},
		"only the age of the records is known":     {askAbout(SizeLimit, disk+slow+"oldest.record=3d", week), mayDelete},
		"nobody knows the throughput":              {askAbout(SizeLimit, disk, week), deletes},
		"an endless log reaches the limit one day": {askAbout(SizeLimit, disk+"topic.produce=100B/s", orders("retention.ms=-1")), deletes},

		"a partition holds more than a week of writes": {askAbout(SizeLimit, slow, week, hot), deletes},
		"it holds less than one segment more":          {askAbout(SizeLimit, slow, week, sizesOfOrders(16e9, 15e9, 15e9, 15e9)), mayDelete},
		"the throughput follows from the sizes":        {askAbout(SizeLimit, "", hourly, sizesOfOrders(16e9, 15e9, 15e9, 15e9)), mayDelete},
		"the throughput follows from a typed size":     {askAbout(SizeLimit, "topic.size=1GB partitions=4 retention.ms=7d segment.ms=1h"), mayDelete},
		"the limit covers eight hourly segments more":  {askAbout(SizeLimit, slow, hourly, sizesOfOrders(16e9, 15e9, 15e9, 15e9)), mayDelete},
		"it holds less than an hourly segment more":    {askAbout(SizeLimit, slow, hourly, sizesOfOrders(15.21e9, 15e9, 15e9, 15e9)), mayDelete},

		"the time is below today's":          {askAbout(Retention, disk+fast, week), deletes},
		"a description has Kafka's week":     {askAbout(Retention, disk+fast, `{"format": "partsize-cluster/1", "topics": [{"name": "orders"}]}`), deletes},
		"the time is above today's":          {askAbout(Retention, disk+slow, week), keeps},
		"the brokers' default may be longer": {askAbout(Retention, disk+slow, orders("")), mayDelete},
		"a measured topic has that default":  {askAbout(Retention, disk+fast, orders(""), hot), deletes},
		"its default may be unlimited":       {askAbout(Retention, disk+slow, orders(""), even), mayDelete},
		"only its sizes are known":           {askAbout(Retention, disk+slow, even), mayDelete},
		"a measured topic has its own week":  {askAbout(Retention, disk+slow, week, even), keeps},
		"its oldest record is younger":       {askAbout(Retention, disk+slow+"oldest.record=3d", even), keeps},
		"a typed topic may exist":            {askAbout(Retention, disk+fast), mayDelete},
		"a young topic is kept forever":      {askAbout(Retention, disk+slow+"oldest.record=1d", orders("retention.ms=-1")), deletes},
		"a young topic is kept for a week":   {askAbout(Retention, disk+fast+"oldest.record=1d", week), deletes},
		"remote storage keeps the records":   {askAbout(Retention, disk+fast+"remote.storage.enable=true"), keeps},

		"a reservation lowers today's limit": {reserved("1000000000000"), deletes},
		"a reservation raises today's limit": {reserved("1000000000"), mayDelete},
	} {
		t.Run(name, func(t *testing.T) {
			r := solutionOf(t, c.Request)
			b := r.Draft().Brief()
			assert.Equal(t, c.want == deletes, r.Shortened != nil, b.Headline)
			assert.Equal(t, c.want == deletes, strings.Contains(b.Headline, deletes), b.Headline)
			require.NotEmpty(t, b.Next)
			assert.Contains(t, b.Next[0].Type, "retention.")
			_, caution, _ := strings.Cut(b.Next[0].For, "; ")
			assert.Equal(t, c.want, caution)
		})
	}
}

// Each partition may have about 30 GB. In a week, one of audit receives 1.5 GB, and one of orders 151 GB.
func TestGuardsAQuietTopicHidesNoLossOfABusyOne(t *testing.T) {
	t.Parallel()
	const topics = `{"format": "partsize-cluster/1", "topics": [
		{"name": "audit", "count": 2, "partitions": 4, "produce": "10kB/s"}, {"name": "orders", "partitions": 4, "produce": "1MB/s"}]}`
	r := solutionOf(t, askAbout(SizeLimit, "brokers=1 disk=500GB", topics))
	assert.Equal(t, conf.Edits{conf.RetentionBytes.To(units.Unlimited).For("orders")}, r.Shortened)
}

func TestGuardsAFixHasTheLossOfTheTopicThatLosesMost(t *testing.T) {
	t.Parallel()
	topics := describedTopic("audit", "retention.ms=86400000") + describedTopic("orders", "retention.ms=604800000")
	in, q := Load(askAbout(Disk, "brokers=1 topic.produce=1kB/s", topics))
	p, err := problem.Pose(in, q.Question, progress.New(nil))
	require.NoError(t, err)
	for fix, want := range map[string]effect.Loss{
		"retention.ms=3d":               effect.Retained,
		"retention.ms=3d segment.ms=1h": effect.Retained,
		"orders:retention.ms=3d":        effect.Retained,
		"audit:retention.ms=3d":         effect.NoLoss,
		"audit:segment.ms=1h":           effect.Expired,
		"brokers=3 disk=1TB":            effect.NoLoss,
	} {
		assert.Equal(t, want, losses{problem: p}.effectOf(ask("", fix).Settings).Loss, fix)
	}
}

// A steady partition holds up to one segment more than its retention time. The limit for that time covers it, or names the loss.
func TestGuardsALimitDeletesNoSmallSegmentUnannounced(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 1))
	for range 8 {
		rate, roll := 1000*(1+random.Int64N(20)), 3600*(2+random.Int64N(23)) // per partition, and in seconds
		retention := roll * (1 + random.Int64N(30))
		topic := describedTopic("orders", fmt.Sprintf("retention.ms=%d000,segment.ms=%d000", retention, roll))
		for _, segments := range []int64{1, 2, 9} {
			size := rate*retention + segments*min(rate*roll, 1<<30) - rate*60
			r := solutionOf(t, askAbout(SizeLimit, fmt.Sprintf("produce=%dB/s", rate), topic, sizesOfOrders(size, size, size, size)))
			assert.Equal(t, int64(*r.RetentionBytes) < size, r.Shortened != nil, "%d B/s, %d B: %s", rate, size, topic)
		}
	}
}
