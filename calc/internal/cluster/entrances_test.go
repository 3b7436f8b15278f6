package cluster

// These functions are the short way into the package for its tests.

// Load merges an input into one description, and validates it. The warnings name everything that affects storage and is
// not used. The error joins one [*Problem] per mistake; if there is one, it includes those that [Run] would find.
func Load(in Input) (d *Description, warnings []string, err error) {
	m := Merge(in, Options{})
	warnings, err = m.Review()
	return m.Description, warnings, err
}

// Run simulates a cluster. progress may be nil; if it returns false, Run stops with [ErrStopped].
// Any other error joins one [*Problem] per mistake in the description.
func Run(d *Description, progress func(done, all int) bool) (*Result, error) {
	r, result, err := runUntilPlaced(d, progress)
	if err != nil {
		return result, err
	}
	return r.finish(result, d, progress)
}

// Draw repeats Kafka's placement with n seeds, starting at the description's.
func (r *Result) Draw(n int, progress func(done, all int) bool) error {
	_, err := r.draw(r.firstSeeds(n), nil, progress)
	return err
}
