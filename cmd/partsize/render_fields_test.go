package main

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// measuredForms are like [figureForms], but start from a measurement. A plus marks a field that is a change although the block has it
// among today's values, so that an edit equals compare --with.
var measuredForms = []string{
	"size brokers=9 *disk=DISK *disk.used=USED *disk.growth=GROWTH",
	"cluster *brokers=COUNT disk=4TB *disk.used=SIZE *disk.growth=GROWTH",
	"size brokers=6 *disk=DISK *disk.used=USED +retention=DAYS replicas=3",
	"size +brokers=COUNT +disk=DISK disk.used=60% *disk.growth=GROWTH",
	"compare brokers=6 disk=4TB *disk.used=USED replicas=3 --with *disk=DISK *brokers=COUNT throughput=1.2x",
	"cluster *topic.size=SIZE +retention=DAYS partitions=12 replicas=3 brokers=6 *disk=DISK",
	"cluster *brokers=COUNT *disk=DISK *disk.used=USED log.dirs=2 disk.growth=5GB/day headroom=25%",
	"size brokers=6 *disk=DISK *disk.used=USED disk.growth=9GB/day *horizon=DAYS",
	"size *brokers=COUNT disk=4TB *disk.used=USED *disk.growth=GROWTH --for disk",
	"size brokers=6 *disk=DISK *disk.used=USED disk.growth=9GB/day --for brokers",
	"check --service msk *brokers=COUNT *disk=DISK *disk.used=USED",
	"cluster brokers=6 *disk=DISK *disk.used=USED *disk.growth=GROWTH volumes=2 racks=3 survive=broker",
	"cluster orders:topic.size=1TB +orders:retention=DAYS orders:partitions=12 replicas=3 brokers=6 *disk=DISK *disk.used=USED",
}

// block is a figure with fields, and the command that it stands for after each edit.
type block struct {
	t           *testing.T
	term        *terminal
	form, words []string
	changes     link.Pairs
	source      card.Source
	fields      []card.Field
}

func newBlock(t *testing.T, form string, random *rand.Rand) *block {
	b := &block{t: t, term: figureFolder(t), form: strings.Fields(form)}
	var names []string
	for _, word := range b.form {
		argument := drawValues(random, strings.TrimLeft(word, "*+"))
		b.words = append(b.words, argument)
		if name, _, _ := strings.Cut(argument, "="); word[0] == '*' || word[0] == '+' {
			names = append(names, name)
		}
	}
	list := strings.Join(names, ",")
	figure, _, err := b.term.commandFigure(b.words, &cardInput{fields: list})
	require.NoError(t, err, b.words)
	drawn := figure.Cards[0]
	state, _ := link.Parse(drawn.Fragment)
	b.source = card.Source{State: state.With(fieldsKey, list), View: drawn.View}
	b.fields, _ = drawn.Fields()
	return b
}

// indexOf returns the position of a field among the words.
func (b *block) indexOf(name string) int {
	return slices.IndexFunc(b.form, func(word string) bool {
		return strings.HasPrefix(word, "*"+name+"=") || strings.HasPrefix(word, "+"+name+"=")
	})
}

func (b *block) isChange(name string) bool {
	with := slices.Index(b.form, "--with")
	return b.form[b.indexOf(name)][0] == '+' || with >= 0 && b.indexOf(name) > with
}

func (b *block) edit(name, value string) (*card.Card, error) {
	if at := b.indexOf(name); b.form[at][0] == '+' {
		b.changes = b.changes.With(name, value)
	} else {
		b.words[at] = name + "=" + value
	}
	b.source.Changes = append(link.Pairs(b.source.Changes).Without(name), core.Pair{Key: name, Value: value})
	return card.New(b.source)
}

func (b *block) command() []string {
	if len(b.changes) == 0 {
		return b.words
	}
	words := slices.Concat([]string{"compare"}, b.words[1:], []string{"--with"})
	for _, p := range b.changes {
		words = append(words, p.Key+"="+p.Value)
	}
	return words
}

// picture returns the card that the command draws without fields.
func (b *block) picture() *card.Card {
	figure, _, err := b.term.commandFigure(b.command(), &cardInput{})
	require.NoError(b.t, err, b.command())
	return figure.Cards[0]
}

var headlineFigure = regexp.MustCompile(`[\d.]*\d \S[a-zA-Z]*`)

// In any order of the edits, a field of today describes both sides, and only a change is marked as one.
func TestEditedCardOfAMeasurementEqualsACommand(t *testing.T) {
	t.Parallel()
	for n := range testsize.Pick(3, len(measuredForms)) {
		t.Run(strconv.Itoa(n), func(t *testing.T) {
			random := rand.New(rand.NewPCG(2, uint64(n)))
			b := newBlock(t, measuredForms[n%len(measuredForms)], random)
			for _, i := range random.Perm(len(b.fields)) {
				f := b.fields[i]
				_, pattern, _ := strings.Cut(b.form[b.indexOf(f.Name)], "=")
				value := f.Value
				for value == f.Value {
					value = drawValues(random, pattern)
				}
				edited, err := b.edit(f.Name, value)
				require.NoError(t, err, b.command())
				want := b.picture()
				assert.Equal(t, want.Status, edited.Status, b.command())
				// A link may have the shorter form of a headline.
				figures := headlineFigure.FindAllString(verdictIn(edited.Headline.String()), -1)
				if figures == nil {
					assert.Equal(t, want.Headline, edited.Headline, b.command())
				}
				assert.Subset(t, headlineFigure.FindAllString(plainSpaces(want.Headline.String()), -1), figures, "%s\n%s\n%s", b.command(), want.Headline, edited.Headline)
				now, _ := edited.Fields()
				for k, f := range now {
					assert.Equal(t, b.isChange(f.Name), f.IsChange, "%s in %s", f.Name, b.command())
					assert.Equal(t, f.IsChange, b.fields[k].IsChange, "%s in %s", f.Name, b.command())
				}
			}
		})
	}
}

const runbook = "size brokers=9 *disk=3TB *disk.used=2.1TB *disk.growth=12GB/day"

func TestACardRefusesAValueForTheReasonOfItsCommand(t *testing.T) {
	t.Parallel()
	const request = "compare brokers=6 disk=4TB *disk.used=65% replicas=3 --with *new:throughput=3MB/s *new:retention=7d"
	for form, wrong := range map[string]string{
		runbook: "disk.growth=0.4%/day disk.growth=-5GB/day disk.growth=fast disk.growth=12GB disk.growth=12 " +
			"disk.used=120% disk.used=5TB disk.used=most disk.used=0 disk=1TB disk=big disk=3T",
		request: "new:retention=7 new:retention=soon new:throughput=fast disk.used=120% disk.used=5TB",
	} {
		valid := newBlock(t, form, rand.New(rand.NewPCG(1, 1)))
		for argument := range strings.FieldsSeq(wrong) {
			b := *valid
			b.words = slices.Clone(b.words)
			name, value, _ := strings.Cut(argument, "=")
			_, refusal := b.edit(name, value)
			require.Error(t, refusal, argument)
			command, _ := findCommand(b.words[0])
			q, err := command.inquire(b.term, b.words[1:])
			if err == nil {
				_, err = q.answer()
			}
			assert.ErrorContains(t, err, refusal.Error(), argument)
		}
	}
}

func TestTodaysDisksAreNoFix(t *testing.T) {
	t.Parallel()
	for form, hasFix := range map[string]bool{
		"size brokers=9 *disk=3TB *disk.used=70% disk.growth=3GB/day": false, // a larger disk would still be 70 % full
		"size brokers=9 *disk=3TB disk.used=70% *disk.growth=3GB/day": true,
	} {
		fix, _ := newBlock(t, form, rand.New(rand.NewPCG(1, 1))).fields[0].Fix()
		assert.Equal(t, hasFix, fix != "", "%s: %s", form, fix)
	}
}

func TestALiveCardKeepsTheCaptionOfItsPicture(t *testing.T) {
	t.Parallel()
	b := newBlock(t, runbook, rand.New(rand.NewPCG(1, 1)))
	live, err := b.edit("disk", "6TB")
	require.NoError(t, err)
	assert.Equal(t, b.picture().Alt(), live.Alt())
}

func TestVaryOfTodayKeepsTheCurve(t *testing.T) {
	t.Parallel()
	const command = "size brokers=9 disk=3TB disk.used=2.1TB disk.growth=12GB/day"
	for key, values := range map[string][]string{"disk.growth": {"1GB/day", "40GB/day"}, "disk.used": {"30%", "90%"}} {
		term := figureFolder(t)
		varied, _, err := term.commandFigure(strings.Fields(command), &cardInput{vary: &variation{name: key, values: values}})
		require.NoError(t, err)
		for i, value := range values {
			alone, _, err := term.commandFigure(strings.Fields(regexp.MustCompile(key+`=\S+`).ReplaceAllString(command, key+"="+value)), &cardInput{})
			require.NoError(t, err)
			want, _ := alone.Cards[0].Drawing(600, 200)
			drawn, _ := varied.Cards[i].Drawing(600, 200)
			assert.True(t, want == drawn, "%s=%s: %s", key, value, varied.Cards[i].Alt())
		}
	}
}
