package inventory

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// MaxSize is the size limit of a source. Some formats have lower limits, and a snapshot may have 256 MiB.
const MaxSize = kafkaconf.MaxSize

// Source is a file to read. The name may be empty for pasted text.
type Source struct {
	Name string `json:"name"`
	Data []byte `json:"data"`
}

// Options controls [Read]. The zero value reads Kafka's own formats.
type Options struct {
	// Version selects the bounds that values are checked against. 0 means the version that the file names, or the latest.
	Version calc.Version `json:"version,omitempty"`
	// Names maps a service's names of topic settings to Kafka's keys. Pass provider.Names().
	Names  map[string]string `json:"names,omitempty"`
	Parser Parser            `json:"-"`
	// Resources makes the parser fill in [Document.Resources] and [Document.Moves], which only a comparison needs.
	Resources bool `json:"resources,omitempty"`
	// Extracts fills in [File.Extract] for each file that was read completely, unless it is a snapshot.
	Extracts bool `json:"extracts,omitempty"`
}

// Parser reads the formats that are not Kafka's own, and returns one document per text. It receives all such texts at
// once, because they can refer to each other, as the files of a Terraform module do.
type Parser func(texts []Text, options Options) []*Document

// Text is a decoded source and its detected format.
type Text struct {
	Name   string
	Format kafkaconf.Format
	kafkaconf.Text
}

// Document is the content of one file. [Read] fills in the file name of each [Place] that has none.
type Document struct {
	Format kafkaconf.Format
	Err    error // why the file was not read

	Config     *kafkaconf.Result   // broker and topic settings; nil if the format has none
	TopicLines map[string]int64    // where each topic is declared
	Inherited  map[string][]string // by topic, the keys of Config whose value is the broker's
	// PartialBroker reports whether the brokers may have more settings than the file shows.
	PartialBroker  bool
	Version        string // Kafka version, as the file writes it
	VersionLine    int64
	Levels         map[int64]Level // of the settings that are not static, by line
	Racks          *Count
	Unknown        []Unknown
	Service        string
	ServiceOptions []Setting
	Pools          []Pool
	Sizes          []Size
	Loads          []Load
	Rates          []Rate
	Series         *kafkaconf.Series
	Segments       bool // see [File.Segments]

	Warnings   []kafkaconf.Notice // in addition to those of Config
	Unresolved []Problem
	// Supporting reports whether another file uses this one, as a Terraform resource uses a file of variables.
	Supporting bool
	// Alternatives are definitions of which the parser can use only one, such as those of a variable in two .tfvars files.
	// The key names what they define. The one that is used is the last, and the values only serve for comparisons.
	// The declarations of a topic have its name as their Key.
	Alternatives map[string][]Setting
	// Resources and Moves are nil without [Options.Resources]. A file with an error can have resources too.
	Resources []Resource
	Moves     []Move
	// Detail is what the parser shows of the file in "partsize read". For a table of topics, it is a
	// map[string]map[string]string with the settings that are not topic configs, by topic and key.
	Detail any

	//lint:ignore U1000 package private reaches it
	observed
}

// Read reads sources of any supported format and merges them. It always returns an inventory; check [Inventory.Err].
func Read(sources []Source, options Options) *Inventory {
	documents, partlyRead := make([]*Document, len(sources)), make([]bool, len(sources))
	var texts []Text
	var indexes []int
	logDirs := map[int]*Document{} // of the files that have them beside another tool's output
	identities := make([][]kafkaconf.Setting, len(sources))
	for i, s := range sources {
		if err := checkSize(s.Data); err != nil && !snapshot.Is(s.Data) { // a snapshot has a higher limit
			documents[i] = &Document{Err: err}
			continue
		}
		if extract.Settings.Is(s.Data) {
			c := readExtract(s.Data)
			documents[i], logDirs[i], identities[i] = c.Document, c.logDirs, c.identity
			continue
		}
		format := Detect(s.Data, s.Name)
		if rest, cut, mixed := cutLogDirs(s, format); mixed {
			s, format, logDirs[i] = rest, Detect(rest.Data, s.Name), readKafkaFormat(cut, kafkaconf.FormatLogDirs, options)
		}
		switch {
		case format == snapshot.Format:
			documents[i] = readSnapshot(s.Data, options)
		case ownReport.Match(s.Data[:min(len(s.Data), 100)]):
			documents[i] = &Document{Format: format, Err: errOwnReport}
		case format == sheet.Format:
			documents[i] = readSheet(s.Data, options)
		case !NeedsParser(format):
			rest, sizes, mixed := cutSizes(s, format)
			if documents[i] = readKafkaFormat(rest, format, options); mixed && documents[i].Err == nil {
				documents[i].addSizes(sizes, options)
				partlyRead[i] = options.Parser == nil
			}
		case options.Parser == nil:
			documents[i] = &Document{Format: format, Err: errNeedsParser}
		default:
			text, err := kafkaconf.Normalize(s.Data)
			if documents[i] = (&Document{Format: format, Err: err}); err == nil {
				texts, indexes = append(texts, Text{s.Name, format, text}), append(indexes, i)
			}
		}
	}
	if len(texts) > 0 {
		for i, d := range options.Parser(texts, options) {
			documents[indexes[i]] = d
		}
	}
	m := newMerger()
	m.findOlderTopics(sources, documents)
	for i, d := range documents {
		if d.Err == nil && d.Empty() {
			d.Err = errNothingRead
		}
		if part := logDirs[i]; part != nil && part.Err != nil {
			d.Err = part.Err
		} else if part != nil {
			m.add(sources[i].Name, part)
			m.inv.Files = m.inv.Files[:i] // one entry per source
		}
		if m.add(sources[i].Name, d); partlyRead[i] {
			m.inv.Files[i].NeedsParser = true
		}
		if d.Err != nil || d.Format == snapshot.Format {
			continue
		}
		if !NeedsParser(d.Format) && d.Config != nil && d.Config.Read.Broker != nil && !extract.Settings.Is(sources[i].Data) {
			identities[i] = identityOf(sources[i], d.Format)
		}
		m.racks.add(sources[i].Name, identities[i])
		if options.Extracts && !partlyRead[i] {
			m.inv.Files[i].Extract = string(content{d, logDirs[i], identities[i]}.extract())
		}
	}
	return m.finish()
}

// ownReport matches the start of the JSON answers that list topics, but not their settings.
var ownReport = regexp.MustCompile(`^\W*\{\s*"format":\s*"partsize-(?:scan|diff)/`) //text:no

var (
	errOwnReport     = errors.New("the file is an answer of Partsize, not an input; use the snapshot or the files that it was made from")
	errNeedsParser   = errors.New("the reader for this format is not loaded")
	errUnknownFormat = errors.New("unknown format; use server.properties, the output of Kafka's tools, a manifest, Helm values, " +
		"a compose or Terraform file, the output of du, metrics, or a table with a header such as Topic,Partitions,Throughput (MB/s)")
	errVolumeUsage = errors.New("the file shows the usage of whole volumes, not of partitions; " +
		"use the output of du -s LOG_DIR/* or of kafka-log-dirs.sh --describe")
	errNothingRead = errors.New("no topics, sizes or settings that affect disk usage were found")
)

func checkSize(data []byte) error {
	switch {
	case len(data) > MaxSize:
		return fmt.Errorf("the file is larger than %s; split it or remove the parts that you do not need", calc.Bytes(MaxSize))
	case len(bytes.TrimSpace(data)) == 0:
		return errors.New("the file is empty")
	}
	return nil
}

func readKafkaFormat(s Source, format kafkaconf.Format, options Options) *Document {
	d := &Document{Format: format}
	if format == kafkaconf.FormatSeries {
		if d.Series, d.Err = kafkaconf.ReadSeries(bytes.NewReader(s.Data), kafkaconf.SeriesOptions{}); d.Err == nil {
			d.Warnings = d.Series.Notices
		}
		return d
	}
	d.Config, d.Err = kafkaconf.Parse(s.Data, kafkaconf.Options{Name: s.Name, Version: options.Version, Names: options.Names})
	if d.Err != nil && format == kafkaconf.FormatUnknown && !errors.Is(d.Err, kafkaconf.ErrBinary) {
		if d.Err = errUnknownFormat; isVolumeUsage(s.Data) {
			d.Err = errVolumeUsage
		}
	}
	if d.Err == nil {
		d.Format, d.Version, d.Segments = d.Config.Format, d.Config.KafkaVersion, len(d.Config.Read.Events) > 0
		d.Levels = levelsOf(s.Data, d.Config)
	}
	return d
}

// levelsOf finds the dynamic broker settings in the output of kafka-configs.sh. The first synonym of a setting is its source.
// Without --all, the tool lists only dynamic settings.
func levelsOf(data []byte, config *kafkaconf.Result) map[int64]Level {
	if config.Format != kafkaconf.FormatDescribe && config.Format != kafkaconf.FormatTopics {
		return nil
	}
	levels := map[int64]Level{}
	if _, all := config.Read.Broker["log.retention.hours"]; !all { // this one cannot be set dynamically
		for _, v := range config.Read.Broker {
			levels[v.Line()] = DynamicDefault
		}
	}
	text, _ := kafkaconf.Normalize(data) // Parse has accepted it
	var number int64
	for line := range strings.Lines(text.Body) {
		number++
		if _, synonyms, ok := strings.Cut(line, "synonyms={"); ok && !strings.HasPrefix(synonyms, "}") {
			if delete(levels, number); LevelOf(synonyms) != Static {
				levels[number] = LevelOf(synonyms)
			}
		}
	}
	return levels
}

// Empty reports whether nothing was read from the file.
func (d *Document) Empty() bool {
	if c := d.Config; c != nil {
		if c.Read.Broker != nil || len(c.Read.Topics)+len(c.Read.Sizes)+len(c.Read.LogDirs)+len(c.Refused) > 0 {
			return false
		}
	}
	return !d.Supporting && !d.Segments && d.Series == nil && d.Version == "" &&
		len(d.ServiceOptions)+len(d.Pools)+len(d.Sizes)+len(d.Loads)+len(d.Rates)+len(d.Unresolved) == 0
}

// Of returns the inventory of one document that was already read.
func Of(name string, d *Document) *Inventory {
	m := newMerger()
	m.add(name, d)
	return m.finish()
}
