package e2e

import (
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// hostile lists names and values that a file or a link may contain.
var hostile = []string{
	`"><script>window.injected=1</script>`,
	`'"&<img src=x onerror=window.injected=1>`,
	`</textarea></select></dialog></svg><iframe srcdoc="<script>parent.injected=1</script>">`,
	`javascript:window.injected=1`,
	"{{constructor}}${injected=1}&lt;b&gt;",
	"one\ntwo\r\nthree\ttab",
	"\u202e}\u2066 admin \u202d\u200f",
	"\u2069\u2068\u2067x",
	"\u05e9\u05dc\u05d5\u05dd (12) [x]",
	"\x00\x07\x1b[31m",
}

// injections lists everything on the page that shows that text was treated as markup.
const injections = `(() => {
	const found = [];
	if (window.injected) found.push("a script has run");
	const ownForms = "form#settings[action=search], form.ask[method=dialog]:not([action])";
	for (const e of document.querySelectorAll("body *")) {
		if (!e.matches(ownForms) && /^(script|iframe|object|embed|style|link|base|meta|form)$/i.test(e.localName)) found.push("<" + e.localName + ">");
		if (e.localName === "img" && !e.src.endsWith("/web/icon.svg")) found.push("<img " + e.src + ">");
		for (const a of e.attributes) {
			if (/^on/i.test(a.name) || a.name === "style" || a.name === "srcdoc") found.push(e.localName + " " + a.name);
			if (/^(href|src|action|formaction)$/.test(a.name) && /^\s*(javascript|data):/i.test(a.value)) found.push(a.value);
		}
	}
	// No direction mark may affect the surrounding text, and right-to-left text must be isolated.
	const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	while (texts.nextNode()) {
		const text = texts.currentNode.data;
		if (texts.currentNode.parentElement.closest("textarea, option, svg text")) continue; // isolated by the browser
		if (/[\u0000-\u0008\u000b-\u001f\u007f\u061c\u200e\u200f\u202a-\u202e\u2066\u2067\ufeff]/.test(text)) found.push("a mark in " + JSON.stringify(text));
		const outside = text.replace(/\u2068[^\u2068\u2069]*\u2069/g, "");
		if (/[\u2068\u2069]/.test(outside)) found.push("an open isolate in " + JSON.stringify(text));
		if (/[\u0590-\u08ff]/.test(outside) && getComputedStyle(texts.currentNode.parentElement).unicodeBidi !== "isolate")
			found.push("right to left, not isolated: " + texts.currentNode.parentElement.outerHTML.slice(0, 200));
	}
	return found;
})()`

// hostileFiles returns a file of each format with text as every name and value.
func hostileFiles(text string) map[string]string {
	line := strings.NewReplacer("\n", `\n`, "\r", `\r`).Replace(text)
	return map[string]string{
		"properties": text + "=" + text + "\nretention.ms=" + text + "\nlog.dirs=/a," + text + "\nlog.retention.hours=5 " + text + "\n",
		"describe": "Dynamic configs for topic " + line + " are:\n  retention.ms=3600000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=3600000}\n" +
			"Dynamic configs for topic b" + line + " are:\n  " + line + "=1 sensitive=false synonyms={}\n",
		"topics": "Topic: " + line + "\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=" + line + "\n" +
			"\tTopic: " + line + "\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n",
		"log dirs": `{"version":1,"brokers":[{"broker":1,"logDirs":[{"error":` + quoteJSON(text) + `,"logDir":` + quoteJSON(text) +
			`,"partitions":[{"partition":` + quoteJSON(text+"-0") + `,"size":5,"offsetLag":0,"isFuture":false}]}]}]}`,
		"series": "time,bytes/s," + line + "\n0,1\n60," + line + "\n120,5\n",
		"yaml":   strings.NewReplacer("orders", quoteJSON(text), "86400000", quoteJSON(text)).Replace(strimziTopic),
	}
}

func quoteJSON(text string) string {
	quoted, _ := json.Marshal(text)
	return string(quoted)
}

func (p *tab) assertEscaped(text, where string) {
	p.t.Helper()
	p.waitIdle()
	assert.Empty(p.t, eval[[]string](p, injections), "%q in %s", text, where)
}

func TestLinksAreEscaped(t *testing.T) {
	exhaustive(t)
	s := serve(t)
	p, embedded := newTab(t).load(s.url+defaults), newTab(t).load(s.url+"embed/")
	var keys []string
	for _, row := range regexp.MustCompile(`Key: +"([a-z.]+)"`).FindAllStringSubmatch(projectFile(t, "calc/setting_table.go"), -1) {
		keys = append(keys, row[1])
	}
	require.Greater(t, len(keys), 50)
	options := map[string]string{
		"partition": "record change at baseline " + strings.Join(keys, " ") + " log.retention.hours",
		"tiered":    "tiered.topics more.topics",
		"service":   "service plan topics ask.topic ask.create ask.add ask.set why.topic why.record why.at storage daily.volume keep disk",
		"cluster":   "c-brokers c-dirs c-size c-topics c-if c-ulimit c-maps c-seed c-feed c-where c-at c-by c-from c-of c-base",
	}
	for _, text := range hostile {
		value := url.PathEscape(text)
		links := []string{"v=" + value + "&view=" + value, "v=1&" + value + "=" + value + "&retention.ms=" + value + "&" + text}
		for view, keys := range options {
			prefix := "v=1&horizon=2d&remote.storage.enable=true&view=" + view
			links = append(links, prefix+"&"+strings.ReplaceAll(keys+" ", " ", "="+value+"&"),
				// Only the topic names are hostile here, so the views have results to show.
				prefix+"&service=ibm-event-streams&topics="+value+"!3!produce:1MB/s&ask.create="+value+"!3"+
					"&c-topics="+value+",3,3,1MiB/s,even,;b,1,1,1KiB/s,even,"+value+"&tiered.topics="+value+",produce:1MB/s"+
					"&more.topics=x"+value+",3,3,1MiB/s,,")
		}
		for _, link := range links {
			p.follow("#" + link)
			p.assertEscaped(text, link[:min(len(link), 70)])
			assert.NotEmpty(t, p.text("#sentence"))
		}
		embedded.follow("#" + links[1] + "&view=answer,form," + value + "&lock=" + value + "&theme=" + value)
		embedded.assertEscaped(text, "an embed")
	}
}

func TestTypedTextIsEscaped(t *testing.T) {
	exhaustive(t)
	p := visit(t, defaults)
	for _, link := range []string{"#v=1", tieredLink + "&tiered.topics=a", ibmLink + "&topics=a", clusterLink + "&c-if=lose,10,2"} {
		for _, i := range []int{0, 1, 6, 8} {
			p.follow(link)
			p.openDetails()
			// The first field of each kind; TestLinksAreEscaped has every setting.
			p.run(`const kindOf = (f) => [f.localName, f.id.split("-")[0], f.inputMode, f.parentElement.className, f.closest("section, form")?.id].join();
				for (const [field] of Map.groupBy($$("main :is(input[type=text], textarea)"), kindOf).values()) setValue(field, ` + quote(hostile[i]) + `)`)
			p.waitFor("[aria-invalid=true]")
			p.assertEscaped(hostile[i], link)
		}
	}
	p.activate("#plan-new")
	p.waitGone("[aria-invalid=true]")
}

func TestPastedTextIsEscaped(t *testing.T) {
	exhaustive(t)
	p := visit(t, defaults)
	for _, text := range hostile {
		for format, content := range hostileFiles(text) {
			p.follow("#v=1&horizon=1h")
			p.paste(content)
			p.waitFor("#paste-read, " + pasteErrors)
			p.assertEscaped(text, format)
		}
	}
	p.closePaste()
	for _, text := range hostile {
		files := hostileFiles(text)
		files["table"] = "Topic\tMB/s\t" + text + "\n" + text + "\t" + text + "\t5\nb\t1\t5\n"
		for _, format := range []string{"log dirs", "topics", "describe", "table"} {
			p.follow(planLink)
			p.drop(text, files[format])
			p.waitFor("#plan-source, #paste[open]")
			p.run(`dispatchEvent(new Event("beforeprint"))`)
			p.assertEscaped(text, format+" of a plan")
			p.closePaste()
		}
	}
}

// One hostile text goes through each view. The exhaustive tests try all of them in every place.
func TestTopicNameIsEscaped(t *testing.T) {
	detail(t)
	name := url.PathEscape(hostile[1] + hostile[6])
	p := visit(t, defaults)
	for _, link := range []string{
		"#v=1&" + name + "=1&retention.ms=" + name,
		ibmLink + "&topics=" + name + "!3",
		clusterLink + "&horizon=1d&c-topics=" + name + ",3,3,1MiB/s,even,",
	} {
		p.follow(link)
		p.assertEscaped(name, link[:16])
	}
}
