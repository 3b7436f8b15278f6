package engine_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

func TestAPlanHasTheStepsOfItsComparison(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../../docs/examples/new-broker.json")
	require.NoError(t, err)
	files := []view.File{{Name: "snapshot.json", Data: data}}
	today := answer.Load(answer.Input{Files: files})
	for _, c := range []struct{ cluster, topic string }{
		{topic: "retention.ms=1d"},
		{topic: "replication.factor=3"},
		{topic: "replication.factor=3&retention.ms=1d&min.insync.replicas=3"},
		{cluster: "placement=balanced", topic: "retention.ms=1d"},
		{cluster: "placement=balanced", topic: "retention.ms=9d&retention.bytes=2TB"},
		// Without a skew, Plan keeps today's uneven writes among more partitions, and a comparison assumes even ones.
		{cluster: "placement=balanced", topic: "retention.ms=9d&retention.bytes=2TB&partitions=6&skew=even"},
		{cluster: "brokers=2", topic: "partitions=6"},
		{cluster: "placement=balanced", topic: "replication.factor=3&retention.ms=8d"},
	} {
		p := openFiles(t, files)
		p.planRunning()
		settings := link.Decode(c.cluster)
		p.Plan.SetFields("", settings...)
		p.setInFirstRow(c.topic)
		for _, s := range link.Decode(c.topic) {
			settings = settings.With("orders:"+s.Key, s.Value)
		}
		moves, err := answer.Change{Before: today, After: today.With(nil, settings...)}.Moves(t.Context())
		require.NoError(t, err)
		hasSteps := len(settings) > 1 || settings.Get("orders:retention.ms") == ""
		require.Equal(t, hasSteps, moves.Steps != nil, "%v: %v", c, moves.Warnings)

		script := get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand })
		assert.Equal(t, hasSteps, script.NeedsMoves, c)
		isLonger := slices.Contains([]string{"8d", "9d"}, settings.Get("orders:retention.ms"))
		assert.Equal(t, isLonger, strings.Contains(script.Text, "after the reassignment\n"), "a saved script has the order: %v", c)
		assert.Equal(t, hasSteps, slices.ContainsFunc(p.plan().Actions, func(a view.Action) bool { return a.Value == view.ExportMoves }), c)
		if hasSteps {
			assert.Equal(t, withoutComments(moves.Steps), withoutComments(get(p, view.BalancingPanel).Steps), c)
		}
	}
}

func TestTheDialogsOfAMoveAskForLargerDisksFirst(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../../docs/examples/new-broker.json")
	require.NoError(t, err)
	for _, c := range []struct {
		question, cluster, retention string
		grows                        bool
	}{{view.Fit, "&disk=3TB", "21d", true}, {"disk", "", "21d", true}, {"disk", "", "170h", false}} {
		p := openFiles(t, []view.File{{Name: "snapshot.json", Data: data}})
		p.planRunning()
		p.Plan.SetFields("", link.Decode("placement=balanced"+c.cluster)...)
		p.setInFirstRow("retention.ms=" + c.retention)
		p.Plan.Document.Question = c.question
		moves := get(p, view.BalancingPanel)
		script := get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand })
		require.NotEmpty(t, moves.Steps, c)
		assert.Equal(t, "sh change.sh moved", moves.Steps[len(moves.Steps)-1].Code, c)
		assert.Contains(t, moves.Steps[1].Code, "step_moved() {\n  change orders retention.ms ", c)
		assert.NotContains(t, strings.Join(moves.Warnings, " "), "a disk is full", c)
		for text, warnings := range map[string][]string{"Enlarge the disks first": moves.Warnings, "without the rest of the change": script.Warnings} {
			assert.Equal(t, c.grows, strings.Contains(strings.Join(warnings, " "), text), "%v: %v", c, warnings)
		}
	}
}

var commentLine = regexp.MustCompile(`(?m)^#.*\n`)

func withoutComments(steps []view.BalancingStep) []view.BalancingStep {
	for i := range steps {
		steps[i].Code = commentLine.ReplaceAllString(steps[i].Code, "")
	}
	return steps
}
