package e2e

import (
	"errors"
	"fmt"
	"html"
	"math/rand/v2"
	"net/url"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// releasedCards has the file with the markup that a release wrote for a block.
var releasedCards = map[string]string{releasedRunbook: "runbook-45bc2532.html", releasedServiceRunbook: "runbook-msk-e978de68.html"}

const (
	releasedRunbook        = "size brokers=9 *disk=3TB *disk.used=70% *disk.growth=12GB/day"
	releasedServiceRunbook = "size --service amazon-msk brokers=3 *disk=1TB *disk.used=60% *disk.growth=5GB/day"
)

// cardBlocks have a star before each field. A plus marks one that stands among today's values, and yet is a change.
var cardBlocks = []string{
	releasedRunbook,
	releasedServiceRunbook,
	"size --service amazon-msk brokers=6 disk=1TB *disk.max=6TB *disk.used=60% *disk.growth=15GB/day",
	"compare --service amazon-msk brokers=6 disk=1TB disk.max=4TB disk.used=55% retention=1d --with *disk.max=6TB *retention=7d",
	"size --service amazon-msk --for brokers disk=1TB *disk.max=6TB throughput=5MB/s *retention=30d partitions=36",
	"cluster *brokers=9 disk=3TB *disk.used=70% *disk.growth=12GB/day",
	"size brokers=6 +disk=4TB disk.used=1.2TB *disk.growth=15GB/day",
	"cluster brokers=6 *disk=4TB *disk.used=50% +retention=3d replicas=3",
	"cluster *topic.size=5TB +retention=3d partitions=12 replicas=3 brokers=6 *disk=2TB",
	"compare brokers=6 disk=4TB *disk.used=65% replicas=3 --with *new:throughput=3MB/s *new:retention=7d new:partitions=24",
	"compare brokers=6 disk=4TB *disk.used=65% replicas=3 --with *disk=6TB throughput=1.2x",
	"compare brokers=6 disk=4TB throughput=3MB/s retention=7d partitions=12 replicas=3 --with *throughput=5MB/s *for=2d",
	"size *throughput=5MB/s *retention=3d partitions=12 replicas=3 *brokers=6",
	"simulate *produce=1MB/s *retention=2d",
	"check --service ibm *retention.bytes=50GB segment.bytes=512MB *partitions=12 storage=2TB",
	"check --service ibm topic.size=300GB +retention=3d retention.bytes=200GB partitions=12 storage=4TB",
	"check --service apsaramq disk=20TB *topic.size=5TB +retention=3d today=steady-state",
}

// defaultBlocks have no option fields. Their marks are on those that the live card must choose, in that order.
var defaultBlocks = []string{
	"size *topic.size=900GB +retention=3d partitions=12 replicas=3 brokers=3 *disk=500GB",
	"size brokers=12 disk=2TB *disk.used=72% *disk.growth=9GB/day",
	"size --service aiven brokers=3 disk=1TB *disk.used=60% *disk.growth=5GB/day",
	"check --service ibm *retention.bytes=50GB *storage=2TB *partitions=12",
}

// typedValues has the range and the unit of the valid values of a setting, and a wrong value.
var typedValues = map[string]struct {
	low, high   int
	unit, wrong string
}{
	"brokers": {10, 18, "", ""}, "partitions": {3, 11, "", "many"}, "disk": {5, 9, "TB", "3T"}, "disk.max": {3, 5, "TB", ""}, "storage": {4, 4, "TB", "3T"}, "topic.size": {6, 9, "TB", "5TB/day"},
	"for": {3, 5, "d", "soon"}, "disk.used": {72, 90, "%", "120%"}, "disk.growth": {2, 11, "GB/day", "0.4%/day"},
	"retention": {8, 12, "d", "soon"}, "retention.bytes": {10, 40, "GB", "20G"}, "throughput": {6, 9, "MB/s", "fast"}, "produce": {2, 4, "MB/s", "-1MB/s"},
}

// editedBlock is a block with a reader's values.
type editedBlock struct {
	words   []string
	changes map[string]string
}

func (b *editedBlock) fields() (names []string) {
	for _, word := range b.words {
		if name, _, _ := strings.Cut(word[1:], "="); word[0] == '*' || word[0] == '+' {
			names = append(names, name)
		}
	}
	return names
}

func (b *editedBlock) indexOf(name string) int {
	return slices.IndexFunc(b.words, func(word string) bool { return strings.HasPrefix(word[1:], name+"=") })
}

func (b *editedBlock) isChange(name string) bool {
	with := slices.Index(b.words, "--with")
	return b.words[b.indexOf(name)][0] == '+' || with >= 0 && b.indexOf(name) > with
}

func (b *editedBlock) set(name, value string) {
	if i := b.indexOf(name); b.words[i][0] == '+' {
		b.changes[name] = value
	} else {
		b.words[i] = "*" + name + "=" + value
	}
}

// command returns the arguments that the block stands for.
func (b *editedBlock) command() (args []string) {
	for _, word := range b.words {
		args = append(args, strings.TrimLeft(word, "*+"))
	}
	for name, value := range b.changes {
		args[0] = "compare"
		args = append(args, "--with", name+"="+value)
	}
	return args
}

var (
	cardLink       = regexp.MustCompile(`<partsize-card([^>]*)><a href="[^#]*(#[^"]*)"`)
	cardAttribute  = regexp.MustCompile(`(\w+)="([^"]*)"`)
	cardTitle      = regexp.MustCompile(`<title[^>]*>([^<;]*)`)
	cardStatus     = regexp.MustCompile(`class='status-(ok|warning|error|unknown)`)
	figureWithUnit = regexp.MustCompile(`[\d.]*\d \S[a-zA-Z]*`)
)

// liveAddress returns the fragment that web/card.js gives to the frame of a card.
func liveAddress(t *testing.T, markup string) string {
	card := cardLink.FindStringSubmatch(markup)
	require.NotNil(t, card)
	address := html.UnescapeString(card[2])
	for _, attribute := range cardAttribute.FindAllStringSubmatch(card[1], -1) {
		address += "&" + attribute[1] + "=" + url.QueryEscape(attribute[2])
	}
	return address + "&view=card"
}

// verdictOf returns the status of a picture, and the figures of its headline.
func verdictOf(svg string) (status string, figures []string) {
	headline := strings.Join(strings.Fields(html.UnescapeString(cardTitle.FindStringSubmatch(svg)[1])), " ")
	return cardStatus.FindString(svg), figureWithUnit.FindAllString(headline, -1)
}

// lettersOf reduces a message to its words. A card words a key as the label of its field, and starts sentences where the CLI has semicolons.
func lettersOf(message string) string {
	return strings.ToLower(strings.Join(regexp.MustCompile(`[\pL\d]+`).FindAllString(message, -1), " "))
}

// After each edit, a card has the status and the figures of a command, or that command's reason for a refusal. All cards share one frame,
// because starting the program takes most of the time.
func TestEditedCardEqualsACommand(t *testing.T) {
	detail(t)
	cli, err := builtCLI()
	require.NoError(t, err)
	render := func(format string, args ...string) (out, refusal string) {
		stdout, err := exec.Command(cli, append([]string{"render", "--format", format}, args...)...).Output()
		if failure, refuses := errors.AsType[*exec.ExitError](err); refuses {
			return "", string(failure.Stderr)
		}
		require.NoError(t, err)
		return string(stdout), ""
	}
	released := func(form string) string {
		return strings.ReplaceAll(projectFile(t, "cmd/site/e2e/testdata/"+releasedCards[form]), "https://partsize.github.io/partsize/", siteURL())
	}
	f := newTab(t).navigate(hostPage(t, released(releasedRunbook))).makeInteractive(0, "view=card")

	random := rand.New(rand.NewPCG(1, 2))
	for _, form := range slices.Concat(cardBlocks, defaultBlocks) {
		b := &editedBlock{words: strings.Fields(form), changes: map[string]string{}}
		names := b.fields()
		switch args := b.command(); {
		case form == releasedRunbook: // it has opened the frame
		case releasedCards[form] != "":
			f.follow(liveAddress(t, released(form)))
		default:
			if !slices.Contains(defaultBlocks, form) {
				args = append(args, "fields="+strings.Join(names, ","))
			}
			markup, refusal := render("html", args...)
			require.Empty(t, refusal, form)
			f.follow(liveAddress(t, markup))
		}
		f.wait(fmt.Sprintf(`$$(".card-fields input").map((field) => field.name).join() === %q && !$(".outdated")`, strings.Join(names, ",")))
		for _, i := range random.Perm(len(names)) {
			name, id := names[i], "#card-field-"+strconv.Itoa(i+1)
			label := f.text("label:has(" + id + ")")
			assert.Equal(t, b.isChange(name), strings.Contains(label, "change"), "%s: %s", form, label)
			values := typedValues[name[strings.Index(name, ":")+1:]]
			enter := func(value string) (picture, refusal string) {
				b.set(name, value)
				f.set(id, value)
				f.settle()
				f.waitIdle()
				return render("svg", b.command()...)
			}

			if values.wrong != "" {
				_, refusal := enter(values.wrong)
				f.waitFor(".live-card.outdated #card-notices .notice")
				_, reason, _ := strings.Cut(f.text("#card-notices .notice"), ": ")
				require.NotEmpty(t, reason, "%s: %s", b.command(), f.text("#card-notices"))
				problem, _, _ := strings.Cut(reason, ";")
				if name == "disk.growth" { // its hint has figures of the cluster
					problem = reason
				}
				assert.Contains(t, lettersOf(refusal), lettersOf(problem), b.command())
			}

			want, refusal := enter(strconv.Itoa(values.low+random.IntN(values.high-values.low+1)) + values.unit)
			require.Empty(t, refusal, b.command())
			f.waitGone(".live-card.outdated")
			wantStatus, wantFigures := verdictOf(want)
			status, figures := verdictOf(eval[string](f, `decodeURIComponent($("#card-picture").src)`))
			assert.Equal(t, wantStatus, status, b.command())
			assert.NotEmpty(t, figures, b.command())
			assert.Subset(t, wantFigures, figures, b.command()) // a link may have the shorter form of a headline
		}
	}
}

func TestALockedInputLeavesTheDefaultFields(t *testing.T) {
	detail(t)
	const card = "#v=1&view=cluster&c-source=scenario&topic.produce=5MB/s&disk=9TB&brokers=3&partitions=6&view=card"
	p := newTab(t).navigate(siteURL() + "embed/" + card)
	for _, c := range [][2]string{{"", "throughput,disk,brokers"}, {"produce", "disk,brokers"}, {"c-brokers,c-size", "throughput"}, {"disk", "throughput,brokers"}} {
		if c[0] != "" {
			p.follow(card + "&lock=" + c[0])
		}
		p.wait(fmt.Sprintf(`$$(".card-fields input").map((field) => field.name).join() === %q`, c[1]))
	}
}

func TestADefaultCardIsAccessible(t *testing.T) {
	detail(t)
	axe, markup := axeSource(t), figureCLI(t)("render --format html size brokers=12 disk=2TB disk.used=72% disk.growth=9GB/day")
	p := newTab(t).navigate(siteURL() + "embed/" + liveAddress(t, markup))
	p.waitValue("#card-field-1", "72%")
	p.assertAccessible(axe, "light", 688)
	p.assertAccessible(axe, "dark", 360)
}
