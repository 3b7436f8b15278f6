package scene

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
)

// Encode returns the scene as JSON.
//
// Deprecated: Use encoding/json.
func (s *Scene) Encode() string {
	data, _ := json.Marshal(s) // a Scene has only strings, integers and booleans
	return string(data)
}

// Decode parses the output of [Scene.Encode]. ok is false for any other text.
//
// Deprecated: Use encoding/json.
func Decode(text string) (s *Scene, ok bool) {
	s = &Scene{}
	return s, strings.HasPrefix(text, "{") && json.Unmarshal([]byte(text), s) == nil
}

// Job is a cluster to simulate.
type Job struct {
	Files []fleet.File
	// Read reads the files that are not descriptions. If it is nil, [inventory.Read] does.
	Read func([]inventory.Source, inventory.Options) *inventory.Inventory `json:"-"`
	// Topics and Settings are as in [fleet.Input].
	Topics   []string
	Settings []calc.Pair
	Form     string // name of the file that a form generated; its problems have no line numbers
	Size     string // size of the log directories that have none; "" if unknown
	Feed     string // total throughput of the measured partitions that have none; may be ""
}

// Work simulates the job's cluster. If it is cancelled or fails, the previous result stays available.
//
// Deprecated: Use answer.Ask and [Desk.Show].
func (d *Desk) Work(job Job, progress func(done, all int) bool) {
	in := scenario.Input{Input: fleet.Input{Files: job.Files, Topics: job.Topics, Settings: job.Settings}, DirSize: job.Size, Feed: job.Feed}
	if fleet.Sources(job.Files) != nil {
		in.Read = job.Read
	}
	c, err := scenario.Load(in).Cluster()
	var result *fleet.Result
	if err == nil {
		result, err = cluster.RunWorst(c.Description, 0, progress)
	}
	if err == nil {
		result.Assumed = fleet.MergeAssumptions(c.Assumed, result.Assumed)
		d.Show(result, slices.Concat(c.Warnings, result.Warnings))
	} else if err != fleet.ErrStopped {
		d.wrong = problems(err, job.Form)
	}
}

// problems converts an error to a list for display.
func problems(err error, form string) (all []Problem) {
	for _, p := range fleet.ProblemsOf(err) {
		one := Problem{Text: p.Error(), Setting: p.Setting, Topic: p.Topic}
		if p.File == form && form != "" {
			one.Text, one.Path = p.Text, p.Path
		}
		all = append(all, one)
	}
	if more := len(all) - maxNotes; more > 0 {
		all = append(all[:maxNotes], Problem{Text: fmt.Sprintf("%d more not shown", more)})
	}
	return all
}
