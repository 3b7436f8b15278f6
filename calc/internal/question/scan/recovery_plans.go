package scan

import (
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file turns the plans for all log directories that lack room into one sequence of steps.

// makeRoom adds the ways to make room. The best way for a log directory is its plan if that frees enough without a loss, and otherwise a
// larger volume. A last resort, which deletes records and which only --free plans, follows the larger volume.
func (o *outage) makeRoom() {
	// Amazon MSK gives no access to the files, so only a larger volume helps there.
	o.enlarge(false, func(p *plan) bool { return !p.isEnough() || o.on == inMSK })
	if o.on == inMSK {
		return
	}
	// A larger volume comes before a plan that deletes records, and is only an alternative to one that frees enough without a loss.
	o.enlarge(false, func(p *plan) bool { return p.lastResort != nil })
	o.enlarge(true, func(p *plan) bool { return p.lacking == 0 })
	// The anytime steps work while the broker runs, so they precede the stop. The lossless ones and the last resort need it to be stopped.
	o.addOfAll(func(p *plan) []Step { return p.anytime })
	// Files change only while their broker is stopped. If its plan does not free enough, the stop is an alternative, like the plan.
	for _, alternative := range []bool{false, true} {
		brokers := slices.DeleteFunc(slices.Clone(o.failed), func(b *snapshot.Broker) bool {
			// The first round keeps the brokers that the best way stops, and the second those that only an alternative stops.
			return o.stops(b) == alternative || !slices.ContainsFunc(o.plans, func(p *plan) bool { return p.at.broker == b && p.stops() })
		})
		if len(brokers) > 0 {
			step := o.stop(brokers)
			step.Alternative = alternative
			o.add(step)
		}
	}
	o.addOfAll(func(p *plan) []Step { return p.lossless })
	o.addOfAll(func(p *plan) []Step {
		// A copy is another way to get a larger volume, so a plan that lacks nothing needs none. The instructions need a shell on a host,
		// and do not fit Kubernetes.
		if p.lacking == 0 || o.on != onHost {
			return nil
		}
		step := newStep(StepCopyLogDir, "Copy the log directory to a larger volume", advice.CopyLogDir(shownPath(p.at.Path)))
		step.Alternative = true
		return []Step{step}
	})
	o.addOfAll(func(p *plan) []Step { return p.lastResort })
}

// stops reports whether the best way to make room stops a broker.
func (o *outage) stops(b *snapshot.Broker) bool {
	return slices.ContainsFunc(o.plans, func(p *plan) bool { return p.at.broker == b && p.stops() && p.isEnough() })
}

// enlarge adds one step that enlarges the volumes of the plans that selects accepts. The step names a single size, so that is the largest
// that any of them needs.
func (o *outage) enlarge(alternative bool, selects func(*plan) bool) {
	var dirs []place
	var goal, missed units.Bytes
	var next string
	for _, p := range o.plans {
		if !selects(p) {
			continue
		}
		dirs = append(dirs, p.at)
		goal = max(goal, p.goal())
		missed = max(missed, o.model.roomAt(p.at, nil).missed)
		switch {
		case o.on == inMSK: // the other ways need access to the files
		case p.lastResort != nil: // the steps that follow delete records
			next = "Do the following only if you cannot."
		// --free was for the log directory of the first plan. This one was not searched for other ways, so the step says how to ask for
		// them.
		case p.size == 0 && o.plans[0].size > 0:
			next = otherWays(p.at)
		}
	}
	if dirs == nil {
		return
	}
	step := o.on.enlarge(placeList(dirs), o.model.units.Size(goal))
	// After its start, a broker copies the records that it has missed, and needs room for them.
	if missed > 0 {
		step.Text = sentences(step.Text, fmt.Sprintf("The size includes about %s that the broker has missed.", o.model.units.Size(missed)))
	} else if len(o.model.Brokers) == 1 && !isRunning(dirs[0].broker) {
		// The files of a single broker do not show the leaders' offsets, so the size lacks that amount.
		step.Text = sentences(step.Text, "With replication, add room for what the broker has missed.")
	}
	step.Text = sentences(step.Text, next)
	step.Alternative = alternative
	o.add(step)
}

// addOfAll adds some steps of each plan. Equal steps appear once. If there are several plans, each title says where it applies.
func (o *outage) addOfAll(stepsOf func(*plan) []Step) {
	var steps []Step
	var dirs [][]place
	for _, p := range o.plans {
		for _, step := range stepsOf(p) {
			step.Alternative = step.Alternative || !p.isEnough()
			i := slices.IndexFunc(steps, func(s Step) bool {
				readsSame := s.Title == step.Title && s.Text == step.Text
				return readsSame && s.Alternative == step.Alternative && slices.Equal(s.Commands, step.Commands)
			})
			if i < 0 {
				i = len(steps)
				steps = append(steps, step)
				dirs = append(dirs, nil)
			}
			dirs[i] = append(dirs[i], p.at)
		}
	}
	for i, step := range steps {
		if len(o.plans) > 1 {
			step.Title = fmt.Sprintf("%s (%s)", step.Title, placeList(dirs[i]))
		}
		o.add(step)
	}
}

// checkPlans adds the checks that follow the plans. Volumes that are enlarged together, or that need the same room, share one.
func (o *outage) checkPlans() {
	var enlarged units.Bytes
	for _, p := range o.plans {
		if !p.isEnough() {
			enlarged = max(enlarged, p.left())
		}
	}
	bySize := map[units.Bytes][]place{}
	for _, p := range o.plans {
		switch {
		case p.gone != nil: // it takes replicas away, so its check depends on whether the user has done that
			o.checkRoomAfter(p)
		case p.isEnough():
			bySize[p.left()] = append(bySize[p.left()], p.at)
		default:
			bySize[enlarged] = append(bySize[enlarged], p.at)
		}
	}
	for _, size := range slices.Sorted(maps.Keys(bySize)) {
		o.add(o.checkRoom(bySize[size], size))
	}
}
