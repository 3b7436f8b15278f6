package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReloadShowsThePlanOfItsOwnTab(t *testing.T) {
	t.Parallel()
	first := openDeclared(t, declaredCluster+"---\n"+declaredTopics)
	first.keepWithBrokers("4")
	bar := first.RecordAddress()
	first.Edited = false // the shell has written the address

	second := &browserTab{&page{t: t}, first.local, newStorage()}
	second.engine.ReadAll = readAllAsJSON
	second.load(bar)
	second.keepWithBrokers("5")

	if first.Plan.StorageChanged(); first.Edited {
		bar = first.RecordAddress()
	}
	first.load(bar)
	second.reload()
	assert.Equal(t, []string{"4", "5"}, []string{first.Text("brokers"), second.Text("brokers")})
}
