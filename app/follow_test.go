package app

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/provider"
)

// Details follow a change one after the other, and the reader goes on meanwhile. Wherever between them the next thing is done, the
// page ends as one on which nothing waits.
func TestNoDetailStaysBehind(t *testing.T) {
	const service = "service=ibm-event-streams&retention.bytes=50GiB&segment.bytes=1GiB"
	for name, c := range map[string]struct {
		link string
		next func(s *state)
	}{
		"an option":     {"view=service&" + service, func(s *state) { s.put("storage", "2TB") }},
		"a service":     {"view=service&" + service, func(s *state) { s.pick(provider.Services()[0].ID, "") }},
		"its finding":   {service, func(s *state) { s.put("storage", "2TB") }},
		"a record":      {"", func(s *state) { s.put(recordKey, "2d ago") }},
		"a what-if":     {"", func(s *state) { s.put(changeKey, "retention.ms=1d") }},
		"the moment":    {"", func(s *state) { s.moveTo(s.at - calc.Minute) }},
		"the window":    {"", func(s *state) { s.zoom(0.25) }},
		"a new setting": {"", func(s *state) { s.set("retention.ms", "1d") }},
	} {
		page := func(patient bool, after int) string {
			s := newState()
			s.follow("#v=1&horizon=10d&" + c.link)
			draw := func() string { return rendered(t, func(r *Root) { r.state = s }) }
			draw()
			s.patient = patient
			s.set("partitions", "36")
			for range after {
				s.detail()
				draw()
			}
			c.next(s)
			for s.detail() {
			}
			return wordsOnly(draw())
		}
		want := page(false, 0)
		for after := range followers {
			assert.True(t, want == page(true, after), "%s, after %d details", name, after)
		}
	}
}

// wordsOnly is a page without its tags, whose attributes come in any order.
func wordsOnly(page string) string { return anyTag.ReplaceAllString(page, " ") }

var anyTag = regexp.MustCompile(`<[^>]*>`)

// The film moves the moment with every frame: the details of a change come all the same.
func TestDetailsFollowWhileTheFilmPlays(t *testing.T) {
	s := newState()
	s.patient = true
	s.set("retention.ms", "1d")
	for range followers {
		s.detail()
		s.moveTo(s.at + 1)
	}
	assert.False(t, s.hasty)
}
