package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/markup/advice"
)

// StepKind says what an action of the recovery does. The values are permanent.
//
// Each kind has a drill on real brokers in cmd/partsize. TestEveryKindOfStepHasADrill reads the constants from this file.
type StepKind string

// The kinds of steps, in the order of the recovery. Only [StepDeleteSegments] loses records.
const (
	StepStopRestarts   StepKind = "stop-restarts"
	StepSaveStrays     StepKind = "save-strays"
	StepListFiles      StepKind = "list-files"
	StepRepair         StepKind = "repair"
	StepEnlarge        StepKind = "enlarge-volume"
	StepMoveOtherFiles StepKind = "move-other-files"
	StepStop           StepKind = "stop-broker"
	StepRemoveDeleted  StepKind = "remove-deleted-files"
	StepMoveReplicas   StepKind = "move-replicas"
	StepReassign       StepKind = "reassign-replicas"
	StepDropFollowers  StepKind = "drop-followers"
	StepRemoveReplicas StepKind = "remove-replicas"
	StepCopyLogDir     StepKind = "copy-log-directory"
	StepDeleteSegments StepKind = "delete-segments"
	StepCheckRoom      StepKind = "check-room"
	StepStart          StepKind = "start-broker"
	StepRestart        StepKind = "restart-broker"
	StepRemoveCause    StepKind = "remove-cause"
)

// The stages of a recovery.
const (
	stageStop = iota + 1
	stageMakeRoom
	stageCheck
	stageStart
)

func (k StepKind) stage() int {
	switch k {
	case StepStopRestarts, StepSaveStrays:
		return stageStop
	case StepCheckRoom:
		return stageCheck
	case StepStart, StepRestart, StepRemoveCause:
		return stageStart
	}
	return stageMakeRoom
}

// Stage is one of the four recovery steps, as it is shown.
type Stage struct {
	Step
	Then   []Step // further actions, in order
	Others []Step // other ways to make room
}

// Stages groups the actions of the recovery into its numbered steps, in the order in which they are carried out. So the commands that
// undo an action are an action of their own, which has no kind and comes last.
func (f *Failure) Stages() []Stage {
	steps := slices.Clone(f.Steps)
	for _, s := range f.Steps {
		if len(s.Undo) > 0 {
			steps = append(steps, Step{
				Stage: stageStart, Title: advice.RestoreFollowersTitle,
				Commands: s.Undo, Undo: []string{}, Move: advice.MoveSteps{Steps: s.Move.Back},
			})
		}
	}
	return stagesOf(steps)
}

// stagesOf groups some actions, without the commands that undo them.
func stagesOf(steps []Step) (all []Stage) {
	for stage := stageStop; stage <= stageStart; stage++ {
		var best, others []Step
		for _, s := range steps {
			s.Undo, s.Move.Back = []string{}, nil
			if s.Stage == stage && s.Alternative {
				others = append(others, s)
			} else if s.Stage == stage {
				best = append(best, s)
			}
		}
		// Several actions that make room get a common title. In the other stages, the first action is the title.
		if stage == stageMakeRoom && len(best) > 1 {
			all = append(all, Stage{Step{Title: "Make room", Stage: stage}, best, others})
		} else if best != nil {
			all = append(all, Stage{best[0], best[1:], others})
		}
	}
	return all
}

func newStep(kind StepKind, title, text string, commands ...string) Step {
	return Step{
		Kind: kind, Stage: kind.stage(), Title: title, Text: text,
		Commands: append([]string{}, commands...), Undo: []string{},
		Deletes: kind == StepDeleteSegments,
	}
}
