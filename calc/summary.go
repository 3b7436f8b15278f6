package calc

import "errors"

// Summary is what a scenario's simulation came to, without any state of the log: plain data of some 100 kB, however many segments
// there were. A browser's worker sends it to the page.
type Summary struct {
	books   books
	failure string
	disk    *DiskUse
}

// Summary is the answer in short.
func (a *Answer) Summary() Summary {
	m := Summary{books: a.Timeline.books, disk: a.Disk}
	if err := a.Timeline.err; err != nil {
		m.failure = err.Error()
	}
	return m
}

// Answer is the answer again, given the scenario that was played. Any moment of it is played from the start.
func (m Summary) Answer(s Scenario) Answer {
	t := &Timeline{plan: s.Plan(), checkpoints: []*Simulation{NewSimulation(s.Plan())}, spacing: Never, books: m.books}
	if m.failure != "" {
		t.err = errors.New(m.failure)
	}
	return answerOf(s, t, m.disk)
}
