package advice

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/permit"
)

func TestPrecautionsSurroundTheMove(t *testing.T) {
	m := Moves{Others: NoneRunning, Precautions: permit.Precautions{Between: true, Throttle: 2e6, Cordons: []permit.Cordon{
		{Broker: 4, During: []string{"/a"}}, {Broker: 5, Before: []string{"/c"}, During: []string{"/c", "/a"}},
	}}}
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
	scanned := Printer{}.Reassign(Plan{Moves: m}, Plan{}, format.Binary)
	for _, commands := range [][]string{exported, scanned.Commands[1:]} {
		assert.Equal(t, strings.Join(want, "\n"), plain.Replace(strings.Join(commands, "\n")))
	}
	assert.Regexp(t, `metadata.version 4.3.*refuses one, stop.*no line says "still in progress"`, scanned.Note())
}

func TestEachKindOfCopyHasItsOwnThrottle(t *testing.T) {
	for want, p := range map[string]permit.Precautions{
		`add --throttle with`:                                 {Between: true},
		`add --replica-alter-log-dirs-throttle with`:          {Within: true},
		`add --throttle .* --replica-alter-log-dirs-throttle`: {Between: true, Within: true},
		`stay. Do not add --throttle`:                         {Between: true, BrokerDown: true},
	} {
		assert.Regexp(t, want, Moves{Precautions: p}.Steps()[0].Note)
	}
}
