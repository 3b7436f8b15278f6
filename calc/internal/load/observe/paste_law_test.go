package observe_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

const secret = "s3cret"

// printed is a command with its output. host is 0 for one of Kafka's tools.
type printed struct {
	host          int
	command, text string
}

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// randomOutputs returns those of some hosts, each of which has its own partitions, and those of Kafka's tools.
func randomOutputs(random *rand.Rand) (ofHosts [][]printed, ofTools []printed) {
	hosts, tool, hasDf := 1+random.IntN(3), pick(random, "", "du", "du", "ls"), random.IntN(4) > 0
	for host := 1; host <= hosts; host++ {
		sizes := make([]int, 2*host)
		sizes[2*host-2], sizes[2*host-1] = 1+random.IntN(40), 1+random.IntN(40)
		var own []printed
		if hasDf || tool == "" {
			own = append(own, printed{host, "df -h", dfHeader + row("/", 10+host) + row("/data", 81+random.IntN(6)+6*host-6)})
		}
		switch tool {
		case "du":
			own = append(own, printed{host, "du -sh /data/*", du("/data/", sizes...)})
		case "ls":
			own = append(own, printed{host, "ls -lR --full-time /data", strings.Replace(ls(1, sizes[2*host-1]), "orders-0", fmt.Sprint("orders-", host), 1)})
		}
		ofHosts = append(ofHosts, own)
	}
	all := []printed{
		{0, "kafka-configs.sh --describe --topic orders", fmt.Sprintf("Dynamic configs for topic orders are:\n  retention.ms=%d sensitive=false synonyms={}\n", 1+random.IntN(1e9))},
		{0, "cat server.properties", fmt.Sprintf("log.dirs=/data\nlog.retention.hours=%d\nssl.key.password=%s\n", 1+random.IntN(99), secret)},
		{0, "tail server.log", "[2026-03-01 10:00:00,001] ERROR Error while appending records to orders-0 in dir /data\njava.io.IOException: No space left on device\n"},
	}
	for _, i := range random.Perm(len(all))[:random.IntN(len(all)+1)] {
		ofTools = append(ofTools, all[i])
	}
	return ofHosts, ofTools
}

// randomPaste writes the outputs as a session, with one way of reaching the hosts, and with chatter in between.
func randomPaste(random *rand.Rand, ofHosts [][]printed, ofTools []printed) string {
	const home = "me@jump:~$ "
	var blocks []string
	switch way := random.IntN(4); way {
	case 0, 1: // one command at a time
		form := pick(random, "[ops@kafka%d ~]$ %s", home+"ssh -i key.pem ops@kafka%d '%s'", "$ kubectl --token "+secret+" exec kafka%d -- %s")
		for _, own := range ofHosts {
			for _, p := range own {
				blocks = append(blocks, fmt.Sprintf(form, p.host, p.command)+"\n"+p.text)
			}
		}
	case 2: // a shell on each host
		for _, own := range ofHosts {
			text := fmt.Sprintf("%sssh kafka%d\nLast login: Tue Oct 13 08:02:11 2026\n", home, own[0].host)
			for _, p := range own {
				text += "[root@localhost ~]# " + p.command + "\n" + p.text
			}
			blocks = append(blocks, text+"[root@localhost ~]# exit\nlogout\n")
		}
	case 3: // all hosts at once
		heading := pick(random, "== kafka%d ==", "kafka%d", "kafka%d | CHANGED | rc=0 >>", "")
		for i := range ofHosts[0] {
			text := fmt.Sprintf("%sfor h in $hosts; do ssh $h '%s'; done\n", home, ofHosts[0][i].command)
			for _, own := range ofHosts {
				if prefix := fmt.Sprintf("kafka%d: ", own[i].host); heading == "" {
					text += prefix + strings.ReplaceAll(strings.TrimSuffix(own[i].text, "\n"), "\n", "\n"+prefix) + "\n"
				} else {
					text += fmt.Sprintf(heading, own[i].host) + "\n" + own[i].text
				}
			}
			blocks = append(blocks, text)
		}
	}
	for _, p := range ofTools {
		blocks = append(blocks, home+p.command+"\n"+p.text)
	}
	for range random.IntN(3) {
		blocks = append(blocks, home+pick(random, "date\nTue Oct 13 14:10:02 UTC 2026\n", "kubectl get pods\nNAME READY\nkafka-0 1/1\n", "echo "+secret+"\n"+secret+" is the key\n"))
	}
	random.Shuffle(len(blocks), func(i, k int) { blocks[i], blocks[k] = blocks[k], blocks[i] })
	text := fmt.Sprintf(pick(random, "%s", "```\n%s```\n", "Hello, our disks are full.\n\n%s\nWhat can we delete?\n"), strings.Join(blocks, ""))
	return strings.ReplaceAll(text, "\n", pick(random, "\n", "\r\n"))
}

func facts(t *testing.T, sources []inventory.Source) string {
	o, err := scan(sources, nil)
	require.NoError(t, err, "%s", sources)
	text := fmt.Sprint(outcome(o), "; ", o.Cluster.TopicDefaults, o.Cluster.BrokerDefaults["log.dirs"])
	if topic := o.Cluster.Topic("orders"); topic != nil {
		text += fmt.Sprint(topic.Config)
	}
	require.NotContains(t, fmt.Sprint(o.Outputs, o.Inventory.Warnings), secret)
	return fmt.Sprint(text, "; incidents: ", len(o.Incidents))
}

func TestAPasteSaysWhatItsOutputsSayAsFiles(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(30, 2000)) {
		random := rand.New(rand.NewPCG(seed, 94))
		ofHosts, ofTools := randomOutputs(random)
		var files []string
		for _, own := range ofHosts {
			for _, p := range own {
				files = append(files, fmt.Sprintf("kafka%d-%s.txt", p.host, p.command[:2]), p.text)
			}
		}
		for i, p := range ofTools {
			files = append(files, fmt.Sprint("tool", i), p.text)
		}
		paste := sourcesOf("paste", randomPaste(random, ofHosts, ofTools))
		want := facts(t, sourcesOf(files...))
		require.Equal(t, want, facts(t, paste), "seed %d:\n%s", seed, paste[0].Data)

		if strings.HasSuffix(want, "incidents: 0") { // a plan keeps no log
			saved, err := observe.Split(paste, nil).Extracts(inventory.Options{}, formats.ReadFiles)
			require.NoError(t, err, "seed %d", seed)
			require.NotContains(t, fmt.Sprintf("%s", saved), secret)
			require.Equal(t, plannedSizes(paste), plannedSizes(saved), "seed %d:\n%s", seed, saved)
		}
	}
}

// plannedSizes returns the replicas and the disks that a plan starts from.
func plannedSizes(sources []inventory.Source) (all []string) {
	inv := observe.Split(sources, nil).Inventory(inventory.Options{}, formats.ReadFiles)
	for _, s := range inv.Sizes {
		all = append(all, fmt.Sprint(s.Topic, s.Partition, s.Dir, s.Bytes))
	}
	for _, d := range inv.LogDirs {
		all = append(all, fmt.Sprint(d.Broker, d.Path, d.Total, d.Usable))
	}
	return append(all, fmt.Sprint(inv.Err()))
}

func FuzzScan(f *testing.F) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 94))
		ofHosts, ofTools := randomOutputs(random)
		f.Add(randomPaste(random, ofHosts, ofTools), logDirs(9, 9))
	}
	f.Fuzz(func(t *testing.T, first, second string) {
		files := observe.Split(sourcesOf("a", first, "b", second), nil)
		o, err := files.Scan(nil, inventory.Options{}, formats.ReadFiles, true)
		require.Equal(t, o.Cluster == nil, err != nil)
		_, err = files.Extracts(inventory.Options{}, formats.ReadFiles)
		require.True(t, err != nil || files.Inventory(inventory.Options{}, formats.ReadFiles).Err() == nil)
	})
}

func BenchmarkScan(b *testing.B) {
	var hosts, tooLong strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&hosts, "root@k%d:~# df -h\n%sroot@k%[1]d:~# du -sh /data/*\n5G\t/data/orders-%[1]d\n", i, df(60))
	}
	for i := range 500_001 {
		fmt.Fprintf(&tooLong, "4\t/data/orders-%d\n", i)
	}
	for name, text := range map[string]string{"1000 hosts": hosts.String(), "refused": tooLong.String()} {
		b.Run(name, func(b *testing.B) {
			for sources := sourcesOf("paste", text); b.Loop(); {
				_, err := scan(sources, nil)
				require.Equal(b, name == "refused", err != nil)
			}
		})
	}
}
