package card

import (
	"errors"
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

func (b *builder) sizing() error {
	if b.options.Get(link.Service) == "" {
		b.options = b.options.Without(link.InstanceKeys...).With("volumes", b.options.Get("volumes")) // any broker can have several
	}
	b.options = b.options.Without(link.ServiceTopics)
	b.shownOptions = b.options.Without(link.PasteKeys...).Without(link.SolveFor, link.MoreTopics, "spread")
	for _, p := range b.restoring {
		b.shownOptions = b.shownOptions.Without(p.Key)
	}
	example := false
	if b.files == nil {
		if _, err := b.scenario(); err != nil {
			return err
		}
		b.describeTopics()
		_, example = answer.SizeOfLink(b.settings, b.options)
	}
	a, err := b.ask(b.load(), answer.Size{For: sizing.Target(b.options.Get(link.SolveFor)), Leading: true})
	// The topic's settings are valid, so its only problem can be that the example never stops growing.
	invalid, _ := errors.AsType[*answer.Invalid](err)
	if example && b.given == nil && (invalid == nil || !slices.ContainsFunc(invalid.Problems, func(p answer.Problem) bool { return p.Topic == "" })) {
		return b.sizePerThroughput()
	}
	if err != nil {
		return err
	}
	r := a.Detail.(*sizing.Result)
	// The page keeps all three values, but the one that is solved for is not an input.
	b.unused = map[sizing.Target]string{sizing.Disk: "disk", sizing.Brokers: "brokers", sizing.Retention: "retention.ms", "retention.bytes": "retention.bytes"}[r.SolvedFor]
	if r.SolvedFor == sizing.Retention && !link.Input(b.settings).HasThroughput() { // it explains the measured size
		b.unused = ""
	}
	b.top(a)
	b.warnings, b.assumed = r.Warnings, append(b.assumed, r.Assumed...)
	if r.Brokers == nil { // the disks would be those at which the search has ended
		return nil
	}
	if b.drawPlan(a); b.disks == nil && b.Drawing == nil && r.Fits && b.options.Get(link.Service) != "" {
		b.drawSolvedInstance(r)
	}
	return nil
}

// drawSolvedInstance draws a service without disks per broker, with the storage or the retention that was solved for.
func (b *builder) drawSolvedInstance(r *sizing.Result) {
	var solved []core.Pair
	if r.SolvedFor == sizing.Disk && r.StorageBytes != nil {
		solved = append(solved, core.Pair{Key: r.StorageKey, Value: r.StorageBytes.ShortText()})
	}
	for _, needed := range r.Fixes { // the solution is for these settings
		solved = append(solved, core.Pair{Key: needed.Key, Value: needed.Value})
	}
	for _, t := range r.Topics {
		prefix := "" // the only topic may have no name
		if len(r.Topics) > 1 {
			prefix = t.Name + ":"
		}
		for _, key := range slices.Sorted(maps.Keys(t.Config)) {
			solved = append(solved, core.Pair{Key: prefix + key, Value: strconv.FormatInt(t.Config[key], 10)})
		}
	}
	if solved == nil {
		return
	}
	checked, err := answer.Ask(b.ctx, b.load().With(nil, solved...), answer.Service{ID: b.options.Get(link.Service), Lenient: true})
	if err == nil && !b.drawReservation(checked) && checked.Instance.Disk != nil {
		b.showInstance(checked.Instance.Disk)
	}
}
