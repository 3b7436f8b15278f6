package scene

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/report"
)

// Look selects the scope, policy and time of a [Scene].
type Look struct {
	Where   string // "": the cluster; "3": broker 3; "3:/data/a": a directory
	Policy  string // policy that chooses log directories; "" for Kafka's
	At      calc.Millis
	From    int  // index of the first row to show
	Decimal bool // show sizes in TB, and not in TiB
}

// AtPeak, as the time of a [Look], selects the moment the first log directory is full, or else the
// cluster's peak.
const AtPeak calc.Millis = -1

// Limits of a scene. The last color is shared by all topics that have none of their own.
const (
	colors   = 6
	others   = colors - 1
	maxBars  = 40 // with more log directories, each row is a broker
	maxRows  = 20 // brokers or directories that are shown at once
	maxHeld  = 50 // replicas that are shown at once
	maxTable = 12
)

// Desk caches the last simulated cluster and builds scenes from it. The zero Desk is empty.
type Desk struct {
	by    []*fleet.Result // by policy; nil until it is needed
	notes []string
	wrong []Problem      // problems of the last job
	color map[string]int // color of each of the largest topics
	names []string       // topic of each color
}

// maxNotes limits how many warnings or problems are shown.
const maxNotes = 8

// Show makes a result the one that [Desk.Look] shows. warnings are those of its answer.
func (d *Desk) Show(result *fleet.Result, warnings []string) {
	d.wrong, d.notes = nil, few(warnings)
	d.by = make([]*fleet.Result, len(placement.Policies()))
	d.by[result.Policy] = result
	d.pickTints(result)
}

func few(lines []string) []string {
	if more := len(lines) - maxNotes; more > 0 {
		return append(slices.Clone(lines[:maxNotes]), fmt.Sprintf("%d more not shown", more))
	}
	return lines
}

// pickTints assigns a colour to each of the largest topics at the cluster's peak.
func (d *Desk) pickTints(r *fleet.Result) {
	bytes := map[string]calc.Bytes{}
	at, _ := r.Cluster.Peak()
	for dir := range r.Dirs {
		for _, h := range r.Held(dir, calc.Millis(at)*r.Span) {
			if !h.Internal {
				bytes[h.Topic] += h.Bytes
			}
		}
	}
	d.color, d.names = map[string]int{}, nil
	for range others {
		best := ""
		for name, b := range bytes {
			if best == "" || b > bytes[best] || b == bytes[best] && name < best {
				best = name
			}
		}
		if best == "" || bytes[best] == 0 {
			return
		}
		delete(bytes, best)
		d.color[best] = len(d.names)
		d.names = append(d.names, best)
	}
}

func (d *Desk) colorOf(topic string) int {
	if t, ok := d.color[topic]; ok {
		return t
	}
	return others
}

// under returns the result for a policy. ok is false if nothing was simulated yet.
func (d *Desk) under(name string) (r *fleet.Result, ok bool) {
	if d.by == nil {
		return nil, false
	}
	kafka := d.by[placement.FewestLogs]
	for _, p := range placement.Policies() {
		if p.String() != name {
			continue
		}
		if d.by[p] == nil {
			other, err := kafka.Under(p)
			if err != nil {
				return kafka, true
			}
			d.by[p] = other
		}
		return d.by[p], true
	}
	return kafka, true
}

// view is a result with the scope and time of one [Look].
type view struct {
	*fleet.Result
	desk   *Desk
	at     calc.Millis
	span   int
	broker int // index, or -1 for all brokers
	dir    int // index, or -1 for all log directories of the broker
	from   int
	units  format.Units
}

// sizeText formats a size in the units of the [Look].
func (v *view) sizeText(b calc.Bytes) string { return v.units.Text(b) }

// Look builds the scene for a scope, policy and time.
func (d *Desk) Look(l Look) *Scene {
	r, ok := d.under(l.Policy)
	if !ok {
		return &Scene{Problems: d.wrong}
	}
	v := view{Result: r, desk: d, at: l.At, from: max(0, l.From), units: cluster.UnitsOf(r)}
	if l.Decimal {
		v.units = format.Decimal
	}
	if v.at == AtPeak {
		v.at = v.moment()
	}
	v.at = max(0, min(v.at, r.Horizon))
	v.span = int(v.at / r.Span)
	v.broker, v.dir = v.find(l.Where)
	s := &Scene{
		Problems: d.wrong, Notes: d.notes, Assumed: r.Assumed, At: v.at, Span: r.Span, Horizon: r.Horizon, Policy: r.Policy.String(),
		Clock: clockOf(v.at),
	}
	v.answer(s)
	v.rows(s)
	v.tables(s)
	return s
}

// clockOf formats a time as a day and a time of day.
func clockOf(at calc.Millis) string {
	if at%calc.Day < calc.Minute {
		return fmt.Sprintf("day %d", at/calc.Day)
	}
	return fmt.Sprintf("day %d, %s", at/calc.Day, report.Clock(at%calc.Day, calc.Minute))
}

// moment returns the time that [AtPeak] stands for.
func (v *view) moment() calc.Millis {
	first := calc.Never
	for i := range v.Dirs {
		first = min(first, v.full(i))
	}
	if first != calc.Never {
		return first
	}
	span, _ := v.Cluster.Peak()
	return calc.Millis(span) * v.Span
}

// full returns the earliest time at which a log directory is full. Without some throughput, only the latest one is known.
func (v *view) full(dir int) calc.Millis {
	if v.lacksThroughput() {
		return v.Dirs[dir].Surely[len(fleet.Levels)-1]
	}
	return v.Dirs[dir].Crosses[len(fleet.Levels)-1]
}

// find resolves [Look.Where]. An unknown log directory selects its broker, and an unknown broker
// the cluster.
func (v *view) find(where string) (broker, dir int) {
	broker, dir = -1, -1
	id, path, deep := strings.Cut(where, ":")
	n, err := strconv.ParseInt(id, 10, 32)
	if err != nil {
		return broker, dir
	}
	for i := range v.Brokers {
		if v.Brokers[i].ID == int32(n) {
			broker = i
		}
	}
	if broker < 0 || !deep {
		return broker, dir
	}
	for i := range v.Dirs {
		if v.Dirs[i].Broker == int32(n) && v.Dirs[i].Path == path {
			dir = i
		}
	}
	return broker, dir
}

func brokerWhere(id int32) string { return strconv.Itoa(int(id)) }
func (v *view) dirWhere(dir int) string {
	return brokerWhere(v.Dirs[dir].Broker) + ":" + v.Dirs[dir].Path
}

// dirsOf returns the indexes of a broker's log directories, or of all log directories if broker is -1.
func (v *view) dirsOf(broker int) (dirs []int) {
	for i := range v.Dirs {
		if broker < 0 || v.Dirs[i].Broker == v.Brokers[broker].ID {
			dirs = append(dirs, i)
		}
	}
	return dirs
}

// day formats a time as a day, or as a duration within the first day. It returns a dash for Never.
func day(at calc.Millis) string {
	if at == calc.Never {
		return "–"
	}
	if at < calc.Day {
		return format.NoBreak(format.Duration(at))
	}
	return "day " + strconv.FormatInt(int64(at/calc.Day), 10)
}
