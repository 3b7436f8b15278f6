package store

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

// This file converts between the form's size of each disk and the setting disk.

// DisksPerBroker returns the text of the field for [view.LogDirs].
func (s *Store) DisksPerBroker() string { return cmp.Or(s.Text("volumes"), s.Text(view.LogDirs)) }

// EachDisk returns the size of each disk, as the form has it. The setting disk is that of all disks of a broker.
func (s *Store) EachDisk() string {
	if list := s.Text(link.ClusterSize); s.ViewName() == link.ClusterView && list != "" {
		return list
	}
	return scaled(s.Text("disk"), 1, view.SharingDirs(s.Options))
}

// diskChanges returns the changes for a new size of each disk, or a new number of disks. The other of the two stays.
func diskChanges(state link.State, field view.Pair) view.Pairs {
	dirs := view.SharingDirs(state.Options)
	if sizes := answer.DiskSizes(field.Value); field.Key == "disk" && sizes != nil {
		// Kafka places replicas by their count, so the smallest broker decides the questions that have only one size.
		smallest := strings.TrimSpace(strings.Split(field.Value, ",")[slices.Index(sizes, slices.Min(sizes))])
		return view.Pairs{{Key: "disk", Value: scaled(smallest, dirs, 1)}, {Key: link.ClusterSize, Value: field.Value}}
	} else if field.Key == "disk" {
		return view.Pairs{{Key: "disk", Value: scaled(field.Value, dirs, 1)}, {Key: link.ClusterSize}}
	}
	disk, _ := state.Settings.Given("disk")
	return view.Pairs{{Key: "volumes"}, field, spreadOverDisks, {Key: "disk", Value: scaled(disk, view.SharingDirs(view.Pairs{field}), dirs)}}
}

// spreadOverDisks makes a link assume one partition per disk, as the CLI does. Released links assume one per broker.
var spreadOverDisks = view.Pair{Key: "spread", Value: "disks"} //text:no

// scaled multiplies the number that a text starts with by a fraction, and keeps its unit. Any other text stays as it is.
func scaled(text string, times, by int) string {
	trimmed := strings.TrimSpace(text)
	unit := strings.TrimLeft(trimmed, "0123456789.")
	number, err := strconv.ParseFloat(strings.TrimSuffix(trimmed, unit), 64)
	if err != nil || times == by || strings.ContainsAny(unit, "0123456789") {
		return text
	}
	digits := strconv.FormatFloat(number*float64(times)/float64(by), 'f', 4, 64)
	return strings.TrimSuffix(strings.TrimRight(digits, "0"), ".") + unit
}
