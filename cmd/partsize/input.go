package main

import (
	"bufio"
	"errors"
	"flag"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// inputFlags holds the flags that add to a command's files and settings.
type inputFlags struct {
	flags                *flag.FlagSet
	configs, series      list
	topic, horizon       string
	seriesScope, service string
	folder               *blockFolder // that of the terminal

	// A command may load two scenarios, and standard input can be read only once.
	contents map[string][]byte
	dirs     directories
	measured *kafkaconf.Series
}

// seriesFlags defines the flags that every command with a scenario has.
func seriesFlags(flags *flag.FlagSet) *inputFlags {
	f := &inputFlags{flags: flags, contents: map[string][]byte{}}
	flags.Var(&f.series, "series", "")
	flags.StringVar(&f.seriesScope, "series-scope", "", "")
	return f
}

// topicFlags defines the flags of a command about one topic.
func topicFlags(flags *flag.FlagSet) *inputFlags {
	f := seriesFlags(flags)
	flags.Var(&f.configs, "config", "")
	selectionFlag(flags, &f.topic, "topic")
	flags.StringVar(&f.horizon, "horizon", "", "")
	return f
}

// withService adds the flag that applies a managed service.
func (f *inputFlags) withService() *inputFlags {
	selectionFlag(f.flags, &f.service, "service")
	return f
}

// takeService moves service=NAME from a command's arguments to its flag --service. A name that contradicts the flag stays.
func (f *inputFlags) takeService(args []string) []string {
	service := f.flags.Lookup("service")
	return slices.DeleteFunc(slices.Clone(args), func(arg string) bool {
		settings, _ := f.folder.splitArguments([]string{arg})
		if service == nil || len(settings) == 0 || settings[0].Key != "service" {
			return false
		}
		name, earlier := settings[0].Value, service.Value.String()
		return sameService(earlier, name) && earlier != "" || f.flags.Set("service", name) == nil
	})
}

func sameService(a, b string) bool {
	first, _ := provider.ServiceOf(a) // the question reports an unknown name
	second, _ := provider.ServiceOf(b)
	return a == b || first != nil && first == second
}

// repeated returns some arguments with the flags that another command needs for the same input.
func (f *inputFlags) repeated(args []string) []string {
	all := slices.Concat([]string(f.configs), args)
	for _, name := range []string{"service", "series", "series-scope"} {
		if set := f.flags.Lookup(name); set != nil && set.Value.String() != "" {
			all = append(all, "--"+name, set.Value.String())
		}
	}
	return all
}

// input opens the files among a command's arguments, and collects its settings.
func (t *terminal) input(f *inputFlags, args []string) answer.Input {
	f.folder = t.folder
	args = f.takeService(args)
	in := answer.Input{Read: f.dirs.readFiles, Topic: f.topic, Service: f.service, SeriesScope: f.seriesScope, Progress: t.showProgress}
	in.ReadOnlyInventory, in.InBlock = true, t.folder != nil
	in.Today, _ = currentTime() // without it, a date is refused
	f.flags.Visit(func(set *flag.Flag) {
		if set.Value.String() == "" && set.Name != "for" && set.Name != "service" { // typically an unset shell variable
			in.Problems = append(in.Problems, &units.FieldError{Key: "--" + set.Name, Problem: "the value is empty", Hint: "specify a value, or remove the flag"})
		}
	})
	if f.horizon != "" {
		args = append([]string{"horizon=" + f.horizon}, args...)
	}
	t.arguments = f.repeated(args)
	var names []string
	in.Settings, names = t.folder.splitArguments(args)
	t.refuseAmbiguous(&in)
	if i := slices.IndexFunc(in.Settings, func(p core.Pair) bool { return p.Key == "service" }); i >= 0 && f.flags.Lookup("service") != nil {
		in.Problems = append(in.Problems, &units.FieldError{Key: "service", Value: in.Settings[i].Value,
			Problem: "another service is specified too", Hint: "remove one of them"})
		in.Settings = slices.Delete(in.Settings, i, i+1)
	}
	if i := slices.IndexFunc(in.Settings, isAddDir); i >= 0 && !slices.Contains([]string{"cluster", "size", "render"}, f.flags.Name()) {
		in.Problems = append(in.Problems, &units.FieldError{Key: in.Settings[i].Key, Value: in.Settings[i].Value,
			Problem: "does not apply to this command", Hint: `use "partsize cluster"`})
		in.Settings = slices.DeleteFunc(in.Settings, isAddDir)
	}
	if i := slices.IndexFunc(in.Settings, isRemoval); i >= 0 && f.flags.Name() != "export" {
		in.Problems = append(in.Problems, &units.FieldError{Key: in.Settings[i].Key, Value: in.Settings[i].Value,
			Problem: "is a change to a running cluster", Hint: `put it after --with, in "partsize compare" or "partsize export"`})
		in.Settings = slices.DeleteFunc(in.Settings, isRemoval)
	}
	t.addFiles(&in, f, slices.Concat(slices.DeleteFunc(slices.Clone(f.configs), func(name string) bool { return name == "" }), names))
	f.series = slices.Compact(f.series)
	series := f.series.String()
	if len(f.series) > 1 {
		in.Problems = append(in.Problems, &units.FieldError{Key: "--series", Problem: "is specified more than once", Hint: "pass one file with the whole throughput"})
	}
	if len(f.series) != 1 || series == "" {
		return in
	}
	if f.measured == nil {
		var err error
		if f.measured, err = t.series(series); err != nil {
			in.Problems = append(in.Problems, unreadableArgument("--series", series, err))
			in.SeriesScope = "" // otherwise a second error would say that there is no series
			return in
		}
	}
	in.Series = &inventory.Series{Series: f.measured, File: series}
	for _, n := range f.measured.Notices {
		in.Warnings = append(in.Warnings, inventory.Place{File: series, Line: n.Line}.Prefix(n.Text))
	}
	return in
}

// refuseAmbiguous turns the settings with two readings into problems. Those of a block in a document keep their meaning.
func (t *terminal) refuseAmbiguous(in *answer.Input) {
	in.Settings = slices.DeleteFunc(in.Settings, func(p core.Pair) bool {
		problem := link.Ambiguous(p)
		if problem == nil || t.folder != nil {
			return false
		}
		in.Problems = append(in.Problems, problem)
		return true
	})
}

func isAddDir(p core.Pair) bool { return p.Key == "add_dir" }

func isRemoval(p core.Pair) bool { return p.Key == "remove_broker" }

// addFiles reads files and directories into an input.
func (t *terminal) addFiles(in *answer.Input, f *inputFlags, names []string) {
	for i, name := range names {
		if t.folder == nil && isDirectory(name) {
			if sources, err := f.dirs.open(t, name); err != nil {
				in.Problems = append(in.Problems, unreadableArgument("--config", name, err))
			} else {
				in.Files = append(in.Files, sources...)
			}
			continue
		}
		data, cached := f.contents[name]
		if !cached || slices.Contains(names[:i], name) {
			var err error
			if data, err = t.readFile(name, maxSnapshotSize); err != nil {
				problem := unreadableArgument("--config", name, err)
				// The argument may also be a setting without its key.
				if _, missing := t.folder.stat(name); f.flags.Lookup("config") != nil && len(f.configs) == 0 && name != "-" && errors.Is(missing, os.ErrNotExist) {
					problem.Key, problem.Problem, problem.Hint = "", "not a setting, and no such file", "write settings as key=value, such as retention.ms=7d"
				}
				in.Problems = append(in.Problems, problem)
				continue
			}
			f.contents[name] = data
		}
		in.Files = append(in.Files, inventory.Source{Name: name, Data: data})
	}
}

// unreadableArgument returns the problem of a file that cannot be read.
func unreadableArgument(flag, name string, err error) *units.FieldError {
	problem := &units.FieldError{Key: flag, Value: name, Problem: strings.TrimPrefix(err.Error(), name+": ")}
	if usage, ok := errors.AsType[*usageError](err); ok {
		problem.Hint = usage.hint
	}
	return problem
}

// change reads the arguments after --with. Their problems are also added to today's input, which reports them.
func (t *terminal) change(f *inputFlags, today *answer.Input, args []string) *answer.Input {
	settings, names := t.folder.splitArguments(args)
	change := &answer.Input{Settings: settings}
	t.refuseAmbiguous(change)
	t.addFiles(change, f, names)
	today.Problems = append(today.Problems, change.Problems...)
	return change
}

const seriesHint = "use a CSV file with a header such as time,bytes/s, and a time and a rate in each row"

// series reads a throughput series. Unlike other files, it is streamed and may be very large.
func (t *terminal) series(name string) (*kafkaconf.Series, error) {
	r, err := t.open(name)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	p := t.progress("reading " + name)
	defer p.end()
	series, err := readSeries(bufio.NewReader(r), func(n int64) { p.show(units.Bytes(n).String()) })
	if err != nil {
		return nil, bad(seriesHint, "%s: %v", name, plainError(err))
	}
	return series, nil
}

// readSeries reads a CSV file, or a response of Prometheus.
func readSeries(r *bufio.Reader, progress func(bytes int64)) (*kafkaconf.Series, error) {
	if start, _ := r.Peek(r.Size()); !inventory.IsRange(start) { // reading reports the error again
		return kafkaconf.ReadSeries(r, kafkaconf.SeriesOptions{Progress: progress})
	}
	data, err := io.ReadAll(io.LimitReader(r, inventory.MaxSize+1))
	if err != nil {
		return nil, err
	}
	inv := formats.ReadFiles([]inventory.Source{{Data: data}}, inventory.Options{Series: true})
	if err := inv.Err(); err != nil {
		return nil, err
	} else if len(inv.Series) == 0 {
		return nil, errors.New("the response must have the write throughput of one topic, over a range of time")
	}
	return inv.Series[0].Series, nil
}
