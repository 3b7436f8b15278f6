package answer_test

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

var sizeTargets = []sizing.Target{sizing.Disk, sizing.Brokers, sizing.Retention, "retention.bytes", "throughput", ""}

// drawnSizing is a question about new topics. It may lack input, and nothing may fit.
type drawnSizing struct {
	target   sizing.Target
	topics   []string
	settings string
}

func drawSizing(seed uint64) drawnSizing {
	r := rand.New(rand.NewPCG(seed, 86))
	between := func(low, high int) int { return low + r.IntN(high-low+1) }
	d := drawnSizing{target: sizeTargets[seed%uint64(len(sizeTargets))]}
	hasThroughput := seed/uint64(len(sizeTargets))%3 != 1
	for i := range between(1, 3) {
		name := fmt.Sprint("t", i)
		own := fmt.Sprintf("partitions=%d replication.factor=%d", between(1, 9), between(2, 3))
		switch kind := r.IntN(4); {
		case !hasThroughput && (kind == 0 || d.target == "retention.bytes"):
		case !hasThroughput:
			own += fmt.Sprintf(" retention.bytes=%dMB", between(500, 400_000))
		case kind == 0:
			own += fmt.Sprintf(" topic.produce=%d/s record.value=%d compression.ratio=0.%d", between(500, 9999), between(100, 999), between(3, 9))
		case kind == 1:
			own += fmt.Sprintf(" topic.produce=%dGB/d skew=zipf", between(10, 1500))
		default:
			own += fmt.Sprintf(" topic.produce=%dkB/s", between(100, 9999))
		}
		if d.target != sizing.Retention {
			own += fmt.Sprintf(" retention.ms=%dmin", between(600, 9000))
		}
		for setting := range strings.FieldsSeq(own) {
			d.settings += fmt.Sprintf(" %s:%s", name, setting)
		}
		d.topics = append(d.topics, name)
	}
	if d.target != sizing.Brokers && r.IntN(8) > 0 {
		d.settings += fmt.Sprintf(" brokers=%d", between(4, 8))
	}
	if d.target != sizing.Disk && r.IntN(8) > 0 && (d.target != "" || !hasThroughput) {
		d.settings += fmt.Sprintf(" disk=%d%s", []int{between(1, 3), between(300, 4000), between(300, 4000)}[r.IntN(3)], []string{"GB", "GiB"}[r.IntN(2)])
	}
	d.settings += []string{"", "", " racks=3", " survive=broker"}[r.IntN(4)]
	return d
}

func (d drawnSizing) scenario(placement string) *answer.Scenario {
	return answer.Load(answer.Input{Topics: d.topics, Settings: pairs(d.settings + " " + placement)})
}

// cure supplies what the question is refused for, which must then have an answer.
func (d *drawnSizing) cure(t *testing.T) {
	_, err := answer.Ask(t.Context(), d.scenario(""), answer.Size{For: d.target, AnswerOnly: true})
	refusal, refused := errors.AsType[*answer.Invalid](err)
	if !refused {
		return
	}
	for _, p := range refusal.Problems {
		value := map[string]string{"topic.produce": "1MB/s", "disk": "2TB", "brokers": "4"}[p.Key]
		require.NotEmpty(t, value, p.Text)
		require.NotContains(t, d.settings, " "+p.Key+"=", "it asks for what was given: %s", p.Text)
		d.settings += fmt.Sprintf(" %s=%s", p.Key, value)
	}
}

func TestLawsOfSizing(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(4, 108)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			d := drawSizing(seed)
			d.cure(t)
			t.Log(d.target, d.settings)
			results := map[string]*answer.Answer{}
			for _, placement := range []string{"", "placement=kafka", "placement=balanced"} {
				q := answer.Size{For: d.target, AnswerOnly: true}
				a := ask(t, d.scenario(placement), q)
				q.Leading = true
				checkSumOfHeadline(t, a, ask(t, d.scenario(placement), q))
				results[placement] = a
			}
			kafka, balanced := results["placement=kafka"], results["placement=balanced"]
			assert.Equal(t, solvedValue(t, kafka), solvedValue(t, results[""]), "the result is for Kafka's placement by default")
			assert.Equal(t, kafka.Brief().Status, results[""].Brief().Status)
			checkBalancingHelps(t, kafka, balanced)
		})
	}
}

// solvedValue returns the answer as a number that is higher if the answer is better, or nil if nothing fits.
func solvedValue(t *testing.T, a *answer.Answer) *float64 {
	var out struct {
		Rate   *float64 `json:"topic_produce_bytes_per_second"`
		Factor *float64 `json:"throughput_factor"`
	}
	jsonOf(t, a, &out)
	switch r := a.Detail.(*sizing.Result); {
	case !r.Fits:
		return nil
	case r.SolvedFor == sizing.Disk:
		return new(-float64(*r.DiskBytes))
	case r.SolvedFor == sizing.Brokers:
		return new(-float64(*r.Brokers))
	case r.SolvedFor == sizing.Retention:
		return new(float64(uint64(*r.RetentionMs))) // unlimited is the highest
	case r.SolvedFor == "retention.bytes":
		return new(float64(*r.RetentionBytes))
	case out.Factor != nil:
		return out.Factor
	}
	return out.Rate
}

func checkBalancingHelps(t *testing.T, kafka, balanced *answer.Answer) {
	if plain := solvedValue(t, kafka); plain != nil {
		better := solvedValue(t, balanced)
		require.NotNil(t, better, "only Kafka's placement fits")
		assert.GreaterOrEqual(t, *better, *plain)
	}
}

// checkSumOfHeadline checks the screen of an answer against the plan of the figure that leads.
func checkSumOfHeadline(t *testing.T, a, leading *answer.Answer) {
	var screen strings.Builder
	require.NoError(t, answer.Terminal{Details: true}.Write(&screen, a))
	plan, headline := leading.Plan(), plainSpaces(a.Brief().Headline)
	for _, line := range plan.Breakdown {
		checkProduct(t, line)
	}
	average := slices.IndexFunc(plan.Breakdown, func(l answer.PlanLine) bool { return l.Kind == "average" })
	r := leading.Detail.(*sizing.Result)
	if strings.HasPrefix(headline, "The size limits") {
		require.Positive(t, average)
		assert.Contains(t, headline, plainSpaces(plan.Cases[slices.IndexFunc(plan.Cases, func(c answer.PlanCase) bool { return c.Deciding })].Percent))
		return
	}
	if !r.Fits {
		assert.Negative(t, average, "no figure, so no sum")
		assert.NotContains(t, screen.String(), "Disk needed")
		return
	}
	require.Positive(t, average)
	figure := strings.Index(headline, plainSpaces(plan.SolvedText))
	require.GreaterOrEqual(t, figure, 0, "%q lacks %q", headline, plan.SolvedText)
	assert.NotRegexp(t, `needs (about )?\d|allow \d`, headline[:figure], "another figure comes first")
	assert.Regexp(t, fmt.Sprintf(`÷ %d brokers?$`, *r.Brokers), plainSpaces(plan.Breakdown[average].Note))
	for _, line := range plan.Breakdown {
		_, unit, _ := strings.Cut(line.Value, " ")
		inOtherUnit := len(plan.Placements) == 2 && !strings.HasSuffix(plan.Placements[0].Value, unit) && r.SolvedFor == sizing.Disk // two sums share one
		if (line.Kind == "average" || line.Kind == "disk") && !inOtherUnit {
			assert.Contains(t, screen.String(), line.Value, line.Label)
		}
	}
}

func plainSpaces(text string) string { return strings.Join(strings.Fields(text), " ") }

var (
	operators   = regexp.MustCompile(` [×÷] `)
	factorTerms = regexp.MustCompile(`([\d.]+(?: \d{3}\b)*(?:\.\d+)?) ?(million|billion)? ?([A-Za-z]*)(?:/(\w+))?`)
	secondsIn   = map[string]float64{"ms": 0.001, "s": 1, "min": 60, "h": 3600, "d": 86_400}
)

// factorValue reads a factor such as "15 MB/s" or "1 d 5 h", in bytes and seconds.
func factorValue(t *testing.T, text string) (sum float64) {
	for _, m := range factorTerms.FindAllStringSubmatch(strings.ReplaceAll(text, ",", ""), -1) {
		value, err := strconv.ParseFloat(strings.ReplaceAll(m[1], " ", ""), 64)
		require.NoError(t, err, text)
		value *= map[string]float64{"": 1, "million": 1e6, "billion": 1e9}[m[2]]
		if unit, err := units.ParseBytes("1" + m[3]); err == nil && strings.HasSuffix(m[3], "B") {
			value *= float64(unit)
		} else if seconds, isTime := secondsIn[m[3]]; isTime {
			value *= seconds
		}
		if m[4] != "" {
			value /= secondsIn[m[4]]
		}
		sum += value
	}
	return sum
}

// checkProduct calculates the formula of a line as a reader would.
func checkProduct(t *testing.T, line answer.PlanLine) {
	note := plainSpaces(line.Note)
	signs := operators.FindAllString(note, -1)
	if signs == nil || strings.Contains(note, "about") {
		return
	}
	factors := operators.Split(note, -1)
	product := factorValue(t, factors[0])
	for i, sign := range signs {
		if sign == " × " {
			product *= factorValue(t, factors[i+1])
		} else {
			product /= factorValue(t, factors[i+1])
		}
	}
	number, unit, _ := strings.Cut(line.Value, " ")
	_, decimals, _ := strings.Cut(number, ".")
	lastDigit := factorValue(t, "1 "+unit) / math.Pow10(len(decimals))
	assert.InDelta(t, factorValue(t, line.Value), product, 0.501*lastDigit, "%s = %s", note, line.Value)
}

func TestPrintedFactorsGiveThePrintedProduct(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{
		"throughput=15MB/s replicas=3 brokers=3 disk=2TB",
		"messages=1234567/h message.size=333B compression.ratio=0.3 peak=5x brokers=7 replicas=3",
		"throughput=1234GB/d retention=100h brokers=4 replicas=3 partitions=8 survive=broker",
		"cleanup.policy=compact keys=1234567 message.size=777B messages=900/s brokers=3 replicas=3",
	} {
		for _, line := range ask(t, load(settings), answer.Size{AnswerOnly: true}).Plan().Breakdown {
			checkProduct(t, line)
		}
	}
}
