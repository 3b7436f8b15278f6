package provider

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
)

// Markdown returns the manual page that lists all services with their rules and sources.
func Markdown() string {
	var b strings.Builder
	b.WriteString(`# Managed service limits

<!-- Generated from calc/provider. Run "go test ./calc/provider -run TestMarkdown -update" after changing a rule. -->

` + "`partsize check --service NAME FILE…`" + ` checks topics against one service, and ` + "`--service all`" + ` checks them against all.
[Managed services](sizing.md#managed-services) explains the verdicts.

The first plan is the default. A rule that starts with plans applies only to those. Sources were checked on ` + ReadOn + ` as an excerpt, unless
they have another date or "full page". An *unverified* rule is only implied by its source. Limits change, so the source takes precedence.

`)
	var contents []string
	for _, s := range services {
		contents = append(contents, fmt.Sprintf("[`%s`](#%s)", s.ID, Anchor(s.Name)))
	}
	fmt.Fprintf(&b, "The names are %s.\n", strings.Join(contents, ", "))
	for _, s := range services {
		s.markdown(&b)
	}
	b.WriteString("\n## Instance options\n\n| Option | Default | Description |\n|---|---|---|\n")
	for _, o := range options {
		doc := o.Doc
		if o.Assumed != "" {
			doc += " *Assumed: " + o.Assumed + ".*"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", o.Key, o.Default, doc)
	}
	return b.String()
}

// markdown writes the service's section of the manual page: its plans, its defaults, a table of its rules, and their sources.
func (s *Service) markdown(b *strings.Builder) {
	fmt.Fprintf(b, "\n## %s\n\n`--service %s`\n", s.Name, s.ID)
	if len(s.Plans) > 0 {
		var plans []string
		for _, p := range s.Plans {
			plans = append(plans, fmt.Sprintf("`%s` (%s)", p.ID, p.Name))
		}
		fmt.Fprintf(b, "\nPlans: %s.\n", strings.Join(plans, ", "))
	}
	if pairs := list(s.Defaults); pairs != "" {
		fmt.Fprintf(b, "\nTopic defaults: %s.\n", pairs)
	}
	for _, d := range s.TopicDefaults {
		fmt.Fprintf(b, "\nDefault for %s topics: `%s=%s`.\n", d.When, d.Key, d.Value)
	}
	for _, p := range s.Plans {
		for _, d := range p.TopicDefaults {
			fmt.Fprintf(b, "\nDefault for %s topics on the %s plan: `%s=%s`.\n", d.When, p.Name, d.Key, d.Value)
		}
		if pairs := list(p.Defaults); pairs != "" {
			fmt.Fprintf(b, "\nTopic defaults on the %s plan: %s.\n", p.Name, pairs)
		}
	}
	if len(s.Aliases) > 0 { // the service's own names for Kafka's keys
		var names []string
		for _, a := range s.Aliases {
			names = append(names, fmt.Sprintf("`%s` for `%s`", a.Key, a.Value))
		}
		fmt.Fprintf(b, "\nAccepted setting names: %s.\n", strings.Join(names, ", "))
	}
	if len(s.Rules) == 0 {
		b.WriteString("\nOnly Kafka's own limits apply.\n")
		return
	}
	// The table needs a column for the source only if the rules have different ones.
	numbered := slices.ContainsFunc(s.Rules, func(r Rule) bool { return r.Source.Title != s.Rules[0].Source.Title })
	if numbered {
		b.WriteString("\n| Rule | Description | Verdict | Source |\n|---|---|---|---|\n")
	} else {
		b.WriteString("\n| Rule | Description | Verdict |\n|---|---|---|\n")
	}
	var sources []Source
	for i := range s.Rules {
		r := &s.Rules[i]
		says := r.Says
		if i > 0 && says == s.Rules[i-1].Says { // a text that repeats the row above is not written again
			says = "The same."
		}
		if len(r.Plans) > 0 { // a rule without plans applies to all
			says = fmt.Sprintf("`%s`: %s", strings.Join(r.Plans, "`, `"), says)
		}
		// Doubt says why a rule is only implied by its source. Neighbouring rules often have the same doubt.
		if r.Doubt != "" && i > 0 && r.Doubt == s.Rules[i-1].Doubt {
			says += " *Unverified, as above.*"
		} else if r.Doubt != "" {
			says += " *Unverified: " + r.Doubt + ".*"
		}
		// Sources are numbered in the order of their first use. They are compared by title, because one page can appear with several
		// confidences.
		n := slices.IndexFunc(sources, func(known Source) bool { return known.Title == r.Source.Title })
		if n < 0 {
			n = len(sources)
			sources = append(sources, r.Source)
		}
		fmt.Fprintf(b, "| `%s` | %s | %s |", r.ID, says, r.broken())
		if numbered {
			fmt.Fprintf(b, " %d |", n+1)
		}
		b.WriteByte('\n')
	}
	b.WriteByte('\n')
	for n, source := range sources {
		fmt.Fprintf(b, "%d. [%s](%s)", n+1, source.Title, source.URL)
		if source.Read != ReadOn {
			b.WriteString("; " + source.Read)
		}
		if source.Confidence != ExcerptRead {
			b.WriteString(" (" + cmp.Or(extent[source.Confidence], source.Confidence.Label()) + ")")
		}
		b.WriteByte('\n')
	}
}

// broken describes the result of a violation.
func (r *Rule) broken() string {
	var words []string
	if r.Ladder != nil { // each threshold of disk usage has its own effect
		for _, g := range r.Ladder.Rungs {
			where := fmt.Sprintf("%d %%", g.Percent)
			switch {
			case g.FreeOption != "": // the user sets this threshold
				where = "less than `" + g.FreeOption + "` free"
			case g.Free > 0:
				where = "less than " + g.Free.String() + " free"
			}
			words = append(words, where+": "+g.Effect.Label())
		}
	} else {
		words = []string{r.Effect.Label()}
	}
	text := strings.Join(words, "; ")
	if r.Error != "" {
		text += " (" + r.Error + ")"
	}
	return text
}

// list formats pairs as `key=value`, separated by commas.
func list(pairs conf.Edits) string {
	var all []string
	for _, p := range pairs {
		all = append(all, "`"+p.String()+"`")
	}
	return strings.Join(all, ", ")
}

// Anchor returns the link fragment of a heading.
func Anchor(heading string) string {
	return strings.Map(func(c rune) rune {
		switch {
		case c == ' ':
			return '-'
		case c >= 'a' && c <= 'z', c >= '0' && c <= '9', c == '-':
			return c
		}
		return -1
	}, strings.ToLower(heading))
}

// extent says how much of a source was read.
var extent = map[Confidence]string{PageRead: "full page"} //text:yes
