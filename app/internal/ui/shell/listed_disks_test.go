package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestThePageDrawsAndNamesTheListedDisks(t *testing.T) {
	t.Parallel()
	for _, list := range []string{"82%,47%,38%,36%,55%,61%", "82,47,38,36,55,61%"} {
		v := sixBrokers(t).fill("today:disk.used=" + list)
		assert.Contains(t, v.text("sentence"), "82 %", list)
		v.click("Each disk")
		for _, level := range []string{"82 %", "47 %", "38 %", "36 %", "55 %", "61 %"} {
			assert.Contains(t, v.text("picture"), level, list)
		}
		assert.NotEmpty(t, v.find(func(c control) bool { return c.text() == "each disk holds its own value" }), list)

		v.fill("today:disk.growth=1GB/day")
		assert.NotEmpty(t, v.find(func(c control) bool { return c.text() == "of the fullest disk" }), list)
		v.fill("today:disk.used=82%")
		assert.NotEmpty(t, v.find(func(c control) bool { return c.text() == "of each disk" }), list)
	}
}
