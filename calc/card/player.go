package card

import (
	"cmp"
	"context"
	"fmt"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/logview"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Player draws the picture of the [Log] card at any moment, for a page that animates it. A moment near the last one is cheap.
type Player struct {
	ctx            context.Context
	scenario       *answer.Scenario
	wholeCheck     *core.MetadataFinding // see [Player.Surroundings]
	today, changed *logview.Topic
	built          *logview.Stage // see [Player.stage]
	zoom           report.Window
	history        *logview.History
	window         report.Window // of history
}

// NewPlayer returns a player for the simulation of a scenario's first topic. service may be empty. If the topic is neither
// tiered nor at a service, the scenario is not used. Discard the player if ctx has ended.
func NewPlayer(ctx context.Context, s *answer.Scenario, a *core.Answer, service string) *Player {
	return &Player{ctx: ctx, scenario: s, today: &logview.Topic{Simulated: a, Surroundings: logview.Survey(ctx, s, a, service)}}
}

// Observe shows the log that a scan has seen of a topic, and continues it with the player's settings. Its moments
// count from its oldest record, so that the track starts at its age.
func (p *Player) Observe(scanned *answer.ScanResult, topic string) {
	p.today.Scan, p.today.Name = scanned, topic
	p.built = nil
}

// Zoom limits the track to a time range. The zero range ends that.
func (p *Player) Zoom(w report.Window) { p.zoom = w }

// stage simulates the logs on first use. It returns nil if the context ends meanwhile.
func (p *Player) stage() *logview.Stage {
	if p.built == nil {
		endedBefore := p.ctx.Err() != nil
		alive := func() bool { return endedBefore || p.ctx.Err() == nil }
		if stage := logview.NewStage(p.today, p.changed, alive); alive() {
			p.built, p.history = stage, nil
			p.built.SetYield(nil)
		}
	}
	return p.built
}

// Compare adds the row of a changed scenario, on the same scale. It continues from the log at the opening moment.
func (p *Player) Compare(changed *Player) { p.changed, p.built = changed.today, nil }

// Surroundings returns the check of a tiered topic's metadata, and the reservation of a service. Each may be nil.
// If the metadata is never deleted, the first call simulates its growth.
func (p *Player) Surroundings() (*core.MetadataFinding, *provider.Account) {
	if drawn := p.today.Metadata; drawn == nil || drawn.Verdict != core.VerdictUnbounded {
		return p.DrawnSurroundings()
	}
	if p.wholeCheck == nil {
		// A finished player outlives its context.
		if check, err := answer.Ask(context.WithoutCancel(p.ctx), p.scenario, answer.Metadata{}); err == nil {
			p.wholeCheck = check.Detail.(*core.MetadataFinding)
		}
	}
	return p.wholeCheck, p.today.Account
}

// DrawnSurroundings is [Player.Surroundings] without that simulation. A finding with [core.VerdictUnbounded] has no sizes and no advice.
func (p *Player) DrawnSurroundings() (*core.MetadataFinding, *provider.Account) {
	return p.today.Metadata, p.today.Account
}

// LongestStay returns the highest age that a record reaches, or 0 if that is unknown.
func (p *Player) LongestStay() units.Millis { return p.today.Stay }

// DeletesByUsage reports whether the disk of a service is so full that its usage decides when records are deleted. The
// sizes and ages of the topic's own simulation do not apply then, and no log is drawn.
func (p *Player) DeletesByUsage() bool { return p.today.Crowded != nil }

// Track is what a [Player] shows at every moment.
type Track struct {
	Until   units.Millis // the last moment
	Legend  []chart.LegendItem
	Title   string
	History chart.Chart
	Marks   string // SVG elements for a slider that is 32 pixels high
	// ChangeMark is the SVG elements that mark the change in a History without a [Frame.Cursor].
	ChangeMark string

	From         units.Millis  // the first moment
	Whole        report.Window // the limits of [Player.Zoom]; they are equal if the log's future is unknown
	Note         string        // what the picture rests on, or why there is none
	FromNow      bool          // the clock starts with a measured log, and not with the creation of the topic
	Illustration bool          // the input has no throughput or size
	Unexplained  bool          // the settings are unknown, or do not explain the log
	// Simulation is today's log, for further questions about it. It is nil if its offsets or its future are invented.
	Simulation *core.Answer
	// Change lasts from the change of [Player.Compare] until its last old segment is gone. It has no length if that moment is not shown.
	Change report.Window
}

// Track returns the whole simulation, or only its start if the rest repeats that.
func (p *Player) Track(whole bool) Track {
	stage := p.stage()
	if stage == nil {
		return Track{}
	}
	source := stage.Today.Source()
	if source.Basis == present.None {
		return Track{Note: stage.Today.Note()}
	}
	w := cmp.Or(p.zoom, report.Window{From: source.Now, To: stage.Span(whole)})
	if p.history == nil || p.window != w {
		p.history, p.window = stage.History(w), w
	}
	t := Track{From: w.From, Until: w.To, Whole: report.Window{From: source.Now, To: source.Timeline.Until()}, Note: stage.Today.Note(), FromNow: source.Stored,
		Illustration: source.Basis == present.Illustrated, Unexplained: source.Outlook <= present.NoRetention,
		Legend: stage.Legend(), Title: p.history.Title, History: p.history.Chart, Marks: p.history.Marks, ChangeMark: p.history.ChangeMark()}
	t.Change = report.Window{From: stage.ChangedAt, To: stage.EffectAt}
	if source.Outlook == present.Continues && source.Basis < present.Scanned {
		t.Simulation = &source.Answer
	}
	return t
}

// CSV returns the curves of [Track.History] as a table, or nil if there are none. Discard it if yield has returned false.
func (p *Player) CSV(yield func() bool) []byte {
	track := p.Track(false)
	if track.From >= track.Until {
		return nil
	}
	p.built.SetYield(yield)
	defer p.built.SetYield(nil)
	return p.built.CSV(p.window)
}

// ChangesStoredLog reports whether the change of [Player.Compare] is drawn, and starts from a log with a measured size or age.
func (p *Player) ChangesStoredLog() bool {
	stage := p.stage()
	return stage != nil && stage.Try != nil && stage.Today.Source().Stored
}

// Cue selects a [Frame].
type Cue struct {
	At     units.Millis // negative for a moment that shows why data stays, or what a change does
	Events int          // to move by from there
	Whole  bool         // see [Player.Track]
	Widths []int        // in pixels; the row is drawn once for each, as an svg element of the class for-WIDTH
	Height int          // the maximum, or 0
	// Yield may be nil. It is called periodically. Discard the frame if it has returned false.
	Yield func() bool
}

// Frame is one moment. Its strings other than Clock and Ahead are markup.
type Frame struct {
	At, Next units.Millis // Next is the time of the next event, or of the next step within [Track.Change]
	Pace     units.Millis // to play per second until then
	Clock    string

	Sentence, Coming    report.Words
	Total, ChangedTotal report.Words
	Row, ChangedRow     string
	Cursor              string // to lay over the plot of the history
	Ahead               string // what a measured log becomes at the end of [Track.Change], or ""
}

// Frame draws a moment. The frame is empty if the input describes no log.
func (p *Player) Frame(cue Cue) Frame {
	stage := p.stage()
	if stage == nil || stage.Today.Source().Basis == present.None {
		return Frame{}
	}
	p.Track(cue.Whole)
	stage.SetYield(cue.Yield)
	defer stage.SetYield(nil)
	today, changed := stage.Today, stage.Try
	if cue.At < 0 {
		cue.At = stage.Opening()
	}
	row := today.Row(today.Step(cue.At, cue.Events))
	next := row.Next()
	f := Frame{At: row.At, Clock: row.Clock(), Ahead: stage.Ahead(row),
		Sentence: row.Sentence(), Coming: row.Coming(next), Total: row.TotalWithAge(), Cursor: p.history.Cursor(row)}
	f.Pace, f.Next = stage.Playback(row, next)
	var other *logview.Row
	if changed != nil {
		other = changed.Row(row.At)
		if f.ChangedTotal = stage.TryTotal(other); other.At < row.At {
			f.ChangedTotal = plain(fmt.Sprintf("%s at %s, where its simulation ends", f.ChangedTotal, other.Clock()))
		}
	}
	for _, width := range cue.Widths {
		stage.Resize(width, cue.Height)
		if f.Row += stage.Draw(row).Element(width); other != nil {
			f.ChangedRow += stage.DrawTry(other, row).Element(width)
		}
	}
	return f
}
