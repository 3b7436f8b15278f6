package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

func TestCatalogueIsReadAsWritten(t *testing.T) {
	testsize.Slow(t)
	sources, err := site.load("../..")
	require.NoError(t, err)
	var b bytes.Buffer
	require.NoError(t, write(&b, sources, "en-XA", pseudo))
	back, err := read(b.Bytes(), sources)
	require.NoError(t, err)
	assert.Zero(t, back.missing, "every message is read as it was written")
}

func function(t *testing.T, body string) *source {
	t.Helper()
	s, err := parse("calc/x.go", "package x\nfunc f() {\n"+body+"\n}")
	require.NoError(t, err)
	return s
}

func TestWhatIsAMessage(t *testing.T) {
	for body, want := range map[string][]string{
		`a = "kept for " + x + ", at least"`:                 {"kept for {1}, at least"},
		`w.say("peaks at "); w.figure(x); w.say(" in " + y)`: {"peaks at {1} in {2}"},
		`w.say("one"); v.say("other")`:                       {"one", "other"},
		`a = "of " + count(n, "file", "files")`:              {"of {1}", "file", "files"},
		`a = "closed" //text:yes`:                            {"closed"},
		`a = "a " + x //text:yes`:                            {"a {1}"},
		`a = count("brokers", n)`:                            nil,
		`a = say(size, "retention-ignored")`:                 nil,
		`a = regexp.MustCompile("^All configs for")`:         nil,
		`a = "closed"`:                                       nil,
		"//text:no\na = \"log start\"":                       nil,
		`a = "retention.ms = " + x + " ms"`:                  nil,
		`ok = a == "the default broker"`:                     nil,
		`ok = strings.HasPrefix(a, "All configs")`:           nil,
	} {
		var got []string
		for _, m := range function(t, body).messages {
			got = append(got, m.id)
		}
		assert.Equal(t, want, got, body)
	}
}

func german(pairs ...string) []byte {
	content := []byte("msgid \"\"\nmsgstr \"Language: de_DE\\n\"\n")
	for i := 0; i < len(pairs); i += 2 {
		content = fmt.Appendf(content, "\nmsgctxt \"calc/x.go\"\nmsgid %q\nmsgstr %q\n", pairs[i], pairs[i+1])
	}
	return content
}

func TestTranslationOrdersItsValues(t *testing.T) {
	s := function(t, `w.say("keeps "); w.figure(x + " more"); w.say(" in " + y); a = "left as it is"`)
	de, err := read(german("keeps {1} in {2}", `in {2} "bleibt" {1}`, "{1} more", "noch {1}"), []*source{s})
	require.NoError(t, err)
	assert.Contains(t, s.in(de), `w.say("in "); w.say(y); w.say(" \"bleibt\" "); w.figure("noch " + x); a = "left as it is"`)
	assert.Equal(t, "de-DE", de.language)
	assert.Equal(t, 1, de.missing)
}

func TestWrongTranslationsAreRefused(t *testing.T) {
	for _, c := range []struct{ id, text, says string }{
		{"%s of %d", "%[2]d: %[1]s", ""},
		{"%s of %d", "%d: %s", "it needs [%[1]s %[2]d]"},
		{"%d %% used", "%d % belegt", "write %%"},
		{"from 60 % on", "ab der 60%-Marke", ""},
		{"kept {1}", "bleibt", "it needs [{1}]"},
		{"kept {1}", "{1} {2}", "it needs [{1}]"},
		{"above retention.bytes", "über Aufbewahrung.Bytes", "has not retention.bytes"},
		{"give disk=1TiB", "gib Platte=1TiB", "has not disk=1TiB"},
	} {
		if err := check(c.id, c.text); c.says == "" {
			assert.NoError(t, err)
		} else {
			assert.ErrorContains(t, err, c.says, c.text)
		}
	}
	_, err := read(german("from {1}", "von", "to {1}", "bis"), []*source{function(t, `a, b = "from " + x, "to " + y`)})
	assert.ErrorContains(t, err, `"von"`)
	assert.ErrorContains(t, err, `"bis"`, "all at once")
}

func TestEncodings(t *testing.T) {
	_, err := read(append([]byte("\ufeff"), german()...), nil)
	assert.NoError(t, err)
	_, err = read(append(german(), "# zur\xfcck\n"...), nil)
	assert.ErrorContains(t, err, "not UTF-8")
}

// A heading that a parser looks for reads like any text. Where it has a name, only its use tells it apart.
func TestNoMessageIsSearchedFor(t *testing.T) {
	testsize.Slow(t)
	sources, err := site.load("../..")
	require.NoError(t, err)
	messages, searched := map[string]bool{}, map[string]bool{}
	for _, s := range sources {
		f, err := parser.ParseFile(token.NewFileSet(), s.name, s.code, 0)
		require.NoError(t, err)
		in := path.Dir(s.name) + "."
		ast.PreorderStack(f, nil, func(n ast.Node, around []ast.Node) bool {
			switch n := n.(type) {
			case *ast.ValueSpec:
				for i, v := range n.Values {
					from, _ := s.span(v)
					if len(around) == 2 && slices.ContainsFunc(s.messages, func(m *message) bool { return m.from == from }) {
						messages[in+n.Names[i].Name] = true
					}
				}
			case *ast.Ident:
				for _, a := range around {
					if call, ok := a.(*ast.CallExpr); ok && functions.of(call.Fun, byItsLooks) == forPrograms {
						searched[in+n.Name] = true
					}
				}
			}
			return true
		})
	}
	require.NotEmpty(t, messages)
	delete(messages, "calc/kafkaconf.tooLarge") // looked for in a problem that was made of it, in any language
	for name := range messages {
		assert.False(t, searched[name], "%s is parsed or searched for: mark it //text:no", name)
	}
}
