package inventory

import (
	"cmp"
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/collected"
	"github.com/partsize/partsize/calc/internal/parse/paste"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// Output is what one command printed in a paste, or a file that is read whole, and what a scan has made of it.
type Output struct {
	File string `json:"file"`
	// FirstLine and LastLine count from 1, and include the prompt or heading. They are 0 for a document.
	FirstLine int `json:"first_line"`
	LastLine  int `json:"last_line"`
	// Kind is the tool, the format of a document, or the program of another command. It is "" for plain text.
	Kind   string `json:"kind"`
	Host   string `json:"host"` // "" if nothing names it, or the output is not about one host
	State  string `json:"state"`
	Detail string `json:"detail"` // a clause: what it shows, or why it does not count

	Withholds bool `json:"withholds_ok"`
	// Remove reports that the output shows a level above the usage limit, which another one contradicts. If it is outdated,
	// the user should remove it.
	Remove bool `json:"remove"`

	Broker  *int32 `json:"broker"`  // nil if unknown
	Guessed bool   `json:"guessed"` // no file states Broker, so no deletion is advised for it
	// Candidates are the brokers to choose from, unless a file states the broker. One output of each host has them.
	Candidates []int32 `json:"candidates"`
	// Key identifies the host within the files. It stays the same if other lines change.
	Key string `json:"-"`
}

// The values of [Output.State].
const (
	OutputRead     = "read"
	OutputUnused   = "unused"   // it has nothing that the answer needs
	OutputReplaced = "replaced" // a later output shows the same
	OutputSkipped  = "skipped"  // it was not understood
)

// part is a source, or an output in it, that is read alone.
type part struct {
	Source
	output *shell.Output // nil for the whole source
	content
}

// partsOf returns what the readers get of a source, and the warnings about the rest. The outputs of one tool stay together,
// because an inventory has one entry for each source.
func partsOf(s Source) (parts []*part, skipped []kafkaconf.Notice) {
	outputs, files, err := paste.Split(s.Name, s.Data, Detect)
	if err != nil {
		return []*part{{Document: &Document{Format: Detect(s.Data, s.Name), Err: err}}}, nil
	}
	if len(outputs) == 1 && outputs[0].Dir == "" && files == nil {
		return []*part{{Source: s}}, nil
	}
	own, skipped, err := collectedOutputs(files)
	if err != nil {
		return []*part{{Document: &Document{Format: Detect(s.Data, s.Name), Err: err}}}, nil
	}
	outputs = append(outputs, own...)
	slices.SortStableFunc(outputs, func(a, b *shell.Output) int { return cmp.Compare(a.First, b.First) })
	byKind := map[shell.Kind][]*shell.Output{}
	for i, o := range outputs {
		switch {
		case o.Kind == shell.Configs:
			byKind[shell.Topics] = append(byKind[shell.Topics], o)
		case o.Kind != shell.Text && o.Kind != shell.Change:
			byKind[o.Kind] = append(byKind[o.Kind], o)
		case paste.IsDocument(o, Detect):
			parts = append(parts, &part{Source: Source{s.Name, paste.Text(o)}, output: o})
		case paste.Problem(o) != "" && !paste.WasRetried(outputs, i):
			skipped = append(skipped, paste.Skipped(o, paste.Problem(o)))
		}
	}
	if slices.ContainsFunc(byKind[shell.Ls], paste.ListsSegments) && slices.ContainsFunc(byKind[shell.Du], paste.ListsPartitions) {
		byKind[shell.Ls] = slices.DeleteFunc(byKind[shell.Ls], func(o *shell.Output) bool { return paste.MayRepeat(o, byKind[shell.Du]) })
	}
	var tools []*part
	for _, kind := range []shell.Kind{shell.Topics, shell.LogDirs, shell.Du, shell.Ls, shell.Log} {
		if own := byKind[kind]; len(own) > 0 {
			at := max(slices.IndexFunc(own, paste.MayHaveSizes), 0)
			tools = append(tools, &part{Source: Source{s.Name, paste.Text(own...)}, output: own[at]})
		}
	}
	parts = append(tools, parts...)
	if parts == nil {
		return []*part{{Source: s}}, nil
	}
	return parts, skipped
}

// collectedOutputs returns what an inventory can store of some outputs of collect.sh, and a warning for each that is not whole.
func collectedOutputs(files []*collected.File) (outputs []*shell.Output, skipped []kafkaconf.Notice, err error) {
	if err := collected.CheckCluster(files, func(f *collected.File) string { return paste.Lines(f.First, f.Last) }); err != nil {
		return nil, nil, err
	}
	tools := collected.Tools(files)
	isSized := slices.ContainsFunc(files, func(f *collected.File) bool { return f.LogDirs != nil })
	for _, f := range files {
		if f.Err != nil {
			return nil, nil, f.Err
		} else if !f.HasEnd || !isSized && (len(files) > 1 || slices.ContainsFunc(f.Dirs, func(d *collected.Dir) bool { return d.Listing == nil })) {
			skipped = append(skipped, paste.Skipped(&shell.Output{First: f.Last, Last: f.Last}, "the output of collect.sh does not show every replica"))
		}
		if outputs = append(outputs, tools[f]...); f.Settings != nil {
			outputs = append(outputs, f.SharedSettings())
		}
		for _, d := range f.Dirs {
			if !isSized && f == files[0] && d.Listing != nil { // the reader of ls knows only one broker
				outputs = append(outputs, collected.Output(shell.Ls, d.Listing))
			}
		}
	}
	return outputs, skipped, nil
}

// joinParts returns the content of a source. The first part that was read stands for it, and one that was not costs only itself.
func joinParts(parts []*part, skipped []kafkaconf.Notice) (c content, needsParser bool) {
	for _, p := range parts {
		if p.Err == nil && p.Empty() {
			p.Err = errNothingRead
		}
	}
	first := max(slices.IndexFunc(parts, func(p *part) bool { return p.Err == nil }), 0)
	c = parts[first].content
	for i, p := range parts {
		needsParser = needsParser || errors.Is(p.Err, errNeedsParser)
		switch {
		case i == first:
		case p.Err == nil && p.output.Kind.IsOfHost():
			c.Sizes, c.Segments, c.Warnings = append(c.Sizes, p.Sizes...), c.Segments || p.Segments, append(c.Warnings, p.Warnings...)
			if c.Detail == nil {
				c.Detail = p.Detail
			}
		case p.Err == nil:
			c.others, c.identity = append(c.others, p.Document), append(c.identity, p.identity...)
		case paste.MayHaveSizes(p.output) || paste.MayHaveConfigs(p.output):
			skipped = append(skipped, paste.Skipped(p.output, p.Err.Error()))
		}
	}
	c.Warnings = append(c.Warnings, skipped...)
	return c, needsParser
}
