package main

import (
	"bytes"
	"errors"
	"flag"
	"io"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/dirfiles"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

const readHelp = `usage: partsize read FILE … [--format text|json]

Shows what Partsize reads from each file, what it skips, and which values Kafka
rejects. All commands read files in the same way. The format is detected from
the content. "-" is standard input. A directory stands for its files at any
depth; those without Kafka content are skipped.

Supported formats:
  Kafka        server.properties, broker logs, and the --describe output of
               kafka-topics.sh, kafka-configs.sh and kafka-log-dirs.sh
  Kubernetes   Strimzi, Confluent for Kubernetes and other operators,
               StatefulSets, Deployments, ConfigMaps, Helm values
  Containers   compose files, environment files, docker run and docker inspect
  Topic tools  Jikkou, topicctl, kafka-gitops, REST API responses, and commands
               such as kafka-topics.sh --create and rpk topic create
  Terraform    .tf and .tfvars files, terraform show -json
  Sizes        du, ls -l, Prometheus metrics, Cruise Control's load
  Snapshots    the file that "partsize scan --save" writes
  Plans        a spreadsheet of topics, saved as CSV; a plan that the page saved
  Throughput   CSV time series

Pass files that refer to each other together, such as main.tf and variables.tf.
Formats and limits: ` + manualSite + `input-formats.html

  --format text|json   output format (default text)
  --json               same as --format json; see
                       ` + manualSite + `json/output.html

Exit codes: 0 all files were read, 2 a file could not be read.
`

// reading is what was read from one file.
type reading struct {
	File       string            `json:"file"`
	Format     kafkaconf.Format  `json:"format"`
	Read       any               `json:"read"`
	Warnings   []string          `json:"warnings"`
	Rejected   map[string]string `json:"rejected_values"`
	Unresolved []unresolvedJSON  `json:"unresolved,omitempty"`
	Notes      []string          `json:"notes"`
	Error      string            `json:"error,omitempty"`

	document *inventory.Document
	skipped  bool // it is in a directory, and has no Kafka content
}

// unresolvedJSON is a value that the file does not determine. The other commands do not answer without it.
type unresolvedJSON struct {
	Topic string `json:"topic,omitempty"`
	Key   string `json:"key"`
	Value string `json:"value"`
	Line  int64  `json:"line"`
}

// seriesRead is a traffic series in JSON.
type seriesRead struct {
	Series struct {
		Unit   kafkaconf.RateUnit `json:"unit"`
		Epoch  *units.Millis      `json:"epoch_ms"` // null if the file has no dates
		Length units.Millis       `json:"length_ms"`
		Rows   int64              `json:"rows"`
		Total  int64              `json:"total"`
		Pieces [][3]int64         `json:"pieces"` // start, length in ms, amount
	} `json:"series"`
}

// configRead is the content of a file in one of Kafka's formats, or of a snapshot.
type configRead struct {
	kafkaconf.Read
	Rates     []rateJSON                   `json:"rates,omitempty"`
	Workloads map[string]map[string]string `json:"workloads,omitempty"` // see [workloadsOf]
}

// workloadsOf returns the settings of a table of topics that are not topic configs, by topic and key.
func workloadsOf(d *inventory.Document) map[string]map[string]string {
	workloads, _ := d.Detail.(map[string]map[string]string)
	return workloads
}

type rateJSON struct {
	Topic          string `json:"topic"`
	BytesPerSecond int64  `json:"bytes_per_second"`
}

func ratesOf(d *inventory.Document) (all []rateJSON) {
	for _, r := range d.Rates {
		all = append(all, rateJSON{r.Topic, r.BytesPerSecond})
	}
	return all
}

// ibmRead is the output of the IBM Cloud CLI, and the storage that IBM Event Streams reserves for its topics.
type ibmRead struct {
	kafkaconf.Read
	Reserved units.Bytes `json:"reserved_bytes_total"`
}

func read(t *terminal, args []string) error {
	flags := flag.NewFlagSet("read", flag.ContinueOnError)
	output := formatFlag(flags, "text", "json")
	names, err := parseArguments(flags, args)
	if err != nil {
		return t.asked(err, readHelp)
	}
	format, err := output.value()
	if err != nil {
		return err
	}
	if settings, _ := splitArguments(names); len(settings) > 0 { // the value may be a password
		return bad(`read takes only files; settings are for commands such as "partsize simulate"`, "%s=…: no such file", core.Printable(settings[0].Key))
	}
	if len(names) == 0 {
		return bad(`specify files, or "-" for standard input`, "read needs at least one file")
	}
	all, failures := t.readEach(names)
	switch {
	case format == "text":
		err = printReadings(t.out, all)
	case len(names) == 1 && !isDirectory(names[0]):
		err = t.printJSON(all[0])
	default:
		err = t.printJSON(all)
	}
	return errors.Join(err, failures)
}

// readEach reads files together and returns what each contains. The error names the files that were not read.
func (t *terminal) readEach(names []string) ([]reading, error) {
	var all []reading
	var failures []error
	add := func(name string, err error) {
		all = append(all, reading{File: name, Warnings: []string{}, Rejected: map[string]string{}, Notes: []string{}})
		failures = append(failures, err)
	}
	var dirs directories
	var sources []inventory.Source
	var indexes []int
	addSource := func(s inventory.Source) {
		if answer.IsDocument(s.Data) {
			plan, err := readPlan(s)
			add(s.Name, err)
			all[len(all)-1].take(plan)
			return
		}
		sources, indexes = append(sources, s), append(indexes, len(all))
		add(s.Name, nil)
	}
	for _, name := range names {
		if !isDirectory(name) {
			if data, series, err := t.readOrStream(name); series == nil && err == nil {
				addSource(inventory.Source{Name: name, Data: data})
			} else if add(name, err); series != nil {
				all[len(all)-1].take(series)
			}
		} else if found, err := dirs.open(t, name); err != nil {
			add(name, err)
		} else {
			for _, s := range found {
				addSource(s)
			}
		}
	}
	inv := dirs.Read(sources, inventoryOptions(nil))
	files := inv.Files
	skipped, warnings := dirs.Skip(inv)
	t.warn(noticeTexts(slices.DeleteFunc(slices.Clone(inv.Warnings), func(n inventory.Notice) bool { return n.Digest == "" })))
	t.warn(noticeTexts(warnings))
	for k, f := range files {
		switch i := indexes[k]; {
		case k == 0 && len(skipped) == len(files):
			all[i].File, failures[i] = skipped[0], bad(formatsHint, "%s: %v", skipped[0], formats.ErrNoKafkaFiles)
		case skipped[k] != "":
			all[i].skipped = true
		default:
			if all[i].take(f.Document); f.Error != "" {
				failures[i] = fileError(f)
			}
		}
	}
	for i, err := range failures {
		if err != nil {
			all[i].Error = err.Error()
		}
	}
	return slices.DeleteFunc(all, func(r reading) bool { return r.skipped }), errors.Join(failures...)
}

// readOrStream returns the content of a file. A large traffic series is streamed instead, because it has no size limit.
func (t *terminal) readOrStream(name string) (data []byte, series *inventory.Document, err error) {
	file, err := t.open(name)
	if err != nil {
		return nil, nil, err
	}
	defer file.Close()
	if data, err = io.ReadAll(io.LimitReader(file, dirfiles.SearchedBytes)); err != nil {
		return nil, nil, unreadable(name, err)
	}
	if int64(len(data)) < dirfiles.SearchedBytes {
		return data, nil, nil
	}
	if inventory.Detect(data, name) != kafkaconf.FormatSeries {
		data, err = readWithin(io.MultiReader(bytes.NewReader(data), file), name, maxSnapshotSize)
		return data, nil, err
	}
	p := t.progress("reading " + name)
	defer p.end()
	series = &inventory.Document{Format: kafkaconf.FormatSeries}
	options := kafkaconf.SeriesOptions{Progress: func(n int64) { p.show(units.Bytes(n).String()) }}
	if series.Series, series.Err = kafkaconf.ReadSeries(io.MultiReader(bytes.NewReader(data), file), options); series.Err != nil {
		return nil, series, bad(formatsHint, "%s: %v", name, plainError(series.Err))
	}
	series.Warnings = series.Series.Notices
	return nil, series, nil
}

// take fills in the reading from a document.
func (r *reading) take(d *inventory.Document) {
	if r.Format = d.Format; d.Err != nil {
		return
	}
	r.document, r.Read = d, d.Detail
	if shape, ok := d.Detail.(*formats.Shape); ok && formats.Reads(d.Format) && len(d.Sizes) > len(shape.Sizes) {
		for _, s := range d.Sizes[len(shape.Sizes):] { // of a further output, such as ls beside du
			shape.Sizes = append(shape.Sizes, formats.Size{Topic: s.Topic, Partition: s.Partition, Bytes: int64(s.Bytes), Broker: s.Broker})
		}
	}
	warnings := d.Warnings
	if c := d.Config; c != nil {
		if shape, ok := d.Detail.(*formats.Shape); !ok {
			r.Read = configRead{c.Read, ratesOf(d), workloadsOf(d)}
		} else if !formats.Reads(d.Format) { // a Kafka tool's output, together with that of ls or du
			shape.Read = c.Read
			for _, topic := range c.Read.Topics {
				shape.Topics = append(shape.Topics, formats.Topic{Topic: topic})
			}
		}
		if c.Rejected != nil {
			r.Rejected = c.Rejected
		}
		warnings = append(c.Warnings[:len(c.Warnings):len(c.Warnings)], warnings...)
		for _, note := range c.Notes {
			r.Notes = append(r.Notes, note.String())
		}
	}
	for _, w := range warnings {
		r.Warnings = append(r.Warnings, w.String())
	}
	for _, p := range d.Unresolved {
		r.Unresolved = append(r.Unresolved, unresolvedJSON{p.Topic, p.Key, p.Value, p.Line})
	}
	if d.Series != nil {
		r.Read = seriesJSON(d.Series)
	}
	if d.Config != nil {
		r.checkTopics(d)
	}
}

// checkTopics warns of topics whose settings Kafka rejects in combination, and adds IBM's reserved storage.
func (r *reading) checkTopics(d *inventory.Document) {
	const maxInvalid = 20
	inv := inventory.Of("", d)
	var topics []provider.Topic
	invalid := 0
	for i := range inv.Topics {
		t := &inv.Topics[i]
		topic := provider.Topic{Name: t.Name}
		inv.Apply(&topic.Config, t)
		if t.Partitions != nil {
			topic.Partitions = t.Partitions.N
		}
		if d.Format == kafkaconf.FormatIBMTopic {
			topics = append(topics, topic)
		}
		if invalid >= maxInvalid || len(t.Settings) < 2 {
			continue
		}
		for _, p := range core.Problems(core.ValidateTopic(topic.Config)) {
			alone := core.Defaults()
			if s, own := t.Setting(p.Key); own && alone.Set(s.Key, s.Value) == nil && core.ValidateTopic(alone) == nil {
				invalid++
				r.Warnings = append(r.Warnings, s.Prefix("Apache Kafka rejects topic "+t.Name+": "+p.Error()))
			}
		}
	}
	if ibm, err := provider.ServiceOf("ibm-event-streams"); err == nil && topics != nil {
		account, _ := provider.NewAccount(provider.Request{Service: ibm, Topics: topics})
		r.Read = ibmRead{d.Config.Read, account.Reserved}
	}
}

func seriesJSON(series *kafkaconf.Series) (s seriesRead) {
	s.Series.Unit, s.Series.Length = series.Unit, series.Length()
	s.Series.Rows, s.Series.Total = series.Rows, series.Total()
	if series.Absolute {
		s.Series.Epoch = &series.Epoch
	}
	for _, p := range series.Pieces {
		s.Series.Pieces = append(s.Series.Pieces, [3]int64{int64(p.At), int64(p.Length), p.Amount})
	}
	return s
}
