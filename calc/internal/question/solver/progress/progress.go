// Package progress reports how far the solver is, and lets its caller stop it.
package progress

// Meter is the progress of one question. The number of simulations is not known in advance, so each one covers a third of what remains.
type Meter struct {
	report       func(percent int) bool
	percent, end int
	stopped      bool
}

// New returns a meter that calls report, which may be nil. If that returns false, the work stops.
func New(report func(percent int) bool) *Meter { return &Meter{report: report} }

// Alive reports whether the work should continue.
func (m *Meter) Alive() bool {
	m.stopped = m.stopped || (m.report != nil && !m.report(m.percent))
	return !m.stopped
}

// Stopped reports whether the caller has stopped the work, without asking it again.
func (m *Meter) Stopped() bool { return m.stopped }

// Stage returns the callback for the next simulation.
func (m *Meter) Stage() func(done, all int) bool {
	start := m.end
	m.end += (100 - start) / 3
	return func(done, all int) bool {
		m.percent = start + (m.end-start)*done/max(all, 1)
		return m.Alive()
	}
}
