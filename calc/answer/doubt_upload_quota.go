package answer

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/sizing"
)

// mayHaveUploadQuota reports false if the input certainly has none, which saves a merge.
func (s *Scenario) mayHaveUploadQuota() bool {
	return len(s.in.Input.Files) > 0 || s.in.Input.HasRows || s.in.Given(upload.QuotaKey) != nil
}

// uploadsOf returns the verdict on brokers that lead more tiered throughput than they may upload, or nil. fixBrokers may be nil.
func (s *Scenario) uploadsOf(d *cluster.Description, fixBrokers func(*usage.Cluster)) *fit.Uploads {
	if d == nil {
		return nil
	}
	brokers := cluster.BrokersOf(d)
	if fixBrokers != nil {
		fixBrokers(&brokers)
	}
	return fit.UploadsOf(d, brokers, s.in.Goals.OfDisks().Survive)
}

func (a *Answer) addUploads(uploads *fit.Uploads) {
	if uploads.Fails() {
		a.Status, a.overQuota = Fails, true
	}
	if uploads != nil {
		a.amend(uploads.AddTo)
	}
}

// solvedCluster returns the solution of a [Size] question in normal operation, or nil if it is not a valid cluster.
func solvedCluster(s *scenario.Scenario, r *sizing.Result) *cluster.Description {
	var in scenario.Request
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
