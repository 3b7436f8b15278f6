package advice

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/units"
)

// This file says which throttle ends a move, and how long the move takes.

// mayThrottle reports whether the user can limit some copy, without replacing the throttle of another move.
func (m Moves) mayThrottle() bool {
	return m.Others != Running && (m.Between && !m.BrokerDown || m.Within)
}

// Time returns the rate per broker that the steps name, and how long the moves take at it. The time is "" if the steps state none.
func (m Moves) Time() (rate units.ByteRate, takes string) {
	if rate = units.ByteRate(m.Throttle); rate > 0 {
		return rate, m.duration(m.Load.TakesWith(rate), m.Load.UnknownLeader)
	}
	if m.BrokerDown || !m.mayThrottle() {
		return 0, ""
	}
	rate = m.Load.Suggest(m.FullIn).Rate
	// The time of both kinds of copy is for equal throttles.
	return rate, m.duration(m.Load.Takes(rate), m.Load.UnknownLeader || m.Between && m.Within)
}

// speedNotes explains the throttle of the command, or suggests one.
func (m Moves) speedNotes() []string {
	const unthrottled = "The copy is not throttled, and existing throttles stay."
	switch {
	case m.Throttle > 0:
		return m.protectionNotes()
	case !m.Between && !m.Within:
		return nil
	case m.Between && m.BrokerDown:
		return []string{unthrottled, fmt.Sprintf("Do not add %s: the tool then fails, because a broker is down.", betweenThrottle)}
	case m.BrokerDown, m.Others == Running: // a new throttle would also replace that of the other move
		return []string{unthrottled}
	}
	return []string{unthrottled, m.suggestion(), "That time holds only if the brokers can copy that fast.", m.leastThrottle()}
}

// suggestion names one throttle, with the time of the move.
func (m Moves) suggestion() string {
	s := m.Load.Suggest(m.FullIn)
	_, takes := m.Time()
	rate := fmt.Sprintf("%d bytes per second (%s)", s.Rate, format.Decimal.Rate(s.Rate))
	switch s.Reason {
	case throttle.TooLate:
		return fmt.Sprintf("A disk is about to be full, so add no throttle, and check the network: at %s per broker, the move takes %s.", rate, takes)
	case throttle.ForDisk:
		return fmt.Sprintf("To end before a disk is full, the move needs %s per broker for %s.", rate, takes)
	case throttle.ForWrites:
		return fmt.Sprintf("The writes call for %s per broker, at which the move takes %s.", rate, takes)
	}
	flag := func(name string) string { return fmt.Sprintf("%s %d (%s)", name, s.Rate, format.Decimal.Rate(s.Rate)) }
	if m.Between && m.Within { // a new replica may have to change its log directory too
		return fmt.Sprintf("If you add %s, and a higher %s for copies between log directories, the move takes %s.", flag(betweenThrottle), withinThrottle, takes)
	}
	name := betweenThrottle
	if m.Within {
		name = withinThrottle
	}
	return fmt.Sprintf("If you add %s, the move takes %s.", flag(name), takes)
}

// What the time of a move rests on, if the writes were not measured.
const (
	inferredWrites = "The writes are inferred from the sizes and the retention, so a young topic receives more."
	askForWrites   = "To count them, set each topic's throughput."
)

// leastThrottle says what the writes do to a throttled move. It is "" if there are none.
func (m Moves) leastThrottle() string {
	switch least := m.Load.Least(); {
	case m.Load.InferredWrites:
		return fmt.Sprintf("%s Higher writes lengthen that time, and with a throttle below %d bytes per second, the move may never end.", inferredWrites, least)
	case m.Load.UnknownWrites && least > 0:
		return fmt.Sprintf("Writes that were not measured lengthen that time, and with a throttle below %d bytes per second, the move may never end. %s", least, askForWrites)
	case m.Load.UnknownWrites:
		return fmt.Sprintf("Writes lengthen that time, and with a throttle that is too low for them, the move never ends. %s", askForWrites)
	case least > 0:
		return fmt.Sprintf("With a throttle below %d bytes per second, it may never end.", least)
	}
	return ""
}

// protectionNotes explains the throttle that keeps a receiver from filling up. A higher one is no remedy.
func (m Moves) protectionNotes() []string {
	rate, stated := m.Time()
	limited := m.Load.BetweenBrokers()
	notes := []string{"The throttle is in bytes per second, and replaces any earlier one."}
	takes := throttle.WithMargin(m.Load.TakesWith(rate))
	if m.Load.InferredWrites {
		notes = append(notes, inferredWrites)
	}
	if stated != "" {
		time := "The move takes %s." //text:yes
		if m.Load.InferredWrites {
			time = "The move takes %s, and higher writes lengthen that time." //text:yes
		} else if m.Load.UnknownWrites {
			time = "The move takes %s, and writes lengthen that time." //text:yes
		}
		notes = append(notes, fmt.Sprintf(time, stated))
	}
	switch {
	case rate <= limited.Least():
		notes = append(notes, fmt.Sprintf("The move may never end, because the writes need more than %d bytes per second: "+
			"first slow down the producers, or free space on the nearly full disk and scan again.", limited.Least()))
	case m.FullIn != throttle.NoForecast && takes > m.FullIn:
		notes = append(notes, "A disk can be full before then, so slow down the producers.")
	}
	return append(notes, fmt.Sprintf("Do not add %s, which keeps new replicas in the wrong log directory for longer.", withinThrottle))
}

// duration returns a calculated time with its margin, or "" if the move never ends. Without the writes, no time is an upper bound.
func (m Moves) duration(takes units.Millis, isWorstCase bool) string {
	if takes = throttle.WithMargin(takes); takes == units.Never {
		return ""
	}
	return duration(takes, isWorstCase && !m.Load.UnknownWrites)
}

// duration returns words such as "about 1 hour 21 minutes". One unit alone could be off by half.
func duration(takes units.Millis, isBound bool) string {
	step := 10 * units.Second
	for _, coarser := range [...]struct{ from, step units.Millis }{{10 * units.Minute, units.Minute}, {2 * units.Hour, 10 * units.Minute}, {units.Day, units.Hour}} {
		if takes >= coarser.from {
			step = coarser.step
		}
	}
	time := format.SpellOut(format.Duration(max(intmath.Add(takes, step/2)/step, 1) * step))
	if isBound {
		return fmt.Sprintf("up to about %s", time)
	}
	return fmt.Sprintf("about %s", time)
}
