package app

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/wire"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/report"
)

func goOn(int64) bool { return true }

// longState shows a long scenario twice: as a browser does, with a worker's summary, and played at once.
func longState(t *testing.T, link string) (page, whole *state, worker *player) {
	read, _ := readLink(link)
	scenario, err := calc.NewScenario(read.input)
	require.NoError(t, err)
	page, whole, worker = newState(), newState(), &player{}
	summary, ok := wire.Decode[calc.Summary](worker.do(wire.Encode(&errand{input: read.input}), goOn))
	require.True(t, ok)
	page.client = true
	page.show(read.input, summary.Answer(scenario))
	whole.show(read.input, calc.Run(scenario))
	require.True(t, page.replay.long())
	return page, whole, worker
}

// replyToAll lets the worker reply to all that waits.
func replyToAll(t *testing.T, s *state, worker *player) {
	for len(s.inquiries.waiting) > 0 {
		i := s.inquiries.next()
		got, ok := wire.Decode[reply](worker.do(wire.Encode(&errand{input: s.shown, question: &i.want}), goOn))
		require.True(t, ok)
		s.replied(i, s.replay, i.want, got)
	}
}

const longLink = "produce=50MiB/s&horizon=20d"

// In the end the page shows of a worker's replies what it would have found itself.
func TestRepliesOfTheWorker(t *testing.T) {
	shown := func(s *state) []any {
		all := []any{s.charts(), s.cursor(), s.film(), s.table(), s.instant(), s.thought(), s.receipt(report.OfPeak), s.lanes(), s.laneCursor(), s.outageEffect()}
		for _, of := range whys {
			all = append(all, s.receipt(of))
		}
		return all
	}
	for _, link := range []string{longLink, longLink + "&remote.storage.enable=true&local.retention.ms=6h&steps=" + calc.WithOutage("", 0, calc.Outage{From: 9 * calc.Day, To: 10 * calc.Day})} {
		page, whole, worker := longState(t, link)
		for _, s := range []*state{page, whole} {
			s.own(report.Window{From: 9 * calc.Day, To: 9*calc.Day + 3*calc.Hour})
			s.place = s.place.with(recordKey, "2h ago").with(changeKey, "retention.ms=1d")
		}
		assert.NotEmpty(t, page.drawing().Detail.Swing, "the envelope comes first")
		assert.True(t, page.film().Wait)
		shown(page)
		replyToAll(t, page, worker)
		assert.Equal(t, shown(whole), shown(page))
		assert.Empty(t, page.inquiries.waiting)
	}
}

// The bytes of one moment do not stand beside the clock of another for long.
func TestLateReplyIsSaid(t *testing.T) {
	s, _, worker := longState(t, longLink)
	s.cursor()
	replyToAll(t, s, worker)
	before := s.cursor().Readout
	s.moveTo(calc.Day)
	assert.Equal(t, before, s.cursor().Readout)
	s.overdue(s.inquiries.all[subject{kind: ofGauge}])
	assert.Equal(t, timeText.working, s.cursor().Readout.String())
	replyToAll(t, s, worker)
	assert.Contains(t, s.cursor().Readout.String(), "4.1") // TiB: a day of 50 MiB/s
}

func TestPressesAddUp(t *testing.T) {
	page, whole, worker := longState(t, longLink)
	for _, events := range []int{-1, -1, -1, 1} {
		page.step(events, page.moveTo)
		whole.step(events, whole.moveTo)
	}
	assert.NotEqual(t, whole.at, page.at)
	replyToAll(t, page, worker)
	assert.Equal(t, whole.at, page.at)

	page.step(1, page.moveTo)
	page.moveTo(calc.Day)
	replyToAll(t, page, worker)
	assert.Equal(t, calc.Day, page.at, "the reader has gone elsewhere")
}

func TestStoppedRunIsNotKept(t *testing.T) {
	var worker player
	job := wire.Encode(&errand{input: inputOf("produce", "2MiB/s")})
	assert.Empty(t, worker.do(job, func(at int64) bool { return at < int64(calc.Day) }))
	assert.Nil(t, worker.kept)
}

// A map, a function or an interface in any of them would end the worker.
func TestMessagesArePlainData(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var walk func(reflect.Type)
	walk = func(of reflect.Type) {
		if seen[of] {
			return
		}
		switch seen[of] = true; of.Kind() {
		case reflect.Struct:
			for f := range of.Fields() {
				walk(f.Type)
			}
		case reflect.Array, reflect.Slice, reflect.Pointer:
			walk(of.Elem())
		default:
			assert.True(t, of.Kind() <= reflect.Complex128 || of.Kind() == reflect.String, "%v", of)
		}
	}
	for _, message := range []any{errand{}, reply{}, checked{}, calc.Summary{}} {
		walk(reflect.TypeOf(message))
	}
}

func TestEveryLongReplyCanBeGivenUp(t *testing.T) {
	for _, q := range []question{
		{subject: subject{ofReceipt, report.OfPeak}}, {subject: subject{ofReceipt, report.OfOldest}},
		{subject: subject{kind: ofThought}, at: 19 * calc.Day}, {subject: subject{kind: ofLanes}, window: report.Window{From: 18 * calc.Day, To: 19 * calc.Day}},
	} {
		s, _, _ := longState(t, longLink+"&remote.storage.enable=true")
		calls := 0
		assert.Nil(t, s.replay.reply(q, func() bool { calls++; return false }))
		assert.Equal(t, 1, calls, "%v", q.subject)
	}
}

// While the film plays nothing is thought, and nothing of the scenario before is shown.
func TestThoughtOfAnotherScenarioGoes(t *testing.T) {
	s, _, worker := longState(t, longLink)
	s.thought()
	replyToAll(t, s, worker)
	require.NotNil(t, s.thought().stay.Stay)
	other, _, _ := longState(t, longLink+"&retention.ms=3d")
	s.moving = true
	s.show(other.shown, other.answer)
	assert.True(t, s.thought().stay.Wait)
}
