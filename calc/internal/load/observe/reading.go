package observe

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/paste"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the state of each output while the files are read for one question. An output that cannot be read costs only
// itself. A file of which nothing can be read is an error.

// reading is one use of some files.
type reading struct {
	*Files
	rows  []row   // a copy
	used  []input // those that the inventory has, in its order
	found Reading // as far as [reading.build] knows it
}

func (f *Files) begin() *reading {
	return &reading{Files: f, rows: slices.Clone(f.rows), found: Reading{Candidates: map[int32][]int32{}}}
}

// read returns the inventory of the inputs, without the outputs that a reader refuses. With fallback, that includes ls.
func (r *reading) read(fallback bool, options inventory.Options, read Reader) *inventory.Inventory {
	inputs := slices.DeleteFunc(slices.Clone(r.inputs), func(in input) bool { return in.isFallback && !fallback })
	var inv *inventory.Inventory
	if fallback || options.Extracts || options.Resources { // the cached inventory has other inputs, or lacks what these options add
		inv = readKeepingSnapshot(sourcesOf(inputs), options, read)
	} else {
		inv = r.readOnce(inputs, options, read)
	}
	r.take(inputs, inv)
	addFilters(sourcesOf(r.used), inv)
	r.addReports(inv)
	return inv
}

// parsedInputs is the inventory of the inputs, before a reading has added to it.
type parsedInputs struct {
	version units.Version
	inv     *inventory.Inventory
}

// readOnce returns a copy of the inventory of the inputs. A scan needs it twice: for its scenario, and for its snapshot.
func (f *Files) readOnce(inputs []input, options inventory.Options, read Reader) *inventory.Inventory {
	known := f.parsed.Load()
	// A file that has failed, or that needs a parser, may be readable for the reader of this call.
	isCurrent := known != nil && known.version == options.Version
	if !isCurrent || known.inv.Err() != nil || known.inv.NeedsParser() {
		known = &parsedInputs{options.Version, readKeepingSnapshot(sourcesOf(inputs), options, read)}
		f.parsed.Store(known)
	}
	inv := *known.inv
	inv.Files = slices.Clone(inv.Files)
	inv.Warnings = slices.Clone(inv.Warnings)
	inv.Rates = slices.Clone(inv.Rates)
	inv.Sizes = slices.Clone(inv.Sizes)
	inv.LogDirs = slices.Clone(inv.LogDirs)
	return &inv
}

// take records what an inventory has made of some inputs, and removes the outputs that a reader has refused. The error of a
// document stays.
func (r *reading) take(inputs []input, inv *inventory.Inventory) {
	r.used = inputs
	if len(inv.Files) != len(inputs) { // the files cannot be paired with the inputs
		return
	}
	var files []inventory.File
	r.used = nil
	for i, file := range inv.Files {
		for _, at := range inputs[i].rows {
			row := &r.rows[at]
			row.isRefused = file.Error != ""
			// A fallback that fails too keeps the first problem of its row. One that succeeds ends that problem.
			if row.isRefused && (row.problem == nil || !inputs[i].isFallback) {
				row.problem = errors.New(file.Error)
			} else if !row.isRefused && inputs[i].isFallback {
				row.problem = nil
			}
			if row.kind() == shell.Text && file.Format != kafkaconf.FormatUnknown {
				row.Kind = string(file.Format)
			}
		}
		if file.Error == "" || r.rows[inputs[i].rows[0]].pasted == nil || file.NeedsParser {
			files = append(files, file)
			r.used = append(r.used, inputs[i])
		}
	}
	if len(files) < len(inv.Files) {
		inv.Files = files
	}
}

func sourcesOf(inputs []input) (sources []inventory.Source) {
	for _, in := range inputs {
		sources = append(sources, in.Source)
	}
	return sources
}

// countContents says how many brokers or topics each output of Kafka's tools adds to an inventory.
func (r *reading) countContents(inv *inventory.Inventory) {
	brokers, topics := map[int]map[int32]bool{}, map[int]int{}
	last := -1 // the row of the previous place, which usually has the next one too
	rowAt := func(p inventory.Place) int {
		if last < 0 || !r.rows[last].contains(p) {
			last = r.rowAt(p)
		}
		return last
	}
	for _, d := range inv.LogDirs {
		i := rowAt(d.Place)
		if brokers[i] == nil {
			brokers[i] = map[int32]bool{}
		}
		brokers[i][d.Broker] = true
	}
	for _, t := range inv.Topics {
		rows := map[int]bool{rowAt(t.Place): true}
		for _, s := range t.Settings {
			rows[rowAt(s.Place)] = true
		}
		for i := range rows {
			topics[i]++
		}
	}
	for i := range r.rows {
		switch row := &r.rows[i]; {
		case row.Detail != "":
		case brokers[i] != nil:
			row.Detail = textfmt.Count(len(brokers[i]), "broker", "brokers")
		case topics[i] > 0:
			row.Detail = textfmt.Count(topics[i], "topic", "topics")
			if row.pasted != nil && row.pasted.Joined != shell.Text {
				row.Detail = fmt.Sprintf("%s, with the output of %s", row.Detail, row.pasted.Joined)
			}
		}
	}
}

// reject records why the pieces of an output cannot be used. Without kinds, that applies to all of them.
func (r *reading) reject(out *hostRun, err error, strict bool, kinds ...shell.Kind) {
	for _, i := range out.rows {
		row := &r.rows[i]
		isWholeFile := row.pasted == nil // the listing of a saved plan
		isMeant := (row.kind().IsOfHost() && kinds == nil) || slices.Contains(kinds, row.kind())
		if row.problem == nil && (isWholeFile || isMeant) {
			row.problem, row.isStrict = err, strict
		}
	}
}

// matters reports whether a row that was not read may have sizes or configs.
func (r row) matters() bool {
	return r.pasted == nil || paste.MayHaveSizes(r.pasted) || paste.MayHaveConfigs(r.pasted)
}

// failures returns the problem of each file that has nothing readable, or a strict one, by the index of its source.
func (r *reading) failures() map[int]error {
	failed, readable, isOptional, matters := map[int]error{}, map[int]bool{}, map[int]bool{}, map[int]bool{}
	for _, row := range r.rows {
		// "du: cannot read '/data'" shows nothing, even if a second try has replaced it.
		hasFailed := row.pasted != nil && row.pasted.Failed != shell.Text && row.State != inventory.OutputRead
		isRead := row.problem == nil && row.State != inventory.OutputUnused && !hasFailed
		readable[row.source] = readable[row.source] || (isRead && row.kind() != shell.ID) // "node.id=2" alone shows nothing
		listsGroups := row.pasted != nil && paste.ListsGroups(row.pasted)
		isOptional[row.source] = isOptional[row.source] || row.isLog || listsGroups
		if listsGroups {
			failed[row.source] = cmp.Or(failed[row.source], errOnlyGroups)
		}
		if row.problem != nil && !matters[row.source] { // the first problem that matters is the one to report
			failed[row.source] = row.problem
			matters[row.source] = row.matters()
		}
	}
	hasContent := slices.Contains(slices.Collect(maps.Values(readable)), true)
	for source := range r.sources {
		failed[source] = cmp.Or(failed[source], errNoOutput)
		// A server.log without a failure, or the lag of consumer groups, beside df.
		isNotNeeded := isOptional[source] && hasContent && !matters[source]
		if readable[source] || isNotNeeded {
			delete(failed, source)
		}
	}
	for _, row := range r.rows {
		if row.isStrict {
			failed[row.source] = row.problem
		}
	}
	return failed
}

var (
	errNoOutput   = errors.New("no output of df, du, ls -l or Kafka's tools was found, and no storage setting")
	errOnlyGroups = errors.New("consumer groups show no disk usage; add the output of collect.sh or of kafka-log-dirs.sh --describe")
)

// err joins some failures, each with the name of its file.
func (r *reading) err(failed map[int]error) (err error) {
	for i, s := range r.sources {
		if failed[i] != nil {
			err = errors.Join(err, errorIn(s.Name, failed[i]))
		}
	}
	return err
}

func errorIn(file string, err error) error {
	return errors.New(inventory.Place{File: file}.Prefix(err.Error()))
}

// addSkipped adds a warning for each output of a paste that was not read, and may have sizes or configs.
func (r *reading) addSkipped(inv *inventory.Inventory, failed map[int]error) {
	for _, row := range r.rows {
		isSkipped := row.problem != nil && row.pasted != nil // such as cut JSON of kafka-log-dirs.sh below df
		if isSkipped && row.matters() && failed[row.source] == nil {
			n := paste.Skipped(row.pasted, row.problem.Error())
			inv.Warnings = append(inv.Warnings, inventory.Notice{Text: n.Text, File: row.File, Kind: n.Kind, Subject: n.Subject})
		}
	}
}

// finish adds to an inventory what was skipped, and the error of each file that it does not have yet.
func (r *reading) finish(inv *inventory.Inventory) *inventory.Inventory {
	failed := r.failures()
	r.addSkipped(inv, failed)
	read := inv.Files
	for i, s := range r.sources {
		isListed := func(f inventory.File) bool { return f.Name == s.Name && f.Error != "" }
		isOfDirectory := func(f inventory.File) bool { return f.Error == failed[i].Error() } // the reader gives it the directory's name
		if err := failed[i]; err != nil && !slices.ContainsFunc(inv.Files, isListed) && !slices.ContainsFunc(read, isOfDirectory) {
			format := inventory.Detect(s.Data, s.Name)
			inv.Files = append(inv.Files, inventory.File{Name: s.Name, Format: format, Error: err.Error(), Document: &inventory.Document{Format: format, Err: err}})
		}
	}
	return inv
}

// list returns the outputs with their final states.
func (r *reading) list() []inventory.Output {
	all := make([]inventory.Output, len(r.rows))
	for i, row := range r.rows {
		all[i] = row.Output
		switch {
		case row.isSuperseded:
			all[i].State = inventory.OutputUnused
		case row.problem == nil:
		case row.matters():
			all[i].State = inventory.OutputSkipped
			all[i].Detail = row.problem.Error()
			all[i].Withholds = true
		default:
			all[i].State, all[i].Detail = inventory.OutputUnused, ""
		}
	}
	return all
}

// contains reports whether a place is in an output.
func (r row) contains(p inventory.Place) bool {
	if r.File != p.File && r.File != FileOf(p.File) { // a place may name a part of the file, such as "paste (on k1)"
		return false
	}
	// A document has all lines of its file. A place without a line counts as line 1.
	return r.pasted == nil || (int64(r.FirstLine) <= max(p.Line, 1) && p.Line <= int64(r.LastLine))
}

// rowAt returns the last row that contains a place, or −1. The lines of hosts can be interleaved.
func (r *reading) rowAt(p inventory.Place) int {
	for i, row := range slices.Backward(r.rows) {
		if row.contains(p) {
			return i
		}
	}
	return -1
}

// markReplaced marks the outputs of Kafka's tools of which nothing is left in an inventory.
func (r *reading) markReplaced(inv *inventory.Inventory) {
	replaced := map[int]bool{}
	for _, n := range inv.Warnings {
		if n.Kind == kafkaconf.Replaced && n.Other.Line > 0 {
			replaced[r.rowAt(n.Other)] = true
		}
	}
	if len(replaced) == 0 {
		return
	}
	places := map[inventory.Place]bool{}
	for _, s := range inv.Sizes {
		places[s.Place] = true
	}
	for _, t := range inv.Topics {
		if t.Partitions != nil {
			places[t.Partitions.Place] = true
		}
		for _, s := range t.Settings {
			places[s.Place] = true
		}
	}
	for i := range replaced {
		if i >= 0 && !slices.ContainsFunc(slices.Collect(maps.Keys(places)), r.rows[i].contains) {
			r.replace(i)
		}
	}
}

func (r *reading) replace(i int) {
	r.rows[i].State, r.rows[i].Detail = inventory.OutputReplaced, "a later output shows the same"
}
