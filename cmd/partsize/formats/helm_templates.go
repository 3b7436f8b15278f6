package formats

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/kafkafile"
)

// refuseUnrenderedCharts replaces the errors and warnings of a Helm chart's files with one error, if its templates have
// Kafka content that cannot be read. documents are those of the set's files.
func (s *fileSet) refuseUnrenderedCharts(documents []*inventory.Document) {
	isChart := map[string]bool{}
	for _, f := range s.files {
		isChart[f.dir()] = isChart[f.dir()] || baseName(f.Name) == "Chart.yaml"
	}
	for i, f := range s.files {
		d, end := documents[i], strings.LastIndex("/"+slashed(f.Name), "/templates/")
		if end < 0 || !strings.Contains(f.Body, "{{") {
			continue
		}
		prefix := slashed(f.Name)[:end]
		chart := path.Clean(prefix)
		if isBroken := d.Err != nil && !errors.Is(d.Err, kafkafile.ErrUnrelated); !isBroken && (d.Unresolved == nil || !isChart[chart]) {
			continue
		}
		for k, g := range s.files {
			if isChart[chart] && strings.HasPrefix(slashed(g.Name), prefix) || strings.HasPrefix(slashed(g.Name), prefix+"templates/") {
				documents[k] = &inventory.Document{Format: g.Format, Supporting: true, Detail: &Shape{}}
			}
		}
		documents[i].Err = fmt.Errorf("the file is a template of a Helm chart; render the chart first: helm template %s", chart)
	}
}
