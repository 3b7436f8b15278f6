package explain

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// AddTo makes the change the question of a draft, and lists it in plain words for a report.
func (c Changed) AddTo(d *brief.Draft) {
	w := d.Words()
	d.Question = c.Phrase(w).Capital()
	d.Appendix.Changes, d.Appendix.ChangedKeys, d.Appendix.TodaysDisks = nil, nil, nil
	if c.Added != "" {
		d.Appendix.Changes = append(d.Appendix.Changes, w.Say("new %s", c.Added))
	}
	for _, load := range c.Loads {
		d.Appendix.Changes = append(d.Appendix.Changes, load)
	}
	for _, s := range c.Settings {
		key := s[0]
		change := w.Say("%s %s → %s", brief.SettingInWords(key), brief.ValueInWords(key, s[1]), brief.ValueInWords(key, s[2]))
		d.Appendix.Changes, d.Appendix.ChangedKeys = append(d.Appendix.Changes, change), append(d.Appendix.ChangedKeys, key)
		if (key == "disk" || key == "storage" || key == "brokers") && s[1] != "" {
			d.Appendix.TodaysDisks = append(d.Appendix.TodaysDisks, calc.Pair{Key: key, Value: s[1]})
		}
	}
}
