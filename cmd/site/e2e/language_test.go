package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// pageTexts lists every text of the page, visible or not, including accessible names.
const pageTexts = `const texts = [{Text: document.title}];
	const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
	for (let n; n = nodes.nextNode();) {
		if (n.data) texts.push({Text: n.data, Literal: !!n.parentElement.closest("code, pre, textarea, .mono, .field option, .plan-topic option, .disk-name, .block-label, .links a, a[href^=https]")});
		for (const name of ["aria-label", "aria-valuetext", "title", "alt", "label"]) {
			if (n.getAttribute?.(name)) texts.push({Text: n.getAttribute(name), ButtonName: !!n.dataset.act});
		}
	}
	return texts`

type pageText struct {
	Text       string
	Literal    bool // a key, a value, a file name or the title of a source
	ButtonName bool // includes the button's key unless the label already has it, which depends on the language
}

var (
	withoutAccents = strings.NewReplacer("á", "a", "é", "e", "í", "i", "ó", "o", "ú", "u", "ý", "y")
	token          = regexp.MustCompile(`[\pL\d_]+(?:[-./=][\pL\d_]+)*=?`)
	serviceErrors  = strings.NewReplacer("Queue full", "", "error 29,", "") // quoted from the services
	englishWord    = regexp.MustCompile(`^[A-Za-z][a-z-]*$`)

	// untranslated words are units, tools, keys without a dot, values, and names of topics and repositories.
	untranslated = strings.Fields(`min du describe apparent-size kafka-log-dirs leader-epoch-checkpoint
		backlog brokers copies disk edition horizon keep partitions preallocate produce producers racks role seed skew steps storage stored throughput timestamps units
		delete false unlimited topic large standard professional orders metrics audit
		Partsize ulimit docs aiven-docs operator`)
)

// The pseudo-language only adds accents. A word without one is missing from the catalogue, and any
// other difference from the English page means that the program depends on a translated string.
func TestAllTextIsTranslatable(t *testing.T) {
	exhaustive(t)
	pseudo, err := command(repo, "go", "run", "-trimpath", "./cmd/catalogue", "-pseudo")
	require.NoError(t, err)
	po, out := filepath.Join(t.TempDir(), "pseudo.po"), filepath.Join(t.TempDir(), "site")
	require.NoError(t, os.WriteFile(po, []byte(pseudo), 0o644))
	_, err = command(repo, "make", "site", "PO="+po, "OUT="+out)
	require.NoError(t, err)
	translated := serveCopy(t, out, sitePath)

	for _, path := range []string{
		"",
		"partition.html" + withoutProgram, // has every breakdown
		"#v=1&view=sizing&more.topics=orders,3,3,1MB/s,,cleanup.policy%3Dcompact&" + largeTopic,
		"#v=1&produce=5KiB/s&retention.ms=1h&retention.bytes=10MiB&partitions=40000&segment.index.bytes=100000&disk=1TiB",
		"#v=1&cleanup.policy=compact&record.keys=1000&log.roll.hours=24",
		"#v=9&retention.ms=1.5&segment.bytes=-3&partitions=1,5&retention.byte=1&produce=3",
		"#v=1&view=tiered&remote.storage.enable=true&local.retention.ms=1d",
		ibmLink,
		"#v=1&view=service&service=apsaramq&disk=300GB",
		clusterLink + "&c-if=traffic,10,2",
		"embed/#v=1&view=answer,chart,film,table,form",
		"services.html",
		"404.html",
		"offline.html",
	} {
		t.Run(path, func(t *testing.T) {
			want, got := visit(t, path).allow("favicon"), newProfile(t).allow("favicon").load(translated.url+path)
			assert.Equal(t, "en-XA", eval[string](got, `document.documentElement.lang`))
			texts := evalBody[[]pageText](got, pageTexts)
			assert.Equal(t, plainWords(evalBody[[]pageText](want, pageTexts)), plainWords(texts))

			missing := map[string]string{}
			for _, text := range texts {
				for _, word := range token.FindAllString(serviceErrors.Replace(text.Text), -1) {
					if !text.Literal && englishWord.MatchString(word) && strings.ContainsAny(word, "aeiouyAEIOUY") && !slices.Contains(untranslated, word) {
						missing[word] = text.Text
					}
				}
			}
			for word, text := range missing {
				t.Errorf("%q is not in the catalogue, in %q", word, text)
			}
		})
	}
}

func plainWords(texts []pageText) (words []string) {
	for _, text := range texts {
		if !text.ButtonName {
			words = append(words, token.FindAllString(withoutAccents.Replace(strings.ToLower(text.Text)), -1)...)
		}
	}
	return words
}
