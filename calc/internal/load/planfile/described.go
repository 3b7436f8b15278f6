package planfile

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/strictjson"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// This file collects the parts of a file that have no field in a plan: steps, brokers that differ, and topics with copies, weights
// or an assignment. The plan is merged with them as with any other file.

// hasEqualBrokers reports whether a list of brokers is one group without lists, IDs or names.
func hasEqualBrokers(text string) bool {
	r, equal := strictjson.NewReader([]byte(text)), true
	r.Array(cluster.MaxDirs, func(group int) {
		equal = equal && group == 0
		r.Object(func(name string) bool {
			equal = equal && name != "id" && name != "rack" && name != "fenced" && r.Peek() != '['
			r.Skip()
			return true
		})
	})
	return equal
}

// isRow reports whether a row can hold a topic.
func isRow(text string) bool {
	r, fits := strictjson.NewReader([]byte(text)), true
	r.Object(func(name string) bool {
		fits = fits && name != "count" && name != "weights" && name != "keys" && name != "assignment"
		r.Skip()
		return true
	})
	return fits
}

// fragment is JSON with the line in which it starts, so that a problem with it names the line of the user's file.
type fragment struct {
	text string
	line int
}

// take reads any value.
func (d *decoder) take() fragment {
	text := d.Raw()
	f := fragment{text, d.Line()}
	d.Skip()
	return f
}

// write appends JSON, in its line if that is still to come. It returns the line in which the text then ends.
func (f fragment) write(b *strings.Builder, line int) int {
	b.WriteString(strings.Repeat("\n", max(f.line-line, 0)))
	b.WriteString(f.text)
	return max(f.line, line) + strings.Count(f.text, "\n")
}

// respelled reads an object, and passes each value through a function, which returns "" to leave it out.
func (d *decoder) respelled(spell func(name, value string) string) (members object, firstLine int) {
	d.Peek()
	firstLine = d.Line()
	line := firstLine
	d.Object(func(name string) bool {
		value := d.take()
		if text := spell(name, value.text); text != "" {
			var b strings.Builder
			line = fragment{quoted(name) + ": " + text, value.line}.write(&b, line)
			members = append(members, b.String())
		}
		return true
	})
	return members, firstLine
}

// describedBrokers reads a group of brokers, and writes out the counts and defaults of a plan.
//
//text:no
func (d *decoder) describedBrokers() fragment {
	hasDirs := false
	members, line := d.respelled(func(name, value string) string {
		if value == "null" {
			return ""
		}
		hasDirs = hasDirs || name == "log.dirs"
		switch count, _ := strconv.Atoi(strings.Trim(value, `"`)); {
		case count < 1 || count > cluster.MaxCountedDirs:
		case name == "log.dirs":
			return quoted(strings.Join(cluster.CountedDirs(count), ","))
		case name == "racks":
			racks := make([]string, count)
			for i := range racks {
				racks[i] = quoted("rack-" + strconv.Itoa(i+1))
			}
			return "[" + strings.Join(racks, ", ") + "]"
		}
		return value
	})
	if !hasDirs {
		members.add("log.dirs", quoted(cluster.CountedDir(0)))
	}
	return fragment{members.String(), line}
}

// describedTopic reads a topic that is no row.
func (d *decoder) describedTopic() fragment {
	var own []string
	members, line := d.respelled(func(name, value string) string {
		own = append(own, strings.TrimPrefix(name, "topic."))
		switch {
		case name == "name" && value == `""`:
			return quoted(Row{}.Label())
		case name == "origins" || value == "null":
			return ""
		}
		return value
	})
	if slices.Contains(own, "assignment") {
		own = append(own, "partitions", "replication.factor")
	}
	if slices.Contains(own, "weights") || slices.Contains(own, "keys") {
		own = append(own, "skew")
	}
	members.addFields(slices.DeleteFunc(slices.Clone(topicFields), func(f field) bool { return slices.Contains(own, f.name) }), d.shared())
	return fragment{members.String(), line}
}

// describedSteps reads the steps. A topic that one creates has the plan's values for all topics, as any other.
func (d *decoder) describedSteps() {
	if d.Peek() != '[' || len(d.shared().Only(keysOf(topicFields)...)) == 0 {
		d.described.add("steps", d.take())
		return
	}
	d.Array(maxTopics, func(int) {
		members, line := d.respelled(func(name, value string) string {
			if name != "create" || !strings.HasPrefix(value, "{") {
				return value
			}
			created := decoder{Reader: strictjson.NewReader([]byte(value)), shared: d.shared}
			if topic := created.describedTopic(); created.Err == nil && created.Noted == nil {
				return topic.text
			}
			return value // the reader of descriptions reports the mistake
		})
		d.described.addTo("steps", fragment{members.String(), line})
	})
}

// settingsOf returns the field settings of a file, which may follow the topics. Its mistakes are reported when it is decoded.
func settingsOf(text []byte) (settings link.Pairs) {
	ahead := decoder{Reader: strictjson.NewReader(text)}
	ahead.Object(func(name string) bool {
		if name == "settings" {
			settings = ahead.pairs()
		} else {
			ahead.Skip()
		}
		return true
	})
	return settings
}

// description is a cluster description under construction.
type description struct {
	fragments []fragment
	list      string // the name of the last field, if that is a list
}

func (s *description) add(name string, value fragment) {
	s.fragments = append(s.fragments, fragment{", " + quoted(name) + ": " + value.text, value.line})
	s.list = ""
}

// addTo adds an item to a list.
func (s *description) addTo(list string, item fragment) {
	if s.list == list {
		s.fragments[len(s.fragments)-1].text = ", " // in place of the bracket
	} else {
		s.add(list, fragment{text: "["})
	}
	s.fragments = append(s.fragments, item, fragment{text: "]"})
	s.list = list
}

// file returns the description, or nil if it is empty. Its topics get those of the plan's settings that are for all topics.
//
//text:no
func (s *description) file(shared link.Pairs) []byte {
	if s.fragments == nil {
		return nil
	}
	var head object
	head.add("format", quoted(cluster.Format))
	head.addPairs("settings", slices.DeleteFunc(slices.Clone(shared), func(p core.Pair) bool {
		return !link.IsTopicSetting(p.Key) || slices.Contains(keysOf(topicFields), p.Key)
	}))
	var b strings.Builder
	line := fragment{text: "{" + strings.Join(head, ", ")}.write(&b, 1)
	for _, f := range s.fragments {
		line = f.write(&b, line)
	}
	return []byte(b.String() + "}\n")
}
