package observe

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/partsize/partsize/calc/internal/parse/collected"
	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/internal/parse/paste"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// Files is the user's files, with each paste split into its outputs. It does not change once it is made.
type Files struct {
	sources []inventory.Source
	rows    []row
	outputs []*hostRun
	inputs  []input
	logs    []brokerText
	twins   []int     // see [Reading.Twins]
	scripts []*script // the output of collect.sh that counts for each broker
	later   []*script // the incomplete ones that an older one has replaced; their configs still count

	parsed atomic.Pointer[parsedInputs] // a cache; see [Files.readOnce]
}

// row is an entry of the list of outputs, with what is known of it before any reader has run.
type row struct {
	inventory.Output
	source  int
	pasted  *shell.Output // nil for a document
	problem error         // why it cannot be read
	// isStrict reports that its problem is an error although its file has other outputs.
	isStrict bool
	// isCollected reports that the output of collect.sh replaces it.
	isCollected bool

	// A [reading] sets the rest.
	isRefused    bool // by a reader of package inventory
	isLog        bool // of a broker, in a scan
	isSuperseded bool // another kind of output shows the same more exactly
}

func (r row) kind() shell.Kind {
	if r.pasted == nil {
		return shell.Text
	}
	return r.pasted.Kind
}

// input is a file for [inventory.Read].
type input struct {
	inventory.Source
	rows []int
	// isFallback reports that it counts only if no snapshot is built. The readers of sizes then accept more than this package does.
	isFallback bool
}

// brokerText is all of a file that may be the log of one broker.
type brokerText struct {
	inventory.Source
	rows []int
}

// Split splits the pastes among some files. brokers has the user's choice of a broker, by [inventory.Output.Key], and may be nil.
func Split(sources []inventory.Source, brokers map[string]int32) *Files {
	f := &Files{sources: sources}
	pasted, scripts, errs := make([][]*shell.Output, len(sources)), make([][]*script, len(sources)), make([]error, len(sources))
	for i, s := range sources {
		var files []*collected.File
		pasted[i], files, errs[i] = paste.Split(s.Name, s.Data, inventory.Detect)
		for _, file := range files {
			scripts[i] = append(scripts[i], readScript(file, i, s.Name, len(files) == 1, brokers))
		}
	}
	f.chooseScripts(slices.Concat(scripts...))
	for i, s := range sources {
		err := errs[i]
		if len(pasted[i])+len(scripts[i]) > 0 { // terminal output
			f.addPaste(i, pasted[i], scripts[i], brokers)
			continue
		}
		r := row{File: s.Name, State: inventory.OutputRead, source: i, problem: err}
		rows := []int{len(f.rows)}
		switch {
		case extract.Listing.Is(s.Data): // the df and ls of a saved plan
			var out *hostRun
			out, r.problem = readExtract(s.Name, s.Data, len(f.rows))
			r.Kind = string(kafkaconf.FormatListing)
			r.Host = out.host
			r.Key = out.hostKey
			if id, chosen := brokers[r.Key]; chosen && out.id == nil {
				out.id = &id
			}
			out.rows = rows
			f.outputs = append(f.outputs, out)
		case err == nil: // a document, such as server.properties, or a broker's log
			f.inputs = append(f.inputs, input{Source: s, rows: rows})
			f.logs = append(f.logs, brokerText{s, rows})
		}
		f.rows = append(f.rows, r)
	}
	f.replacePastes()
	return f
}

// AreOf reports whether the files were made from some sources.
func (f *Files) AreOf(sources []inventory.Source) bool {
	return slices.EqualFunc(f.sources, sources, func(a, b inventory.Source) bool { return a.Name == b.Name && bytes.Equal(a.Data, b.Data) })
}

// HasMeasurements reports whether a file has the output of df, du or ls.
func HasMeasurements(s inventory.Source) bool {
	return len(Split([]inventory.Source{s}, nil).outputs) > 0
}

// addPaste adds the outputs of a file.
func (f *Files) addPaste(source int, outputs []*shell.Output, scripts []*script, brokers map[string]int32) {
	s := f.sources[source]
	isAlone := len(outputs)+len(scripts) == 1
	var pieces []*piece
	var labels []string
	texts := map[string][]int{}
	seen := map[shell.Kind]bool{}
	for i, o := range outputs {
		// The rows keep the order of the text, so each output of collect.sh above this output comes first.
		for ; len(scripts) > 0 && scripts[0].First < o.Last; scripts = scripts[1:] {
			f.addScript(scripts[0], seen)
		}
		at := len(f.rows)
		r := newRow(s.Name, source, o)
		// No reader gets a command such as "kafka-configs.sh --alter --add-config retention.ms=-1", or a remark such as "Hello!".
		isUnread := o.Kind == shell.Change || (o.Kind == shell.Text && !paste.IsDocument(o, inventory.Detect))
		switch {
		case o.Kind.IsOfHost(): // it becomes a piece below
		case isUnread:
			r.State = inventory.OutputUnused
			if paste.WasRetried(outputs, i) { // "du: cannot read '/data'", and then the same command with sudo
				r.State = inventory.OutputReplaced
				r.Detail = "the command failed, and was run again"
			} else if problem := paste.Problem(o); problem != "" {
				r.problem = errors.New(problem)
			}
		case isAlone: // the reader gets the file unchanged
			f.inputs = append(f.inputs, input{Source: s, rows: []int{at}})
		default:
			f.addInput(s.Name, o, at, seen)
		}
		mayBeLog := o.Kind == shell.Log || o.Kind == shell.Text
		if mayBeLog {
			if texts[o.Label] == nil {
				labels = append(labels, o.Label)
			}
			texts[o.Label] = append(texts[o.Label], at)
		}
		namesBroker := mayBeLog && idIn(o) != nil // "node.id=7" below "cat meta.properties"
		if o.Kind.IsOfHost() || namesBroker {
			p, err := readPiece(o, at)
			r.problem = cmp.Or(r.problem, err)
			if p != nil {
				pieces = append(pieces, p)
			} else if o.Kind == shell.Ls || o.Mixed {
				// No snapshot can use it, but the readers of sizes may still find its topics.
				f.inputs = append(f.inputs, input{Name: s.Name, Data: paste.Text(o), rows: []int{at}, isFallback: true})
			}
		}
		f.rows = append(f.rows, r)
	}
	for _, s := range scripts {
		f.addScript(s, seen)
	}
	for _, label := range labels {
		text := brokerText{s, texts[label]}
		if !isAlone {
			text.Data = paste.Text(f.pasted(text.rows)...)
		}
		f.logs = append(f.logs, text)
	}
	f.addHosts(source, pieces, brokers)
}

// addInput passes an output of a file to the readers. seen has the kinds of the earlier ones.
func (f *Files) addInput(file string, o *shell.Output, row int, seen map[shell.Kind]bool) {
	part := inventory.Source{Name: file, Data: paste.Text(o)}
	if seen[o.Kind] {
		part.Name = withLine(file, o.First)
	}
	f.inputs = append(f.inputs, input{Source: part, rows: []int{row}})
	seen[o.Kind] = true
}

func newRow(file string, source int, o *shell.Output) row {
	r := row{source: source, pasted: o,
		Output: inventory.Output{File: file, FirstLine: o.First, LastLine: o.Last, Kind: o.Kind.String(), State: inventory.OutputRead}}
	if o.Kind.IsOfHost() || o.Failed.IsOfHost() {
		r.Host = o.Label
	}
	if r.Kind == "" && o.First <= o.Prompt { // the output of another program, with its command
		r.Kind = o.Program
	}
	r.Kind = cmp.Or(o.Failed.String(), r.Kind)
	return r
}

func (f *Files) pasted(rows []int) (outputs []*shell.Output) {
	for _, i := range rows {
		outputs = append(outputs, f.rows[i].pasted)
	}
	return outputs
}

func withLine(name string, line int) string { return fmt.Sprintf("%s%s%d)", name, runMark, line) } //text:no

// addHosts adds an output for each run on each host of a file.
func (f *Files) addHosts(source int, pieces []*piece, brokers map[string]int32) {
	file := f.sources[source].Name
	_, isNamed := idInName(file)
	hosts := slices.DeleteFunc(hostsOf(pieces, isNamed), func(h *host) bool { return !h.hasOutput() })
	for _, p := range pieces {
		if p.Kind == shell.ID || (p.Kind == shell.Text && !paste.IsDocument(p.Output, inventory.Detect)) {
			f.rows[p.row].State = inventory.OutputUnused // unless its host has an output
		}
	}
	taken, twins := map[string]bool{}, map[string]int{}
	for i, title := range titles(hosts) {
		h, name := hosts[i], file
		if len(hosts) > 1 {
			name += hostMark + title + ")"
		}
		if h.isTwin && h.id == nil { // only a repeated mount point or partition suggests that it is another host
			f.twins = append(f.twins, h.runs[0][0].row)
		}
		twins[h.label]++
		key := fmt.Sprintf("%s\n%s\n%d", file, h.label, twins[h.label]) //text:no
		id := h.id
		if chosen, ok := brokers[key]; ok && id == nil {
			id = &chosen
		}
		for _, run := range h.runs {
			for _, part := range apartFromTotals(run) {
				out := newHostRun(name)
				if taken[name] {
					out.name = withLine(name, part[0].First)
				}
				taken[name] = true
				out.id = id
				out.isStated = h.id != nil
				out.host = h.label
				// The place is that of the first output that is more than a line such as node.id=2.
				out.place = part[max(slices.IndexFunc(part, func(p *piece) bool { return p.id == nil }), 0)].Place
				out.file = strconv.Itoa(source)
				out.hostKey = strconv.Itoa(source) + "\n" + strconv.Itoa(i)
				// A heading such as "== broker-2" names a broker. The number of a host, as in "ssh broker-2 df", may be another one.
				isNamedByHost := len(hosts) > 1 && out.named != nil && id == nil
				isHeading := out.place.Heading == title && out.place.Route == ""
				out.isGuess = isNamedByHost && !isHeading
				if len(hosts) > 1 && strings.Contains(title, twinMark) { // "broker-0 at line 9" is a second host with that name
					out.named = nil
				}
				for _, p := range part {
					f.rows[p.row].Key = key
					f.rows[p.row].State = inventory.OutputRead
					if len(hosts) > 1 && p.Kind.IsOfHost() {
						f.rows[p.row].Host = title
					}
				}
				f.addRun(out, part)
			}
		}
	}
}

// apartFromTotals gives each output of du that shows no log directory a part of its own, so that its pipe does not count as
// shortening the list of partitions.
func apartFromTotals(run []*piece) [][]*piece {
	parts := [][]*piece{nil}
	for _, p := range run {
		if p.Kind == shell.Du && !p.hasSizes && p.duDirs == nil {
			parts = append(parts, []*piece{p})
		} else {
			parts[0] = append(parts[0], p)
		}
	}
	return slices.DeleteFunc(parts, func(part []*piece) bool { return part == nil })
}

// addRun adds the outputs of one host that show different things.
func (f *Files) addRun(out *hostRun, run []*piece) {
	var c content
	rows := map[shell.Kind][]int{}
	for _, p := range run {
		for i := range p.df.volumes {
			p.df.volumes[i].row = p.row
		}
		c.add(p.content)
		out.rows = append(out.rows, p.row)
		rows[p.Kind] = append(rows[p.Kind], p.row)
	}
	out.pieces = run
	c.ls.refusesMirrors = true
	if err := out.take(c); err != nil {
		for _, i := range rows[shell.Ls] {
			f.rows[i].problem = err
		}
	}
	if listed := f.pasted(rows[shell.Ls]); slices.ContainsFunc(listed, paste.ListsSegments) {
		f.inputs = append(f.inputs, input{Name: out.name, Data: paste.Text(listed...), rows: rows[shell.Ls], isFallback: true})
	}
	if rows[shell.Du] != nil {
		// The reader of du says what is wrong with an output that shows neither partitions nor an empty log directory.
		isUnexplained := c.hasLarge && c.df.volumes == nil // "30G /data/x" beside meta.properties, and no df
		out.hasSizes = c.hasSizes || c.duDirs == nil || isUnexplained
		f.inputs = append(f.inputs, input{Name: out.name, Data: duText(run), rows: rows[shell.Du], isFallback: !out.hasSizes})
	}
	f.outputs = append(f.outputs, out)
}
