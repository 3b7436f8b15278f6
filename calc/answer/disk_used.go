package answer

// This file has what differs for the data of disk.used, which is no topic.

// asToday is [scenario.Scenario.AsToday].
func (s *Scenario) asToday() *Scenario { return &Scenario{s.in.AsToday(), s.link, s.progress} }

// selectsDiskUsage reports whether a question about one topic would be about that data.
func (s *Scenario) selectsDiskUsage() bool { return s.in.DiskUsed() != "" && s.in.Selected == "" }
