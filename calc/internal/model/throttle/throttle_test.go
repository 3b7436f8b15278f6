package throttle

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func loadOf(copies ...Copy) (l Load) {
	for _, c := range copies {
		l.Add(c)
	}
	return l
}

func steady(rate units.ByteRate) Writes { return Writes{rate, rate, true} }

func between(leader int32, followers int, size units.Bytes, writes Writes, receivers ...int32) Copy {
	return Copy{Bytes: size, Writes: writes, Leaders: []int32{leader}, Followers: followers, Receivers: receivers}
}

func TestTheSlowestQuotaDecides(t *testing.T) {
	const size, rate = 600e6, 10e6
	w := steady(1e6)
	inside := Copy{Bytes: size, Writes: w, Leaders: []int32{1}, Followers: 2, Within: []int32{1}}
	either := func(receiver int32, leaders ...int32) Copy {
		return Copy{Bytes: size, Writes: w, Leaders: leaders, Followers: 1, Receivers: []int32{receiver}}
	}
	for name, c := range map[string]struct {
		load    Load
		seconds float64
		least   units.ByteRate
	}{
		"one replica":                  {loadOf(between(1, 0, size, w, 2)), 600. / 9, 1e6},
		"followers in sync count":      {loadOf(between(1, 2, size, w, 4)), 600. / 7, 3e6},
		"each new replica is sent":     {loadOf(between(1, 0, size, w, 2, 3)), 1200. / 8, 2e6},
		"a leader has one quota":       {loadOf(between(1, 1, size, w, 3), between(1, 1, size, w, 4)), 1200. / 6, 4e6},
		"so has a receiver":            {loadOf(between(1, 0, size, w, 3), between(2, 0, size, w, 3)), 1200. / 8, 2e6},
		"other brokers work meanwhile": {loadOf(between(1, 0, size, w, 3), between(2, 0, size, w, 4)), 600. / 9, 1e6},
		"sending is not receiving":     {loadOf(between(1, 0, size, w, 2), between(2, 0, size, w, 1)), 600. / 9, 1e6},
		"no follower within a broker":  {loadOf(inside), 600. / 9, 1e6},
		"that quota is a third one":    {loadOf(inside, between(1, 0, size, w, 2), between(2, 0, size, w, 1)), 600. / 9, 1e6},
		"one broker may lead both":     {loadOf(either(4, 1, 2), either(5, 2, 3)), 1200. / 6, 4e6},
		"the peak is not the average":  {loadOf(between(1, 1, size, Writes{1e6, 4e6, true}, 3)), 600. / 8, 8e6},
		"an empty log is there now":    {loadOf(between(1, 2, 0, steady(50e6), 4)), 0, 0},
	} {
		assert.InDelta(t, 1000*c.seconds, float64(c.load.Takes(rate)), 1, name)
		assert.Equal(t, c.least, c.load.Least(), name)
	}
	assert.Equal(t, units.Never, loadOf(between(1, 2, 26e6, steady(200e3), 4)).Takes(400e3), "as on real brokers")
	assert.Equal(t, units.Minute, loadOf(inside, between(1, 0, 60e6, w, 2)).TakesWith(2e6), "--throttle does not limit the larger copy")
}

func TestTheSuggestionEndsTheMoveInTime(t *testing.T) {
	for name, c := range map[string]struct {
		size   units.Bytes
		writes Writes
		fullIn units.Millis
		want   Suggestion
	}{
		"a small move":              {1e9, steady(1e3), units.Never, Suggestion{1e6, Suffices}},
		"twice the least":           {1e9, steady(1e6), units.Never, Suggestion{10e6, Suffices}},
		"within an hour":            {100e9, steady(1e3), units.Never, Suggestion{50e6, Suffices}},
		"a large move":              {10e12, steady(1e3), units.Never, Suggestion{100e6, Suffices}},
		"in half the time left":     {1e9, steady(1e3), 10 * units.Minute, Suggestion{5e6, Suffices}},
		"just in time":              {300e9, steady(1e3), units.Hour, Suggestion{100e6, Suffices}},
		"too slow for the disk":     {720e9, steady(1e6), units.Hour, Suggestion{230e6, ForDisk}},
		"too slow for the writes":   {1e9, steady(20e6), units.Never, Suggestion{120e6, ForWrites}},
		"the disk is full already":  {1e9, steady(1e3), 0, Suggestion{100e6, TooLate}},
		"the disk may be full soon": {1e9, steady(1e3), NoForecast, Suggestion{100e6, Suffices}},
		"the writes may be high":    {1e9, Writes{}, units.Never, Suggestion{100e6, Suffices}},
	} {
		assert.Equal(t, c.want, loadOf(between(1, 2, c.size, c.writes, 4)).Suggest(c.fullIn), name)
	}
}

func TestASuggestedThrottleEndsTheMove(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	upTo := func(digits float64) int64 { return int64(math.Pow(10, digits*random.Float64())) }
	for range 2000 {
		var l Load
		for range 1 + random.IntN(6) {
			brokers, mean := random.Perm(6), units.ByteRate(upTo(8)-1)
			ids := func(from, n int) (all []int32) {
				for _, id := range brokers[from : from+n] {
					all = append(all, int32(id))
				}
				return all
			}
			l.Add(Copy{
				Bytes: units.Bytes(upTo(13)), Writes: Writes{mean, mean * units.ByteRate(1+random.IntN(3)), random.IntN(8) > 0},
				Leaders: ids(0, 1+random.IntN(3)), Followers: random.IntN(3), Receivers: ids(3, random.IntN(3)), Within: ids(0, random.IntN(2)),
			})
		}
		fullIn := []units.Millis{units.Never, NoForecast, 0, units.Millis(upTo(10))}[random.IntN(4)]
		s := l.Suggest(fullIn)
		require.Greater(t, s.Rate, l.Least())
		require.GreaterOrEqual(t, s.Rate, 2*l.Least())
		require.Less(t, l.Takes(s.Rate), units.Never)
		require.Less(t, l.Takes(l.Least()+1), units.Never)
		if fullIn > 0 {
			require.LessOrEqual(t, WithMargin(l.Takes(s.Rate)), fullIn)
		}
		if s.Reason == Suffices {
			require.LessOrEqual(t, s.Rate, Assumed)
		}
		lower := units.ByteRate(upTo(9))
		require.LessOrEqual(t, l.Takes(lower+units.ByteRate(upTo(9))), l.Takes(lower), "a higher throttle never takes longer")
	}
}

func TestOneCopyIsEnoughForADoubt(t *testing.T) {
	sure := between(1, 0, 1e9, steady(1e6), 2)
	doubtful := Copy{Bytes: 1e9, Writes: Inferred(1e6), Leaders: []int32{1, 2}, Receivers: []int32{3}}
	for _, l := range []Load{loadOf(sure, doubtful), loadOf(doubtful, sure)} {
		assert.True(t, l.UnknownLeader && l.UnknownWrites && l.InferredWrites, l)
	}
	l := loadOf(sure, sure)
	assert.False(t, l.UnknownLeader || l.UnknownWrites || l.InferredWrites, l)
}

func TestAThrottleBetweenBrokersIgnoresCopiesWithinOne(t *testing.T) {
	l := loadOf(between(1, 0, 1e9, steady(1e6), 2), Copy{Bytes: 1e9, Writes: steady(9e6), Within: []int32{3}})
	assert.Equal(t, units.ByteRate(9e6), l.Least())
	assert.Equal(t, units.ByteRate(1e6), l.BetweenBrokers().Least())
}
