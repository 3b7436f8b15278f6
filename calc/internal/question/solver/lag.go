package solver

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// Outrun returns when the fullest disk fills up below its maximum size, because autoscaling falls behind. It is nil otherwise.
func (c DiskCase) Outrun() *usage.Outrun {
	if c.scaled == nil || c.scaled.Holds() {
		return nil
	}
	lag := c.scaled.Early()
	return &usage.Outrun{At: lag.At, Size: lag.Size, Text: textfmt.Capital(c.Note)}
}
