package observe

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/collected"
	"github.com/partsize/partsize/calc/internal/parse/paste"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the outputs of collect.sh, and chooses the one that counts for each broker.

// scriptKind is the [inventory.Output.Kind] of such an output.
const scriptKind = "collect.sh" //text:no

// script is an output of collect.sh.
type script struct {
	*collected.File
	source, row int
	key         string   // see [inventory.Output.Key]
	out         *hostRun // its volumes and its listing
	failures    []Failure
	problem     error // why nothing of it is used
	isStrict    bool  // see [row]

	isReplaced bool            // by another one of its broker
	inputs     []*shell.Output // the settings and the outputs of Kafka's tools that it supplies for the whole cluster
	// replaced are the other outputs of its broker. Their levels still count if they are higher.
	replaced []replacedRun
	// lastConfigs is its output of kafka-configs.sh, or else that of a replaced file, as from before the broker stopped.
	lastConfigs []shell.Row
}

// readScript reads the volumes and the listings of a file. isOnly reports that its source has no other such file.
func readScript(file *collected.File, source int, name string, isOnly bool, brokers map[string]int32) *script {
	s := &script{File: file, source: source, key: fmt.Sprintf("%s\n%s\n%s", name, file.Host, scriptKind), problem: file.Err} //text:no
	// An unreadable file that has the script's first line is an error, even beside other outputs.
	s.isStrict = file.Err != nil && file.HasStart
	s.lastConfigs = file.Configs
	if !isOnly {
		name += hostMark + cmp.Or(file.Host, paste.Lines(file.First, file.Last)) + ")"
	}
	s.out = newHostRun(name)
	s.out.id = file.ID
	s.out.isStated = file.ID != nil
	s.out.host = file.Host
	s.out.file = fmt.Sprint(source)
	s.out.hostKey = fmt.Sprint(source, scriptKind, file.First)
	s.out.isGuess = !isOnly
	if s.out.id != nil {
		s.out.named = nil
	} else if id, chosen := brokers[s.key]; chosen {
		s.out.id = &id
	}
	for _, f := range file.Failures {
		s.failures = append(s.failures, failureOf(f))
	}
	var c content
	c.ls.logDirs = []string{} // not nil, so that no log directory is guessed
	s.readVolumes(&c)
	for _, d := range file.Dirs {
		if d.Listing != nil && s.read(&c, collected.Output(shell.Ls, d.Listing), ListingStep, d.Path) {
			c.ls.logDirs = append(c.ls.logDirs, d.Path)
			c.ls.directory(d.Path).elided = c.ls.directory(d.Path).elided || d.IsCut || s.mayHideDir(c.df.volumes)
		}
	}
	if err := s.out.take(c); err != nil && err != errNoPartition { // [script.whyIncomplete] reports a missing listing
		s.failures = append(s.failures, Failure{Step: ListingStep, Detail: err.Error()})
	}
	s.addLaterSizes()
	showsNothing := s.out.volumes == nil && s.out.listing == nil && s.Topics == nil // as when the file is cut off above df
	if s.problem == nil && showsNothing {
		s.problem = errors.New(s.whyIncomplete())
	}
	return s
}

// addLaterSizes gives each listed replica its size from kafka-log-dirs.sh, which the script runs after ls. Another file's sizes would
// not do, because they can be from any time.
func (s *script) addLaterSizes() {
	if s.out.listing == nil || s.ID == nil || s.LogDirs == nil {
		return
	}
	var text []byte
	for _, row := range s.LogDirs {
		text = append(append(text, row.Text...), '\n')
	}
	reported, err := kafkaconf.Parse(text, kafkaconf.Options{Format: kafkaconf.FormatLogDirs})
	if err != nil { // the reader of the inventory reports that
		return
	}
	sizes := laterSizes{}
	for _, size := range reported.Read.Sizes {
		if size.Broker != nil && *size.Broker == *s.ID && !size.Future {
			sizes[partitionName{size.Topic, size.Partition}] = new(units.Bytes(size.Size))
		}
	}
	s.out.listing.setLaterSizes(sizes)
}

// mayHideDir reports whether any volume may hold a log directory that the file does not list: the file ends before log.dirs, or
// a directory that the script could not read may be a link. No listing then shows all replicas of its volume.
func (s *script) mayHideDir(volumes []volume) bool {
	return s.Settings == nil || slices.ContainsFunc(s.Dirs, func(d *collected.Dir) bool {
		v := volumeOf(volumes, d.Path, 0)
		mayBeLink := d.Listing == nil && d.Path == d.Real // "# failed: ls /data: Permission denied", so no target was printed
		return mayBeLink && (v == nil || v.mount == "/")
	})
}

// read adds an output of df or ls to some content. One that cannot be read is a failure of its step.
func (s *script) read(c *content, o *shell.Output, step Step, subject string) bool {
	var own content
	if err := own.read(paste.Rows(o, false), func(string) {}); err != nil {
		s.failures = append(s.failures, Failure{Step: step, Subject: subject, Detail: err.Error()})
		return false
	}
	c.add(own)
	s.out.pieces = append(s.out.pieces, &piece{Output: o})
	return true
}

// readVolumes reads the rows of df. A log directory behind a link gets a row of its own, as if df had been asked for its path.
//
//text:no
func (s *script) readVolumes(c *content) {
	if s.Df == nil {
		return
	}
	all := collected.Output(shell.Df, s.Df)
	all.Command = "df -Pk"
	s.read(c, all, DfStep, "")
	c.df.exhausted = append(c.df.exhausted, s.NoInodes...)
	volumes := slices.Clone(c.df.volumes)
	var paths []string
	for _, d := range s.Dirs {
		paths = append(paths, d.Path)
		v := volumeOf(volumes, d.Real, 0)
		if v == nil && len(volumes) == 1 && !s.hasFailed(DfStep) { // the script prints no link of a directory that it cannot read
			v = &volumes[0]
		}
		if v != nil && v != volumeOf(volumes, d.Path, 0) {
			text := fmt.Sprintf("%s %d %d %d %d%% %s", v.device, v.total, v.used, v.usable, v.percent, v.mount)
			own := collected.Output(shell.Df, []shell.Row{{Number: all.First, Text: text}})
			own.Command = "df -B1 " + quote.Shell(d.Path)
			s.read(c, own, DfStep, d.Path)
		}
	}
	c.df.volumes = withSharedMounts(c.df.volumes, paths)
}

// failureOf interprets a line "# failed:".
//
//text:no
func failureOf(line collected.Failure) Failure {
	f := Failure{Detail: line.Reason}
	command, subject, _ := strings.Cut(line.What, " ")
	switch step, isCommand := map[string]Step{"df": DfStep, "du": DuStep, "ls": ListingStep}[command]; {
	case isCommand:
		f.Step, f.Subject = step, subject
	case line.What == collected.BrokerConfigs:
		f.Step = BrokerConfigsStep
	case line.What == "open files":
		f.Step = OpenFilesStep
	case line.What == "another Kafka process":
		f.Step = OtherProcessStep
	case line.What == "properties file":
		f.Step = PropertiesStep
	case slices.Contains([]string{"kafka-topics", "kafka-configs", "kafka-log-dirs"}, strings.TrimSuffix(command, ",")):
		f.Step, f.Subject = ToolsStep, line.What
	case strings.HasPrefix(line.What, "/"): // the first script named the properties file by its path
		f.Step, f.Subject = PropertiesStep, line.What
	default:
		f.Subject = line.What
	}
	switch {
	case line.Reason == "Permission denied":
		f.Reason = PermissionDenied
	case line.Reason == collected.NoBroker:
		f.Reason = BrokerNotRunning
	case line.Reason == "not on the PATH":
		f.Reason = ToolNotFound
	case strings.HasPrefix(line.Reason, "skipped"):
		f.Reason = SkippedAfterFailure
	}
	return f
}

func (s *script) hasFailed(step Step) bool {
	return slices.ContainsFunc(s.failures, func(f Failure) bool { return f.Step == step })
}

// listsAll reports whether the file has the whole listing of every log directory. The settings name them.
func (s *script) listsAll() bool {
	l := s.out.listing
	if l == nil || s.Settings == nil {
		return false
	}
	hasEveryDir := len(l.logDirs) == len(s.Dirs) && !s.hasFailed(ListingStep) // no line "# failed: ls /data: Permission denied"
	return hasEveryDir && !slices.ContainsFunc(l.logDirs, func(d *listedDir) bool { return !d.complete })
}

// whyIncomplete returns what is wrong with the file, or "". See [Collected.IsComplete].
func (s *script) whyIncomplete() string {
	if s.MayBeUnused() { // that explains any failure of df and ls
		return s.describeUnusedFile()
	}
	subjects := map[Step]string{OtherStep: "", PropertiesStep: "the properties file", DfStep: "df", ListingStep: "ls"} //text:yes
	for _, f := range s.failures {
		if step, matters := subjects[f.Step]; matters {
			failure := strings.TrimSpace(step+" "+f.Subject) + ": " + f.Detail
			return fmt.Sprintf("collect.sh has failed at %s", core.Printable(textfmt.Clip(failure, 300)))
		}
	}
	switch {
	case !s.HasEnd:
		return "the output of collect.sh is cut off; run it again, and save all of it"
	case !s.listsAll() || slices.ContainsFunc(s.Dirs, func(d *collected.Dir) bool { return volumeOf(s.out.volumes, d.Path, 0) == nil }):
		return "the output of collect.sh lacks part of a log directory; run it again"
	}
	return ""
}

// isOfSameBroker reports whether two files have the same ID, or the same host if one has none.
func (s *script) isOfSameBroker(other *script) bool {
	isOfSameHost := s.Host != "" && s.Host == other.Host
	if s.out.id != nil && other.out.id != nil {
		return *s.out.id == *other.out.id || isOfSameHost && (s.MayBeUnused() || other.MayBeUnused()) // the ID in an unused properties file means nothing
	}
	return isOfSameHost
}

// showsOutage reports whether the broker has stopped, or a disk does not answer.
//
//text:no
func (s *script) showsOutage() bool {
	return (s.NoProcess && s.out.volumes != nil && !s.MayBeUnused()) || slices.ContainsFunc(s.failures, func(f Failure) bool {
		return (f.Step == DfStep || f.Step == ListingStep) && (f.Detail == "Input/output error" || f.Detail == "timed out")
	})
}

// rank is higher for a file that shows more. No earlier file may hide an outage, however complete it is.
func (s *script) rank() int {
	switch {
	case s.whyIncomplete() == "", s.showsOutage():
		return 2
	case s.out.volumes != nil:
		return 1
	}
	return 0
}

// chooseScripts keeps the newest complete file of each broker, and decides which of those supply what all of them repeat.
func (f *Files) chooseScripts(all []*script) {
	files, names := make([]*collected.File, len(all)), map[*collected.File]string{}
	for i, s := range all {
		files[i] = s.File
		names[s.File] = s.name()
	}
	if err := collected.CheckCluster(files, func(file *collected.File) string { return names[file] }); err != nil {
		for _, s := range all {
			s.problem, s.isStrict = err, true
		}
	}
	// The best file of each broker comes first, and replaces the others.
	stable.Sort(all, func(a, b *script) int {
		return cmp.Or(cmp.Compare(b.rank(), a.rank()), collected.ByDate(b.File, a.File))
	})
	for _, s := range all {
		if i := slices.IndexFunc(f.scripts, s.isOfSameBroker); i >= 0 && !s.isStrict {
			f.scripts[i].replaceScript(s)
			if f.scripts[i].lastConfigs == nil {
				f.scripts[i].lastConfigs = s.Configs
			}
			if s.TakenAt > f.scripts[i].TakenAt {
				f.later = append(f.later, s)
			}
		} else if s.problem == nil {
			f.scripts = append(f.scripts, s)
		}
	}
	stable.Sort(f.scripts, func(a, b *script) int {
		id := func(s *script) uint32 { return uint32(*cmp.Or(s.out.id, new(int32(-1)))) } // those without an ID come last
		return cmp.Or(cmp.Compare(id(a), id(b)), cmp.Compare(a.Host, b.Host))
	})
	files = files[:0]
	for _, s := range f.suppliers() {
		files = append(files, s.File)
	}
	tools := collected.Tools(files)
	if s := f.settingsSource(); s != nil {
		s.inputs = []*shell.Output{s.SharedSettings(f.unsharedKeys()...)}
	}
	for _, s := range f.suppliers() {
		s.inputs = append(s.inputs, tools[s.File]...)
	}
}

// suppliers returns the files whose settings and outputs of Kafka's tools may be the current ones.
func (f *Files) suppliers() []*script { return slices.Concat(f.scripts, f.later) }

// name returns what a sentence calls the file.
func (s *script) name() string {
	if name := s.out.name; name != "" && name != "-" && FileOf(name) == name {
		return name
	} else if name = FileOf(name); name != "" && name != "-" {
		return fmt.Sprintf("%s of %s", paste.Lines(s.First, s.Last), name)
	}
	return paste.Lines(s.First, s.Last)
}

// uncollected returns the brokers that have no file. isKnown is false if Kafka's tools have failed in all files.
func (f *Files) uncollected() (ids []int32, isKnown bool) {
	brokers := map[int32]bool{}
	for _, s := range f.scripts {
		maps.Copy(brokers, s.Brokers())
	}
	isKnown = len(brokers) > 0
	for _, s := range f.scripts {
		if s.out.id != nil {
			delete(brokers, *s.out.id)
		}
	}
	return slices.Sorted(maps.Keys(brokers)), isKnown
}

// addScript adds the row of a file, and a row for each output that it supplies. seen is as in [Files.addInput].
func (f *Files) addScript(s *script, seen map[shell.Kind]bool) {
	name := f.sources[s.source].Name
	r := newRow(name, s.source, &shell.Output{Kind: shell.Df, First: s.First, Last: s.Last, Label: s.Host})
	r.Kind = scriptKind
	r.Key = s.key
	r.problem = s.problem
	r.isStrict = s.isStrict
	if s.isReplaced { // its problem no longer matters
		r.State = inventory.OutputReplaced
		r.Detail = "another output of collect.sh shows this broker"
		r.problem = nil
	}
	s.row = len(f.rows)
	s.out.rows = []int{len(f.rows)}
	f.rows = append(f.rows, r)
	for i := range s.out.volumes {
		s.out.volumes[i].row = s.row
	}
	for _, p := range s.out.pieces {
		p.row = s.row
	}
	for _, o := range s.inputs {
		f.addInput(name, o, len(f.rows), seen)
		f.rows = append(f.rows, newRow(name, s.source, o))
	}
}
