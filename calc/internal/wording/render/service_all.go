package render

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file has the first screen of a check against all services.

// draftOfAll counts the plans, names the setting that rules out most of them, and groups them by their verdict.
func (c *Service) draftOfAll(d brief.Draft, own brief.Entry) brief.Draft {
	var rejected, others []provider.Row
	plans := brief.Plans{}
	for _, row := range c.Rows {
		switch {
		case row.Verdict.Breach():
			rejected = append(rejected, row)
			continue
		case row.Verdict.Effect == provider.Unknown, row.Verdict.Effect == provider.Unconfirmed:
			plans.NeedInput++
		case row.Verdict.Effect == provider.Noted:
			row.Verdict.Effect = provider.Accepted
		}
		others = append(others, row)
	}
	plans.Reject = len(rejected)
	plans.Accept = len(others) - plans.NeedInput
	own.Headline = brief.Finding{Fact: plans, Also: []brief.Part{c.mainReason(rejected)}}
	own.Holds = own.Headline
	if plans.Reject == 0 && plans.NeedInput > 0 {
		own.Despite = []brief.Open{{Gap: gap.Gap{Missing: "more input for some plans", Next: gap.Pass("--details")}}}
	}
	d.Add(own)
	d.Assumed = slices.DeleteFunc(slices.Clone(c.Assumed), func(a core.Assumption) bool { // if the services differ
		return slices.ContainsFunc(c.Assumed, func(b core.Assumption) bool { return a.Key == b.Key && a.Value != b.Value })
	})
	d.Figures = layout.Table{Remarks: true, Rows: append(c.verdictRows(others), rejectionRows(rejected)...)}
	d.Next = []brief.Step{{Type: "--service NAME", For: "the rules, fixes and sources of one service"}, {Type: "--details", For: "the deciding rule of every plan"}}
	return d
}

// groupRows groups rows by a key, the largest group first.
func groupRows(rows []provider.Row, key func(provider.Row) string) (groups [][]provider.Row) {
	for _, row := range rows {
		i := slices.IndexFunc(groups, func(g []provider.Row) bool { return key(g[0]) == key(row) })
		if i < 0 {
			i = len(groups)
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], row)
	}
	stable.Sort(groups, func(a, b []provider.Row) int { return cmp.Compare(len(b), len(a)) })
	return groups
}

// decidingKey returns the setting that the deciding rule of a plan limits, or "".
func decidingKey(row provider.Row) string {
	rule, _ := row.Service.RuleOf(row.Verdict.Rule)
	if key := keyOf(rule); key != "plan" {
		return key
	}
	return ""
}

// rulesOut is the setting behind most rejections.
type rulesOut struct {
	setting   string
	count, of int
}

func (r rulesOut) Phrase(w brief.Words) brief.Phrase {
	switch {
	case r.of == 1:
		return w.Say("%s causes the rejection", r.setting)
	case r.count == r.of:
		return w.Say("%s causes all %d rejections", r.setting, r.of)
	}
	return w.Say("%s causes %d of the %d rejections", r.setting, r.count, r.of)
}

// mainReason returns the setting that rules out most plans, or nil if there is none.
func (c *Service) mainReason(rejected []provider.Row) brief.Part {
	groups := groupRows(slices.DeleteFunc(slices.Clone(rejected), func(row provider.Row) bool { return decidingKey(row) == "" }), decidingKey)
	if len(groups) == 0 {
		return nil
	}
	reason := rulesOut{setting: decidingKey(groups[0][0]), count: len(groups[0]), of: len(rejected)}
	if _, _, isSetting := core.SettingOf(reason.setting); !isSetting || 2*reason.count < reason.of {
		return nil // the rows say more
	}
	if topics := c.Request.Topics; len(topics) == 1 && topics[0].Config.IsSetByName(reason.setting) {
		reason.setting += "=" + topics[0].Config.Get(reason.setting)
	}
	return reason
}

// nameRoom is the length of a list of the services that do not accept the input.
const nameRoom = 120

// rejectionRows names the plans that reject the input, and states the rule that rejects most of them. The details have the others.
func rejectionRows(rejected []provider.Row) (rows [][]string) {
	for _, group := range groupRows(rejected, func(row provider.Row) string { return row.Verdict.Effect.Label() }) {
		rows = append(rows, []string{group[0].Verdict.Effect.Label(), serviceNames(group, nameRoom)})
	}
	if groups := groupRows(rejected, func(row provider.Row) string { return row.Service.ID + " " + row.Verdict.Rule }); groups != nil {
		rows = append(rows, []string{"One reason", brief.Words{}.Join("", statementOf(groups[0][0].Verdict)).String()})
	}
	return rows
}

// verdictRows lists the plans that are not rejected by their verdict. The accepting services come first, and all of them are named.
func (c *Service) verdictRows(rows []provider.Row) (table [][]string) {
	groups := groupRows(rows, func(row provider.Row) string { return row.Verdict.Effect.Label() })
	rank := func(group []provider.Row) provider.Effect { return group[0].Verdict.Effect % provider.Unknown } // Unknown is the last
	stable.Sort(groups, func(a, b []provider.Row) int { return cmp.Compare(rank(b), rank(a)) })
	for _, group := range groups {
		room := nameRoom
		if group[0].Verdict.Effect != provider.Unknown {
			room = math.MaxInt
		}
		var needs []string
		for _, row := range group {
			for _, key := range row.Verdict.Missing {
				needs = append(needs, c.missing(key).Next.Text)
			}
		}
		needs = slices.Compact(slices.Sorted(slices.Values(needs)))
		text := ""
		if needs != nil && group[0].Verdict.Effect == provider.Unknown {
			text = textfmt.Or(needs[:min(len(needs), 3)]) + ": "
		}
		table = append(table, []string{group[0].Verdict.Effect.Label(), text + serviceNames(group, room-len(text))})
	}
	return table
}

// serviceNames lists the services of some rows, which are in the order of the services. It counts those for which there is no room.
func serviceNames(rows []provider.Row, room int) string {
	var names []string
	for len(rows) > 0 {
		s, n := rows[0].Service, 1
		for n < len(rows) && rows[n].Service == s {
			n++
		}
		if name := s.ID; n == 1 && len(s.Plans) > 1 {
			names = append(names, name+" ("+rows[0].Verdict.Plan+")")
		} else if n < len(s.Plans) {
			names = append(names, fmt.Sprintf("%s (%d plans)", name, n))
		} else {
			names = append(names, name)
		}
		rows = rows[n:]
	}
	text := strings.Join(names, ", ")
	for n := len(names) - 1; n > 0 && len(text) > room; n-- {
		text = fmt.Sprintf("%s and %d more", strings.Join(names[:n], ", "), len(names)-n)
	}
	return text
}
