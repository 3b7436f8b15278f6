package engine

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
)

func init() { handle(view.MeasuredPanel, (*job).measured) }

// inferred is the throughput that a measured size implies, in bytes per second for the whole topic.
type inferred struct {
	Topic string   `json:"topic"`
	Rate  float64  `json:"produce_bytes_per_second"`
	Low   float64  `json:"low"`
	High  *float64 `json:"high"` // nil without an upper bound
}

// measuredSize is what the JSON of an answer says about measured sizes. See docs/json/simulate.md.
type measuredSize struct {
	Measured struct {
		Bytes     calc.Bytes  `json:"bytes"`
		Retained  *calc.Bytes `json:"within_retention_bytes"`
		Indexes   calc.Bytes  `json:"index_bytes"`
		Agreement string      `json:"agreement"`
	} `json:"measured"`
	Inferred []inferred `json:"inferred"`
}

// measuredOf reads the measured size from the JSON of a simulated topic.
func measuredOf(a *calc.Answer) (s measuredSize) {
	data, err := report.JSON(a, report.Options{Input: a.Scenario.Input()})
	if err := errors.Join(err, json.Unmarshal(data, &s)); err != nil {
		panic(err)
	}
	return s
}

// rateText formats a throughput per second, or per day if it is very low.
func rateText(units answer.Units, perSecond float64) string {
	if perSecond < 100 {
		return sizeText(units, calc.Bytes(perSecond*86400)) + "/d"
	}
	return sizeText(units, calc.Bytes(perSecond)) + "/s"
}

// rateSetting returns a throughput as a value of topic.produce.
func rateSetting(units answer.Units, perSecond float64) string {
	return strings.Join(strings.Fields(rateText(units, perSecond)), "")
}

// text returns the inferred throughput and its range, divided among some partitions.
func (r *inferred) text(units answer.Units, partitions int64) view.Inferred {
	rate := func(total float64) string { return rateText(units, total/float64(partitions)) }
	if r.High == nil {
		return view.Inferred{Range: fmt.Sprintf("at least %s", rate(r.Low))}
	}
	return view.Inferred{Rate: rateSetting(units, r.Rate/float64(partitions)), Range: fmt.Sprintf("%s to %s", rate(r.Low), rate(*r.High))}
}

// withServiceDefaults returns the request's settings with the defaults of its service, if it has one.
func (j *job) withServiceDefaults() link.Pairs {
	if j.Options.Get(link.Service) == "" {
		return j.Settings
	}
	return link.Override(j.Settings, j.uncheckedInstance().Defaults)
}

// measured explains the main topic's measured size.
func (j *job) measured() (v view.Measured) {
	r, err := j.runOf(j.inputOf(j.withServiceDefaults()))
	if err != nil {
		return v // the view reports why the service's defaults do not apply
	}
	s, units := measuredOf(&r.Answer), answer.UnitsOf(&r.Answer)
	if len(s.Inferred) > 0 {
		v.PerTopic, v.PerPartition = s.Inferred[0].text(units, 1), s.Inferred[0].text(units, r.Scenario.Partitions())
	}
	v.Agreement = map[string]string{
		"agrees": "Agrees with the throughput", "larger": "More than the throughput explains", "smaller": "Less than the throughput explains",
	}[s.Measured.Agreement]
	if s.Measured.Retained == nil || s.Measured.Bytes == 0 {
		return v
	}
	v.Title = fmt.Sprintf("Measured size: %s with all replicas", sizeText(units, s.Measured.Bytes))
	v.Meter = s.meter(units, "Within retention")
	v.Caption = fmt.Sprintf("Indexes add about %s. du counts them, and Kafka's tools do not.", sizeText(units, s.Measured.Indexes))
	if len(v.Meter) > 1 && isUnexplained(&r.Answer) {
		v.Caption = "This split holds only if these settings are right." + " " + v.Caption
	} else if len(v.Meter) > 1 {
		v.Caption = "Kafka deletes only whole segments, so some data stays past retention." + " " + v.Caption
	}
	return v
}

// meter splits the size into the part that is past retention, if there is one, and the part that retention must keep.
func (s *measuredSize) meter(units answer.Units, retained string) (parts []view.MeterPart) {
	total, within := s.Measured.Bytes, *s.Measured.Retained
	share := 100 * float64(within) / float64(total)
	if within < total {
		parts = append(parts, view.MeterPart{Class: "t1", Share: 100 - share, Name: "Past retention", Amount: sizeText(units, total-within)})
	}
	return append(parts, view.MeterPart{Class: "t0", Share: share, Name: retained, Amount: sizeText(units, within)})
}

// isUnexplained reports whether the settings cannot explain the measured size or the age of the oldest record.
func isUnexplained(a *calc.Answer) bool {
	return slices.ContainsFunc(view.SizeKeys, a.Scenario.Input().IsSet) && slices.ContainsFunc(report.DetectFindings(a), func(f report.Finding) bool {
		return f.ID == "oldest-record-unexplained" || f.ID == "size-above-expected"
	})
}

// inferredRates returns the throughput of each topic whose measured size gives one, as a value of topic.produce.
func inferredRates(sized *answer.Answer) map[string]string {
	var data bytes.Buffer
	var s measuredSize
	if err := errors.Join(sized.Write(&data, answer.JSON), json.Unmarshal(data.Bytes(), &s)); err != nil {
		panic(err)
	}
	rates := map[string]string{}
	for _, r := range s.Inferred {
		if r.High != nil {
			rates[r.Topic] = rateSetting(answer.DecimalUnits(), r.Rate)
		}
	}
	return rates
}
