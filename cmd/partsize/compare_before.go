package main

import (
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// compareVersions runs "compare NEW --before OLD". Settings apply to both sides, wherever they are written.
func (t *terminal) compareVersions(source *inputFlags, newArgs, oldArgs []string, maxIncrease, format string) error {
	source.dirs.mayBeEmpty = true
	_, newNames := splitArguments(newArgs)
	_, oldNames := splitArguments(oldArgs)
	in := t.input(source, slices.DeleteFunc(slices.Concat(newArgs, oldArgs), func(arg string) bool {
		return slices.Contains(newNames, arg) || slices.Contains(oldNames, arg)
	}))
	if len(newNames) == 0 || len(oldNames) == 0 {
		return bad("use: partsize compare NEW --before OLD", "--before needs files or directories on both sides")
	}
	q := newDiff(&in, maxIncrease)
	read := func(names []string) []inventory.Source {
		var own answer.Input
		t.addFiles(&own, source, names)
		in.Problems = append(in.Problems, own.Problems...)
		return own.Files
	}
	after, before := read(newNames), read(oldNames)
	q.After, q.Before = shareListings(&in, newNames, after, before), shareListings(&in, oldNames, before, after)
	return t.answerDiff(in, q, format)
}

// comparePlans runs "compare PLAN". All files but Terraform's plans apply to both sides.
func (t *terminal) comparePlans(in answer.Input, maxIncrease, format string) error {
	q := newDiff(&in, maxIncrease)
	files := in.Files
	in.Files = nil
	for _, f := range files {
		if answer.IsTerraformPlan(f) {
			q.After = append(q.After, f)
		} else {
			in.Files = append(in.Files, f)
		}
	}
	return t.answerDiff(in, q, format)
}

// answerDiff writes the answer about a change of the files, and warns if it rests on an old scan.
func (t *terminal) answerDiff(in answer.Input, q answer.Diff, format string) error {
	a, err := t.ask(answer.Load(in), q, format)
	if err != nil {
		return err
	}
	if now, err := currentTime(); err == nil { // otherwise nothing shows the age
		if warning := a.NoteOldScan(units.Millis(now.UnixMilli())); warning != "" {
			t.report("warning: %s", warning)
		}
	}
	return t.write(a, format, a.Status == answer.Fails)
}

// newDiff returns the question without its files, and adds the problems of its flags to the input.
func newDiff(in *answer.Input, maxIncrease string) answer.Diff {
	problem := func(key, value, problem, hint string) {
		in.Problems = append(in.Problems, &units.FieldError{Key: key, Value: value, Problem: problem, Hint: hint})
	}
	if in.Topic != "" {
		problem("--topic", in.Topic, "does not apply with --before, which compares all topics", "remove the flag")
	}
	var q answer.Diff
	if maxIncrease != "" {
		size, err := units.ParseBytes(maxIncrease)
		if q.MaxIncrease = &size; err != nil || size < 0 {
			problem("--max-increase", maxIncrease, "is not a size", "use a size such as 100GiB, or 0")
		}
	}
	return q
}

// shareListings moves a cluster description or a listing of Kafka's tools from a side to the input of both, and returns the
// side's other files. The file must be one of several arguments of its side, and the other side must have no such file.
func shareListings(common *answer.Input, names []string, files, otherSide []inventory.Source) (own []inventory.Source) {
	for _, f := range files {
		if len(names) > 1 && slices.Contains(names, f.Name) {
			kind := listingKind(f)
			if kind != "" && !slices.ContainsFunc(otherSide, func(o inventory.Source) bool { return listingKind(o) == kind }) {
				common.Files = append(common.Files, f)
				continue
			}
		}
		own = append(own, f)
	}
	return own
}

// listingKind returns a name for the kind of a description or a listing, and "" for any other file.
func listingKind(s inventory.Source) string {
	if fleet.IsDescription(s.Data) {
		return "description"
	}
	if format := inventory.Detect(s.Data, s.Name); format == kafkaconf.FormatTopics || format == kafkaconf.FormatDescribe {
		return string(format)
	}
	return ""
}
