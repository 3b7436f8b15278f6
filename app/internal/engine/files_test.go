package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// listedDirs returns the output of kafka-log-dirs.sh. A broker is its log directories, separated by "|". Those are /d1 and so on,
// and have replicas of 100 GB.
func listedDirs(name string, brokers ...string) []view.File {
	var all []string
	for b, broker := range brokers {
		var dirs []string
		for d, dir := range strings.Split(broker, "|") {
			var replicas []string
			for _, replica := range strings.Fields(dir) {
				replicas = append(replicas, fmt.Sprintf(`{"partition":%q,"size":100000000000,"offsetLag":0,"isFuture":false}`, replica))
			}
			dirs = append(dirs, fmt.Sprintf(`{"logDir":"/d%d","error":null,"partitions":[%s]}`, d+1, strings.Join(replicas, ",")))
		}
		all = append(all, fmt.Sprintf(`{"broker":%d,"logDirs":[%s]}`, b+1, strings.Join(dirs, ",")))
	}
	return textFile(name, `{"version":1,"brokers":[`+strings.Join(all, ",")+"]}\n")
}

func textFile(name, text string) []view.File { return []view.File{{Name: name, Data: []byte(text)}} }

const describedA = "Topic: a\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: retention.ms=259200000\n" +
	"\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n\tTopic: a\tPartition: 1\tLeader: 1\tReplicas: 1\tIsr: 1\n" +
	"\tTopic: a\tPartition: 2\tLeader: 2\tReplicas: 2\tIsr: 2\n"

func openFiles(t *testing.T, files []view.File) *page {
	p := open(t, "#v=1&view=running")
	p.Running.Open(files)
	return p
}

// planRunning starts a plan as the button of the running cluster does.
func (p *page) planRunning() {
	started := p.Use(view.ScanPlanPanel, p.Running.Request()).Data
	require.Empty(p.t, started.Errors)
	p.Handover.PlanRunning(started.Document)
}

func (p *page) addToPlan(files []view.File) (problems []string) {
	p.Handover.AddToPlan(files, func(found []string) { problems = found })
	return problems
}

// capacities returns the capacity of each log directory, by its label.
func capacities(v *view.Running) map[string]string {
	all := map[string]string{}
	for _, d := range v.Dirs {
		all[d.Name] = plain(view.Plain(d.Capacity.Text))
	}
	return all
}

func TestTheSizeOfEachDisk(t *testing.T) {
	t.Parallel()
	for name, files := range map[string][]view.File{
		"one each":  listedDirs("sizes", "a-0 a-1", "a-2"),
		"two each":  listedDirs("sizes", "a-0 a-1|", "a-2|b-0"),
		"different": listedDirs("sizes", "a-0 a-1|b-0|", "a-2"),
	} {
		p := openFiles(t, files)
		p.whatIf(view.EachDisk, "1 TB")
		v := scanned(p, view.RunningPanel)
		require.NotEmpty(t, v.Dirs, name)
		for dir, capacity := range capacities(v) {
			assert.Equal(t, "1 TB", capacity, "%s: %s", name, dir)
		}
		assert.NotContains(t, plain(v.Headline), "what-if", name)

		p.planRunning()
		for _, disk := range disksOf(p.plan().Cases[0]) {
			assert.EqualValues(t, 100, disk.Size, name)
		}
		assert.Equal(t, "1 TB", p.Plan.Document.Cluster.Get("disk"), name)

		for text, problem := range map[string]string{"150 GB": "/d1 on broker 1 already stores 200 GB", "large": "with a unit"} {
			p.whatIf(view.EachDisk, text)
			problems := scanned(p, view.SizesPanel).Problems
			require.Len(t, problems, 1, name)
			assert.Equal(t, view.EachDisk, problems[0].Field)
			assert.Contains(t, plain(view.Plain(problems[0].Text)), problem)
		}
	}

	p := openFiles(t, listedDirs("sizes", "a-0 a-1", "a-2"))
	p.whatIf(view.EachDisk, "1TB")
	p.Running.Add(textFile("df", "node.id=1\n$ df -B1\n/dev/sdb 500000000000 201000000000 299000000000 41% /d1\n"))
	v := scanned(p, view.RunningPanel)
	assert.Equal(t, map[string]string{"/d1 on broker 1": "500 GB", "/d1 on broker 2": "1 TB"}, capacities(v), "a measurement wins")
	assert.NotContains(t, plain(v.Headline), "what-if")
}

func TestAClusterAndItsPlanHaveOneSetOfFiles(t *testing.T) {
	t.Parallel()
	rows := func(p *page) (all []string) {
		p.EndRender()
		for _, row := range p.Plan.Document.Topics {
			all = append(all, strings.TrimSpace(row.Name+" "+row.Today.Get("retention.ms")+" "+row.Settings.Get("partitions")))
		}
		return all
	}
	var results []string
	for _, onPlan := range []bool{true, false} {
		p := openFiles(t, listedDirs("sizes", "a-0 a-1|b-0", "a-2|"))
		p.whatIf(view.EachDisk, "1TB")
		p.planRunning()
		p.Plan.SetFields("", view.Pair{Key: view.RowField(0, "partitions"), Value: "6"})
		p.Plan.RemoveTopic(1)
		add := func(files []view.File) {
			if onPlan {
				require.Empty(t, p.addToPlan(files))
			} else {
				p.Running.Add(files)
			}
		}
		add(textFile("topics", describedA))
		assert.Equal(t, []string{"a 3d 6"}, rows(p), "the typed value and the removal stay")
		add(listedDirs("newer sizes", "a-0|a-1 b-0", "a-2|c-0"))
		assert.Equal(t, []string{"a 3d 6", "c"}, rows(p))
		assert.Equal(t, p.Running.Files, p.Plan.Document.Files)
		assert.Equal(t, "1TB", p.Running.Settings.Get(view.EachDisk))
		v := scanned(p, view.RunningPanel)
		assert.Equal(t, view.OutputReplaced, v.Outputs[0].State)
		results = append(results, allText(t, p.plan().Cases)+plain(v.Headline))

		p.Undo()
		assert.Equal(t, []string{"a 3d 6"}, rows(p))
		assert.Len(t, p.Running.Files, 2)
		assert.Equal(t, view.OutputRead, scanned(p, view.RunningPanel).Outputs[0].State)
	}
	assert.Equal(t, results[0], results[1])
}

func TestFilesThatAPlanCannotUse(t *testing.T) {
	t.Parallel()
	p := openFiles(t, listedDirs("sizes", "a-0", "a-1"))
	p.planRunning()
	assert.Contains(t, fmt.Sprint(p.addToPlan(textFile("notes", "hello"))), "unknown format")
	assert.Len(t, p.Running.Files, 1)

	p.Running.Add(textFile("notes", "hello"))
	p.EndRender()
	assert.Len(t, p.Plan.Document.Files, 1)
	assert.Contains(t, allText(t, p.Notices()), "still uses the earlier files")
	p.Running.Remove("notes")
	p.EndRender()
	assert.Empty(t, p.Notices())

	p.Running.Add([]view.File{view.ExampleSnapshot()})
	p.EndRender()
	assert.Equal(t, "sizes", p.Plan.Document.Files[0].Name, "that is another cluster")
}

func TestASeparatePlanKeepsItsOwnFiles(t *testing.T) {
	t.Parallel()
	p := openFiles(t, listedDirs("sizes", "a-0 a-1", "a-2"))
	p.planRunning()
	plan := *p.Plan.Document
	plan.Files = listedDirs("sizes", "a-0 a-1", "a-2")
	p.Plan.Open(plan)
	p.Running.Add(listedDirs("newer sizes", "a-0", "a-1 a-2"))
	require.Empty(t, p.addToPlan(textFile("topics", describedA)))
	p.EndRender()
	assert.Equal(t, "topics", p.Plan.Document.Files[1].Name)
	assert.Equal(t, "newer sizes", p.Running.Files[1].Name)
	assert.Len(t, p.Running.Files, 2)

	p.Plan.Open(store.NewPlan())
	require.True(t, p.Plan.AsksToDiscard(), "only the plan has the added file")
	p.Plan.Discard()
	require.Empty(t, p.addToPlan(listedDirs("empty", "", "", "")))
	assert.True(t, p.Plan.IsNew(), "a plan for a new cluster stays a link")
	assert.Equal(t, p.Running.Files, p.Handover.BalancingRequest().Files)
	assert.Len(t, p.Running.Files, 1)
}

func TestWhichFilesShowACluster(t *testing.T) {
	t.Parallel()
	const df = "Filesystem      Size  Used Avail Use% Mounted on\n/dev/sda1        50G   12G   39G  24% /\n/dev/sdb1       1.8T  1.7T  165G  91% /data\n"
	for text, want := range map[string]bool{
		df: true, "node.id=2\n" + df: true, "kafka@a:~$ df -h\n" + df: true, describedA: true, "40G\t/data/a-0\n": true,
		"Topic,Partitions,Throughput (MB/s)\na,3,1\n": false, "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n": false,
	} {
		assert.Equal(t, want, view.ShowsCluster(textFile("", text)), text)
	}
}

// A disk without replicas has a forecast, unlike the others, and so comes last among the log directories.
func TestThePictureHasTheDiskThatOtherFilesFill(t *testing.T) {
	t.Parallel()
	const brokers = 9
	replicas := make([]string, brokers)
	for i := range brokers - 1 {
		replicas[i] = fmt.Sprintf("a-%d", i)
	}
	p := openFiles(t, listedDirs("sizes", replicas...))
	p.Running.Add(textFile("broker-9.txt", "Filesystem Size Used Avail Use% Mounted on\n/dev/sdb 200G 180G 20G 90% /d1\n"))
	assert.Equal(t, "200 GiB", capacities(scanned(p, view.RunningPanel))["/d1 on broker 9"])
}
