package card

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/picture/diskview"
	"github.com/partsize/partsize/calc/internal/picture/logview"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// Figure is one card for each value of a setting. Their drawings share one scale, and web/card.js adds buttons that swap them.
// The views with a chart over time draw the log instead. A figure with one card is just that card.
type Figure struct {
	Cards []*Card

	key    string
	values []string
}

// Variant is the scenario for one value of a [Figure].
type Variant struct {
	Value  string // labels its button
	Source Source
}

// NewFigure simulates at least one variant. key names the setting in which they differ. The error joins the problems of all.
func NewFigure(key string, variants []Variant) (*Figure, error) {
	if len(variants) == 0 {
		return nil, errors.New("a figure needs at least one variant")
	}
	var values []string
	for _, v := range variants {
		values = append(values, v.Value)
	}
	return figureOf(key, values, func(i int) (*builder, error) { return collect(variants[i].Source, len(variants) > 1) })
}

// figureOf builds the card of each value.
func figureOf(key string, values []string, build func(i int) (*builder, error)) (*Figure, error) {
	f := &Figure{key: key, values: values}
	var builders []*builder
	var errs []error
	for i := range values {
		b, err := build(i)
		switch {
		case err == nil:
			builders = append(builders, b)
			f.Cards = append(f.Cards, &b.Card)
		case errors.Is(err, ErrStopped) || len(values) == 1:
			return nil, err
		case !slices.ContainsFunc(errs, func(known error) bool { return known.Error() == err.Error() }):
			errs = append(errs, err)
		}
	}
	if errs != nil {
		return nil, errors.Join(errs...)
	}
	shareScale(builders)
	return f, nil
}

// shareScale gives the cards their drawings.
func shareScale(builders []*builder) {
	var rows []*logview.Row
	var disks []*diskview.Picture
	var largest units.Bytes
	for _, b := range builders {
		if b.row != nil {
			rows = append(rows, b.row)
		} else if b.disks != nil {
			disks = append(disks, b.disks)
		} else if b.formula != nil {
			largest = max(largest, b.formula.Each())
		}
	}
	for _, b := range builders {
		if b.row != nil {
			b.Drawing = b.row.Drawing(rows)
		} else if b.disks != nil {
			b.Drawing = b.disks.Drawing(disks)
		} else if b.formula != nil {
			b.Drawing = b.formula.Drawing(largest)
		}
		for _, other := range builders {
			if other != b {
				b.Siblings = append(b.Siblings, &other.Card.Card)
			}
		}
	}
}

// Image returns the file name or URL of a card's picture. If there are several, quiet.svg becomes quiet-1.svg, quiet-2.svg
// and so on. An empty name stays empty.
func (f *Figure) Image(name string, card int) string {
	if len(f.Cards) == 1 || name == "" {
		return name
	}
	return strings.TrimSuffix(name, ".svg") + "-" + strconv.Itoa(card+1) + ".svg"
}

func (f *Figure) placement(p Placement, card int) Placement {
	p.Image = f.Image(p.Image, card)
	return p
}

//text:yes
var durationLabels = map[string]string{planfile.DurationKey: "Duration of the load", planfile.StartKey: "Start of the load"}

// label returns the text before the values. code formats the key of a Kafka config. Any other setting is named in words.
func (f *Figure) label(code func(key string) string) string {
	switch f.key {
	case link.At:
		return "Topic age"
	case "":
		return "Settings"
	}
	field := fields.Named(f.key)
	if row, _, known := core.SettingOf(field.Key); known && field.Topic != "" { // TOPIC:KEY is no name that readers know from Kafka
		return escapeMarkdown(fmt.Sprintf("%s (%s)", row.Label, oneLine(textfmt.Clip(field.Topic, 40))))
	}
	if row, _, known := core.SettingOf(field.Key); known && !row.Own {
		return code(oneLine(f.key))
	}
	words := cmp.Or(durationLabels[field.Key], brief.SettingInWords(field.Topic, field.Key))
	return escapeMarkdown(oneLine(textfmt.Capital(words)))
}

// Markdown returns one paragraph: the first picture, and a line for each value, with a link to its picture and its headline. The
// fragment of such a link is its scenario.
func (f *Figure) Markdown(p Placement) string {
	if len(f.Cards) == 1 {
		return f.Cards[0].Markdown(p)
	}
	var links []string
	for i, c := range f.Cards {
		text := escapeMarkdown(oneLine(f.values[i]))
		if i == 0 {
			text = "**" + text + "**"
		}
		links = append(links, fmt.Sprintf(`[%s](%s%s "%s"): %[4]s`, text, c.image(f.placement(p, i)), c.URL(""), escapeMarkdown(c.results()))) //text:no
	}
	label := f.label(func(key string) string { return "`" + strings.ReplaceAll(key, "`", "") + "`" })
	const lineBreak = "  \n"
	return f.Cards[0].markdownPicture(f.placement(p, 0)) + lineBreak + label + ":" + lineBreak + strings.Join(links, lineBreak) + "\n"
}

// HTML returns the figure as a partsize-figure element, which is also valid MDX. Without scripts, each value links to its
// scenario, because browsers do not open an inline picture.
//
//text:no
func (f *Figure) HTML(p Placement) string {
	first := f.Cards[0]
	if len(f.Cards) == 1 {
		return first.HTML(p)
	}
	var links []string
	for i, c := range f.Cards {
		href := ""
		if c.Linked {
			href = fmt.Sprintf(` href="%s"`, Attribute(c.URL(p.Site)))
		}
		links = append(links, fmt.Sprintf(`<a%s title="%s" data-picture="%s">%s</a>: %s`,
			href, Attribute(c.results()), Attribute(c.image(f.placement(p, i))), escapeMarkdown(oneLine(f.values[i])), escapeMarkdown(c.results())))
	}
	label := f.label(func(key string) string { return "<code>" + escapeMarkdown(key) + "</code>" })
	return element("partsize-figure", nil, p, first.htmlPicture(f.placement(p, 0))+"<br />"+label+":<br />"+strings.Join(links, "<br />"))
}
