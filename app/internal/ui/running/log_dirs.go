package running

import (
	"cmp"
	"fmt"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// picture draws the bars and the chart of the selected one, and then the typed values and the request for more input.
func (v *View) picture(s *state) any {
	isPlain := s.Chart.Height == 0 && !s.Old && !s.Frees // the bars then need no explanation
	return ui.El("div.cols", ui.Attrs{"class", ui.If(s.stale, "outdated-part")},
		s.logDirs(isPlain), s.chart(),
		ui.El("div.asked", ui.El("div.acts", s.inputFields()), s.request()))
}

func (s *state) logDirs(isPlain bool) any {
	if len(s.Dirs) == 0 {
		return nil
	}
	caption := "Solid: used now."
	if s.Old {
		caption = "Solid: used at the snapshot."
	}
	if s.Frees {
		caption = "Solid: after the change. Dashed: freed."
	} else if s.Chart.Height > 0 {
		caption += " " + fmt.Sprintf("Dashed: highest peak within %s.", view.Horizon(s.Horizon))
	}
	return ui.El("section.rows#running-dirs", ui.Attrs{"aria-labelledby", "h-dirs"},
		ui.El("div.row.split", ui.Attrs{"class", ui.If(isPlain, "vh")},
			ui.El("h2#h-dirs", "Log directories"), ui.El("p.cap", caption)),
		ui.El("ul.vols", ui.Each(s.Dirs, func(d view.RunningLogDir) ui.Node {
			return ui.Memo(bar{d, s.editable(d.Capacity, fmt.Sprintf("Disk size of %s", d.Name)), d.Name == s.Selected}, drawBar)
		})),
		ui.When(s.MoreDirs > 0, ui.El("p", ui.Button(".bare#more-dirs", view.Action{
			Label: view.Count(s.MoreDirs, "%s more log directory", "%s more log directories"), Act: actMoreDirs}))),
		ui.El("div.disk-key", ui.When(len(s.Legend) > 0, ui.Legend(s.Legend)), s.diskSize()),
		ui.Text("p.cap#leftovers", s.Leftovers))
}

// diskSize draws the field for the size of the disks that the files do not show.
func (s *state) diskSize() any {
	if !s.hasField(view.EachDisk) && s.AssumedDisk == "" {
		return nil
	}
	label := cmp.Or(ui.If(s.AssumedDisk != "", "Assumed disk size"), "Size of each disk")
	field := editable{Field: s.field(view.EachDisk, label, cmp.Or(s.AssumedDisk, "such as 2 TB"))}
	return ui.El("label#disk-size", ui.When(s.AssumedDisk != "", ui.El("span.sw.assumed")), label, " ", field.draw())
}

// chart draws the selected log directory over time. A typed horizon keeps its field.
func (s *state) chart() any {
	p := s.page
	if len(s.Dirs) == 0 || s.Chart.Height == 0 && p.Store.Running.Settings.Get("horizon") == "" {
		return nil
	}
	return ui.El("section.rows#running-chart", ui.Attrs{"aria-labelledby", "h-time"},
		ui.El("div.row.split", ui.El("h2#h-time", fmt.Sprintf("%s over time", s.Selected)),
			ui.El("label.horizon", "Forecast for ", editable{Field: s.field("horizon", "Forecast for", view.Horizon(s.Horizon))}.draw())),
		ui.Chart(s.Chart),
		ui.El("div.twins", p.Disclosure("running-chart-twin", "Chart as a table", func() any { return ui.Table(&s.ChartTable) }), ui.Legend(s.Chart.Legend)))
}

type bar struct {
	view.RunningLogDir
	Field    editable // of the capacity
	Selected bool
}

func drawBar(d bar) ui.Node {
	name := ui.Button(".bare", view.Action{Label: d.Label, Act: actSelect, Value: d.Name}, "aria-pressed", ui.Bool(d.Selected))
	if d.Offline {
		name = ui.El("b", d.Label)
	}
	return ui.El("li.vol", ui.Attrs{"class", ui.If(d.Selected, "chosen"), "class", ui.If(d.NextBroker, "next-broker"), "class", ui.If(d.When == view.Editable{}, "untimed")}, name, ui.El("p.used", d.Used, " ", d.Field.draw()),
		ui.El("p.when", ui.El("span", ui.Attrs{"class", ui.If(d.Level == view.Error, "alarm")}, d.When.Text), " ", ui.Text("span.cap", d.When.Measured)), ui.Chart(d.Bar))
}
