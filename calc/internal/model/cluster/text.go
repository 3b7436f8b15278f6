package cluster

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// Row limits of the text tables. JSON and CSV are complete.
const (
	maxRows     = 12
	maxMoveRows = 8
)

// Text formats the result for a terminal of 80 columns.
func (r *Result) Text() []byte {
	var b bytes.Buffer
	for sentence := range strings.SplitAfterSeq(r.Sentence(), ". ") {
		b.WriteString(Wrap(sentence, "", ""))
	}
	b.WriteByte('\n')
	fmt.Fprintf(&b, "%s, %s; %s simulated for %s\n", textfmt.Count(r.Topics, "topic", "topics"), textfmt.Count(r.Replicas, "replica", "replicas"),
		textfmt.Count(r.Classes, "distinct partition", "distinct partitions"), wholeDays(r.Horizon))
	r.textDirs(&b)
	b.WriteString(InferredText(r.layout.d, UnitsOf(r)))
	if !r.layout.gaps.Any() {
		r.textBrokers(&b)
	}
	if text := r.UnevenPlacement(); text != "" {
		b.WriteString(Wrap(text, "", ""))
	}
	if !r.layout.gaps.Any() { // they compare times to a full log directory
		r.textChoices(&b)
		r.textDraws(&b)
	}
	r.textMoves(&b)
	r.textChanges(&b)
	b.WriteString(AssumptionsText(r.Assumed))
	if r.Internal > 0 {
		fmt.Fprintf(&b, "\nThe counts of topics and replicas include Kafka's internal topics, but the sizes\ndo not. They can add %s to the cluster, plus their compacted data.\nA controller's metadata log uses about 1.1 GiB.\n", r.size(r.Internal))
	}
	b.WriteString("\nSizes are allocated blocks, as du reports them. Totals are upper bounds: they\nadd up each partition's peak per interval of " + r.Span.String() + ".\nThreshold times are the start of such an interval.\n")
	return b.Bytes()
}

// Sentence summarizes the result.
func (r *Result) Sentence() string {
	if r.layout.gaps.Any() {
		return r.unknownSentence()
	}
	_, most := r.Cluster.Peak()
	first, at := -1, calc.Never
	for i := range r.Dirs {
		if t := r.Dirs[i].Crosses[len(Levels)-1]; t < at {
			first, at = i, t
		}
	}
	text, already := "Peak disk usage is "+r.size(most)+" for the cluster.", r.fullFromStart()
	if already != nil {
		first = slices.IndexFunc(r.Dirs, func(d Dir) bool { return d.Broker == already.Broker && d.Path == already.Path })
	}
	if first >= 0 {
		d := &r.Dirs[first]
		fulls, sure := 0, 0
		for i := range r.Dirs {
			if r.Dirs[i].Crosses[len(Levels)-1] != calc.Never {
				fulls++
			}
			if i != first && r.Dirs[i].Surely[len(Levels)-1] != calc.Never {
				sure++
			}
		}
		text += " " + dirName(d) + " "
		switch surely := d.Surely[len(Levels)-1]; {
		case already != nil:
			text += "is full from the start"
		case surely == calc.Never:
			text += "may fill up, at the earliest after " + format.Minutes(at)
		default:
			text += fmt.Sprintf("fills up after %s to %s", format.Minutes(at), format.Minutes(surely+calc.Minute-1))
		}
		if fulls > 1 && sure == fulls-1 {
			text += ". " + textfmt.Count(sure, "other log directory fills up too", "other log directories fill up too")
		} else if fulls > 1 {
			text += ". " + textfmt.Count(fulls-1, "other log directory may fill up", "other log directories may fill up")
		}
		return joinSentences(text+".", r.growingText(), r.measuredText(), PlacementText(r))
	}
	if slices.ContainsFunc(r.Dirs, func(d Dir) bool { return d.Size > 0 }) {
		text += " " + fmt.Sprintf("No log directory fills up within %s%s.", wholeDays(r.Horizon), r.Premise())
	}
	return joinSentences(text, FullestText(r), r.Caveat(), r.measuredText(), PlacementText(r))
}

// fullFromStart returns the first log directory that is full before anything is produced, or nil.
func (r *Result) fullFromStart() *Dir {
	for i := range r.Dirs {
		d := &r.Dirs[i]
		if d.Crosses[len(Levels)-1] != 0 {
			continue
		}
		var present calc.Bytes
		for _, ref := range r.layout.during(0).of(i) {
			if sizes := r.layout.topics[ref.topic].Present; int(ref.number) < len(sizes) {
				present = intmath.Add(present, sizes[ref.number])
			}
		}
		if present >= d.Size || d.Surely[len(Levels)-1] == 0 {
			return d
		}
	}
	return nil
}

// byUrgency orders the log directories by when they fill up, then by peak usage.
func (r *Result) byUrgency() []int {
	order := make([]int, len(r.Dirs))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int {
		x, y := &r.Dirs[a], &r.Dirs[b]
		_, xPeak := x.Peak()
		_, yPeak := y.Peak()
		for i := len(Levels) - 1; i >= 0; i-- {
			if c := cmp.Compare(x.Crosses[i], y.Crosses[i]); c != 0 {
				return c
			}
		}
		return cmp.Compare(yPeak, xPeak)
	})
	return order
}

func (r *Result) textDirs(b *bytes.Buffer) {
	fmt.Fprintf(b, "\nBroker, log directory      peak      size throughput   75 %%   85 %%   90 %%  100 %%\n")
	order := r.byUrgency()
	for _, i := range order[:min(len(order), maxRows)] {
		d := &r.Dirs[i]
		_, peak := d.Peak()
		size := "?"
		if d.Size > 0 {
			size = r.size(d.Size)
		}
		name := fmt.Sprintf("%d %s", d.Broker, calc.Printable(d.Path))
		if d.Offline {
			name += " (offline)"
		}
		if utf8.RuneCountInString(name) > 21 { // paths often differ only at their end
			b.WriteString(name + "\n")
			name = ""
		}
		fmt.Fprintf(b, "%-21s %9s %9s %10s", name, r.atLeast(r.size(peak), r.layout.gaps.Open), size,
			r.atLeast(UnitsOf(r).Rate(d.Rate()), slices.Concat(r.layout.gaps.Open, r.layout.gaps.Limited)))
		for level := range Levels {
			fmt.Fprintf(b, " %6s", r.crossing(d, level))
		}
		b.WriteByte('\n')
		var parts []string
		for _, s := range d.Filling[:min(len(d.Filling), 3)] {
			parts = append(parts, fmt.Sprintf("%s %s", calc.Printable(s.Topic), r.size(s.Bytes)))
		}
		line := textfmt.Count(d.Replicas, "replica", "replicas")
		if len(r.Changes) > 0 {
			line += " at the end; largest at the peak"
		}
		if len(parts) > 0 && !r.layout.gaps.nothingKnown() {
			line += ": " + strings.Join(parts, ", ")
		}
		b.WriteString("  " + textfmt.Clip(line, 76) + "\n")
	}
	if more := len(order) - maxRows; more > 0 {
		fmt.Fprintf(b, "  … %d more, see --format json or csv\n", more)
	}
}

// atLeast marks a figure as a lower bound if it lacks some topics.
func (r *Result) atLeast(figure string, lacking []*Topic) string {
	switch {
	case len(lacking) == 0:
		return figure
	case figure == "0 B/s" || r.layout.gaps.nothingKnown():
		return "?"
	}
	return "≥" + figure
}

// crossing formats when a log directory reaches a level. With unknown throughputs, only an upper bound may be known.
func (r *Result) crossing(d *Dir, level int) string {
	switch g := r.layout.gaps; {
	case !g.Any() || d.Size == 0 || d.Crosses[level] == calc.Never && g.Open == nil:
		return day(d.Crosses[level])
	case d.Surely[level] == calc.Never:
		return "?"
	case d.Surely[level] < calc.Hour:
		return day(0)
	}
	return "≤" + day(d.Surely[level])
}

// day formats a time in whole days, or in hours within the first day. Never is "-".
func day(at calc.Millis) string {
	if at == calc.Never {
		return "-"
	}
	if at < calc.Day {
		return strconv.FormatInt(int64(at/calc.Hour), 10) + " h"
	}
	return strconv.FormatInt(int64(at/calc.Day), 10) + " d"
}

func (r *Result) textBrokers(b *bytes.Buffer) {
	fmt.Fprintf(b, "\nBroker        peak usage    maximum open files    maximum memory maps\n")
	order := make([]int, len(r.Brokers))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(x, y int) int {
		_, a := r.Brokers[x].Peak()
		_, c := r.Brokers[y].Peak()
		return cmp.Compare(c, a)
	})
	for _, i := range order[:min(len(order), maxRows)] {
		broker := &r.Brokers[i]
		_, peak := broker.Peak()
		fmt.Fprintf(b, "%-10d %13s %21s %22s\n", broker.ID, r.size(peak), against(broker.OpenFiles, r.Limits.OpenFiles), against(broker.MemoryMaps, r.Limits.MemoryMaps))
	}
	if more := len(order) - maxRows; more > 0 {
		fmt.Fprintf(b, "  … %d more\n", more)
	}
}

// against formats a count with its limit, and marks a violation.
func against(n, limit int64) string {
	switch {
	case limit == 0:
		return strconv.FormatInt(n, 10)
	case n > limit:
		return fmt.Sprintf("%d > %d !", n, limit)
	}
	return fmt.Sprintf("%d of %d", n, limit)
}

func (r *Result) textChoices(b *bytes.Buffer) {
	if len(r.Dirs) < 2 {
		return
	}
	fmt.Fprintf(b, "\nPlacement strategies compared: the fullest and the busiest log directory,\nand the average of all online log directories\n")
	fmt.Fprintf(b, "                 peak    average         throughput    average\n")
	for _, c := range r.Choices {
		fmt.Fprintf(b, "%-12s %9s  %9s %6s %11s %10s %6s\n", c.Policy,
			r.size(calc.Bytes(c.Bytes.Largest)), r.size(calc.Bytes(c.Bytes.Even)), times(c.Bytes.Permille()),
			UnitsOf(r).Rate(calc.ByteRate(c.Rate.Largest)), UnitsOf(r).Rate(calc.ByteRate(c.Rate.Even)), times(c.Rate.Permille()))
	}
	for _, c := range r.Choices {
		if c.Full != calc.Never {
			fmt.Fprintf(b, "%-12s first log directory full at %s, %d in total\n", c.Policy, day(c.Full), c.Fulls)
		}
	}
	b.WriteString("Kafka uses fewest-logs. The others need each partition's future size or load.\n")
}

func (r *Result) textDraws(b *bytes.Buffer) {
	most, middle, least, ok := Spread(r.Draws)
	if !ok {
		return
	}
	n := len(r.Draws)
	if most.Bytes.Permille() == least.Bytes.Permille() && !slices.ContainsFunc(r.Draws, func(c Choice) bool { return c.Full != most.Full || c.Rate.Permille() != most.Rate.Permille() }) {
		fmt.Fprintf(b, "\nRandom replica placement: the result is the same for %s\n", textfmt.Count(n, "seed", "seeds"))
		return
	}
	fmt.Fprintf(b, "\nRandom replica placement: the range over %s\n", textfmt.Count(n, "seed", "seeds"))
	fmt.Fprintf(b, "               seed       peak   size   load first full\n")
	for _, c := range []struct {
		name string
		Choice
	}{{"most even", most}, {"median", middle}, {"least even", least}} {
		fmt.Fprintf(b, "%-12s %6d %10s %6s %6s %10s\n", c.name, c.Seed, r.size(calc.Bytes(c.Bytes.Largest)), times(c.Bytes.Permille()), times(c.Rate.Permille()), day(c.Full))
	}
	if fulls, first, last := Fulls(r.Draws); fulls > 0 {
		fmt.Fprintf(b, "A log directory fills up in %d of %d placements, first between %s and %s.\n", fulls, n, day(first), day(last))
	} else if slices.ContainsFunc(r.Dirs, func(d Dir) bool { return d.Size > 0 }) {
		fmt.Fprintf(b, "No log directory fills up in any of these placements.\n")
	}
}

func (r *Result) textMoves(b *bytes.Buffer) {
	if len(r.Moves) == 0 {
		return
	}
	var sum calc.Bytes
	for _, m := range r.Moves {
		sum += m.Bytes
	}
	fmt.Fprintf(b, "\n%s (%s) would balance the log directories of each broker.\nThe most useful come first. During a move, both copies use disk space.\n", textfmt.Count(len(r.Moves), "move", "moves"), r.size(sum))
	if r.MovesAt > 0 {
		fmt.Fprintf(b, "They apply to the placement after the last step, at %s.\n", format.Minutes(r.MovesAt))
	}
	for _, m := range r.Moves[:min(len(r.Moves), maxMoveRows)] {
		fmt.Fprintf(b, "  %10s  %s, broker %d, %s to %s\n", r.size(m.Bytes), textfmt.Clip(calc.Printable(m.Partition.String()), 40), m.Broker, calc.Printable(m.From), calc.Printable(m.To))
	}
	if more := len(r.Moves) - maxMoveRows; more > 0 {
		fmt.Fprintf(b, "  … %d more\n", more)
	}
}

func (r *Result) textChanges(b *bytes.Buffer) {
	if len(r.Copies) > 0 {
		b.WriteString("\nReplica copies\n")
	}
	for _, c := range r.Copies {
		takes := "unthrottled"
		switch {
		case c.Takes == calc.Never:
			takes = "never catches up with writes of " + UnitsOf(r).Rate(c.Written)
		case c.Takes > 0:
			takes = "takes " + c.Takes.String()
		}
		fmt.Fprintf(b, "  at %s: %s, %s, %s\n", r.Changes[c.Change].At, textfmt.Count(c.Replicas, "replica", "replicas"), r.size(c.Bytes), takes)
	}
	if len(r.Returns) > 0 {
		b.WriteString("\nSpace freed by config changes\n")
	}
	for _, t := range r.Returns[:min(len(r.Returns), maxRows)] {
		if t.First == calc.Never {
			fmt.Fprintf(b, "  at %s, %s: nothing is freed within %s\n", r.Changes[t.Change].At, calc.Printable(t.Topic), returnWindow)
			continue
		}
		span := t.First.String()
		if t.Last > t.First {
			span += " to " + t.Last.String()
		}
		fmt.Fprintf(b, "  at %s, %s: %s freed after %s (all replicas)\n", r.Changes[t.Change].At, calc.Printable(t.Topic), r.size(t.Freed), span)
	}
	if more := len(r.Returns) - maxRows; more > 0 {
		fmt.Fprintf(b, "  … %d more\n", more)
	}
}

// AssumptionsText formats assumptions as a section for a terminal. It is empty if there are none.
func AssumptionsText(assumed []calc.Assumption) string {
	if len(assumed) == 0 {
		return ""
	}
	text := "\nAssumptions\n"
	for _, a := range assumed {
		text += Wrap(a.Key+"="+a.Value+": "+a.Why, "  ", "    ")
	}
	return text
}

// wholeDays formats a horizon without a trailing "0 h".
func wholeDays(t calc.Millis) string { return strings.TrimSuffix(t.String(), " 0 h") } //text:no

// Wrap is [format.Wrap] for text that may contain control characters, which it escapes.
func Wrap(text, first, rest string) string { return format.Wrap(calc.Printable(text), first, rest) }

// UnitsOf returns the family of units of a result's disks.
func UnitsOf(r *Result) format.Units {
	return format.UnitsOf(r.layout.runner.cluster.Disk(), format.Binary)
}

func (r *Result) size(b calc.Bytes) string { return UnitsOf(r).Size(b) }

// times formats thousandths as a factor, such as ×1.98.
func times(permille int64) string { return "×" + format.Factor(permille) }
