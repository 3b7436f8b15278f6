package formats

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/kafkafile"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// otherComponent matches the names of programs that work with Kafka but are not brokers.
var otherComponent = regexp.MustCompile(`(?i)(?:^|[^a-z]|kafka)(?:ui|rest|init|setup|cli|kcat|cat|lag)(?:$|[^a-z])|` +
	`connect|exporter|mirror|bridge|drop|manager|` +
	`client|consumer|producer|schema|zookeeper|ksql|control-center|console|minion|cruise|streams|proxy|operator|monitor|topic`)

// isKafkaChart reports whether a chart, or the key of a subchart, is named like a Kafka broker.
func isKafkaChart(name string) bool {
	return strings.Contains(strings.ToLower(name), "kafka") && !otherComponent.MatchString(name)
}

// helmIndex is what the files say about charts, apart from the file that is being read.
type helmIndex struct {
	layers   []layer        // the documents that may be values, in the order in which Helm merges them
	versions map[string]int // the major version of Bitnami's chart by its key in the values, from Chart.yaml
	own      map[string]int // the major version of a chart that may be a copy of Bitnami's, by its directory
}

// indexChart registers the versions of the chart and its subcharts in a document that may be a Chart.yaml.
func (f *file) indexChart(root *yaml.Node) {
	x := &f.set.helm
	// A team's own chart, and a renumbered copy, count from 0 or 1, or by the year.
	major := majorVersion(text(child(root, "version")))
	if baseName(f.Name) == "Chart.yaml" && text(child(root, "name")) == "kafka" && major >= 10 && major < 100 {
		if x.own == nil {
			x.own = map[string]int{}
		}
		x.own[f.dir()] = major
		f.supportsOthers()
	}
	for _, d := range items(child(root, "dependencies")) {
		if text(child(d, "name")) == "kafka" && strings.Contains(text(child(d, "repository")), "bitnami") {
			if x.versions == nil {
				x.versions = map[string]int{}
			}
			x.versions[cmp.Or(text(child(d, "alias")), "kafka")] = majorVersion(text(child(d, "version")))
			f.supportsOthers()
		}
	}
}

var pinnedMajor = regexp.MustCompile(`^[v~^= ]*(\d{1,4})(?:\.[\w*.+-]*)?$`)

// majorVersion returns the major version of 32.4.4, ~32.4 or 32.x. It returns 0 for a range.
func majorVersion(version string) (major int) {
	if m := pinnedMajor.FindStringSubmatch(version); m != nil {
		major, _ = strconv.Atoi(m[1])
	}
	return major
}

// helmRelease reads the spec of Flux's HelmRelease.
func (f *file) helmRelease(spec *yaml.Node) {
	source := child(spec, "chart", "spec")
	name, values := text(child(source, "chart")), child(spec, "values")
	top := chart{named: isKafkaChart(name)}
	// No other chart named kafka has reached version 24.
	major := majorVersion(text(child(source, "version")))
	if name == "kafka" && (major >= firstWithGroups || strings.Contains(text(child(source, "sourceRef", "name")), "bitnami")) {
		top.statedVersion = major
	}
	for _, from := range items(child(spec, "valuesFrom")) {
		ref, at := objectKey{kindOf(from), text(child(from, "name"))}, text(child(from, "targetPath"))
		// A single value is usually a password.
		configures := func(text string) bool { return hasWord(text, keys("config persistence replicacount controlleronly")) }
		switch o, present := f.set.objects[ref]; {
		case !top.named || at != "" && !isStorageKey(at) && !configures(at):
		case !present:
			f.missingSource(from.Line, "valuesFrom "+ref.name)
		case at != "" || configures(text(child(o.root, "data", cmp.Or(text(child(from, "valuesKey")), "values.yaml")))):
			f.warn(kafkaconf.Incomplete, from.Line, "valuesFrom %s is not applied; move its values to spec.values, or %s", safe(ref.name), renderChart)
		}
	}
	f.readCharts(values, top)
}

// candidate is a map in the values that may configure brokers.
type candidate struct {
	path     []string
	values   *yaml.Node
	named    bool // its key is named like Kafka
	evidence evidence
}

// evidence is how clearly a map configures brokers.
type evidence int

const (
	noBroker      evidence = iota
	maybeBroker            // it is where a chart's values are, but a client can have the same keys
	certainBroker          // it has keys that only a broker has
)

// readCharts reads the top level of the values, and the subcharts below it. Values have no identity, so the structure of
// a map decides whether it configures brokers.
func (f *file) readCharts(root *yaml.Node, top chart) {
	if root == nil {
		return
	}
	all := []candidate{{values: root, named: top.named, evidence: evidenceOf(root, true)}}
	if top.named || top.certain {
		all[0].evidence = certainBroker
	}
	all = appendSubcharts(all, all[0])
	certain := slices.ContainsFunc(all, func(c candidate) bool { return c.evidence == certainBroker })
	for _, found := range all {
		if found.evidence == noBroker || found.evidence == maybeBroker && certain {
			f.declaredTopics(found.values, false)
			continue
		}
		c := chart{file: f, values: found.values, named: found.named, certain: top.certain && found.path == nil, statedVersion: top.statedVersion}
		if found.path != nil {
			c.statedVersion = f.set.helm.versions[found.path[len(found.path)-1]]
		} else if fitsBitnamiVersion(root, top.ownVersion) {
			c.statedVersion, c.named = top.ownVersion, true
		}
		c.read()
	}
}

// appendSubcharts appends the maps below a parent that are named like Kafka or that have the structure of a Kafka chart.
func appendSubcharts(all []candidate, parent candidate) []candidate {
	const maxDepth = 4
	for key, value := range pairs(parent.values) {
		name := key.Value
		isGroup := slices.Contains(nodeGroups, name) && (parent.path == nil || parent.evidence != noBroker)
		if !isMap(value) || len(parent.path) == maxDepth || isGroup ||
			otherComponent.MatchString(name) || strings.Contains(strings.ToLower(name), "controller") {
			continue
		}
		c := candidate{path: append(slices.Clip(parent.path), name), values: value, named: isKafkaChart(name)}
		switch {
		case text(child(value, "enabled")) == "false":
			continue
		case c.named:
			c.evidence = evidenceOf(value, parent.path == nil && brokerKey.MatchString(name))
		case ruleOf(imageOf(value)).broker || isBitnamiLayout(value) && hasBrokerConfig(value): // an alias
			c.named, c.evidence = true, certainBroker
		}
		if c.named {
			all = append(all, c)
		}
		all = appendSubcharts(all, c)
	}
	return all
}

var (
	// brokerKey matches the key of a Kafka subchart, and that of Ansible's broker variables.
	brokerKey = regexp.MustCompile(`(?i)^(?:cp-|bitnami-?)?kafka$|broker|server`)
	// clientKey matches the dotted keys that connect a client to Kafka.
	clientKey = regexp.MustCompile(`bootstrap|(?:^|\.)(?:consumer|producer|group\.id|client\.id|acks|hosts?|url|servers)$`)
)

// evidenceOf tells how clearly a map configures brokers. inPlace is true if the map is where a Kafka chart's values are.
func evidenceOf(values *yaml.Node, inPlace bool) evidence {
	switch {
	case isBrokerChart(values):
		return certainBroker
	case inPlace && !isClient(values):
		return maybeBroker
	}
	return noBroker
}

// isBrokerChart reports whether values have keys that no client has.
func isBrokerChart(values *yaml.Node) bool {
	if ruleOf(imageOf(values)).broker || isBitnamiLayout(values) && !otherImage(values) || hasBrokerConfig(values) {
		return true
	}
	for key := range pairs(values) {
		if isServerSetting(flatKey(key.Value)) {
			return true
		}
	}
	return false
}

// hasBrokerConfig reports whether values or their node groups have a configuration or variables with a broker's keys.
func hasBrokerConfig(values *yaml.Node) bool {
	for _, n := range []*yaml.Node{values, child(values, "controller"), child(values, "broker")} {
		for _, key := range configKeys {
			if slices.ContainsFunc(settingNames(configAt(n, key)), isServerSetting) {
				return true
			}
		}
		for _, v := range variableNames(n) {
			if key, _ := (imageRule{bitnami: true}).settingOf(v); isServerSetting(key) {
				return true
			}
		}
	}
	return false
}

// isServerSetting reports whether key is a broker setting that applications do not have under the same name.
func isServerSetting(key string) bool {
	return isBrokerOnly(key) && !slices.Contains(keys("message.max.bytes num.partitions default.replication.factor"), key)
}

// isClient reports whether values connect to a cluster, or run an image that is not a broker.
func isClient(values *yaml.Node) bool {
	for key, value := range pairs(values) {
		if clientKey.MatchString(dotted(key.Value)) || key.Value == "brokers" && (isList(value) || strings.Contains(text(value), ":")) {
			return true
		}
	}
	return otherImage(values) || slices.ContainsFunc(variableNames(values), func(name string) bool {
		return clientKey.MatchString(dotted(name))
	})
}

func imageOf(values *yaml.Node) string {
	return cmp.Or(text(child(values, "image")), text(child(values, "image", "repository")))
}

// otherImage reports whether values name an image that is not named like a broker's.
func otherImage(values *yaml.Node) bool {
	image := imageOf(values)
	return image != "" && !ruleOf(image).broker && !isKafkaChart(baseName(image))
}

// variableNames returns the names of the environment variables in values.
func variableNames(values *yaml.Node) (names []string) {
	for key := range pairs(values) {
		if strings.HasPrefix(key.Value, "KAFKA_") {
			names = append(names, key.Value)
		}
	}
	for _, key := range variableKeys {
		for name := range pairs(child(values, key)) {
			names = append(names, name.Value)
		}
		for _, item := range items(child(values, key)) {
			name, _, _ := strings.Cut(cmp.Or(text(item), text(child(item, "name"))), "=")
			names = append(names, name)
		}
	}
	return names
}

// refuseUnrenderedCharts replaces the errors and warnings of a Helm chart's files with one error, if its templates have
// Kafka content that cannot be read. documents are those of the set's files.
func (s *fileSet) refuseUnrenderedCharts(documents []*inventory.Document) {
	isChart := map[string]bool{}
	for _, f := range s.files {
		isChart[f.dir()] = isChart[f.dir()] || baseName(f.Name) == "Chart.yaml"
	}
	for i, f := range s.files {
		d, end := documents[i], strings.LastIndex("/"+slashed(f.Name), "/templates/")
		if end < 0 || !strings.Contains(f.Body, "{{") {
			continue
		}
		prefix := slashed(f.Name)[:end]
		chart := path.Clean(prefix)
		if isBroken := d.Err != nil && !errors.Is(d.Err, kafkafile.ErrUnrelated); !isBroken && (d.Unresolved == nil || !isChart[chart]) {
			continue
		}
		for k, g := range s.files {
			if isChart[chart] && strings.HasPrefix(slashed(g.Name), prefix) || strings.HasPrefix(slashed(g.Name), prefix+"templates/") {
				documents[k] = &inventory.Document{Format: g.Format, Supporting: true, Detail: &Shape{}}
			}
		}
		documents[i].Err = fmt.Errorf("the file is a template of a Helm chart; render the chart first: helm template %s", chart)
	}
}
