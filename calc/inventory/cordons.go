package inventory

import (
	"strconv"

	"github.com/partsize/partsize/calc/kafkaconf"
)

const cordonedDirs = "cordoned.log.dirs"

// addCordons notes the cordons of the brokers that a file names. What a broker reports outranks its server.properties.
func (m *merger) addCordons(file string, read kafkaconf.Read) {
	for id, list := range read.Cordons {
		m.addCordon(file, id, list, DynamicBroker)
	}
	list, isSet := read.Broker[cordonedDirs]
	if !isSet || list.String() == "" || read.Cordons != nil {
		return
	}
	for _, key := range []string{"node.id", "broker.id"} {
		if value, ok := read.Broker[key]; ok {
			if id, err := strconv.ParseInt(value.String(), 10, 32); err == nil && id >= 0 {
				m.addCordon(file, int32(id), list.String(), Static)
				return
			}
		}
	}
}

func (m *merger) addCordon(file string, id int32, list string, level Level) {
	if m.inv.Cordons == nil {
		m.inv.Cordons = map[int32]Setting{}
	}
	if level >= m.inv.Cordons[id].Level {
		m.inv.Cordons[id] = Setting{Key: cordonedDirs, Value: list, Level: level, File: file}
	}
}
