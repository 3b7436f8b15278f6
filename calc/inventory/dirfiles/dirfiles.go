// Package dirfiles says which files of a directory are opened. It has no parser, so that the page can choose the files before it
// loads package formats.
package dirfiles

import (
	"strings"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/kafkafile"
	"github.com/partsize/partsize/calc/units"
)

// Limits of a directory. docs/input-formats.md lists them.
const (
	MaxFiles      = 20_000
	SearchedBytes = int64(units.MiB) // of a file that is not read
)

// OfTools are the subdirectories that are skipped without a warning.
var OfTools = strings.Fields(`node_modules .git .github .gitlab .circleci .terraform .terragrunt-cache .idea .vscode
	.venv .gradle .mvn .cache .devcontainer .semgrep .changeset .pytest_cache .mypy_cache .tox .yarn`) //text:no

// IsHiddenOrInstalled reports whether a subdirectory is one that no command enters.
func IsHiddenOrInstalled(name string) bool {
	return strings.HasPrefix(name, ".") || name == "node_modules"
}

// NeededBytes returns how much of the start of a file decides what the directory says.
func NeededBytes(name string, size int64) int64 {
	switch {
	case kafkafile.HasCandidateName(name):
		return size
	case kafkafile.IsHarmless(name):
		return 0
	}
	return min(size, SearchedBytes)
}

// Selection is what directories amount to as single files.
type Selection struct {
	Names   []string           // of the files with Kafka content, and of those that they use
	Unread  []inventory.Notice // about the other files that may have storage settings
	Problem string             // if it is not empty, nothing was selected
}
