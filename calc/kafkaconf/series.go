package kafkaconf

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/tabular"
	"github.com/partsize/partsize/calc/units"
)

// RateUnit is what the rates of a [Series] count.
type RateUnit string

// The units of a rate.
const (
	RecordsPerSecond RateUnit = "records/s"
	BytesPerSecond   RateUnit = "bytes/s"
)

// Series is a partition's write throughput over time, as consecutive pieces without gaps.
type Series struct {
	Unit     RateUnit
	Epoch    units.Millis // of the first piece, since 1970; 0 if the file's times are relative
	Absolute bool         // the file has dates, so Epoch is valid
	Rows     int64        // that were used
	Pieces   []Piece
	Notices  []Notice // skipped rows and every interpretation that may be wrong; show them to the user
	// TopicMetric is the name of the column if that is a metric which Kafka does not have per partition, or else "". A saved plan
	// leaves it out, because its scope was decided when it was saved.
	TopicMetric string `json:"-"`
	// Topic is the topic that the column names, or "". OfPartition reports that the file names a single partition.
	Topic       string `json:",omitempty"`
	OfPartition bool   `json:"-"`
}

// Piece is a period and its traffic. Merging rows into pieces preserves the total, which is rounded down once.
type Piece struct {
	At     units.Millis // since the start of the series
	Length units.Millis // > 0
	Amount int64        // records or bytes
}

// SeriesOptions controls [ReadSeries]. The zero value is valid.
type SeriesOptions struct {
	MaxPieces int               // 0 means 2,100
	Unit      RateUnit          // for a file that names no unit; if empty, such a file is an error
	Progress  func(bytes int64) // if set, called periodically with the number of bytes read
}

const (
	defaultMaxPieces = 2100    // a week at five minutes has 2,016
	seriesWindow     = 1 << 20 // rows that are kept for sorting
	seriesLineLimit  = 64 << 10
	seriesBuffer     = 256 << 10
	sampleLines      = 1000 // lines that decide the layout
	sampleBytes      = 1 << 20
)

// ErrSeries is wrapped by every error of [ReadSeries] that is about the file's content.
var ErrSeries = errors.New("cannot read traffic series")

// ReadSeries reads a CSV file with a column of times and a column of write throughput. A row's rate lasts until the next
// row's time, and the last row's rate for the usual step. Counters and sums per row are converted to rates.
//
// The header or the cells name the unit, such as records/s or MiB/s. Rows are sorted if they are within about 500,000 rows
// of their place. Memory does not grow with the file. docs/input-formats.md lists the accepted forms.
func ReadSeries(r io.Reader, options SeriesOptions) (*Series, error) {
	if options.MaxPieces <= 0 {
		options.MaxPieces = defaultMaxPieces
	}
	s := seriesReader{options: options, reducer: reducer{limit: options.MaxPieces}}
	if err := s.read(r); err != nil {
		return nil, err
	}
	return s.finish()
}

func seriesError(line int64, err error) error {
	if line == 0 {
		return fmt.Errorf("%w: %w", ErrSeries, err)
	}
	return fmt.Errorf("%w: line %d: %w", ErrSeries, line, err)
}

// numberedLine is a line that is neither empty nor a comment.
type numberedLine struct {
	text   string
	number int64
}

// row is a line that was understood.
type row struct {
	time  units.Millis
	value int64 // see [layout.value]
	line  int64
}

// seriesReader is the state while a file is read.
type seriesReader struct {
	options SeriesOptions
	line    int64
	layout  *layout
	labels  []labelColumn

	window    []row // rows not yet passed to the reducer
	disorder  bool  // window needs sorting
	backwards bool  // the file has its newest row first
	usual     units.Millis
	flushed   bool
	last      row // the row passed last, if flushed

	reducer   reducer
	rows      int64
	first     units.Millis
	conflicts int64 // rows with the time of another row, and a different value
	tallies   [kinds]tally
}

// read finds the layout in the first lines, and then reads every row.
func (s *seriesReader) read(r io.Reader) error {
	lines := newLineReader(r)
	var sample []numberedLine
	progressed, size := int64(0), 0
	for {
		raw, err := lines.next()
		switch {
		case err == io.EOF && s.layout == nil:
			return s.start(sample)
		case err == io.EOF:
			return nil
		case errors.Is(err, errLongLine):
			s.noteAt(lines.number, kindLong, "")
			continue
		case errors.Is(err, ErrBinary):
			return seriesError(0, err)
		case err != nil:
			return err
		}
		text, _ := cleanCharacters(string(raw))
		switch line := (numberedLine{text, lines.number}); {
		case tabular.IsBlankRow(text):
		case s.layout != nil:
			err = s.take(line)
		default:
			if sample, size = append(sample, line), size+len(text); len(sample) == sampleLines || size > sampleBytes {
				err = s.start(sample)
			}
		}
		if err != nil {
			return err
		}
		if s.options.Progress != nil && lines.read-progressed >= 4<<20 {
			progressed = lines.read
			s.options.Progress(progressed)
		}
	}
}

func (s *seriesReader) start(sample []numberedLine) error {
	l, rows, err := inferLayout(sample, s.options.Unit)
	if err != nil {
		return err
	}
	s.layout, s.labels = l, l.labelColumns()
	for _, line := range rows {
		if err := s.take(line); err != nil {
			return err
		}
	}
	return nil
}

// take reads one row.
func (s *seriesReader) take(line numberedLine) error {
	s.line = line.number
	l := s.layout
	cells := l.Split(line.text)
	timeCell := l.timeCell(cells)
	at, isTime := l.clock.read(timeCell)
	switch {
	case l.clock.err != nil:
		return seriesError(s.line, l.clock.err)
	case !isTime && (isPrompt(line.text) || isLogLine(line.text)):
		return nil
	case len(cells) <= l.valueColumn:
		s.note(kindShort, "")
		return nil
	case !isTime:
		s.note(kindTime, timeCell)
		return nil
	case l.hasSplitNumber(cells):
		return seriesError(s.line, errors.New("the row has more cells than the header, so a comma may be a thousands or decimal separator; remove the separators or quote the numbers"))
	case tabular.IsEmpty(cells[l.valueColumn]):
		s.note(kindEmpty, "")
		return nil
	}
	value, err := l.value(cells[l.valueColumn], s.line)
	if errors.Is(err, errNotANumber) {
		s.note(kindRate, cells[l.valueColumn])
		return nil
	} else if err != nil {
		return seriesError(s.line, err)
	}
	for _, c := range s.labels {
		if c.index != l.valueColumn {
			c.add(cells, at)
		}
	}
	return s.add(row{at, value, s.line})
}

// add puts a row into the window, and passes on the older half of a full one.
func (s *seriesReader) add(r row) error {
	if n := len(s.window); n > 0 && s.before(r, s.window[n-1]) {
		s.disorder = true
		s.note(kindOrder, "")
	}
	if s.flushed && s.before(r, s.last) {
		return seriesError(r.line, fmt.Errorf("the row is more than %s rows out of order; sort the file by time first", textfmt.Number(seriesWindow/2)))
	}
	s.window = append(s.window, r)
	if len(s.window) < seriesWindow {
		return nil
	}
	if !s.flushed && s.disorder && s.isDescending() {
		s.backwards, s.disorder = true, false
	}
	s.sort()
	s.measureStep()
	if err := s.pass(s.window[:seriesWindow/2]); err != nil {
		return err
	}
	s.window = append(s.window[:0], s.window[seriesWindow/2:]...)
	return nil
}

// before reports whether row a is passed on ahead of row b.
func (s *seriesReader) before(a, b row) bool {
	if s.backwards {
		return a.time > b.time
	}
	return a.time < b.time
}

func (s *seriesReader) isDescending() bool {
	return slices.IsSortedFunc(s.window, func(a, b row) int { return cmp.Compare(b.time, a.time) })
}

// sort puts the window in order; rows of one time stay as the file has them.
func (s *seriesReader) sort() {
	if !s.disorder {
		return
	}
	slices.SortStableFunc(s.window, func(a, b row) int {
		if s.backwards {
			a, b = b, a
		}
		return cmp.Compare(a.time, b.time)
	})
	s.disorder = false
}

// measureStep finds the usual time between two rows: the median of the first steps that are not zero.
func (s *seriesReader) measureStep() {
	if s.usual != 0 {
		return
	}
	steps := make([]units.Millis, 0, 1000)
	for i := 1; i < len(s.window) && len(steps) < cap(steps); i++ {
		a, b := s.window[i-1].time, s.window[i].time
		if a != b {
			steps = append(steps, max(a-b, b-a))
		}
	}
	if len(steps) > 0 {
		slices.Sort(steps)
		s.usual = steps[(len(steps)-1)/2]
	}
}

// pass hands sorted rows to the reducer.
func (s *seriesReader) pass(rows []row) error {
	for _, r := range rows {
		switch {
		case !s.flushed:
			s.flushed, s.first, s.rows, s.last = true, r.time, 1, r
			if s.backwards && s.usual > 0 {
				s.addLastRow(r)
			}
		case r.time == s.last.time:
			s.noteAt(r.line, kindDuplicate, "")
			if r.value != s.last.value {
				s.conflicts++
			}
			if !s.backwards { // a file that runs backwards has already passed the value on
				s.last = r
			}
		default:
			earlier, later := s.last, r
			if s.backwards {
				earlier, later = later, earlier
			}
			length := later.time - earlier.time
			if length < 0 || length > maxSeriesSpan {
				return seriesError(r.line, errors.New("the time is more than 1,000 years from the previous row; check the time column"))
			}
			if s.layout.measure == measureCounter && later.value < earlier.value && later.value >= earlier.value/2 {
				return seriesError(later.line, errors.New("the counter falls, but too little for a restart, as a sum over brokers does; export its rate, as from sum(rate(…))"))
			}
			if s.usual > 0 && length/3 > s.usual {
				s.noteAt(r.line, kindGap, length.String())
			}
			s.addInterval(earlier, later, length)
			s.last = r
			s.rows++
		}
	}
	return nil
}

func (s *seriesReader) addInterval(earlier, later row, length units.Millis) {
	switch s.layout.measure {
	case measureRate:
		s.reducer.add(length, earlier.value, length)
	case measureSum:
		s.reducer.add(length, earlier.value, s.layout.period)
	case measureCounter:
		increase := later.value - earlier.value
		if increase < 0 {
			s.noteAt(later.line, kindReset, "")
			increase = later.value
		}
		s.reducer.add(length, increase, s.layout.period)
	}
}

// addLastRow adds the newest row, which lasts for the usual step. A counter's last row only ends the interval before it.
func (s *seriesReader) addLastRow(r row) {
	if s.layout.measure != measureCounter {
		s.addInterval(r, r, s.usual)
	}
}

const maxSeriesSpan = 1000 * 365 * units.Day

// finish passes on the remaining rows and builds the series.
func (s *seriesReader) finish() (*Series, error) {
	s.sort()
	s.measureStep()
	if err := s.pass(s.window); err != nil {
		return nil, err
	}
	if err := s.checkRows(); err != nil {
		return nil, err
	}
	if !s.backwards {
		s.addLastRow(s.last)
	}
	l := s.layout
	series := &Series{Unit: l.unit.kind, Absolute: l.clock.absolute(), Rows: s.rows, TopicMetric: l.topicMetric}
	series.Topic, series.OfPartition = s.subject()
	if series.Absolute {
		series.Epoch = min(s.first, s.last.time) - l.clock.shift
	}
	series.Notices = s.notices()
	if err := s.reducer.fill(series, intmath.Mul(l.precision, int64(l.period)), s.backwards); err != nil {
		return nil, err
	}
	return series, nil
}

// checkRows refuses a file in which so many rows are unusable that the rest would mislead.
func (s *seriesReader) checkRows() error {
	unread := s.tallies[kindTime].count + s.tallies[kindRate].count + s.tallies[kindShort].count + s.tallies[kindLong].count
	switch {
	case s.conflicts >= 2 && 4*s.conflicts > s.rows:
		return seriesError(s.tallies[kindDuplicate].lines[0], errors.New("many rows have the same time but different values, "+
			"so the file has several series or rounded times; export one series, with exact times"))
	case s.rows == 0:
		return seriesError(0, fmt.Errorf("no row could be read%s", s.firstProblem()))
	case s.rows == 1 || s.usual == 0:
		return seriesError(0, fmt.Errorf("only one row could be read, but a series needs at least two%s", s.firstProblem()))
	case unread >= 3 && 4*unread > s.rows:
		return seriesError(0, fmt.Errorf("%s of %s rows could not be read%s", textfmt.Number(unread), textfmt.Number(unread+s.rows), s.firstProblem()))
	}
	return s.checkLabels()
}

// Total is the sum of all pieces.
func (s *Series) Total() int64 {
	total := int64(0)
	for _, p := range s.Pieces {
		total += p.Amount
	}
	return total
}

// Length is the time from the first row to the end of the last.
func (s *Series) Length() units.Millis {
	last := s.Pieces[len(s.Pieces)-1]
	return last.At + last.Length
}
