package e2e

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const fullDf = "Filesystem      Size  Used Avail Use% Mounted on\n/dev/nvme1n1    1.8T  1.7T  165G  91% /var/lib/kafka\n"

// pastedTopics are the topics of three brokers that each have every partition.
var pastedTopics = []struct {
	name                        string
	partitions, gigabytes, days int
}{{"clicks", 12, 70, 7}, {"orders", 12, 22, 14}, {"logs", 6, 40, 3}, {"payments", 6, 9, 30}}

// pastedLogDirs returns the output of kafka-log-dirs.sh. diskOf returns the index of a replica's path.
func pastedLogDirs(paths []string, diskOf func(broker int, topic string, partition int) int) string {
	var brokers []string
	for broker := 1; broker <= 3; broker++ {
		replicas := make([][]string, len(paths))
		for _, t := range pastedTopics {
			for i := range t.partitions {
				disk := diskOf(broker, t.name, i)
				replicas[disk] = append(replicas[disk], fmt.Sprintf(`{"partition":"%s-%d","size":%d000000000,"offsetLag":0,"isFuture":false}`, t.name, i, t.gigabytes))
			}
		}
		var dirs []string
		for disk, path := range paths {
			dirs = append(dirs, fmt.Sprintf(`{"logDir":%q,"error":null,"partitions":[%s]}`, path, strings.Join(replicas[disk], ",")))
		}
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[%s]}`, broker, strings.Join(dirs, ",")))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n"
}

// unevenDisks has two disks per broker. Broker 2 stores 890 GB and 508 GB.
func unevenDisks() string {
	return pastedLogDirs([]string{"/data1/kafka", "/data2/kafka"}, func(broker int, topic string, partition int) int {
		switch {
		case broker != 2 || topic == "logs":
			return partition % 2
		case topic == "clicks" && partition > 0:
			return 0
		}
		return 1
	})
}

// evenDisks has one disk per broker, and includes the output of kafka-topics.sh.
func evenDisks() string {
	text := pastedLogDirs([]string{"/var/lib/kafka/data"}, func(int, string, int) int { return 0 })
	for _, t := range pastedTopics {
		text += fmt.Sprintf("Topic: %s\tPartitionCount: %d\tReplicationFactor: 3\tConfigs: retention.ms=%d\n", t.name, t.partitions, t.days*86_400_000)
		for i := range t.partitions {
			text += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n", t.name, i)
		}
	}
	return text
}

// showPasted opens a text as the user's own cluster.
func showPasted(t *testing.T, text string) *tab {
	p := visit(t, runningLink+"&files=none")
	p.pasteAt("body", text)
	return p
}

// pasteAt sends an element the event of a paste.
func (p *tab) pasteAt(css, text string) {
	p.t.Helper()
	p.run(`const clipboardData = new DataTransfer();
		clipboardData.setData("text/plain", ` + quote(text) + `);
		$(` + quote(css) + `).dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}))`)
}

// assertState checks what holds for every state of a running cluster. With PARTSIZE_SHOTS, it also saves screenshots.
func (p *tab) assertState(axe, name string) {
	p.t.Helper()
	assert.NotRegexp(p.t, "is unknown without|the rest is unknown|Missing|Your changes|Time to full unknown|--alter", p.text("main"), name)
	assert.Zero(p.t, p.count(".answer input:not(#each-disk)"), "%s: only the disk size is asked for above the picture", name)
	p.assertAccessible(axe, "dark", 390)
	p.assertAccessible(axe, "light", 1440)
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots(name)
	}
}

func TestStatesOfDf(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), showPasted(t, fullDf)
	p.waitText("#sentence .title", "/var/lib/kafka is 91 % full")
	assert.Contains(t, p.text("#sentence .summary"), "This answer is partial")
	assert.Zero(t, p.count("#running-findings, #running-free, #plan-from-cluster"))
	p.assertState(axe, "df")

	p.tabTo("#request input")
	p.press("40 GB" + kb.Enter)
	p.waitText("#sentence[data-verdict=fails]", "fills up in about 4 days")
	assert.Contains(t, p.text("#running-dirs .alarm"), "Full in about 4 d")
	assert.Equal(t, 1, p.count("#running-dirs .ahead.fills"))
	p.waitValue(".asked "+whatIf("disk.growth"), "40 GB/day")
	assert.Zero(t, p.count("#what-if"))
	p.assertState(axe, "df with growth")
}

func TestStatesOfUnevenDisks(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), showPasted(t, unevenDisks())
	p.waitText("#sentence .title", "/data1/kafka on broker 2 stores 829 GiB")
	p.waitText("#findings", "Balancing brings")
	assert.Contains(t, p.text("#running-topics-open"), "3 brokers, 4 topics")
	p.assertState(axe, "uneven")

	p.tabTo("#sentence + .ask input")
	p.press("1 TB" + kb.Enter)
	p.waitText("#sentence .title", "is 89 % full, while the emptiest disk is at 51 %")
	promised := p.text("#findings .first b")
	p.assertState(axe, "uneven with a size")

	p.tabTo("#plan-moves")
	p.press(kb.Enter)
	p.waitText("#sentence", "from 89 % to "+promised)
}

func TestDefaultRetentionGetsFromAPasteToItsCommand(t *testing.T) {
	journey(t)
	text := regexp.MustCompile(`retention.ms=\d+`).ReplaceAllString(evenDisks(), "min.insync.replicas=2")
	p := showPasted(t, text)
	p.pressOn("#sentence + .ask input", "1.6 TB"+kb.Enter)
	p.waitText("#sentence .title", "87 % full")
	p.typeOver(whatIf("clicks:retention.ms"), "4d")
	p.waitText("#findings", "No file shows today's retention of topic clicks")
	p.run(`navigator.clipboard.writeText = async () => {}`)
	p.click("#findings .cmd button")
	p.waitText("#findings .cmd", "Copied.")
	p.typeOver(whatIf("clicks:retention.ms"), "3d")
	p.waitText("#sentence", "Before clicks:retention.ms=3d")
	assert.NotContains(t, p.text("#findings"), "Copied.", "that was for earlier input")
	assert.Contains(t, p.text("#findings .cmd"), "--describe --all --entity-type topics")
	assert.NotContains(t, p.text("#running-topics"), "B/s", "no throughput follows from a tried retention")
	if testSize != "" {
		p.assertState(axeSource(t), "default retention")
	}

	p.click("#plan-what-if")
	today := `[name="today:topics.0.retention.ms"]`
	p.waitFor(today + ":focus")
	p.waitValue(today, "")
	p.waitText("#sentence", "retention")
	p.typeOver(today, "7d")
	p.waitText("#sentence", "fits at 59 %") // each broker loses about 4/7 of 840 GB
	p.click("#export")
	p.click("[data-act=export-open][data-value=kafka-configs]")
	p.wait(`$("#export-text")?.value.match(/--add-config retention.ms=259200000|retention.ms 604800000 259200000/) != null`)
	assert.Contains(t, p.text("#exporting"), "--delete-config retention.ms")

	p.run(`history.back()`)
	p.waitGone("dialog[open]")
	p.waitValue(whatIf("clicks:retention.ms"), "3d")
	assert.Equal(t, text, p.value("#input textarea"))
}

func TestStatesOfEvenDisks(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), showPasted(t, evenDisks())
	p.waitFor("#running-topics[open]")
	assert.Equal(t, "TopicSizeRetentionWrite throughput", p.text("#running-topics thead"))
	p.assertState(axe, "even")

	p.typeOver(whatIf("clicks:retention.ms"), "2 days")
	p.waitText("#sentence .title", "drops from 1.27 TiB to about")
	p.assertStillTyping("2 days")
	assert.Contains(t, p.text("#what-if"), "Frees about")
	assert.Contains(t, p.text("#findings .alarm"), "Permanently lost")
	assert.Contains(t, p.text("#running-dirs .vol"), "instead of 1.27 TiB")
	p.assertState(axe, "shorter retention")

	p.pressOn("#sentence + .ask input", "1.6 TB"+kb.Enter)
	p.waitText("#running-dirs .vol", "instead of 87 %")
	p.pressOn("#what-if-reset", kb.Enter)
	p.waitText("#sentence .title", "87 % full") // the disk size stays
	p.waitFor("#request .script")
	assert.Zero(t, p.count("#findings, #free-space, #next-steps"), "the cause is unknown, so there is no step")
	p.assertState(axe, "even with a size")

	p.pressOn("#running-free-open", kb.Enter)
	p.waitText("#running-free", "--add-config retention.")
}

func TestStateOfTheExample(t *testing.T) {
	detail(t)
	axe, p := axeSource(t), visit(t, runningLink)
	p.waitText("#findings", "audit")
	p.assertState(axe, "example")
	p.pressOn("#next-steps", kb.Enter)
	p.waitFocus("#running-findings-open")
}
