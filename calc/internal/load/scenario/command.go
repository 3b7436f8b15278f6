package scenario

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/cluster"
	quoting "github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// Command is what an answer may quote of the command line. A scenario that is derived from another has no command line of its own, so its
// plain settings stand for one.
type Command struct {
	// RateOfEach is a throughput beside topics=N, which counts for each of them. AsTotal is the setting that they would share instead.
	// Both are empty without one.
	RateOfEach, AsTotal conf.Edit

	settings conf.Edits           // under the user's names
	keys     map[conf.Edit]string // those that such settings were read as, if they differ
	read     conf.Edits           // the plain settings, with their repetitions
}

// noteKey records the key that a typed setting was read as, which may be "".
func (r *reader) noteKey(typed conf.Edit, key string) {
	if key == "" || key == typed.Key {
		return
	}
	if r.keys == nil {
		r.keys = map[conf.Edit]string{}
	}
	r.keys[typed] = key
}

// rateOfEachTopic returns [Command.RateOfEach] and [Command.AsTotal] for the typed settings.
func (r *reader) rateOfEachTopic(typed conf.Edits) (each, total conf.Edit) {
	if r.in.words.equalTopics == 0 {
		return each, total
	}
	for _, p := range slices.Backward(typed) {
		own, err := notation.Read(p.Key, p.Value)
		if err != nil || own.Key != conf.TopicProduce.String() || p.Topic != "" {
			continue
		}
		if shared, err := notation.Read("total."+p.Key, p.Value); !own.Total && err == nil && shared.Total {
			return p, conf.Edit{Key: "total." + p.Key, Value: p.Value}
		}
		break
	}
	return each, total
}

// Entered reports whether the user has typed a setting. If it was typed twice, as when a fix is appended to a command, replaced is
// the first value.
func (c Command) Entered(key string) (replaced string, isTyped bool) {
	values := without(c.read, func(p conf.Edit) bool { return p.Key != key })
	if len(values) > 1 {
		return values[0].Value, true
	}
	return "", len(values) > 0
}

// AsComparison returns the command that compares the files of a scan with its what-ifs.
func (c Command) AsComparison(files []cluster.File) string {
	var today, changes conf.Edits
	for _, p := range c.settings {
		switch key := cmp.Or(c.keys[p], p.Key); {
		case key == "move": // only a scan has it
		case IsGoal(key) || keyset.DescribesToday.Has(key):
			today = append(today, p)
		default:
			changes = append(changes, p)
		}
	}
	return commandLine("compare", files, today, changes)
}

// commandLine returns a command of the CLI. The changes follow --with.
func commandLine(command string, files []cluster.File, settings, changes conf.Edits) string {
	words := []string{"partsize", command} //text:no
	for _, f := range files {
		words = append(words, quoting.Shell(f.Name))
	}
	for i, p := range slices.Concat(settings, changes) {
		if i == len(settings) {
			words = append(words, "--with")
		}
		words = append(words, quoting.Shell(p.String()))
	}
	return strings.Join(words, " ")
}

// withPrefix returns a problem whose key lacks the optional prefix rlmm.config. if the user has left it out.
func (c Command) withPrefix(problem *units.FieldError) *units.FieldError {
	bare := *problem
	bare.Key = strings.Replace(problem.Key, "rlmm.config.", "", 1)
	if bare.Key != problem.Key && slices.ContainsFunc(c.settings, func(p conf.Edit) bool { return p.Target() == bare.Key }) {
		return &bare
	}
	return problem
}
