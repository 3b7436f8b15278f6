package e2e

import (
	"encoding/json"
	"fmt"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const topicRequest = "compare brokers=6 disk=4TB disk.used=65%% replicas=3 today=steady-state --with new:throughput=%s new:retention=%s new:partitions=24"

// figureCLI returns a function that runs the CLI beside the file topics.csv.
func figureCLI(t *testing.T) func(line string) string {
	dir := t.TempDir()
	program, err := builtCLI()
	require.NoError(t, err)
	const table = "topic,partitions,replicas,throughput,retention\norders,24,3,15MB/s,3d\nclicks,18,3,15MB/s,1d\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "topics.csv"), []byte(table), 0o644))
	return func(line string) string {
		cmd := exec.Command(program, strings.Fields(line)...)
		cmd.Dir = dir
		out, err := cmd.Output()
		require.Contains(t, []int{0, 1}, cmd.ProcessState.ExitCode(), "%s: %v", line, err) // 1 is a full disk
		return string(out)
	}
}

func TestCardWithFieldsAnswersLikeItsCommand(t *testing.T) {
	detail(t)
	run := figureCLI(t)
	for width, line := range map[int64]string{
		1366: topicRequest,
		390:  "compare topics.csv brokers=6 disk=4TB replicas=3 --with new:throughput=%s new:retention=%s new:partitions=24",
	} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			snippet := run("render --format html --site " + siteURL() + " " + fmt.Sprintf(line, "3MB/s", "7d") + " fields=new:throughput,new:retention")
			f := newTab(t).resize(width, 900).navigate(hostPage(t, snippet)).makeInteractive(0, "view=card")
			agrees := func(throughput, retention string) {
				t.Helper()
				var out struct{ Brief struct{ Headline string } }
				require.NoError(t, json.Unmarshal([]byte(run(fmt.Sprintf(line, throughput, retention)+" --json")), &out))
				f.wait(cardSays(strings.Join(strings.Fields(out.Brief.Headline), " ")), `$("#card-picture").alt`)
			}
			const places = `$$(".card-fields input").map((field) => field.getBoundingClientRect().top)`
			agrees("3MB/s", "7d")
			f.wait(`$$(".card-fix").length === 2`)
			before := eval[[]float64](f, places)
			require.Len(t, before, 2)

			f.activate(`.card-fix[data-key="new:retention"]`)
			agrees("3MB/s", "4d")
			f.waitValue("#card-field-2", "4d")
			f.waitGone(".card-fix")
			assert.Equal(t, before, eval[[]float64](f, places), "the fields stay where they are")

			f.set("#card-field-1", "fast")
			f.waitText("#card-notices", "Write throughput after the change “fast”:")
			for _, wrong := range []string{"soon", ""} {
				f.set("#card-field-1", wrong)
				f.waitFor(".live-card.outdated #card-notices .notice")
				f.waitFor("#card-field-1[aria-invalid=true]")
				f.set("#card-field-1", "12")
				agrees("12MB/s", "4d")
				f.waitGone(".live-card.outdated")
			}
			f.set("#card-field-2", "259200000") // the field shows it as 3 d
			agrees("12MB/s", "3d")
			assert.Contains(t, eval[string](f, `$(".whole a").href`), "12MB/s")
			assert.NotContains(t, eval[string](f, `$(".whole a").href`), "fields")
		})
	}
}

func TestCardWithoutAnAnswerKeepsItsPicture(t *testing.T) {
	detail(t)
	p := newTab(t).navigate(hostPage(t, fmt.Sprintf(
		`<script src="%sweb/card.js"></script><partsize-card fields="colour"><a href="%[1]s#v=1&amp;retention.ms=1d"><img src="%[1]sweb/icon.svg" alt="Card"></a></partsize-card>`, siteURL())))
	p.until(inCard(0, "button"))
	p.run(inCard(0, "button") + ".click()")
	p.until(inCard(0, ".failed iframe"))
	assert.True(t, p.is(inCard(0, "img")+".checkVisibility()"))
	p.frame("view=card").waitText("#card-notices", "not an input")
}

func TestHTMLOfACardFitsAPhoneWithoutItsScript(t *testing.T) {
	detail(t)
	snippet := figureCLI(t)("render --format html size topics.csv brokers=6")
	require.NotContains(t, snippet, "<script")
	p := newTab(t).resize(390, 844).navigate(hostPage(t, snippet))
	p.until(`$("img").naturalWidth && $("img").width <= 390 && $("img").height === $("img").width`)
}

func TestShareChoosesTheFields(t *testing.T) {
	detail(t)
	author := visit(t, "#v=1&produce=1KiB/s&retention.ms=1d&segment.ms=3d&partitions=6")
	author.click("#share")
	for _, name := range []string{"segment.ms", "retention", "partitions"} {
		author.waitFor(`[name="share-field:` + name + `"]`)
		author.click(`[name="share-field:` + name + `"]`)
	}
	author.wait(`$("#share-card").value.includes('fields="segment.ms,retention,partitions"')`)
	assert.True(t, author.is(`$('[name="share-field:produce"]').disabled`))
	assert.Contains(t, author.value("#share-markdown"), `"Segment files, fields=segment.ms,retention,partitions"`)
	assert.NotContains(t, author.value("#share-link")+author.value("#share-frame"), "fields")

	f := newTab(t).navigate(hostPage(t, author.value("#share-card"))).makeInteractive(0, "view=card")
	f.waitValue("#card-field-1", "3d")
	f.set("#card-field-1", "5d")
	f.wait(cardSays("up to 6 days"))
}

// On a slow connection, the script arrives after the page is drawn.
func TestLateScriptGivesAPhoneTheLegibleShape(t *testing.T) {
	detail(t)
	run := figureCLI(t)
	markdown := run("render --format md --site " + siteURL() + " size throughput=5MB/s retention=3d brokers=6 fields=brokers")
	parts := regexp.MustCompile(`^\[!\[(.*)\]\((.*)\)\]\((\S+) "(.*)"\)\n\n(.*)`).FindStringSubmatch(markdown)
	require.NotNil(t, parts, markdown)
	figure := fmt.Sprintf(`<p><a href="%s" title="%s"><img src="%s" alt="%s"></a></p><p class="said">%s</p><p>%s</p>`,
		html.EscapeString(parts[3]), parts[4], parts[2], parts[1], parts[5], strings.Repeat("The author's text. ", 12))
	p := newTab(t).resize(390, 844).navigate(hostPage(t, `<style>img{max-width:100%}</style>`+strings.Repeat(figure, 5)))
	p.until(`performance.getEntriesByName("first-contentful-paint").length && $$("img").every((picture) => picture.naturalWidth)`)
	p.settle()
	p.run(`document.head.append(Object.assign(document.createElement("script"), {src: ` + quote(siteURL()+"web/card.js") + `}))`)
	p.until(inCard(4, "img") + "?.naturalWidth")
	p.settle()
	assert.Equal(t, 5, p.count(`partsize-card[fields="brokers"]`))
	assert.False(t, p.is(`$(".said").checkVisibility()`), "it would contradict an edited card")
	first := eval[[]int](p, cardSize(0))
	assert.Greater(t, first[1], first[0])
	assert.Equal(t, first, eval[[]int](p, cardSize(4)), "in sight or not")
}
