package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// Uploads is a broker whose partitions exceed its upload quota together, which no simulation shows.
type Uploads struct {
	cluster.Backlog
	status string
}

// UploadsOf returns the verdict on the uploads of some brokers, or nil if the simulated figures hold.
func UploadsOf(d *cluster.Description, on usage.Cluster, survive usage.Failure) *Uploads {
	b := cluster.UploadBacklog(d, on, survive)
	if b == nil || !b.Shared {
		return nil
	}
	u := &Uploads{Backlog: *b, status: brief.Tight}
	switch {
	case on.Disk() == 0 && d.BrokersAssumed(): // neither the user nor the answer has that number of brokers
		u.Lasting, u.status = false, brief.OK
	case cluster.MovesReplicas(d): // later, other brokers may lead the partitions
		u.Lasting = false
	case u.Lasting && (d.Horizon == 0 || cluster.HorizonAssumed(d)): // otherwise the disks may last for the time that was asked about
		u.status = brief.Fails
	}
	return u
}

// Fails reports whether the disks fill up, whatever their size. u may be nil.
func (u *Uploads) Fails() bool { return u != nil && u.status == brief.Fails }

// AddTo adds the verdict, its cause and the fix to a draft. u may be nil.
func (u *Uploads) AddTo(d *brief.Draft) {
	if u == nil {
		return
	}
	if u.Lasting && d.Transition != nil {
		d.Transition.Settles = false
	}
	fact := explain.OverQuota{Led: u.Rate, Allowed: u.Allowed(), Lasting: u.Lasting}
	quota := d.Units.SettingUp(outcome.Times(units.Bytes(u.Busiest), 2)) // with room to catch up after an outage
	entry := brief.Entry{
		Rank: brief.Risk, Status: u.status, Says: fact,
		Fixes: []brief.Fix{{Settings: conf.Edits{conf.RemoteLogManagerCopyMaxBytesPerSecond.ToText(quota)}, Effect: explain.UploadsKeepUp}},
	}
	switch {
	case u.status == brief.OK:
		entry.Clause, entry.Fixes = explain.MayFallBehind{}, nil
		entry.Wants = []brief.Step{{Type: "brokers=N", For: "to check the upload quota"}}
	case !u.Lasting:
		entry.Clause = explain.MayFallBehind{}
	case d.Brief().Status == brief.Fails: // that failure leads, but none of its fixes is enough
		entry.Refutes = brief.ItsFixes
	default:
		entry.Rank, entry.Says = brief.Failure, nil
		entry.Unconditional = u.Fails()
		entry.Headline, entry.Holds = brief.Finding{Fact: fact}, brief.Finding{Fact: fact}
		entry.Causes = []brief.Part{explain.SharedQuota{}}
		entry.Refutes = brief.ItsCause | brief.ItsFixes | brief.ItsFigures
		d.Extra = ""
	}
	d.Add(entry)
}

// slowsUploads reports whether a change of a topic's segments leaves a broker behind with its uploads. Kafka lets one segment through
// whatever the quota, so smaller segments can do that.
func (d Disks) slowsUploads(name string, in core.Input, change conf.Edits) bool {
	rolls := func(p conf.Edit) bool { return p.SetsUnnamed(conf.SegmentBytes, conf.SegmentMs) }
	if !in.IsSetByName(upload.QuotaKey) || !slices.ContainsFunc(change, rolls) {
		return false
	}
	if len(d.Scenario.Input.Topics)+len(d.Scenario.Input.Files) > 0 {
		change = ofTopic(name, change)
	}
	changed, err := d.Scenario.With(nil, change).Cluster()
	return err == nil && cluster.UploadBacklog(changed.Description, d.Cluster, d.Goals.OfDisks().Survive) != nil
}
