package inventory

import "github.com/partsize/partsize/calc/internal/parse/sheet"

// FormatTable is the format of a table of topics.
const FormatTable = sheet.Format

// The input and the result of [ReadTable].
type (
	Table            = sheet.Table
	TableCell        = sheet.Cell
	TableColumn      = sheet.Column
	TableCorrections = sheet.Corrections
	TableRow         = sheet.Row
)

// ReadTable reports how each column and row of a table of topics is read, after some corrections. Unlike [Read], it accepts a
// table with unknown headers or invalid cells. Its only errors are a text that is no table, and an exceeded limit.
func ReadTable(data []byte, corrections TableCorrections) (*Table, error) {
	return sheet.Report(data, corrections)
}
