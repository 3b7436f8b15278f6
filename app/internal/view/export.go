package view

import (
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
)

// Panels of the Export menu. The request has all options of the link.
var (
	DataPanel   = Panel[Export]{Name: "export-data"}   // Item is ExportJSON, or ExportCSV in a request for [LogPanel]
	ConfigPanel = Panel[Export]{Name: "export-config"} // Item is a format of package export, or ExportMoves

	WhatIfExportPanel = Panel[Export]{Name: "export-what-ifs"} // for a request of the running cluster
)

// RequestedOutput is the option of a plan's request whose latest files the export has asked for.
const RequestedOutput = "requested-output"

// BalancingPanel is the steps that carry out the placement of a plan. If Index is not 0, the plan is for a new cluster,
// and its request has that many files of the running cluster, which show the real brokers.
var BalancingPanel = Panel[Balancing]{Name: "plan-balancing"}

// Those steps, and one of them.
type (
	Balancing     = answer.Placement
	BalancingStep = answer.PlacementStep
)

// Items of the Export menu's panels.
const (
	ExportCSV   = "csv"
	ExportCurve = "curve" // of a plan
	ExportJSON  = "json"
	ExportMoves = "reassignment"

	ExportCommand    = string(export.KafkaConfigs)
	ExportProperties = string(export.Properties)
	ExportStrimzi    = string(export.Strimzi)
	ExportTerraform  = string(export.Terraform)
)

// ActExport opens the dialog that exports the format in its Value.
const ActExport = "export-open"

// ActExportBalanced is [ActExport], after selecting the balanced placement.
const ActExportBalanced = "export-balanced"

// Export is an exported text, and what its user must know.
type Export struct {
	Text       string
	Tool       string // the only one of Kafka's tools that the commands of a plan run, or ""
	Warnings   []string
	Incomplete bool // applying Text would not lead to the simulated result
	NeedsMoves bool // Text is one of the steps of [BalancingPanel]
	Undo       []Undo
	Curve      Chart           // the fullest disk over time, for [ExportCurve]
	Steps      []BalancingStep // that run the suggested moves, or those of what-ifs
	Needs      Pairs           // the partition counts that a plan lacks, as fields with suggested values
}

// Undo is commands that restore the old values, or that show them before the change.
type Undo struct {
	Title    string
	Commands []string
}

// Functions of package export that only format their arguments.
var (
	Picture    = export.Picture
	DisksChart = export.Disks
)

// IsScript reports whether an export is a file to save and run, and not commands to paste.
func IsScript(text string) bool { return strings.HasPrefix(text, "#!") }
