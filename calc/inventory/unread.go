package inventory

import (
	"bytes"
	"cmp"

	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// FormatUnread is the format of a [Notice.Source].
const FormatUnread kafkaconf.Format = "unread file" //text:no

// Source returns a file that has only a notice about content which was not read. It stands in for that content in a plan.
func (n Notice) Source() Source {
	warning := kafkaconf.Notice{Text: n.Text, Effect: n.Effect, Kind: n.Kind, Subject: n.Subject}
	d := &Document{Format: FormatUnread, Supporting: true, Warnings: []kafkaconf.Notice{warning}}
	return Source{Name: cmp.Or(n.File, n.Subject), Data: content{Document: d}.extract()}
}

func isUnread(data []byte) bool {
	return bytes.HasPrefix(data, []byte(string(extract.Settings)+`{"format":"`+string(FormatUnread)+`"`)) //text:no
}
