package answer

import "github.com/partsize/partsize/calc/internal/load/scenario"

// This file has what differs for the data of disk.used, which is no topic.

// asToday is [scenario.Scenario.AsToday].
func (s *Scenario) asToday() *Scenario { return &Scenario{s.in.AsToday(), s.link, s.progress} }

// selectsDiskUsage reports whether a question about one topic would be about that data.
func (s *Scenario) selectsDiskUsage() bool { return s.in.DiskUsed() != "" && s.in.Selected == "" }

// besideDiskUsage returns a change with a baseline as that of the one existing topic which it names beside that data, if there is one.
func (c Change) besideDiskUsage() Change {
	c.Before = c.Before.asToday()
	c.After = c.After.asToday()
	name := changedTopic(c.Before.in.Settings, c.After.in.Settings)
	if c.Before.selectsDiskUsage() && c.Before.in.HasTopic(name) && !c.After.in.ChangesUndescribed() && c.After.in.AddedTopics() == nil {
		selects := func(in *scenario.Input) { in.Selected, in.SharesSettings = name, true }
		c.Before = c.Before.edited(selects)
		c.After = c.After.edited(selects)
	}
	return c
}

// judgesWholeDisks reports whether the new side of a comparison has a figure that only the simulation of a cluster uses.
func (s *Scenario) judgesWholeDisks() bool {
	isLimited := s.in.Selected != "" && s.in.ChangesAllTopics() // a cluster would apply that change to the other topics too
	return s.selectsDiskUsage() || s.in.Goals.Growth > 0 && !isLimited
}

// withVerdictOnUsage gives a [Partition] answer the screen of [Cluster], unless that data has partitions to show.
func (a *Answer) withVerdictOnUsage(j *job) (*Answer, error) {
	if j.in.Given("partitions") != nil {
		return a, nil
	}
	all, err := Ask(j.ctx, j.Scenario, Cluster{})
	if err != nil {
		return nil, err
	}
	return a.withVerdictOf(all), nil
}
