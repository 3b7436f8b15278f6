package app

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
)

// rendered is the page as cmd/site writes it, before that mends it.
func rendered(t *testing.T, change func(r *Root)) string {
	t.Helper()
	r := &Root{}
	engine := app.NewTestEngine()
	require.NoError(t, engine.Load(r))
	engine.ConsumeAll()
	if change != nil {
		change(r)
	}
	return app.HTMLString(r.Render())
}

// The page says the answer to the defaults before any program runs, and draws it.
func TestRenderedPageHasTheAnswer(t *testing.T) {
	page := strings.ReplaceAll(rendered(t, nil), "<wbr>", "")
	s := newState()
	number := strings.Fields(s.peakBytes().String())[0]
	assert.Contains(t, page, number)
	assert.Regexp(t, `<path class="a-log" d="M0 `, page)
	for _, row := range calc.Settings() {
		if row.Known(s.answer.Scenario.Version()) {
			assert.Contains(t, page, "<code>"+row.Key+"</code>")
		}
	}
	assert.NotContains(t, page, " style=", "the policy refuses it")
	assert.NotContains(t, page, "<script")
}

// What people type, paste or link is text everywhere.
func TestTypedMarkupIsText(t *testing.T) {
	evil := `"><script>alert(1)</script><img src=x onerror=alert(2)>` + "\u202e"
	page := rendered(t, func(r *Root) {
		for _, row := range calc.Settings() {
			_ = r.state.input.Set(row.Key, evil)
		}
		_ = r.state.input.Set(evil, evil)
		r.state.linkSays = []string{evil}
		r.state.paste = pasted{wrong: evil, read: evil, set: []string{evil}, look: []string{evil}, notes: []string{evil}}
		r.state.settle()
	})
	text := regexp.MustCompile(`"(?:[^"\\]|\\.)*"`).ReplaceAllString(page, `""`) // attributes; cmd/site escapes them
	assert.NotContains(t, text, "<script")
	assert.NotContains(t, text, "<img src=x")
}

// A page in any state is drawn without a panic.
func TestEveryStateIsDrawn(t *testing.T) {
	for name, pairs := range map[string][]string{
		"empty": {"produce", "0/s"}, "wrong": {"retention.ms", "x"}, "all wrong": {"horizon", "x", "produce", "x"}, "instant": {"horizon", "1"},
		"deleted": {"steps", "1h delete-topic"}, "tiered": {"remote.storage.enable", "true"}, "compacted": {"cleanup.policy", "compact"},
		"old": {"kafka.version", "2.8"}, "refused": {"max.message.bytes", "0"}, "cross": {"remote.storage.enable", "true", "cleanup.policy", "compact"},
	} {
		page := rendered(t, func(r *Root) { r.state.replace(inputOf(pairs...)) })
		assert.Contains(t, page, `id="sentence"`, name)
	}
}

// Names of limits do not lie on each other, however near the limits are.
func TestLimitsHaveTheirNamesApart(t *testing.T) {
	for _, disk := range []string{"1GiB", "1100MiB", "1300MiB", "950MiB"} {
		s := newState()
		for _, pair := range [][2]string{{"retention.bytes", "1GiB"}, {"horizon", "1d"}, {"disk", disk}} {
			s.set(pair[0], pair[1])
		}
		names := regexp.MustCompile(`class="halo strong" x="([^"]*)" dx="[^"]*" y="([^"]*)" text-anchor="\w+">(?:retention|disk|reserve)`).FindAllStringSubmatch(detailSVG(s.drawing()), -1)
		require.Len(t, names, 3, disk)
		for i, a := range names {
			for _, b := range names[:i] {
				ay, _ := strconv.ParseFloat(a[2], 64)
				by, _ := strconv.ParseFloat(b[2], 64)
				assert.False(t, a[1] == b[1] && math.Abs(ay-by) < 13, "%s: %v, %v", disk, a, b)
			}
		}
	}
}

// A disk that gets full is said beside the peak, in the line that stays in view, and as what was typed.
func TestFullDiskIsSaidFirst(t *testing.T) {
	s := newState()
	s.set("disk", "100GB")
	assert.Contains(t, s.figures()[0].Caption[0].Text, "disk full after 1\u00a0d")
	assert.Equal(t, s.figures()[0].Caption[0].Text, s.pinned().Band)
	clauses := s.clauses()
	assert.Equal(t, "100GB", clauses[len(clauses)-2].Num.Text)
}

// The line that stays in view has a button only where there are findings to go to.
func TestPinnedLeadsSomewhere(t *testing.T) {
	for _, v := range allViews() {
		page := rendered(t, func(r *Root) { r.state.put(viewKey, v.name) })
		_, line, _ := strings.Cut(page, `class="pinned"`)
		line, _, _ = strings.Cut(line, "</p>")
		assert.Equal(t, strings.Contains(page, `id="h-find"`), strings.Contains(line, "<button"), v.label)
	}
}
