package answer

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
)

// formerBrokers is the number of brokers that release 0.3.0 assumed for a link without any. Later releases assume the
// replication factor, and write the same link.
const formerBrokers = 3

// assumesFewerBrokers reports whether a cluster is that of a plan, as of any link, and has fewer than [formerBrokers] that nobody specified.
func (j *job) assumesFewerBrokers(c *scenario.Cluster) bool {
	return j.in.Document != nil && len(j.in.Files) == 0 && j.in.HasBrokerDisks() && c.BrokersAssumed() && len(c.Brokers) < formerBrokers
}

// withFormerBrokers adds the verdict for [formerBrokers] to a draft, if it differs.
func (j *job) withFormerBrokers(q Cluster, d brief.Draft) brief.Draft {
	status := d.Brief().Status
	if status != brief.Fails && status != brief.Tight {
		return d // more brokers do not make it worse
	}
	former, err := j.again(q, changing(core.Pair{Key: "brokers", Value: strconv.Itoa(formerBrokers)})).ask()
	if err != nil || former.Fullest == nil {
		return d
	}
	disk := former.Fullest
	if d.Limit.Status(disk.Peak, disk.Size) != status {
		d.Add(brief.Entry{Rank: brief.Doubt, Clause: brief.FitsWithBrokers{Brokers: formerBrokers, Peak: disk.Peak, Size: disk.Size}})
	}
	return d
}

// FitsInLink reports whether [Scenario.Link] keeps the brokers and the steps. A link has only equal brokers.
func (s *Scenario) FitsInLink() bool {
	c, err := s.in.Cluster()
	if err != nil {
		return true // the link has the invalid values
	}
	for _, b := range c.Brokers {
		first := c.Brokers[0].Dirs
		if b.Cordoned != nil || len(b.Dirs) != len(first) || slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Size != first[0].Size }) {
			return false
		}
	}
	return len(c.Changes) == 0
}
