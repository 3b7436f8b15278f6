package provider

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

func ibm(t *testing.T, text string) Request {
	t.Helper()
	r, err := Parse(&ibmEventStreams, text)
	require.NoError(t, err)
	return r
}

func ibmAccount(t *testing.T, text string) Account {
	t.Helper()
	a, ok := NewAccount(ibm(t, text))
	require.True(t, ok)
	return a
}

// gib is bytes in GiB with two digits, as the page's figures are compared with.
func gib(b units.Bytes) string {
	hundredths := (int64(b)*100 + int64(units.GiB)/2) / int64(units.GiB)
	return fmt.Sprintf("%d.%02d", hundredths/100, hundredths%100)
}

// The worked examples of the page, both ways: what its formula gives, and what it says, with the reason why that differs.
// Sizes there are powers of two: Kafka's own defaults of 512 MB and 10 MB are.
//
// Reference: IBM Cloud, Understanding reserved disk usage.
func TestIBMExamples(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		retention, segment string
		reserved           units.Bytes
		gib                string // of reserved
		page               string // its words
		pageWithout        string // what its figure is made of: retention.bytes + log.segment.size, in GiB, without the indexes
	}{
		{"1GiB", "512MiB", 1_673_527_296, "1.56", "about 1.5 GB", "1.50"},
		{"50GiB", "512MiB", 56_342_085_632, "52.47", "about 50.5 GB", "50.50"},
		{"1GiB", "128MiB", 1_396_703_232, "1.30", "about 1.1 GB", "1.13"},
		{"100MiB", "512MiB", 662_700_032, "0.62", "approximately 1 GB", "0.60"}, // two segments, were the check late: 1 GiB
	} {
		a := ibmAccount(t, "log.segment.size="+c.segment+" retention.bytes="+c.retention+" segment.index.size=10MiB")
		d := a.Topics[0]
		assert.Equal(t, c.reserved, d.Each, c)
		assert.Equal(t, c.gib, gib(d.Each), c)
		retention, _ := units.ParseBytes(c.retention)
		segment, _ := units.ParseBytes(c.segment)
		assert.Equal(t, c.pageWithout, gib(retention+segment), c.page)
		assert.Equal(t, 2*10*units.MiB*(retention/segment+1), d.Each-retention-segment, "what the page's figure leaves out: the indexes")
		sum := units.Bytes(0)
		for _, term := range d.Terms {
			sum += term.Bytes
			assert.NotEmpty(t, term.Formula)
		}
		assert.Equal(t, d.Each, sum, "the terms add up")
	}
	// The defaults: 1,596 MiB.
	assert.Equal(t, 1596*units.MiB, ibmAccount(t, "partitions=1").Reserved)
}

// Reference: the same page, the first example: 200 MB a day for 5 days are 1 GB, and 100 MB for each of 10 partitions.
func TestIBMDailyVolume(t *testing.T) {
	t.Parallel()
	assert.Equal(t, units.Bytes(1_000_000_000), RetentionBytes(200_000_000, 5*units.Day, 1))
	assert.Equal(t, units.Bytes(100_000_000), RetentionBytes(200_000_000, 5*units.Day, 10))
	assert.Equal(t, units.Bytes(1), RetentionBytes(1, units.Day, 3), "rounded up")
	assert.Equal(t, units.Bytes(1<<63-1), RetentionBytes(1<<60, 36500*units.Day, 1), "held at the most there is")
	a := ibmAccount(t, "daily.volume=200MB keep=5d partitions=10")
	assert.Equal(t, 100_000_000+512*units.MiB+20*units.MiB, a.Topics[0].Each)
	a = ibmAccount(t, "daily.volume=200MB keep=5d partitions=10 retention.bytes=1GiB")
	assert.Equal(t, 1596*units.MiB, a.Topics[0].Each, "what is given goes before")
}

// Compact is flat, compact,delete is not; order and blanks do not matter.
func TestIBMCompact(t *testing.T) {
	t.Parallel()
	a := ibmAccount(t, "cleanup.policy=compact retention.bytes=50GiB partitions=3 replication.factor=3")
	assert.Equal(t, units.Bytes(3_221_225_472), a.Reserved)
	assert.True(t, a.Topics[0].Flat)
	assert.Equal(t, []string{"retention.bytes"}, a.Topics[0].Ignored)
	for _, policy := range []string{"compact,delete", "delete,compact", "delete, compact"} {
		r := Request{Service: &ibmEventStreams}
		for _, p := range []conf.Edit{conf.CleanupPolicy.ToText(policy), {Key: "retention.bytes", Value: "50GiB"}, {Key: "segment.bytes", Value: "512MiB"}, {Key: "partitions", Value: "3"}} {
			require.NoError(t, r.Set(p.Target(), p.Value))
		}
		a, _ := NewAccount(r)
		assert.Equal(t, units.Bytes(169_026_256_896), a.Reserved, policy)
	}
	ignored := Check(ibm(t, "cleanup.policy=compact retention.bytes=50GiB retention.ms=1d storage=2TB"))
	require.Equal(t, "compact.retention.ms", ignored[1].Rule)
	for _, v := range ignored[:2] {
		assert.Equal(t, Ignored, v.Effect)
		assert.False(t, v.Breach())
	}
}

// Two topics with four partitions of the default size; replicas are not counted.
func TestIBMTopics(t *testing.T) {
	t.Parallel()
	r := Request{Service: &ibmEventStreams}
	for name, n := range map[string]int64{"a": 3, "b": 1} {
		topic := Topic{Name: name, Partitions: n, Replicas: 3}
		require.NoError(t, topic.Set("retention.bytes", "1073741824"))
		require.NoError(t, topic.Set("segment.bytes", "536870912"))
		r.Topics = append(r.Topics, topic)
	}
	a, ok := NewAccount(r)
	require.True(t, ok)
	assert.Equal(t, units.Bytes(6_694_109_184), a.Reserved)
	assert.False(t, a.Known)
	assert.Equal(t, units.Bytes(7_437_899_094), a.Needed())
}

func TestIBMAdmission(t *testing.T) {
	t.Parallel()
	a := ibmAccount(t, "storage=2TB partitions=30 retention.bytes=50GiB segment.bytes=1GiB")
	one := units.Bytes(55_830_380_544)
	assert.Equal(t, 30*one, a.Reserved)
	assert.Equal(t, "83.7", a.Percent())
	assert.Equal(t, "83.7", a.PercentOf(a.Topics[0]))
	assert.Equal(t, int64(2), a.Fit(one))

	d, err := a.AddPartitions("", 2)
	require.NoError(t, err)
	assert.True(t, d.Allowed, d.Sentence)
	assert.Equal(t, int64(2), d.Fit)

	d, err = a.AddPartitions("", 3)
	require.NoError(t, err)
	assert.False(t, d.Allowed)
	assert.Equal(t, "PolicyViolation", d.Error)
	assert.Equal(t, 33*one-1_800_000_000_000, d.Over)
	assert.Contains(t, d.Sentence, "Adding 3 partitions to the topic is rejected with PolicyViolation")
	assert.False(t, d.Unverified)
	var texts []string
	for _, f := range d.Fixes {
		texts = append(texts, f.Text)
	}
	assert.Equal(t, []string{"set partitions to 32", "set storage to 4TB", "set retention.bytes to 52.4GB"}, texts)

	_, err = a.AddPartitions("", 0)
	assert.ErrorContains(t, err, "must be at least 1")
	_, err = a.AddPartitions("x", 1)
	assert.ErrorContains(t, err, "unknown topic")
}

// What the page implies of changed configurations is shown as not verified.
func TestIBMConfigure(t *testing.T) {
	t.Parallel()
	a := ibmAccount(t, "storage=2TB partitions=30 retention.bytes=50GiB segment.bytes=1GiB")
	d, err := a.Configure("", "retention.bytes", "60GiB")
	require.NoError(t, err)
	assert.False(t, d.Allowed)
	assert.True(t, d.Unverified)
	assert.Contains(t, d.Sentence, "lists only new topics and partitions")
	d, err = a.Configure("", "log.segment.size", "512MiB")
	require.NoError(t, err)
	assert.True(t, d.Allowed)
	assert.False(t, d.Unverified)
	// Smaller is allowed even where it stays above the limit.
	over := ibmAccount(t, "storage=2TB partitions=60 retention.bytes=50GiB segment.bytes=1GiB")
	d, err = over.Configure("", "retention.bytes", "40GiB")
	require.NoError(t, err)
	assert.True(t, d.Over > 0 && d.Allowed, d.Sentence)
}

func TestIBMCreate(t *testing.T) {
	t.Parallel()
	r := Request{Service: &ibmEventStreams}
	require.NoError(t, r.Set("storage", "2TB"))
	for _, c := range []struct {
		name, retention string
	}{{"small", "1GiB"}, {"middle", "200GiB"}, {"large", "1400GiB"}} {
		topic := Topic{Name: c.name, Partitions: 1}
		require.NoError(t, topic.Set("retention.bytes", c.retention))
		r.Topics = append(r.Topics, topic)
	}
	a, _ := NewAccount(r)
	more := Topic{Name: "new", Partitions: 4}
	require.NoError(t, more.Set("retention.bytes", "50GiB"))
	d := a.Create(more)
	assert.False(t, d.Allowed)
	assert.Equal(t, a.Reserved+4*56_342_085_632, d.After)
	assert.Less(t, d.Over, 200*units.GiB)
	assert.Equal(t, []Fix{set("storage", "4TB"), {Text: "set retention.bytes to 2.38GB", Main: conf.Edit{Key: "retention.bytes", Value: "2.38GB"}, Loses: true}}, d.Fixes)
	assert.Equal(t, int64(0), d.Fit)
	// Without the second topic there is room.
	r.Topics = append(r.Topics[:1], r.Topics[2])
	b, _ := NewAccount(r)
	assert.True(t, b.Create(more).Allowed)
	// A storage that is not known refuses nothing.
	free := Request{Service: &ibmEventStreams, Topics: r.Topics}
	c, _ := NewAccount(free)
	assert.True(t, c.Create(more).Allowed)
}

// The fix is the smallest sufficient storage on offer, if there is one.
func TestIBMBuys(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"storage=12TB partitions=300 retention.bytes=50GiB":               "",
		"storage=2TB partitions=100 retention.bytes=50GiB":                "8TB",
		"throughput=300 storage=4TB partitions=100 retention.bytes=50GiB": "8TB",
	} {
		got := ""
		for _, f := range Check(ibm(t, text))[0].Fixes {
			if f.Main.Key == "storage" {
				got = f.Main.Value
			}
		}
		assert.Equal(t, want, got, text)
	}
}

// 2 TB may be 2×10¹² bytes or 2 TiB: what is meant is said, and what the other would change.
func TestIBMUnits(t *testing.T) {
	t.Parallel()
	v := Check(ibm(t, "storage=2TB partitions=33 retention.bytes=50GiB segment.bytes=1GiB"))[0]
	assert.Equal(t, Refused, v.Effect)
	assert.Contains(t, v.Sentence, "The topics would fit if the storage is 2TiB, which is 2.20 TB.")
	v = Check(ibm(t, "storage=2TiB partitions=36 retention.bytes=50GiB segment.bytes=1GiB"))[0]
	assert.Equal(t, "Only 35 of 36 partitions fit within the reservation limit of 1.80 TiB (90 % of 2 TiB). "+
		"IBM Event Streams Enterprise reserves 52.0 GiB per partition.", v.Sentence)
	for text, want := range map[string]string{"2TB": "2TiB", "2 TiB": "2TB", "500GB": "500GiB", "1Gi": "1GB", "10kB": "10KiB", "10KiB": "10kB"} {
		other, _, _, ok := OtherReading(text)
		assert.True(t, ok, text)
		assert.Equal(t, want, other)
	}
	_, _, _, ok := OtherReading("2000000000000")
	assert.False(t, ok)
}

// A hundred thousand partitions of 2 TiB do not overflow.
func TestIBMLargest(t *testing.T) {
	t.Parallel()
	r := Request{Service: &ibmEventStreams}
	require.NoError(t, r.Set("storage", "12TB"))
	for i := range 1000 {
		topic := Topic{Name: fmt.Sprint("t", i), Partitions: 1_000_000}
		require.NoError(t, topic.Set("retention.bytes", "2TiB"))
		r.Topics = append(r.Topics, topic)
	}
	a, _ := NewAccount(r)
	assert.Equal(t, units.Bytes(1<<63-1), a.Reserved)
	all := Check(r)
	assert.Equal(t, Refused, Decide(all).Effect)
}

func TestIBMUse(t *testing.T) {
	t.Parallel()
	r := ibm(t, "produce=1MiB/s retention.bytes=10GiB retention.ms=-1 segment.bytes=512MiB partitions=4")
	u, ok := ReservedUse(r)
	require.True(t, ok)
	assert.Equal(t, 4*units.Bytes(11_714_691_072), u.Reserved)
	assert.Greater(t, u.Simulated, 40*units.GiB)
	assert.Less(t, u.Simulated, u.Reserved)
	assert.Contains(t, u.Sentence, "% of the reserved")
	_, ok = ReservedUse(ibm(t, "retention.bytes=10GiB"))
	assert.False(t, ok, "without traffic")
}

// A change that reserves no more is not refused; one of the configuration alone is refused with a doubt.
func TestIBMChange(t *testing.T) {
	t.Parallel()
	const full = "storage=2TB segment.bytes=1GiB partitions=40 "
	v := Check(ibm(t, full+"was:segment.bytes=1GiB was:partitions=40 was:retention.bytes=60GiB retention.bytes=50GiB"))[0]
	assert.Equal(t, Advised, v.Effect)
	assert.Contains(t, v.Sentence, "no more than before")
	v = Check(ibm(t, full+"was:segment.bytes=1GiB was:partitions=40 was:retention.bytes=40GiB retention.bytes=50GiB"))[0]
	assert.Equal(t, Refused, v.Effect)
	assert.Contains(t, v.Sentence, "This is unverified")
	v = Check(ibm(t, full+"was:segment.bytes=1GiB was:partitions=30 was:retention.bytes=50GiB retention.bytes=50GiB"))[0]
	assert.Equal(t, Refused, v.Effect)
	assert.NotContains(t, v.Sentence, "unverified")
}

// The pairs are written in TB, and given to the service as 2048 GB.
func TestIBMPairs(t *testing.T) {
	t.Parallel()
	for text, pairs := range map[string]bool{"2TB": true, "2TiB": true, "2048GB": true, "2048GiB": true, "3TB": false, "12288GB": true, "14TB": false} {
		refused := false
		for _, v := range Check(ibm(t, "partitions=1 storage="+text)) {
			refused = refused || v.Rule == "pair"
		}
		assert.Equal(t, !pairs, refused, text)
	}
}

// Without a limit by size no storage is enough, and nobody reads of exbibytes.
func TestEndlessReservation(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"retention.bytes=-1 storage=2TB", "retention.bytes=-1"} {
		r, err := Parse(&ibmEventStreams, text)
		require.NoError(t, err)
		a, ok := NewAccount(r)
		require.True(t, ok)
		assert.True(t, a.Endless)
		reserved := false
		for _, v := range Check(r) {
			assert.NotContains(t, v.Sentence, "EiB")
			for _, f := range v.Fixes {
				assert.NotContains(t, f.Text, "EiB")
			}
			if v.Rule == "reserved" {
				reserved = true
				assert.Equal(t, Refused, v.Effect)
			}
		}
		assert.True(t, reserved)
	}
	r, err := Parse(&ibmEventStreams, "plan=standard retention.bytes=1GiB")
	require.NoError(t, err)
	for _, v := range Check(r) {
		for _, f := range v.Fixes {
			assert.NotContains(t, f.Text, "MB/s", "the pairs are the Enterprise plan's")
		}
	}
}

// Of an instance with several topics an operation changes one: what it leaves reserved is what the changed instance has anew.
func TestAdmissionIsTheChangedInstance(t *testing.T) {
	t.Parallel()
	r := ibm(t, "storage=2TB")
	anew := func(text string) units.Bytes {
		t.Helper()
		topics, problems := ParseTopics(text)
		require.Empty(t, problems)
		r.Topics = topics
		a, ok := NewAccount(r)
		require.True(t, ok)
		return a.Reserved
	}
	grown := anew("a 3 retention.bytes=5GiB;b 8 retention.bytes=6GiB;c 4 retention.bytes=7GiB")
	more := anew("a 3 retention.bytes=5GiB;b 6 retention.bytes=6GiB;c 4 retention.bytes=7GiB;d 2 retention.bytes=1GiB")
	less := anew("a 3 retention.bytes=5GiB;b 6 retention.bytes=2GiB;c 4 retention.bytes=7GiB")
	anew("a 3 retention.bytes=5GiB;b 6 retention.bytes=6GiB;c 4 retention.bytes=7GiB")
	a, _ := NewAccount(r)

	d, err := a.AddPartitions("b", 2)
	require.NoError(t, err)
	assert.Equal(t, grown, d.After)
	d, err = a.Configure("b", "retention.bytes", "2GiB")
	require.NoError(t, err)
	assert.Equal(t, less, d.After)
	added, _ := ParseTopics("d 2 retention.bytes=1GiB")
	assert.Equal(t, more, a.Create(added[0]).After)
}
