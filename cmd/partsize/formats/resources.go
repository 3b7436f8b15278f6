package formats

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// The files resources*.go describe each declaration as its tool sees it, with the fields that no reader has applied. Only a
// comparison asks for that, and it decides which of those fields are harmless. See [inventory.Resource].

// describer describes the resources of a file, after all files have been read.
type describer struct {
	file          *file
	mentionsKafka bool // the file has one of Kafka's words
	// accounted are the nodes of all files that a reader has applied, or that another resource has.
	accounted map[*yaml.Node]bool
	pools     map[string]bool
	paths     map[string]bool // of all files, and of the directories with a Kustomization
	readDirs  map[string]bool // the directories with a file that declares topics or brokers, or that is Terraform's
}

// describeResources adds the resources of each file to its document.
func (s *fileSet) describeResources() {
	if !s.options.Resources {
		return
	}
	d := describer{accounted: map[*yaml.Node]bool{}, pools: map[string]bool{}, paths: s.paths(), readDirs: map[string]bool{}}
	for _, f := range s.files {
		maps.Copy(d.accounted, f.used)
		for _, p := range f.doc.Pools {
			d.pools[p.Name] = true
		}
		if f.declaresStorage() || f.isChart || f.module != nil {
			d.readDirs[f.dir()] = true
		}
	}
	for _, d.file = range s.files {
		d.mentionsKafka = d.file.declaresStorage() || hasKafkaWord(d.file.Body)
		d.describeSettings()
		for _, root := range d.file.roots {
			d.describeDocument(root)
		}
		if d.file.err != nil && d.file.roots == nil && d.mentionsKafka {
			d.file.addResource(inventory.Resource{Fields: []inventory.Field{{Value: withoutComments(d.file.Body)}}}, 0)
		}
	}
}

func (f *file) addResource(r inventory.Resource, line int) {
	r.Place = inventory.Place{File: f.Name, Line: int64(line)}
	f.doc.Resources = append(f.doc.Resources, r)
}

// describeSettings adds the settings of the brokers and of each topic, including those that Partsize does not know.
func (d describer) describeSettings() {
	for _, b := range d.file.brokers {
		r := inventory.Resource{Tool: inventory.ToolKafka, Fields: settingFields(b.given)}
		if d.file.wholeBrokers {
			r.Role, r.Address = inventory.RolePart, b.name
		}
		d.file.addResource(r, 0)
		if len(d.file.brokers) > 1 { // where the groups differ, only one value is applied
			differing := slices.DeleteFunc(slices.Clone(b.given), func(s kafkaconf.Setting) bool { return !d.file.affectsStorage(s.Key) || d.file.isShared(s) })
			d.file.addResource(inventory.Resource{Role: inventory.RolePart, Address: "the settings of " + b.name, Fields: settingFields(differing)}, 0)
		}
	}
	if d.file.clusterWide != nil {
		d.file.addResource(inventory.Resource{Tool: inventory.ToolKafka, Fields: settingFields(d.file.clusterWide)}, 0)
	}
	for _, t := range d.file.topics {
		d.file.addResource(inventory.Resource{
			Tool: inventory.ToolKafka, Role: inventory.RolePart, Address: "topic " + t.Name, Fields: settingFields(t.Settings),
		}, int(d.file.topicLines[t.Name]))
	}
}

// isShared reports whether all groups of brokers have a setting.
func (f *file) isShared(s kafkaconf.Setting) bool {
	return !slices.ContainsFunc(f.brokers, func(b brokerGroup) bool {
		return !slices.ContainsFunc(b.given, func(own kafkaconf.Setting) bool { return own.Key == s.Key && own.Value == s.Value })
	})
}

func settingFields(settings []kafkaconf.Setting) (fields []inventory.Field) {
	for _, s := range settings {
		fields = append(fields, inventory.Field{Path: []string{s.Key}, Value: s.Value, Line: int64(s.Line)})
	}
	return fields
}

var (
	valuesName = regexp.MustCompile(`(?i)(?:^|[._-])values(?:[._-].*)?\.ya?ml$`)
	// toolConfig matches the files of linters, bots and editors.
	toolConfig = regexp.MustCompile(`(?i)^(?:\..*|renovate\.json|package(?:-lock)?\.json|mkdocs\.ya?ml|catalog-info\.ya?ml|.*\.schema\.json)$`)
)

func hasKafkaWord(text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(keys("kafka zookeeper kraft strimzi redpanda topic partitions retention. segment. cleanup.policy logretention"),
		func(word string) bool { return strings.Contains(text, word) })
}

// describeDocument describes a YAML or JSON document, unless it cannot affect Kafka's storage.
func (d describer) describeDocument(root *yaml.Node) {
	switch {
	case firstChild(root, "terraform_version", "format_version") != nil: // a plan or a state
		for _, t := range d.file.topics {
			d.file.addResource(inventory.Resource{Tool: inventory.ToolTerraform, Topic: t.Name}, root.Line)
		}
		for _, manifest := range d.file.manifests { // Terraform only hands them to an operator
			d.describeObject(manifest, "")
		}
		for _, change := range items(child(root, "resource_changes")) {
			d.describePlanned(change)
		}
	case d.accounted[root] || len(d.file.doc.Sizes)+len(d.file.doc.Rates)+len(d.file.doc.Loads) > 0:
	case d.file.isKustomization(root) && !strings.Contains(apiGroup(root), "fluxcd"):
		d.describeKustomization(root)
	case kindOf(root) != "" && firstChild(root, "apiVersion", "spec", "items") != nil:
		d.describeObject(root, "")
	case slices.ContainsFunc(items(root), func(item *yaml.Node) bool { return kindOf(item) != "" }):
		for _, item := range items(root) {
			d.describeDocument(item)
		}
	case hasContainers(child(root, "services")):
		d.describeCompose(root, child(root, "services"))
	case isComposeV1(root):
		d.describeCompose(nil, root)
	case d.file.doc.Err == nil:
		d.describeValues(root)
	case toolConfig.MatchString(baseName(d.file.Name)):
	case !d.readDirs[d.file.dir()] && !strings.Contains(d.file.Name, ".tfvars") && !isKafkaChart(baseName(d.file.dir())) &&
		!(d.mentionsKafka && mentionsStorage(d.unread(root))):
	case valuesName.MatchString(baseName(d.file.Name)) || baseName(d.file.Name) == "Chart.yaml":
		d.describeValues(root)
	default: // its keys are the user's own, so none is known to be harmless
		d.file.addResource(inventory.Resource{Fields: []inventory.Field{{Value: fieldsText(d.unread(root))}}}, 0)
	}
}

// describeValues describes a document without a kind. Of the values of an umbrella chart, only Kafka and ZooKeeper count.
func (d describer) describeValues(root *yaml.Node) {
	charts := []candidate{{values: root}}
	subcharts := slices.DeleteFunc(appendSubcharts(nil, charts[0]), func(c candidate) bool { return c.evidence == noBroker })
	if len(subcharts) > 0 && !isBrokerChart(root) {
		charts = subcharts
		for _, key := range keys("global zookeeper cp-zookeeper") {
			d.file.addResource(inventory.Resource{Fields: d.unread(child(root, key), key)}, root.Line)
		}
	}
	for _, c := range charts {
		d.describeChart(c.values)
		d.file.addResource(inventory.Resource{Fields: d.unread(c.values, c.path...)}, root.Line)
	}
}

// describeChart adds the storage of a chart's pools, and the topics of its provisioning job.
//
// Source: bitnami/charts, kafka/templates/provisioning/job.yaml, which runs kafka-topics.sh --create --if-not-exists.
func (d describer) describeChart(values *yaml.Node) {
	if values == nil {
		return
	}
	for _, pool := range append(keys("kafka"), nodeGroups...) {
		group := child(values, pool)
		if pool == "kafka" {
			group = values
		}
		switch {
		case !d.pools[pool] || group == nil:
		case isMap(child(group, "storage")):
			d.describeStrimziStorage(pool, child(group, "storage"))
		default:
			d.describeClaims(inventory.ToolHelm, pool, child(group, "persistence"), "persistence", group.Line)
		}
	}
	if d.pools["controller"] {
		count := child(values, "controller", "replicaCount")
		if text(count) == "3" { // the chart's default
			count = nil
		}
		d.describeQuorum(count, "controller", values.Line)
	}
	topics := child(values, "provisioning", "topics")
	if d.accounted[topics] { // a later file replaces them
		return
	}
	for _, topic := range items(topics) {
		name := text(child(topic, "name"))
		d.file.addResource(inventory.Resource{
			Tool: inventory.ToolHelm, Role: inventory.RolePart, Address: "provisioned topic " + name, Topic: name,
			Fields: d.unread(topic), Retained: true, Unmanaged: true,
		}, topic.Line)
		d.accounted[topic] = true
	}
}

// describeCreated describes a topic of a script. A command that creates a topic does nothing if it exists.
func (f *file) describeCreated(t declaredTopic) {
	if !f.set.options.Resources {
		return
	}
	r := inventory.Resource{Role: inventory.RolePart, Address: "script " + t.Name, Topic: t.Name, Retained: true, Unmanaged: t.altered == nil}
	if !r.Unmanaged {
		r.Ignored = keys("partitions replication.factor")
		for _, s := range t.Settings {
			r.Ignored = append(r.Ignored, s.Key)
		}
		r.Ignored = slices.DeleteFunc(r.Ignored, func(key string) bool { return slices.Contains(t.altered, key) })
	}
	f.addResource(r, t.line)
}

// describeCompose describes the services that run brokers or the metadata quorum, or create topics, and the top level if there are any.
func (d describer) describeCompose(root, services *yaml.Node) {
	lookup := d.file.interpolation(services)
	found := false
	for name, service := range pairs(services) {
		r := inventory.Resource{Address: "service " + name.Value, Fields: d.unread(service)}
		for i := range r.Fields {
			r.Fields[i].Value, _, _ = interpolate(r.Fields[i].Value, lookup)
		}
		if d.file.hasBrokerGroup(r.Address) {
			r.Role = inventory.RoleBrokers
		}
		// An override file may have only a part of a broker's service.
		isPart := child(service, "image") == nil && d.file.set.hasBrokerGroup(r.Address)
		if r.Role != "" || isPart || mentionsStorage(r.Fields) || runsQuorum(r.Fields) {
			d.file.addResource(r, name.Line)
			found = true
		}
	}
	for key, value := range pairs(root) {
		if found && value != services && !strings.HasPrefix(key.Value, "x-") { // an extension counts where it is used
			d.file.addResource(inventory.Resource{Fields: d.unread(value, key.Value)}, key.Line)
		}
	}
}

func (f *file) hasBrokerGroup(name string) bool {
	return slices.ContainsFunc(f.brokers, func(b brokerGroup) bool { return b.name == name })
}

func (s *fileSet) hasBrokerGroup(name string) bool {
	return slices.ContainsFunc(s.files, func(f *file) bool { return f.hasBrokerGroup(name) })
}

// unread returns the fields of a node that nothing accounts for. path leads to the node.
func (d describer) unread(n *yaml.Node, path ...string) []inventory.Field {
	return appendFields(nil, n, path, d.accounted)
}

// appliedArgument matches the parts of a container's command that are read as settings.
var appliedArgument = regexp.MustCompile(`\s*(?:--override[= ]+\S+|^--override$|^[a-z]+(?:\.[a-z]+)+=\S*$)`)

// variableName matches the start of NAME=value in a list of variables. Any other entry may be the rest of a wrapped secret.
var variableName = regexp.MustCompile(`^(?:[A-Z][A-Z0-9]*(?:_+[A-Z0-9]+)+(?:=|$)|[A-Z]{2,8}=\b)`)

// appendFields appends the scalars below a node, without those below an accounted one.
func appendFields(fields []inventory.Field, n *yaml.Node, path []string, accounted map[*yaml.Node]bool) []inventory.Field {
	if n = target(n); n == nil || accounted[n] {
		return fields
	}
	below := func(key string) []string { return append(slices.Clip(path), safe(key)) }
	last := ""
	if len(path) > 0 {
		last = path[len(path)-1]
	}
	for key, value := range pairs(n) {
		fields = appendFields(fields, value, below(key.Value), accounted)
	}
	for _, item := range items(n) {
		name := text(child(item, "name"))
		variable := strings.TrimSuffix(variableName.FindString(text(item)), "=")
		switch {
		case slices.Contains(variableKeys, last) && name+variable != "":
			fields = appendFields(fields, item, below(name+variable), accounted)
		case name != "":
			fields = appendFields(fields, item, below("["+name+"]"), accounted)
		default:
			fields = appendFields(fields, item, path, accounted)
		}
	}
	value := scalar(n)
	if last == "command" || last == "args" {
		value = appliedArgument.ReplaceAllString(value, "")
	}
	if value == "" {
		return fields
	}
	return append(fields, inventory.Field{Path: path, Value: value, Line: int64(n.Line)})
}

// fieldsText returns fields as lines of "key: value", whatever their order and layout in the file.
func fieldsText(fields []inventory.Field) string {
	fields = slices.Clone(fields)
	slices.SortStableFunc(fields, func(a, b inventory.Field) int { return slices.Compare(a.Path, b.Path) })
	var b strings.Builder
	for _, field := range fields {
		b.WriteString(strings.Join(field.Path, "\n") + ": " + field.Value + "\n")
	}
	return b.String()
}

// mentionsStorage reports whether fields declare a topic, or have one of Kafka's storage settings.
func mentionsStorage(fields []inventory.Field) bool {
	text := fieldsText(fields)
	return kafkaSetting.MatchString(text) || kafkaDeclaration.MatchString(text)
}

// runsQuorum reports whether fields are those of a container with ZooKeeper or a KRaft controller.
func runsQuorum(fields []inventory.Field) bool {
	return slices.ContainsFunc(fields, func(f inventory.Field) bool {
		return slices.Contains(f.Path, "image") && zooKeeperImage.MatchString(f.Value) ||
			slices.ContainsFunc(f.Path, func(key string) bool { return strings.HasSuffix(key, "_PROCESS_ROLES") })
	})
}

var zooKeeperImage = regexp.MustCompile(`zookeeper(?:[:@]|$)`)

var commentLine = regexp.MustCompile(`(?m)^\s*(?:#|//).*$`)

// withoutComments returns source text without its comment lines and its spacing.
func withoutComments(source string) string {
	return strings.Join(strings.Fields(commentLine.ReplaceAllString(source, "")), " ")
}
