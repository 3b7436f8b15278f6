package view

import (
	"bytes"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// EachDisk is the key of the size of each disk among the settings of a running cluster. The setting disk is that of a whole broker.
const EachDisk = "each.disk"

// MaxText is the size of the longest text that goes into a text field. The browser lays all of it out for each key, so a
// longer paste is read as a file.
const MaxText = 100_000

// FileName returns the name of a file for use within a sentence. The first pasted text has none.
func FileName(f File) string {
	if number, isPaste := strings.CutPrefix(OriginalName(f), FurtherPaste); isPaste || number == "" {
		return "pasted text" + Clip(number)
	}
	return Clip(OriginalName(f))
}

// FurtherPaste is the name of a pasted text that cannot follow the first one. Saved plans have only this name to tell a paste from a
// file, so it is permanent, and not translated.
//
//text:no
const FurtherPaste = "Pasted text"

// OriginalName returns the name under which a file was added. A saved plan has each output of a file under a name that starts with it.
func OriginalName(f File) string { return answer.FileOf(f.Name) }

// IsExtract reports whether a file has what a saved plan keeps of an output. No text can follow that.
//
//text:no
func IsExtract(f File) bool {
	return bytes.HasPrefix(f.Data, []byte("partsize-settings/")) || bytes.HasPrefix(f.Data, []byte("partsize-listing/"))
}

// IsInFolder reports whether a file was added with its folder. It then has its path as its name.
func IsInFolder(f File) bool { return strings.Contains(f.Name, "/") }

// SizeOf returns the bytes of some files.
func SizeOf(files []File) (size int) {
	for _, f := range files {
		size += len(f.Data)
	}
	return size
}

// ScriptName is the script that collects the evidence on a broker, and the [Output.Kind] of what it prints. The site has it at its root.
const ScriptName = "collect.sh"

// collectedFormat is in the first line of its output, before the version.
const collectedFormat = "partsize-collect/"

// IsCollected reports whether a file starts as the output of collect.sh does. A login message may precede that.
func IsCollected(f File) bool {
	return bytes.Contains(f.Data[:min(len(f.Data), 4096)], []byte(collectedFormat))
}

// IsTerminalText reports whether other output can follow a pasted text. A document must stay a file of its own.
func IsTerminalText(f File) bool {
	documents := []kafkaconf.Format{inventory.FormatTable, kafkaconf.FormatYAML, kafkaconf.FormatTerraform, kafkaconf.FormatSeries}
	return !IsWholeCluster(f) && !IsExtract(f) && !slices.Contains(documents, inventory.Detect(f.Data, ""))
}

// IsWholeCluster reports whether a file is a snapshot or a description, as opposed to a listing that others complete.
func IsWholeCluster(f File) bool { return HasSnapshot([]File{f}) || answer.IsDocument(f.Data) }

// ShowsCluster reports whether files show a cluster as it runs, as opposed to topics or settings that someone plans.
func ShowsCluster(files []File) bool {
	planned := []kafkaconf.Format{
		inventory.FormatTable, inventory.FormatCommands, kafkaconf.FormatYAML, kafkaconf.FormatJSON, kafkaconf.FormatTerraform, kafkaconf.FormatEnv,
		kafkaconf.FormatSeries,
	}
	return !slices.ContainsFunc(files, func(f File) bool { return slices.Contains(planned, inventory.Detect(f.Data, f.Name)) })
}
