package diff

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// This file checks what the figures of both sides leave out.

// described returns the description of a side with the throughputs that its topics share with the other side.
func (s *side) described() *cluster.Description {
	d := *s.Description
	d.Topics, d.Changes = nil, nil
	for _, t := range s.topics {
		d.Topics = append(d.Topics, t.Topic)
	}
	return &d
}

// addUploads compares the tiered throughput of both sides with their upload quotas.
func (r *Result) addUploads(before, after *side) {
	if !cluster.HasUploadQuota(after.Description) {
		return
	}
	old, now := brokersOf(before, after)
	survive := after.OfDisks().Survive
	r.uploads = fit.UploadsOf(after.described(), now, survive)
	if r.uploads.Fails() {
		was := fit.UploadsOf(before.described(), old, survive)
		r.slowsUploads = !was.Fails() || was.Share < r.uploads.Share
	}
}

// tryHotPartitions finds the fullest log directory after the change if the topics whose writes are assumed to be spread evenly keep today's hot
// partitions.
func (r *Result) tryHotPartitions(before, after *side, even *usage.Workload, progress func(done, all int) bool) error {
	if r.Disk == nil || r.Disk.Exceeded {
		return nil
	}
	hot := *after
	hot.topics = nil
	var skewed []*state
	for _, t := range after.topics {
		if skew := cluster.KeepingHot(t.todaysWeights, t.Partitions); skew.Kind != cluster.Even && t.profiles != nil && fit.AssumesEvenSpread(&t.Topic, after.Typed) {
			t = new(*t)
			t.Skew = skew
			skewed = append(skewed, t)
			r.hotTopics = append(r.hotTopics, t.Name)
		}
		hot.topics = append(hot.topics, t)
	}
	if skewed == nil {
		return nil
	}
	trial := Result{change: r.change, baseline: r.baseline}
	states, sizes, err := trial.simulateGroup(&hot, skewed, true, progress)
	if err != nil {
		return err
	}
	all := usage.Join(even, sizes)
	for i, s := range states {
		s.profiles = all.Topics[len(even.Topics)+i].Profiles
	}
	if err := trial.addDisk(before, &hot, all, progress); err != nil {
		return err
	}
	r.hotDir = trial.Disk.Fullest
	return nil
}

// followSteps notes the steps that the change adds, and returns a gap if those of the new description, which no figure includes, make a disk too full.
func (r *Result) followSteps(before, after *side, progress func(done, all int) bool) []gap.Gap {
	var stepped *cluster.Result
	if len(after.Changes) > 0 {
		stepped, _ = cluster.RunWorst(after.Description, 0, progress) // without a result, their effect is a gap
	}
	r.steps = fit.NewSteps(r.words(), before.Description, after.Description, stepped)
	if r.Disk == nil || r.Disk.Exceeded || len(after.Changes) == 0 {
		return nil
	}
	if stepped != nil {
		dir, peak := cluster.FullestDir(stepped)
		if dir == nil || dir.Size == 0 || !r.Disk.above(Dir{Peak: peak, Size: dir.Size}) {
			return nil
		}
	}
	return []gap.Gap{{Missing: "the effect of the steps", Next: gap.Run("partsize cluster"), About: gap.Usage}}
}
