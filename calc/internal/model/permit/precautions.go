package permit

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/units"
)

// Kafka creates a new replica in the broker's open log directory with the fewest partitions, and only then moves it to the one
// that the reassignment names. A log directory that no move names can thus fill up.
//
// Kafka: LogManager.nextLogDirs, and ReassignPartitionsCommand.executeMoves.

// Precautions is what the steps of a reassignment depend on.
type Precautions struct {
	Between, Within bool // data is copied between brokers, and between the log directories of a broker
	Detours         bool // a new replica can start in another log directory than its own
	Awaits          bool // Kafka's tool must wait for a new replica to exist, to choose its log directory
	BrokerDown      bool // Kafka's tool then fails to set a throttle between brokers

	Exposed  []Exposure
	Cordons  []Cordon
	Throttle units.Bytes // per second; not 0 if an exposed log directory is not cordoned
	Retiring []int32     // brokers in the new replica lists whose log directories are all cordoned
}

// Exposure is a log directory that the new replicas of another one could fill.
type Exposure struct {
	Place
	Room    units.Bytes
	Cordons bool // the steps cordon it; otherwise they throttle the move
}

// Cordon is the cordoned log directories of a broker.
type Cordon struct {
	Broker         int32
	Before, During []string
}

const (
	megabyte = 1_000_000
	// A throttle leaves the broker detourSeconds to move a replica on, and is slower than a copy between its disks.
	detourSeconds = 10
	maxThrottle   = 50 * megabyte
)

// throttle returns the bytes per second that keep the log directory from filling up. It is 0 if one fetch could fill it.
func (e Exposure) throttle() units.Bytes {
	return min(e.Room/detourSeconds/megabyte*megabyte, maxThrottle)
}

// exposures returns the open log directories of a broker that are above the limit, and that lack room for what it receives.
// They keep the same reserve as a log directory that a move names.
func (l *Ledger) exposures(b *Broker) (all []Exposure) {
	var arriving units.Bytes
	for _, d := range b.Dirs {
		arriving += d.arriving
	}
	for _, d := range b.Dirs {
		room := max(d.Size-d.Used-d.Incoming, 0)
		if !d.Cordoned && l.isAboveLimit(d) && max(room-d.reserve(), 0) < arriving-d.arriving {
			all = append(all, Exposure{Place{b.ID, d.Path}, room, l.mayCordon(d)})
		}
	}
	return all
}

// mayCordon reports whether the steps can cordon a log directory. Kafka refuses a move to one that is cordoned, and older
// versions accept the setting without any effect.
func (l *Ledger) mayCordon(d Dir) bool {
	breaksList := func(r rune) bool { return strings.ContainsRune("[],=", r) || unicode.IsControl(r) } // of kafka-configs.sh
	return l.Version >= units.V4_3 && d.named == 0 && !strings.ContainsFunc(d.Path, breaksList)
}

func (l *Ledger) hasBrokerDown() bool {
	return slices.ContainsFunc(l.Brokers, func(b Broker) bool { return b.State == Down || b.State == Silent })
}

// Exposing returns the brokers on which a further move would expose a log directory that no cordon or throttle can protect.
func (l *Ledger) Exposing(m Move) (brokers []int32) {
	l.book(m, 1)
	defer l.book(m, -1)
	isUnprotected := func(e Exposure) bool { return !e.Cordons && (e.throttle() == 0 || l.hasBrokerDown()) }
	for _, r := range m.Copies() {
		if b := l.brokers[r.Broker]; b != nil && slices.ContainsFunc(l.exposures(b), isUnprotected) {
			brokers = append(brokers, b.ID)
		}
	}
	return brokers
}

// Precautions returns those of the moves that were added.
func (l *Ledger) Precautions() Precautions {
	p, listed := Precautions{BrokerDown: l.hasBrokerDown()}, map[int32]bool{}
	for _, m := range l.moves {
		for _, r := range m.Copies() {
			p.Within = p.Within || r.Bytes > 0 && isOn(r.Broker, m.From)
			p.Between = p.Between || r.Bytes > 0 && !isOn(r.Broker, m.From)
			if b := l.brokers[r.Broker]; b != nil && len(b.Dirs) > 1 && m.From != nil && !isOn(r.Broker, m.From) {
				p.Awaits = true
			}
		}
		for _, r := range m.To {
			listed[r.Broker] = true
		}
	}
	for i := range l.Brokers {
		b := &l.Brokers[i]
		cordon := p.protect(b, l.exposures(b))
		if listed[b.ID] && len(b.Dirs) > 0 && len(cordon.Before) == len(b.Dirs) {
			p.Retiring = append(p.Retiring, b.ID)
		}
		receives := slices.ContainsFunc(b.Dirs, func(d Dir) bool { return d.arriving > 0 })
		p.Detours = p.Detours || receives && len(b.Dirs)-len(cordon.During) > 1
	}
	return p
}

// protect adds the remedies for a broker's exposed log directories, and returns its cordons.
func (p *Precautions) protect(b *Broker, exposed []Exposure) Cordon {
	c := Cordon{Broker: b.ID}
	for _, d := range b.Dirs {
		if d.Cordoned {
			c.Before = append(c.Before, d.Path)
		}
	}
	c.During = slices.Clone(c.Before)
	for _, e := range exposed {
		if e.Cordons {
			c.During = append(c.During, e.Path)
		} else {
			p.Throttle = min(cmp.Or(p.Throttle, maxThrottle), max(e.throttle(), megabyte))
		}
	}
	if len(c.During) > len(c.Before) {
		p.Cordons = append(p.Cordons, c)
	}
	p.Exposed = append(p.Exposed, exposed...)
	return c
}
