package shell

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"github.com/partsize/partsize/app/internal/store"
)

// cli is the path of the program.
type cli string

const refused = "refused"

func buildCLI(t *testing.T) cli {
	path := filepath.Join(t.TempDir(), "partsize.exe")
	out, err := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", path, "github.com/partsize/partsize/cmd/partsize").CombinedOutput()
	require.NoError(t, err, string(out))
	return cli(path)
}

// headline returns that of a command with one more argument, or [refused].
func (c cli) headline(t *testing.T, command, argument string) string {
	const invalidInput = 2
	run := exec.Command(string(c), append(strings.Fields(command), argument, "--json")...)
	out, _ := run.Output()
	if run.ProcessState.ExitCode() == invalidInput {
		return refused
	}
	var answer struct{ Brief struct{ Headline string } }
	require.NoError(t, json.Unmarshal(out, &answer))
	require.NotEmpty(t, answer.Brief.Headline)
	return answer.Brief.Headline
}

// card opens the interactive figure of a command.
func (c cli) card(t *testing.T, command, fields, parts string) *visitor {
	out, err := exec.Command(string(c), strings.Fields("render --format html "+command+" fields="+fields)...).Output()
	require.NoError(t, err)
	fragment := html.UnescapeString(regexp.MustCompile(`href="[^"#]*#([^"]*)"`).FindStringSubmatch(string(out))[1])
	v := &visitor{t: t}
	v.Shell = New(store.New(v), func(func()) {}, "#"+fragment+"&view="+parts+"&fields="+fields, true)
	v.render()
	return v
}

// assertSays types a text into a field, and compares an element with the headline of the CLI.
func (v *visitor) assertSays(want, id, field, text string) {
	v.t.Helper()
	v.enter(field, text)
	got := v.text(id)
	if v.errors() != nil || v.field(field).attribute("aria-invalid") == "true" || strings.HasPrefix(got, "This input does not answer") {
		got = refused
	}
	unspaced := func(s string) string { return strings.Join(strings.Fields(s), "") }
	assert.Contains(v.t, unspaced(got), unspaced(want), "%s=%s %v", field, text, v.errors())
}

func TestUntidyValuesMeanTheSameEverywhere(t *testing.T) {
	t.Parallel()
	program := buildCLI(t)
	const (
		topic   = "compare throughput=1MB/s retention=3d retention.bytes=1TB partitions=6 replicas=3"
		cluster = topic + " brokers=3 disk=1TB"
		log     = "topic.produce=1MB/s&retention.ms=3d&retention.bytes=1TB&partitions=6&replication.factor=3"
	)
	for _, c := range []struct{ name, field, first, texts string }{
		{"throughput", "topics.0.topic.produce", "2MB/s", "+5MB/s|-1|1,800GB/day|2,5 MB/s|200 GB per day|fast"},
		{"retention", "topics.0.retention.ms", "4d", "+2d|-1|-2d|1 week|1,500h"},
		{"retention.bytes", "topics.0.retention.bytes", "2TB", "+1GB|-1|1,800GB|20 GB"},
		{"brokers", "brokers", "4", "+3|-1|4.5"},
		{"disk", "disk", "2TB", "+1TB|-1|1,800GB|1,8TB|1800 GB"},
	} {
		t.Run(c.name, func(t *testing.T) {
			card := program.card(t, cluster+" --with "+c.name+"="+c.first, c.name, "card")
			plan := visit(t, "view=sizing&brokers=3&disk=1TB&"+log).click("Change a running cluster").click("6 × 3")
			partition := visit(t, log)
			for text := range strings.SplitSeq(c.texts, "|") {
				want := program.headline(t, cluster+" --with", c.name+"="+text)
				card.assertSays(want, "card-notices", c.name, text)
				plan.assertSays(want, "sentence", c.field, text)
				if key, ofTopic := strings.CutPrefix(c.field, "topics.0."); ofTopic {
					partition.assertSays(program.headline(t, topic+" --with", c.name+"="+text), "sentence", store.TryPrefix+key, text)
				}
			}
		})
	}
	t.Run("a reservation", func(t *testing.T) {
		const size = "size --service ibm partitions=12"
		card := program.card(t, size+" retention.bytes=20GB", "retention.bytes,segment.bytes", "card")
		for _, text := range []string{"-1", "30 GB", "1,800GB"} {
			card.assertSays(program.headline(t, size, "retention.bytes="+text), "card-notices", "retention.bytes", text)
			assert.Equal(t, "512MiB", card.shows("segment.bytes"), text)
		}
	})
	t.Run("a growth", func(t *testing.T) {
		const size = "size brokers=3 throughput=50kB/s retention=3d horizon=60d"
		card := program.card(t, size+" growth=40%/year", "growth", "card")
		for _, text := range []string{"90%/year", "+5%", "9%"} {
			card.assertSays(program.headline(t, size, "growth="+text), "card-notices", "growth", text)
		}
	})
	t.Run("the safe retention", func(t *testing.T) {
		const field = "__remote_log_metadata:retention"
		card := program.card(t, "check remote.storage.enable=true retention=90d "+field+"=14d", field, "card,metadata")
		assert.Equal(t, "92d", card.click("Safe with").shows(field))
	})
}
