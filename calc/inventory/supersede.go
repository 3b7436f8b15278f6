package inventory

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file lets a resource that is added later replace an earlier one wholly. Files that are read together only patch each other.

// Object is a Kubernetes or Terraform resource, and its lines in a file. Saved plans have the names in its JSON, which are permanent.
type Object struct {
	ID string `json:"id"` // a digest of its kind, namespace and name
	// First and Last are 0 if the resources of the file share their lines. They can then be removed only all together.
	First int64 `json:"first"`
	Last  int64 `json:"last"`
}

// objects returns those of all documents of a source.
func (c content) objects() []Object {
	all := slices.Clone(c.Objects)
	for _, d := range c.others {
		all = append(all, d.Objects...)
	}
	return all
}

// superseded has the objects to remove, by the name of their file.
type superseded map[string][]Object

func (s superseded) covers(p Place) bool {
	return slices.ContainsFunc(s[p.File], func(o Object) bool { return 0 < p.Line && o.First <= p.Line && p.Line <= o.Last })
}

// Supersede returns some earlier files without the resources that the added ones declare again. A file with nothing else is left out.
// read is [Read] with a parser.
func Supersede(earlier, added []Source, options Options, read func([]Source, Options) *Inventory) []Source {
	options.Extracts = true
	isAdded := map[string]bool{}
	for _, f := range read(added, options).Files {
		for _, o := range f.Objects {
			isAdded[o.ID] = true
		}
	}
	if len(isAdded) == 0 {
		return earlier
	}
	files, gone := read(earlier, options).Files, superseded{}
	for _, f := range files {
		gone[f.Name] = append(gone[f.Name], slices.DeleteFunc(slices.Clone(f.Objects), func(o Object) bool { return !isAdded[o.ID] })...)
	}
	// A text stays a text if the rest of it can still be read, because its resources may refer to the added ones.
	texts := slices.Clone(earlier)
	for i, f := range files {
		if len(gone[f.Name]) > 0 && (f.Format == kafkaconf.FormatYAML || f.Format == kafkaconf.FormatTerraform) && !isExtract(earlier[i]) {
			texts[i].Data = gone.blanked(earlier[i])
		}
	}
	var kept []Source
	for i, rest := range read(slices.Concat(texts, added), options).Files[:len(earlier)] {
		if !bytes.Equal(texts[i].Data, earlier[i].Data) && rest.Error == "" {
			kept = append(kept, texts[i])
		} else if len(gone[rest.Name]) == 0 || files[i].Extract == "" {
			kept = append(kept, earlier[i])
		} else if c := readExtract([]byte(files[i].Extract)); gone.removeFrom(&c, rest.Name) {
			kept = append(kept, Source{rest.Name, slices.Concat(c.extract(), afterExtract(earlier[i]))})
		}
	}
	return kept
}

// blanked returns a text with empty lines in place of the objects, so that the other lines keep their numbers.
func (s superseded) blanked(source Source) (rest []byte) {
	text, _ := kafkaconf.Normalize(source.Data) // its reader has accepted it
	at := Place{File: source.Name}
	for line := range strings.Lines(text.Full) {
		switch at.Line++; {
		case !s.covers(at):
		case strings.HasPrefix(line, "---"):
			line = "---\n"
		default:
			line = "\n"
		}
		rest = append(rest, line...)
	}
	return rest
}

// removeFrom removes what was read from the objects of a file. It reports whether anything else remains.
func (s superseded) removeFrom(c *content, file string) bool {
	all := slices.DeleteFunc(append([]*Document{c.Document}, c.others...), func(d *Document) bool {
		hasOthers := slices.ContainsFunc(d.Objects, func(o Object) bool { return !slices.Contains(s[file], o) })
		if len(d.Objects) > 0 && d.Objects[0].First == 0 && !hasOthers {
			return true
		}
		d.remove(func(p Place) bool { return s.covers(p.in(file)) })
		return len(d.Objects) == 0 && d.Empty()
	})
	if len(all) > 0 {
		c.Document, c.others = all[0], all[1:]
	}
	return len(all) > 0
}

// remove removes all that is declared in some places.
func (d *Document) remove(isGone func(Place) bool) {
	inLine := func(line int64) bool { return isGone(Place{Line: line}) }
	isOfGone := func(n kafkaconf.Notice) bool { return inLine(n.Line) }
	before := len(d.Objects)
	if d.Objects = slices.DeleteFunc(d.Objects, func(o Object) bool { return inLine(o.First) }); len(d.Objects) < before {
		d.Supporting = len(d.Objects) > 0 // no reader may need the others
	}
	if c := d.Config; c != nil {
		c.Read.Topics = slices.DeleteFunc(c.Read.Topics, func(t kafkaconf.Topic) bool { return inLine(d.TopicLines[t.Name]) })
		hadSettings := len(c.Read.Broker) > 0
		maps.DeleteFunc(c.Read.Broker, func(_ string, v kafkaconf.Value) bool { return inLine(v.Line()) })
		if len(c.Read.Broker) == 0 && (hadSettings || len(d.Objects) == 0) {
			c.Read.Broker = nil
		}
		c.Warnings = slices.DeleteFunc(c.Warnings, isOfGone)
		c.Refused = slices.DeleteFunc(c.Refused, func(r kafkaconf.Refusal) bool { return inLine(r.Line) })
	}
	if inLine(d.VersionLine) {
		d.Version, d.VersionLine = "", 0
	}
	if d.Racks != nil && isGone(d.Racks.Place) {
		d.Racks, d.Unknown = nil, slices.DeleteFunc(d.Unknown, func(u Unknown) bool { return u.Key == "racks" })
	}
	hadOptions := len(d.ServiceOptions) > 0
	if d.ServiceOptions = slices.DeleteFunc(d.ServiceOptions, func(o Setting) bool { return isGone(o.Place) }); hadOptions && len(d.ServiceOptions) == 0 {
		d.Service = ""
	}
	d.Pools = slices.DeleteFunc(d.Pools, func(p Pool) bool { return isGone(p.Place) })
	d.Warnings = slices.DeleteFunc(d.Warnings, isOfGone)
	d.Unresolved = slices.DeleteFunc(d.Unresolved, func(p Problem) bool { return isGone(p.Place) })
}
