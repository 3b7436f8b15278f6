package advice

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/units"
)

// This file has the steps of every reassignment, for the exports and for the scan.

// Moves is what the steps of a reassignment depend on.
type Moves struct {
	permit.Precautions
	Load     throttle.Load
	FullIn   units.Millis // of the first disk while the moves run, or [throttle.NoForecast]
	Others   Reassignments
	Version  units.Version // of the brokers, if they are to refuse a file that changes a replication factor
	Reorders bool          // a preferred leader changes
	Minimums []Minimum
	// Requested has the min.insync.replicas that some topics get once their new replicas exist.
	Requested map[string]int
	// StartWarning opens the step that starts the moves, or is "".
	StartWarning string
}

// Reassignments is what is known about reassignments in progress.
type Reassignments int

// The states.
const (
	NotRead Reassignments = iota
	NoneRunning
	Running
)

// mustWait reports whether the moves need a throttle that would replace that of a running reassignment.
func (m Moves) mustWait() bool { return m.Others == Running && m.Throttle > 0 }

// Warnings returns the reasons for the precautions among the steps.
func (m Moves) Warnings(units format.Units) (all []string) {
	const most = 6
	dirs := map[bool][]string{}
	for _, e := range m.Exposed {
		dirs[e.Cordons] = append(dirs[e.Cordons], fmt.Sprintf("%s on broker %d (%s free)", core.Printable(e.Path), e.Broker, units.Size(e.Room)))
	}
	add := func(names []string, remedy string) {
		if names != nil {
			all = append(all, textfmt.Sentences(fmt.Sprintf("Kafka can create a new replica in any log directory of its broker, and move it afterwards. "+
				"That could fill %s.", textfmt.And(textfmt.First(names, most))), remedy))
		}
	}
	add(dirs[true], "The steps prevent this with a cordon.")
	add(dirs[false], "No cordon is possible, so the steps throttle the move. The usage there still rises by an unknown amount, so watch it.")
	for _, id := range m.Retiring {
		all = append(all, fmt.Sprintf("All log directories of broker %d are cordoned, so it receives nothing. "+
			"If Kafka refuses a replica list that keeps this broker, first move its replicas off it.", id))
	}
	return append(all, MinimumWarnings(m.Minimums)...)
}

// Steps returns the steps that run [MovesFile], and wait for its end.
func (m Moves) Steps() (steps []Step) {
	exported := func(program string, args ...string) string { return Command(program+exportedServer, args...) }
	for _, s := range (reassignment{m, MovesFile, exported}).steps() {
		if s.starts {
			s.text = textfmt.Sentences(m.StartWarning, s.text)
		}
		if s.starts && !m.BrokerDown {
			s.note = textfmt.Sentences(m.wayBack(), s.note)
		}
		steps = append(steps, s.numbered())
	}
	return steps
}

func (m Moves) wayBack() string {
	const keep = "Keep the output, which has the assignment to go back to."
	if !m.Within {
		return keep
	}
	return textfmt.Sentences(keep, "Before Kafka 4.2, it omits the log directories, so first note them with kafka-log-dirs.sh --describe.")
}

// reassignment is the moves in a file, with the way to call Kafka's tools.
type reassignment struct {
	Moves
	file string
	tool func(program string, args ...string) string
}

// moveStep is a step of a reassignment. Its text names its command, because the JSON of a scan has the texts apart from the commands.
type moveStep struct {
	text, note string
	commands   []string
	starts     bool
	// ifOmitted replaces an optional step in a plain list of commands, which a program runs without a condition.
	ifOmitted string
}

func (s moveStep) numbered() Step {
	return Step{Text: s.text, Code: strings.Join(s.commands, "\n"), Note: s.note}
}

//text:no
const (
	betweenThrottle = "--throttle"
	withinThrottle  = "--replica-alter-log-dirs-throttle"
	keepsFactor     = "--disallow-replication-factor-change"
	additional      = "--additional"
	// By default, the tool gives up after 10 s, although the move has started. Kafka: ReassignPartitionsCommand.executeMoves.
	longTimeout = "--timeout 300000"
)

func (r reassignment) steps() (steps []moveStep) {
	if r.mustWait() {
		steps = append(steps, moveStep{
			text:     "Wait until the running reassignment has ended, and the --list command shows none.",
			note:     "A nearly full disk needs the throttle of this move, which would replace that of the other. Check the free space again before you continue.",
			commands: []string{r.tool("kafka-reassign-partitions.sh", "--list")}, //text:no
		})
	}
	if r.Cordons != nil {
		steps = append(steps, moveStep{
			text:     "First cordon the log directories that could fill up.",
			note:     "Cordons need metadata.version 4.3 or later. If Kafka refuses one, stop, and do not start the move.",
			commands: r.setCordons(func(c permit.Cordon) []string { return c.During }),
		})
	}
	lower, raise := r.minimumSteps()
	steps = append(steps, lower...)
	steps = append(steps, r.start(), moveStep{
		text:     `Repeat the --verify command until no line says "still in progress".`,
		note:     `Every line must then say "complete" or "completed". The exit code does not tell you.`,
		commands: []string{r.reassign("--verify", "--preserve-throttles")}, //text:no
	})
	steps = append(steps, raise...)
	if r.Cordons != nil {
		steps = append(steps, moveStep{
			text:     "Once nothing is in progress, restore the earlier cordon settings.",
			commands: r.setCordons(func(c permit.Cordon) []string { return c.Before }),
		})
	}
	if r.Reorders { // an election of all partitions fails while one of them is offline
		steps = append(steps, moveStep{
			text:     "Elect the preferred leaders of the moved partitions.",
			commands: []string{r.tool("kafka-leader-election.sh", "--election-type", "preferred", "--path-to-json-file", r.file)}, //text:no
		})
	}
	if r.Throttle > 0 || r.mayThrottle() {
		last := moveStep{
			text:     "Finally, remove the throttle with the last command.",
			note:     "It removes the throttles of all brokers, also earlier ones, but only when no reassignment is running.",
			commands: []string{r.reassign("--verify")}, //text:no
		}
		if r.Throttle == 0 {
			last.text = "If you added a throttle, remove it."
			last.ifOmitted = "If you add a throttle, omit --preserve-throttles, so that --verify removes all throttles at the end."
		}
		steps = append(steps, last)
	}
	return steps
}

//text:no
func (r reassignment) reassign(flags ...string) string {
	return r.tool("kafka-reassign-partitions.sh", append(flags, "--reassignment-json-file", r.file)...)
}

// setCordons returns the commands that set the whole list of each broker.
//
//text:no
func (r reassignment) setCordons(paths func(permit.Cordon) []string) (commands []string) {
	for _, c := range r.Cordons {
		alter := r.tool("kafka-configs.sh", "--alter", "--entity-type", "brokers", "--entity-name", strconv.Itoa(int(c.Broker)))
		list := strings.Join(paths(c), ",")
		commands = append(commands, alter+" "+configFlags([]Setting{{Key: "cordoned.log.dirs", After: list, Remove: list == ""}})[0])
	}
	return commands
}

func (r reassignment) start() moveStep {
	command, notes := r.reassign("--execute"), r.speedNotes() //text:no
	if r.Throttle > 0 {
		command += " " + betweenThrottle + " " + strconv.FormatInt(int64(r.Throttle), 10)
	}
	switch {
	case r.Others == NotRead, r.mustWait():
		notes = append(notes, "Kafka refuses the move while another reassignment is running.")
	case r.Others == Running:
		command += " " + additional
		notes = append(notes, "Another reassignment is running. This move is added to it, and shares its bandwidth.")
	}
	if r.Awaits {
		command += " " + longTimeout
		notes = append(notes, fmt.Sprintf("If the command times out, the move has started, but not to all of its log directories. "+
			"Run it again with %s.", additional))
	}
	if r.Version >= units.V4_1 { // KIP-860
		command += " " + keepsFactor
		notes = append(notes, fmt.Sprintf("Before Kafka 4.1, omit %s.", keepsFactor))
	}
	return moveStep{text: "Start the move.", note: textfmt.Sentences(notes...), commands: []string{command}, starts: true}
}
