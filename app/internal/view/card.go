package view

// CardPanel is the card of a view. The request's Item names the view, or is empty for that of the link.
// Its Settings are as typed: an invalid one results in problems, and never in the card of another scenario.
var CardPanel = Panel[Card]{Name: "card"}

// CardSite is an option of a request for [CardPanel], like link.Theme: the URL of the site. With it, the card has its
// snippets, which also show Try.
const CardSite = "site"

// Further options of such a request.
//
//text:no
const (
	CardFields = "fields" // the names of the inputs that readers can change, separated by commas
	CardEdits  = "edits"  // their values by name, as a link
	// CardDefaultFields has any value. It makes a plan's card without [CardFields] choose them itself.
	CardDefaultFields = "default.fields"
	CardSide          = "side" // TodaySide or TrySide: the one picture to return of a change that is tried
)

// The values of [CardSide].
const TodaySide, TrySide = "today", "try"

// CardFixesPanel has up to one fix for each field, whose name is its Key. Its request is that of [CardPanel].
var CardFixesPanel = Panel[[]Action]{Name: "card-fixes", Background: true}

// CardField is an input of a card. Name is KEY or TOPIC:KEY, with any name for the key.
type CardField struct {
	Name, Key, Value string
	IsChange         bool // it does not describe today
}

// Card is a view's answer as a picture, with the snippets that embed it.
type Card struct {
	Problems []string // if there are any, the other fields are empty

	SVG, Picture   string // the picture, and the picture as a URL
	Text, Alt      string // the answer, and the answer with its caption
	HTML, Markdown string
	Files          []Download // the pictures that Markdown refers to

	Link            string      // the fragment, with the edits
	Fields, Offered []CardField // those of [CardFields]; with [CardSite], those that an author can choose
}

// Download is a file with its content as a URL.
type Download struct{ Name, URL string }
