package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const variedBlock = "```partsize\nview=log name=quiet produce=1KiB/s retention.ms=1d\nvary=%s\n```\n"

func TestDocsWritesAPictureForEachValue(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name := filepath.Join(dir, "a.md")
	quoted := "> " + strings.ReplaceAll(fmt.Sprintf(variedBlock, "segment.ms:7d,1d,6h"), "\n", "\r\n> ")
	require.NoError(t, os.WriteFile(name, []byte(quoted), 0o644))
	require.Zero(t, runDocs(t, name))
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	assert.Regexp(t, "\r\n> `segment.ms`:  \r\n(> .*\r\n){2}> "+`\[6h\]\(./a.partsize-quiet-3.svg#v=1\S*&segment.ms=6h\S* "A partition peaks at 106.*\): A partition peaks at 106`, string(text))

	// Formatters remove the markers, and write the line break in another way.
	formatted := regexp.MustCompile(`\[partsize-\w+\]:[^\r]*`).ReplaceAllString(strings.ReplaceAll(string(text), "  \r", "\\\r"), "")
	require.NoError(t, os.WriteFile(name, []byte(formatted), 0o644))
	assert.Zero(t, runDocs(t, "--check", name))

	require.NoError(t, os.Remove(filepath.Join(dir, "a.partsize-quiet-2.svg")))
	assert.Equal(t, 1, runDocs(t, "--check", name))
	assert.Zero(t, runDocs(t, name))
	assert.FileExists(t, filepath.Join(dir, "a.partsize-quiet-2.svg"))
}

func TestWrongVaryChangesNoFile(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{
		"": "a setting, a colon", "segment.ms": "a setting, a colon", "segment.ms:7d": "2 to 5 values", "at:1d,2d,3d,4d,5d,6d": "2 to 5 values",
		"segment.ms:7d,": "is empty", "segment.ms:1d,1d": "twice", "segmnt.ms:7d,1d": "did you mean segment.ms", "view:log,sizing": "not a setting",
		"segment.ms:7d,soon": "soon", "at:1d,400d": "at=400d", "c-seed:1,2": "ignores c-seed", "at:1d,2d vary=at:3d,4d": "set twice",
		"clicks:retention:1d,2d": `unknown topic "clicks"`, "topic:brokers:1,2": "applies to all topics", "retention:1d,soon": "soon",
	} {
		dir := t.TempDir()
		name, before := filepath.Join(dir, "a.md"), "```partsize\nproduce=1KiB/s\n```\n"+fmt.Sprintf(variedBlock, value)
		require.NoError(t, os.WriteFile(name, []byte(before), 0o644))
		err := docsCommand(&terminal{}, []string{name})
		assert.ErrorContains(t, err, "a.md:6: ", value)
		assert.ErrorContains(t, err, want, value)
		after, _ := os.ReadFile(name)
		assert.Equal(t, before, string(after), value)
		files, _ := os.ReadDir(dir)
		assert.Len(t, files, 1, value)
	}
}

const twoTopics = "#v=1&view=sizing&for=disk&more.topics=clicks,24,3,20MB/s,,retention.ms%3D7d&partitions=12&replication.factor=3" +
	"&brokers=6&topic.produce=1MB/s&topic.name=orders&retention.ms=7d"

// drawBlock returns the Markdown that partsize docs writes for a block, with plain spaces.
func drawBlock(t *testing.T, block string) string {
	name := filepath.Join(t.TempDir(), "a.md")
	require.NoError(t, os.WriteFile(name, []byte("```partsize\n"+block+"\n```\n"), 0o644))
	require.Zero(t, runDocs(t, name), block)
	_, generated, _ := strings.Cut(readPage(t, name), "[partsize-begin]")
	return strings.Join(strings.Fields(generated), " ")
}

func TestVaryChangesTodaysScenario(t *testing.T) {
	t.Parallel()
	const measured = "view=sizing topic.size=2TB partitions=12 rf=3 brokers=3 retention=7d "
	last := regexp.MustCompile(`-2\.svg(#\S+) "([^"]+)\."`)
	for block, want := range map[string]string{
		twoTopics + "\nvary=retention:7d,1d":        `1\.1\d TB`, // 21 MB/s × 1 d × 3 ÷ 6 ÷ 80 %
		twoTopics + " vary=retention:7d,1d":         `1\.1\d TB`,
		twoTopics + "&vary=retention:7d,1d":         `1\.1\d TB`,
		twoTopics + "\nvary=clicks:retention:7d,1d": `1\.[45]\d TB`,
		twoTopics + "\nvary=orders:retention:7d,1d": `7\.6\d TB`,
		measured + "vary=retention:7d,30d":          `3\.5\d TB`, // 2 TB × 30 ÷ 7 ÷ 3 ÷ 80 %
		measured + "vary=rf:3,2":                    `5[56]\d GB`,
		measured + "vary=topic.size:2TB,4TB":        `1\.6\d TB`,

		"view=log partition.size=1.5GB retention=1d oldest.record=3.5d vary=segment.ms:7d,2h": `46\d MB`, // 1.5 GB ÷ 3.5 d × 26 h
	} {
		second := last.FindStringSubmatch(drawBlock(t, block))
		require.NotNil(t, second, block)
		assert.Regexp(t, want, second[2], block)
		assert.Regexp(t, want, drawBlock(t, second[1]), "the link of a value has its answer: %s", block)
	}
}

func TestCaptionDescribesAllTopics(t *testing.T) {
	t.Parallel()
	for _, view := range []string{"view=sizing", "view=cluster disk=20TB", "view=service service=amazon-msk disk=12TB"} {
		text := drawBlock(t, twoTopics+"\nretention.ms=2d "+view)
		assert.Contains(t, text, "2 topics with 21 MB/s in total, 36 partitions, replication factor 3", view)
		assert.Contains(t, text, "Set per topic: retention.ms.", view)
		assert.NotContains(t, text, " retention.ms=2d", view)
	}
	assert.Contains(t, drawBlock(t, twoTopics+"\nview=log"), "1MB/s for orders")
}

func TestRenderDrawsTheQuestionOfAPlan(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const plan = `{"format": "partsize-cluster/1", "question": "disk", "brokers": [{"count": 6}], "topics": [
		{"name": "orders", "produce": "1MB/s", "partitions": 12, "replication.factor": 3, "settings": {"retention.ms": "7d"}},
		{"name": "clicks", "produce": "20MB/s", "partitions": 24, "replication.factor": 3, "settings": {"retention.ms": "7d"}}]}`
	require.NoError(t, os.WriteFile(filepath.Join(dir, "plan.json"), []byte(plan), 0o644))
	out, messages, _ := runScript(t, dir, "partsize render plan.json vary=retention:7d,1d --format md")
	assert.Regexp(t, `"Each broker needs 7\.9\d.TB.*\n.*"Each broker needs 1\.1\d.TB`, out, messages)
	_, messages, _ = runScript(t, dir, "partsize render plan.json --view log")
	assert.Contains(t, messages, "clicks")
}

func TestCardKeepsANameThatKafkaIgnores(t *testing.T) {
	t.Parallel()
	assert.Contains(t, drawBlock(t, "view=log log.retention.days=1 oldest.record=6d"), "written=log.retention.days:1d")
}
