package answer

import (
	"context"
	"sync"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
)

// Findings returns the findings of a [Partition] answer in full, with their sources and their simulated fixes. It returns nil
// for other questions. Discard the result if ctx has ended.
func (a *Answer) Findings(ctx context.Context) []report.Finding {
	r, isPartition := a.result.(*topicResult)
	if !isPartition {
		return nil
	}
	return report.FindingsOf(r.judged.While(func() bool { return ctx.Err() == nil }))
}

// CrowdedDisk returns the disk of a service that deletes segments or blocks writes because that disk is too full, or else nil. The
// simulation of a partition does neither, so its sizes and ages do not apply then. Discard the result if ctx has ended.
func (s *Scenario) CrowdedDisk(ctx context.Context, service *provider.Service) *provider.Disk {
	if service == nil || !service.Cleans {
		return nil
	}
	r, j := s.in.Service(service, nil).Request, &job{ctx, s}
	r.Yield = func() bool { return j.advance(0, 1) }
	_ = r.Measure() // the question reports an invalid topic
	disk, err := provider.PlayDisk(r, r.Horizon())
	if err != nil { // the instance has no size, or a topic has no throughput
		return nil
	}
	for _, kind := range []provider.Cleaning{provider.Periodic, provider.Forced, provider.Purge, provider.Protected} {
		if disk.Counts[kind] > 0 {
			return disk
		}
	}
	return nil
}

// crowdedDiskOf returns [fit.Topic.Crowded] for the selected topic. No first screen needs it, because the service's verdict leads there.
func (j *job) crowdedDiskOf(t *scenario.Topic) func() *provider.Disk {
	return sync.OnceValue(func() *provider.Disk {
		s := j.scenario
		if s.in.Input.KafkaDefaults {
			return nil
		}
		if s.in.Offer().Service != nil && s.in.HasTopic(t.Name) {
			s = s.forTopic(t.Name)
		}
		return s.CrowdedDisk(j.ctx, s.in.Offer().Service)
	})
}
