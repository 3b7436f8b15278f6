package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

// A saved plan is shared and committed, so it may contain only what was read from a file. Each row puts a password into a place
// that one condition keeps out of the plan.
func TestGuardsOfASavedPlan(t *testing.T) {
	t.Parallel()
	const (
		secret  = "hunter2"
		logDirs = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[` +
			`{"partition":"orders-0","size":4096,"offsetLag":0,"isFuture":false}]}]}]}` + "\n"
		description = `{"format":"partsize-cluster/1","brokers":[{"count":3,"size":"1TB"}],"topics":[{"name":"orders","produce":"1MB/s"}]}` + "\n"
		listing     = "/data/orders-0:\ntotal 4\n-rw-r--r-- 1 kafka kafka 4096 2026-01-05 10:00:00.000000000 +0000 00000000000000000000.log\n"
		df          = "Filesystem Size Used Avail Use% Mounted on\n/dev/sdb 100G 40G 60G 40% /data\n"
	)
	for name, c := range map[string]struct{ text, kept string }{
		"command above kafka-log-dirs":          {"$ PASSWORD=" + secret + " kafka-log-dirs.sh --describe\n" + logDirs, "4096"},
		"command below kafka-log-dirs":          {logDirs + "$ export PASSWORD=" + secret + "\n", "4096"},
		"command that names logDirs":            {"$ PASSWORD=" + secret + ` kafka-log-dirs.sh --describe | grep "logDirs"` + "\n" + logDirs, "4096"},
		"command that ends like the JSON":       {"$ PASSWORD=" + secret + ` kafka-log-dirs.sh --describe | grep "logDirs" ${FLAGS}` + "\n" + logDirs, "4096"},
		"command on the line of the JSON":       {logDirs[:len(logDirs)-1] + "$ export PASSWORD=" + secret + "\n", "4096"},
		"other JSON beside kafka-log-dirs":      {logDirs + `{"password":"` + secret + `"}` + "\n", "4096"},
		"text before a remark of the tool":      {secret + " Querying brokers for log directories information\n" + logDirs, "4096"},
		"text after a remark of the tool":       {"Querying brokers for log directories information " + secret + "\n" + logDirs, "4096"},
		"other format that mentions logDirs":    {`{"logDirs":"` + secret + `","Configs":{"retention.ms":"86400000"},"TopicName":"orders"}` + "\n", ""},
		"comment above a description":           {"# password: " + secret + "\n" + description, "orders"},
		"slashes above a description":           {"// password: " + secret + "\n" + description, "orders"},
		"unread key of a config file":           {"log.retention.hours=72\nssl.key.password=" + secret + "\n", "72"},
		"comment in a config file":              {"# password: " + secret + "\nlog.retention.hours=72\n", "72"},
		"command above ls":                      {"$ sshpass -p " + secret + " ssh kafka-1 ls -lR --full-time /data\n" + listing, "00000000000000000000.log"},
		"command above df":                      {"$ sshpass -p " + secret + " ssh kafka-1 df -h\n" + df + listing, "/data"},
		"config lines beside a listing":         {listing + "node.id=1\nssl.key.password=" + secret + "\n", "00000000000000000000.log"},
		"file in no format that Partsize reads": {"password " + secret + "\n", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files, err := answer.Load(answer.Input{Files: []inventory.Source{{Name: "broker-1.txt", Data: []byte(c.text)}}}).Extracts()
			saved := ""
			for _, f := range files {
				saved += string(f.Data)
			}
			assert.NotContains(t, saved, secret)
			if c.kept != "" { // the other files may be refused
				require.NoError(t, err)
				assert.Contains(t, saved, c.kept)
			}
		})
	}
}

// A file is saved whole or not at all, because a plan without it would have another answer.
func TestGuardsOfASavedPlanRefuseAPartlyReadFile(t *testing.T) {
	t.Parallel()
	file := inventory.Source{Name: "server.properties", Data: []byte("log.retention.hours=72\nssl.key.password=hunter2\n")}
	partly := func(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
		options.Extracts = false
		return inventory.Read(sources, options)
	}
	files, err := answer.Load(answer.Input{Files: []inventory.Source{file}, Read: partly}).Extracts()
	assert.ErrorContains(t, err, file.Name)
	assert.Empty(t, files)
}

// Only the output of kafka-log-dirs.sh is kept as it is. A manifest on one line may look like it.
func TestGuardsOfASavedPlanKeepNoOtherJSON(t *testing.T) {
	t.Parallel()
	file := inventory.Source{Name: "kafka.json", Data: []byte(`{"logDirs":["/data"],"password":"hunter2"}` + "\n")}
	asConfigs := func(_ []inventory.Source, options inventory.Options) *inventory.Inventory {
		return inventory.Read([]inventory.Source{{Name: file.Name, Data: []byte("log.retention.hours=72\n")}}, options)
	}
	files, err := answer.Load(answer.Input{Files: []inventory.Source{file}, Read: asConfigs}).Extracts()
	require.NoError(t, err)
	require.Len(t, files, 1)
	assert.Contains(t, string(files[0].Data), "72")
	assert.NotContains(t, string(files[0].Data), "hunter2")
}
