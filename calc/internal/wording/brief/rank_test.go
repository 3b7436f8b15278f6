package brief_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

func fixes(settings ...string) (all []brief.Fix) {
	for _, s := range settings {
		key, value, _ := strings.Cut(s, "=")
		all = append(all, brief.Fix{Settings: conf.Edits{conf.ReadEdit(key, value)}})
	}
	return all
}

func texts(text string) []brief.Part { return []brief.Part{brief.Text(text)} }

func TestOrderOfCallsDecidesNothing(t *testing.T) {
	entries := []brief.Entry{
		{Rank: brief.Doubt, Causes: texts("Doubt")},
		{Rank: brief.Loss, Alerts: texts("Alert"), Says: brief.Text("Loss"), Fixes: fixes("loss=1")},
		{Rank: brief.Answer, Headline: verdict, Causes: texts("Cause"), Fixes: fixes("disk=2TB")},
		{Rank: brief.Warning, Says: brief.Text("Warning"), Fixes: fixes("disk=2TB", "warning=1")},
		{Rank: brief.Note, Says: brief.Text("Warning")},
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 20 {
		random.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
		b := with(brief.Draft{}, entries...).Brief()
		assert.Equal(t, "Alert. Verdict. Doubt.", b.Summary())
		assert.Equal(t, []string{"Loss.", "Cause.", "Warning."}, b.Findings)
		assert.Equal(t, fixes("disk=2TB", "loss=1", "warning=1"), b.Fixes, "the headline's fix is first")
	}
}

func TestWorstStatusLeadsAndThenTheRank(t *testing.T) {
	other := brief.Entry{Rank: brief.Risk, Headline: brief.Finding{Fact: brief.Text("Other")}}
	assert.Equal(t, "Other", with(disk(80), other).Brief().Headline)
	assert.Equal(t, "Verdict", with(disk(81), other).Brief().Headline)
}

func TestNoFailureIsDisplacedInSilence(t *testing.T) {
	loss := brief.Entry{Rank: brief.Loss, Status: brief.Fails, Headline: brief.Finding{Fact: brief.Text("Loss")}}
	assert.Empty(t, with(disk(50), loss).Brief().Findings)
	assert.Equal(t, []string{"Verdict."}, with(disk(120), loss).Brief().Findings)
	assert.Equal(t, []string{"Loss."}, with(disk(120, gap.Gap{Missing: "a", MayExcuse: true}), loss).Brief().Findings)

	loss.Unconditional = true
	full := brief.Entry{Rank: brief.Answer, Status: brief.Fails, Headline: verdict, Holds: brief.Finding{Fact: brief.Text("Maybe")}}
	b := with(brief.Draft{Gaps: []gap.Gap{{Missing: "a", MayExcuse: true}}}, full, loss).Brief()
	assert.Equal(t, brief.Fails, b.Status)
	assert.Equal(t, "Loss", b.Headline)
	assert.Equal(t, []string{"Maybe."}, b.Findings)
}

func TestFailureBesideTheAnswerLeavesItsGapsOpen(t *testing.T) {
	b := with(disk(50, throughput), brief.Entry{Rank: brief.Loss, Status: brief.Fails, Alerts: texts("Alert")}).Brief()
	assert.Equal(t, brief.Fails, b.Status)
	assert.Equal(t, "Alert. The result is unknown without the throughput", b.Headline)
}

func TestEvidenceRefutesOnlyTheAnswer(t *testing.T) {
	own := brief.Entry{Rank: brief.Answer, Causes: texts("Cause"), Says: brief.Text("Finding"), Fixes: fixes("disk=2TB", "brokers=6")}
	fault := brief.Entry{Rank: brief.Cause, Causes: texts("Fault"), Refutes: brief.ItsCause | brief.ItsLargerDisk}
	b := with(brief.Draft{}, own, fault).Brief()
	assert.Equal(t, "Fault.", b.Cause)
	assert.Equal(t, []string{"Finding."}, b.Findings)
	assert.Equal(t, fixes("brokers=6"), b.Fixes)
}

func TestSummaryOfADraftGivesNoAllClear(t *testing.T) {
	fits := brief.Finding{Verdict: brief.Fit{Status: brief.OK}, Fact: brief.Title("The disk peaks at 10 %")}
	assert.Equal(t, "The disk peaks at 10 %.", with(brief.Draft{}, answer(fits)).Summary())
	assert.Equal(t, tooSmallText+".", with(brief.Draft{Units: format.Decimal}, answer(tooSmall)).Summary())
}

func TestWordyHeadlineLosesFactsButNoConditions(t *testing.T) {
	found := brief.Finding{Fact: words("a", 20), Also: []brief.Part{words("b", 4), words("c", 1)}}
	assert.Equal(t, "c.", with(brief.Draft{}, answer(found)).Brief().Cause)
	found = brief.Finding{Fact: words("a", 20), Only: []brief.Part{words("if", 9)}}
	assert.Empty(t, with(brief.Draft{}, answer(found)).Brief().Cause)
}
