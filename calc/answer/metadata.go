package answer

import (
	"io"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/output/render"
	"github.com/partsize/partsize/calc/report"
)

// Metadata asks whether __remote_log_metadata is retained longer than the remote segments that it describes. Detail is a
// *calc.MetadataFinding, which is nil if no topic is tiered.
type Metadata struct{}

func (Metadata) ask(j *job) (*Answer, error) {
	c := j.in.Metadata(func() bool { return j.advance(0, 1000) })
	if j.ctx.Err() != nil {
		return nil, j.ctx.Err()
	}
	r := &render.Metadata{Warnings: c.Warnings}
	if c.Check != nil {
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
		formats: map[Format]func(io.Writer) error{Text: writing(r.Text), JSON: writing(r.JSON)},
	}
	if r.Finding != nil && render.Unsafe(r.Finding) {
		a.Status = Fails
	}
	return a, nil
}
