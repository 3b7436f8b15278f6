// Package scenariotest loads the scenarios of tests.
package scenariotest

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// Edits returns the settings of a text such as "brokers=3 orders:retention=1d".
func Edits(settings string) (all conf.Edits) {
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		all = append(all, conf.ReadEdit(key, value))
	}
	return all
}

// Load returns the scenario of such settings and the contents of some files. An empty content is no file.
func Load(settings string, contents ...string) *scenario.Scenario {
	request := scenario.Request{Settings: Edits(settings)}
	for i, content := range contents {
		if content != "" {
			request.Files = append(request.Files, cluster.File{Name: strconv.Itoa(i), Data: []byte(content)})
		}
	}
	return scenario.Load(request)
}
