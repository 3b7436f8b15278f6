package answer

import (
	"cmp"
	"context"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/load/metadatarisk"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
)

// This file tells every question what the metadata check knows.

// addMetadataRisk adds what the input shows about the retention of __remote_log_metadata.
func addMetadataRisk(d *brief.Draft, j *job) {
	risk := metadatarisk.Of(j.scenario.in, j.alive)
	if risk == nil {
		return
	}
	causes := fit.MetadataCauses(risk)
	switch {
	case risk.Orphans:
		d.Add(brief.Entry{
			Rank: brief.Loss, Status: brief.Fails, Alerts: []brief.Part{fit.OrphansAlert}, Causes: causes,
			Next: []brief.Step{{Type: "partsize check", For: "when the segments are at risk, and the fix"}},
		})
	case risk.SizeLimited:
		d.Say(brief.Loss, d.Words().Sentences(causes...))
	default:
		d.Say(brief.Note, d.Words().Sentences(causes...))
	}
}

// Risks returns sentences about the ways in which the scenario loses records although its disks may fit: metadata that is deleted
// before its remote segments, a retention below the measured one, and settings that end a retention time early.
// The brief of every answer has them. This is for output without a brief, such as an exported change.
func (s *Scenario) Risks(ctx context.Context) (sentences []string) { return s.risks(ctx, nil) }

// risks is [Scenario.Risks] for an output that has already said that some topics lose records.
func (s *Scenario) risks(ctx context.Context, losing []string) (sentences []string) {
	j := &job{ctx, s}
	var w brief.Words
	risk := metadatarisk.Of(s.in, j.alive)
	switch {
	case risk == nil:
	case risk.Orphans:
		sentences = append(sentences, w.Sentences(slices.Insert(fit.MetadataCauses(risk), 0, fit.OrphansAlert)...))
	case risk.SizeLimited:
		sentences = append(sentences, w.Sentences(fit.MetadataCauses(risk)...))
	}
	o := s.in.Omissions(scenario.Plan{OneTopic: true})
	isUnsaid := func(t fit.TopicCut) bool { return !slices.Contains(losing, t.Name) }
	if cut := fit.CutOf(s.in, o.Description, o.Selected, j.alive).Worded(); cut.Shrinks() && slices.ContainsFunc(cut.Losses(), isUnsaid) {
		sentences = append(sentences, w.Sentences(cut.Causes()...))
	}
	for _, loss := range fit.Losses(j.suspects(), w.Units) {
		sentences = append(sentences, w.Sentences(loss.Says))
	}
	for i := range sentences {
		sentences[i] = format.SpellOut(sentences[i])
	}
	return sentences
}

// suspects returns the selected topic, or else all.
func (j *job) suspects() []fit.Suspect {
	if t := j.scenario.in.Topic(j.step); !t.Failed() {
		return []fit.Suspect{{Name: cmp.Or(t.Read, &inventory.Topic{}).Name, Input: t.Input}}
	}
	c, err := j.scenario.in.Cluster()
	if err != nil {
		return nil
	}
	return fit.Suspects(c.Description)
}
