package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/partsize/partsize/calc/internal/parse/shell"
)

// This file decides which outputs of a paste are from one host. Those with one label are, as long as they show different
// things. One that shows something again needs evidence, and then starts a new run, which replaces the earlier one.

// host is the outputs of df, du and ls from one broker.
type host struct {
	label  string
	id     *int32
	runs   [][]*piece
	shown  map[string]sighting // by subject
	isTwin bool                // nothing but a repeated subject separates it from an earlier host
	// isDoubtful reports that its last run began without evidence, because its figures had not changed.
	isDoubtful bool
	closed     bool // its ID has followed its outputs
}

// sighting is the last output of a host that has shown a subject.
type sighting struct {
	*piece
	run int
}

// hostFinder groups the outputs of one file.
type hostFinder struct {
	hosts   []*host
	latest  map[string]*host // by label
	byPlace map[shell.Place]*host
	isOne   bool // the name of the file says that all are from one broker
}

// hostsOf groups the outputs of a file. named reports that its name has a broker's ID.
func hostsOf(pieces []*piece, named bool) []*host {
	bindIDs(pieces)
	f := hostFinder{latest: map[string]*host{}, byPlace: map[shell.Place]*host{}}
	f.isOne = named && !slices.ContainsFunc(pieces, func(p *piece) bool { return p.Label != pieces[0].Label || p.Looped })
	first, last := map[string]*piece{}, map[string]*piece{} // by label
	for _, p := range pieces {
		first[p.Label] = cmp.Or(first[p.Label], p)
		last[p.Label] = p
	}
	for i, p := range pieces {
		trails := first[p.Label].id == nil && last[p.Label].id != nil // each line such as node.id=1 is below the outputs of its broker
		h := f.byPlace[p.Place]
		if h == nil || h.label != p.Label {
			h = f.latest[p.Label]
		}
		if h == nil || !f.accepts(h, p, pieces[i+1:], trails) {
			h = f.begin(h, p)
		}
		runs := len(h.runs)
		f.latest[p.Label] = h
		f.byPlace[p.Place] = h
		h.add(p)
		if len(h.runs) > runs {
			// Only a host's name with a prompt of its own is evidence, as in a second "k@a:~$ df". A bare "$ df" is none.
			h.isDoubtful = !f.isOne && (p.Label == "" || p.Prompt == h.runs[runs-1][0].Prompt)
		}
		h.closed = trails && p.id != nil
	}
	return f.hosts
}

// begin adds a host for an output that cannot be from an earlier one, which may be nil. A doubtful run was then the new host's.
func (f *hostFinder) begin(earlier *host, p *piece) *host {
	h := &host{label: p.Label, runs: [][]*piece{nil}, shown: map[string]sighting{}}
	f.hosts = append(f.hosts, h)
	if earlier == nil || p.id != nil {
		return h
	}
	last := earlier.runs[len(earlier.runs)-1]
	h.isTwin = !p.Looped && last[0].Place == p.Place
	// In df, du, df, du with equal figures of df and different ones of du, the second df belongs to the second du.
	if earlier.isDoubtful && !slices.ContainsFunc(last, func(other *piece) bool { return other.Kind == p.Kind || other.id != nil }) {
		earlier.runs = earlier.runs[:len(earlier.runs)-1]
		earlier.isDoubtful = false
		for _, moved := range last {
			h.add(moved)
		}
	}
	return h
}

// bindIDs gives an ID that was typed between outputs the host of the one below it, unless the IDs follow their outputs.
func bindIDs(pieces []*piece) {
	n := len(pieces)
	if n == 0 || (pieces[0].id == nil && pieces[n-1].id != nil) {
		return
	}
	for i := len(pieces) - 2; i >= 0; i-- {
		p, below := pieces[i], pieces[i+1]
		// A typed "node.id=2" has no command, or has that of the output above it. One that grep has printed has its own.
		isTyped := p.Prompt == 0 || (i > 0 && pieces[i-1].Prompt == p.Prompt)
		if p.Kind == shell.ID && below.id == nil && isTyped {
			p.Label, p.Place = below.Label, below.Place
		}
	}
}

// accepts reports whether an output can be from a host with its label. trails reports that IDs follow their outputs.
func (f *hostFinder) accepts(h *host, p *piece, later []*piece, trails bool) bool {
	switch {
	case p.id != nil && h.id != nil:
		return *p.id == *h.id && !f.contradicts(h, p, later)
	case h.closed:
		return false
	case p.id != nil:
		return trails || !f.contradicts(h, p, later)
	}
	return f.mayJoin(h, p)
}

// contradicts reports whether the outputs that an ID announces cannot be from a host.
func (f *hostFinder) contradicts(h *host, id *piece, later []*piece) bool {
	const maxLookahead = 20 // outputs
	for _, p := range later[:min(len(later), maxLookahead)] {
		if p.Label == id.Label && p.id != nil { // the next ID announces the rest
			break
		} else if p.Label == id.Label && !f.mayJoin(h, p) {
			return true
		}
	}
	return false
}

// mayJoin reports whether all that an output shows again on a host comes with evidence, or has not changed.
func (f *hostFinder) mayJoin(h *host, p *piece) bool {
	unchanged := map[*piece]int{}
	for subject, now := range p.subjects {
		earlier, again := h.shown[subject]
		switch {
		case !again || f.isOne:
		case p.followsOnHost(earlier.piece): // "k@a:~$ df", and later "k@a:~$ df -h /data"
		case !p.Looped && p.Place == earlier.Place && now.equals(earlier.subjects[subject]): // "$ df" twice, with the same figures
			unchanged[earlier.piece]++
		default:
			return false
		}
	}
	for earlier, count := range unchanged { // other hosts have replicas of the same size, so one list must be part of the other
		if !p.hasSizes { // only du lists partitions
			continue
		}
		lacksCommand := p.Command == "" || earlier.Command == ""   // two bare lists such as "10G /data/orders-0" may be of mirrors
		shorter := min(len(p.subjects), len(earlier.subjects)) - 1 // one subject of each is its command
		if lacksCommand || count < shorter {
			return false
		}
	}
	return true
}

// add adds an output to the last run of a host, or to a new one if it shows a subject of that run again.
func (h *host) add(p *piece) {
	run := len(h.runs) - 1
	for subject := range p.subjects {
		if earlier, again := h.shown[subject]; again && earlier.run == run {
			h.runs = append(h.runs, nil)
			run++
		}
	}
	for subject := range p.subjects {
		h.shown[subject] = sighting{p, run}
	}
	h.relieveInodes(p)
	h.runs[run] = append(h.runs[run], p)
	h.id = cmp.Or(p.id, h.id)
}

// relieveInodes lets an output of df -i end the lack of inodes in earlier ones, if its prompt shows the same host.
func (h *host) relieveInodes(p *piece) {
	if p.df.relieved == nil {
		return
	}
	for _, earlier := range slices.Concat(h.runs...) {
		if p.followsOnHost(earlier) {
			earlier.df.exhausted = slices.DeleteFunc(earlier.df.exhausted, func(mount string) bool { return slices.Contains(p.df.relieved, mount) })
		}
		if len(earlier.df.exhausted) == 0 {
			earlier.df.exhausted = nil
		}
	}
}

// followsOnHost reports whether an output is that of a later command on the named host of another.
func (p *piece) followsOnHost(earlier *piece) bool {
	return p.Label != "" && p.Place == earlier.Place && p.Prompt != earlier.Prompt
}

// hasOutput reports whether more is known of a host than its ID.
func (h *host) hasOutput() bool {
	return slices.ContainsFunc(slices.Concat(h.runs...), func(p *piece) bool { return p.id == nil })
}

// titles returns a different name for each host: its label, its heading, its broker, or its position.
func titles(hosts []*host) []string {
	var all []string
	taken := map[string]bool{}
	for i, h := range hosts {
		first := h.runs[0][0]
		title := cmp.Or(h.label, first.Place.Heading)
		hasSameLabel := func(other *host) bool { return other != h && other.label == title }
		isUnusable := title == "" || taken[title]
		hasEarlierPrompt := first.Prompt < first.First // the prompt is that of an earlier output, as in a loop
		switch {
		case h.id != nil && (isUnusable || slices.ContainsFunc(hosts, hasSameLabel)):
			// Two outputs below "k@a:~$" with node.id=1 and node.id=2 become "broker 1" and "broker 2".
			title = fmt.Sprintf("broker %d", *h.id) //text:no
		case title == "" || (taken[title] && hasEarlierPrompt):
			title = fmt.Sprintf("the %s host", humanize.Ordinal(i+1)) //text:no
		case taken[title]:
			title = fmt.Sprintf("%s%s%d", title, twinMark, first.First)
		}
		all = append(all, title)
		taken[title] = true
	}
	return all
}

// The marks in the names of the parts of a file, such as "FILE (on HOST) (from line 12)". Saved plans store these names.
//
//text:no
const (
	hostMark = " (on "
	runMark  = " (from line "
	twinMark = " at line " // follows the label of a second host that has it
)

// HostOf returns the host in the name of a part of a file that has the output of several, or "".
func HostOf(name string) string {
	name, _, _ = strings.Cut(name, runMark)
	_, host, _ := strings.Cut(name, hostMark)
	return strings.TrimSuffix(host, ")")
}

// FileOf returns the name of the file that a part is from.
func FileOf(name string) string {
	name, _, _ = strings.Cut(name, runMark)
	name, _, _ = strings.Cut(name, hostMark)
	return name
}

// withoutFile returns the host in the name of a part, or else the name of the file.
func withoutFile(name string) string { return cmp.Or(HostOf(name), FileOf(name)) }
