package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

const renderHelp = `usage: partsize render COMMAND [ARGUMENT …] [FLAG …]
       partsize render [LINK | FILE …] [key=value …] [FLAG …]

Draws one answer as a card for documentation: a sentence, a drawing, and a
caption with the inputs and assumptions. Equal input produces equal bytes.

COMMAND is size, cluster, compare, simulate or check, with its own files,
settings and flags. These settings describe the figure:
  fields=KEY,TOPIC:KEY  up to three inputs that readers can change
  vary=KEY:7d,1d,6h     a card for each of two to five values; with
                        --format html, readers get a button for each
  at=TIME               the moment at which the segment files are drawn

Without a command, --view selects the question. LINK is an address copied from
the page, in quotes. Settings override the link and the files.

  --view partition|sizing|tiered|metadata|service|cluster|log
                    The question to answer (default: that of the link or the
                    saved plan, or partition)
  --format svg|md|html
                    svg is the picture. md is the picture linked to the live
                    scenario, with the headline as text. html also lets readers
                    make the card interactive, and is valid MDX.
  --theme auto|light|dark
                    auto follows the reader's colour scheme (default)
  --site URL        Where the site is hosted (default: the link's site,
                    $PARTSIZE_SITE, or ` + defaultSite + `)
  --image URL       Where you saved the SVG, for md and html. Without it, the
                    picture is inline, which GitHub does not show.
  --service NAME    The same as service=NAME
  --topic NAME      The topic to use, if the files contain several

Example:
  partsize render size throughput=50MB/s retention=3d replicas=3 brokers=6

See ` + manualSite + `embedding.html
Exit codes: 0 a card, whatever its verdict, 2 bad input.
`

const defaultSite = "https://partsize.github.io/partsize/"

// cardFlags are the flags that render and docs share.
type cardFlags struct{ theme, site *string }

func newCardFlags(flags *flag.FlagSet) cardFlags {
	return cardFlags{flags.String("theme", "", ""), flags.String("site", "", "")}
}

func (f cardFlags) check() error {
	_, themeErr := parseTheme(*f.theme)
	_, siteErr := parseSite(cmp.Or(*f.site, os.Getenv("PARTSIZE_SITE"), defaultSite))
	return errors.Join(themeErr, siteErr)
}

// placement combines the checked flags with what a link says.
func (f cardFlags) placement(in *cardInput) card.Placement {
	site, _ := parseSite(cmp.Or(*f.site, in.site, os.Getenv("PARTSIZE_SITE"), defaultSite))
	return card.Placement{Site: site, Theme: cmp.Or(chart.Theme(*f.theme), in.theme, chart.Auto), Lock: in.lock}
}

func parseTheme(name string) (chart.Theme, error) {
	if theme := chart.Theme(name); name == "" || slices.Contains([]chart.Theme{chart.Auto, chart.Light, chart.Dark}, theme) {
		return theme, nil
	}
	return "", bad("use auto, light or dark", "unknown theme %q", name)
}

// parseSite returns the URL of a site with a trailing slash. Its error does not repeat the URL, which may contain a password.
func parseSite(text string) (string, error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return "", bad("use a URL such as https://example.com/partsize/, without credentials, query or fragment", "invalid site URL")
	}
	return u.Scheme + "://" + u.Host + strings.TrimSuffix(u.EscapedPath(), "/") + "/", nil
}

func render(t *terminal, args []string) error {
	flags := flag.NewFlagSet("render", flag.ContinueOnError)
	common := newCardFlags(flags)
	format, view := flags.String("format", "svg", ""), flags.String("view", "", "")
	image, input := flags.String("image", "", ""), &inputFlags{flags: flags, contents: map[string][]byte{}}
	selectionFlag(flags, &input.topic, "topic")
	service := selectionFlag(flags, new(string), "service")
	args, command := cutCommand(args)
	others, err := parseArguments(flags, args)
	if err != nil {
		return t.asked(err, renderHelp)
	}
	errs := []error{common.check()}
	if !slices.Contains([]string{"svg", "md", "html"}, *format) {
		errs = append(errs, bad("use svg, md or html", "unknown output format %q", *format))
	}
	in := &cardInput{}
	var links, rest []string
	for _, arg := range others {
		if isLink(arg) && !isFile(arg) {
			links = append(links, arg)
		} else {
			rest = append(rest, arg)
		}
	}
	settings, files := splitArguments(rest)
	switch {
	case len(links) > 1 || len(links) > 0 && len(files) > 0:
		errs = append(errs, bad("specify one link, or files", "render: a link cannot be combined with files or another link"))
	case len(links) == 1:
		errs = append(errs, in.readLink(links[0]))
	}
	if *view != "" {
		settings = append(settings, core.Pair{Key: link.View, Value: *view})
	}
	if *service != "" {
		settings = append(settings, core.Pair{Key: link.Service, Value: *service})
	}
	for _, p := range settings {
		errs = append(errs, in.set(p))
	}
	if in.vary != nil && *image != "" {
		errs = append(errs, bad(`remove --image, or use "partsize docs", which writes all pictures`, "vary needs a picture for each value, and --image names one"))
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	addFiles := func(source *card.Source, settings []core.Pair) error {
		if len(files) == 0 && input.topic == "" && (len(links) > 0 || !slices.ContainsFunc(settings, namesTopic)) {
			return nil
		}
		return t.addCardFiles(source, input, files, settings)
	}
	figure, warnings, err := t.figure(command, in, addFiles)
	if err != nil {
		return t.refuse(err, "text")
	}
	t.warn(warnings)
	if !figure.Cards[0].Linked && *format != "svg" && command == nil {
		t.report("warning: a link cannot hold this scenario, so the picture has no link")
	}
	p := common.placement(in)
	p.Image = *image
	return t.printFigure(figure, p, *format)
}

// figure draws a command, or without one, the view of in. addFiles is as in [cardInput.variants].
func (t *terminal) figure(command []string, in *cardInput, addFiles func(*card.Source, []core.Pair) error) (*card.Figure, []string, error) {
	if command != nil {
		return t.commandFigure(command, in)
	}
	variants, err := in.variants(addFiles)
	if err != nil {
		return nil, nil, err
	}
	return in.figure(variants)
}

func (t *terminal) printFigure(figure *card.Figure, p card.Placement, format string) error {
	var out string
	switch format {
	case "md":
		out = figure.Markdown(p)
	case "html":
		out = figure.HTML(p)
	default:
		out = figure.Cards[0].SVG(p.Theme)
		if len(figure.Cards) > 1 {
			t.report(`warning: an SVG shows only the first value of vary; use --format html or "partsize docs" for all`)
		}
	}
	_, err := io.WriteString(t.out, out)
	return err
}

// namesTopic reports whether a setting is NAME:key=value. A link has its own fields for the metadata topic.
func namesTopic(p core.Pair) bool {
	name, _, isNamed := strings.Cut(p.Key, ":")
	return isNamed && name != core.MetadataTopicName && name != "was"
}

// addCardFiles reads files into a card's source. The settings override them.
func (t *terminal) addCardFiles(source *card.Source, flags *inputFlags, files []string, settings []core.Pair) error {
	in := t.input(flags, files)
	if in.Topic != "" && (source.View == card.Sizing || source.View == card.Cluster) {
		return bad("remove --topic", "--topic: the %s view uses all topics of the files", source.View)
	}
	if len(in.Files) == 1 && len(settings) == 0 && answer.IsDocument(in.Files[0].Data) {
		if plan, _ := answer.DecodeDocument("", in.Files[0].Data); plan.Baseline != nil { // only the link of the plan itself holds both sides
			source.State = answer.LinkOfDocument(plan).With(fieldsKey, source.State.Options.Get(fieldsKey))
			return nil
		}
	}
	for i, p := range link.WithKeys(settings) {
		switch {
		case link.IsOption(p.Key) || p.Key == link.Theme:
		case source.View == card.Service && i < len(settings) && link.IsOption(settings[i].Key):
			in.Settings = append(in.Settings, settings[i]) // the files decide whether it is the load or the purchased throughput
		default:
			in.Settings = append(in.Settings, p)
		}
	}
	s := answer.Load(in)
	source.Files = &fleet.Input{Inventory: s.Inventory(), Settings: link.Pairs(in.Settings).Edits()}
	for _, f := range in.Files {
		source.Files.Files = append(source.Files.Files, fleet.File(f))
	}
	if in.Topic != "" {
		source.Files.Topics = []string{in.Topic}
	}
	if in.Topic == "" {
		askAsPlan(source, s.Question())
	}
	if len(in.Problems) > 0 {
		_, err := answer.Ask(context.Background(), s, answer.Cluster{})
		return t.refuse(err, "text")
	}
	return nil
}

// askAsPlan makes a card answer the question of a saved plan, unless it has its own. q may be nil.
func askAsPlan(source *card.Source, q answer.Question) {
	choose := func(view card.View, option, value string) {
		source.View = cmp.Or(source.View, view)
		if source.View == view && source.State.Options.Get(option) == "" {
			source.State = source.State.With(option, value)
		}
	}
	switch q := q.(type) {
	case answer.Size:
		choose(card.Sizing, link.SolveFor, string(q.For))
	case answer.Cluster:
		source.View = cmp.Or(source.View, card.Cluster)
		if q.Policy != (answer.Cluster{}).Policy {
			choose(card.Cluster, link.ClusterPolicy, q.Policy.String())
		}
	case answer.Service:
		if q.ID != "all" { // no card compares services
			choose(card.Service, link.Service, q.ID)
		}
	}
}

// cardInput collects a link and key=value settings, from the command line or from a Markdown block.
type cardInput struct {
	pairs    link.Pairs
	typed    []string    // the keys that do not come from the link
	given    []core.Pair // the settings that override files
	written  link.Pairs  // the same, under the names that were typed
	vary     *variation
	fields   string
	changes  link.Pairs // one value of vary
	fromLink bool
	view     card.View
	site     string
	theme    chart.Theme
	lock     []string
}

func isLink(text string) bool {
	return strings.HasPrefix(text, "https://") || strings.HasPrefix(text, "http://") || strings.HasPrefix(text, "#") || strings.HasPrefix(text, "v=")
}

// readLink reads the address of the page or of an embed, or only its fragment.
func (in *cardInput) readLink(text string) (err error) {
	address, fragment, found := strings.Cut(text, "#")
	if !found && strings.HasPrefix(text, "v=") {
		address, fragment = "", text
	}
	page := ""
	if address != "" {
		address, _, _ = strings.Cut(address, "?")
		if slash := strings.LastIndex(address, "/"); strings.HasSuffix(address, ".html") {
			address, page = address[:slash+1], strings.TrimSuffix(address[slash+1:], ".html")
		}
		if in.site, err = parseSite(strings.TrimSuffix(strings.TrimSuffix(address, "/"), "/embed")); err != nil {
			return err
		}
	}
	embed, scenario := link.ParseEmbed(fragment)
	state, problems := link.Parse(scenario)
	var errs []error
	for _, problem := range append(problems, embed.Problems...) {
		errs = append(errs, bad("copy the whole link again, and put it in quotes", "invalid link: %s", problem))
	}
	in.fromLink, in.pairs, in.lock = true, slices.Concat(state.Options, state.Pairs()), embed.Locked
	if typed, given := state.Settings.Given("retention.ms"); given { // it may equal the default, but is not assumed
		in.pairs = in.pairs.With("retention.ms", typed)
	}
	if vary := link.Decode(fragment).Get(varyKey); vary != "" {
		in.pairs = in.pairs.Without(varyKey)
		errs = append(errs, in.setVary(vary))
	}
	in.theme, _ = parseTheme(link.Decode(fragment).Get(link.Theme))
	if in.view = card.ViewOf(state); embed.Has(link.PartMetadata) {
		in.view = card.Metadata
	} else if embed.Has(link.PartLog) {
		in.view = card.Log
	} else if in.view == card.Partition && slices.Contains(card.Views(), card.View(page)) {
		in.view = card.View(page)
	}
	return errors.Join(errs...)
}

// set applies a setting, an option of a link, the view, the theme, vary or fields.
func (in *cardInput) set(p core.Pair) (err error) {
	if key := figureKeyLike(p.Key); key != "" && key != p.Key {
		return bad(fmt.Sprintf("did you mean %s?", key), "unknown setting %q", p.Key)
	}
	if p.Key == varyKey {
		return in.setVary(p.Value)
	}
	if p.Key == fieldsKey {
		return in.setFields(p.Value)
	}
	if p == (core.Pair{Key: link.Today, Value: "steady-state"}) { // in a link, that key has the configs of pasted files
		p.Key = "today.state"
	}
	in.written = append(slices.Clip(in.written), p)
	p = realSetting(p)
	if err := checkNotation(p); err != nil {
		return err
	}
	in.given = append(in.given, p)
	return in.apply(p)
}

func (in *cardInput) setFields(list string) error {
	if in.fields != "" || list == "" {
		return bad("write it as fields=throughput,retention", "fields needs one list of names")
	}
	in.fields = list
	return nil
}

// checkNotation reports a usual name, such as retention, with an invalid value. The card reports all other problems.
func checkNotation(p core.Pair) error {
	if isSettingKey(p.Key) || link.IsOption(p.Key) || strings.Contains(p.Key, ":") {
		return nil
	}
	if _, err := link.ReadSetting(p.Key, p.Value); err != nil && core.Problems(err)[0].Problem != core.ProblemUnknownSetting {
		return err
	}
	return nil
}

// realSetting returns a setting under the key that a link has for it. The meaning of an option can depend on the service, so
// it is read later, with all others.
func realSetting(p core.Pair) core.Pair {
	if p.Key = provider.KafkasName(p.Key); link.IsOption(p.Key) {
		return p
	}
	return link.WithKeys(link.Pairs{p})[0]
}

func (in *cardInput) apply(p core.Pair) (err error) {
	switch {
	case p.Key == "":
		return bad("write settings as key=value, such as retention.ms=7d", "a setting has no key")
	case p.Value == "":
		return bad("specify a value, or remove the setting", "%s has no value", p.Key)
	case p.Key == core.MetadataTopicName+":retention.ms":
		in.view = cmp.Or(in.view, card.Metadata)
		return in.apply(core.Pair{Key: "rlmm.config.remote.log.metadata.topic.retention.ms", Value: p.Value})
	case strings.HasPrefix(p.Key, core.MetadataTopicName+":"):
		row := link.Topic{link.NameColumn: core.MetadataTopicName}
		link.TieredList.Set(row, strings.TrimPrefix(p.Key, core.MetadataTopicName+":"), p.Value)
		rows := append(link.TieredList.Parse(in.pairs.Get(link.TieredTopics)), row)
		in.view = cmp.Or(in.view, card.Metadata)
		return in.apply(core.Pair{Key: link.TieredTopics, Value: link.TieredList.Format(rows)})
	case p.Key == link.View:
		in.view = card.View(p.Value)
	case p.Key == link.Theme:
		in.theme, err = parseTheme(p.Value)
	default:
		// A throughput replaces that of the link in either scope.
		if other, ok := map[string]string{"produce": "topic.produce", "topic.produce": "produce"}[p.Key]; ok && !slices.Contains(in.typed, other) {
			in.pairs = in.pairs.Without(other)
		}
		in.pairs, in.typed = in.pairs.With(p.Key, p.Value), append(in.typed, p.Key)
	}
	return err
}

func (in *cardInput) source() card.Source {
	source := card.Source{View: in.view, Changes: in.changes, State: link.State{}.With(fieldsKey, in.fields)}
	has := func(key string) bool { return in.pairs.Get(key) != "" || in.changes.Get(key) != "" }
	implied := link.WithKeys(in.written)[len(in.written):] // what the names say beyond their keys
	for _, p := range append(in.keyedPairs(), implied...) {
		if link.IsOption(p.Key) {
			source.State = source.State.With(p.Key, p.Value)
		} else {
			_ = source.State.Settings.Set(p.Key, p.Value) // card.New reports invalid values
		}
	}
	switch {
	case in.view == "" && in.pairs.Get(link.At) != "":
		source.View = card.Log
	case in.view == "" && in.pairs.Get(link.Service) != "":
		source.View = card.Service
	case in.view == card.Sizing && !in.fromLink && in.pairs.Get(link.SolveFor) == "" && has("disk"):
		// As in "partsize size", the missing value is the one to solve for.
		if !has("brokers") {
			source.State = source.State.With(link.SolveFor, "brokers")
		} else if !source.State.Settings.IsSet(conf.RetentionMs) && !link.Input(in.changes).IsSet(conf.RetentionMs) {
			source.State = source.State.With(link.SolveFor, "retention")
		}
	case in.view == card.Cluster && in.pairs.Get(link.ClusterTopics) == "" && (!in.fromLink || in.pairs.Get(link.View) != link.ClusterView):
		source.State = source.State.With(link.ClusterSource, link.FromScenario) // and not the page's example
	}
	return source
}

// keyedPairs returns the input under the keys of a link. Beside any other load, a link takes "throughput" for the purchased capacity, which
// may be left from another service. A typed one is the write throughput, unless the service sells that value.
func (in *cardInput) keyedPairs() link.Pairs {
	pairs := link.WithKeys(in.pairs)
	isTyped := func(key string) bool { return slices.Contains(in.typed, key) }
	if !isTyped("throughput") || isTyped("produce") || isTyped("topic.produce") {
		return pairs
	}
	rate := link.WithKeys(pairs.Only(link.Service, "throughput")).Get("topic.produce")
	if rate == "" {
		return pairs
	}
	return link.WithKeys(pairs.Without("throughput", "produce").With("topic.produce", rate))
}

// unused warns about options that were typed and that the view ignores.
func (in *cardInput) unused(view card.View) (warnings []string) {
	pairs := in.keyedPairs()
	hasService := pairs.Get(link.Service) != "" || view == card.Service || in.vary != nil && in.vary.name == link.Service
	for _, key := range in.typed {
		switch {
		case !link.IsOption(key) || pairs.Get(key) == "":
		case !slices.Contains(card.OptionsOf(view), key):
			warnings = append(warnings, fmt.Sprintf("the %s view ignores %s", view, key))
		case slices.Contains(link.InstanceKeys, key) && key != "volumes" && !hasService:
			warnings = append(warnings, fmt.Sprintf("without a service, the %s view ignores %s", view, key))
		}
	}
	return warnings
}
