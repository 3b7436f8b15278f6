package main

import (
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

func TestBriefIsAsDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../docs/json/output.md")
	require.NoError(t, err)
	for _, part := range []any{answer.Brief{}, answer.Bar{}, answer.Fix{}, answer.Gap{}, answer.Transition{}} {
		for field := range reflect.TypeOf(part).Fields() {
			if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "-" {
				assert.Regexp(t, "`"+name+`(\[\])?`+"`", string(manual))
			}
		}
	}
}

// screenOf returns the first screen and the brief of a command, and checks what holds for every screen.
func screenOf(t *testing.T, command string) (string, answer.Brief) {
	text, code := runCommand(t, strings.Fields(command+" --strict"))
	b := briefOf(t, command)
	lines := strings.SplitSeq(strings.TrimSuffix(text, "\n"), "\n")
	for line := range lines {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), 80, "%s\n%s", command, line)
	}
	assert.NotContains(t, text, "\x1b", command)
	assert.True(t, strings.HasPrefix(strings.Join(strings.Fields(text), " "), b.Headline+" "+b.Question), "%s\n%s", command, text)
	assert.Equal(t, b.Status == "ok", code == exitDone, command)
	return text, b
}

func briefOf(t *testing.T, command string) answer.Brief {
	var out struct{ Brief answer.Brief }
	if strings.HasPrefix(command, "simulate") {
		command += " --events 0"
	}
	require.NoError(t, json.Unmarshal([]byte(outputIn(t, nil, command+" --json")), &out), command)
	return out.Brief
}

func TestAllQuestionsGiveOneVerdict(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const topic = " topic.produce=30MB/s partitions=18 replication.factor=3 retention.ms=1d brokers=6 racks=3 " // 1.31 TB per broker
	for settings, want := range map[string]string{
		"disk=2TB": "ok", "disk=1.5TB": "tight", "disk=1TB": "fails", "disk=2TB max.disk.usage=60%": "tight",
		"disk=1.5TB max.disk.usage=90%": "ok", "disk=2TB survive=broker": "fails", "disk=3TB survive=rack": "tight",
	} {
		for _, command := range []string{"simulate", "cluster", "size", "check", "check --service apache-kafka"} {
			_, b := screenOf(t, command+topic+settings)
			assert.Equal(t, want, b.Status, command+topic+settings)
			assert.Equal(t, want == "ok", len(b.Fixes) == 0, command+topic+settings)
			for _, fix := range b.Fixes {
				fixed := briefOf(t, command+topic+settings+" "+strings.Join(fix.Settings, " "))
				assert.Equal(t, "ok", fixed.Status, "%s %s with %v", command, settings, fix.Settings)
			}
		}
	}
}

func TestASettingIsAppliedOrNamed(t *testing.T) {
	t.Parallel()
	text, _ := screenOf(t, "cluster topic.produce=1MB/s retention.ms=1d brokers=2 disk=1000GiB disk.price=0.1")
	assert.Contains(t, text, "200 per month")
	text, b := screenOf(t, "check retention.ms=30d __remote_log_metadata:retention.ms=7d survive=broker disk=1TB")
	assert.Equal(t, []string{"survive", "disk"}, b.Unused)
	assert.Contains(t, text, "Unused   survive disk")
	_, b = screenOf(t, "simulate topic.produce=1MB/s local.retention.ms=1h max.disk.usage=50%")
	assert.Equal(t, []string{"max.disk.usage", "local.retention.ms"}, b.Unused)
}

func TestAShortHorizonIsEnoughForManyEvents(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, command := range []string{"simulate", "cluster", "size"} {
		_, b := screenOf(t, command+" produce=60MB/s retention.ms=2min segment.bytes=1MiB brokers=1")
		assert.InEpsilon(t, 29.2e9, int64(b.Bars[0].Peak), 0.01, command)
	}
}

func TestScanLeadsWithItsVerdict(t *testing.T) {
	t.Parallel()
	const scan = "scan ../../docs/examples/snapshot.json"
	text, b := screenOf(t, scan)
	assert.Equal(t, "fails", b.Status)
	assert.NotContains(t, text, "--alter")
	text, b = screenOf(t, scan+" audit:retention.bytes=27GiB disk.price=0.08 max.disk.usage=50%")
	assert.Equal(t, "tight", b.Status)
	assert.Regexp(t, `^With audit:retention.bytes=27GiB`, text)
	assert.Regexp(t, `costs\s983\sper\smonth`, text)
	assert.Regexp(t, `^# Kafka storage: scan of a running cluster\n\n\*\*With audit`, outputIn(t, nil, scan+" audit:retention.bytes=27GiB --format md"))
	text, _ = screenOf(t, "scan "+caseFile(t, "scan/offline-directory-no-next-step", "offline-directory-no-next-step-a.json"))
	assert.Regexp(t, `^.* is offline.*\n.*\n\nRecovery steps\n1\. `, text)
}
