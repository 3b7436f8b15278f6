package answer

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
)

// checkUploadQuota adds the verdict on brokers that lead more tiered throughput than they may upload. A [Diff] does that itself.
func (j *job) checkUploadQuota(q Question, a *Answer) { a.addUploads(j.uploads(q, a)) }

// uploads returns that verdict, or nil.
func (j *job) uploads(q Question, a *Answer) *fit.Uploads {
	s := j.in
	if compare, ok := q.(Compare); ok {
		s = compare.With.in
	}
	d := a.withUploadQuota(s, q)
	if d == nil {
		return nil
	}
	brokers := cluster.BrokersOf(d)
	if r := a.service; r != nil && r.Usage != nil && r.Usage.Brokers > 0 && len(brokers.Brokers) > 0 { // the service may assume another number
		brokers = brokers.Resized(int(min(r.Usage.Brokers, usage.MaxDirs)))
	}
	if _, solves := q.(Size); solves && s.Given("seed") == nil {
		brokers.Seed, brokers.Seeds = 1, 0 // the solution has the placement with the fullest disk, whose leaders may be well spread
	}
	return fit.UploadsOf(d, brokers, s.Goals.OfDisks().Survive)
}

func (a *Answer) addUploads(uploads *fit.Uploads) {
	if uploads.Fails() {
		a.Status, a.overQuota = Fails, true
	}
	if draft := a.draft; uploads != nil {
		a.draft = func() brief.Draft {
			d := draft()
			uploads.AddTo(&d)
			return d
		}
	}
}

// withUploadQuota returns the topics and brokers that an answer is about. It may return nil if they have no upload quota.
func (a *Answer) withUploadQuota(s *scenario.Scenario, q Question) *cluster.Description {
	if len(s.Files) == 0 && s.Document == nil && s.Given(upload.QuotaKey) == nil {
		return nil
	}
	switch q := q.(type) {
	case Cluster:
		return a.disks.Description()
	case Partition, Compare:
		return s.Described(scenario.Plan{OneTopic: true})
	case Service:
		if q.ID == "all" {
			return s.Described(scenario.Plan{})
		}
		return s.Described(scenario.Plan{Service: q.ID})
	case Size:
		if r, solved := a.Detail.(*sizing.Result); solved && strings.Contains(r.Description, upload.QuotaKey) {
			return solvedCluster(s, r)
		}
	}
	return nil
}

// solvedCluster returns the solution of a [Size] question in normal operation, or nil if it is not a valid cluster.
func solvedCluster(s *scenario.Scenario, r *sizing.Result) *cluster.Description {
	var in scenario.Input
	in.Files = []cluster.File{{Name: "solution.json", Data: []byte(r.Description)}}
	c, err := scenario.Load(in).Cluster()
	if err != nil {
		return nil
	}
	d := *c.Description
	d.Changes = cluster.TopicSteps(&d) // without the failure that it must survive
	if s.Given("horizon") == nil {
		d.Horizon = 0
	}
	return &d
}
