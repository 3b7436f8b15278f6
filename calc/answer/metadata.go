package answer

import (
	"io"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/render"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/report"
)

// Metadata asks whether __remote_log_metadata is retained longer than the remote segments that it describes. Detail is a
// *calc.MetadataFinding, which is nil if no topic is tiered. If none is and a disk is specified, the verdict is that of [Cluster].
type Metadata struct{}

func (q Metadata) ask(j *job) (*Answer, error) {
	c := j.in.Metadata(func() bool { return j.advance(0, 1000) })
	if j.ctx.Err() != nil {
		return nil, j.ctx.Err()
	}
	r := &render.Metadata{Warnings: c.Warnings}
	disksOnly := j.link == nil && j.in.Given("disk") != nil && !mentionsTiering(j.in, c)
	if c.Check != nil && !disksOnly {
		finding, err := c.Check.Run(func(permille int64) bool { return j.advance(permille, 1000) })
		if err != nil {
			c.Arguments = append(c.Arguments, &calc.FieldError{Problem: err.Error()})
		}
		r.Finding, r.Throughput, r.Assumed = &finding, c.Throughput(), c.Assumed()
	}
	if err := invalidTopics(&c.Review, calc.Input{}, report.ProblemsJSON); err != nil {
		return nil, err
	}
	a := &Answer{
		Summary: r.Sentence(), Assumed: r.Assumed, Warnings: r.Warnings, Detail: r.Finding,
		formats: map[Format]func(io.Writer) error{JSON: writing(r.JSON)}, details: r.WriteDetails,
		draft: func() brief.Draft { return metadataDraft(j, c, r) },
	}
	if r.Finding != nil && render.Unsafe(r.Finding) {
		a.Status = Fails
	}
	if disksOnly {
		if disks, err := (Cluster{}).ask(j); err == nil { // otherwise the disk is named as unused
			a.Status, a.Fullest, a.draft, a.details = disks.Status, disks.Fullest, disks.draft, disks.details
			a.Summary, a.Warnings = disks.Summary+" "+a.Summary, disks.Warnings
			return a, nil
		}
	}
	return j.planned(q, a), nil
}

// mentionsTiering reports whether the input has a tiered topic. Without any topics in files, the check assumes one.
func mentionsTiering(s *scenario.Scenario, c *scenario.MetadataCheck) bool {
	if len(c.Topics) == 0 || len(s.Files) > 0 {
		return len(c.Topics) > 0
	}
	return slices.ContainsFunc(s.Settings, func(p calc.Pair) bool {
		return strings.Contains(p.Key, "remote") || strings.Contains(p.Key, "local.") || p.Key == "restart.all"
	})
}

// metadataDraft adds the question and a fix, which is checked in turn.
func metadataDraft(j *job, c *scenario.MetadataCheck, r *render.Metadata) brief.Draft {
	d := r.Draft()
	d.Unused = append(c.Unused, j.in.Given("disk", "racks", "log.dirs", "placement", "survive", "max.disk.usage", "disk.price")...)
	var topics []calc.Input
	for _, t := range c.Topics {
		topics = append(topics, t.Input)
	}
	if d.Question = "The check is for topics with tiered storage"; r.Finding == nil {
		return d
	}
	if d.Question = fit.Topics(topics...) + ", " + "with tiered storage"; d.Status != brief.Fails {
		return d
	}
	fix, least := brief.Fix{Effect: "safe for any traffic"}, r.Finding.Least
	settings := []calc.Pair{{Key: calc.MetadataTopicName + ":retention.ms", Value: least.Advised.Text()}}
	if current := r.Finding.Retention; current < 0 || least.OK && current >= least.Time {
		settings = nil
	}
	if r.Finding.Config.Log.RetentionBytes >= 0 {
		settings = append(settings, calc.Pair{Key: calc.MetadataTopicName + ":retention.bytes", Value: "-1"})
	}
	if fixed, err := (Metadata{}).ask(&job{j.ctx, j.With(nil, settings...)}); err == nil && fixed.Status == OK && settings != nil {
		for _, p := range settings {
			fix.Settings = append(fix.Settings, p.Key+"="+p.Value)
		}
		d.Fixes = []brief.Fix{fix}
	}
	return d
}
