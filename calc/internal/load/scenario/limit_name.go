package scenario

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
)

// This file says how a name such as disk.usage was read. It sets the limit, so the disks count as empty to somebody who means today's level.

// limitReading returns that clause for a name with the limit that it has set.
func limitReading(p core.Pair) string {
	return fmt.Sprintf("%s sets the usage limit to %s; today's level is %s", core.Printable(p.Key), core.Printable(p.Value), UsedKey)
}

// LimitReading returns the clause for the name that has set the usage limit, or "" if that name has one meaning.
func (s *Scenario) LimitReading() string {
	written := []core.Pair{s.Input.words.limit}
	if s.Input.link != nil {
		for _, t := range s.Input.link.topics {
			written = append(written, writtenNames(t)...)
		}
	}
	for _, p := range written {
		if p.Key == "" || p.Value != valueOf(s.Input.Settings, link.MaxUsage) { // it has been replaced since
			continue
		}
		if r, _ := notation.Read(p.Key, p.Value); p == s.Input.words.limit || notation.MayMeanToday(p.Key, r.Key) {
			return limitReading(p)
		}
	}
	return ""
}
