package scenario

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// ofOtherCluster matches the warning for a resource of a cluster that is not read.
var ofOtherCluster = regexp.MustCompile(`^(.+) is not applied; (?:it belongs to|only one cluster)`) //text:no

// unreadChanges returns a problem if the change adds, edits or removes a resource of a cluster that is not read. The answer
// would be that nothing changes.
func unreadChanges(before, after *side) error {
	old, now := before.unreadResources(), after.unreadResources()
	for _, sides := range [][2]map[string]*cluster.Problem{{now, old}, {old, now}} {
		for _, text := range slices.Sorted(maps.Keys(sides[0])) {
			if sides[1][text] == nil {
				return sides[0][text]
			}
		}
	}
	return nil
}

// unreadResources returns the resources of other clusters in the side's own files, by their text.
func (s *side) unreadResources() map[string]*cluster.Problem {
	data := map[string][]byte{}
	for _, f := range s.Files {
		data[f.Name] = f.Data
	}
	all := map[string]*cluster.Problem{}
	for _, f := range s.files {
		if !s.own[f.Name] || f.Document == nil {
			continue
		}
		var lines []string
		for _, w := range f.Document.Warnings {
			m := ofOtherCluster.FindStringSubmatch(w.Text)
			if m == nil {
				continue
			}
			if lines == nil {
				text, _ := kafkaconf.Normalize(data[f.Name]) // the reader has accepted it
				lines = strings.Split(text.Body, "\n")
			}
			all[m[1]+resourceText(lines[min(max(int(w.Line), 1), len(lines))-1:])] = &cluster.Problem{
				Place: cluster.Place{File: f.Name, Line: int(w.Line)},
				Text:  m[1] + " changes, but belongs to a cluster that is not compared; specify the files of one cluster at a time",
			}
		}
	}
	return all
}

// resourceText returns the YAML document or the Terraform block that starts with the first line, without its spacing and
// its comment lines.
func resourceText(lines []string) string {
	var text strings.Builder
	for _, line := range lines {
		if strings.HasPrefix(line, "---") || strings.HasPrefix(line, "}") {
			break
		}
		if plain := strings.Join(strings.Fields(line), ""); plain != "" && plain[0] != '#' {
			text.WriteString("\n" + plain)
		}
	}
	return text.String()
}
