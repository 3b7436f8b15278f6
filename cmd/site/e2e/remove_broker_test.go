package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fiveBrokers returns the listings of five brokers, with ten partitions of two replicas.
func fiveBrokers() string {
	topics, logs := "Topic: orders\tPartitionCount: 10\tReplicationFactor: 2\tConfigs: retention.ms=259200000\n", map[int][]string{}
	for n := range 10 {
		leader, follower := n%5+1, (n+1)%5+1
		topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %[2]d\tReplicas: %[2]d,%[3]d\tIsr: %[2]d,%[3]d\n", n, leader, follower)
		for _, id := range []int{leader, follower} {
			logs[id] = append(logs[id], fmt.Sprintf(`{"partition":"orders-%d","size":100000000000,"offsetLag":0,"isFuture":false}`, n))
		}
	}
	var brokers []string
	for id := 1; id <= 5; id++ {
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, id, strings.Join(logs[id], ",")))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n" + topics
}

func TestTheSecondOfFiveBrokersIsRetired(t *testing.T) {
	detail(t)
	const choice, download = "#removed-broker-0", `[aria-label="Download: moves.json"]`
	axe, p := axeSource(t), visit(t, "#v=1&view=running&files=none")
	p.run(recordExports)
	p.pasteAt("body", fiveBrokers())
	p.waitFor("#sentence + .ask input")
	p.pressOn("#sentence + .ask input", "1TB")
	p.waitIdle()
	p.click("#plan-from-cluster")
	p.waitFor(field("today.brokers"))
	p.typeAll("brokers=4")
	p.waitText(".plan", "removes broker 5")
	p.waitFor("#plan-has-racks")
	p.choose(choice, "Broker 2")
	p.waitText(".plan", "removes broker 2")
	p.assertAccessible(axe, "dark", 390)

	saved := p.export("#plan-save")
	p.typeAll("brokers=3")
	p.waitText(".plan", "removes brokers 4 and 5")
	p.click("#plan-open")
	p.chooseFile("plan.json", saved)
	p.click("#discard-edits")
	p.waitText(".plan", "removes broker 2")
	p.waitValue(choice, "2")

	p.waitText("#sentence", "if the brokers have no racks")
	p.waitFor("#plan-has-racks")
	p.click(`#plan-has-racks [data-value="1"]`)
	p.waitFor(`#plan-has-racks [data-value="1"][aria-pressed=true]`)
	p.waitIdle()
	assert.NotContains(t, p.text("#sentence"), "if the brokers have no racks")

	p.click(".acts [data-act=export-open]")
	p.waitFor(`#balancing a[href="docs/balance.html#remove-a-broker"]`)
	p.waitText("#balancing .way-out", "no replica is left on broker 2")
	assert.Regexp(t, `^To copy400.GB.*replicasTime of the moveabout 1.hour`, p.text("#balancing .figures"))

	cli, err := builtCLI()
	require.NoError(t, err)
	listings := filepath.Join(t.TempDir(), "listings.txt")
	require.NoError(t, os.WriteFile(listings, []byte(fiveBrokers()), 0o600))
	want, err := exec.Command(cli, "export", listings, "disk=1TB", "racks=1", "--with", "remove_broker=2", "--format", "reassignment").Output()
	require.NoError(t, err)
	assert.Equal(t, string(want), p.export(download))
}
