package answer

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhoJudgesADiff(t *testing.T) {
	const ok, tight, unknown, fails = StatusOK, StatusTight, StatusUnknown, StatusFails
	raising := diffVerdicts{raises: true, doubtsDecide: true, hasDisks: true}
	elsewhere := diffVerdicts{raises: true, doubtsDecide: true, hasDisks: true, exceedsOtherDisk: true}
	refused := diffVerdicts{raises: true, doubtsDecide: true, hasDisks: true, isRefused: true}
	growing := diffVerdicts{risesAnyway: true, hasDisks: true}
	both := diffVerdicts{raises: true, doubtsDecide: true, risesAnyway: true, hasDisks: true}
	harmless := diffVerdicts{hasDisks: true}
	used := diffVerdicts{hasDisks: true, hasUsedSpace: true}
	for _, c := range []struct {
		name                      string
		verdicts                  diffVerdicts
		ofFiles, ofCluster        string
		clusterLeads, keepsStatus bool
	}{
		{"a rise that only the cluster doubts", raising, ok, unknown, true, false},
		{"a rise that fits", raising, ok, ok, false, false},
		{"the cluster has more fixes", raising, tight, tight, true, false},
		{"the replicas that stay are worse", raising, fails, tight, false, false},
		{"the same gap on both", raising, unknown, unknown, false, false},
		{"the cluster would hide the changed disk", elsewhere, tight, tight, false, false},
		{"a failure outweighs that disk", elsewhere, tight, fails, true, false},
		{"the tool's refusal comes first", refused, fails, fails, false, false},
		{"today's growth fills a disk", growing, ok, fails, true, true},
		{"today's growth fits", growing, ok, ok, true, false},
		{"the change hastens that growth", both, ok, fails, true, false},
		{"a failure that the change does not cause", harmless, ok, fails, false, false},
		{"a doubt that the change does not touch", harmless, ok, unknown, false, false},
		{"the freed space is open", used, ok, unknown, true, false},
	} {
		v := c.verdicts
		v.ofFiles, v.ofCluster = c.ofFiles, c.ofCluster
		assert.Equal(t, c.clusterLeads, v.clusterLeads(), c.name)
		assert.Equal(t, c.keepsStatus, v.isWorseAnyway(), c.name)
	}
}
