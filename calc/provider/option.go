package provider

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/model/instancetype"
	"github.com/partsize/partsize/calc/units"
)

// Option is a property of a service instance, as opposed to a topic setting.
type Option struct {
	Key, Label string
	Kind       core.Kind // KindSize, KindDuration, KindShift, KindCount or KindWord
	Default    string    // "": unknown unless specified
	Least      int64     // in the kind's unit
	Most       int64
	Words      []string // values of a KindWord; empty if they depend on the service
	Doc        string
	// Assumed explains why the default is only an assumption. It is empty for documented defaults.
	Assumed string
}

// Options returns all options in display order.
func Options() []Option { return slices.Clone(options) }

// maxDisk is the maximum of the options that are sizes: 1 EiB.
const maxDisk = int64(1) << 60

var options = []Option{
	{Key: "plan", Label: "Plan", Kind: core.KindWord, Doc: "Plan of the service. The default is the first plan listed."},
	{Key: "storage", Label: "Instance storage", Kind: core.KindSize, Least: 1, Most: maxDisk,
		Doc: "Storage size of the instance. On IBM Event Streams this is the usable storage, which excludes replicas. " +
			"Where each broker has its own disk, today's brokers share it."},
	{Key: "throughput", Label: "Throughput (MB/s)", Kind: core.KindCount, Least: 1, Most: 1_000_000,
		Doc: "Purchased throughput in MB/s, ingress plus egress. IBM Event Streams offers 150, 300 and 450."},
	{Key: "units", Label: "Units", Kind: core.KindCount, Default: "1", Least: 1, Most: 1000,
		Doc: "Throughput, processing or capacity units of an Event Hubs namespace."},
	{Key: "disk", Label: "Disk size", Kind: core.KindSize, Least: 1, Most: maxDisk,
		Doc: "Disk size per broker. On ApsaraMQ, the disk size of the whole instance."},
	{Key: "disk.max", Label: "Maximum disk size", Kind: core.KindSize, Least: 1, Most: maxDisk,
		Doc: "Upper limit for storage autoscaling, per broker."},
	{Key: "brokers", Label: "Brokers", Kind: core.KindCount, Default: "3", Least: 1, Most: 10_000, Doc: "Number of brokers in the cluster."},
	{Key: "volumes", Label: "Volumes per broker", Kind: core.KindCount, Default: "1", Least: 1, Most: 100,
		Doc: "Number of log directories per broker (JBOD). With more than one, disk is the size of each volume."},
	{Key: "vcpus", Label: "vCPUs", Kind: core.KindCount, Least: 1, Most: 100_000, Doc: "Number of vCPUs in the whole cluster."},
	{Key: "auto.scaling.target", Label: "Autoscaling target (%)", Kind: core.KindCount, Least: 1, Most: 100,
		Doc: "Disk usage, in percent, at which storage autoscaling starts."},
	{Key: "min.free", Label: "Minimum free space", Kind: core.KindSize, Least: 1, Most: maxDisk,
		Doc: "Free space per volume below which Strimzi's quotas plugin stops producers (minAvailableBytesPerVolume)."},
	{Key: "min.free.ratio", Label: "Minimum free share (%)", Kind: core.KindCount, Least: 1, Most: 99,
		Doc: "The same as a share of each volume, in whole percent: 0.2 or 20% (minAvailableRatioPerVolume)."},
	{Key: "broker.quota", Label: "Broker quota", Kind: core.KindCount, Least: 1, Most: 10_000,
		Doc: "Maximum number of brokers in an Amazon MSK cluster, if AWS has raised it."},
	{Key: "broker.size", Label: "Broker size", Kind: core.KindWord, Default: "large", Words: []string{"small", "large", "2xlarge", "4xlarge"},
		Doc: "Amazon MSK broker size: small (t3.small), large (large and xlarge), 2xlarge, or 4xlarge (and larger). An instance type such as kafka.m5.large also works."},
	{Key: "edition", Label: "Edition", Kind: core.KindWord, Default: "standard", Words: []string{"standard", "professional"},
		Doc: "Edition of an ApsaraMQ instance. With local storage or more than 7 days of retention, the default is professional."},
	{Key: "copies", Label: "Copies on disk", Kind: core.KindCount, Least: 1, Most: 10,
		Doc: "Number of times that a record counts towards the disk usage of an ApsaraMQ instance. The default follows from the edition."},
	{Key: "stored", Label: "Initial size (per partition)", Kind: core.KindSize, Default: "0", Most: maxDisk,
		Doc: "Data in each partition at the start of the simulation."},
	{Key: "time.zone", Label: "Cleanup time zone", Kind: core.KindShift, Default: "0", Least: -int64(units.Day), Most: int64(units.Day),
		Doc: "UTC offset of ApsaraMQ's daily cleanup at 04:00, such as 8h.", Assumed: "the source does not state the time zone of 04:00, so UTC is used"},
	{Key: "cleanup.period", Label: "Cleanup interval", Kind: core.KindDuration, Default: "10min", Least: int64(units.Second), Most: int64(units.Day),
		Doc: "Interval of ApsaraMQ's cleanup while disk usage is above a threshold.", Assumed: "the source does not state the interval of the periodic cleanup"},
	{Key: "daily.volume", Label: "Daily ingest volume", Kind: core.KindSize, Least: 0, Most: maxDisk,
		Doc: "Data written to the whole topic per day. Together with keep, it sets retention.bytes."},
	{Key: "keep", Label: "Retention period", Kind: core.KindDuration, Least: 1, Most: int64(36500 * units.Day),
		Doc: "How long the daily volume is retained. Together with daily.volume, it sets retention.ms and retention.bytes, unless they are specified."},
}

// OptionOf finds an option.
func OptionOf(key string) (*Option, bool) {
	for i := range options {
		if options[i].Key == key {
			return &options[i], true
		}
	}
	return nil, false
}

// parse reads the text of an option as a number, and checks its bounds. A word is only validated, and gives 0.
func (o *Option) parse(text string) (int64, error) {
	var n int64
	var err error
	switch o.Kind {
	case core.KindWord:
		word := strings.ToLower(strings.TrimSpace(text))
		if o.Key == "broker.size" {
			// An instance type such as kafka.m5.large also names a size. Express brokers are a plan of their own.
			if strings.HasPrefix(word, "express.") {
				return 0, &units.FieldError{Key: o.Key, Value: text, Problem: "is an Express broker", Hint: "replace it with plan=express"}
			}
			word = instancetype.Size(word)
		}
		if len(o.Words) > 0 && !slices.Contains(o.Words, word) { // plan has no list, because its values depend on the service
			return 0, &units.FieldError{Key: o.Key, Value: text, Problem: "is not one of " + strings.Join(o.Words, ", "), Nearest: closest(word, slices.Values(o.Words))}
		}
		return 0, nil
	case core.KindSize, core.KindDuration, core.KindShift:
		n, err = o.Kind.Number(text)
	default: // KindCount
		n, err = o.count(text)
	}
	if err != nil {
		err = at(err, o.Key, text)
		var wrong *units.FieldError
		if errors.As(err, &wrong) && wrong.WayOut() == "" { // every error must name a fix, and the parser's has none
			wrong.Hint = o.example()
		}
		return 0, err
	}
	switch {
	case n == 0 && o.Least > 0: // 0 is more likely to mean "unknown" than the minimum
		return 0, &units.FieldError{Key: o.Key, Value: text, Problem: "must be greater than 0", Hint: "remove this option if the value is unknown"}
	case n < o.Least:
		return 0, &units.FieldError{Key: o.Key, Value: text, Problem: "is below the minimum of " + show(o.Kind, o.Least), Nearest: show(o.Kind, o.Least)}
	case n > o.Most:
		return 0, &units.FieldError{Key: o.Key, Value: text, Problem: "is above the maximum of " + show(o.Kind, o.Most), Nearest: show(o.Kind, o.Most)}
	}
	return n, nil
}

// example is how to write a value of the option's kind.
func (o *Option) example() string {
	switch o.Kind {
	case core.KindSize:
		return "specify a size, such as 2TB"
	case core.KindDuration, core.KindShift:
		return "specify a duration, such as 1h"
	}
	return "specify a number, such as 3"
}

// count parses a whole number. It also accepts a percentage, and a rate for throughput.
func (o *Option) count(text string) (int64, error) {
	f, invalid := figure.Parse(strings.TrimSuffix(strings.TrimSpace(text), "%"), figure.Context{Want: figure.Count, Signed: true})
	switch {
	case invalid == nil:
		return f.Value, nil
	case o.Key == "throughput": // a rate such as 150MB/s; the option counts MB/s
		r, err := units.ParseRate(text)
		return r.PerSecond() / 1e6, err
	case o.Key == "min.free.ratio":
		// Strimzi writes a fraction, such as 0.2. A share is parsed in hundredths of a percent, and the option counts whole percent.
		if f, invalid = figure.Parse(text, figure.Context{Want: figure.Share}); invalid == nil && f.Value%100 == 0 {
			return f.Value / 100, nil
		}
		return 0, &units.FieldError{Value: text, Problem: "is not a whole percentage", Hint: "use two decimals, such as 0.05, or set min.free"}
	}
	return 0, &units.FieldError{Value: text, Problem: "is not a whole number"}
}

// at returns err with its key and value replaced.
func at(err error, key, value string) error {
	if err == nil {
		return nil
	}
	problems := core.Problems(err)
	if len(problems) == 0 {
		return err
	}
	return problems[0].At(key, value)
}

// show formats a number exactly, in a form that can be parsed again.
func show(kind core.Kind, n int64) string {
	switch {
	case n < 0: // such as -1 for unlimited, which has no unit
		return strconv.FormatInt(n, 10)
	case kind == core.KindSize:
		return SizeText(units.Bytes(n))
	case kind == core.KindDuration, kind == core.KindShift:
		return units.Millis(n).Text()
	}
	return strconv.FormatInt(n, 10)
}

// SizeText returns the shortest exact text for a size, in binary or decimal units: 1GiB, 50GB.
func SizeText(b units.Bytes) string { return b.ShortText() }

// OtherReading swaps a size's unit between decimal and binary, such as 2TB for 2TiB, and returns both values. ok is
// false if text is invalid or has no such unit.
func OtherReading(text string) (other string, meant, otherwise units.Bytes, ok bool) {
	f, invalid := figure.Parse(text, figure.Context{Want: figure.Size})
	if invalid != nil || f.Unit.Size <= 1 { // plain bytes are the same in both families
		return "", 0, 0, false
	}
	symbol := f.Unit.Symbol[:1] + "ib"
	if strings.Contains(f.Unit.Symbol, "i") {
		symbol = f.Unit.Symbol[:1] + "b"
	}
	f.Unit, meant = figure.Lookup(symbol), units.Bytes(f.Value)
	otherwise, err := units.ParseBytes(f.String())
	return f.String(), meant, otherwise, err == nil && otherwise != meant
}

// The options of storage autoscaling. Either turns it on.
const (
	MaxDiskKey       = "disk.max"
	ScalingTargetKey = "auto.scaling.target"
)
