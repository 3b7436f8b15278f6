package main

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// blockInput is the content of a block: a command, or a link and settings.
type blockInput struct {
	cardInput
	command []string // with its arguments; nil if the block has none
	name    string
	varied  bool // also if its values are invalid

	folder    *blockFolder
	abandoned bool // further lines would only repeat an error
}

// readLine adds one line of the block.
func (in *blockInput) readLine(line string) error {
	if in.abandoned {
		return nil
	}
	if in.command != nil {
		return in.continueCommand(line)
	}
	if canStart := !in.fromLink && len(in.pairs.Without(link.At)) == 0; canStart && !isLink(line) {
		words, namesProgram := cutPrompt(shellWords(line))
		if len(words) > 0 && !strings.Contains(words[0], "=") && (namesProgram || resemblesCommand(words[0])) {
			return in.startCommand(words)
		}
	}
	line, err := in.cutLink(line)
	pairs, wordErr := blockSettings(straightQuotes(line))
	errs := []error{err, wordErr}
	for _, pair := range pairs {
		errs = append(errs, in.setOnce(pair))
	}
	return errors.Join(errs...)
}

func resemblesCommand(word string) bool {
	near, _ := findCommand(closest(word, commandNames()))
	return isCommand(word) || near.inquire != nil
}

func (in *blockInput) startCommand(words []string) error {
	args, err := shellArguments(words)
	if err == nil {
		_, err = findCommand(args[0])
	}
	in.abandoned = err != nil
	return errors.Join(err, in.readCommand(args))
}

func (in *blockInput) continueCommand(line string) error {
	args, err := shellArguments(shellWords(line))
	rest := args
	if len(rest) > 0 && strings.HasPrefix(in.command[len(in.command)-1], "-") { // the line may start with that flag's value
		rest = rest[1:]
	}
	if len(rest) > 0 && !in.mayBeArgument(rest[0]) {
		in.abandoned = true
		return errors.New("this line starts with no setting, flag or file; a block has one command, so remove any output or further command")
	}
	return errors.Join(err, in.readCommand(args))
}

// mayBeArgument reports whether a word looks like a flag, a setting or a file.
func (in *blockInput) mayBeArgument(word string) bool {
	return strings.HasPrefix(word, "-") || strings.ContainsAny(word, "=./") || in.folder.has(word)
}

func (in *blockInput) readCommand(words []string) error {
	var errs []error
	for _, word := range in.folder.joinFigureValues(words) {
		key, value, isSetting := strings.Cut(word, "=")
		if isSetting && (key == "name" || figureKeyLike(key) != "") {
			errs = append(errs, in.setOnce(core.Pair{Key: key, Value: value}))
		} else {
			in.command = append(in.command, word)
		}
	}
	return errors.Join(errs...)
}

// cutLink reads the link that a line starts with, if any, and returns the rest.
func (in *blockInput) cutLink(line string) (rest string, err error) {
	startsWithLink := isLink(line) && strings.Contains(line, "v=") && !strings.HasPrefix(line, "# ") || strings.HasPrefix(line, "http")
	if !startsWithLink {
		return line, nil
	}
	if words := blockKeyword.FindStringIndex(line); words != nil {
		line, rest = line[:words[0]], line[words[0]:]
	}
	if in.fromLink || len(in.pairs) > 0 {
		return rest, errors.New("a block can have one link, before its settings")
	}
	view := in.view
	err = in.readLink(line)
	in.varied = in.varied || in.vary != nil
	in.view = cmp.Or(view, in.view)
	return rest, err
}

var pictureName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$`)

func (in *blockInput) setOnce(pair core.Pair) error {
	in.varied = in.varied || pair.Key == varyKey
	switch {
	case pair.Key == "name" && !pictureName.MatchString(pair.Value):
		return errors.New("invalid name; use up to 64 letters, digits, - and _")
	case pair.Key == "name":
		in.name = pair.Value
		return nil
	case slices.Contains(in.typed, realSetting(pair).Key):
		return fmt.Errorf("%s is set twice; remove one", pair.Key)
	}
	return in.set(pair)
}

// blockKeyword ends a link. Other words may belong to it, because the values of a link can have spaces.
var blockKeyword = regexp.MustCompile(`\s(vary|fields|view|name|theme)=`)

// blockWord matches key=value, with the value in double quotes if it has spaces, or any other word.
var blockWord = regexp.MustCompile(`([^\s="]+)\s*=(?:"([^"]*)"|(\S*))|\S+`)

// blockSettings reads the settings in one line of a block.
func blockSettings(line string) (pairs link.Pairs, err error) {
	for _, m := range blockWord.FindAllStringSubmatch(line, -1) {
		switch {
		case strings.HasPrefix(m[0], "#"):
			return pairs, nil
		case m[1] == "":
			return pairs, errors.New(`expected key=value; write a value with spaces as key="a b", or start with a command to use files and flags`)
		}
		pairs = append(pairs, core.Pair{Key: m[1], Value: m[2] + m[3]})
	}
	return pairs, nil
}
