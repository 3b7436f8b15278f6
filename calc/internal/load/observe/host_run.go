package observe

import (
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/units"
)

// hostRun is what ls, du and df printed in one run on one host.
type hostRun struct {
	name  string
	id    *int32 // from a line such as node.id=2, or chosen by the user
	named *int32 // from the name of the file or of the host
	rows  []int  // of its pieces in the list of outputs

	file     string // identifies its file
	hostKey  string // is equal for the runs of one host in that file
	host     string // the label, or ""
	place    shell.Place
	isStored bool // it is from a saved plan, which has numbers in place of the evidence, or none
	isStated bool // a line has its ID
	isGuess  bool // named is from the name of a host, whose number may not be that of its broker

	listing   *listing
	listedAt  units.Millis // the date of its listing, if that has a time zone
	duDirs    []string     // see [content]
	hasSizes  bool         // the reader of du gets a file with the same name
	volumes   []volume
	exhausted []string // see [dfReader]
	pieces    []*piece
	earlier   []earlierUsage // of the outputs that it has replaced
}

func newHostRun(name string) *hostRun {
	out := &hostRun{name: name, file: name, hostKey: name}
	if id, ok := idInName(name); ok {
		out.named = &id
	}
	return out
}

// take sets what the lines of a run show. The error is that of the listing.
func (out *hostRun) take(c content) (err error) {
	out.volumes = c.df.volumes
	out.exhausted = c.df.exhausted
	out.duDirs = c.duDirs
	out.listing, err = c.ls.finish()
	if out.listing != nil && out.listing.zoned {
		out.listedAt = out.listing.latest
	}
	return err
}

// isSameBroker reports whether two outputs name the same broker, or else come with evidence of the same host.
func (out *hostRun) isSameBroker(other *hostRun) bool {
	a, b := out.anyID(), other.anyID()
	areBothNumbered := a != nil && b != nil
	isGuess := out.isGuess || other.isGuess
	switch {
	case areBothNumbered && *a != *b:
		return false
	case areBothNumbered && !isGuess:
		return true
	case out.file == other.file: // [hostsOf] has grouped the outputs of a file
		return out.hostKey == other.hostKey
	}
	hasSameLabel := out.host != "" && out.host == other.host
	// A saved plan has lost the evidence, so the label alone decides between it and a new paste.
	return hasSameLabel && (out.place == other.place || out.isStored != other.isStored)
}

// isElsewhere reports whether the labels of two outputs show different hosts. A container may be on the host of its prompt.
func (out *hostRun) isElsewhere(other *hostRun) bool {
	a, b := out.place, other.place
	// "k@a:~$ df" beside "k@a:~$ docker exec kafka df"
	isContained := a.Prompt == b.Prompt && (a.Route == "") != (b.Route == "")
	isUnknown := func(o *hostRun) bool { return o.host == "" || (o.isStored && o.place == shell.Place{}) }
	areBothKnown := !isUnknown(out) && !isUnknown(other)
	return areBothKnown && out.host != other.host && !isContained
}
