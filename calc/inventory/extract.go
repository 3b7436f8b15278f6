package inventory

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file writes and reads [File.Extract]. The names in its JSON are permanent.

// content is all that the merge needs of one source.
type content struct {
	*Document
	others   []*Document         // of further outputs in the same file
	identity []kafkaconf.Setting // see [identityOf]
}

type storedContent struct {
	storedDocument
	LogDirs  *storedDocument     `json:"log_dirs,omitempty"` // only in older plans
	Others   []storedDocument    `json:"others,omitempty"`
	Identity []kafkaconf.Setting `json:"identity,omitempty"`
}

// storedDocument is a [Document] without its alternatives, resources and detail, which have values that no reader has understood.
type storedDocument struct {
	Format         kafkaconf.Format             `json:"format,omitempty"`
	TopicLines     map[string]int64             `json:"topic_lines,omitempty"`
	TopicTypes     map[string]string            `json:"topic_types,omitempty"`
	Declarations   map[string]Declaration       `json:"declarations,omitempty"`
	Strimzi        Declaration                  `json:"strimzi,omitzero"`
	Inherited      map[string][]string          `json:"inherited,omitempty"`
	PartialBroker  bool                         `json:"partial_broker,omitempty"`
	Version        string                       `json:"version,omitempty"`
	VersionLine    int64                        `json:"version_line,omitempty"`
	Levels         map[int64]Level              `json:"levels,omitempty"`
	Brokers        map[int32][]Setting          `json:"brokers,omitempty"`
	OnlyController bool                         `json:"only_controller,omitempty"`
	Racks          *Count                       `json:"racks,omitempty"`
	MostRacks      int64                        `json:"most_racks,omitempty"`
	Unknown        []Unknown                    `json:"unknown,omitempty"`
	Service        string                       `json:"service,omitempty"`
	ServiceOptions []Setting                    `json:"service_options,omitempty"`
	Pools          []Pool                       `json:"pools,omitempty"`
	Sizes          []Size                       `json:"sizes,omitempty"`
	Loads          []Load                       `json:"loads,omitempty"`
	Rates          []Rate                       `json:"rates,omitempty"`
	Series         *kafkaconf.Series            `json:"series,omitempty"`
	Segments       bool                         `json:"segments,omitempty"`
	Warnings       []kafkaconf.Notice           `json:"warnings,omitempty"`
	Unresolved     []Problem                    `json:"unresolved,omitempty"`
	Supporting     bool                         `json:"supporting,omitempty"`
	Config         json.RawMessage              `json:"config,omitempty"`
	Workloads      map[string]map[string]string `json:"workloads,omitempty"`
	Objects        []Object                     `json:"objects,omitempty"`
}

func (c content) extract() []byte {
	stored := storedContent{storedDocument: c.stored(), Identity: c.identity}
	for _, d := range c.others {
		stored.Others = append(stored.Others, d.stored())
	}
	data, _ := json.Marshal(stored) // plain data
	return slices.Concat([]byte(extract.Settings), data, []byte("\n"))
}

func isExtract(s Source) bool { return extract.Settings.Is(s.Data) }

// afterExtract returns the lines that package observe has added to an extract. Any other file has none.
func afterExtract(s Source) []byte {
	if !isExtract(s) {
		return nil
	}
	_, lines, _ := bytes.Cut(s.Data[len(extract.Settings):], []byte("\n"))
	return lines
}

func readExtract(data []byte) content {
	var stored storedContent
	if err := json.NewDecoder(bytes.NewReader(data[len(extract.Settings):])).Decode(&stored); err != nil {
		return content{Document: damaged(err)}
	}
	c := content{Document: stored.document(), identity: stored.Identity}
	if stored.LogDirs != nil {
		stored.Others = append(stored.Others, *stored.LogDirs)
	}
	for _, other := range stored.Others {
		d := other.document()
		if d.Err != nil {
			return content{Document: d}
		}
		c.others = append(c.others, d)
	}
	return c
}

func damaged(err error) *Document {
	return &Document{Err: fmt.Errorf("what the plan has saved of this file is damaged (%w); start the plan from the file again", err)}
}

func (d *Document) stored() storedDocument {
	s := storedDocument{
		Format: d.Format, TopicLines: d.TopicLines, TopicTypes: d.TopicTypes, Inherited: d.Inherited, PartialBroker: d.PartialBroker,
		Declarations: d.Declarations, Strimzi: d.Strimzi, Objects: d.Objects,
		Version: d.Version, VersionLine: d.VersionLine, Levels: d.Levels, Brokers: d.brokers, Racks: d.Racks, MostRacks: d.MostRacks,
		Unknown: d.Unknown, Service: d.Service, ServiceOptions: d.ServiceOptions, Pools: d.Pools,
		Sizes: d.Sizes, Loads: d.Loads, Rates: d.Rates, Series: d.Series,
		Segments: d.Segments, Warnings: d.Warnings, Unresolved: d.Unresolved, Supporting: d.Supporting, OnlyController: d.onlyController,
	}
	s.Workloads, _ = d.Detail.(map[string]map[string]string)
	if d.Config != nil {
		s.Config = d.Config.Encode()
	}
	return s
}

func (s *storedDocument) document() *Document {
	d := &Document{
		Format: s.Format, TopicLines: s.TopicLines, TopicTypes: s.TopicTypes, Inherited: s.Inherited, PartialBroker: s.PartialBroker,
		Declarations: s.Declarations, Strimzi: s.Strimzi, Objects: s.Objects,
		Version: s.Version, VersionLine: s.VersionLine, Levels: s.Levels, brokers: s.Brokers, Racks: s.Racks, MostRacks: s.MostRacks,
		Unknown: s.Unknown, Service: s.Service, ServiceOptions: s.ServiceOptions, Pools: s.Pools,
		Sizes: s.Sizes, Loads: s.Loads, Rates: s.Rates, Series: s.Series,
		Segments: s.Segments, Warnings: s.Warnings, Unresolved: s.Unresolved, Supporting: s.Supporting,
		Detail: s.Workloads, onlyController: s.OnlyController,
	}
	if s.Config != nil {
		config, err := kafkaconf.DecodeResult(s.Config)
		if err != nil {
			return damaged(err)
		}
		d.Config = config
	}
	return d
}
