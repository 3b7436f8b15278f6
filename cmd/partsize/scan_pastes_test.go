package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// scanTexts scans files. Each name is followed by its content, and an empty name by a setting.
func scanTexts(t *testing.T, q answer.Scan, files ...string) (*answer.Answer, error) {
	in := answer.Input{Read: formats.ReadFiles}
	for i := 0; i < len(files); i += 2 {
		if key, value, _ := strings.Cut(files[i+1], "="); files[i] == "" {
			in.Settings = append(in.Settings, core.Pair{Key: key, Value: value})
		} else {
			in.Files = append(in.Files, inventory.Source{Name: files[i], Data: []byte(files[i+1])})
		}
	}
	return answer.Ask(t.Context(), answer.Load(in), q)
}

func mustScan(t *testing.T, files ...string) (*answer.ScanResult, answer.Brief) {
	t.Helper()
	a, err := scanTexts(t, answer.Scan{}, files...)
	require.NoError(t, err, files)
	return a.Detail.(*answer.ScanResult), a.Brief()
}

const (
	pastedDf = "Filesystem Size Used Avail Use% Mounted on\n/dev/sdb 100G 90G 10G 90% /data\n"
	pastedDu = "40G\t/data/kafka/orders-0\n20G\t/data/kafka/orders-1\n4.0K\t/data/kafka/meta.properties\n"
	pastedLs = "-rw-r--r-- 1 kafka kafka 1073741824 Mar  9 01:10 00000000000000000000.log\n" +
		"-rw-r--r-- 1 kafka kafka 1073741824 Mar  9 01:40 00000000000001000000.log\n"
	twoPartitions = "Topic: orders\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: retention.ms=864000000\n" +
		"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n\tTopic: orders\tPartition: 1\tLeader: 2\tReplicas: 2,1\tIsr: 2,1\n"
)

func TestScanReadsFormsOfDf(t *testing.T) {
	t.Parallel()
	const blocks, bytes = "/dev/sdb 104857600 94371840 10485760 90% /data\n", "/dev/sdb 107374182400 96636764160 10737418240 90% /data\n"
	for _, df := range []string{
		pastedDf,
		"[root@kafka-0 ~]# df -h\n" + pastedDf + "tmpfs 1G 1G 0 100% /run\n/dev/loop0 56M 56M 0 100% /snap/core/1\n[root@kafka-0 ~]#",
		"/dev/sdb 100G 90G 10G 90% /data",
		"$ df -k | grep data\n" + blocks,
		"host% df --block-size=1 /data | tail -1\n" + bytes,
		"$ df -ih\n文件系统 Inode 已用(I) 可用(I) 已用(I)% 挂载点\n/dev/sdb 6.3M 6.3M 0 100% /data\n$ df -h\n" + pastedDf,
		pastedDf + "Файл.система Iнодов IИспользовано IСвободно IИспользовано% Cмонтировано в\n/dev/sdb 6,3M 6,3M 0 100% /data",
		"文件系统 1K-块 已用 可用 已用% 挂载点\n" + blocks,
		"ファイルシス 1B-ブロック 使用 使用可 使用% マウント位置\n" + bytes,
		"파일 시스템 1K-블록 사용 가용 사용% 마운트위치\n" + blocks,
		"Файл.система 1B-блоков Использовано Доступно Использовано% Cмонтировано в\n" + bytes,
		"S.ficheros bloques de 1K Usados Disponibles Uso% Montado en\n" + blocks,
		"Filesystem Size Used Available Use% Mounted on\n/dev/mapper/long\n   100.0G 90.0G 10.0G 90% /data",
		"Filesystem Size Used Avail Capacity iused ifree %iused Mounted on\ndevfs 200Ki 200Ki 0Bi 100% 692 0 100% /dev\n/dev/disk1 100Gi 90Gi 10Gi 90% 5 9 0% /data",
		"Filesystem 1K-blocks Used Available Use%\nMounted on\n/dev/sdb 104857600 94371840 10485760 90%\n/data",
	} {
		r, brief := mustScan(t, "paste", df)
		require.Len(t, r.LogDirs, 1, df)
		d := r.LogDirs[0]
		assert.Equal(t, []units.Bytes{100 * units.GiB, 90 * units.GiB}, []units.Bytes{*d.Capacity, *d.VolumeUsed}, df)
		assert.Nil(t, d.NotInReplicas, df)
		assert.Empty(t, r.Findings, df)
		assert.Equal(t, "unknown", brief.Status, df)
		assert.Contains(t, fmt.Sprint(brief.Gaps), "all replicas of /data partsize scan --script", df)
	}
	r, _ := mustScan(t, "paste", "$ df -H\n"+pastedDf)
	assert.EqualValues(t, 100e9, *r.LogDirs[0].Capacity)
	r, _ = mustScan(t, "paste", pastedDf+"/dev/sdc 9G 9G 0 100% /backup", "server.properties", "log.dirs=/data/kafka")
	assert.Equal(t, "/data/kafka", r.LogDirs[0].Path)
	assert.False(t, r.AtRisk, "another volume is full")
}

func TestScanJoinsTheFilesOfOneBroker(t *testing.T) {
	t.Parallel()
	one := "$ ls -l /data/kafka/orders-1\n" + pastedLs
	for name, files := range map[string][]string{
		"two files":     {"a", pastedDf, "b", pastedDu},
		"one file":      {"a", "$ du -sh /data/kafka/*\n" + pastedDu + "$ df -h\n" + pastedDf},
		"ID in df":      {"a", "node.id=2\n" + pastedDf, "b", pastedDu},
		"ID in du":      {"a", pastedDf, "b", "node.id=2\n" + pastedDu},
		"ID in a name":  {"broker-2.txt", pastedDf, "du.txt", pastedDu},
		"relative":      {"a", pastedDf + "/dev/sda 20G 5G 15G 25% /\n", "b", "40G orders-0\n20G orders-1\n"},
		"bytes":         {"a", pastedDf, "b", "# du -sB1 /data/kafka/*\n42949672960\t/data/kafka/orders-0\n21474836480\t/data/kafka/orders-1\n"},
		"dates":         {"a", pastedDf, "b", strings.ReplaceAll(pastedDu, "\t", "\t2026-03-09 01:10\t")},
		"kilobytes":     {"a", pastedDf + "41943040\t/data/kafka/orders-0\n20971520\t/data/kafka/orders-1\n"},
		"wrapped":       {"a", pastedDf + "40G\n/data/kafka/orders-0\n20G\n/data/kafka/orders-1\n"},
		"with topics":   {"a", pastedDf, "b", pastedDu, "c", twoPartitions},
		"all in one":    {"a", twoPartitions + pastedDu + pastedDf},
		"and a listing": {"a", pastedDf, "b", strings.NewReplacer("40G", "58G", "20G", "2.1G").Replace(pastedDu), "c", one},
		"macOS": {"a", "83886080\t/data/kafka/orders-0\n41943040\t/data/kafka/orders-1\n" +
			"Filesystem 512-blocks Used Available Capacity iused ifree %iused Mounted on\n/dev/disk1 209715200 188743680 20971520 90% 5 9 0% /data"},
	} {
		r, brief := mustScan(t, files...)
		require.Len(t, r.LogDirs, 1, name)
		require.NotNil(t, r.LogDirs[0].NotInReplicas, name)
		assert.Equal(t, []units.Bytes{60 * units.GiB, 30 * units.GiB}, []units.Bytes{*r.Topics[0].Bytes, *r.LogDirs[0].NotInReplicas}, name)
		assert.Contains(t, r.Summary, "90 % full", name)
		assert.Equal(t, "unknown", brief.Status, name)
	}
	r, _ := mustScan(t, "broker-1-du.txt", pastedDu, "broker-1-df.txt", pastedDf, "broker-2-du.txt", pastedDu, "broker-2-df.txt", pastedDf)
	assert.Len(t, r.LogDirs, 2)
	assert.Equal(t, 120*units.GiB, *r.Topics[0].Bytes)
	_, err := scanTexts(t, answer.Scan{}, "a", pastedDu+pastedDu)
	assert.ErrorContains(t, err, "nothing separates the hosts")
}

func TestScanReadsTheListingOfOnePartition(t *testing.T) {
	t.Parallel()
	const command = "$ ls -l /data/orders-0\n"
	dated := func(date string) string {
		return command + strings.NewReplacer("Mar  9 01:10", date, "Mar  9 01:40", date).Replace(pastedLs)
	}
	for _, listing := range []string{
		command + "total 8\n" + pastedLs,
		"[kafka@kafka-1 orders-0]$ ll\n" + pastedLs + "[kafka@kafka-1 orders-0]$",
		"kafka@kafka-1:/data/orders-0# ls -lh *.log\n" + strings.ReplaceAll(pastedLs, "1073741824", "1.0G"),
		"/data/orders-0 $ ls -la\n" + pastedLs,
		"$ cd /data/orders-0 && ls -l\n" + pastedLs,
		"$ cd /data/orders-0\n$ ls -l\n" + pastedLs,
		"kubectl exec kafka-0 -- ls -l /data/orders-0/ 2>/dev/null\n" + pastedLs,
		command + "总用量 8\n" + strings.ReplaceAll(pastedLs, " 0000", "\n0000"),
		command + strings.ReplaceAll(pastedLs, " 0000", " 0000\n"),
		command + strings.ReplaceAll(pastedLs, ".log", ".l\nog"),
		dated("3月  9 01:10"), dated("3월  9 01:10"), dated("июня  9 01:10"), dated("9 févr. 01:10"), dated("9.3. 01:10"),
		dated("Thg 3  9 01:10"), dated("Mon Mar  9 01:10:00 2026"), dated("2026-03-09T01:10:00"),
	} {
		r, brief := mustScan(t, "paste", listing)
		require.Len(t, r.Topics, 1, listing)
		assert.Equal(t, "orders 2 GiB", fmt.Sprint(r.Topics[0].Name, " ", *r.Topics[0].Bytes), listing)
		assert.Contains(t, r.Summary, "at least", listing)
		assert.Equal(t, "unknown", brief.Status, listing)
	}
	for _, listing := range []string{pastedLs, "kafka@kafka-1$ ls -l\n" + pastedLs, "kafka-0:/tmp$ ls -l\n" + pastedLs} {
		r, _ := mustScan(t, "paste", listing)
		assert.Equal(t, "TOPIC", r.Topics[0].Name, listing)
	}
}

func logDirsOf(sizes ...int64) string {
	var replicas []string
	for i, size := range sizes {
		replicas = append(replicas, fmt.Sprintf(`{"partition":"orders-%d","size":%d,"offsetLag":0,"isFuture":false}`, i, size))
	}
	dirs := `"logDirs":[{"logDir":"/data","error":null,"partitions":[` + strings.Join(replicas, ",") + `]}]`
	return `{"version":1,"brokers":[{"broker":1,` + dirs + `},{"broker":2,` + dirs + "}]}\n"
}

func TestScanEstimatesTheThroughput(t *testing.T) {
	t.Parallel()
	files := []string{"topics.txt", twoPartitions, "log-dirs.txt", logDirsOf(300e9, 132e9), "", "disk=1TB"}
	r, brief := mustScan(t, files...)
	assert.Equal(t, "estimate", *r.Topics[0].Source)
	assert.InEpsilon(t, 500e3, *r.Topics[0].Produce, 0.01, "432 GB in 10 d")
	assert.EqualValues(t, "unknown", r.LogDirs[0].Verdict)
	assert.Contains(t, r.Summary, "lacks the age of the records of orders")
	assert.InDelta(t, 0.435, float64(*r.LogDirs[0].VolumePeakHigh)/float64(*r.LogDirs[0].Capacity), 0.01, "in the steady state")
	assert.Equal(t, "unknown", brief.Status)

	r, _ = mustScan(t, append(files, "", "retention.ms=25d")...)
	assert.InEpsilon(t, 500e3, *r.Topics[0].Produce, 0.01, "the size was measured with the real retention")
	assert.EqualValues(t, "fills", r.LogDirs[0].Verdict)

	r, brief = mustScan(t, append(files, "", "cluster.produce=800kB/s")...)
	assert.InEpsilon(t, 800e3, *r.Topics[0].Produce, 0.001)
	assert.InEpsilon(t, 691e9, int64(*r.LogDirs[0].Peak), 0.01)
	assert.Equal(t, "ok", brief.Status)

	r, _ = mustScan(t, "du.txt", pastedDu, "", "retention.ms=1d", "", "cleanup.policy=delete")
	assert.InEpsilon(t, 60<<30/86400, *r.Topics[0].Produce, 0.02, "a setting is the real value if no file shows one")

	a, err := scanTexts(t, answer.Scan{Free: 50e9}, files...)
	require.NoError(t, err)
	assert.Contains(t, a.Detail.(*answer.ScanResult).Free[0].Note, "is an estimate")
}

func TestScanNamesWhatIsMissing(t *testing.T) {
	t.Parallel()
	sizes, rate := logDirsOf(1e9, 1e9), []string{"", "disk=1TB", "", "topic.produce=1kB/s"}
	_, brief := mustScan(t, append(rate, "a", twoPartitions, "b", sizes)...)
	require.Equal(t, "ok", brief.Status)
	for missing, files := range map[string][]string{
		"all replicas of /data on broker 1": {"a", twoPartitions, "b", "$ kafka-log-dirs.sh --describe --topic-list orders\n" + sizes},
		"all replicas of /data":             {"a", twoPartitions, "b", logDirsOf(1e9)},
		"the disk usage of broker 3":        {"a", twoPartitions + strings.ReplaceAll(strings.NewReplacer("1,2", "3,3", "2,1", "3,3").Replace(twoPartitions), "orders", "b"), "b", sizes},
		"one value of retention.ms":         {"a", twoPartitions, "b", sizes, "c", "Dynamic configs for topic orders are:\n  retention.ms=1000000 sensitive=false synonyms={}\n"},
		"c, which cannot be read":           {"a", twoPartitions, "b", sizes, "c", "hello"},
	} {
		a, err := scanTexts(t, answer.Scan{SkipUnreadable: true}, append(files, rate...)...)
		require.NoError(t, err, missing)
		assert.Equal(t, "unknown", a.Brief().Status, missing)
		assert.Contains(t, fmt.Sprint(a.Brief().Gaps), missing)
		assert.Regexp(t, "answer is partial|was not checked", a.Brief().Cause, missing)
		assert.NotContains(t, a.Brief().Headline, missing)
		if !strings.Contains(missing, "broker 3") {
			assert.EqualValues(t, "unknown", a.Detail.(*answer.ScanResult).LogDirs[0].Verdict, missing)
		}
	}
	_, err := scanTexts(t, answer.Scan{}, "a", twoPartitions, "c", "hello")
	assert.ErrorContains(t, err, "c: unknown format")
	_, err = scanTexts(t, answer.Scan{SkipUnreadable: true}, "c", "hello")
	assert.ErrorContains(t, err, "c: unknown format")

	timedOut := `{"format":"partsize-snapshot/1","bootstrap_server":"a:1","brokers":[{"id":1,"state":"running"}],"topics":[{"name":"t","config":{},"partitions":[]}],` +
		`"gaps":[{"what":"log_dirs","reason":"failed","detail":"no response in time","brokers":[1]}]}`
	_, brief = mustScan(t, "s.json", timedOut)
	assert.Contains(t, fmt.Sprint(brief.Gaps), "broker 1 (a request timed out)")

	// Kafka 2.8 writes no partition.metadata, so nothing dates a log that has not rolled. This one is large enough to matter.
	const date = " 2026-03-09 01:10:00.000000000 +0000 "
	r, _ := mustScan(t, "ls.txt", "/data:\n-rw-r--r-- 1 k k 9"+date+"replication-offset-checkpoint\n\n/data/orders-0:\n"+
		"-rw-r--r-- 1 k k 500000000"+date+"00000000000000000000.log\n"+pastedDf)
	assert.Contains(t, r.Summary, "scan --bootstrap-server")
	assert.Regexp(t, `throughput of orders \(partsize scan --bootstrap-server`, r.Summary, "another listing would show no more")
}

func TestAShareOfATotalIsALowerBound(t *testing.T) {
	t.Parallel()
	_, brief := mustScan(t, "paste", pastedDf+"$ du -h -d1 /data/kafka | sort -h | tail -3\n10G\t/data/kafka/clicks-0\n22G\t/data/kafka/orders-0\n88G\t/data/kafka\n")
	assert.Regexp(t, `orders uses at least 25.% of the data`, brief.Headline+brief.Cause)
}
