package view

import (
	"github.com/partsize/partsize/calc/inventory"
)

// PastePanel reads the request's files for the Partition tab. Its option is [PasteTopic].
var PastePanel = Panel[Paste]{Name: "paste", Background: true}

// PasteTopic is the topic that becomes the main one. It is the first one if empty.
const PasteTopic = "paste.topic"

// MaxPaste is the size limit of the files of one paste, in bytes.
const MaxPaste = 64 << 20

// Paste is what was read from pasted text or from files.
type Paste struct {
	Errors   []string // if there are any, nothing was read
	Formats  string
	Settings Pairs // to apply; an empty value unsets its key
	Warnings []string

	Topics []Choice // if there are several
	Topic  string

	Others string // all topics but Topic, in the syntax of link.MoreList
	Count  int    // of all topics
}

// PlanPastePanel reads the request's files for the Plan tab. Its option is [PasteCorrections].
var PlanPastePanel = Panel[PlanPaste]{Name: "plan-paste", Background: true}

// PasteCorrections holds [TableCorrections] as JSON.
const PasteCorrections = "paste.corrections"

// How a table was read, and what the user has corrected.
type (
	PastedTable      = inventory.Table
	PastedColumn     = inventory.TableColumn
	PastedRow        = inventory.TableRow
	PastedCell       = inventory.TableCell
	TableCorrections = inventory.TableCorrections
)

// PlanPaste is what was read for a plan. If one of the first three fields is set, all others are empty.
type PlanPaste struct {
	Errors []string
	Placed bool // rows cannot hold the replicas or the brokers of the files, so they are for [ScanPlanPanel]
	Table  *PastedTable

	Formats  string
	Whole    bool // the files describe a whole cluster
	Topics   []Row
	Cluster  Pairs // an empty value unsets its key
	Warnings []string
	Volumes  *PastedVolumes // nil unless the files show nothing but how full the disks are
}

// PastedVolumes is the usage of a running cluster, as it would be typed.
type PastedVolumes struct {
	Fields Pairs
	Hosts  string // their number, if there are several
	Note   string // names the disk that the fields describe
}

// IsTable reports whether the files are one table of topics.
func IsTable(files []File) bool {
	return len(files) == 1 && inventory.Detect(files[0].Data, files[0].Name) == inventory.FormatTable
}
