package app

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestPrerenderedResponseAnswersOnlyItsOwnInput(t *testing.T) {
	t.Parallel()
	shown := view.Request{Panel: "plan", Settings: view.Pairs{{Key: "retention.ms", Value: "7d"}}, FilesID: 1, Files: []view.File{{Name: "a"}}}
	response := view.Response{Data: "{}\x00<svg/>"}
	built := prerenderedResponses{}
	built.add(shown, response)
	read := func() (p prerenderedResponses) {
		require.NoError(t, json.Unmarshal([]byte(built.encode()), &p))
		return p
	}

	got, ok := read().take(shown)
	assert.True(t, ok)
	assert.Equal(t, response, got)

	for name, change := range map[string]func(*view.Request){
		"panel":    func(r *view.Request) { r.Panel = "brief" },
		"settings": func(r *view.Request) { r.Settings = view.Pairs{{Key: "retention.ms", Value: "1d"}} },
		"options":  func(r *view.Request) { r.Options = view.Pairs{{Key: "placement", Value: "balanced"}} },
		"plan":     func(r *view.Request) { r.Plan = &view.Document{} },
		"files":    func(r *view.Request) { r.Files = []view.File{{Name: "b"}} },
	} {
		other := shown
		change(&other)
		_, ok := read().take(other)
		assert.False(t, ok, name)
	}
}
