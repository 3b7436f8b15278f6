package formats

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file finds the documents that are the values of one Kafka chart, merges them as Helm does, and reads the result.

// layer is a document of values.
type layer struct {
	file *file
	root *yaml.Node
}

// release is the values of one chart, in the order in which Helm merges them.
type release struct {
	path     []string // to the values of Kafka's chart; nil unless it is a subchart
	layers   []layer
	replaced map[*yaml.Node]bool // the values that a later layer replaces
}

func (r *release) last() layer { return r.layers[len(r.layers)-1] }

// chart returns what is known of the top level of the merged values. They may have lost the keys that identified it.
func (r *release) chart() chart {
	c := chart{certain: r.path == nil && len(r.layers) > 1}
	for _, l := range r.layers {
		c.ownVersion = max(c.ownVersion, l.file.set.helm.own[l.file.dir()])
	}
	return c
}

// maxLayers limits the documents of one release, and maxValuesFiles those among which they are searched. Others are read alone.
const (
	maxLayers      = 20
	maxValuesFiles = 1000
)

// helmValues registers a document that may be Helm values. An entry of a list is none, but may have a chart's structure.
func (f *file) helmValues(root *yaml.Node) {
	x := &f.set.helm
	if len(x.layers) == maxValuesFiles || !slices.Contains(f.roots, root) {
		f.readCharts(root, chart{})
		return
	}
	position := slices.IndexFunc(x.layers, func(l layer) bool { return f.hasDefaultsOf(l.file) })
	if position < 0 {
		position = len(x.layers)
	} else if !f.isInChart() { // then it may be passed with -f after a shared file, which it overrides
		for i, l := range x.layers {
			if sharedName.MatchString(l.file.Name) {
				position = max(position, i+1)
			}
		}
	}
	x.layers = slices.Insert(x.layers, position, layer{f, root})
}

// isInChart reports whether a Chart.yaml is in the file's directory.
func (f *file) isInChart() bool {
	return slices.ContainsFunc(f.set.files, func(g *file) bool { return baseName(g.Name) == "Chart.yaml" && g.dir() == f.dir() })
}

// readHelmValues reads the registered documents.
func (s *fileSet) readHelmValues() {
	open := slices.DeleteFunc(s.helm.layers, func(l layer) bool { return l.file.err != nil })
	for _, anchor := range slices.Clone(open) {
		path, isChart := chartPath(anchor.root)
		if !isChart || !slices.Contains(open, anchor) {
			continue
		}
		r := release{path: path, replaced: map[*yaml.Node]bool{}}
		for _, l := range open {
			if l == anchor || len(r.layers) < maxLayers && l.continues(anchor, path) {
				r.layers = append(r.layers, l)
			}
		}
		if r.read() {
			open = slices.DeleteFunc(open, func(l layer) bool { return slices.Contains(r.layers, l) })
		}
	}
	for _, l := range open {
		l.file.readCharts(l.root, chart{ownVersion: s.helm.own[l.file.dir()]})
	}
}

// chartPath returns where a document has values that only a Kafka chart has. The chart may be switched off.
func chartPath(root *yaml.Node) (path []string, found bool) {
	for _, c := range appendSubcharts([]candidate{{evidence: evidenceOf(root, false)}}, candidate{values: root}) {
		if c.evidence == certainBroker {
			return c.path, true
		}
	}
	for key, values := range pairs(root) {
		if isKafkaChart(key.Value) && isBrokerChart(values) {
			return []string{key.Value}, true
		}
	}
	return nil, false
}

// hasDefaultsOf reports whether a file has the values from which Helm starts for another, wherever it is listed: values.yaml
// for prod.yaml and envs/prod/values.yaml, or kafka-values.yaml for kafka-values-prod.yaml.
func (f *file) hasDefaultsOf(other *file) bool {
	stem := strings.TrimSuffix(strings.TrimSuffix(baseName(f.Name), ".yaml"), ".yml")
	switch {
	case !strings.HasSuffix(stem, "values"):
		return false
	case f.dir() == other.dir():
		return f.Name != other.Name && (stem == "values" || strings.HasPrefix(baseName(other.Name), stem))
	}
	return stem == "values" && (f.dir() == "." || strings.HasPrefix(other.dir(), f.dir()+"/"))
}

// sharedName matches the files whose name says that several environments start from them.
var sharedName = regexp.MustCompile(`(?:^|[/\\._-])(?:base|common|defaults?|global|shared)(?:[/\\._-]values)?\.ya?ml$`)

// isBaseOf reports whether another file is meant to override this one. Otherwise, the two may be for different environments.
func (f *file) isBaseOf(other *file) bool {
	return f.hasDefaultsOf(other) || sharedName.MatchString(f.Name)
}

// continues reports whether a document is for the chart that another one configures at a path. Other charts have the same keys.
func (l layer) continues(anchor layer, path []string) bool {
	values, known := child(l.root, path...), child(anchor.root, path...)
	isBeside := l.file.dir() == anchor.file.dir() && (l.file.isBaseOf(anchor.file) || anchor.file.isBaseOf(l.file))
	switch {
	case isBrokerChart(values):
		return true
	case !isMap(values) || isClient(values):
		return false
	case isBeside && (valuesName.MatchString(baseName(l.file.Name)) || firstChild(values, nodeGroups...) != nil):
		return true
	case path != nil: // an application may list the topics that it uses under the same key
		return isBeside || child(values, "topics") == nil
	}
	hasBitnamiTag := strings.Contains(text(child(values, "image", "tag")), "-debian-")
	return hasBitnamiTag || child(values, "provisioning") != nil || onlyScales(values, known) ||
		replacesSettings(values, known, l.file.dir() == anchor.file.dir())
}

// onlyScales reports whether values set the number of brokers of a chart with node groups, and have no key that it lacks.
func onlyScales(values, known *yaml.Node) bool {
	for key := range pairs(values) {
		if !slices.Contains(nodeGroups, key.Value) && child(known, key.Value) == nil {
			return false
		}
	}
	hasGroups := firstChild(known, nodeGroups...) != nil || isBitnamiLayout(known)
	return hasGroups && child(values, "broker", "replicaCount") != nil
}

// replacesSettings reports whether values replace a chart's config or variables with Kafka's settings. In the chart's
// directory, an empty value and a key such as extraEnvVars need no such setting.
func replacesSettings(values, known *yaml.Node, inSameDir bool) bool {
	for _, path := range [][]string{nil, {"controller"}, {"broker"}} {
		own, old := child(values, path...), child(known, path...)
		hasVariables := slices.ContainsFunc(variableNames(own), func(name string) bool { return strings.HasPrefix(name, "KAFKA_CFG_") })
		for key, value := range pairs(own) {
			if child(old, key.Value) == nil || !slices.Contains(configKeys, key.Value) && !slices.Contains(variableKeys, key.Value) {
				continue
			}
			isKafkas := hasVariables || slices.ContainsFunc(settingNames(value), kafkaconf.IsBrokerSetting)
			if isKafkas || inSameDir && (strings.HasPrefix(key.Value, "extra") || !hasEntries(value)) {
				return true
			}
		}
	}
	return false
}

// read reads the merged values as those of the last file. It reads nothing and returns false if the chart is switched off, or
// if there is nothing to merge or to compare.
func (r *release) read() bool {
	last := r.last()
	if len(r.layers) == 1 && !last.file.set.options.Resources {
		return false
	}
	var before, merged *yaml.Node
	var stages []*file
	for _, l := range r.layers {
		before, merged = merged, mergeValues(merged, l.root, r.replaced)
		stages = append(stages, l.file.readAlone(merged, r.chart()))
	}
	if !stages[len(stages)-1].isChart {
		return false
	}
	r.addAlternatives(stages)
	r.compareEnvironments(storageOf(stages[len(stages)-1]))
	r.compareOrders(storageOf(stages[len(stages)-1]))
	if before != nil { // a file has no lines of another, so the earlier values get its first
		merged = mergeValues(copyAt(before, last.root.Line), last.root, r.replaced)
	}
	last.file.readCharts(merged, r.chart())
	if last.file.brokers == nil && slices.ContainsFunc(stages, func(f *file) bool { return f.brokers != nil }) {
		last.file.addBroker("kafka", nil) // all their settings were replaced, so they have Kafka's defaults
	}
	for _, l := range r.layers {
		r.markApplied(l.file, l.root, merged, last.file.used)
		for key := range last.file.appliedText {
			l.file.useText(key)
		}
		if l.file != last.file {
			l.file.isChart, l.file.doc.Supporting, last.file.doc.Supporting = true, true, true
			l.file.warn(kafkaconf.Harmless, 0, "the file is merged into %s, as Helm does", safe(last.file.Name))
		}
	}
	return true
}

// mergeValues returns next on top of old, which may be nil, and changes neither. Helm merges only maps: a later string, list or
// null replaces the whole value of its key, which is then added to replaced.
//
// Source: helm/helm, pkg/cli/values, Options.MergeValues.
func mergeValues(old, next *yaml.Node, replaced map[*yaml.Node]bool) *yaml.Node {
	if !isMap(old) || !isMap(next) || isTemplate(old) || isTemplate(next) {
		replaced[old] = true
		return next
	}
	merged := &yaml.Node{Kind: yaml.MappingNode, Line: next.Line}
	position := map[string]int{}
	for _, values := range []*yaml.Node{old, next} {
		for key, value := range pairs(values) {
			if i, again := position[key.Value]; again {
				merged.Content[i], merged.Content[i+1] = key, mergeValues(merged.Content[i+1], value, replaced)
			} else {
				position[key.Value] = len(merged.Content)
				merged.Content = append(merged.Content, key, value)
			}
		}
	}
	return merged
}

// readAlone returns what some values would declare in this file, without adding that to it.
func (f *file) readAlone(values *yaml.Node, top chart) *file {
	scratch := &file{Text: f.Text, set: newFileSet(f.set.options)}
	scratch.set.helm.versions = f.set.helm.versions
	scratch.readCharts(values, top)
	return scratch
}

// markApplied marks the parts of a file's own value that were applied as a part of the merged one, or that were replaced.
func (r *release) markApplied(f *file, own, merged *yaml.Node, used map[*yaml.Node]bool) {
	own, merged = target(own), target(merged)
	if merged == nil || used[merged] || r.replaced[own] {
		f.use(own)
		return
	}
	byKey := map[string]*yaml.Node{}
	for key, value := range pairs(merged) {
		byKey[key.Value] = value
	}
	for key, value := range pairs(own) {
		r.markApplied(f, value, byKey[key.Value], used)
	}
	for i, item := range items(own)[:min(len(items(own)), len(items(merged)))] {
		r.markApplied(f, item, items(merged)[i], used)
	}
}
