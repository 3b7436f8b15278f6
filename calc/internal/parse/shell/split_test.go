package shell

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	header  = "Filesystem Size Used Avail Use% Mounted on\n"
	dataRow = "/dev/sdb 100G 90G 10G 90% /data\n"
	df      = header + dataRow
	du      = "4.0K\t/data/meta.properties\n40G\t/data/orders-0\n"
	segment = "-rw-r--r-- 1 kafka kafka 100 Mar  9 01:10 00000000000000000000.log\n"
	logDirs = "Querying brokers for log directories information\n" + `{"version":1,"brokers":[{"broker":1,"logDirs":[]}]}` + "\n"
	topic   = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n"
	logged  = "[2026-03-01 10:00:00,001] ERROR Error while appending records\njava.io.IOException: No space left on device\n"
)

// summary has the lines, the kind and the label of each output.
func summary(text string) string {
	var all []string
	for _, o := range Split(text) {
		kind := o.Kind.String()
		switch {
		case o.Kind == Change:
			kind = "change"
		case o.Failed != Text:
			kind = "failed " + o.Failed.String()
		case o.Kind == Text:
			kind = "text"
		case o.Mixed:
			kind = "mixed " + kind
		}
		if o.Kind.IsOfHost() || o.Failed != Text {
			kind = strings.Join(strings.Fields(kind+" "+o.Label+" "+strings.TrimPrefix(o.Dir, "~")), " ")
		}
		all = append(all, fmt.Sprintf("%d-%d %s", o.First, o.Last, kind))
	}
	return strings.Join(all, ", ")
}

var sessions = map[string][2]string{
	"kinds without prompts": {df + du + logDirs + topic + logged + "/data/orders-0:\n" + segment,
		"1-2 df, 3-4 du, 5-6 kafka-log-dirs, 7-7 kafka-topics, 8-9 broker log, 10-11 ls"},
	"another command":           {"$ date\nTue Oct 13 14:10:02 UTC 2026\n$ df -h\n" + df, "1-2 text, 3-5 df"},
	"a header again":            {df + df, "1-2 df, 3-4 df"},
	"a mount again":             {df + dataRow, "1-2 df, 3-3 df"},
	"a shared volume":           {"$ df /data/a /data/b\n" + df + dataRow + dataRow, "1-4 df, 5-5 df"},
	"a pattern":                 {"$ df /data/*\n" + df + dataRow + dataRow, "1-5 df"},
	"a shared volume in a loop": {"$ for h in a b; do ssh $h df /x /y; done\n" + df + dataRow + df + dataRow, "1-4 df, 5-7 df"},
	"a filter in a loop":        {"$ for h in a b; do ssh $h df /x /y | tail -1; done\n" + dataRow + dataRow, "1-2 df, 3-3 df"},
	"a covered mount":           {df + "tmpfs 1G 0 1G 0% /run\ntmpfs 2G 0 2G 0% /run\n", "1-4 df"},
	"a wrapped device":          {header + "/dev/mapper/long\n 100G 90G 10G 90% /data\n", "1-3 df"},
	"a damaged row":             {df + "/dev/sdc 100G 99G 99%\n/dev/sdd 100G 9G 91G 9% /other\n", "1-4 df, 3-3 text"},
	"fences and prose":          {"Hello, this is what I see:\n\n```" + strings.TrimSpace(du) + "```\n\nWhat can we delete?", "1-1 text, 3-4 du, 6-6 text"},
	"omitted rows":              {du + "...\n1G\t/data/orders-9\n", "1-4 du"},
	"a remark":                  {topic + "Thanks in advance!\n", "1-1 kafka-topics, 2-2 text"},
	"a wrapped config":          {topic + "retention.ms=1\n", "1-2 kafka-topics"},
	"a count of lines":          {"$ ls | sort | uniq -c\n 12 orders-0\n", "1-2 text"},
	"a config file":             {"$ cat server.properties\nlog.dirs=/data\nnode.id=1\n$ df\n" + df, "1-3 text, 4-6 df"},

	"a loop":             {"$ for h in a b; do echo $h; ssh $h df; done\nalpha\n" + df + "beta\n" + df, "1-4 df alpha, 5-7 df beta"},
	"a typed loop":       {"$ for h in a b\n> do ssh $h 'du -s /data/*'\n> done\n" + du, "1-5 mixed du"},
	"two hosts":          {"$ ssh k1 du -s /data/*; ssh k2 du -s /data/*\n" + du, "1-3 mixed du k1"},
	"two lists":          {du + "\n" + du, "1-2 du, 4-5 du"},
	"one list":           {du + du, "1-4 mixed du"},
	"headings":           {"kafka1:\n" + du + "Broker 2\n" + du, "1-3 du kafka1, 4-6 du Broker-2"},
	"prefixes":           {"$ pdsh -w a,b df\na: " + header + "b: " + header + "b: " + dataRow + "a: " + dataRow, "1-5 df a, 3-4 df b"},
	"a prefixed command": {"k1: " + dataRow + "k1: df -h\nthanks\n", "1-1 df k1, 2-3 text"},
	"no answer": {"$ ansible all -a df\nk1 | CHANGED | rc=0 >>\n" + df + "k2 | UNREACHABLE! => {\n}\nk3 | UNREACHABLE! => {\n}\n",
		"1-4 df k1, 5-6 failed df k2, 7-8 failed df k3"},
	"words":     {"$ ansible all -a df\nb | FAILED | rc=1 >>\nc | FAILED | rc=1 >>\n-- pod 0 --\n" + df, "1-2 failed df b, 3-3 failed df c, 4-6 df pod-0"},
	"no rows":   {"$ for h in k1 k2; do echo == $h; ssh $h df; done\n== k1\n== k2\n" + df, "1-2 failed df k1, 3-5 df k2"},
	"a warning": {"$ ssh k1 df\nCould not chdir to home directory\n" + df, "1-2 text, 3-4 df k1"},
	"a login":   {"me@home:~$ ssh 10.0.0.1\n[root@localhost ~]# df\n" + df + "[root@localhost ~]# exit\nme@home:~$ ssh 10.0.0.2\n[root@localhost ~]# df\n" + df, "2-4 df 10.0.0.1, 7-9 df 10.0.0.2"},

	"cd":               {"$ cd /data\n$ cd kafka\n$ du -sh *\n40G\torders-0\n", "3-4 du /data/kafka"},
	"a quoted cd":      {"$ cd /a\n$ cd \"/b\"\n$ du -sh *\n40G\torders-0\n", "3-4 du /b"},
	"subshells":        {"$ cd /a\n$ (cd /b; cd /c)\n$ sh -c 'cd /d; cd /e'\n$ du -sh *\n40G\torders-0\n", "4-5 du /a"},
	"a remote cd":      {"$ ssh k1 'cd /data && du -sh *'\n40G\torders-0\n$ du -sh *\n40G\torders-0\n", "1-2 du k1 /data, 3-4 du"},
	"two in a line":    {"$ cd /a; du -s *; cd /b; du -s *\n1\tx-0\n2\ty-0\n3\tx-1\n", "1-3 du /a, 4-4 du /b"},
	"a config":         {"$ kafka-configs.sh --alter \\\n  --add-config retention.ms=-1\nCompleted updating config.\n", "1-3 change"},
	"after a search":   {"$ grep a topics | xargs -n1 kafka-configs.sh --alter --add-config retention.ms=-1 --topic\n", "1-1 change"},
	"a removed config": {"$ kafka-configs.sh --alter --delete-config=retention.bytes\n", "1-1 change"},
	"more partitions":  {"$ kafka-topics.sh --partitions 12 --alter\n", "1-1 change"},
	"a search":         {"$ kafka-topics.sh --describe | grep retention.ms=\n" + topic, "1-2 kafka-topics"},
	"names of topics":  {"$ kafka-topics.sh --list\nerror\nfailed-orders\n$ ls x\nls: cannot access 'x'\n", "1-3 text, 4-5 text"},
	"changed output":   {"$ df --output=pcent /data\n96%\n", "1-2 failed df"},
}

func TestSplit(t *testing.T) {
	for name, c := range sessions {
		assert.Equal(t, c[1], summary(c[0]), name)
	}
}

func TestLabels(t *testing.T) {
	for command, want := range map[string]string{
		"ops@k1:~$ sudo df":                                  "k1",
		"[ops@k1.example.com data]# df":                      "k1",
		"(venv) me@k1 ~ % df":                                "k1",
		"I have no name!@k1:/$ df":                           "k1",
		"bash-4.4$ df":                                       "",
		"me@jump:~$ ssh -i key.pem -J gate ops@k1 df":        "k1",
		"me@jump:~$ ssh -t k1 sudo df":                       "k1",
		"me@jump:~$ ssh $h df":                               "",
		`$ ssh gate "ssh k1 df"`:                             "k1",
		"$ kubectl -n kafka exec -it pod/k1 -c kafka -- df":  "k1",
		"docker compose exec -T k1 sh -c 'df -h'":            "k1",
		"➜  ~ gcloud compute ssh --zone z1 k1 --command=df":  "k1",
		"$ kubectl exec --token secret1 k1 -- df":            "k1",
		"$ kubectl exec --token=secret1 k1 -- df":            "k1",
		"$ sshpass -p secret1 ssh k1 df":                     "k1",
		"$ TOKEN=secret1 remote --key secret2 -p secret3 df": "",
		"$ remote -t secret1 df":                             "",
		"me@a-long-name-of-a-jump-host:~$ kubectl --namespace kafka exec --token secret\nSECRET1 k1 -- df": "k1",
		`$ ssh -o "ProxyCommand gate secret1" k1 df`:                                                       "k1",
	} {
		outputs := Split(command + "\n" + df)
		require.Len(t, outputs, 1, command)
		assert.Equal(t, want, outputs[0].Label, command)
		assert.NotContains(t, outputs[0].Program, "secret", command)
	}
}

func TestHeadingsTellHostsApart(t *testing.T) {
	for headings, isSame := range map[[2]string]bool{
		{"dc1 broker 1", "dc1 broker 2"}:             false,
		{"k1.dc1.example.com", "k1.dc2.example.com"}: false,
		{"k1 before", "k1 after"}:                    true,
	} {
		outputs := Split("== " + headings[0] + "\n$ df\n" + df + "== " + headings[1] + "\n$ df\n" + df)
		require.Len(t, outputs, 2)
		assert.Equal(t, isSame, outputs[0].Place == outputs[1].Place, headings)
	}
}

func TestAnInterruptedListIsIncomplete(t *testing.T) {
	for _, rows := range []string{du, segment} {
		for _, end := range []string{"^C", "Killed", "Connection to k1 closed by remote host."} {
			outputs := Split(rows + end + "\n")
			require.Len(t, outputs, 1, end)
			assert.True(t, IsEllipsis(outputs[0].Rows[len(outputs[0].Rows)-1].Text), end)
		}
		assert.Len(t, Split(rows+"Connection to k1 closed.\n"), 2)
	}
}

func TestDuRowKeepsAUnitAfterASpace(t *testing.T) {
	for row, want := range map[string]string{"60 GB\t/data/x": "60GB", "1.5 G 2026-03-01 10:00 /data/x": "1.5G", "60\t2026-03-01 10:00\t/data/x": "60"} {
		size, name, _ := DuRow(row)
		assert.Equal(t, []string{want, "/data/x"}, []string{size, name})
	}
}

// No line is in two outputs, and none that shows a volume is lost.
func FuzzSplit(f *testing.F) {
	for _, c := range sessions {
		f.Add(c[0])
	}
	f.Fuzz(func(t *testing.T, text string) {
		lines, taken := strings.Split(text, "\n"), map[int]bool{}
		for _, o := range Split(text) {
			require.True(t, 1 <= o.First && o.First <= o.Last && o.Last <= len(lines), "lines %d to %d", o.First, o.Last)
			for _, r := range o.Rows {
				require.False(t, taken[r.Number], "line %d", r.Number)
				require.True(t, o.First <= r.Number && r.Number <= o.Last, "line %d", r.Number)
				taken[r.Number] = true
			}
		}
		for i, line := range lines {
			require.True(t, taken[i+1] || line+"\n" != dataRow, "line %d", i+1)
		}
	})
}

// BenchmarkSplit shows that the speed does not depend on the length of the text.
func BenchmarkSplit(b *testing.B) {
	for name, unit := range map[string]string{
		"du": "4G\t/data/orders-%d\n", "hosts": "root@k%d:~# df\n" + df, "prefixes": "k%d: " + dataRow, "headings": "== k%d ==\n" + du,
		"text": "a remark number %d\n", "commands": "$ cd a%d \\\n", "shells": "$ ssh k%d\n$ cd a\n",
	} {
		for _, count := range []int{10_000, 100_000} {
			var text strings.Builder
			for i := range count {
				fmt.Fprintf(&text, unit, i)
			}
			b.Run(fmt.Sprint(name, "/", count), func(b *testing.B) {
				b.SetBytes(int64(text.Len()))
				for b.Loop() {
					Split(text.String())
				}
			})
		}
	}
}
