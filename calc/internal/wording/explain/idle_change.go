package explain

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// IdleChange is the keys of a change that the simulation does not use.
type IdleChange []string

// Phrase returns words such as "the simulation of this topic does not use compression.type, so no figure changes".
func (c IdleChange) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the simulation of this topic does not use %s, so no figure changes", textfmt.And(textfmt.First(c, 2)))
}
