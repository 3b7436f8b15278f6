package render

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// IsRemark reports whether a verdict is on a limit that is exceeded without failing the answer: the limit is not confirmed, or the cluster
// already has the value. Every question says so in the same way.
func IsRemark(v provider.Verdict) bool { return v.Effect == provider.Unconfirmed || v.IsOfToday }

// AddRemark adds such a verdict of a service. An unconfirmed limit withholds the all-clear.
func AddRemark(d *brief.Draft, service *provider.Service, v provider.Verdict) {
	if v.IsOfToday {
		d.Add(brief.Entry{Rank: brief.Note, Says: statementOf(v)})
		return
	}
	d.Add(brief.Entry{Rank: brief.Risk, Clause: d.Words().Say("the service may reject this input"), Says: brief.OfTopic{Name: v.Topic, Fact: brief.Text(v.Sentence)}})
	d.Gaps = append(d.Gaps, gap.Gap{Missing: "a confirmation of this limit", Next: gap.Advise(fmt.Sprintf("ask the support of %s", service.Name)), Small: true})
	if d.Source == "" {
		d.Source = sourceOf(v)
	}
}

// sourceOf names the document of a verdict's rule, and the day on which it was checked.
func sourceOf(v provider.Verdict) string {
	return fmt.Sprintf("%s, checked %s", v.Source.Title, v.Source.Read)
}
