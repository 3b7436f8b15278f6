package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/vorlif/spreak/catalog/po"
)

// entry names a message. Its file is its context: the same word may be another one elsewhere.
type entry struct{ file, id string }

// translation is the messages in a language.
type translation struct {
	language string // a tag of BCP 47
	texts    map[entry]string
	missing  int // messages that it has not, or only as a guess
}

// write writes the catalogue in the order of the sources, with what each value is.
func write(w io.Writer, sources []*source, language string, translate func(*message) string) error {
	f := po.NewFile()
	f.Header = &po.Header{ProjectIDVersion: "Partsize", Language: language, MimeVersion: "1.0", ContentType: "text/plain; charset=UTF-8", ContentTransferEncoding: "8bit"}
	order := map[*po.Message]int{}
	for _, s := range sources {
		for _, m := range s.messages {
			if f.GetMessage(s.name, m.id) != nil {
				continue
			}
			var values []string
			for i, v := range m.values {
				from, to := s.span(v)
				values = append(values, fmt.Sprintf("{%d}: %s", i+1, strings.Join(strings.Fields(s.code[from:to]), " ")))
			}
			e := &po.Message{Context: s.name, ID: m.id, Str: map[int]string{0: translate(m)}, Comment: &po.Comment{Extracted: strings.Join(values, "\n")}}
			order[e] = len(order)
			f.AddMessage(e)
		}
	}
	encoder := po.NewEncoder(w)
	encoder.SetWrapWidth(-1)
	encoder.SetSortFunction(func(a, b *po.Message) int { return order[a] - order[b] })
	return encoder.Encode(f)
}

var languageTag = regexp.MustCompile(`^[a-z]{2,3}(-[a-zA-Z0-9]{2,8})*$`)

// read reads a translation, and says all that is wrong with it.
func read(content []byte, sources []*source) (*translation, error) {
	if !utf8.Valid(content) {
		return nil, errors.New("is not UTF-8; convert it with msgconv -t UTF-8")
	}
	f, err := po.Parse(bytes.TrimPrefix(content, []byte("\ufeff")))
	if err != nil {
		return nil, err
	}
	t := &translation{language: strings.ReplaceAll(cmp.Or(f.Header, &po.Header{}).Language, "_", "-"), texts: map[entry]string{}}
	var problems []error
	if !languageTag.MatchString(t.language) {
		problems = append(problems, fmt.Errorf("header Language: %q is no language; write it as de or pt_BR", t.language))
	}
	seen := map[entry]bool{}
	for _, s := range sources {
		for _, m := range s.messages {
			at := entry{s.name, m.id}
			if seen[at] {
				continue
			}
			seen[at] = true
			e := f.GetMessage(s.name, m.id)
			if e == nil || e.Str[0] == "" || e.Comment != nil && e.Comment.HasFlag("fuzzy") {
				t.missing++
			} else if err := check(m.id, e.Str[0]); err != nil {
				problems = append(problems, fmt.Errorf("%s: %q for %q: %w", s.name, e.Str[0], m.id, err))
			} else {
				t.texts[at] = e.Str[0]
			}
		}
	}
	return t, errors.Join(problems...)
}

// check refuses a translation that would lose or mix up a value, or that translates a key.
func check(id, text string) error {
	formats := verb.MatchString(id) // else a % is only a sign
	if want, got := values(id, formats), values(text, formats); !slices.Equal(want, got) {
		return fmt.Errorf("has the values %v; it needs %v, each once, in any order", got, want)
	}
	if formats && strings.Contains(verb.ReplaceAllString(text, ""), "%") {
		return errors.New("has a % by itself; write %%")
	}
	for _, n := range name.FindAllString(verb.ReplaceAllString(id, " "), -1) {
		if !strings.Contains(text, n) {
			return fmt.Errorf("has not %s, which is never translated; keep it as it is", n)
		}
	}
	return nil
}

// values are the placeholders of a text, and its verbs of fmt with the numbers of their arguments, sorted.
func values(text string, formats bool) []string {
	all := placeholder.FindAllString(text, -1)
	argument := 0
	for _, v := range verb.FindAllStringSubmatch(text, -1) {
		if !formats || v[0] == "%%" {
			continue
		}
		if argument++; v[1] != "" {
			argument, _ = strconv.Atoi(v[1]) // too large, it is none that is wanted either
		}
		plain := strings.Replace(v[0], "["+v[1]+"]", "", 1)
		all = append(all, fmt.Sprintf("%s[%d]%s", plain[:len(plain)-1], argument, plain[len(plain)-1:]))
	}
	slices.Sort(all)
	return all
}

var accents = strings.NewReplacer("a", "á", "e", "é", "i", "í", "o", "ó", "u", "ú", "y", "ý", "A", "Á", "E", "É", "I", "Í", "O", "Ó", "U", "Ú", "Y", "Ý")

// pseudo is a message with an accent on every vowel that a translator may touch.
func pseudo(m *message) string {
	var b strings.Builder
	from := 0
	for _, kept := range fixed.FindAllStringIndex(m.id, -1) {
		b.WriteString(accents.Replace(m.id[from:kept[0]]) + m.id[kept[0]:kept[1]])
		from = kept[1]
	}
	return b.String() + accents.Replace(m.id[from:])
}
