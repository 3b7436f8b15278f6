package ui

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has the fields of the Partition tab for its service. They apply to Today and Try alike, unless a fix is tried for one.

// mainOptions are always in view. Any other option is among the other settings, unless it has a value.
var mainOptions = []string{"storage", "edition", view.MaxDiskKey}

func (p *Page) serviceField() Node {
	return Cell(view.Field{Key: link.Service, Label: "Runs on", Choices: view.ServiceChoices(p.Store.Text(link.Service), view.HasKafkasLog), Text: p.Store.Text(link.Service)})
}

// serviceFields draws the selected service with its plan and its main options, and returns the fields of the others. Without a service,
// its menu is among the other settings.
func (p *Page) serviceFields() (main any, others []Node) {
	if p.Store.Text(link.Service) == "" || p.Embed != nil { // the caption of an embed names the options
		return nil, nil
	}
	service := view.ServiceOf(p.Store.Partition.Options)
	var plan any
	if len(service.Plans) > 1 {
		plan = Cell(view.Field{ID: view.FieldID(link.Plan), Key: link.Plan, Label: "Service plan", Choices: service.Plans, Text: service.Plan})
	}
	var options []Node
	for _, f := range p.Store.Partition.OptionFields(p.edited) {
		if slices.Contains(p.triedRows, f.Key) { // it has a row with both columns
			continue
		}
		p.NoteProblem(f.Key, f.Problem)
		if !slices.Contains(p.edited, f.Key) && f.Text != "" && !slices.Contains(p.entered, f.Key) {
			p.entered = append(p.entered, f.Key)
		}
		if cell := Cell(p.withAssumedValue(f)); slices.Contains(mainOptions, f.Key) || slices.Contains(p.entered, f.Key) {
			options = append(options, cell)
		} else {
			others = append(others, cell)
		}
	}
	return El("div.service#service-fields", p.serviceField(), plan, options), others
}

// withAssumedValue shows what the empty field of an option stands for.
func (p *Page) withAssumedValue(f view.Field) view.Field {
	if assumed := p.leadingBrief().AssumedOptions.Get(f.Key); assumed != "" {
		f.Placeholder = view.AssumedLabel(assumed)
	}
	if f.Placeholder = cmp.Or(f.Placeholder, "Not set"); len(f.Choices) == 0 {
		f.Choices = nil
	} else {
		f.Choices = slices.Insert(f.Choices, 0, view.Choice{Label: f.Placeholder})
	}
	return f
}

// leadingBrief returns the brief of the headline, which may assume another edition for what is tried than for today.
func (p *Page) leadingBrief() *view.Brief {
	var rejection *view.Brief
	if log := p.Store.Shown(view.LogPanel).Data; log != nil && log.Try != nil && p.Store.Partition.ValidTry() != "" {
		rejection = log.Try.Rejection
	}
	return cmp.Or(rejection, p.Store.ShownItem(view.BriefPanel, view.TryItem).Data, p.Store.Shown(view.BriefPanel).Data, &view.Brief{})
}

// HandleService reacts to the choice of a service or of its plan.
func (p *Page) HandleService(e Event) bool {
	switch {
	case e.Act == view.ActRunOn:
		p.Store.RunOn(e.Key, e.Value)
	case e.Act == ActInput && e.Key == link.Service:
		p.Store.RunOn(e.Value, "")
	case e.Act == ActInput && e.Key == link.Plan:
		p.Store.RunOn(p.Store.Text(link.Service), e.Value)
	default:
		return false
	}
	p.keptRows = keptRows{}
	return true
}
