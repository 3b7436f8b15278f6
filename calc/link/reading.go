package link

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/serviceoption"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Reading is a setting with its key, and its value in plain notation.
type Reading struct {
	Key, Value string
	Doubt      string    // a clause with both meanings of an ambiguous text, or ""
	Other      core.Pair // the meaning that was not used
}

// ReadSetting reads a setting as people write it. The name is a key, or a usual name with an optional unit, such as "rf" or
// "Messages/s". The error is a [*units.FieldError].
func ReadSetting(name, text string) (Reading, error) {
	r, err := notation.Read(provider.KafkasName(name), text)
	if err != nil {
		return Reading{}, err
	}
	if r.Key == names.Topics {
		return Reading{}, &units.FieldError{Key: name, Value: text, Problem: "is not a setting", Hint: "add a row for each topic"}
	}
	if key := notation.RealKey(name, r.Key); key != "" {
		r.Doubt = cmp.Or(r.Doubt, notation.IgnoredText(name, key))
	}
	return Reading{Key: r.Key, Value: r.Value, Doubt: r.Doubt, Other: r.Other}, nil
}

// Readings returns a spelling for each meaning of a text that [ReadSetting] refuses as ambiguous, such as 500GiB and 500GB for 500G.
// Any other text has none.
func Readings(name, text string) (spellings []string) {
	r, _ := notation.Read(provider.KafkasName(name), text) // only an error offers any
	for _, reading := range r.Offered {
		spellings = append(spellings, reading.Text)
	}
	return spellings
}

// WithKeys returns the pairs of a link with keys in place of usual names. It changes a value only if the key cannot hold it as it is
// written. The pairs that [ReadSetting] cannot read, and the options of the link's service, stay as they are. What a name says beyond
// its key follows as further pairs.
func WithKeys(pairs Pairs) Pairs {
	service, read := pairs.Get(Service), slices.Clone(pairs)
	var misleading []string
	isAverage := false
	for i, p := range pairs {
		name := provider.KafkasName(p.Key)
		if IsOption(name) && !notation.IsKey(name) && !yieldsToName(pairs, p, service) || !notation.NeedsReading(name) {
			continue
		}
		if names.HasTopic(name) { // b:throughput is for topic b, and no name of the throughput in bytes
			continue
		}
		if name == diskGrowth { // its question reads any notation, so the form can show it as it was typed
			continue
		}
		if row, _, _ := core.SettingOf(name); row.Kind == core.KindFlag { // a link has only true and false
			continue
		}
		r, err := notation.Read(name, p.Value)
		if err != nil || !notation.IsKey(r.Key) {
			continue
		}
		if r.Pair != p && new(core.Input).Set(name, p.Value) != nil {
			read[i] = r.Pair
		}
		isAverage = isAverage || r.IsAverageThroughput() && name != r.Key
		if notation.RealKey(name, r.Key) != "" || notation.MayMeanToday(name, r.Key) {
			misleading = append(misleading, name+":"+read[i].Value)
		}
	}
	if isAverage && read.Get("topic.peak") != "" && read.Get(notation.PeakIncluded.Key) == "" {
		read = append(read, notation.PeakIncluded)
	}
	if misleading != nil {
		read = read.With(notation.WrittenOption, strings.Join(misleading, "/"))
	}
	return withPeakRate(read)
}

// withPeakRate replaces a peak such as 3x by its rate. A link has the partition count, so its throughput may be per partition.
func withPeakRate(pairs Pairs) Pairs {
	if i := slices.IndexFunc(pairs, func(p core.Pair) bool { return p.Key == "topic.peak" }); i >= 0 && len(pairs.Only("produce", "topic.produce")) > 0 {
		rate := cmp.Or(pairs.Get("topic.produce"), TopicThroughput(Input(pairs.Only("produce", "partitions", "num.partitions"))))
		pairs[i] = notation.WithPeakRates(Pairs{pairs[i], {Key: "topic.produce", Value: rate}})[0]
	}
	return pairs
}

// yieldsToName reports whether an option is the usual name of the write throughput. A stored link may have one that is left from
// another service.
func yieldsToName(pairs Pairs, option core.Pair, service string) bool {
	if option.Key != "throughput" || slices.ContainsFunc(pairs.Without(option.Key).Edits(), notation.IsLoad) {
		return false
	}
	hasLoad := strings.Contains(pairs.Get(ServiceTopics), "produce") ||
		slices.ContainsFunc(FurtherTopics(pairs), func(t FurtherTopic) bool { return slices.ContainsFunc(t.Settings.Edits(), notation.IsLoad) })
	return !serviceoption.IsPurchased(service, option.Value, hasLoad)
}

// Ambiguous returns the problem of a name such as disk.usage, which can be the usage limit or today's level, or else nil. Only a setting
// that somebody has just typed is refused. A stored one sets the limit.
func Ambiguous(p core.Pair) *units.FieldError {
	r, err := notation.Read(p.Key, p.Value)
	if err != nil || !notation.NeedsReading(p.Key) || !notation.MayMeanToday(p.Key, r.Key) {
		return nil
	}
	share := r.Value
	if !strings.HasSuffix(share, "%") { // disk.used needs the unit
		share = textfmt.Decimal(r.Figure.Value, 2) + "%"
	}
	return &units.FieldError{Key: p.Key, Value: p.Value, Problem: "can be the usage limit or today's level",
		Hint: fmt.Sprintf("use max.disk.usage=%[1]s for the limit, or disk.used=%[1]s for today's level", share)}
}
