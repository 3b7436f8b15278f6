package advice

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/units"
)

// The move copies 36 GB of a partition with three replicas, which receives 1 MB/s, and 2 MB/s at its peak.
func TestTheStartSaysWhichThrottleEndsTheMove(t *testing.T) {
	type move struct {
		Moves
		throttle.Copy
	}
	inside := func(m *move) { m.Moves.Within, m.Copy.Within = true, []int32{2} }
	const invites, never = `If you add|add --throttle \d`, "never end"
	for harm, c := range map[string]struct {
		edit            func(*move)
		says, neverSays string
	}{
		"there is no figure":          {func(*move) {}, `add --throttle 20000000 .* takes about 39 minutes\. .*below 6000000 bytes`, "network|log-dirs"},
		"the flag has no effect":      {func(m *move) { inside(m); m.Between, m.Receivers = false, nil }, `add --replica-alter-log-dirs-throttle 20000000 .*below 2000000 `, "--throttle"},
		"one kind is not limited":     {inside, `add --throttle 20000000 .* a higher --replica-alter-log-dirs-throttle`, ""},
		"a bound seems exact":         {func(m *move) { m.Leaders = []int32{1, 2, 3} }, "up to about 39 minutes", ""},
		"an idle log has a least":     {func(m *move) { m.Mean, m.Peak = 0, 0 }, `--throttle 10000000 .*about 1 hour 6 minutes\.`, never},
		"unknown writes count as 0":   {func(m *move) { m.Writes = throttle.Writes{} }, `--throttle 100000000 .*about 6 minutes 40 seconds\..*Writes lengthen.*throughput`, `below \d`},
		"so do some of them":          {func(m *move) { m.Load.Add(throttle.Copy{}) }, `not measured lengthen.*below 6000000.*throughput`, "inferred"},
		"inferred writes are a bound": {func(m *move) { m.Writes, m.Leaders = throttle.Inferred(1e6), []int32{1, 2, 3} }, `--throttle 100000000 .*inferred.*Higher writes.*below 3000000`, "up to"},
		"the disk fills meanwhile":    {func(m *move) { m.FullIn = 30 * units.Minute }, `--throttle 50000000 .*about 14 minutes`, "network"},
		"no throttle is in time":      {func(m *move) { m.FullIn = 2 * units.Minute }, `before a disk is full.* 340000000 bytes.*copy that fast`, invites},
		"the disk is full":            {func(m *move) { m.FullIn = 0 }, `add no throttle.*network`, invites},
		"the writes need more":        {func(m *move) { m.Peak = 30e6 }, `180000000 bytes.*copy that fast.*below 90000000`, invites},
		"the tool fails":              {func(m *move) { m.BrokerDown = true }, `Do not add --throttle`, invites},
		"a repair is slowed down":     {func(m *move) { inside(m); m.Between, m.BrokerDown = false, true }, `not throttled`, "add"},
		"another throttle is lost":    {func(m *move) { m.Others = Running }, `Another reassignment`, invites},
		"a protection is lifted":      {func(m *move) { m.Throttle = 7e6 }, `takes about 2 hours 50 minutes\.`, invites + "|full|" + never},
		"it stalls at the peak":       {func(m *move) { m.Throttle = 5e6 }, `about 5 hours 30 minutes\..*never end.* 6000000 bytes`, invites},
		"it stalls all day":           {func(m *move) { m.Throttle = 3e6 }, never, "takes"},
		"it ends too late":            {func(m *move) { m.Throttle, m.FullIn = 7e6, units.Hour }, `full before then`, invites},
		"its writes are not known":    {func(m *move) { m.Throttle, m.Writes = 5e6, throttle.Writes{} }, `about 2 hours 10 minutes, and writes lengthen`, never},
		"no forecast is a false one":  {func(m *move) { m.Throttle, m.FullIn = 7e6, throttle.NoForecast }, `takes about`, "full"},
	} {
		m := move{Moves{Others: NoneRunning, FullIn: units.Never}, throttle.Copy{
			Bytes: 36e9, Mean: 1e6, Peak: 2e6, Known: true, Leaders: []int32{1}, Followers: 2, Receivers: []int32{4},
		}}
		m.Between = true
		c.edit(&m)
		m.Load.Add(m.Copy)
		start := m.Steps()[0]
		assert.Regexp(t, c.says, start.Note, harm)
		if c.neverSays != "" {
			assert.NotRegexp(t, c.neverSays, start.Note, harm)
		}
		assert.Equal(t, m.Throttle > 0, strings.Contains(start.Code, "throttle"), harm)
	}
}
