package scenario

import (
	"bytes"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
)

// isSameAs reports whether two scenarios have the same files and settings, in any spelling. Links and plans have further values, and never are.
func (s *Scenario) isSameAs(other *Scenario) bool {
	isStored := s.link != nil || other.link != nil || s.Document != nil || other.Document != nil
	isSameFile := func(a, b cluster.File) bool { return bytes.Equal(a.Data, b.Data) }
	return !isStored && s.AddDir == other.AddDir && s.Series == other.Series && maps.Equal(s.factors, other.factors) &&
		len(s.SettingsSince(other))+len(other.SettingsSince(s)) == 0 && (s.FilesChangeNoSize || slices.EqualFunc(s.Files, other.Files, isSameFile))
}
