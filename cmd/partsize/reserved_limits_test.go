package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSolvedLimitsUseTheReservedStorageAndKeepTheTime(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(3, 7))
	for i := range 6 {
		instance := fmt.Sprintf("--service ibm storage=%dTB partitions=%d", 2+2*r.IntN(2), 5+r.IntN(40))
		load := fmt.Sprintf(" topic.produce=%dkB/s", 500+r.IntN(9000))
		if i%3 > 0 {
			load = fmt.Sprintf(" a:throughput=%dkB/s b:throughput=%dkB/s", 500+r.IntN(9000), 10+r.IntN(900))
		}
		target := "retention"
		if i%2 == 1 {
			target, load = "throughput", load+fmt.Sprintf(" retention=%dh", 30+r.IntN(200))
		}
		check := "check " + instance + load
		for _, needed := range jsonAt(jsonOfLine(t, "size "+instance+load+" --for "+target), "fixes").([]any) {
			check += fmt.Sprintf(" %s=%s", jsonAt(needed, "key"), jsonAt(needed, "value"))
		}
		_, out, _ := runWords(t, check)
		assert.Regexp(t, `accepts this input: the topics reserve (88|89|90) %`, out, check)
		assert.NotContains(t, out, "keeps only", check)
	}
}

func TestFigureAndExportOfReservedStorageHaveTheSolvedLimit(t *testing.T) {
	t.Parallel()
	for target, given := range map[string]string{"retention": "throughput=4MB/s", "throughput": "retention=3d"} {
		dir := t.TempDir()
		page, plan := filepath.Join(dir, "page.md"), filepath.Join(dir, "plan.json")
		block := fmt.Sprintf("<!-- partsize\nsize --service ibm partitions=12 storage=2TB %s --for %s\n-->\n", given, target)
		require.NoError(t, os.WriteFile(page, []byte(block), 0o600))
		runWords(t, "docs "+page)
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		assert.Contains(t, string(text), "The topics reserve 1.79\u00a0TB")
		assert.Contains(t, string(text), "for="+target)

		saved := `{"format":"partsize-cluster/1","question":%q,"service":"ibm-event-streams","topics":[{"name":"orders","partitions":12}]}`
		require.NoError(t, os.WriteFile(plan, fmt.Appendf(nil, saved, target), 0o600))
		_, out, _ := runWords(t, "export "+plan+" storage=2TB --format kafka-topics "+given)
		assert.Contains(t, out, "retention.bytes=143000000000")
	}
}
