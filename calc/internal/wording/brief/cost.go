package brief

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
)

// Monthly returns words such as "3,638.00 per month", and says what that leaves out.
func (c Cost) Monthly() string {
	if c.WithoutRemote {
		return fmt.Sprintf("%s per month without remote storage", format.Money(c.Cents))
	}
	return fmt.Sprintf("%s per month", format.Money(c.Cents))
}

// InTotal is [Cost.Monthly] beside a figure for one broker.
func (c Cost) InTotal() string {
	if c.WithoutRemote {
		return fmt.Sprintf("%s per month for all disks, without remote storage", format.Money(c.Cents))
	}
	return fmt.Sprintf("%s per month in total", format.Money(c.Cents))
}
