package store

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestANumberTypedOverAListOfDisksIsOnePercentage(t *testing.T) {
	const list = "85%,62%,60%,41%"
	assert.Equal(t, "70%", New(nil).ReadTypedUsage("today.disk.used", "70", "2TB", list))
	assert.Equal(t, list, New(nil).ReadTyped("today.disk.used", view.UsedKey, list, "1.2 TB"))
}
