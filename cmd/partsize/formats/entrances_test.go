package formats

import (
	"errors"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// These functions are the short way into the package for its tests.

// Reading is the content of one file.
type Reading struct {
	// Config has the broker and topic settings. It is nil if the file has none.
	Config   *kafkaconf.Result
	Shape    Shape
	Warnings []kafkaconf.Notice // in addition to those of Config
}

// Read reads a single file of a format for which [Reads] is true. Use [ReadFiles] for files that refer to each other.
func Read(data []byte, format kafkaconf.Format, options kafkaconf.Options) (*Reading, error) {
	if !Reads(format) {
		return nil, errors.New("unsupported format")
	}
	text, err := kafkaconf.Normalize(data)
	if err != nil {
		return nil, err
	}
	texts := []inventory.Text{{Name: options.Name, Format: format, Text: text}}
	d := newFileSet(inventory.Options{Version: options.Version, Names: options.Names}).parse(texts)[0]
	if d.Err != nil {
		return nil, d.Err
	}
	if d.Config == nil && d.Unresolved != nil {
		d.Config = &kafkaconf.Result{Format: format}
	}
	for _, p := range d.Unresolved {
		d.Config.Refused = append(d.Config.Refused, kafkaconf.Refusal{Line: p.Line, Topic: p.Topic, Problem: *p.FieldError()})
	}
	return &Reading{Config: d.Config, Shape: *d.Detail.(*Shape), Warnings: d.Warnings}, nil
}
