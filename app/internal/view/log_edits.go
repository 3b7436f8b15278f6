package view

import (
	"fmt"
	"strings"
)

// An edit in the log of a plan's topic is a setting or an option with its new text, which is empty if the user has cleared it. Its key starts
// with TriedEdit for the column Try, and with the name and a colon for another topic. Addresses store edits, so both forms are permanent.
const (
	TriedEdit  = "try/"  //text:no
	TriedUnset = "unset" // the value of a trial that unsets its key
)

// Edit is the key of an edit, in its parts.
type Edit struct {
	Topic, Key string // Topic is "" for that of the log
	IsTried    bool
}

// ParseEdit splits the key of an edit.
func ParseEdit(text string) (e Edit) {
	if e.Key, e.IsTried = strings.CutPrefix(text, TriedEdit); strings.Contains(e.Key, ":") {
		e.Topic, e.Key, _ = strings.Cut(e.Key, ":")
	}
	return e
}

// EditsText lists the first edits of a log.
func EditsText(edits Pairs) string {
	const most = 8
	var texts []string
	for _, p := range edits[:min(len(edits), most)] {
		e := ParseEdit(p.Key)
		key := e.Key // the page lists only keys that it knows
		if key == MetadataRetention {
			key = "metadata retention"
		}
		if e.Topic != "" {
			key = Clip(e.Topic) + ":" + key
		}
		text := key + "=" + Clip(p.Value)
		if p.Value == "" || e.IsTried && p.Value == TriedUnset {
			text = fmt.Sprintf("%s not set", key)
		}
		if e.IsTried {
			text = fmt.Sprintf("%s (Try)", text)
		}
		texts = append(texts, text)
	}
	if len(edits) > most {
		texts = append(texts, "…")
	}
	return strings.Join(texts, ", ")
}
