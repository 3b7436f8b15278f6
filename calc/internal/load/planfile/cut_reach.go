package planfile

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// SparedByCut is [cluster.SparedByCut] for the plan's value of a key for all topics. It returns nil unless the plan ends its cut.
func (d Document) SparedByCut(key string) map[string]string {
	restore, limit := strings.ToLower(strings.TrimSpace(d.Cluster.Get(RestoreKey))), changes(d.Cluster.Only(key), d.Today)
	if restore == "" || restore == "never" || limit == nil || !cluster.IsCutLimit(key) || !HasToday(d) { //text:no
		return nil
	}
	before, _ := d.BeforeChange()
	defaults, today := slices.Concat(d.Today, changes(before.Cluster, nil)), d.rowsToday()
	var topics []cluster.ReachedTopic
	for _, row := range d.Topics {
		t, own := cluster.ReachedTopic{Name: row.Label()}, strings.TrimSpace(row.Settings.Get(key))
		old, exists := today[t.Name]
		isCopy := exists && own == limit[0].Value && !slices.Contains(strings.Split(row.Origins.Get(TriedKey), ","), key) // the page enters it into each row
		if !isCopy && own+row.Today.Get(key) != "" {
			continue
		}
		if exists {
			t.Today = new(link.Input(slices.Concat(defaults, old.Today, changes(old.Settings, nil))))
		}
		topics = append(topics, t)
	}
	return cluster.SparedByCut(limit.Edits()[0], link.Input(defaults), topics)
}

// WithSparedRows returns the plan whose rows have the values of [Document.SparedByCut] as their own.
func WithSparedRows(d Document) Document {
	for _, p := range d.Cluster {
		kept := d.SparedByCut(p.Key)
		if len(kept) == 0 {
			continue
		}
		d.Topics = slices.Clone(d.Topics)
		for i, row := range d.Topics {
			if value, isSpared := kept[row.Label()]; isSpared {
				d.Topics[i].Settings = row.Settings.With(p.Key, value)
			}
		}
	}
	return d
}
