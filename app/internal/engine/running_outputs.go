package engine

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file converts how the files were read.

// chosenBrokers returns the request's [view.RunningBrokers].
func (j *job) chosenBrokers() map[string]int32 {
	chosen := map[string]int32{}
	for _, p := range link.Decode(j.Options.Get(view.RunningBrokers)) {
		key, _ := hex.DecodeString(p.Key) // see [outputs]
		if id, err := strconv.ParseInt(p.Value, 10, 32); err == nil {
			chosen[string(key)] = int32(id)
		}
	}
	return chosen
}

// withOneRowPerScript leaves out the parts of each output of collect.sh, such as that of kafka-topics.sh, unless they need attention.
func withOneRowPerScript(all []inventory.Output) (rows []inventory.Output) {
	var script inventory.Output
	for _, o := range all {
		isPart := o.File == script.File && script.FirstLine < o.FirstLine && o.LastLine <= script.LastLine
		if o.Kind == view.ScriptName {
			script = o
		} else if isPart && !o.Withholds && !o.Remove {
			continue
		}
		rows = append(rows, o)
	}
	return rows
}

// outputs converts the list of outputs. Their keys become names of fields, so they are encoded.
func outputs(all []inventory.Output) (rows []view.Output) {
	states := map[string]string{ //text:yes
		inventory.OutputUnused: "not needed", inventory.OutputReplaced: "replaced", inventory.OutputSkipped: "not understood",
	}
	for _, o := range withOneRowPerScript(all) {
		row := view.Output{File: o.File, FirstLine: o.FirstLine, LastLine: o.LastLine, Kind: view.Clip(o.Kind), State: view.OutputState(o.State),
			Remove: o.Remove, Key: hex.EncodeToString([]byte(o.Key)), Guessed: o.Guessed}
		row.Incomplete = o.State == inventory.OutputRead && o.Withholds && !o.Remove
		if o.Kind == view.SnapshotFormat {
			row.Kind = "snapshot" //text:yes
		}
		if o.Broker != nil {
			row.Broker = fmt.Sprint(*o.Broker)
		}
		if len(o.Candidates) > 0 {
			row.Candidates = o.Candidates
		}
		facts := []string{view.Clip(o.Host), cmp.Or(states[o.State], o.Detail)}
		if o.Broker != nil && row.Candidates == nil {
			facts[0] = fmt.Sprintf("broker %d", *o.Broker)
		}
		if o.Remove || row.Incomplete {
			facts[1] = states[o.State]
		}
		if o.Remove || row.Incomplete || o.State == inventory.OutputSkipped {
			row.Why = view.Sentence(core.Printable(o.Detail))
		}
		if row.Detail = core.Printable(strings.Join(slices.DeleteFunc(facts, func(fact string) bool { return fact == "" }), " · ")); row.Kind == "" {
			row.Detail = view.Capitalize(row.Detail)
		}
		rows = append(rows, row)
	}
	return rows
}
