package main

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/agext/levenshtein"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file draws a planning command, for render and docs.

const fieldsKey = "fields"

// figureKeyLike returns the key of the figure itself that a name is or misspells. It returns "" for an argument of the command.
func figureKeyLike(name string) string {
	for _, key := range []string{fieldsKey, varyKey, link.View, link.At, link.Theme} {
		if levenshtein.Distance(name, key, nil) <= len(key)/3 {
			return key
		}
	}
	return ""
}

func isCommand(word string) bool { return slices.Contains(commandNames(), word) }

// joinFigureValues restores the settings of a figure that were split at a space, as in vary=retention:1 day, 1 week. Otherwise the command
// would add such a unit to its own last argument.
func (f *blockFolder) joinFigureValues(words []string) (joined []string) {
	for _, word := range words {
		if last := len(joined) - 1; last >= 0 && continuesFigureValue(joined[last], word) && !f.has(word) {
			joined[last] += " " + word
		} else {
			joined = append(joined, word)
		}
	}
	return joined
}

// continuesFigureValue reports whether a word is the next item of a setting's list, or the unit of its last number.
func continuesFigureValue(setting, word string) bool {
	key, value, _ := strings.Cut(setting, "=")
	if figureKeyLike(key) == "" || value == "" || strings.Contains(word, "=") || strings.HasPrefix(word, "--") {
		return false
	}
	unit, _, _ := strings.Cut(word, ",")
	end := rune(value[len(value)-1])
	return end == ',' || end == ':' || unicode.IsDigit(end) && isUnit(unit)
}

// cutCommand separates a command and its arguments from the flags and settings of render. Without one, command is nil.
func cutCommand(args []string) (own, command []string) {
	args = anyPath.joinFigureValues(args)
	for i := 0; i < len(args); i++ {
		name, _, hasValue := strings.Cut(args[i], "=")
		isOwnFlag := strings.HasPrefix(name, "-") && slices.Contains([]string{"format", "image", "site", "theme", "view"}, strings.TrimLeft(name, "-"))
		switch {
		case isOwnFlag && !hasValue && i+1 < len(args):
			own = append(own, args[i], args[i+1])
			i++
		case isOwnFlag, hasValue && figureKeyLike(name) != "", name == "--help", name == "-h":
			own = append(own, args[i])
		default:
			command = append(command, args[i])
		}
	}
	if len(command) == 0 || !isCommand(command[0]) || anyPath.has(command[0]) {
		return args, nil
	}
	return own, command
}

// commandFigure draws a command with its arguments. in has the settings of the figure.
func (t *terminal) commandFigure(words []string, in *cardInput) (*card.Figure, []string, error) {
	c, _ := findCommand(words[0])
	if c.inquire == nil {
		return nil, nil, bad("start with size, cluster, compare, simulate or check", "%s has no figure", c.name)
	}
	if in.vary != nil && in.vary.name == link.Service {
		return nil, nil, bad("draw one figure for each", "vary: a command has one service")
	}
	drawn := card.Command{Options: in.pairs.With(link.View, string(in.view)).With(fieldsKey, in.fields)}
	args := words[1:]
	if in.vary != nil {
		for _, value := range in.vary.values {
			drawn.Vary = append(drawn.Vary, core.Pair{Key: in.vary.topic + in.vary.name, Value: value})
		}
		if c.name == "compare" && !describesToday(in.vary.name) { // the values may be the whole change
			args = append(slices.Clip(args), "--with", drawn.Vary[0].Key+"="+drawn.Vary[0].Value)
		}
	}
	q, err := c.inquire(t, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		return nil, nil, bad("remove it", "--help has no figure")
	case err != nil:
		return nil, nil, err
	case q.instead != nil:
		return nil, nil, bad("use compare --with", "two versions of the files, as with --before, have no figure")
	}
	drawn.Input, drawn.Change, drawn.Ask = q.input, q.change, q.ask
	figure, err := drawn.Figure()
	t.endProgress()
	if err != nil {
		return nil, nil, t.refuse(err, "text")
	}
	return figure, warningsOf(figure), nil
}

// warningsOf returns each warning of a figure's cards once.
func warningsOf(f *card.Figure) (warnings []string) {
	for _, c := range f.Cards {
		for _, warning := range c.Warnings {
			if !slices.Contains(warnings, warning) {
				warnings = append(warnings, warning)
			}
		}
		for _, name := range c.IdleFields() {
			warnings = append(warnings, fmt.Sprintf("fields: no other value of %s changes the card; remove it", name))
		}
	}
	return warnings
}
