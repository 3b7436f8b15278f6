package observe_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

const dfHeader = "Filesystem Size Used Avail Use% Mounted on\n"

// row returns that of a volume of 100 GiB.
func row(mount string, used int) string {
	return fmt.Sprintf("/dev/sdb 100G %dG %dG %[1]d%% %[3]s\n", used, 100-used, mount)
}

func df(used int) string { return dfHeader + row("/data", used) }

// du lists orders-0, orders-1 and so on with their sizes in GiB. It leaves out those of size 0.
func du(dir string, sizes ...int) (text string) {
	for i, size := range sizes {
		if size > 0 {
			text += fmt.Sprintf("%dG\t%sorders-%d\n", size, dir, i)
		}
	}
	return text
}

// ls lists orders-0 in /data on a day of March.
func ls(day, size int) string {
	file := fmt.Sprintf("-rw-r--r-- 1 k k %%d 2026-03-%02d 01:10:00.000000000 +0000 %%s\n", day)
	return "/data:\n" + fmt.Sprintf(file, 0, "replication-offset-checkpoint") + "\n/data/orders-0:\n" + fmt.Sprintf(file, int64(size)<<30, "00000000000000000000.log")
}

// logDirs shows brokers from 1 on, each with its own partition in /data.
func logDirs(sizes ...int) string { return logDirsOf(false, sizes) }

// mirrors is [logDirs] for brokers that all have orders-0.
func mirrors(sizes ...int) string { return logDirsOf(true, sizes) }

func logDirsOf(same bool, sizes []int) string {
	var brokers []string
	for i, size := range sizes {
		partition := map[bool]int{false: i}[same]
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","partitions":[{"partition":"orders-%d","size":%d}]}]}`, i+1, partition, int64(size)<<30))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n"
}

// sourcesOf returns files. Each name is followed by its content.
func sourcesOf(files ...string) (sources []inventory.Source) {
	for i := 0; i < len(files); i += 2 {
		sources = append(sources, inventory.Source{Name: files[i], Data: []byte(files[i+1])})
	}
	return sources
}

func scan(sources []inventory.Source, brokers map[string]int32) (observe.Observation, error) {
	return observe.Split(sources, brokers).Scan(nil, inventory.Options{}, formats.ReadFiles, false)
}

// disks returns "BROKER PATH REPLICAS/USED" in GiB for each log directory. A broker without an ID is "?", with its candidates,
// and a guess ends in "?".
func disks(o observe.Observation) (all []string) {
	s := o.Cluster.Snapshot
	for _, b := range s.Brokers {
		broker := fmt.Sprint(b.ID)
		if b.ID < 0 {
			broker = strings.TrimSuffix(fmt.Sprint("?", o.Candidates[b.ID]), "[]")
		} else if slices.Contains(o.Guessed, b.ID) {
			broker += "?"
		}
		for i, d := range b.LogDirs {
			var replicas units.Bytes
			for _, t := range s.Topics {
				for _, p := range t.Partitions {
					for _, l := range p.Logs {
						if l.Broker == b.ID && int(l.Dir) == i {
							replicas += l.Bytes
						}
					}
				}
			}
			text := fmt.Sprintf("%s %s %d", broker, d.Path, int64(replicas>>30))
			if d.Total != nil {
				text += fmt.Sprintf("/%d", int64(*d.Total-*d.Usable)>>30)
			}
			all = append(all, text)
		}
	}
	slices.Sort(all)
	return all
}

// outcome adds to [disks] the levels that are disputed, and the lines that were skipped.
func outcome(o observe.Observation) string {
	all := disks(o)
	for _, d := range o.Disputed {
		all = append(all, fmt.Sprintf("%s %d", map[bool]string{false: "earlier", true: "outvoting"}[d.Counts], int64(d.Used>>30)))
	}
	for _, out := range o.Outputs {
		if out.Withholds {
			all = append(all, fmt.Sprintf("skipped %d-%d", out.FirstLine, out.LastLine))
		}
	}
	return strings.Join(all, ", ")
}

func TestBrokerVolumeAndSize(t *testing.T) {
	t.Parallel()
	const a, b, meta = "k@a:~$ ", "k@b:~$ ", "4.0K\t/data/meta.properties\n"
	paste := func(parts ...string) []string { return []string{"paste", strings.Join(parts, "")} }
	type files = []string
	for name, c := range map[string]struct {
		files files
		want  string
	}{
		// The same host
		"one prompt":       {paste(a, "df\n", df(96), a, "df -h /data\n", df(50)), "? /data 0/50, earlier 96"},
		"in two files":     {files{"1", a + "df\n" + df(96), "2", a + "df -h /data\n" + df(50)}, "? /data 0/50, earlier 96"},
		"two prompts":      {paste(a, "df\n", df(96), b, "df\n", df(50)), "? /data 0/50, ? /data 0/96"},
		"Ansible":          {paste("a | CHANGED | rc=0 >>\n", df(96), "b | CHANGED | rc=0 >>\n", df(50)), "? /data 0/50, ? /data 0/96"},
		"pdsh":             {paste("a: ", row("/data", 96), "b: ", row("/data", 50)), "? /data 0/50, ? /data 0/96"},
		"back again":       {paste(a, "df\n", df(99), b, "df\n", df(96), a, "df\n", df(50), a), "? /data 0/50, ? /data 0/96, earlier 99"},
		"inodes between":   {paste(a, "df\n", df(50), a, "df -i\n/dev/sdb 1000 10 990 1% /data\n", a, "df /data\n", df(99)), "? /data 0/99, earlier 50"},
		"BusyBox inodes":   {paste(a, "df\n", df(96), a, "df -Pi\nFilesystem Inodes Used Available Capacity Mounted on\n/dev/sdb 1000 10 990 1% /data\n"), "? /data 0/96"},
		"bare files":       {files{"1", df(96), "2", df(50)}, "? /data 0/50, ? /data 0/96"},
		"no prompt":        {paste(df(96), df(50)), "? /data 0/50, ? /data 0/96"},
		"a bare prompt":    {paste("$ df\n", df(96), "$ df\n", df(50)), "? /data 0/50, ? /data 0/96"},
		"nothing changed":  {paste("$ df\n", df(96), "$ df /data\n", df(96)), "? /data 0/96, earlier 96"},
		"only du changed":  {paste("$ df\n", df(40), "$ du\n", du("/data/", 38), "$ df\n", df(40), "$ du\n", du("/data/", 39)), "? /data 38/40, ? /data 39/40"},
		"two targets":      {paste(a, "ssh -i k.pem x df\n", df(96), a, "ssh -i k.pem y df\n", df(50)), "? /data 0/50, ? /data 0/96"},
		"a variable":       {files{"1", a + "ssh $h df\n" + df(96), "2", a + "ssh $h df\n" + df(50)}, "? /data 0/50, ? /data 0/96"},
		"a script":         {files{"1", a + "./usage.sh x\n" + df(96), "2", a + "./usage.sh y\n" + df(50)}, "? /data 0/50, ? /data 0/96"},
		"two namespaces":   {paste("$ kubectl -n x exec broker-0 -- df\n", df(96), "$ kubectl -n y exec broker-0 -- df\n", df(50)), "0 /data 0/96, ? /data 0/50"},
		"another context":  {paste("$ kubectl exec k -- df\n", df(96), "$ kubectl config use-context y\n$ kubectl exec k -- df\n", df(50)), "? /data 0/50, ? /data 0/96"},
		"a remote cleanup": {paste("$ ssh x df\n", df(96), "$ ssh x rm dump\n$ ssh x df\n", df(50)), "? /data 0/50, earlier 96"},
		"the file's name":  {files{"broker-2.txt", df(96) + df(50)}, "2 /data 0/50, earlier 96"},
		"named by address": {files{"node-10.0.1.5.txt", df(96), "node-10.0.1.6.txt", df(50)}, "? /data 0/50, ? /data 0/96"},
		"named by zone":    {files{"broker-1a.txt", df(96), "broker-1b.txt", df(50)}, "? /data 0/50, ? /data 0/96"},
		"named by date":    {files{"a/broker-2026-03-01", df(96), "b/broker-20260301", df(50)}, "? /data 0/50, ? /data 0/96"},
		"IDs above":        {paste("node.id=1\n", a, "df\n", df(96), "node.id=2\n", a, "df\n", df(50)), "1 /data 0/96, 2 /data 0/50"},
		"IDs below":        {paste(a, "df\n", df(96), "node.id=1\n", a, "df\n", df(50), "node.id=2\n"), "1 /data 0/96, 2 /data 0/50"},
		"an ID in a file":  {paste(a, "df\n", df(96), a, "cat meta.properties\ncluster.id=x\nnode.id=7\nversion=1\n"), "7 /data 0/96"},
		"a larger disk":    {paste(a, "df\n", df(96), a, "df\n/dev/sdb 200G 96G 104G 48% /data\n"), "? /data 0/96, earlier 192"},

		// Joining
		"df and du":       {paste(a, "df\n", df(90), b, "df\n", df(50), a, "du\n", du("/data/", 80), b, "du\n", du("/data/", 0, 40)), "? /data 40/50, ? /data 80/90"},
		"of two hosts":    {paste(a, "df\n", df(90), b, "du\n", du("/data/", 40)), "? /data 0/90, ? /data 40"},
		"two directories": {paste("$ cd /x\n$ du -sh *\n", du("", 10), "$ cd /y\n$ du -sh *\n", du("", 0, 20)), "? /x 10, ? /y 20"},
		"mirrors":         {paste(du("/data/", 10, 20), "\n", du("/data/", 10, 20)), "? /data 30, ? /data 30"},
		"du, then sorted": {paste("$ du /data/*\n", du("/data/", 10, 20), "$ du /data/* | sort | tail -1\n", du("/data/", 0, 20)), "? /data 30, earlier 30"},
		"named files":     {files{"broker-1.txt", du("/data/", 90), "broker-2.txt", df(89)}, "1 /data 90, 2 /data 0/89"},

		"log.dir":         {files{"1", df(90) + du("/data/k/", 20, 20) + "25G\t/data/old/x-0\n25G\t/data/old/x-1\n", "2", "log.dir=/data/k\nlog.retention.hours=1\n"}, "? /data/k 40/90"},
		"log.dirs of one": {files{"broker-1", df(45) + du("/data/k1/", 20, 20), "broker-2", df(95) + du("/data/k2/", 45, 45), "c", "log.dirs=/data/k1\nlog.retention.hours=1\n"}, "1 /data/k1 40/45, 2 /data/k2 90/95"},
		"ls of a sibling": {paste(df(90), du("/data/d1/", 20), "25G\t/data/d2/x-0\n25G\t/data/d2/x-1\n", strings.ReplaceAll(ls(1, 20), "/data", "/data/d1")), "? /data/d1 20/90, ? /data/d2 50/90"},
		"a copy below":    {paste(df(70), ls(9, 60), "\n", strings.ReplaceAll(ls(1, 5), "/data", "/data/old")), "? /data 60/70"},
		"a copy above":    {paste(df(70), strings.ReplaceAll(ls(1, 5), "/data", "/backup"), "\n", ls(9, 60)), "? /data 60/70"},

		// Replacing
		"du again":          {paste(a, "du /data/*\n", du("/data/", 5, 7), a, "du /data/*\n", du("/data/", 2)), "? /data 2, earlier 12"},
		"part of du":        {files{"1", "node.id=1\n" + meta + du("/data/", 10, 30), "2", "node.id=1\n$ du -sh /data/* | head -1\n" + du("/data/", 12)}, "1 /data 42, earlier 40"},
		"log dirs again":    {paste(logDirs(93), logDirs(33)), "1 /data 33, earlier 93"},
		"dates in order":    {files{"old/broker-1", ls(1, 90) + df(91), "new/broker-1", ls(2, 10) + df(11)}, "1 /data 10/11"},
		"dates overrule":    {files{"new/broker-1", ls(2, 90) + df(91), "old/broker-1", ls(1, 10) + df(11)}, "1 /data 90/91"},
		"ls hides log dirs": {paste(logDirs(93), ls(1, 30)), "1 /data 30, earlier 93"},
		"log dirs hide du":  {paste(du("/data/", 93), logDirs(30, 20)), "1 /data 30, 2 /data 20, earlier 93"},
		"ls hides du":       {paste(du("/data/", 93), ls(1, 30)), "? /data 30, earlier 93"},
		"du rounds up":      {paste(du("/data/", 32), logDirs(30)), "1 /data 30"},
		"a stopped broker":  {files{"dirs", logDirs(30), "broker-2", df(96) + du("/data/", 30, 65)}, "1 /data 30, 2 /data 95/96"},
		"some topics":       {files{"dirs", "$ kafka-log-dirs.sh --describe --topic-list orders\n" + logDirs(30), "broker-1", df(96) + du("/data/", 30) + "65G\t/data/x-0\n"}, "1 /data 95/96"},
		"an offline disk":   {files{"dirs", `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":"KafkaStorageException","partitions":[]}]}]}`, "broker-1", df(96) + du("/data/", 30, 65)}, "1 /data 95/96"},
		"equal dates":       {files{"x/broker-1", ls(1, 90), "y/broker-1", ls(1, 10)}, "1 /data 10, earlier 90"},
		"du outvotes df":    {paste(a, "du\n", du("/data/", 95), a, "df\n", df(30)), "? /data 95/95, outvoting 95"},
		"a new du, again":   {paste(a, "du\n", du("/data/", 95), a, "df\n", df(30), a, "du\n", du("/data/", 29)), "? /data 29/30, earlier 95"},

		// The broker of df
		"by its usage":      {paste(df(41), logDirs(90, 40)), "1 /data 90, 2? /data 40/41"},
		"against a number":  {paste("k@kafka1:~$ df\n", df(91), logDirs(30, 90)), "1 /data 30, 2 /data 90, ?[1 2] /data 0/91"},
		"those that fit":    {paste(df(60), logDirs(10, 20, 90)), "1 /data 10, 2 /data 20, 3 /data 90, ?[1 2] /data 0/60"},
		"by host numbers":   {paste("$ ssh k1 df\n", df(91), "$ ssh k2 df\n", df(92), logDirs(90, 90)), "1? /data 90/91, 2? /data 90/92"},
		"other numbers":     {paste("$ ssh k0 df\n", df(91), "$ ssh k1 df\n", df(92), logDirs(90, 90)), "1 /data 90, 2 /data 90, ?[1 2] /data 0/91, ?[1 2] /data 0/92"},
		"by its path":       {paste(row("/other", 80), strings.Replace(logDirs(20, 20), "/data", "/other", 1)), "1? /other 20/80, 2 /data 20"},
		"a mirror's ls":     {paste(df(91), ls(1, 90), mirrors(90, 90)), "2 /data 90, ?[1 2] /data 90/91"},
		"an omitted mirror": {files{"dirs", mirrors(90), "broker-2.txt", df(91) + ls(1, 90)}, "1 /data 90, 2 /data 90/91"},
		"the name of a pod": {files{"dirs", mirrors(90), "broker-0.txt", df(91) + ls(1, 90)}, "1 /data 90/91"},

		// Volumes
		"the program":    {paste(dfHeader, row("/opt/kafka", 10), row("/data", 100)), "? /data 0/100, ? /opt/kafka 0/10"},
		"a small root":   {paste(dfHeader, row("/", 9), row("/srv", 60)), "? /srv 0/60"},
		"a full root":    {paste(dfHeader, "/dev/sda 10G 9G 1G 90% /\n", row("/srv", 60)), "? / 0/9, ? /srv 0/60"},
		"a backup":       {paste(dfHeader, row("/var/lib/kafka", 40), row("/backup", 100)), "? /var/lib/kafka 0/40"},
		"a snap":         {paste(df(40), "/dev/loop0 56M 56M 0 100% /var/lib/snapd/snap/core18/2128\n"), "? /data 0/40"},
		"a sibling":      {paste(dfHeader, row("/d1", 100), row("/d2", 60), du("/d2/", 59)), "? /d1 0/100, ? /d2 59/60"},
		"config mounts":  {paste(dfHeader, "overlay 80G 73G 7G 92% /\n/dev/vda 80G 73G 7G 92% /opt/kafka/config\ntmpfs 2G 0 2G 0% /opt/kafka/certs\n", row("/kafka", 25)), "? /kafka 0/25"},
		"macOS":          {paste(dfHeader, row("/", 12), row("/System/Volumes/Data", 96), du("/opt/logs/", 5)), "? /opt/logs 5/96"},
		"default blocks": {paste("$ df | grep data\n/dev/sdb 104857600 94371840 10485760 90% /data\n"), "? /data 0/90"},
		"other columns":  {paste("Filesystem Size Avail Used Use% Mounted on\n/dev/sdb 100G 4G 96G 96% /data\n"), "? /data 0/96"},
		"a coarse size":  {paste("/dev/sdb 1.2T 611G 526G 54% /data\n"), "? /data 0/611"},
		"little in use":  {paste("/dev/sdb 2.0T 40G 2.0T 2% /x\n/dev/sdc 11T 300G 9.9T 3% /y\n"), "? /x 0/40, ? /y 0/300"},
		"a coarse rest":  {paste("/dev/sdb 2.0T 700G 1.3T 35% /x\n"), "? /x 0/700"},
		"reserved":       {paste("/dev/sdb 100G 40G 55G 43% /x\n/dev/sdc 2.0T 1.9T 148G 93% /y\n"), "? /x 0/45, ? /y 0/1900"},

		// Skipping
		"chatter":       {paste("Hello!\n$ date\nTue Oct 13 14:10:02 UTC 2026\n$ kafka-get-offsets.sh\norders:0:5\n$ df\n", df(90)), "? /data 0/90"},
		"cut JSON":      {paste(df(90), logDirs(80)[:60]), "? /data 0/90, skipped 3-3"},
		"a usage":       {paste(df(90), "$ ./check\n/data2 at 99%\n"), "? /data 0/90, skipped 3-4"},
		"a config":      {paste(df(90), "$ kafka-configs.sh --alter --add-config retention.ms=-1\n"), "? /data 0/90, skipped 3-3"},
		"no topic":      {paste(df(90), "$ cat notes\nretention.ms=-1\n"), "? /data 0/90, skipped 3-4"},
		"a failure":     {paste("$ ssh x df\n", df(90), "$ ssh y df\nssh: connect to host y: No route to host\n"), "? /data 0/90, skipped 4-5"},
		"a second try":  {paste(a, "du /data/*\ndu: cannot read '/data': Permission denied\n", a, "sudo du /data/*\n", du("/data/", 9)), "? /data 9"},
		"another path":  {paste(a, "du /x/*\ndu: cannot read '/x': Permission denied\n", a, "du /data/*\n", du("/data/", 9)), "? /data 9, skipped 1-2"},
		"a silent loop": {paste(df(90), "$ for h in x y; do ssh $h du /data/*; done\n", du("/data/", 9, 8)), "? /data 0/90, skipped 3-5"},
		"a log":         {paste("[2026-03-01 10:00:00,001] INFO Rolled\n", du("/data/", 9)), "? /data 9"},
	} {
		o, err := scan(sourcesOf(c.files...), nil)
		if assert.NoError(t, err, name) {
			assert.Equal(t, c.want, outcome(o), name)
		}
	}
}

func TestLogDirsOnOneDeviceShareItsSpace(t *testing.T) {
	t.Parallel()
	for device, volumes := range map[string]int{"sdb": 1, "sdc": 2} {
		text := dfHeader + row("/d1", 60) + strings.Replace(row("/d2", 60), "sdb", device, 1) + du("/d1/", 15, 15) + du("/d2/", 0, 0, 15, 15)
		o, err := scan(sourcesOf("paste", text), nil)
		require.NoError(t, err)
		assert.Len(t, o.Cluster.Volumes, volumes, device)
		assert.Empty(t, o.Others, device)
	}
}

func TestAListingOfAMirrorAddsNoBrokerToAPlan(t *testing.T) {
	t.Parallel()
	const topic = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: \n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n"
	listing := df(45) + ls(1, 40)
	for want, files := range map[string][]string{"[1]": {"a", listing}, "[1 2]": {"a", listing, "b", listing}} {
		inv := observe.Split(sourcesOf(append(files, "topics", topic)...), nil).Inventory(inventory.Options{}, formats.ReadFiles)
		require.NoError(t, inv.Err())
		var ids []int32
		for _, d := range inv.LogDirs {
			ids = append(ids, d.Broker)
		}
		assert.Equal(t, want, fmt.Sprint(ids))
	}
	inv := observe.Split(sourcesOf("a", df(45), "topics", topic), nil).Inventory(inventory.Options{}, formats.ReadFiles)
	require.NoError(t, inv.Err())
	require.Len(t, inv.Warnings, 1)
	assert.Equal(t, kafkaconf.NoCapacity, inv.Warnings[0].Effect, "df alone is of an unknown broker, and not of a third one")
}

func TestOptionsOfDu(t *testing.T) {
	t.Parallel()
	const mac = "$ df\nFilesystem 512-blocks Used Available Capacity Mounted on\n/dev/disk1 209715200 188743680 20971520 90% /kafka\n"
	linux := "$ df\n" + dfHeader + row("/kafka", 90)
	for command, perGiB := range map[string]int{linux + "$ du -Lsm": 1 << 10, linux + "$ du -Ls -BM": 1 << 10, mac + "$ du -s": 1 << 21, mac + "$ du -sk": 1 << 20} {
		o, err := scan(sourcesOf("paste", fmt.Sprintf("%s /kafka/*\n%d\t/kafka/orders-0\n1\t/kafka/meta.properties\n%d\t/kafka/dump\n", command, 40*perGiB, 30*perGiB)), nil)
		require.NoError(t, err)
		other := o.Cluster.Brokers[0].LogDirs[0].Other
		require.Len(t, other, 1, command)
		assert.Equal(t, 30*units.GiB, other[0].Bytes, command)
	}
	for options, omits := range map[string]bool{"-sh": false, "-sh --time": false, "-sh -t 10G": true, "-sh --threshold=1G": true} {
		o, err := scan(sourcesOf("paste", linux+"$ du "+options+" /kafka/*\n"+du("/kafka/", 20, 20)), nil)
		require.NoError(t, err)
		assert.Equal(t, omits, slices.ContainsFunc(o.Inventory.Warnings, func(n inventory.Notice) bool { return n.Kind == kafkaconf.SomeReplicas }), options)
	}
}

func TestWhatStaysAnError(t *testing.T) {
	t.Parallel()
	const scanned = `{"format":"partsize-snapshot/1","bootstrap_server":"a:1","topics":[],"brokers":[` +
		`{"id":1,"state":"running","log_dirs":[{"path":"/data"}]},{"id":2,"state":"running","log_dirs":[{"path":"/data"}]}]}`
	for want, files := range map[string][]string{
		"df: the broker of this df output is unknown":    {"scan.json", scanned, "df", df(50)},
		"paste: the broker of this df output is unknown": {"scan.json", scanned, "paste", df(50) + logDirs(1, 1)},
		"line 1: the JSON is truncated":                  {"df", df(50), "cut", logDirs(1)[:60]},
		"hello: unknown format":                          {"df", df(50), "hello", "Hello"},
		"dates: no output of df":                         {"df", df(50), "dates", "$ date\nMonday\n$ date\nTuesday\n"},
		"topics.yaml: ":                                  {"df", df(50), "topics.yaml", "kind: KafkaTopic\nspec: [\n"},
		"du: the file lists more than 500":               {"du", strings.Repeat("4\t/data/orders-0\n", 500_001)},
	} {
		o, err := scan(sourcesOf(files...), nil)
		assert.ErrorContains(t, err, want)
		assert.NotEmpty(t, o.Outputs, want)
	}
}

func TestTheChoiceOfABrokerSurvivesEdits(t *testing.T) {
	t.Parallel()
	text := "$ ssh x df\n" + df(91) + logDirs(90, 90)
	o, err := scan(sourcesOf("", text), nil)
	require.NoError(t, err)
	require.Equal(t, []int32{1, 2}, o.Outputs[0].Candidates)

	sources, chosen := sourcesOf("", "Hello!\n$ ssh y df\n"+df(95)+text), map[string]int32{o.Outputs[0].Key: 2}
	o, err = scan(sources, chosen)
	require.NoError(t, err)
	assert.Equal(t, "1 /data 90, 2 /data 90/91, ?[1] /data 0/95", outcome(o))
	assert.Contains(t, o.Outputs[2].Candidates, int32(2), "the choice can be changed")

	saved, err := observe.Split(sources, chosen).Extracts(inventory.Options{}, formats.ReadFiles)
	require.NoError(t, err)
	again, err := scan(saved, nil)
	require.NoError(t, err)
	assert.Equal(t, outcome(o), outcome(again))
}

// The files are from a plan of 0.9.0. A new paste would correct the size of the disk, and drop the guess of its broker.
func TestOlderExtractsKeepTheirFigures(t *testing.T) {
	t.Parallel()
	const listing = "partsize-listing/1\nssh kafka1 echo\ndf\n/dev/sdb 1.2T 611G 526G 54% /data\n"
	o, err := scan(sourcesOf("Pasted text 1", logDirs(100, 600), "Pasted text 1", listing), nil)
	require.NoError(t, err)
	assert.Equal(t, "1 /data 100, 2? /data 600/702", outcome(o))

	const sizes = "partsize-settings/1\n" + `{"format":"du","sizes":[{"dir":"/data","topic":"orders","partition":0,"bytes":32212254720,"line":8}]}` + "\n"
	onHost := func(host string, used int) string {
		return "partsize-listing/1\nssh " + host + " echo\ndf /data\n" + row("/data", used)
	}
	o, err = scan(sourcesOf("p (on a)", sizes, "p (on a)", onHost("a", 91), "p (on a) (from line 9)", onHost("a", 31), "p (on b)", onHost("b", 40)), nil)
	require.NoError(t, err)
	assert.Equal(t, "? /data 0/40, ? /data 30/31, earlier 91", outcome(o))
}

func TestALaterOutputEndsALackOfInodes(t *testing.T) {
	t.Parallel()
	const header = "df -i\nFilesystem Inodes IUsed IFree IUse% Mounted on\n"
	const exhausted, free = header + "/dev/sdb 100 100 0 100% /data\n", header + "/dev/sdb 100 10 90 10% /data\n"
	for text, lacksInodes := range map[string]bool{
		"k@a:~$ " + exhausted + "k@a:~$ " + free: false,
		"k@a:~$ " + free + "k@a:~$ " + exhausted: true,
		"k@a:~$ " + exhausted + "k@b:~$ " + free: true,
		"$ " + exhausted + "$ " + free:           true,
	} {
		o, err := scan(sourcesOf("paste", "k@a:~$ df\n"+df(40)+text), nil)
		require.NoError(t, err)
		assert.Equal(t, lacksInodes, hasWarning(o, kafkaconf.NoInodes), text)
	}
}

func hasWarning(o observe.Observation, kind kafkaconf.Kind) bool {
	return slices.ContainsFunc(o.Inventory.Warnings, func(n inventory.Notice) bool { return n.Kind == kind })
}

func TestAPartialListingKeepsItsSize(t *testing.T) {
	t.Parallel()
	file := func(size int, name string) string {
		return fmt.Sprintf("-rw-r--r-- 1 k k %d 2026-03-01 01:10:00.000000000 +0000 %s\n", int64(size)<<30, name)
	}
	const segment = "00000000000000000000.log"
	first := "$ ls -l /data/a-0\ntotal 3145728\n" + file(3, segment) + file(0, "leader-epoch-checkpoint")
	shortened := "$ ls -l /data/orders-0 | head -2\ntotal 94371840\n" + file(1, segment)
	for text, want := range map[string]string{
		first + "$ ls -l /data/orders-0/*.log\n" + file(90, "/data/orders-0/"+segment): "? /data 93",
		first + shortened:       "? /data 93",
		logDirs(5) + shortened:  "1 /data 90",
		logDirs(89) + shortened: "1 /data 89",
	} {
		o, err := scan(sourcesOf("paste", text), nil)
		require.NoError(t, err)
		assert.Equal(t, want, outcome(o), text)
	}
}

func TestWhetherDuOmitsPartitions(t *testing.T) {
	t.Parallel()
	for arguments, omits := range map[string]bool{
		"/data/orders*": true, "/data/orders-*/": true, "/data/orders-{0,1}": true, "/data/orders-[01]": true, "/data/{orders-0,orders-1}": true,
		"/data/orders-0 /data/orders-1 | sort -h": true,
		"/data*/*": false, "/data/*-*": false, "/data/*-[0-9]*": false, "/data-{1,2}/*": false, "/data-1/* | sort -h": false,
		"/data/*\ndu: cannot read directory '/data/orders-2': Permission denied":                                  true,
		"/data/*\ndu: cannot read directory '/data/lost+found': Permission denied":                                false,
		"/data/*\ndu: cannot access '/data/orders-0/00000000000000000000.log.deleted': No such file or directory": false,
	} {
		o, err := scan(sourcesOf("paste", df(45)+"$ du -sh "+arguments+"\n"+du("/data/", 20, 20)), nil)
		require.NoError(t, err)
		assert.Equal(t, omits, hasWarning(o, kafkaconf.SomeReplicas), arguments)
	}
}

func TestDfKeepsTheSizesOfMetrics(t *testing.T) {
	t.Parallel()
	const metric = `kafka_log_log_size{topic="orders",partition="0"} 1073741824` + "\n"
	inv := observe.Split(sourcesOf("metrics", metric, "broker-1", df(45)), nil).Inventory(inventory.Options{}, formats.ReadFiles)
	require.NoError(t, inv.Err())
	require.Len(t, inv.Sizes, 1)
	assert.EqualValues(t, units.GiB, inv.Sizes[0].Bytes)
}

func TestDfHidesNoLevelThatKafkaReports(t *testing.T) {
	t.Parallel()
	reported := strings.Replace(logDirs(40), `"partitions"`, fmt.Sprintf(`"totalBytes":%d,"usableBytes":%d,"partitions"`, int64(100)<<30, int64(2)<<30), 1)
	const root = "/dev/sda 200G 60G 140G 30% /\n"
	for volumes, want := range map[string]string{
		row("/data", 44):                             "1 /data 40/44, earlier 98",
		row("/data", 97):                             "1 /data 40/97",
		root + row("/mnt/a", 97):                     "1 /data 40/97",
		root + row("/mnt/a", 97) + row("/mnt/b", 50): "1 /data 40/98",
	} {
		o, err := scan(sourcesOf("dirs", reported, "broker-1", dfHeader+volumes), nil)
		require.NoError(t, err)
		assert.Equal(t, want, outcome(o), volumes)
	}
}

func TestTwoBrokersInOneListing(t *testing.T) {
	t.Parallel()
	listing := func(dir string, second int) (text string) {
		for i := range 2 {
			text += fmt.Sprintf("-rw-r--r-- 1 k k %d 2026-03-01 0%d:00:0%d.123456789 +0000 %020d.log\n", 1<<30, i, second, i)
		}
		return dir + "/orders-0:\n" + text + "\n"
	}
	_, err := scan(sourcesOf("paste", listing("/data/b1", 1)+listing("/data/b2", 2)), nil)
	require.ErrorContains(t, err, "both have recent segments")

	for want, text := range map[string]string{
		"? /data/b1 2":               listing("/data/b1", 1) + listing("/link", 1),
		"1 /data/b1 2, 2 /data/b2 2": "node.id=1\n" + listing("/data/b1", 1) + "node.id=2\n" + listing("/data/b2", 2),
		"? /data/b2 2":               "partsize-listing/1\n" + listing("/data/b1", 1) + listing("/data/b2", 2),
	} {
		o, err := scan(sourcesOf("paste", text), nil)
		require.NoError(t, err)
		assert.Equal(t, want, outcome(o))
	}
}

func TestAListingReplacesTheEntriesOfASnapshot(t *testing.T) {
	t.Parallel()
	const scanned = `{"format":"partsize-snapshot/1","bootstrap_server":"a:1","topics":[],"brokers":[` +
		`{"id":1,"state":"running","log_dirs":[{"path":"/data"}],"other_files":[{"name":"/backup/x.tar","kind":"other","bytes":5}]}]}`
	const backup = "\n/backup:\n-rw-r--r-- 1 k k 1073741824 2026-03-01 01:10:00.000000000 +0000 x.tar\n"
	o, err := scan(sourcesOf("scan.json", scanned, "ls", "node.id=1\n"+ls(1, 4)+backup), nil)
	require.NoError(t, err)
	other := o.Cluster.Brokers[0].Other
	require.Len(t, other, 1)
	assert.Equal(t, units.GiB, other[0].Bytes)
}

func TestDuOfAStoppedBrokerLeavesNoGap(t *testing.T) {
	t.Parallel()
	o, err := scan(sourcesOf("dirs", logDirs(30), "broker-2", df(96)+du("/data/", 30, 65)), nil)
	require.NoError(t, err)
	assert.NotContains(t, fmt.Sprint(o.Cluster.Gaps), "were not used")
}

func TestALaterIncompleteScriptShowsThatABrokerRuns(t *testing.T) {
	t.Parallel()
	const volumes = "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 104857600 41943040 62914560 40% /data\n"
	const start, settings = "# partsize-collect/1\n== k1\n", "# From /etc/server.properties\nnode.id=1\nlog.dirs=/data\n"
	const end = "# partsize-collect end\n"
	stopped := start + "# 2026-03-01 02:00:00 UTC\n# no Kafka process was found with the properties file\n" + volumes + "node.id=1\n" + ls(1, 40) + "\n" +
		settings + "# failed: kafka-topics: no running broker found\n" + end
	running := start + "# 2026-03-02 02:00:00 UTC\n" + volumes + "# failed: ls /data: Permission denied\n" + settings +
		"\nQuerying brokers for log directories information\nReceived log directory information from brokers 1\n" + logDirs(40) + end
	for isStopped, files := range map[bool][]string{true: {"old", stopped}, false: {"old", stopped, "new", running}} {
		o, err := scan(sourcesOf(files...), nil)
		require.NoError(t, err)
		require.Len(t, o.Collected, 1)
		assert.Equal(t, isStopped, o.Collected[0].NoProcess)
	}
}
