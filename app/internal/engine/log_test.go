package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func figureText(figures []view.Figure, id string) string {
	i := slices.IndexFunc(figures, func(f view.Figure) bool { return f.ID == id })
	if i < 0 {
		return ""
	}
	return strings.TrimSpace(plain(view.Plain(figures[i].Value[0].Text + " " + figures[i].Unit)))
}

func openExample(t *testing.T, name string) *page {
	i := slices.IndexFunc(store.Examples(), func(e store.Example) bool { return e.Name == name })
	return open(t, view.Fragment(store.Examples()[i].State()))
}

func TestEachExampleShowsItsCause(t *testing.T) {
	t.Parallel()
	for name, want := range map[string][3]string{ // the peak, the sentence and the row
		"Quiet topic":    {"678 MiB", "it is still being written", "past retention"},
		"Retention size": {"5.71 GiB", "the log would be only", "above the limit"},
		"Compacted":      {"2.00 GiB", "the dirty ratio is only", "cleaning starts"},
		"KAFKA-15682":    {"2.99 GiB", "has lost its metadata", "at risk"},
		"IBM":            {"940 MiB", "its newest record is only", "reserved, but not used"},
		"ApsaraMQ":       {"4.31 GiB", "at 04:00", "full and expired"},
		"700 segments":   {"712 GiB", "its newest record is only", "folded"},
	} {
		p := openExample(t, name)
		frame := get(p, view.FramePanel)
		assert.Equal(t, want[0], figureText(get(p, view.LogPanel).Today, "peak"), name)
		assert.Contains(t, frame.Parts[view.PartWhy], want[1], name)
		assert.Contains(t, frame.Parts[view.PartToday], want[2], name)
		assert.Empty(t, p.Notices(), name)
	}
}

func TestOwnSizeAndRetentionReplaceTheExample(t *testing.T) {
	t.Parallel()
	for _, example := range []string{"Quiet topic", "700 segments"} {
		for _, edits := range []view.Pairs{link.Decode("partition.size=20GB&retention.ms=7d"), link.Decode("retention.ms=7d&partition.size=20GB")} {
			p := openExample(t, example)
			for _, edit := range edits {
				for n := range len(edit.Value) {
					p.Set(edit.Key, edit.Value[:n+1])
				}
			}
			assert.ElementsMatch(t, edits, p.Partition.Pairs())
			assert.Regexp(t, `^2[01]\.\d GB`, figureText(get(p, view.LogPanel).Today, "peak"))
		}
	}
}

func TestTryKeepsTheThroughputOfAMeasuredSize(t *testing.T) {
	t.Parallel()
	p := open(t, "partition.size=20GB&retention.ms=7d")
	today := figureText(get(p, view.LogPanel).Today, "peak")
	p.Partition.SetTry("retention.ms", "14d")
	log := get(p, view.LogPanel)
	assert.Equal(t, today, figureText(log.Today, "peak"))
	assert.Regexp(t, `^(39|4[01])\.\d GB`, figureText(log.Try.Figures, "peak"))
	assert.Empty(t, log.Try.Caution)
	assert.Empty(t, p.Text(view.MeasuredRetention))

	p.Partition.SetTry("retention.ms", "1d")
	trial := get(p, view.LogPanel).Try
	assert.True(t, trial.LosesData)
	assert.Contains(t, trial.Command.Text, "--add-config retention.ms=86400000")
	assert.Contains(t, trial.Command.Undo[0].Commands[0], "--describe", "no file shows the old value")

	p.Partition.SetTry("retention.ms", "soon")
	assert.Empty(t, p.Partition.ValidTry())
	assert.NotEmpty(t, p.Partition.TryProblem("retention.ms"))
	p.Undo()
	assert.Empty(t, p.Partition.Tried())
}

func TestTryTheFixOfTheMetadata(t *testing.T) {
	t.Parallel()
	p := openExample(t, "KAFKA-15682")
	require.True(t, p.Partition.TryFix(link.Decode(get(p, view.MetadataPanel).Brief.Fixes[0].Value)))
	log := get(p, view.LogPanel)
	assert.Equal(t, "15 d 2 h", figureText(log.Today, "risk"))
	assert.Equal(t, "never for new segments", figureText(log.Try.Figures, "risk"))
	assert.Regexp(t, `(?ms)^kafka-configs.sh .*--entity-name __remote_log_metadata .*retention.ms=2764800000`, log.Try.Command.Text)
	assert.False(t, log.Try.LosesData)
	assert.Contains(t, get(p, view.FramePanel).Parts[view.PartTry], "at risk")
}

func TestBaselineOfALinkIsToday(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&baseline=v%3D1%26produce%3D1MiB/s%26segment.bytes%3D100MiB&produce=1MiB/s&retention.ms=1d")
	log := get(p, view.LogPanel)
	for fragment, figures := range map[string][]view.Figure{"produce=1MiB/s&segment.bytes=100MiB": log.Today, "produce=1MiB/s&retention.ms=1d": log.Try.Figures} {
		assert.Equal(t, get(open(t, fragment), view.LogPanel).Today, figures)
	}
}

func TestOwnValueEndsOnlyTheObservationsOfAnExample(t *testing.T) {
	t.Parallel()
	p := openExample(t, "KAFKA-15682")
	p.Set("retention.ms", "20d")
	assert.Equal(t, []string{"26d", "6KiB/s"}, []string{p.Text("restart.all"), p.Text("produce")})
	p.Set("partition.size", "40GB")
	assert.Equal(t, []string{"", "4d"}, []string{p.Text("produce"), p.Text("local.retention.ms")})
}

func TestReservationHasTheUnitsOfItsSummary(t *testing.T) {
	t.Parallel()
	for partitions, want := range map[string]string{"500": "5.02 GB", "12": "4.68 GiB"} {
		p := openExample(t, "IBM")
		p.Set("retention.bytes", "4GiB")
		p.Set("partitions", partitions)
		assert.Equal(t, want, figureText(get(p, view.LogPanel).Today, "reserved"), partitions)
	}
}

func TestTryAtAService(t *testing.T) {
	t.Parallel()
	try := func(key, value string) *view.Trial {
		p := openExample(t, "IBM")
		p.Partition.SetTry(key, value)
		return get(p, view.LogPanel).Try
	}
	assert.Regexp(t, "rejects this input", plain(try("retention.bytes", "-1").Rejection.Headline))
	assert.Equal(t, "3.12 GiB", figureText(try("segment.bytes", "10MB").Figures, "reserved"))
	assert.Nil(t, try("retention.ms", "1h").Rejection)
}

func TestNoFiguresWithoutAThroughput(t *testing.T) {
	t.Parallel()
	p := open(t, "cleanup.policy=compact&partition.size=5GB")
	assert.Empty(t, get(p, view.LogPanel).Today)
	for _, g := range get(p, view.BriefPanel).Gaps {
		assert.Less(t, len(g.Actions), 2, "it has a measured size")
	}
}

func TestOtherSegmentsOfALongLogAreDrawnSettled(t *testing.T) {
	t.Parallel()
	p := open(t, "produce=200kB/s&retention.ms=3d&segment.bytes=128MiB&try=segment.bytes%3D1GiB")
	trial := get(p, view.LogPanel).Try
	assert.Equal(t, "50", figureText(trial.Figures, "segments"))
	assert.Regexp(t, `in (49|50).segments`, get(p, view.FramePanel).Parts[view.PartTryTotal])
	assert.NotContains(t, strings.Join(trial.Command.Warnings, " "), "lower")
}
