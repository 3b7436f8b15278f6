package observe

import (
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
)

// edits compares the properties files among all with the snapshot in scanned, and returns the values with which a start deletes records.
func (r *reading) edits(all, scanned *inventory.Inventory) (edits []Difference) {
	c := cluster.Observed(scanned)
	if c == nil {
		return nil
	}
	beside := *all
	beside.Files = slices.DeleteFunc(slices.Clone(all.Files), func(f inventory.File) bool { return f.Format == snapshot.Format })
	configs, _ := r.brokerConfigs(&beside)
	for _, key := range keyset.Keeping {
		for _, file := range claimsOn(key, configs, nil) {
			reported, isEdited := replacedBy(file, key, c.Snapshot)
			if file.isReport || !isEdited {
				continue
			}
			d := Difference{Key: key, InFile: file.value, Other: reported, Topics: inheriting(scanned, key), AppliesAtStart: true}
			if file.broker != nil {
				d.Brokers = []int32{*file.broker}
			}
			if d.Topics != nil && d.Lost() != "" {
				edits = append(edits, d)
			}
		}
	}
	return edits
}

// replacedBy returns a default that a running broker has, and that keeps more than a file does. The file is compared with its own broker,
// or with the others if that has not answered.
func replacedBy(file claim, key string, s *snapshot.Snapshot) (reported string, ok bool) {
	brokers := slices.DeleteFunc(slices.Clone(s.Brokers), func(b snapshot.Broker) bool { return b.State != snapshot.Running })
	if i := slices.IndexFunc(brokers, func(b snapshot.Broker) bool { return file.broker != nil && b.ID == *file.broker }); i >= 0 {
		brokers = brokers[i : i+1]
	}
	for i := range brokers {
		config := s.BrokerConfig(&brokers[i])
		reported, _, _ = effect.Inherited(key, func(key string) (string, bool) { value, ok := config[key]; return value, ok })
		// If the broker has the file's own line, a setting in a finer unit overrides that already, as a dynamic log.retention.ms does.
		value, has := config[file.Key]
		isUnchanged := value == file.Value || !has && file.isUnset
		if config != nil && !isUnchanged && effect.MayKeepLess(key, reported, file.value) {
			return reported, true
		}
	}
	return "", false
}
