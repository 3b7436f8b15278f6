package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/parse/paste"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
)

// This file shows how the input was read: the list of outputs, and the effect of skipped and replaced outputs on the answer. An output is
// the text of one command, such as df, in a file or a paste.

// dispute is the level of a volume in an output that another one contradicts.
type dispute struct {
	observe.Disputed
	volume *volume
}

// findDisputes keeps the disputed levels that are above the usage limit, the highest of each output. No date shows which of two
// outputs is newer, so the disk may still be that full. There are two kinds:
//   - Counts: the replicas in the output are larger than df's used space, and the scan uses their size.
//   - Otherwise, a later output has replaced this one. That is a gap, so a df with 95 % before one with 40 % gives no all-clear.
func (m *model) findDisputes() {
	var all []dispute
	for _, d := range m.in.Reading.Disputed {
		at := slices.IndexFunc(m.dirs, func(dir *logDir) bool { return dir.Broker.ID == d.Broker && dir.Path == d.Path })
		if at < 0 || m.dirs[at].volume.total == 0 {
			continue // without a capacity, there is no level to compare with the limit
		}
		v := m.dirs[at].volume
		if i := slices.IndexFunc(all, func(other dispute) bool { return other.Output == d.Output && other.volume == v }); i >= 0 {
			all[i].Used = sum(all[i].Used, d.Used) // a further log directory on that volume
		} else {
			all = append(all, dispute{d, v})
		}
	}
	share := func(d dispute) int64 { return scaled(int64(1_000_000), d.Used, d.volume.total) }
	stable.Sort(all, func(a, b dispute) int { return descending(share(a), share(b)) })
	for _, d := range all {
		d.Used = min(d.Used, d.volume.total) // du -h rounds up, so the sum can exceed the capacity
		// Two outputs of df that both show 91 % do not contradict each other.
		looksFuller := d.Used > d.volume.used() && format.Share(d.Used, d.volume.total) != format.Share(d.volume.used(), d.volume.total)
		isWithinLimit := d.Used <= m.limit().Of(d.volume.total)
		hasHigher := slices.ContainsFunc(m.disputes, func(other dispute) bool { return other.Output == d.Output })
		// With Counts, the volume already has the size from this output, so it cannot look fuller. The contradiction is with df.
		isContradiction := d.Counts || looksFuller
		// A level within the usage limit would raise no alarm, whichever output is right. One level is enough to mark an output, and the
		// sort has put its highest first.
		if !isContradiction || isWithinLimit || hasHigher {
			continue
		}
		m.disputes = append(m.disputes, d)
		if !d.Counts { // with Counts, the verdict already rests on the higher level, and needs no gap
			replaced := scenario.GapOfReplaced(m.whereIs(d.Output), d.volume.dirs[0].name(), d.Used, d.volume.total)
			m.in.Gaps = slices.Concat(m.in.Gaps, []gap.Gap{replaced}) // the caller's list stays unchanged
		}
	}
}

// whereIs names an output by its lines, or by its file alone if that contains no other output.
func (m *model) whereIs(output int) string {
	all := m.in.Reading.Outputs
	o := all[output]
	isAlone := (output == 0 || all[output-1].File != o.File) && (output == len(all)-1 || all[output+1].File != o.File)
	if isAlone || o.FirstLine == 0 {
		return scenario.InFile("", o.File)
	}
	return scenario.InFile(paste.Lines(o.FirstLine, o.LastLine), o.File)
}

// outputs returns the list of outputs, with those marked that the user may have to remove.
func (m *model) outputs() []inventory.Output {
	all := append([]inventory.Output{}, m.in.Reading.Outputs...)
	for _, d := range m.disputes {
		o, level := &all[d.Output], format.Share(d.Used, d.volume.total)
		o.Remove, o.Withholds = true, true
		o.Detail = fmt.Sprintf("it shows %s, and no date proves that it is older; remove it if it is outdated", level)
		if d.Counts {
			o.Detail = fmt.Sprintf("its replicas use %s, more than df shows; remove it if it is outdated", level)
		}
	}
	return all
}

// addReading names the volumes without a log directory, and the configs and levels that other outputs contradict. It adds its
// conditions to the headline, and returns the sentences for below it.
func (r *Result) addReading(own *brief.Entry) (causes []brief.Part) {
	m, w := r.model, brief.Words{Units: r.Units}
	only, causes := r.aboutOtherVolumes(own)
	causes = append(causes, m.aboutDifferences()...)
	if twins := m.in.Reading.Twins; len(twins) > 0 {
		causes = append(causes, w.Say("the output in %s counts as another host, because nothing shows that it is the same", m.whereIs(twins[0])))
	}
	for _, d := range m.disputes[:min(len(m.disputes), 1)] { // the highest level; the list of outputs marks all
		level, where := format.Share(d.Used, d.volume.total), m.whereIs(d.Output)
		switch {
		case d.Counts:
			causes = append(causes, w.Say("that is the size of the replicas, and df shows less. If you have freed space since, remove %s", where))
		case len(m.volumes) == 1 && r.Failure == nil: // otherwise the headline may be about something else than this volume's level
			only = append(only, w.Say("earlier %s", level))
		}
	}
	if own.Headline.Fact != nil { // an entry with only alerts has no fact to qualify
		own.Headline.Only = slices.Concat(own.Headline.Only, only)
		own.Holds.Only = slices.Concat(own.Holds.Only, only)
	}
	return causes
}

// readingObstacle returns why the way in which the input was read forbids a deletion, or "".
func (m *model) readingObstacle(t *topic) string {
	if m.in.Reading.SkipsConfigs {
		return "a config that may be in a skipped output (see the warnings)"
	}
	if key := m.disputedDefault(t); key != "" {
		return fmt.Sprintf("a default of %s that differs between the brokers (give all the same one, and scan again)", key)
	}
	for _, id := range m.in.Reading.Guessed { // if the guess is wrong, the deletion frees nothing on the disk that is full
		if t.any(func(p *partition) bool {
			return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.Broker == id })
		}) {
			return fmt.Sprintf("a df that is only guessed to be from broker %d (if it is, add the line node.id=%[1]d above it)", id)
		}
	}
	return ""
}

// outputTable lists the outputs with the host and the state of each; most is the maximum number of rows. The table is empty if there is
// nothing to report: all outputs were read, and each is a whole file. Only a part of a paste has a FirstLine.
func (r *Result) outputTable(most int) (t layout.Table) {
	if !slices.ContainsFunc(r.Outputs, func(o inventory.Output) bool { return o.FirstLine > 0 || o.State != inventory.OutputRead }) {
		return t
	}
	states := map[string]string{ //text:yes
		inventory.OutputRead: "read", inventory.OutputUnused: "not needed", inventory.OutputReplaced: "replaced", inventory.OutputSkipped: "not understood",
	}
	t = layout.Table{Rows: [][]string{{"Input", "output", "host", "state"}}, Remarks: true, Words: []int{1, 2}}
	for _, o := range layout.FirstRows(r.Outputs, most) {
		where := scenario.BaseName(o.File)
		host := o.Host
		state := states[o.State]
		if o.FirstLine > 0 {
			where = scenario.InFile(paste.Lines(o.FirstLine, o.LastLine), o.File)
		}
		if o.Broker != nil && o.Guessed { // no line of the input names the broker
			state = fmt.Sprintf("%s, probably from broker %d", state, *o.Broker)
		} else if o.Broker != nil {
			state = fmt.Sprintf("%s, from broker %d", state, *o.Broker)
		}
		if o.Detail != "" {
			state += ": " + o.Detail
		}
		t.Rows = append(t.Rows, []string{where, cmp.Or(o.Kind, "text"), core.Printable(host), core.Printable(state)})
	}
	if more := len(r.Outputs) - (len(t.Rows) - 1); more > 0 { // the first row is the header
		t.More = textfmt.Count(more, "more output", "more outputs")
	}
	return t
}
