package scenario

import (
	"bytes"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
)

// isSameAs reports whether two scenarios have the same files and settings, in any spelling. Links and plans have further values, and never are.
func (s *Scenario) isSameAs(other *Scenario) bool {
	isStored := s.Input.link != nil || other.Input.link != nil || s.Input.Document != nil || other.Input.Document != nil
	isSameFile := func(a, b cluster.File) bool { return bytes.Equal(a.Data, b.Data) }
	// Equal files of a pull request can still differ from the running cluster.
	hasSameFiles := s.Input.FilesChangeNoSize || s.Input.Finish == nil && slices.EqualFunc(s.Input.Files, other.Input.Files, isSameFile)
	return !isStored && s.Input.AddDir == other.Input.AddDir && s.Input.Series == other.Input.Series && maps.Equal(s.Input.factors, other.Input.factors) &&
		len(s.SettingsSince(other))+len(other.SettingsSince(s)) == 0 && hasSameFiles
}
