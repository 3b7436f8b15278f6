package view

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Panels of the row of segment files. Their requests have a [Stage].
var (
	LogPanel   = Panel[Log]{Name: "log", Batched: true}
	FramePanel = Panel[Frame]{Name: "frame"}
	// MovePanel is a frame of playback or scrubbing, Index events from the cursor.
	MovePanel = Panel[Frame]{Name: "move", Quiet: true}
)

// LogOptions are the options of a link that the row depends on.
var LogOptions = append([]string{link.Try, link.TieredTopics}, link.InstanceKeys...)

// TryItem is the item of [BriefPanel] that compares the trial with today.
const TryItem = "try"

// Stage is the room for the row of segment files.
type Stage struct {
	Width  int    // in pixels; with 0, the row is drawn in several widths, of which the style sheet shows one
	Height int    // 0 for its natural height
	Zoom   Window // the range of the cursor; zero for the part of the simulation that is worth showing
}

// Log is what the row of segment files shows at any cursor.
type Log struct {
	Window       Window // the range of the cursor; it is empty if the log's future is unknown
	Change       Window // from the change that is tried to its effect
	Whole        Window // the limits of the zoom
	Note         string // what the picture rests on, or why there is none
	Illustration bool
	Unexplained  bool   // by its settings
	Traced       bool   // its records and files can be looked up
	Finding      *Brief `json:",omitempty"` // what a scan has found wrong with the topic
	Legend       []LegendItem
	Title        string
	History      Chart
	Marks        string // SVG elements for the cursor's track
	ChangeMark   string // SVG elements for a History without the cursor
	Instance     *Chart `json:",omitempty"` // the disk of a service that deletes by disk usage

	Today []Figure
	Try   *Trial // nil unless changes are tried
}

// Trial is the result of the changes that are tried.
type Trial struct {
	Problem   string // if it is not empty, the other fields are
	Figures   []Figure
	Caution   string // what it deletes, and whether it needs a restart
	LosesData bool   // it deletes records that are retained today
	Rejection *Brief `json:",omitempty"` // by the service
	Instance  *Chart `json:",omitempty"` // as in [Log]

	Command Export
}

// Frame is the row at one moment.
type Frame struct {
	At, Next Millis // Next is the time of the next event
	Pace     Millis // to play per second until then
	Clock    string
	Parts    map[string]string // HTML, by the ID of the element that shows it
}

// The IDs of a frame's parts.
const (
	PartWhy, PartComing, PartClock, PartCursor = "log-why", "log-coming", "log-clock", "log-cursor"
	PartToday, PartTodayTotal                  = "log-today", "log-today-total"
	PartTry, PartTryTotal                      = "log-try", "log-try-total"
)

// Tried returns the changes that a link tries. An empty value unsets its key.
func Tried(options Pairs) Pairs {
	return slices.DeleteFunc(link.Decode(options.Get(link.Try)), func(p Pair) bool {
		_, _, isSetting := core.SettingOf(p.Key)
		return !isSetting && !IsInstanceOption(p.Key)
	})
}

// IsInstanceOption reports whether a key describes what was bought of a service, such as its storage. Try can change that too.
func IsInstanceOption(key string) bool {
	_, isOption := provider.OptionOf(key)
	return isOption && link.IsOption(key) && key != link.Plan
}

// WithChanges returns settings with some of them replaced or unset.
func WithChanges(settings, changes Pairs) Pairs {
	for _, p := range changes {
		settings = settings.With(p.Key, p.Value)
	}
	return settings
}

// ServiceChoices returns the values of link.Service that a filter accepts, which may be nil. The selected one is always among them,
// even if the service has closed.
func ServiceChoices(selected string, accepts func(*provider.Service) bool) []Choice {
	const closed = "doublecloud"
	choices := []Choice{{Label: "Self-managed Kafka"}}
	for _, s := range provider.Services()[1:] {
		if s.ID == selected || s.ID != closed && (accepts == nil || accepts(s)) {
			choices = append(choices, Choice{Value: s.ID, Label: s.Name})
		}
	}
	return choices
}

// HasKafkasLog reports whether a service keeps the segment files that Partition draws.
func HasKafkasLog(s *provider.Service) bool {
	return (&provider.Request{Service: s}).Limits().Scope != NoStorage && !s.AlwaysTiered && !s.LocalTarget
}

// ActShowEffect moves the cursor to the end of [Log.Change].
const ActShowEffect = "log-effect"
