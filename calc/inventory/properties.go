package inventory

import (
	"regexp"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file finds the disagreements between properties files that no single key shows.

var controllerRole = regexp.MustCompile(`(?m)^\s*process\.roles\s*=\s*controller\s*$`)

// propertiesFile is the static configuration of a broker.
type propertiesFile struct {
	name, id string // the ID is "" if the file has none
	settings []Setting
}

// propertiesFiles returns the properties files that are not those of a controller, which stores no topics.
func (inv *Inventory) propertiesFiles() (all []propertiesFile) {
	for _, f := range inv.Files {
		if d := f.Document; d.Err == nil && d.Format == kafkaconf.FormatProperties && d.Config != nil && !d.onlyController {
			file := propertiesFile{name: f.Name, settings: settingsOf(d.Config.Read.Broker, f.Name, nil)}
			if i := slices.IndexFunc(file.settings, func(s Setting) bool { return isIdentityKey(s.Key) }); i >= 0 {
				file.id = file.settings[i].Value
			}
			all = append(all, file)
		}
	}
	return all
}

// compareProperties warns if a file keeps more data than the merged settings do, because it has a setting in a coarser unit,
// or because it is that of another broker and leaves the setting at its default.
func (m *merger) compareProperties() {
	files := m.inv.propertiesFiles()
	for _, key := range effect.KeepingKeys {
		used := valueAmong(m.inv.Broker, key)
		from := slices.IndexFunc(files, func(f propertiesFile) bool { return f.name == used.File })
		if from < 0 || !used.isSet || used.Level != Static {
			continue
		}
		for _, f := range files {
			own := valueAmong(f.settings, key)
			isOtherBroker := f.id != "" && files[from].id != "" && f.id != files[from].id
			if effect.CompareKept(key, own.value, used.value) > 0 && (own.isSet && own.Key != used.Key || !own.isSet && isOtherBroker) {
				n := Notice{Place: used.Place, Key: used.Key, Kind: kafkaconf.Override, Other: Place{f.name, own.Line}, Effect: kafkaconf.Conflict}
				m.disagree(n, "%s is used, although %s has %s, which keeps more data", used.text(), f.name, own.text())
				break
			}
		}
	}
}
