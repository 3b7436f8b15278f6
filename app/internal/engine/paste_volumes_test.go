package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestPastedDfFillsInToday(t *testing.T) {
	t.Parallel()
	df := func(host, lines string) string {
		return "ops@" + host + ":~$ df -h\nFilesystem Size Used Avail Use% Mounted on\n" + lines
	}
	const system, half, fuller = "/dev/sda1 30G 27G 3G 90% /\n", "/dev/sdb 1000G 500G 500G 50% /data\n", "/dev/sdb 1000G 750G 250G 75% /data\n"
	const twoMore = "/dev/sdc 1000G 600G 400G 60% /data2\n/dev/sdd 980G 490G 490G 50% /data3\n"
	for name, c := range map[string]struct{ text, typedBrokers, want string }{
		"the fullest of two":     {df("a", half) + df("b", fuller), "", "brokers=2&disk=1000GiB&disk.used=75%25"},
		"some of six":            {df("a", fuller) + df("b", half), "6", "brokers=6&disk=1000GiB&disk.used=75%25"},
		"a system disk":          {df("a", system+half), "", "disk=1000GiB&disk.used=50%25"},
		"only a system disk":     {df("a", system), "", "disk=30GiB&disk.used=90%25"},
		"several system volumes": {df("a", system+"/dev/sda2 20G 15G 5G 75% /var\n/dev/sda3 10G 7G 3G 70% /home\n"+half), "", "disk=1000GiB&disk.used=50%25"},
		"a large system disk":    {df("a", "/dev/sda1 1000G 100G 900G 10% /\n"+half), "", "disk=1000GiB&disk.used=50%25"},
		"three data disks":       {df("a", system+half+twoMore), "", "disk=1000GiB&disk.used=60%25&log.dirs=3"},
		"unequal hosts":          {df("a", half+twoMore) + df("b", twoMore), "", "brokers=2&disk=1000GiB&disk.used=60%25&log.dirs=2"},
	} {
		p := open(t, store.EmptyChangeLink())
		p.Plan.Enter(view.TodayField("brokers"), c.typedBrokers)
		p.Plan.AddTopics(nil, p.Plan.PastedFields(p.Plan.WithVolumes(p.readForPlan(c.text))))
		assert.ElementsMatch(t, link.Decode(c.want), p.Plan.Document.Baseline.Cluster, name)
	}
	p := open(t, "view=sizing")
	assert.Empty(t, p.Plan.WithVolumes(p.readForPlan(df("a", half))).Cluster, "a new cluster has no usage")
}
