package answer

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/diff"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/render"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file has the result of each question. Code that has asked a question reads it with a method such as [Answer.ofCluster]. A pass
// that serves all questions tests the type of [Answer.result].

// result is the part of an answer that only its question has. All its fields are set once the question is judged, unless they say otherwise.
type result interface{ isResult() }

// topicResult is the result of a [Partition], and each side of a [Compare].
type topicResult struct {
	log             *core.Answer // of one partition
	judged          *fit.Topic
	othersGrowUntil units.Millis // as in [scenario.Topic]
}

// compareResult is the result of a [Compare].
type compareResult struct {
	before, after topicResult
	kept          []string // see [scenario.Overlay]
	// isAboutAll reports that the question has selected the one topic that its change names, although the change also reaches others, or
	// the verdict is on disks that they share.
	isAboutAll bool
}

// clusterResult is the result of a [Cluster]. In a comparison, it is the changed side, and disks.Baseline is today's.
type clusterResult struct {
	input   *scenario.Cluster
	logDirs *cluster.Result
	disks   *fit.Cluster
	draft   func() brief.Draft // of the disks alone, before any gap or doubt; the pass advise adds the fixes
}

// sizeResult is the result of a [Size].
type sizeResult struct {
	solution  *solver.Solution
	hasOutage bool         // the solution has room for the tolerated outage
	asChange  *fit.Cluster // the solution beside today's disks, once [change.solve] has compared them; otherwise nil
}

// serviceResult is the result of a [Service], for one service or for all.
type serviceResult struct {
	rules    *render.Service
	request  *scenario.ServiceCheck // nil if the answer asks for the topics
	verdicts []provider.Verdict     // nil for all services
}

// metadataResult is the result of a [Metadata].
type metadataResult struct {
	finding *core.MetadataFinding // nil without a tiered topic
	repeats *Answer               // the answer about the disks that then supplies the draft, or nil
}

// diffResult is the result of a [Diff].
type diffResult struct {
	files *diff.Result
	// today is the old side, once the cluster has judged its disks; otherwise nil. Its files may have a scan that the common input lacks.
	today *Scenario
}

// scanResult is the result of a [Scan].
type scanResult struct{ scanned *scan.Result }

func (*topicResult) isResult()    {}
func (*compareResult) isResult()  {}
func (*clusterResult) isResult()  {}
func (*sizeResult) isResult()     {}
func (*serviceResult) isResult()  {}
func (*metadataResult) isResult() {}
func (*diffResult) isResult()     {}
func (*scanResult) isResult()     {}

// Each of these methods panics for the answer to another question.

func (a *Answer) ofPartition() *topicResult   { return a.result.(*topicResult) }
func (a *Answer) ofCompare() *compareResult   { return a.result.(*compareResult) }
func (a *Answer) ofCluster() *clusterResult   { return a.result.(*clusterResult) }
func (a *Answer) ofSize() *sizeResult         { return a.result.(*sizeResult) }
func (a *Answer) ofService() *serviceResult   { return a.result.(*serviceResult) }
func (a *Answer) ofMetadata() *metadataResult { return a.result.(*metadataResult) }
func (a *Answer) ofDiff() *diffResult         { return a.result.(*diffResult) }
func (a *Answer) ofScan() *scanResult         { return a.result.(*scanResult) }

// topic returns the topic of a [Partition], or the new side of a [Compare]. ok is false for the other questions.
func (a *Answer) topic() (_ *topicResult, ok bool) {
	switch r := a.result.(type) {
	case *topicResult:
		return r, true
	case *compareResult:
		return &r.after, true
	}
	return nil, false
}

// isCluster reports whether this is the answer to a [Cluster].
func (a *Answer) isCluster() bool {
	_, ok := a.result.(*clusterResult)
	return ok
}

// isSize reports whether this is the answer to a [Size].
func (a *Answer) isSize() bool {
	_, ok := a.result.(*sizeResult)
	return ok
}

// isBalanced reports whether the figures are for balanced replicas. Only a [Size] and a [Cluster] know that.
func (a *Answer) isBalanced() bool {
	switch r := a.result.(type) {
	case *sizeResult:
		return r.solution.Placement == "balanced"
	case *clusterResult:
		return cluster.BrokersOf(r.disks.Description()).Balanced
	}
	return false
}
