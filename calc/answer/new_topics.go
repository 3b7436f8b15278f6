package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
)

// NewTopics returns the topics that the files or topics=N name, and that no file shows on a running cluster. It is empty for
// invalid input.
func (s *Scenario) NewTopics() (names []string) {
	topics, _, _ := s.in.StatedTopics()
	isDescribed := slices.ContainsFunc(s.in.Input.Files, func(f cluster.File) bool { return cluster.IsDescription(f.Data) })
	for _, t := range topics {
		isListed := slices.Contains(s.in.Input.Topics, t.Name) || slices.ContainsFunc(s.in.Input.Inventory.Topics, func(read inventory.Topic) bool { return read.Name == t.Name })
		if (isListed || isDescribed || s.in.Input.HasRows) && !t.Runs && !cluster.IsCreatedByKafka(t.Name) {
			names = append(names, t.Name)
		}
	}
	return names
}
