package brief

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// Part is a fact that a brief can put into words. It is a small struct of figures and names. Questions fill in its fields, and
// only the packages under output declare its type and its words.
type Part interface {
	Phrase(Words) Phrase
}

// Abridger is a fact that has shorter words. They are used if the headline is still too long without its other parts.
type Abridger interface {
	Part
	Abridged() Part // nil if there are none
}

// Outline is a fact that may be too long for a headline. The headline then has Short, and Long moves below it.
type Outline struct{ Long, Short Part }

// Phrase returns the long form.
func (o Outline) Phrase(w Words) Phrase { return o.Long.Phrase(w) }

// Finding is the result of a question. It is written as "When, Verdict Fact, Only, Only, Reason, Premise; Also; Also".
//
// If a headline is too long, whole parts move below it: first those of Also, then the reason, and then those of Only, the last
// first. The verdict and the fact stay, so a condition without which they would mislead belongs in one of them.
type Finding struct {
	When    Part   // what must happen first, such as "after balancing"; it is never left out
	Verdict Part   // such as [AtRisk]; nil if the fact is the whole answer
	Fact    Part   // the subject, the figure that decides, and the rule
	Only    []Part // conditions that continue the fact, such as "for the next 30 d only"
	Reason  Reason
	Premise Part   // assumptions; the first part to be left out, because they also have their own line
	Also    []Part // further facts, which can stand alone, such as "1 more fills up too"
	Then    Part   // a sentence for the line below the headline; it is no part of the phrase
}

// Phrase returns the finding with all its parts, so that it can be a part of another.
func (f Finding) Phrase(w Words) Phrase {
	p := w.Join(", ", f.When, w.Join(" ", f.Verdict, f.Fact))
	p = w.Join(", ", append([]Part{p}, f.Only...)...)
	if f.Reason.Cause != nil {
		p = w.Say([...]string{And: "%s, and %s", Because: "%s, because %s", While: "%s, while %s"}[f.Reason.Link], p, f.Reason.Cause)
	}
	p = w.Join(", ", p, f.Premise)
	return w.Join("; ", append([]Part{p}, f.Also...)...)
}

// Reason is the one cause of a fact. The cause can also stand alone, and may be nil.
type Reason struct {
	Link  Link
	Cause Part
	// Stays reports that the cause is part of the answer, so it leaves a headline only if that would not fit otherwise.
	Stays bool
	// Short and ShortFact may be nil. Before a cause leaves the headline, they replace it and the fact, in this order.
	Short, ShortFact Part
}

// Link is the word between a fact and its cause.
type Link uint8

// The links.
const (
	And Link = iota
	Because
	While
)

// Verdict is a verdict that has no figures. Its words end with the mark or the word that leads to the fact.
type Verdict string

// The verdicts that several questions share. See also [Fit].
//
//text:yes
const (
	AtRisk Verdict = "at risk:"
)

// Phrase returns the words of the verdict.
func (v Verdict) Phrase(Words) Phrase { return Phrase{text: string(v)} }

// Text is one or more sentences that are already written, such as those of package report or of a service's rule. They are
// shown as they are.
type Text string

// Phrase returns the text without its last full stop.
func (t Text) Phrase(Words) Phrase {
	return Phrase{text: strings.TrimSuffix(strings.TrimSpace(string(t)), "."), verbatim: true}
}

// Title is the title of a finding, or another [Text] whose first word is no name. It can continue a sentence.
type Title string

// Phrase returns the title with its first letter in lower case.
func (t Title) Phrase(w Words) Phrase {
	text := Text(t).Phrase(w).text
	_, n := utf8.DecodeRuneInString(text)
	return Phrase{text: strings.ToLower(text[:n]) + text[n:]}
}

// Phrase is some words that can begin or continue a sentence.
type Phrase struct {
	text     string
	verbatim bool // it begins with a name, a key or a figure, which must not be capitalized
}

// Phrase returns p, so that words that were just written can be joined with other parts.
func (p Phrase) Phrase(Words) Phrase { return p }

// String returns the phrase as it continues a sentence.
func (p Phrase) String() string { return p.text }

// Capital returns the phrase as it begins a sentence.
func (p Phrase) Capital() string {
	if p.verbatim {
		return p.text
	}
	return textfmt.Capital(p.text)
}

// Words writes parts in the units of an answer.
type Words struct {
	Units     format.Units
	OneFigure bool // a part with two figures has room for only one

	hasCondition bool // the headline ends with one, so its fact must not add another
	// showsDeadline reports that a bar has the [Deadline]. shownProviso is the condition of the headline's own date.
	showsDeadline bool
	shownProviso  usage.Proviso
	threshold     int64 // the usage in percent at which the service acts, or 0
}

// Say is like [fmt.Sprintf]. Begin the message in lower case. For %s, it writes a [Part] in its words, a size or a throughput in
// the answer's units, and a time in its two largest units. A string is a name, which keeps its case at the start of a sentence.
func (w Words) Say(message string, args ...any) Phrase {
	values := make([]any, len(args))
	capital := make([]any, len(args))
	for i, arg := range args {
		values[i] = w.value(arg)
		capital[i] = values[i]
		if p, ok := values[i].(Phrase); ok {
			capital[i] = p.Capital()
		}
	}
	text := fmt.Sprintf(message, values...)
	first, _ := utf8.DecodeRuneInString(text)
	leading, _ := utf8.DecodeRuneInString(fmt.Sprintf(textfmt.Capital(message), capital...))
	return Phrase{text: text, verbatim: first == leading}
}

func (w Words) value(arg any) any {
	switch v := arg.(type) {
	case Part:
		return v.Phrase(w)
	case units.Bytes:
		return w.Units.Size(v)
	case units.ByteRate:
		return w.Units.Rate(v)
	case units.Millis:
		return format.Duration(v)
	}
	return arg
}

// Join joins the parts that are neither nil nor empty.
func (w Words) Join(separator string, parts ...Part) (joined Phrase) {
	for _, part := range parts {
		if part == nil {
			continue
		}
		if p := part.Phrase(w); joined.text == "" {
			joined = p
		} else if p.text != "" {
			joined.text += separator + p.text
		}
	}
	return joined
}

// Sentences writes each part that is neither nil nor empty as a sentence.
func (w Words) Sentences(parts ...Part) string {
	var all []string
	for _, part := range parts {
		p := w.Join("", part)
		if strings.HasSuffix(p.text, "?") {
			all = append(all, p.Capital())
		} else if p.text != "" {
			all = append(all, p.Capital()+".")
		}
	}
	return strings.Join(all, " ")
}

// Words returns the writer for the draft's units.
func (d *Draft) Words() Words { return Words{Units: d.Units, threshold: d.Appendix.Ceiling.Percent} }
