package answer

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

func jobOf(t *testing.T, settings string) *job {
	return &job{t.Context(), Load(Input{Settings: typedPairs(settings)})}
}

// The figures of 375GB fit with the assumed single replica. Only a doubt finds that three replicas would not.
func TestGuardsASolvedSizeLimitPassesTheDoubts(t *testing.T) {
	t.Parallel()
	const cluster = "brokers=3 partitions=12 retention=30d a:throughput=5MB/s b:throughput=100kB/s disk=2TB"
	solved := func(settings string) units.Bytes {
		a, err := Size{For: solver.SizeLimit}.answer(jobOf(t, settings))
		require.NoError(t, err)
		require.NotEmpty(t, a.Plan().Solved)
		limit, err := units.ParseBytes(a.Plan().Solved[0].Value)
		require.NoError(t, err)
		return limit
	}
	assert.InEpsilon(t, 197e9, int64(solved(cluster)), 0.01)
	assert.InEpsilon(t, 375e9, int64(solved(cluster+" replicas=1")), 0.01, "nothing is in doubt")
}

// The recursion of verifyByComparing ends only as long as both of these hold.
func TestGuardsOnlyTheSolverComparesBeforeTheAdvice(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob("*.go")
	require.NoError(t, err)
	var comparing []string
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for _, declaration := range file.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if !ok {
				continue
			}
			for node := range ast.Preorder(function) {
				literal, ok := node.(*ast.CompositeLit)
				if !ok || literal.Type == nil {
					continue
				}
				switch name := function.Name.Name; types.ExprString(literal.Type) {
				case "comparer":
					if !strings.HasPrefix(name, "advise") {
						comparing = append(comparing, name)
					}
				case "Size":
					if name != "Question" && !strings.HasPrefix(path, "export") { // these ask a whole question
						assert.Equal(t, "sizing.Disk", fieldOf(literal, "For"), "%s in %s may solve only for disks", name, path)
					}
				}
			}
		}
	}
	assert.Equal(t, []string{"verifyByComparing"}, comparing)
}

func fieldOf(literal *ast.CompositeLit, name string) string {
	for _, element := range literal.Elts {
		if field, ok := element.(*ast.KeyValueExpr); ok && types.ExprString(field.Key) == name {
			return types.ExprString(field.Value)
		}
	}
	return ""
}

// Nobody knows which topic grows. A user who sets a limit may know it, and gets that as a condition. A limit that Partsize offers has to hold.
func TestGuardsAProposedSizeLimitDoesNotEndTheObservedGrowth(t *testing.T) {
	t.Parallel()
	j := jobOf(t, "brokers=3 partitions=12 replicas=3 retention=7d disk=2TB disk.used=50% disk.growth=10GB/day")
	limit := typedPairs("retention.bytes=100GB")

	typed, err := change{ctx: j.ctx, before: j.scenario, after: j.scenario.With(nil, limit...)}.disks(Cluster{AnswerOnly: true})
	require.NoError(t, err)
	assert.False(t, typed.ExceedsLimit())

	proposed := comparer{job: j}.Verdict(link.Pairs(limit).Edits())
	require.NotNil(t, proposed.Disks)
	assert.True(t, proposed.Disks.ExceedsLimit())
	assert.False(t, proposed.Fits)
}

// A probe must have the verdict that the user gets with its settings.
func TestGuardsAProbeFollowsTheStagesOfAnEvent(t *testing.T) {
	t.Parallel()
	today := jobOf(t, "brokers=3 partitions=12 replicas=3 retention=7d disk=2TB throughput=1.5MB/s today=steady-state")
	sale := today.scenario.With(nil, typedPairs("throughput=x3 throughput.for=2d in=5d")...)
	limit := typedPairs("retention.bytes=100GB")
	shown, err := CompareClusters(today.ctx, today.scenario, sale.With(nil, limit...))
	require.NoError(t, err)
	require.NotNil(t, shown.ofCluster().disks.Event())

	_, sale = compared(today.ctx, today.scenario, sale.asToday(), false)
	probe := comparer{job: &job{today.ctx, sale}}.Verdict(link.Pairs(limit).Edits())
	require.NotNil(t, probe.Disks)
	assert.Equal(t, shown.ofCluster().disks.Event(), probe.Disks.Event())
}

func TestGuardsTheProbeOfATopicGetsAllDoubts(t *testing.T) {
	t.Parallel()
	const topic = "brokers=3 partitions=12 retention=30d throughput=5MB/s disk=2TB"
	fits := func(settings string) bool {
		j := jobOf(t, settings)
		return comparer{job: j, topic: j.scenario}.Verdict(link.Pairs(typedPairs("retention.bytes=300GB")).Edits()).Fits
	}
	assert.False(t, fits(topic), "three replicas would fill the disks")
	assert.True(t, fits(topic+" replicas=1"))
}

// Otherwise a fix that is tried within a doubt would start from empty disks.
func TestGuardsAQuestionThatIsAskedAgainKeepsTheBaselineOfItsPlan(t *testing.T) {
	t.Parallel()
	plan := func(retention string) Document {
		row := DocumentRow{Name: "orders", Settings: typedPairs("topic.size=900GB partitions=6 replication.factor=3 retention.ms=" + retention)}
		return Document{Question: "fit", Cluster: typedPairs("brokers=3 disk=4TB"), Topics: []DocumentRow{row}}
	}
	changed := plan("14d")
	changed.Baseline = new(plan("7d"))
	j := &job{t.Context(), LoadDocument(changed, Input{})}

	_, isChange := j.again(Cluster{}, unchanged).job.plannedChange()
	assert.True(t, isChange)
	_, isChange = (&job{j.ctx, LoadDocument(plan("14d"), Input{})}).again(Cluster{}, unchanged).job.plannedChange()
	assert.False(t, isChange, "a new plan has no baseline")
}

// The rows are for normal operation, also where an upload quota makes them look at the disks. The outage is stated once, for all of them.
func TestGuardsAToleratedOutageIsWeighedForTheTableOfServices(t *testing.T) {
	t.Parallel()
	const topic = "throughput=20MB/s partitions=12 replicas=3 brokers=3 disk=1TB retention=30d remote.storage.enable=true local.retention.ms=2h " +
		"remote.log.manager.copy.max.bytes.per.second="
	for _, quota := range []string{"7MB", "5MB"} { // the uploads keep up, or fall behind
		ask := func(more string) ([]provider.Effect, brief.Draft) {
			a, err := Service{ID: allServicesID, FirstScreen: true}.answer(jobOf(t, topic+quota+more))
			require.NoError(t, err)
			var effects []provider.Effect
			for _, row := range a.ofService().rules.Rows {
				effects = append(effects, row.Verdict.Effect)
			}
			return effects, a.draft()
		}
		normal, plain := ask("")
		tolerating, weighed := ask(" remote.outage.tolerated=2d")
		assert.Equal(t, normal, tolerating, quota)
		assert.NotContains(t, weighed.Unused, toleratedOutage, quota)
		_, without := plain.Apart()
		_, with := weighed.Apart()
		assert.Len(t, with, len(without)+1, quota)
	}
}
