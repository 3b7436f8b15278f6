package render

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// checkJSON is the format partsize-check/1. Sizes are in bytes.
type checkJSON struct {
	Format  string `json:"format"`
	Service string `json:"service"`
	Plan    string `json:"plan,omitempty"`
	Verdict string `json:"verdict"` // effect of the deciding verdict
	Breach  bool   `json:"breach"`
	subjectJSON
	Reserved    *reservedJSON     `json:"reserved,omitempty"`
	Usage       *diskUsageJSON    `json:"usage,omitempty"`
	Disk        *diskJSON         `json:"disk,omitempty"`
	Verdicts    []verdictJSON     `json:"verdicts"`
	Assumptions []core.Assumption `json:"assumed"`
	Warnings    []string          `json:"warnings"`
}

// subjectJSON describes the checked topics.
type subjectJSON struct {
	Topics     int      `json:"topics"`
	Partitions int64    `json:"partitions"`
	Assumed    []string `json:"partitions_assumed"` // topics without a partition count
	Internal   []string `json:"internal"`           // internal topics, which are not checked
}

type reservedJSON struct {
	Storage   *units.Bytes        `json:"storage_bytes"` // null: not known
	Limit     *units.Bytes        `json:"limit_bytes"`
	Reserved  units.Bytes         `json:"reserved_bytes"`
	Percent   string              `json:"percent,omitempty"`
	Simulated *units.Bytes        `json:"simulated_bytes,omitempty"`
	Topics    []reservedTopicJSON `json:"topics"`
}

type reservedTopicJSON struct {
	Topic      string      `json:"topic"`
	Partitions int64       `json:"partitions"`
	Assumed    bool        `json:"partitions_assumed,omitempty"`
	Each       units.Bytes `json:"partition_bytes"`
	Total      units.Bytes `json:"bytes"`
	Percent    string      `json:"percent,omitempty"`
	Fit        *int64      `json:"more_partitions_fit,omitempty"`
	Ignored    []string    `json:"ignored,omitempty"`
}

type diskJSON struct {
	Size     units.Bytes      `json:"bytes"`
	Peak     units.Bytes      `json:"peak_bytes"`
	PeakAt   units.Millis     `json:"peak_at_ms"`
	Cleaning map[string]int64 `json:"cleanings"`
	Kept     []keptJSON       `json:"topics"`
	Assumed  []string         `json:"assumed"`
}

type keptJSON struct {
	Topic      string        `json:"topic"`
	Configured units.Millis  `json:"retention_ms"`
	Least      *units.Millis `json:"kept_at_least_ms"` // null: nothing was deleted
	Most       units.Millis  `json:"kept_at_most_ms"`
	Forced     int64         `json:"segments_before_their_time"`
}

type verdictJSON struct {
	Service  string            `json:"service"`
	Plan     string            `json:"plan,omitempty"`
	Rule     string            `json:"rule,omitempty"`
	Topic    string            `json:"topic,omitempty"`
	Effect   provider.Effect   `json:"effect"`
	Breach   bool              `json:"breach"`
	Error    string            `json:"error,omitempty"`
	Sentence string            `json:"sentence"`
	Fixes    []fixJSON         `json:"fixes,omitempty"`
	Missing  []string          `json:"missing,omitempty"`
	Assumed  []core.Assumption `json:"assumed,omitempty"` // only with --service all
	Others   int               `json:"more_rules,omitempty"`
	Source   *provider.Source  `json:"source,omitempty"`
}

type fixJSON struct {
	Text  string       `json:"text"`
	Key   string       `json:"key,omitempty"`
	Value string       `json:"value,omitempty"`
	Also  []changeJSON `json:"also,omitempty"`
	Unset []string     `json:"unset,omitempty"`
	Loses bool         `json:"retains_less,omitempty"`
}

type changeJSON struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

type diskUsageJSON struct {
	Scope     provider.StorageScope `json:"scope"`
	Peak      units.Bytes           `json:"peak_bytes"`
	Size      units.Bytes           `json:"disk_bytes,omitempty"`
	Percent   string                `json:"percent,omitempty"`
	Brokers   int64                 `json:"brokers,omitempty"`
	Unbounded bool                  `json:"unbounded"`
}

// checkAllJSON is the format partsize-check-all/1.
type checkAllJSON struct {
	Format string `json:"format"`
	Breach bool   `json:"breach"`
	subjectJSON
	Services    []verdictJSON     `json:"services"`
	Assumptions []core.Assumption `json:"assumed"`
	Warnings    []string          `json:"warnings"`
}

func (c *Service) resultJSON(breach bool) checkJSON {
	j := checkJSON{
		Format: "partsize-check/1", Service: c.Request.Service.ID, Plan: c.Request.Plan().ID,
		Verdict: c.Decides.Effect.String(), Breach: breach, subjectJSON: c.subject(),
		Assumptions: append([]core.Assumption{}, c.Assumed...), Warnings: append([]string{}, c.Warnings...),
	}
	if c.Account != nil {
		j.Reserved = reservedOf(c.Account, c.Request)
	}
	if u := c.Usage; u != nil {
		j.Usage = &diskUsageJSON{u.Scope, u.Used, u.Size, u.Percent, u.Brokers, u.Unbounded}
	}
	if c.Disk != nil {
		j.Disk = diskOf(c.Disk)
	}
	for _, v := range c.Verdicts {
		j.Verdicts = append(j.Verdicts, verdictOf(v))
	}
	return j
}

func (c *Service) tableJSON(breach bool) checkAllJSON {
	j := checkAllJSON{
		Format: "partsize-check-all/1", Breach: breach, subjectJSON: c.subject(),
		Assumptions: c.Assumed, Warnings: append([]string{}, c.Warnings...),
	}
	for _, row := range c.Rows {
		v := verdictOf(row.Verdict)
		v.Others, v.Assumed = row.Others, row.Assumed
		j.Services = append(j.Services, v)
	}
	return j
}

func (c *Service) subject() subjectJSON {
	s := subjectJSON{Topics: len(c.Request.Topics), Assumed: []string{}, Internal: append([]string{}, c.Internal...)}
	for i := range c.Request.Topics {
		t := &c.Request.Topics[i]
		s.Partitions += max(t.Partitions, 1)
		if t.Uncounted() {
			s.Assumed = append(s.Assumed, t.Name)
		}
	}
	return s
}

func verdictOf(v provider.Verdict) verdictJSON {
	j := verdictJSON{Service: v.Service, Plan: v.Plan, Rule: v.Rule, Topic: v.Topic, Effect: v.Effect, Breach: v.Breach(), Error: v.Error, Sentence: v.Sentence, Missing: v.Missing}
	for _, f := range v.Fixes {
		fix := fixJSON{Text: f.Text, Key: f.Main.Target(), Value: f.Main.Value, Unset: f.Unset, Loses: f.Loses}
		for _, p := range f.Also {
			fix.Also = append(fix.Also, changeJSON{p.Target(), p.Value})
		}
		j.Fixes = append(j.Fixes, fix)
	}
	if v.Rule != "" {
		j.Source = &v.Source
	}
	return j
}

func reservedOf(a *provider.Account, r provider.Request) *reservedJSON {
	j := &reservedJSON{Reserved: a.Reserved, Topics: []reservedTopicJSON{}}
	if a.Known {
		j.Storage, j.Limit, j.Percent = &a.Storage, &a.Limit, a.Percent()
	}
	if u, ok := provider.ReservedUse(r); ok {
		j.Simulated = &u.Simulated
	}
	for _, d := range a.Topics {
		one := reservedTopicJSON{Topic: d.Topic, Partitions: d.Partitions, Assumed: d.Assumed, Each: d.Each, Total: d.Total, Ignored: d.Ignored}
		if a.Known {
			fit := a.Fit(d.Each)
			one.Fit, one.Percent = &fit, a.PercentOf(d)
		}
		j.Topics = append(j.Topics, one)
	}
	return j
}

func diskOf(d *provider.Disk) *diskJSON {
	j := &diskJSON{Size: d.Size, Peak: d.Peak.Bytes, PeakAt: d.Peak.At, Cleaning: map[string]int64{}, Assumed: d.Assumed}
	for kind, n := range d.Counts {
		if n > 0 {
			j.Cleaning[cleaningCodes[kind]] = n
		}
	}
	for _, k := range d.Kept {
		one := keptJSON{Topic: k.Topic, Configured: k.Configured, Most: k.Most, Forced: k.Forced}
		if k.Least != units.Never {
			one.Least = &k.Least
		}
		j.Kept = append(j.Kept, one)
	}
	return j
}

// cleaningCodes are the keys of "cleanings". Unlike [provider.Cleaning.String], they are never translated.
//
//text:no
var cleaningCodes = [...]string{provider.Daily: "daily", provider.Periodic: "periodic", provider.Expired: "expired", provider.Forced: "forced",
	provider.Purge: "purge", provider.Protected: "write-protected", provider.Released: "writable again"}
