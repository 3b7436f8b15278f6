package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file reads a throughput without a name beside [UsedKey] as that of all topics together. No topic inherits it, and the remainder gets
// what the named topics leave.

// findTotal returns the setting with that total, and the cluster without it. Otherwise it returns no setting, and the whole cluster. name is
// that of the remainder.
func (d draft) findTotal(name string) (total conf.Edit, _ *cluster.Merged) {
	in := &d.in
	loads := without(slices.Concat(in.Settings, in.forAll), func(p conf.Edit) bool {
		isLoad := notation.IsLoad(p) || keyset.OwnRates.Has(p.Key)
		return !isLoad || p.Topic != "" && p.Topic != name
	})
	if len(loads) != 1 || in.Series != nil || totalIn(loads[0]) == 0 || d.terms().usedScope() == provider.ReservedStorage {
		return total, d.scenario().mergeAll(false)
	}
	isOfEach := in.loadIsOfEach || in.words.equalTopics > 0 || in.selectsOwnSettings()
	if isOfEach && !loads[0].Is(cluster.TotalKey) {
		return total, d.scenario().mergeAll(false)
	}
	bare := d
	bare.in.Settings = without(in.Settings, func(p conf.Edit) bool { return p == loads[0] })
	merged := bare.scenario().mergeAll(false)
	named := cluster.BesideDiskUsage(merged.Description, name)
	if len(named.Topics) == 0 && !loads[0].Is(cluster.TotalKey) || !cluster.MayInclude(totalIn(loads[0]), named) { // it is the remainder's own
		return total, d.scenario().mergeAll(false)
	}
	return loads[0], merged
}

// selectsOwnSettings reports whether the settings without a name are for the selected topic.
func (in *Input) selectsOwnSettings() bool { return in.Selected != "" && !in.SharesSettings }

// totalIn returns the bytes of a throughput without a name. It is 0 for any other setting.
func totalIn(p conf.Edit) measured.PerDay {
	if !p.SetsUnnamed(conf.TopicProduce) && !p.Is(cluster.TotalKey) {
		return 0
	}
	rate, err := cluster.ParseTotal(p.Value)
	if err != nil { // the question reports an invalid one
		return 0
	}
	return measured.Over(units.Bytes(rate.Amount()), rate.Per())
}

// typedTotalIn is [totalIn] for a setting that has not been read yet.
func typedTotalIn(p conf.Edit) measured.PerDay {
	if r, err := notation.Read(p.Key, p.Value); err == nil {
		p.Key, p.Value = r.Key, r.Value
	}
	return totalIn(p)
}

// asTotal returns [diskUsage.total] under the key that no topic inherits.
func (u diskUsage) asTotal() conf.Edit { return conf.Edit{Key: cluster.TotalKey, Value: u.total.Value} }

// nameTotal gives the total that key. Without a remainder, it describes no topic of its own.
func (in *Input) nameTotal() {
	if in.used.total.Key == "" {
		return
	}
	in.Settings = replaced(in.Settings, in.used.total, in.used.asTotal())
	if in.used.Topic == "" && in.typedTopics.hasUnnamed {
		in.Topics, in.typedTopics.hasUnnamed = without(in.Topics, func(name string) bool { return name == cluster.DefaultTopic }), false
	}
}

// replaced returns some settings with another one in the place of one of them.
func replaced(settings conf.Edits, old, now conf.Edit) conf.Edits {
	if i := slices.Index(settings, old); i >= 0 {
		return slices.Replace(slices.Clone(settings), i, i+1, now)
	}
	return settings
}

// changesTotal reports whether a setting of a change gives the total of the account another value.
func (in *Input) changesTotal(p conf.Edit) bool {
	return in.used.Account.Total > 0 && (p.Is(cluster.TotalKey) || !in.selectsOwnSettings()) && typedTotalIn(p) > 0
}

// factorOf returns the multiple of one throughput that another is.
func factorOf(rate, today measured.PerDay) string {
	return notation.FactorText(intmath.MulDivUp(int64(rate), 1000, int64(today)), 1000)
}

// WithTotalsNamed returns the typed settings of the scenario and of a change in the form that keeps their meaning in a plan. A total has
// [cluster.TotalKey] there, and a change of it is a factor.
func (s *Scenario) WithTotalsNamed(typed, changes conf.Edits) (_, _ conf.Edits) {
	if s.Input.used.Account.Total == 0 {
		return typed, changes
	}
	typed = append(without(typed, func(p conf.Edit) bool { return typedTotalIn(p) > 0 }), s.Input.used.asTotal())
	if !slices.ContainsFunc(changes, s.Input.changesTotal) {
		return typed, changes
	}
	f := s.With(nil, changes).Input.factors[""]
	return typed, append(without(changes, s.Input.changesTotal), conf.Edit{Key: names.Throughput, Value: notation.FactorText(f.Num, f.Den)})
}
