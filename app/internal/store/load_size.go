package store

import "github.com/partsize/partsize/app/internal/view"

// usualLoadTime is how long a new topic is loaded for, until the user enters another time.
const usualLoadTime = "1h"

// setLoadSize enters the size that a new topic is loaded with. Only a duration makes that a load, so it comes and goes with the size.
func (c *columns) setLoadSize(row int, text string) {
	switch lasts := c.Entry(row, view.DurationKey).Try; {
	case text != "" && lasts == "":
		c.write(row, view.DurationKey, usualLoadTime, false)
	case text == "" && lasts == usualLoadTime:
		c.write(row, view.DurationKey, "", false)
	}
	c.write(row, TopicSize, text, false)
}
