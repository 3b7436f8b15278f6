package link

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
)

// Parameters that only an embedded page has. Its View parameter may also list parts.
const (
	Lock  = "lock"
	Theme = "theme" // applied by web/frame.js
	// Background is "opaque" to keep the background that a Theme otherwise makes transparent.
	Background = "background"
)

// Parts of an embedded page. Their names are permanent.
const (
	PartAnswer   = "answer"
	PartChart    = "chart"
	PartSegments = "film"
	PartTable    = "table"
	PartForm     = "form"
	PartLanes    = "lanes"
	PartMetadata = "metadata"

	// PartLog is the row of segment files with its controls. With PartCard, it is that row's card.
	PartLog = "log"

	// Every view has these parts.
	PartSummary = "summary"
	PartInputs  = "inputs"
	PartDetails = "details"
	PartCard    = "card" // replaces all other parts; with PartMetadata, it is that check's card
)

// Lists of parts, in display order.
var (
	PartitionParts = []string{PartAnswer, PartChart, PartSegments, PartTable, PartForm}
	TieredParts    = []string{PartLanes, PartMetadata}
	ViewParts      = []string{PartSummary, PartInputs, PartDetails}
	DefaultParts   = []string{PartAnswer, PartChart}
)

// Embed holds the parameters of a page in an iframe.
type Embed struct {
	Parts    []string
	Locked   []string // keys of the settings that the reader cannot change
	Theme    string   // "light", "dark", or empty
	Opaque   bool
	Problems []string
	raw      []string // the parameters as they were written
}

// ParseEmbed splits the fragment of an embedded page into its parameters and the scenario's link.
func ParseEmbed(fragment string) (e *Embed, scenario string) {
	e = &Embed{}
	var rest []string
	for pair := range strings.SplitSeq(strings.TrimPrefix(fragment, "#"), "&") {
		key, value, _ := strings.Cut(pair, "=")
		value, _ = unescape(value)
		switch {
		case key == View && !slices.Contains([]string{SizingView, TieredView, ServiceView, ClusterView}, value):
			e.addParts(value)
		case key == Lock:
			e.lock(value)
		case key == "fields": // of a card, which checks the names
		case key == Background:
			e.Opaque = value == "opaque"
		case key == Theme:
			if value == "light" || value == "dark" {
				e.Theme = value
			}
		default:
			rest = append(rest, pair)
			continue
		}
		e.raw = append(e.raw, pair)
	}
	if len(e.Parts) == 0 {
		e.Parts = DefaultParts
	}
	if e.IsTiered() && !slices.Contains(rest, View+"="+TieredView) {
		rest = append(rest, View+"="+TieredView)
	}
	return e, strings.Join(rest, "&")
}

func (e *Embed) addParts(names string) {
	known := slices.Concat(PartitionParts, TieredParts, ViewParts, []string{PartCard, PartLog})
	for name := range strings.SplitSeq(names, ",") {
		if slices.Contains(known, name) {
			e.Parts = append(e.Parts, name)
		} else {
			e.Problems = append(e.Problems, fmt.Sprintf("Unknown part “%s”. The parts are: %s.", quote(name), strings.Join(known, ", ")))
		}
	}
}

// lock locks settings. A broker's key locks the topic setting that inherits from it.
func (e *Embed) lock(keys string) {
	for key := range strings.SplitSeq(keys, ",") {
		if row, _, ok := core.SettingOf(key); ok {
			e.Locked = append(e.Locked, row.Key)
		} else if key == ClusterBrokers || key == ClusterSize { // fields of the Cluster view's card
			e.Locked = append(e.Locked, key)
		} else {
			e.Problems = append(e.Problems, fmt.Sprintf("“%s” cannot be locked, because it is not a setting.", quote(key)))
		}
	}
}

// Has reports whether a part is shown.
func (e *Embed) Has(part string) bool { return slices.Contains(e.Parts, part) }

// IsTiered reports whether a part of the Tiered view is shown.
func (e *Embed) IsTiered() bool { return e.Has(PartLanes) || e.Has(PartMetadata) }

// Fragment returns the embedded page's fragment for a state.
func (e *Embed) Fragment(s State) string {
	if e.IsTiered() {
		s = s.With(View, "") // implied by the parts
	}
	return strings.Trim(s.String()+"&"+strings.Join(e.raw, "&"), "&")
}
