package scenario

// FromTodaysUsage returns today's side of a comparison for its own question, and so undoes a part of [Scenario.AsToday]. Beside [UsedKey] and
// a growth, its named topics then start with today's data and not empty, so that its disks have the date of any other question.
func (s *Scenario) FromTodaysUsage() *Scenario {
	if s.Input.IsCompared() || s.Goals.Growth == 0 || s.Input.used.Account.Sized == nil || len(s.Input.used.Account.Sized.Topics) == 0 {
		return s
	}
	return s.Edited(func(in *Input) { in.used.StartsSteady = true })
}
