package core

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// anyKey reads and writes a key of any type.
type anyKey struct {
	Setting
	lookup func(Input) (any, bool)
	put    func(*Input, any)
}

func anyKeyOf[T conf.Value](row int) anyKey {
	k := conf.Key[T](row)
	return anyKey{settings[row], func(in Input) (any, bool) { return in.Lookup(k) }, func(in *Input, value any) { in.Put(k, value.(T)) }}
}

// typedKeys returns all keys of package conf whose text is parsed.
func typedKeys() (keys []anyKey) {
	byType := map[string]func(int) anyKey{
		"units.Millis": anyKeyOf[units.Millis], "units.Bytes": anyKeyOf[units.Bytes], "int64": anyKeyOf[int64], "bool": anyKeyOf[bool],
		"units.Rate": anyKeyOf[units.Rate], "units.Ratio": anyKeyOf[units.Ratio], "units.Version": anyKeyOf[units.Version],
		"Percent": anyKeyOf[conf.Percent], "Fraction": anyKeyOf[conf.Fraction], "Policy": anyKeyOf[conf.Policy],
		"Arrivals": anyKeyOf[conf.Arrivals], "Codec": anyKeyOf[conf.Codec], "TimestampType": anyKeyOf[conf.TimestampType],
		"TimestampSource": anyKeyOf[conf.TimestampSource], "ReplicaRole": anyKeyOf[conf.ReplicaRole],
	}
	for i, row := range Settings() {
		if name := goType(row); name != "string" {
			keys = append(keys, byType[name](i))
		}
	}
	return keys
}

// valueOfText returns the value of a valid text.
func (k anyKey) valueOfText(t *testing.T, text string) any {
	t.Helper()
	var in Input
	require.NoError(t, in.Set(k.Key, text))
	value, ok := k.lookup(in)
	require.True(t, ok, "%s=%s", k.Key, text)
	return value
}

func TestValueIsTheDefaultOfTheVersion(t *testing.T) {
	keys, versions := typedKeys(), 0
	for line := range 100 {
		version, err := units.ParseVersion(fmt.Sprintf("%d.%d", line/10, line%10))
		if err != nil {
			continue
		}
		versions++
		var in Input
		in.Put(conf.KafkaVersion, version)
		for _, k := range keys {
			value, ok := k.lookup(in)
			switch text := k.In(version).Default; {
			case k.Kind == KindVersion:
				assert.Equal(t, version, value)
			case text == "":
				assert.False(t, ok, k.Key)
				assert.Zero(t, value, k.Key)
			default:
				assert.True(t, ok, k.Key)
				assert.Equal(t, k.valueOfText(t, text), value, "%s in %s", k.Key, version)
			}
		}
		assert.Equal(t, version >= units.V3_0, in.Value(conf.EnableIdempotence))
	}
	assert.GreaterOrEqual(t, versions, 16)
}

func TestValueOfCodesAndSynonyms(t *testing.T) {
	var in Input
	assert.Equal(t, units.Bytes(units.Unlimited), in.Value(conf.RetentionBytes))
	assert.Equal(t, units.Never, in.Value(conf.ProduceStop))
	assert.Equal(t, units.Bytes(-1), in.Value(conf.RecordKey))
	assert.Equal(t, conf.Fraction(500_000_000), in.Value(conf.MinCleanableDirtyRatio))

	require.NoError(t, in.Set("log.retention.hours", "48"))
	assert.Equal(t, 2*units.Day, in.Value(conf.RetentionMs))
	assert.False(t, in.Has(conf.RetentionMs))
	require.NoError(t, in.Set("retention.ms", "Unlimited"))
	assert.Equal(t, units.Millis(units.Unlimited), in.Value(conf.RetentionMs))
	assert.True(t, in.Has(conf.RetentionMs))
	require.NoError(t, in.Set("overhead", "2.5%"))
	assert.Equal(t, conf.Percent(250), in.Value(conf.Overhead))
}

func TestUnreadableValueIsZero(t *testing.T) {
	for _, k := range typedKeys() {
		var in Input
		require.Error(t, in.Set(k.Key, "compact, or so"))
		value, ok := k.lookup(in)
		assert.False(t, ok, k.Key)
		assert.Zero(t, value, k.Key)
	}
}

func TestPutValueReadsBack(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, k := range typedKeys() {
		for _, want := range k.someValues(t, random) {
			var in Input
			k.put(&in, want)
			got, ok := k.lookup(in)
			require.True(t, ok, "%s=%s", k.Key, in.Get(k.Key))
			require.Equal(t, want, got, "%s=%s", k.Key, in.Get(k.Key))
		}
	}
}

// someValues returns values within the bounds of a key.
func (k anyKey) someValues(t *testing.T, random *rand.Rand) (values []any) {
	numbers := []int64{k.Min, k.Max, -2048, -2, -1, 0}
	for range 200 {
		n := random.Int64N(math.MaxInt64) >> random.IntN(63)
		numbers = append(numbers, n, -n, n&^1023, n-n%60_000)
	}
	for _, n := range numbers {
		if n < k.Min || n > k.Max {
			continue
		}
		switch goType(k.Setting) {
		case "units.Millis":
			values = append(values, units.Millis(n))
		case "units.Bytes":
			values = append(values, units.Bytes(n))
		case "int64":
			values = append(values, n)
		case "Percent":
			values = append(values, conf.Percent(n))
		case "Fraction":
			values = append(values, conf.Fraction(n))
		case "units.Rate":
			per := 1 + units.Millis(random.Int64N(int64(units.Day)))
			values = append(values, units.RateOf(units.Bytes(n), per), units.RecordRateOf(n, per))
		}
	}
	texts := map[Kind][]string{
		KindFlag: {"true", "false"}, KindWord: k.Words, KindWords: {"", "delete", "compact", "delete,compact"},
		KindRatio: {"1", "0.25", "7:3", "105%", "1.000001"}, KindVersion: {"2.8.0", "3.6", "4.3.1"},
	}
	for _, text := range texts[k.Kind] {
		values = append(values, k.valueOfText(t, text))
	}
	require.NotEmpty(t, values, k.Key)
	return values
}

func TestWordsReadInAnyLetterCase(t *testing.T) {
	for _, k := range typedKeys() {
		words := k.Words
		if k.Kind == KindFlag {
			words = []string{"true", "false"}
		}
		for _, word := range words {
			for _, text := range []string{word, strings.ToLower(word), " " + strings.ToUpper(word) + " "} {
				assert.Equal(t, word, fmt.Sprint(k.valueOfText(t, text)), k.Key)
			}
		}
	}
	var in Input
	require.NoError(t, in.Set("log.cleanup.policy", "Delete, COMPACT"))
	assert.Equal(t, conf.Compact|conf.Delete, in.Value(conf.CleanupPolicy))
}

func TestWordConstantsAreInTheTable(t *testing.T) {
	assertWords(t, conf.ProducerArrivals, conf.EvenArrivals, conf.PoissonArrivals)
	assertWords(t, conf.CompressionType, conf.ProducerCodec, conf.Uncompressed)
	assertWords(t, conf.MessageTimestampType, conf.CreateTime, conf.LogAppendTime)
	assertWords(t, conf.Timestamps, conf.CreateTimestamps, conf.NoTimestamps, conf.FixedTimestamps)
	assertWords(t, conf.Role, conf.Leader, conf.Follower)
	assertWords(t, conf.CleanupPolicy, conf.Delete, conf.Compact)
}

func assertWords[T conf.Value](t *testing.T, k conf.Key[T], words ...T) {
	t.Helper()
	for _, word := range words {
		assert.Contains(t, settings[k].Words, fmt.Sprint(word))
	}
}
