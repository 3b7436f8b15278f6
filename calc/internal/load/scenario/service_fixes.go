package scenario

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// A service's fix is tested on its request, in which a key without a topic's name addresses one topic. Among the user's settings, the
// same key is a default: it reaches every topic, and loses to NAME:key. This file makes both mean the same.

// mostRestated is the number of topics whose value a fix may restate.
const mostRestated = 3

// AsSettings returns the fixes as the user must enter them. It leaves out those that no short list of settings expresses.
func (c *ServiceCheck) AsSettings(fixes []provider.Fix) (all []provider.Fix) {
	for _, f := range fixes {
		changesDisks := f.Edits().Has("disk")
		if changesDisks && c.keepsDisks {
			continue
		}
		if changesDisks && c.paths != nil {
			f.Also = slices.Concat(f.Also, c.paths)
		}
		switch topics := c.Request.Topics; {
		case len(topics) == 1 && topics[0].Name != "":
			all = append(all, c.naming(topics[0].Name, f))
		case len(topics) > 1 && f.Loses && !f.OnlyExpired && f.Main.Topic == "" && link.IsTopicSetting(f.Main.Key):
			if f, ok := c.sparingNamedTopics(f); ok {
				all = append(all, f)
			}
		default:
			all = append(all, f)
		}
	}
	return all
}

// naming adds the name of the only topic to the keys that the user has entered with that name.
func (c *ServiceCheck) naming(topic string, f provider.Fix) provider.Fix {
	named := func(e conf.Edit) conf.Edit {
		if own := e.For(topic); e.Topic == "" && c.settings.Of(topic).Has(e.Key) {
			return own
		}
		return e
	}
	f.Main, f.Also = named(f.Main), slices.Clone(f.Also)
	for i, e := range f.Also {
		f.Also[i] = named(e)
	}
	return f
}

// sparingNamedTopics completes a fix that cuts the topic without a name: it restates the value of each other topic that would inherit
// the cut. ok is false if there are too many.
func (c *ServiceCheck) sparingNamedTopics(f provider.Fix) (_ provider.Fix, ok bool) {
	restated := 0
	for i, t := range c.Request.Topics[:c.inheriting] {
		if t.Name == "" || c.settings.Of(t.Name).Has(f.Main.Key) {
			continue
		}
		if restated++; restated > mostRestated {
			return f, false
		}
		value := c.Request.Input(i).Get(f.Main.Key)
		f.Also = append(slices.Clip(f.Also), conf.Edit{Topic: t.Name, Key: f.Main.Key, Value: value})
		f.Text += fmt.Sprintf(" and keep %s=%s on topic %s", f.Main.Key, value, t.Name)
	}
	return f, true
}
