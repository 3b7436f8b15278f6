package scenario

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// Request is everything that a caller gives to [Load], in any notation. All parts are optional. Of Link, LinkDefaults and Plan, only the
// first that it has is used.
type Request struct {
	cluster.Input
	Options

	// InBlock reports that the request is that of a block in a Markdown file.
	InBlock bool
	// Link is a link to the page, whose main topic is selected. It takes the place of the topics and the settings.
	Link *LinkParts
	// Plan has further topics, settings and files. The request's own settings override them.
	Plan *planfile.Document
	// Examples are added to the settings of Plan, but do not become a part of it.
	Examples conf.Edits
	// LinkDefaults is a link that has only the defaults and the steps, because files define the brokers and the topics.
	LinkDefaults *link.State
}

// LinkParts is a link as package link parses it.
type LinkParts struct{ Settings, Options link.Pairs }

// Options are the parts of a request that have no notation.
type Options struct {
	// Read reads the files, unless Inventory is set. If it is nil, only Kafka's own formats are read.
	Read func([]inventory.Source, inventory.Options) *inventory.Inventory
	// Brokers is the user's choice of a broker for the outputs of a host, by [inventory.Output.Key]. It may be nil.
	Brokers  map[string]int32
	Forecast cluster.Forecast // may be nil

	Selected  string // the topic of a question about one
	ServiceID string // overrides the service that the files name
	// SharesSettings applies the settings without a name to all topics, because it was not the user who selected one.
	SharesSettings bool
	// KafkaDefaults keeps the service's defaults away from a question about one topic, as an exported change requires.
	KafkaDefaults bool

	Series      *inventory.Series
	SeriesScope string

	// Assumed lists the settings that the caller supplied in the user's place.
	Assumed []core.Assumption
	// Problems are the caller's own, such as a file that it cannot open. Key is a flag, or "".
	Problems []*units.FieldError
	Warnings []string

	// Day is today's date, such as 2027-11-26, or "" if that is not known.
	Day string
	// DayOfFigures is the date on which today's figures were entered, or "" for Day. A scan has its own.
	DayOfFigures string
	// InForm reports that the answer is shown beside the page's form, so a sentence may name its controls.
	InForm bool

	// FieldOfLink names the part of a link that has a problem. It is nil unless the plan was read from a link.
	FieldOfLink func(*cluster.Problem) string
}
