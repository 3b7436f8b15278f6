package answer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Invalid is the error for bad input. It has all problems that could be found at once.
type Invalid struct {
	Problems []Problem
	Warnings []string
	// NeedsTopic reports that the question is about one topic, and [Input.Topic] must select it among several.
	NeedsTopic bool
	// Outputs is how a [Scan] has read the files.
	Outputs []inventory.Output

	json           func() ([]byte, error)
	growthReadings []string
}

// Readings returns a spelling for each meaning of a setting's value, if those meanings depend on other settings. A disk.growth in
// percent has two. For the other ambiguous values, see [link.Readings].
func (e *Invalid) Readings(key string) []string {
	if key != scenario.GrowthKey {
		return nil
	}
	return e.growthReadings
}

// Problem is one mistake in the input.
type Problem struct {
	Text  string // names the place, the mistake and usually the fix
	Hint  string // a fix that several problems may share, or ""
	Key   string // the setting or flag at fault, if there is one
	Topic string // the topic at fault, if there is one
	Field string // for a question about the cluster of a link, the field of the page, if there is one
}

// Error returns one line per problem.
func (e *Invalid) Error() string {
	lines := make([]string, len(e.Problems))
	for i, p := range e.Problems {
		lines[i] = p.Text
	}
	return strings.Join(lines, "\n")
}

// JSON returns the problems and warnings in the JSON format of the question.
func (e *Invalid) JSON() ([]byte, error) { return e.json() }

// listsSettings is the hint for an unknown setting that resembles no key.
const listsSettings = `run "partsize settings" for the list` //text:yes

// invalidTopics returns the error for a review that has failed, or nil.
func invalidTopics(r *scenario.Review, in core.Input, asJSON func([]*units.FieldError, report.Options) ([]byte, error)) error {
	if !r.Failed() {
		return nil
	}
	e := &Invalid{Warnings: r.Warnings, NeedsTopic: r.NoSelection}
	places := map[*units.FieldError]report.Place{}
	for _, p := range r.Arguments {
		e.Problems = append(e.Problems, Problem{Text: scenario.ArgumentText(p), Hint: p.Hint, Key: p.Key})
	}
	for _, p := range r.Problems {
		if p.WayOut() == "" && p.Problem == core.ProblemUnknownSetting {
			p.Hint = listsSettings
		}
		if at, located := r.Places[p]; located {
			places[p] = report.Place(at)
		}
		e.Problems = append(e.Problems, Problem{Text: r.Places[p].Prefix(report.ProblemText(p)), Key: p.Key})
	}
	e.json = func() ([]byte, error) {
		return asJSON(slices.Concat(r.Arguments, r.Problems), report.Options{Input: in, Warnings: r.Warnings, Places: places})
	}
	return e
}

// invalidCluster returns the error for the problems of a question about a whole cluster.
func (j *job) invalidCluster(err error, warnings []string, asJSON func() ([]byte, error)) error {
	if stopped(err) {
		return err
	}
	e := &Invalid{Warnings: warnings, json: asJSON, growthReadings: j.scenario.in.GrowthReadings()}
	for i, p := range cluster.ProblemsOf(err) {
		one := Problem{Text: p.Error(), Key: cmp.Or(p.Setting, p.Path), Topic: p.Topic, Field: j.scenario.in.Input.FieldOf(p)}
		if p.File == scenario.FormFile {
			one.Text = p.Text
		}
		if j.scenario.in.Input.IsRenamed(one.Field) {
			one.Text = fmt.Sprintf("%s: %s", one.Field, one.Text)
		}
		if i < len(j.scenario.in.Input.Problems) { // the caller's own come first
			one.Hint = j.scenario.in.Input.Problems[i].Hint
		} else if p.ResemblesNoKey {
			one.Hint = listsSettings
		}
		e.Problems = append(e.Problems, one)
	}
	return e
}

// refuse returns the problems of a cluster's input as the error of a question.
func (j *job) refuse(err error, warnings ...string) error {
	return j.invalidCluster(err, warnings, func() ([]byte, error) { return cluster.ProblemsJSON(err, warnings) })
}

// stopped reports whether an error means that the question was canceled.
func stopped(err error) bool { return errors.Is(err, cluster.ErrStopped) }
