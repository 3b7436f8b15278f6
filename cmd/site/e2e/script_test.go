package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// scriptCommands are those of the script's component, in its order.
var scriptCommands = []string{
	"ssh kafka-1 sudo sh < collect.sh > kafka-1.txt",
	"kubectl exec -i kafka-0 -- sh < collect.sh > kafka-0.txt",
	"docker exec -i kafka sh < collect.sh > kafka.txt",
	"partsize scan --bootstrap-server HOST:9092 --command-config client.properties --save cluster.json",
}

// collected returns what collect.sh prints on one of two brokers. Both have all partitions of a topic that has rolled a segment
// of 1 GiB per day, for 20 days. Broker 1 is 40 % full, and broker 2 is 80 % full.
func collected(broker, partitions int, retention time.Duration) string {
	const segments, segmentBytes, day = 20, 1 << 30, 24 * time.Hour
	now := time.Now().UTC().Truncate(time.Hour)
	var text strings.Builder
	line := func(format string, values ...any) { fmt.Fprintf(&text, format+"\n", values...) }
	entry := func(mode string, size int, age time.Duration, name string) {
		line("%s 1 kafka kafka %10d %s %s", mode, size, now.Add(-age).Format("2006-01-02 15:04:05.000000000 -0700"), name)
	}
	used := partitions * segments * segmentBytes / 1024
	size := used * 100 / (40 * broker)
	line("# partsize-collect/1\n== kafka-%d\n# %s", broker, now.Format("2006-01-02 15:04:05 UTC"))
	line("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %d %d %d %d%% /data\n", size, used, size-used, 40*broker)
	line("node.id=%d\n/data/kafka/:\ntotal %d", broker, 4*partitions)
	for id := range partitions {
		entry("drwxr-xr-x", 4096, day, fmt.Sprint("clicks-", id))
	}
	for id := range partitions {
		line("\n/data/kafka/clicks-%d:\ntotal %d", id, used/partitions)
		for i := range segments {
			entry("-rw-r--r--", segmentBytes, time.Duration(segments-1-i)*day, fmt.Sprintf("%020d.log", (i+100)*1_000_000))
		}
	}
	line("\n# From /opt/kafka/config/server.properties\nlog.dirs=/data/kafka\nnode.id=%d\n", broker)
	line("Topic: clicks\tPartitionCount: %d\tReplicationFactor: 2\tConfigs: retention.ms=%d", partitions, retention.Milliseconds())
	var replicas []string
	for id := range partitions {
		line("\tTopic: clicks\tPartition: %d\tLeader: 1\tReplicas: 1,2\tIsr: 1,2", id)
		replicas = append(replicas, fmt.Sprintf(`{"partition":"clicks-%d","size":%d,"offsetLag":0,"isFuture":false}`, id, segments*segmentBytes))
	}
	line("\nAll configs for topic clicks are:\n  retention.ms=%d sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=%[1]d}", retention.Milliseconds())
	for _, config := range []string{"cleanup.policy=delete", "retention.bytes=-1", "segment.bytes=1073741824", "segment.ms=604800000"} {
		line("  %s sensitive=false synonyms={}", config)
	}
	dirs := `"logDirs":[{"partitions":[` + strings.Join(replicas, ",") + `],"error":null,"logDir":"/data/kafka"}]`
	line("\nQuerying brokers for log directories information\nReceived log directory information from brokers 1,2")
	line(`{"brokers":[{"broker":1,%s},{"broker":2,%[1]s}],"version":1}`+"\n# partsize-collect end", dirs)
	return text.String()
}

const (
	unlimited    = -time.Millisecond
	nineteenDays = 19 * 24 * time.Hour
	threeWeeks   = 21 * 24 * time.Hour
)

// assertScript checks that an element has the script, and that its buttons copy the commands. The tab must have run recordExports.
func (p *tab) assertScript(within string) {
	p.t.Helper()
	for i, command := range scriptCommands {
		assert.Equal(p.t, command, p.export(fmt.Sprintf("%s .script dl > :nth-child(%d) button", within, i+1)))
	}
	assert.Regexp(p.t, `about \d+ MB of free memory`, p.text(within+" .script dl > :nth-child(2)"))
	assert.Equal(p.t, 1, p.count(".script"))
}

func TestRunningClusterOpensWithTheScript(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), visit(t, runningLink+"&files=none")
	p.assertState(axe, "empty")
	p.run(recordExports)
	p.assertScript("main")

	script := projectFile(t, "cmd/internal/collectscript/collect.sh")
	for _, link := range []string{`.script a[download="collect.sh"]`, `.script a[target="_blank"][href$=".sh"]`} {
		assert.Equal(t, script, eval[string](p, `(await fetch($(`+quote(link)+`).href)).text()`), link)
	}
	for _, command := range scriptCommands[:3] {
		assert.Contains(t, script, command, "the script shows the same commands")
	}
	assert.Contains(t, projectFile(t, "docs/scan.md"), eval[string](p, `textOf(".script").match(/\d+ MB/)[0]`))

	p.pasteAt("body", "$ date\nTue Oct 13 14:10:02 UTC 2026\n")
	p.waitText("#sentence", "cannot be read")
	p.assertScript("main")
}

func TestFromAPasteToTheScriptsOutput(t *testing.T) {
	journey(t)
	p := showPasted(t, "ops@kafka-2:~$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 300G 240G 60G 80% /data\n")
	p.run(recordExports)
	p.waitText("#sentence", "80 % full")
	p.assertScript("#request")
	assert.Zero(t, p.count("#next-steps"))

	// Each run of the command for Docker writes kafka.txt.
	p.drop("kafka.txt", collected(2, 12, unlimited))
	p.waitText("#sentence", "clicks grows without limit")
	assert.Contains(t, p.text("#running-dirs .vol"), "Broker 2")
	p.drop("kafka.txt", collected(1, 12, unlimited))
	p.waitText("#running-dirs .vol:nth-child(2)", "40 %")
	assert.Contains(t, p.text("#running-dirs .vol"), "80 %")
	assert.Equal(t, 2, p.count("#running-dirs .vol"))
	assert.Zero(t, p.count(".script"))
}

func TestStatesOfCollectedFiles(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), visit(t, runningLink+"&files=none")
	p.drop("kafka-1.txt", collected(1, 12, threeWeeks))
	p.waitText("#request", "on broker 2")
	assert.Contains(t, p.text("#running-dirs .vol"), "40 %", "the measured disk is first")
	assert.Zero(t, p.count("#running-free, #next-steps"), "it has room")
	assert.False(t, p.is(`$("`+pasteField+`").checkVisibility()`), "the empty field is folded")
	assert.Equal(t, 1, p.count(`#request a[href="docs/scan.html#scan-with-a-script"]`))
	p.assertState(axe, "one healthy broker")
	p.unfold("running-assumed")
	assert.Zero(t, p.count(".script"), "the user has run it")
	p.click("#running-assumed-open")

	p.click("#running-clear")
	p.drop("kafka-1.txt", collected(1, 12, unlimited), "kafka-2.txt", collected(2, 12, unlimited))
	p.waitText("#sentence[data-verdict=fails]", "broker 2 fills up")
	assert.Equal(t, 2, p.count("#outputs > li"), "one row per broker")
	assert.Zero(t, p.count("#request, #notices > *"))
	p.assertState(axe, "two brokers")
}

// Only the output of the log cleaner's errors can be pasted back.
func TestCommandsOfFirstSteps(t *testing.T) {
	detail(t)
	const df = "$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 500G 450G 50G 90% /data\n"
	const listing = "/data/kafka:\ntotal 4\ndrwxr-xr-x 2 kafka kafka 4096 Oct 13 14:00 orders-0\n\n/data/kafka/orders-0:\ntotal 157286400\n" +
		"-rw-r--r-- 1 kafka kafka 161061273600 Oct 13 14:00 00000000000000000000.log\n"
	const paste = "#findings [data-act=paste-output]"
	axe, p := axeSource(t), showPasted(t, df+"$ du -sh /data/*\n300G\t/data/backup\n150G\t/data/kafka\n$ ls -lR /data/kafka\n"+listing)
	p.waitText("#findings .cmd", "find -L")
	assert.Zero(t, p.count(paste))
	assert.Equal(t, 1, p.count("#request .script"))
	p.assertState(axe, "other data")

	p.click("#running-clear")
	p.pasteAt("body", df+"$ du -sh /data/kafka/*\n440G\t/data/kafka/__consumer_offsets-23\n2.0M\t/data/kafka/__consumer_offsets-4\n10G\t/data/kafka/orders-0\n")
	p.waitText("#findings .cmd", "log-cleaner.log")
	assert.Equal(t, 1, p.count(paste))
	assert.Equal(t, 1, strings.Count(p.text("main"), "log-cleaner.log"))
}

// While a large file is read, the page says so, and its field takes keys.
func TestLargeOutputOfTheScript(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(holdFiles).load(siteURL() + runningLink + "&files=none")
	p.drop("kafka-2.txt", collected(2, 600, unlimited))
	p.until(`$("#reading progress")`)
	p.activate("#input-fold")
	p.until(`$("#input.open")`)
	p.run(`$("` + pasteField + `").focus()`)
	p.press("$ date" + kb.Enter)
	p.until(`$("` + pasteField + `").value === "$ date\n" && $("#reading")`)
	p.run(`releaseFiles()`)
	p.waitText("#sentence", "broker 2 fills up")
	assert.Zero(t, p.count("#reading"))

	p.run(`const dataTransfer = new DataTransfer(), content = new Uint8Array(12e6);
		for (let i = 0; i < 12; i++) dataTransfer.items.add(new File([content], "broker-" + i + ".txt"));
		$("main").dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}))`)
	p.waitText("#notices", "137 MiB")
	assert.Contains(t, p.text("#sentence"), "broker 2 fills up")
}

// holdFiles delays the first message with files, and all after it, until releaseFiles().
const holdFiles = `
	let held = null, released = false;
	window.releaseFiles = () => { released = true; for (const send of held) send(); };
	window.Worker = class extends Worker {
		postMessage(...args) {
			if (!released && (held || Array.isArray(args[0]))) (held ??= []).push(() => super.postMessage(...args));
			else super.postMessage(...args);
		}
	};`

func TestAnotherTabDropsTheSpokenHeadline(t *testing.T) {
	detail(t)
	p := visit(t, planLink+"&brokers=many")
	p.switchTo("running")
	p.pasteAt("body", fullDf)
	p.waitText("#spoken", "91 % full")
	p.switchTo("sizing")
	p.waitFor("main.plan")
	assert.NotContains(t, p.text("#spoken"), "91 % full")
}

// BenchmarkLargeOutput reports when the sizes and the forecast of 4,000 replicas appear, and the longest blocked time,
// as medians of three visits.
func BenchmarkLargeOutput(b *testing.B) {
	reportMedians(b, 3, func(s *site, p *tab) map[string]float64 {
		p.load(s.url + runningLink + "&files=none").waitInstalled()
		p.run(`window.large = new File([` + quote(collected(2, 4000, unlimited)) + `], "kafka-2.txt")`)
		p.run(`observed.longestTask = 0; window.dropped = performance.now();
			const dataTransfer = new DataTransfer();
			dataTransfer.items.add(large);
			$("main").dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}))`)
		metrics := map[string]float64{}
		for _, stage := range [][2]string{{"sizes-ms", "#running-dirs"}, {"forecast-ms", "#running-chart"}} {
			p.until(`$("` + stage[1] + `")`)
			metrics[stage[0]] = eval[float64](p, `performance.now() - dropped`)
		}
		metrics["blocked-ms"] = eval[float64](p, `observed.longestTask`)
		return metrics
	})
}
