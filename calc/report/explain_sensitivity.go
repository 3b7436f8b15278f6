package report

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/stable"
)

// Variant is the result of halving or doubling one setting.
type Variant struct {
	Value string     // of the setting
	Peak  calc.Bytes // peak disk usage; −1 if the value is invalid or too expensive to simulate
	Text  string     // the peak
	Delta string     // relative to the current peak, such as "−12 %"
}

// Sensitivity shows how halving and doubling a setting changes the peak.
type Sensitivity struct {
	Key          string
	Half, Double Variant
	most         float64
}

// sensitive lists the settings that are always tried.
var sensitive = []string{
	"produce", "retention.ms", "retention.bytes", "segment.bytes", "segment.ms", "log.retention.check.interval.ms", "file.delete.delay.ms",
	"index.interval.bytes", "record.value",
}

// Limits on simulated events: for one variant, and for a scenario of which every setting is varied.
const (
	maxTrialEvents      = 2_000_000
	maxEventsForAllKeys = 200_000
)

// tried returns the settings that can affect the scenario's peak.
func tried(in calc.Input) (keys []string) {
	keys = append(keys, sensitive...)
	if in.IsSet("topic.produce") {
		keys[slices.Index(keys, "produce")] = "topic.produce"
	}
	scenario, err := calc.NewScenario(in)
	if err != nil || scenario.EventBound() > maxEventsForAllKeys {
		return keys
	}
	for _, row := range calc.Settings() {
		switch row.Group {
		case calc.Traffic, calc.Records, calc.Retaining, calc.Segmenting, calc.Timestamps, calc.Brokers:
		case calc.Compacting:
			if !scenario.Log().Compact {
				continue
			}
		case calc.Tiering:
			if !scenario.Log().RemoteStorage {
				continue
			}
		default:
			if row.Key != "horizon" || !scenario.HorizonGiven() {
				continue
			}
		}
		if row.Followed && row.Known(scenario.Version()) && !slices.Contains(keys, row.Key) && row.Key != "produce" {
			keys = append(keys, row.Key)
		}
	}
	return keys
}

// Sensitivities halves and doubles each setting and sorts the results by their effect on the peak. still
// lists the settings without effect. run simulates a scenario, or returns false to cancel.
func Sensitivities(in calc.Input, peak calc.Bytes, run func(calc.Scenario) (calc.Answer, bool)) (all []Sensitivity, still []string, ok bool) {
	for _, key := range tried(in) {
		row, _, _ := calc.SettingOf(key)
		text := in.Get(key)
		s := Sensitivity{Key: key}
		for _, v := range []struct {
			to       *Variant
			num, den int64
		}{{&s.Half, 1, 2}, {&s.Double, 2, 1}} {
			v.to.Peak = -1
			value, fine := scaled(&row, text, v.num, v.den)
			if !fine {
				continue
			}
			changed := in
			if changed.Set(key, value) != nil {
				continue
			}
			scenario, err := calc.NewScenario(changed)
			if err != nil || scenario.EventBound() > maxTrialEvents {
				continue
			}
			a, more := run(scenario)
			if !more {
				return nil, nil, false
			}
			v.to.set(value, &a, peak)
			s.most = max(s.most, share(v.to.Peak, peak))
		}
		switch {
		case s.Half.Peak < 0 && s.Double.Peak < 0:
		case s.most == 0:
			still = append(still, key)
		default:
			all = append(all, s)
		}
	}
	stable.Sort(all, func(a, b Sensitivity) int { return cmp.Compare(b.most, a.most) })
	return all, still, true
}

func (v *Variant) set(value string, a *calc.Answer, before calc.Bytes) {
	peak := a.Timeline.Peak().Allocated.Bytes
	v.Value, v.Peak, v.Text, v.Delta = value, peak, sizeText(a, peak), percentChange(int64(before), int64(peak))
}

// share returns the relative difference between two peaks.
func share(peak, before calc.Bytes) float64 {
	if before == 0 {
		return 0
	}
	d := float64(peak)/float64(before) - 1
	return max(d, -d)
}

// scaled multiplies a value by num/den. ok is false for values that cannot be scaled, such as unlimited.
func scaled(s *calc.Setting, text string, num, den int64) (value string, ok bool) {
	switch s.Kind {
	case calc.KindDuration:
		m, err := calc.ParseMillis(text)
		if err != nil || m <= 0 || m > calc.Never/4 {
			return "", false
		}
		return (m * calc.Millis(num) / calc.Millis(den)).Text(), true
	case calc.KindSize, calc.KindLength:
		b, err := calc.ParseBytes(text)
		if err != nil || b <= 0 || b > 1<<60 {
			return "", false
		}
		return (b * calc.Bytes(num) / calc.Bytes(den)).Text(), true
	case calc.KindCount:
		n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
		if err != nil || n > 1<<60 || n*num/den <= 0 {
			return "", false
		}
		return strconv.FormatInt(n*num/den, 10), true
	}
	return Stepped(s, text, num > den)
}
