package scan_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file has the laws for reading the outputs of collect.sh, as far as they need a whole scan.

// forSteadyClusters runs a test on seeded clusters with up to four brokers.
func forSteadyClusters(t *testing.T, test func(t *testing.T, c steadyCluster, random *rand.Rand)) {
	for seed := range uint64(testsize.Pick(2, 24)) {
		random, brokers := rand.New(rand.NewPCG(seed, 2)), 1+int(seed%4)
		c := steadyCluster{brokers: brokers, topics: 2, partitions: brokers + random.IntN(2), replicas: 1 + random.IntN(brokers), segments: 6, seed: seed}
		c.id = []string{"", "first"}[random.IntN(2)]
		t.Run(fmt.Sprint(seed), func(t *testing.T) { test(t, c, random) })
	}
}

// healthyRun is a run of the script on a disk that is half full. The brokers take turns.
func healthyRun(broker int) scriptRun {
	return scriptRun{broker: broker, ago: time.Duration(broker) * 20 * time.Second, percent: 50}
}

func (c steadyCluster) healthyFiles() (files []inventory.Source) {
	for id := 1; id <= c.brokers; id++ {
		files = append(files, c.file(healthyRun(id)))
	}
	return files
}

func pastedText(name, text string) inventory.Source {
	return inventory.Source{Name: name, Data: []byte(text)}
}

// inAnyOrder returns some files as they are and in a random order, each also as one text.
func inAnyOrder(random *rand.Rand, files ...inventory.Source) (all [][]inventory.Source) {
	shuffled := slices.Clone(files)
	slices.Reverse(shuffled)
	if len(files) > 2 {
		random.Shuffle(len(files), func(i, k int) { shuffled[i], shuffled[k] = shuffled[k], shuffled[i] })
	}
	for _, order := range [][]inventory.Source{files, shuffled} {
		joined := inventory.Source{Name: "all.txt"}
		for _, f := range order {
			joined.Data = append(joined.Data, f.Data...)
		}
		all = append(all, order, []inventory.Source{joined})
	}
	return all
}

// judged is the result of a scan with its first screen.
type judged struct {
	*scan.Result
	status, text string
}

func judge(t *testing.T, files []inventory.Source) judged {
	t.Helper()
	a, err := answer.Ask(t.Context(), load(files), answer.Scan{})
	require.NoError(t, err)
	return judgedOf(a)
}

func judgedOf(a *answer.Answer) judged {
	r, b := a.Detail.(*scan.Result), a.Brief()
	return judged{r, b.Status, fmt.Sprint(b, r.Warnings, r.Outputs)}
}

// facts are what no order of the files may change.
func (j judged) facts() string {
	facts := []any{j.status, len(j.LogDirs), found(j.Result)}
	for _, topic := range j.Topics {
		facts = append(facts, topic.Name, int64(*topic.Bytes))
	}
	return fmt.Sprintln(facts...)
}

func TestCollectedFilesCombineInAnyOrder(t *testing.T) {
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		want := judge(t, c.healthyFiles())
		require.Equal(t, "ok", want.status, want.text)
		require.Len(t, want.LogDirs, c.brokers)
		for _, files := range inAnyOrder(random, c.healthyFiles()...) {
			got := judge(t, files)
			assert.Equal(t, want.facts(), got.facts())
			assert.Empty(t, got.Warnings)
		}
	})
}

func TestCollectedFileReplacesPastes(t *testing.T) {
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		own, _ := c.on(1)
		first := own[0]
		var tools strings.Builder
		c.writeTools(&tools)
		for _, prompt := range []string{"ops@kafka-1:~$ ", "$ "} {
			paste := pastedText("earlier.txt", prompt+"df -Pk\n"+c.df(healthyRun(1), 49)+
				fmt.Sprintf("%sdu -sk /srv/kafka/data/* | head -1\n%d\t/srv/kafka/data/%s-%d\n", prompt, int64(c.sizeOf(first)/units.KiB), first.topic, first.id)+
				prompt+"kafka-topics.sh --describe | head -2\n"+strings.Join(strings.SplitAfter(tools.String(), "\n")[1:3], ""))
			for _, files := range [][]inventory.Source{c.healthyFiles()[:1], c.healthyFiles()} {
				want := judge(t, files)
				for _, both := range inAnyOrder(random, slices.Concat([]inventory.Source{paste}, files)...) {
					got := judge(t, both)
					assert.Equal(t, want.facts(), got.facts(), got.text)
				}
			}
		}
	})
}

func TestOldCollectedFileHidesNoFullerDisk(t *testing.T) {
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		broker, level := 1+random.IntN(c.brokers), 85+random.IntN(15)
		for _, above := range []string{fmt.Sprintf("ops@kafka-%d:~$ df -Pk\n", broker), fmt.Sprintf("node.id=%d\n", broker), "$ ssh 10.0.0.7 df -Pk\n", ""} {
			df := pastedText("df.txt", above+c.df(healthyRun(broker), level))
			for _, files := range inAnyOrder(random, append(c.healthyFiles(), df)...) {
				got := judge(t, files)
				assert.NotEqual(t, "ok", got.status, got.text)
				assert.Contains(t, got.text, fmt.Sprintf("%d %%", level))
				assert.Len(t, got.LogDirs, c.brokers)
			}
		}
	})
}

func TestDatesProveThatAFullerDiskIsOlder(t *testing.T) {
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		for ago, isOK := range map[time.Duration]bool{time.Hour: true, -time.Hour: false} {
			var paste strings.Builder
			paste.WriteString("ops@kafka-1:~$ df -Pk\n" + c.df(healthyRun(1), 97) + "ops@kafka-1:~$ ls -lR --full-time /srv/kafka/data/\n")
			c.writeListing(&paste, 1, scriptTime.Add(-ago))
			got := judge(t, append(c.healthyFiles(), pastedText("paste.txt", paste.String())))
			assert.Equal(t, isOK, got.status == "ok", got.text)
		}
	})
}

func TestNewerCompleteCollectedFileCounts(t *testing.T) {
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		want := judge(t, c.healthyFiles())
		full := func(ago time.Duration) inventory.Source {
			return pastedText("full.txt", string(c.file(scriptRun{broker: 1, ago: ago, percent: 96}).Data))
		}
		for _, files := range inAnyOrder(random, append(c.healthyFiles(), full(time.Hour))...) {
			got := judge(t, files)
			assert.Equal(t, want.facts(), got.facts())
			assert.Empty(t, got.Warnings)
		}
		newer, cut := full(-time.Hour), full(-time.Hour)
		cut.Data = cut.Data[:strings.Index(string(cut.Data), "leader-epoch")]
		for _, other := range []inventory.Source{newer, cut} {
			for _, files := range inAnyOrder(random, append(c.healthyFiles(), other)...) {
				got := judge(t, files)
				assert.NotEqual(t, "ok", got.status)
				assert.Contains(t, got.text, "96 %")
				assert.Len(t, got.LogDirs, c.brokers)
			}
		}
	})
}

func TestCollectedFilesOfTwoClustersAreRefused(t *testing.T) {
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		other := c
		c.id, other.id = "first", "second"
		foreign := pastedText("foreign.txt", string(other.file(healthyRun(1+random.IntN(c.brokers))).Data))
		for _, files := range inAnyOrder(random, append(c.healthyFiles(), foreign)...) {
			for _, q := range []answer.Question{answer.Scan{}, answer.Scan{SkipUnreadable: true}, answer.Cluster{}} {
				_, err := answer.Ask(t.Context(), load(files), q)
				require.ErrorContains(t, err, "different clusters")
				if len(files) > 1 {
					assert.ErrorContains(t, err, "second in foreign.txt")
				}
			}
		}
	})
}

func TestCutCollectedFileIsNeverOK(t *testing.T) {
	testsize.Slow(t)
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		c.topics, c.segments = 1, 4
		files := c.healthyFiles()
		whole, want := files[0].Data, judge(t, files)
		require.Equal(t, "ok", want.status)
		end := 0
		for line := range strings.Lines(string(whole[:len(whole)-1])) {
			// The cut is before each line, and somewhere in it.
			for _, length := range []int{end, end + random.IntN(len(line))} {
				cut := []inventory.Source{{Name: "cut.txt", Data: whole[:length]}}
				a, err := answer.Ask(t.Context(), load(append(cut, files[1:1+random.IntN(2)*(c.brokers-1)]...)), answer.Scan{})
				if err != nil {
					require.NotContains(t, string(cut[0].Data), "% /srv/kafka", "a file with a level is refused: %v", err)
					continue
				}
				got := judgedOf(a)
				where := fmt.Sprintf("cut after %q: %s", whole[max(length-80, 0):length], got.text)
				require.NotEqual(t, "ok", got.status, where)
				require.Contains(t, got.text, "cut off", where)
				require.NotContains(t, got.text, "not in replicas", where)
				for _, topic := range got.Topics {
					require.Equal(t, want.Topics[0].Name, topic.Name, where)
					require.True(t, topic.Bytes == nil || *topic.Bytes <= *want.Topics[0].Bytes, where)
				}
			}
			end += len(line)
		}
	})
}

func TestCollectedSettingsBelongToTheirBroker(t *testing.T) {
	c := steadyCluster{brokers: 2, topics: 1, partitions: 2, replicas: 2, segments: 4}
	run := healthyRun(2)
	run.settings = []string{"log.cleaner.enable=false"}
	compacted := func(f inventory.Source) inventory.Source {
		return pastedText(f.Name, strings.ReplaceAll(string(f.Data), "cleanup.policy=delete", "cleanup.policy=compact"))
	}
	on, off := compacted(c.file(healthyRun(1))), compacted(c.file(run))
	on = pastedText(on.Name, strings.ReplaceAll(string(on.Data), ".104729537", ".104000000")) // the log cleaner copies dates in milliseconds
	pasted := pastedText("session.txt", "== kafka-2\n"+strings.SplitN(strings.TrimSuffix(string(off.Data), "# partsize-collect end\n"), "\n", 3)[2])
	for _, files := range [][]inventory.Source{{off}, {on, off}, {off, on}, {pasted}} {
		got := judge(t, files)
		i := slices.IndexFunc(got.Findings, func(f scan.Finding) bool { return f.ID == scan.CleanerStalled })
		require.GreaterOrEqual(t, i, 0, got.text)
		assert.Equal(t, int32(2), *got.Findings[i].Broker)
		assert.Contains(t, got.Findings[i].Evidence, "2 replicas")
	}
}
