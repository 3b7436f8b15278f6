package store

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Address returns the fragment that leads back to the Partition tab. The log of a row stays behind.
func (t *PartitionTab) Address() string {
	switch {
	case !t.wasOpened:
		return StartOf(link.PartitionView)
	case t.Topic != nil:
		return view.Fragment(t.Topic.partition)
	}
	return view.Fragment(t.State)
}

// link returns the fragment of the input, and of the cursor if the input refers to that.
func (t *PartitionTab) link() string {
	if t.CursorInLink() {
		return view.Fragment(t.withCursor())
	}
	return view.Fragment(t.State)
}

// withCursor returns the state of the Partition tab with the cursor, if the user has placed that.
func (t *PartitionTab) withCursor() link.State {
	if t.Cursor == view.AutoCursor {
		return t.State
	}
	return t.With(link.At, t.Cursor.Text())
}

// open shows the content of a link.
func (t *PartitionTab) open(state link.State) {
	at := state.Options.Get(link.At)
	state = withChangeAsTry(state).With(link.At, "")
	switch {
	case t.store.Embedded:
	case state.Options.Get(link.View) == link.PartitionView: // without input, it stands for Kafka's defaults
		state = withBaselineAsToday(state)
	default:
		state = orStart(state)
	}
	if !t.wasOpened || view.Fragment(state) != t.Address() {
		t.store.remember("")
		if t.sample, t.aside = nil, nil; !t.store.Embedded {
			t.sample = observationsOfExample(state)
		}
	}
	t.store.show(partitionTab)
	t.wasOpened = true
	t.replace(state)
	t.openCursor(at)
}
