package advice

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/permit"
)

func TestPrecautionsSurroundTheMove(t *testing.T) {
	m := Moves{Others: NoneRunning, Between: true, Throttle: 2e6, Cordons: []permit.Cordon{
		{Broker: 4, During: []string{"/a"}}, {Broker: 5, Before: []string{"/c"}, During: []string{"/c", "/a"}},
	}}
	const config, reassign = "kafka-configs.sh --alter --entity-type brokers --entity-name ", "kafka-reassign-partitions.sh "
	want := []string{
		config + "4 --add-config cordoned.log.dirs=/a",
		config + "5 --add-config 'cordoned.log.dirs=[/c,/a]'",
		reassign + "--execute --reassignment-json-file FILE --throttle 2000000",
		reassign + "--verify --preserve-throttles --reassignment-json-file FILE",
		config + "4 --delete-config cordoned.log.dirs",
		config + "5 --add-config cordoned.log.dirs=/c",
		reassign + "--verify --reassignment-json-file FILE",
	}
	plain := strings.NewReplacer(exportedServer, "", " --bootstrap-server HOST:PORT", "", MovesFile, "FILE", "move.json", "FILE")
	var exported []string
	for _, s := range m.Steps() {
		exported = append(exported, s.Code)
	}
	scanned, _ := Printer{}.Reassign(Plan{Moves: m}, Plan{}, format.Binary)
	for _, commands := range [][]string{exported, scanned.Commands[1:]} {
		assert.Equal(t, strings.Join(want, "\n"), plain.Replace(strings.Join(commands, "\n")))
	}
	assert.Regexp(t, `metadata.version 4.3.*refuses one, stop.*no line says "still in progress"`, scanned.Note())
}

func drawMoves(random *rand.Rand) Moves {
	coin := func() bool { return random.IntN(2) == 0 }
	m := Moves{Others: Reassignments(random.IntN(3)), Reorders: coin()}
	m.Between, m.Within, m.BrokerDown, m.Awaits = coin(), coin(), coin(), coin()
	if coin() {
		m.Throttle = 2e6
	}
	if coin() {
		m.Cordons = []permit.Cordon{{Broker: 4, During: []string{"/a"}}, {Broker: 5, During: []string{"/a"}}}
	}
	m.Minimums = []Minimum{{Topic: "orders", Replicas: 1, Value: random.IntN(3), Inherited: coin()}}
	return m
}

// A block that restores min.insync.replicas right after --execute stops writes until the copy ends.
func TestAScanHasTheStepsOfAnExport(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		there, back := drawMoves(random), drawMoves(random)
		a, shown := Printer{Server: "kafka-1:9092"}.Reassign(Plan{Moves: there}, Plan{Moves: back}, format.Binary)
		check := func(m Moves, file string, steps []Step, listed []string) {
			exported := m.Steps()
			require.Len(t, steps, len(exported)+1)
			assert.Regexp(t, "^printf .* > "+file+"$", steps[0].Code)
			asScanned := strings.NewReplacer(exportedServer, " --bootstrap-server kafka-1:9092", MovesFile, file)
			always := []string{steps[0].Code}
			for i, step := range steps[1:] {
				assert.Equal(t, exported[i].Text, step.Text)
				assert.Equal(t, asScanned.Replace(exported[i].Code), step.Code)
				assert.True(t, strings.HasSuffix(exported[i].Note, step.Note))
				if strings.Contains(step.Code, "kafka-reassign-partitions.sh") {
					assert.NotContains(t, step.Code, "\n")
				}
				// A program must not remove the throttles that somebody else has set.
				if m.Throttle > 0 || !strings.Contains(step.Code, "--verify --reassignment") {
					always = append(always, strings.Split(step.Code, "\n")...)
				}
			}
			assert.Equal(t, always, listed)
		}
		check(there, "move.json", shown.Steps, a.Commands)
		check(back, "move-back.json", shown.Back, a.Undo)
		assert.Contains(t, a.Note(), "still in progress")
		assert.NotContains(t, shown.Note, "--verify")
		assert.Equal(t, there.Throttle == 0 && there.Others != Running && (there.Within || there.Between && !there.BrokerDown), strings.Contains(a.Note(), "omit --preserve-throttles"))
	}
}

func TestTheWayBackHasItsOwnWarnings(t *testing.T) {
	there := Plan{Minimums: []Minimum{{Topic: "orders", Replicas: 1, Value: 2}}}
	back := there
	back.Retiring = []int32{7}
	_, shown := Printer{}.Reassign(there, back, format.Binary, "Strimzi reverts it.")
	assert.Regexp(t, "acks=all.*Strimzi", shown.Note)
	assert.NotContains(t, shown.Note, "broker 7")
	assert.Contains(t, shown.Back[0].Note, "broker 7")
	assert.NotContains(t, shown.Back[0].Note, "acks=all")
}
