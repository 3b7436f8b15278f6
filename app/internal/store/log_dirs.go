package store

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// LogDirs is the option for the log directories of each broker: their number, or their paths.
const LogDirs = "log.dirs"

const maxLogDirs = 100

// withLogDirs returns a state with a number or a list of log directories, in place of the other options that set them.
func withLogDirs(state link.State, text string) link.State {
	if state.Options.Get(link.ClusterSource) == link.FromScenario {
		state = state.With(link.ClusterDirs, "")
	}
	return state.With("volumes", "").With(LogDirs, text)
}

// LogDirsField returns the field for the log directories of each broker, whichever option sets them.
func (s *Store) LogDirsField() view.Field {
	f := s.SizingField(LogDirs)
	f.Label, f.Placeholder, f.Reading = "Log directories", "1", "Per broker: a number, or paths"
	switch count, err := strconv.Atoi(strings.TrimSpace(f.Text)); {
	case err == nil && (count < 1 || count > maxLogDirs):
		f.Problem = fmt.Sprintf("Enter a number from 1 to %d, or paths that are separated by commas.", maxLogDirs)
	case s.Text("volumes") != "":
		f.Text, f.Reading, f.Set = s.Text("volumes"), "Per broker. The disk size is that of each.", true
		return f
	case s.Text(link.ClusterSource) == link.FromScenario:
		f.Text = cmp.Or(f.Text, s.Text(link.ClusterDirs))
	}
	if f.Set = f.Text != ""; f.Set && f.Text != "1" {
		f.Reading = "Per broker. They share its disk size equally."
	}
	return f
}
