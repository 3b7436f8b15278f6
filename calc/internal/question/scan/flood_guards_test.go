package scan_test

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sort"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

// movedTopic is a topic with a retention of a week, whose equal partitions are copied from broker 2 to broker 1.
// Its times are in seconds from the start of the copy, and its rates in bytes per second and partition.
type movedTopic struct {
	partitions int
	writes     float64
	fromZero   bool // it is kept forever, so its logs start at offset 0

	throttle, lowered float64 // for the first and the second half of the copy
	stalls            float64 // for how long a far lower throttle holds the copy at first
	flood, floodFrom  float64 // further writes
	fetches           float64 // the most that the follower fetches after the copy; 0 if it keeps up
	isRebuilt         bool    // no move is running, because the broker has a new disk
	isUnmoved         bool    // broker 1 has always had its replicas
	addedLeads        bool    // the move also adds broker 3, which has caught up, and has become the leader
	floodFor          float64 // 0 if the flood lasts

	listedAt float64
	free     float64 // bytes on the disk
	script   float64 // the time until kafka-log-dirs.sh runs; 0 if it fails
	expires  float64 // the bytes that retention deletes meanwhile

	others []float64 // the outputs of brokers 2 and up are scanned too, which were listed this much later
}

const weekInSeconds = 7 * 24 * 3600

// onLeader returns the bytes that the leader has received until a time, since a week before the copy.
func (m movedTopic) onLeader(at float64) float64 {
	return m.writes*(weekInSeconds+at) + m.flood*min(max(at-m.floodFrom, 0), cmp.Or(m.floodFor, math.Inf(1)))
}

// rollsOfLeader returns when the leader has rolled until a time.
func (m movedTopic) rollsOfLeader(until float64) (rolls []float64) {
	for end := float64(1 << 30); end <= m.onLeader(until); end += 1 << 30 {
		millis := sort.Search(int((weekInSeconds+until)*1000), func(ms int) bool { return m.onLeader(float64(ms)/1000-weekInSeconds) >= end })
		rolls = append(rolls, float64(millis)/1000-weekInSeconds)
	}
	return rolls
}

// follow returns the size of the leader and of the follower at a time, the follower's rolls, and when it caught up, or else 0.
func (m movedTopic) follow(until float64) (leader, follower float64, rolls []float64, caughtUp float64) {
	if m.isUnmoved {
		return m.onLeader(until), m.onLeader(until), m.rollsOfLeader(until), 1
	}
	stored := m.writes * weekInSeconds
	for at := 0.0; at < until; {
		step := min(5, until-at)
		at += step
		leader = m.onLeader(at)
		speed := m.throttle
		if caughtUp > 0 {
			speed = max(m.fetches, m.writes)
		} else if at <= m.stalls {
			speed = 1000
		} else if follower > stored/2 {
			speed = m.lowered
		}
		next := min(leader, follower+speed*step)
		if caughtUp > 0 && m.fetches == 0 {
			next = leader
		}
		for end := float64(len(rolls)+1) * (1 << 30); end <= next; end += 1 << 30 {
			rolls = append(rolls, at-step*(next-end)/(next-follower))
		}
		if follower = next; caughtUp == 0 && follower == leader {
			caughtUp = at
		}
	}
	return leader, follower, rolls, caughtUp
}

// copyTime returns when the follower catches up.
func (m movedTopic) copyTime() float64 {
	for until := 3600.0; ; until *= 2 {
		if _, _, _, at := m.follow(until); at > 0 {
			return at
		}
	}
}

// output returns what collect.sh prints for a broker. Only broker 1 is short of space.
func (m movedTopic) output(id int, listedAt float64) inventory.Source {
	leader, follower, rolls, caughtUp := m.follow(listedAt)
	size, free, assigned := follower, m.free, 0.0
	if id != 1 {
		size, free, rolls = leader, 1e15, m.rollsOfLeader(listedAt)
	}
	if id != 1 || m.isUnmoved {
		assigned = -10 * weekInSeconds
	}
	dateOf := func(at float64) time.Time { return scriptTime.Add(time.Duration((at-m.listedAt)*1e9) + 123456) }
	row := func(size, at float64, name string) string {
		return fmt.Sprintf("-rw-r--r-- 1 k k %.0f %s +0000 %s\n", size, dateOf(at).Format("2006-01-02 15:04:05.000000000"), name)
	}
	first, expired, retention := 300, int(m.writes*listedAt/(1<<30)), weekInSeconds*1000
	if m.fromZero {
		first, expired, retention = 0, 0, -1
	}
	expired = min(expired, len(rolls))
	files := ""
	for n := expired; n < len(rolls); n++ {
		files += row(1<<30, rolls[n], fmt.Sprintf("%020d.log", (first+n)<<20))
	}
	files += row(size-float64(len(rolls))*(1<<30), listedAt, fmt.Sprintf("%020d.log", (first+len(rolls))<<20)) + row(43, assigned, "partition.metadata")
	gone := float64(expired) * (1 << 30)

	brokers, leads, inSync, adding := []string{"2", "1"}, "2", "2", "1"
	if m.addedLeads {
		brokers, leads, inSync, adding = []string{"3", "1", "2"}, "3", "2,3", "3,1"
	}
	if caughtUp == 0 && !m.isRebuilt {
		inSync += "\tAdding Replicas: " + adding + "\tRemoving Replicas: "
	} else if follower == leader {
		inSync += ",1"
	}
	laterLeader, later, _, _ := m.follow(listedAt + m.script)
	var dirs, listings, described string
	sizes := map[string][]string{}
	for p := range m.partitions {
		dirs += fmt.Sprintf("drwxr-xr-x 2 k k 4096 2026-10-13 11:00:00.123456789 +0000 orders-%d\n", p)
		listings += fmt.Sprintf("/data/kafka/orders-%d:\ntotal %.0f\n%s\n", p, math.Ceil((size-gone)/1024), files)
		described += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %s\tReplicas: %s\tIsr: %s\n", p, leads, strings.Join(brokers, ","), inSync)
		for broker, size := range map[string]float64{"1": later, "2": laterLeader, "3": laterLeader} {
			sizes[broker] = append(sizes[broker], fmt.Sprintf(`{"partition":"orders-%d","size":%.0f,"offsetLag":0,"isFuture":false}`, p, size-gone-m.expires))
		}
	}
	var answers []string
	slices.Sort(brokers)
	for _, broker := range brokers {
		answers = append(answers, fmt.Sprintf(`{"broker":%s,"logDirs":[{"partitions":[%s],"error":null,"logDir":"/data/kafka"}]}`, broker, strings.Join(sizes[broker], ",")))
	}
	reported := "\nQuerying brokers for log directories information\nReceived log directory information from brokers " + strings.Join(brokers, ",") +
		"\n" + `{"brokers":[` + strings.Join(answers, ",") + `],"version":1}`
	if m.script == 0 {
		reported = "# failed: kafka-log-dirs: timed out"
	}
	used := math.Ceil((size-gone)/1024) * float64(m.partitions)
	text := fmt.Sprintf("# partsize-collect/1\n== kafka-%d\n# %s UTC\n", id, dateOf(listedAt).Format(time.DateTime)) +
		fmt.Sprintf("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %.0f %.0f %.0f %.0f%% /data\n",
			used+free/1024+float64(id-1), used, free/1024, 100*used/(used+free/1024)) +
		fmt.Sprintf("node.id=%d\n/data/kafka/:\ntotal 4\n", id) + dirs + "\n" + listings + "# From /etc/kafka/server.properties\nlog.dirs=/data/kafka\n\n" +
		fmt.Sprintf("Topic: orders\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: cleanup.policy=delete,retention.ms=%d\n", m.partitions, len(brokers), retention) +
		described + reported + "\n# partsize-collect end\n"
	return inventory.Source{Name: fmt.Sprintf("kafka-%d.txt", id), Data: []byte(text)}
}

// scan returns whether the outputs raise the alarm, the disk of broker 1, and the first screen on one line.
func (m movedTopic) scan(t *testing.T) (alarms bool, disk answer.ScanLogDir, screen string) {
	files := []inventory.Source{m.output(1, m.listedAt)}
	for i, later := range m.others {
		files = append(files, m.output(i+2, m.listedAt+later))
	}
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: files}), answer.Scan{Remedy: true})
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, a.Write(&out, answer.Text))
	for _, d := range a.Detail.(*answer.ScanResult).LogDirs {
		if *d.Broker == 1 {
			disk = d
		}
	}
	return a.Status == answer.Fails, disk, fmt.Sprintf("%+v: %s", m, strings.Join(strings.Fields(out.String()), " "))
}

// withOthers draws the outputs of the other brokers, which were listed up to ten minutes apart.
func (m movedTopic) withOthers(random *rand.Rand) movedTopic {
	apart := func() float64 { return (2*random.Float64() - 1) * []float64{1, 30, 600}[random.IntN(3)] }
	m.others = []float64{apart()}
	if m.addedLeads = random.IntN(2) == 0; m.addedLeads {
		m.others = append(m.others, apart())
	}
	return m
}

// keepsAlarm checks that further outputs neither remove nor delay the alarm of broker 1 beyond the true time.
func (m movedTopic) keepsAlarm(t *testing.T, random *rand.Rand) {
	_, alone, first := m.scan(t)
	alarms, together, screen := m.withOthers(random).scan(t)
	if assert.True(t, alarms, "%s\nalone: %s", screen, first) && alone.FullIn.Earliest != nil {
		require.NotNil(t, together.FullIn.Earliest, screen)
		// Alone, a copy can make the time too early. Retention may first delete a segment of each partition.
		fullIn := (m.free/float64(m.partitions) + 1<<30) / cmp.Or(m.fetches, m.flood) * 1000
		assert.LessOrEqual(t, float64(*together.FullIn.Earliest), 1.1*max(float64(*alone.FullIn.Earliest), fullIn), "%s\nalone: %s", screen, first)
	}
}

func TestGuardsAFloodIntoACopyAlarmsAndItsQuietTwinDoesNot(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(40, 400) {
		random := rand.New(rand.NewPCG(uint64(seed), 177))
		between := func(low, high float64) float64 { return low * math.Pow(high/low, random.Float64()) }
		quiet := movedTopic{partitions: 1 + random.IntN(4), writes: between(2e4, 3e5), script: between(3, 12)}
		quiet.throttle = quiet.writes * between(60, 1000)
		quiet.lowered = quiet.throttle
		if random.IntN(2) == 0 {
			quiet.lowered /= between(1.5, 4)
		}
		stored := quiet.writes * weekInSeconds * float64(quiet.partitions)

		twin := quiet
		twin.listedAt, twin.free = quiet.copyTime()+between(60, 3600), stored*between(0.6, 3)
		alarms, _, screen := twin.scan(t)
		assert.False(t, alarms, "seed %d, after the copy: %s", seed, screen)
		others := rand.New(rand.NewPCG(uint64(seed), 185))
		_, disk, screen := twin.withOthers(others).scan(t)
		assert.EqualValues(t, "fits", disk.Verdict, "seed %d, after the copy: %s", seed, screen)

		running := quiet
		running.fromZero, running.isRebuilt = seed%3 == 0, seed%3 == 1
		running.listedAt, running.free = quiet.copyTime()*between(0.05, 0.99), stored*between(1.5, 3)
		if leader, follower, _, _ := running.follow(running.listedAt + running.script); follower < 0.89*leader { // from 90 % on, it counts as in sync
			alarms, _, screen = running.scan(t)
			assert.False(t, alarms, "seed %d, during the copy: %s", seed, screen)
			if !running.fromZero { // one that is kept forever does fill the disk
				alarms, _, screen = running.withOthers(others).scan(t)
				assert.False(t, alarms, "seed %d, during the copy: %s", seed, screen)
			}
		}

		flooded := quiet
		if flooded.floodFrom = quiet.copyTime() * between(0.05, 20); flooded.floodFrom < quiet.copyTime() {
			flooded.flood = quiet.lowered * between(0.15, 0.8) // the copy still ends
		} else {
			flooded.flood = quiet.lowered * between(0.15, 4)
		}
		flooded.listedAt = max(flooded.copyTime(), flooded.floodFrom) + between(300, 6*3600)
		if flooded.floodFrom > quiet.copyTime() { // as on any replica, a listing shows a later rise only once segments have rolled
			flooded.listedAt = max(flooded.listedAt, flooded.floodFrom+2*(1<<30)/flooded.flood)
		}
		growth := flooded.flood
		if random.IntN(2) == 0 {
			flooded.fetches = flooded.flood * between(0.9, 0.99)
			growth = flooded.fetches - flooded.writes
		}
		flooded.free = growth * float64(flooded.partitions) * between(600, 24*3600)
		alarms, _, screen = flooded.scan(t)
		assert.True(t, alarms, "seed %d, flood: %s", seed, screen)
		flooded.keepsAlarm(t, others)
	}
}

func TestGuardsAFloodWithoutAMoveGetsNoAllClear(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(30, 400) {
		random := rand.New(rand.NewPCG(uint64(seed), 186))
		between := func(low, high float64) float64 { return low * math.Pow(high/low, random.Float64()) }
		quiet := movedTopic{isUnmoved: true, partitions: 1 + random.IntN(4), writes: between(2e4, 3e5), script: between(3, 20), listedAt: between(1e5, 2e5)}
		quiet.free = quiet.writes * weekInSeconds * float64(quiet.partitions) * between(0.3, 3)
		flooded := quiet
		flooded.flood = quiet.writes * between(20, 1000)
		flooded.floodFrom = quiet.listedAt - between(1, 6*3600)
		fullIn := between(600, 24*3600)
		flooded.free = flooded.flood * float64(flooded.partitions) * fullIn
		burst := quiet // it has ended
		burst.flood, burst.floodFor = flooded.flood, between(10, 120)
		burst.floodFrom = quiet.listedAt - burst.floodFor - between(700, 3600)

		for _, m := range []movedTopic{quiet, quiet.withOthers(random)} {
			_, disk, screen := m.scan(t)
			assert.EqualValues(t, "fits", disk.Verdict, screen)
		}
		_, _, screen := burst.scan(t)
		assert.NotContains(t, screen, "/s now")

		alarms, disk, screen := flooded.scan(t)
		rolls := flooded.rollsOfLeader(flooded.listedAt - 10)
		if rolls[len(rolls)-1] > flooded.floodFrom { // the active segment has only the flood, so its dates show the speed
			require.True(t, alarms, screen)
			assert.InDelta(t, 0.75, float64(*disk.FullIn.Earliest)/1000/fullIn, 0.45, screen)
		}
		if alarms {
			assert.Regexp(t, `Check why the producers of orders write more`, screen)
			flooded.keepsAlarm(t, random)
			continue
		}
		for _, m := range []movedTopic{flooded, flooded.withOthers(random)} {
			alarms, disk, screen = m.scan(t)
			assert.NotEqualValues(t, "fits", disk.Verdict, screen)
			if !alarms {
				assert.Regexp(t, `orders grew by [\d.]+ .iB while the script ran.* partsize scan --bootstrap-server`, screen)
			}
		}
	}
}

// The copy of a topic that is kept forever starts at offset 0, like a log that was written there.
func TestGuardsAFinishedCopyFromOffsetZeroIsNoFlood(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(10, 100) {
		random := rand.New(rand.NewPCG(uint64(seed), 187))
		m := movedTopic{fromZero: true, partitions: 1 + random.IntN(3), writes: 2e4 + 1e5*random.Float64(), script: 3 + 9*random.Float64()}
		m.throttle = m.writes * float64(200+random.IntN(800))
		m.lowered, m.free = m.throttle, 10*m.writes*weekInSeconds*float64(m.partitions)
		m.listedAt = m.copyTime() + 3*(1<<30)/m.throttle + 6*3600*random.Float64()
		alarms, _, screen := m.scan(t)
		assert.False(t, alarms, screen)

		m.flood, m.floodFrom = m.throttle/2, m.listedAt-5
		_, disk, screen := m.scan(t)
		assert.NotEqualValues(t, "fits", disk.Verdict, "a flood at about the speed of the copy: %s", screen)
	}
}

// The oldest segment of such a copy is written late, like that of a log that has deleted its own records.
func TestGuardsAFinishedCopyThatHadStalledIsNoFlood(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(10, 100) {
		random := rand.New(rand.NewPCG(uint64(seed), 188))
		m := movedTopic{partitions: 1 + random.IntN(3), writes: 2e4 + 1e5*random.Float64(), script: 3 + 9*random.Float64()}
		m.throttle, m.stalls = m.writes*float64(200+random.IntN(800)), 3600*(2+6*random.Float64())
		m.lowered, m.free = m.throttle, 3*m.writes*weekInSeconds*float64(m.partitions)
		m.listedAt, m.expires = m.copyTime()+3*(1<<30)/m.throttle+3600*random.Float64(), float64(seed%2<<30)
		alarms, _, screen := m.scan(t)
		assert.False(t, alarms, screen)

		m.flood, m.floodFrom = m.throttle/2, m.listedAt-300
		alarms, _, screen = m.scan(t)
		assert.True(t, alarms, "with a flood: %s", screen)
	}
}

func TestGuardsAFloodIntoACopyAlarmsBeforeASegmentRolls(t *testing.T) {
	t.Parallel()
	for _, fromZero := range []bool{false, true} {
		// The copy ends after 3,040 s, in the middle of a segment.
		m := movedTopic{fromZero: fromZero, partitions: 1, writes: 1e5, throttle: 2e7, lowered: 2e7, listedAt: 3400, script: 7, free: 2e10}
		_, _, before, _ := m.follow(m.copyTime())
		m.flood, m.floodFrom = 1e6, 3100
		_, _, rolls, _ := m.follow(m.listedAt)
		require.Len(t, rolls, len(before))
		alarms, _, screen := m.scan(t)
		assert.True(t, alarms, screen)
		m.keepsAlarm(t, rand.New(rand.NewPCG(1, 185)))
		m.others = []float64{0.5}
		alarms, _, screen = m.scan(t)
		assert.True(t, alarms, screen)

		if m.flood, m.others = 0, nil; fromZero { // it is kept forever, so it needs room for a month
			m.free = 1e12
		}
		alarms, _, screen = m.scan(t)
		assert.False(t, alarms, screen)
	}
}

// A flood just below the throttle keeps a move from ending, while the follower stays close to its leader.
func TestGuardsAFloodThatKeepsAMoveRunningAlarms(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(10, 100) {
		random := rand.New(rand.NewPCG(uint64(seed), 178))
		m := movedTopic{partitions: 1 + random.IntN(3), writes: 2e4 + 1e5*random.Float64(), script: 3 + 9*random.Float64()}
		m.throttle = m.writes * float64(200+random.IntN(800))
		m.lowered = m.throttle
		copyTime := m.copyTime()
		m.flood, m.floodFrom, m.listedAt = m.throttle-m.writes, copyTime*(0.9+0.08*random.Float64()), copyTime*(1.5+random.Float64())
		m.free = m.throttle * float64(m.partitions) * 3600 * (3 + 18*random.Float64())
		alarms, _, screen := m.scan(t)
		assert.True(t, alarms, "seed %d: %s", seed, screen)
		m.keepsAlarm(t, random)
	}
}

func TestGuardsTheSecondSizeTellsAFloodFromACopy(t *testing.T) {
	t.Parallel()
	// The copy takes three hours, and the flood goes on at nearly its speed. The disk has room for four more.
	flooded := movedTopic{partitions: 1, writes: 1e5, throttle: 1e7, lowered: 1e7, flood: 8e6, floodFrom: 3600, listedAt: 8 * 3600, free: 8e6 * 4 * 3600, script: 4}
	const fourHours = 4 * 3600 * 1000
	alarms, disk, screen := flooded.scan(t)
	require.True(t, alarms, screen)
	assert.InEpsilon(t, fourHours, int64(*disk.FullIn.Earliest), 0.25, screen)
	assert.NotContains(t, screen, "copy")

	flooded.script = 0.5
	alarms, disk, screen = flooded.scan(t)
	assert.False(t, alarms, screen)
	require.NotNil(t, disk.EarlyNotice, screen)
	assert.InEpsilon(t, fourHours, int64(disk.EarlyNotice.FullIn), 0.1, screen)
	assert.Nil(t, disk.FullIn.Earliest, "no date from the size and the retention")
	assert.Contains(t, screen, "--bootstrap-server")

	for name, script := range map[string]float64{"it is missing": 0, "it fell": -60} {
		flooded.script = script
		alarms, disk, screen = flooded.scan(t)
		require.True(t, alarms, "%s: %s", name, screen)
		assert.InEpsilon(t, fourHours, int64(*disk.FullIn.Earliest), 0.1, name)
		assert.Regexp(t, `flood or a replica's copy.* Fix partsize scan --bootstrap-server`, screen, name)
		assert.NotRegexp(t, `(?i)enlarge|disk=\d`, screen, name)
	}
}

func TestGuardsAnEmptyNewReplicaDoesNotMakeItsTopicIdle(t *testing.T) {
	t.Parallel()
	_, _, screen := movedTopic{partitions: 1, writes: 1e5, listedAt: 600, free: 1e12, script: 4}.scan(t)
	assert.Regexp(t, `orders [\d.]+ GiB 9\d\.\d KiB/s`, screen)
}
