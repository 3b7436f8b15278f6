package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestSharedFigureKeepsTry(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]string{
		// 10 GB a day, whatever the retention is
		"partition.size=70GB&retention.ms=7d&try=retention.ms%3D1d":  `retention.ms.:  \n\[\*\*7d.*\n\[1d\].*frees about 59\.\d.GB of today's 70.GB`,
		"partition.size=70GB&retention.ms=7d&try=retention.ms%3D14d": `\[14d\].*to 14\d.GB`,
		"service=apsaramq&produce=5KiB/s&try=retention.ms%3D7d":      `\[\*\*72h.*\n\[7d\].*up to \D*10.days`,
		"produce=1KiB/s&try=retention.ms%3D1d%26segment.ms%3D1d":     `Settings:  \n\[\*\*Today.*\n\[Try\].*170.MiB`,
	} {
		p := open(t, "v=1&"+fragment)
		figure := get(p, view.CardPanel, func(r *view.Request) {
			r.Item, r.Options = link.PartLog, p.Partition.Options.With(view.CardSite, "https://example.com/")
		})
		assert.Regexp(t, want, figure.Markdown, figure.Problems)
		assert.Len(t, figure.Files, 2)
	}
}
