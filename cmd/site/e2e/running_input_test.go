package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const (
	pasteField = "#running-text"
	brokerMenu = "#outputs select"
	password   = "s3cr3t"
)

// mixedSession has a df of an unknown broker, output that is not needed, and the sizes of three brokers.
func mixedSession() string {
	return "$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/nvme1n1 2.0T 1.9T 143G 93% /srv\n$ date\nTue Oct 13 14:10:02 UTC 2026\n" +
		"$ ./login --token " + password + "\n$ kafka-log-dirs.sh --describe\n" + pastedLogDirs([]string{"/srv/kafka"}, func(int, string, int) int { return 0 })
}

func TestThePasteStaysBesideItsAnswer(t *testing.T) {
	detail(t)
	p := newTab(t).resize(1440, 900).load(siteURL())
	p.switchTo("running")
	p.waitFocus(pasteField)
	p.pasteAt(pasteField, mixedSession())
	p.waitText("#sentence", "93 % full")
	assert.Equal(t, mixedSession(), p.value(pasteField))
	assert.Equal(t, 3, p.count("#running-dirs .perhaps:not(.key *)"))

	// The rows work by keyboard.
	p.tabTo(brokerMenu)
	p.press(kb.ArrowDown + kb.ArrowDown)
	p.waitText("#sentence", "on broker 2")
	p.waitFocus(brokerMenu)
	p.press(kb.Tab + kb.Enter)
	p.waitFocus(pasteField)
	selected := `$("` + pasteField + `").value.slice($("` + pasteField + `").selectionStart, $("` + pasteField + `").selectionEnd)`
	assert.Regexp(t, `^\$ df -h\n.*\n.*/srv\n$`, eval[string](p, selected))

	// The answer follows an edit, which keeps the broker and can be undone.
	p.do(chromedp.KeyEvent(kb.ArrowRight + kb.ArrowLeft + strings.Repeat(kb.Backspace, len("1.9T 143G 93% /srv")) + "1.7T 307G 85% /srv"))
	p.waitText("#sentence", "on broker 2 is 85 % full")
	p.do(chromedp.KeyEvent("z", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	p.waitValue(pasteField, mixedSession())

	assert.NotContains(t, eval[string](p, `JSON.stringify([localStorage, sessionStorage, history.state, location.href, document.documentElement.outerHTML])`), password)
	p.switchTo("partition")
	p.switchTo("running")
	p.waitValue(pasteField, mixedSession())
}

func TestAPhoneShowsTheAnswerAfterAPaste(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), newTab(t).resize(390, 500).load(siteURL()+runningLink+"&files=none")
	p.assertAccessible(axe, "light", 390)
	p.resize(390, 500).run(`$("footer").scrollIntoView()`)
	p.pasteAt("body", mixedSession())
	p.waitText("#sentence", "93 % full")
	inView := func(css string) bool {
		return p.is(fmt.Sprintf(`((box) => box.height > 0 && box.top >= 0 && box.bottom <= innerHeight)($(%q).getBoundingClientRect())`, css))
	}
	assert.True(t, inView("#sentence") && inView(brokerMenu))
	assert.False(t, inView(pasteField))

	p.click("[data-act=paste-output]")
	p.waitFocus(pasteField)
	p.assertState(axe, "unknown broker")
}

// BenchmarkTypingBesideAListing reports the time from a key to its frame, for texts of several sizes beside a listing of 5 MB.
func BenchmarkTypingBesideAListing(b *testing.B) {
	listing := func(size int) string {
		var text strings.Builder
		for i := 0; text.Len() < size; i++ {
			if i%50 == 0 {
				fmt.Fprintf(&text, "\n/srv/kafka/orders-%d:\n", i/50)
			}
			fmt.Fprintf(&text, "-rw-r--r-- 1 kafka kafka 10737418 2026-10-13 14:%02d:02.000000000 +0000 %020d.log\n", i%50, i)
		}
		return text.String()
	}
	for _, size := range []int{2_000, 50_000, 95_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			p := benchTab(b).load(serve(b).url + runningLink + "&files=none")
			p.pasteAt("body", listing(5_000_000))
			p.until(`$("#running-dirs")`) // the forecast goes on in a worker
			p.activate("#input-fold")
			p.until(`$("#input.open")`)
			p.run(`$("` + pasteField + `").value = ` + quote(strings.Repeat("a line that is not needed, as long as one of a listing of segment files\n", size/72)))
			samples := evalBody[[]float64](p, `const samples = [];
				$("`+pasteField+`").focus();
				for (let i = 0; i < 40; i++) {
					const pause = i % 8 ? 100 : 260, due = performance.now() + pause;
					await new Promise((done) => setTimeout(done, pause));
					document.execCommand("insertText", false, "x");
					await nextFrame();
					await new Promise((done) => setTimeout(done));
					samples.push(performance.now() - due);
				}
				return samples`)
			b.ReportMetric(percentile(samples, 50), "median-ms")
			b.ReportMetric(percentile(samples, 95), "p95-ms")
		})
	}
}
