package formats

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// variable is an environment variable of a container.
type variable struct {
	name, value string
	line        int
	external    bool // value only describes where the real value comes from

	node *yaml.Node // to mark as applied; nil in an environment file
	file *file      // that contains the variable
}

// container is a compose service, a container of a pod, or a set of variables without one.
type container struct {
	name, image string
	line        int
	variables   []variable // later ones override earlier ones
	command     []*yaml.Node
	bases       []*file // the other files that have a part of its command
	envFiles    []keyAt // of docker run
	mounts      []keyAt // as SOURCE:DESTINATION
	// interpolate resolves ${NAME} in values. It may be nil.
	interpolate func(name string) (string, bool)
}

// imageRule tells how an image turns variables into broker settings.
type imageRule struct {
	broker  bool // the image is known to be a broker
	other   bool // the image is known not to be a broker
	foreign bool // the image is a broker other than Apache Kafka, with settings of its own
	plain   bool // KAFKA_LOG_RETENTION_HOURS is applied
	cfg     bool // KAFKA_CFG_LOG_RETENTION_HOURS is applied
	bitnami bool // see bitnamiAliases
	topics  bool // KAFKA_CREATE_TOPICS is applied

	confluent bool   // the tag is a version of Confluent Platform
	strimzi   bool   // the tag starts with the operator's version
	logDir    string // the default of log.dirs, if the image has a fixed one
	// setsLogDirs reports that the image always sets log.dirs, so that Kafka ignores log.dir.
	setsLogDirs bool
	// volume is the VOLUME that the image declares for data. Unless something is mounted exactly there, it is on the node's disk.
	volume string
}

var apacheImages = regexp.MustCompile(`(?:^|/)apache/kafka(?:-native)?$`)

var confluentImages = keys("cp-kafka cp-server cp-enterprise-kafka")

// dataVolume is the VOLUME for data in the Dockerfiles of apache/kafka and confluentinc/kafka-images.
const dataVolume = "/var/lib/kafka/data"

// foreignBrokers matches the programs that speak Kafka's protocol, and read no KAFKA_ variable.
var foreignBrokers = regexp.MustCompile(`redpanda|warpstream|bufstream|tansu|pulsar|eventhubs`)

// ruleOf returns the rule of an image. An unknown image is assumed to apply both kinds of variables.
func ruleOf(image string) imageRule {
	repository, _, _ := strings.Cut(strings.ToLower(image), "@")
	if colon := strings.LastIndexByte(repository, ':'); colon > strings.LastIndexByte(repository, '/') {
		repository = repository[:colon]
	}
	name := repository[strings.LastIndexByte(repository, '/')+1:]
	switch {
	case strings.Contains(repository, "bitnami") && (name == "kafka" || name == "bitnami-kafka"):
		return imageRule{broker: true, cfg: true, bitnami: true, logDir: "/bitnami/kafka/data", setsLogDirs: true}
	case name == "confluent-local":
		return imageRule{broker: true, plain: true, confluent: true, logDir: "/tmp/kraft-combined-logs", setsLogDirs: true, volume: dataVolume}
	case slices.Contains(confluentImages, name):
		return imageRule{broker: true, plain: true, confluent: true, logDir: dataVolume, setsLogDirs: true, volume: dataVolume}
	case apacheImages.MatchString(repository): // any variable replaces the image's server.properties
		rule := imageRule{broker: true, plain: true, logDir: "/tmp/kafka-logs"}
		if name != "kafka-native" {
			rule.volume = dataVolume
		}
		return rule
	case strings.HasSuffix(repository, "wurstmeister/kafka"):
		return imageRule{broker: true, plain: true, topics: true, logDir: "/kafka", setsLogDirs: true}
	case strings.HasSuffix(repository, "strimzi/kafka"): // configured with --override only
		return imageRule{broker: true, strimzi: true}
	case foreignBrokers.MatchString(name) && !otherComponent.MatchString(name):
		return imageRule{foreign: true}
	}
	return imageRule{other: otherComponent.MatchString(name), plain: true, cfg: true, topics: true}
}

// bitnamiAliases maps the old variables that Bitnami's image still applies to broker settings. They override KAFKA_CFG_*.
//
// Source: bitnami/containers, libkafka.sh, kafka_create_alias_environment_variables.
var bitnamiAliases = func() map[string]string {
	aliases := map[string]string{
		"KAFKA_LOGS_DIRS": "log.dirs", "KAFKA_SEGMENT_BYTES": "log.segment.bytes", "KAFKA_MAX_MESSAGE_BYTES": "message.max.bytes",
	}
	for _, key := range keys(`broker.id node.id process.roles default.replication.factor log.dirs log.flush.interval.messages
		log.flush.interval.ms log.message.format.version log.retention.bytes log.retention.hours log.segment.bytes
		message.max.bytes num.partitions offsets.topic.replication.factor transaction.state.log.replication.factor`) {
		aliases["KAFKA_"+variableSuffix(key)] = key
	}
	return aliases
}()

func variableSuffix(key string) string { return strings.ToUpper(strings.ReplaceAll(key, ".", "_")) }

var underscores = strings.NewReplacer("___", "-", "__", "_", "_", ".")

// settingOf returns the broker setting that a variable is meant to be, and whether the image applies it.
func (r imageRule) settingOf(name string) (key string, applied bool) {
	if key, ok := bitnamiAliases[name]; ok && r.bitnami {
		return key, true
	}
	if rest, ok := strings.CutPrefix(name, "KAFKA_CFG_"); ok {
		return strings.ToLower(underscores.Replace(rest)), r.cfg
	}
	if rest, ok := strings.CutPrefix(name, "KAFKA_"); ok {
		return strings.ToLower(underscores.Replace(rest)), r.plain
	}
	return "", false
}

// setsStorage reports whether a variable is named like a broker's storage setting.
func (c container) setsStorage() bool {
	return slices.ContainsFunc(c.variables, func(v variable) bool {
		key, _ := imageRule{bitnami: true}.settingOf(v.name)
		return isBrokerOnly(key) && key != "broker.id" && key != "node.id" || v.name == createTopics
	})
}

// identityKeys are settings that only a broker's container has.
var identityKeys = keys("broker.id node.id broker.rack listeners advertised.listeners advertised.host.name process.roles")

// isForeign reports whether a container runs a broker other than Apache Kafka. Its command can show that in any image.
func (c container) isForeign() bool {
	words := c.words()
	for i := 1; i < len(words); i++ {
		if baseName(words[i-1].key) == "redpanda" && words[i].key == "start" {
			return true
		}
	}
	return ruleOf(c.image).foreign
}

// isBroker reports whether a container runs a broker. If lenient, storage settings are enough for an unknown image.
func (c container) isBroker(lenient bool) bool {
	if c.isForeign() { // it matters only if it seems to have Kafka's settings
		return c.setsStorage()
	}
	rule := ruleOf(c.image)
	identified := slices.ContainsFunc(c.variables, func(v variable) bool {
		key, _ := rule.settingOf(v.name)
		return slices.Contains(identityKeys, key) ||
			!rule.other && strings.HasPrefix(key, "log.") && isLogSetting(key)
	})
	if identified || slices.ContainsFunc(c.words(), func(w keyAt) bool { return strings.Contains(w.key, "kafka-server-start") }) {
		return true
	}
	if rule.broker { // with a command of its own, it usually runs Kafka's tools
		return len(c.words()) == 0 || c.setsStorage()
	}
	named := isKafkaChart(c.image) || isKafkaChart(c.name) || strings.Contains(c.name, "broker")
	return !rule.other && c.setsStorage() && (named || lenient && c.image == "")
}

// words returns the words of the container's command.
func (c container) words() (all []keyAt) {
	for _, command := range c.command {
		for _, n := range append([]*yaml.Node{command}, items(command)...) {
			for word := range strings.FieldsSeq(text(n)) {
				all = append(all, keyAt{strings.Trim(word, `"'`), n.Line})
			}
		}
	}
	return all
}

// valueOf returns the value that a container's variables or command give a broker setting, or "". References to its other
// variables are replaced. A value from outside the files is "$".
func (c container) valueOf(key string) (value string) {
	rule := ruleOf(c.image)
	variables := map[string]string{}
	for _, v := range c.variables {
		if variables[v.name] = v.value; v.external {
			variables[v.name] = "$"
		}
		if name, applied := rule.settingOf(v.name); applied && name == key {
			value = variables[v.name]
		}
	}
	for _, word := range c.words() { // --override key=value, or export NAME=value
		name, assigned, ok := strings.Cut(strings.TrimPrefix(word.key, "--override="), "=")
		if setting, applied := rule.settingOf(name); ok && (name == key || applied && setting == key) {
			value = strings.Trim(assigned, `"';`)
		}
	}
	value, _, _ = interpolate(kubernetesReference.ReplaceAllString(value, "$${$1}"), func(name string) (string, bool) {
		value, ok := variables[name]
		return value, ok
	})
	return value
}

var kubernetesReference = regexp.MustCompile(`\$\((\w+)\)`)

// addContainers adds the containers that run brokers, and returns them.
func (f *file) addContainers(all []container) (brokers []container) {
	for _, c := range all {
		if !c.isBroker(true) {
			continue
		}
		if settings, isBroker := f.containerSettings(c); isBroker {
			f.addBroker(c.name, settings)
			brokers = append(brokers, c)
		}
	}
	return brokers
}

// containerSettings returns the broker settings of a container in order of precedence, and adds the topics that it creates.
// isBroker is false for a dedicated KRaft controller, and for a broker other than Apache Kafka.
func (f *file) containerSettings(c container) (all []kafkaconf.Setting, isBroker bool) {
	if c.isForeign() {
		f.skipForeign(c)
		return nil, false
	}
	rule := ruleOf(c.image)
	c.variables = slices.Concat(c.variables, f.exported(c))
	last, roles := map[string]int{}, ""
	for i, v := range c.variables {
		if key, _ := rule.settingOf(v.name); key == "process.roles" {
			roles, _, _ = interpolate(v.value, c.interpolate)
		}
		last[v.name] = i
	}
	if strings.TrimSpace(roles) == "controller" {
		c.skipAsController()
		return nil, false
	}
	f.runs(c.image, c.line)
	var aliased []kafkaconf.Setting
	prefixes := map[bool]string{} // a storage variable with and without CFG_
	for i, v := range c.variables {
		key, applied := rule.settingOf(v.name)
		if key == "" {
			continue
		}
		v.markUsed(f)
		relevant := kafkaconf.IsBrokerSetting(key) && key != "broker.id" && key != "node.id" || isStorageKey(key)
		switch {
		case last[v.name] != i, v.name == createTopics+"_SEPARATOR":
		case v.name == createTopics:
			f.createTopics(c, v, rule)
		case !applied && relevant:
			f.warn(kafkaconf.Harmless, v.line, "%s is not applied, because the image %s ignores it; %s", safe(v.name), safe(c.image), rule.advice(key))
		case applied:
			value, ok := f.expand(c, v, key)
			if s := (kafkaconf.Setting{Key: key, Value: value, Line: v.line}); ok && rule.bitnami && bitnamiAliases[v.name] != "" {
				aliased = append(aliased, s)
			} else if ok {
				all = append(all, s)
			}
			if relevant {
				prefixes[strings.HasPrefix(v.name, "KAFKA_CFG_")] = v.name
			}
		}
	}
	switch {
	case rule.broker:
	case len(prefixes) == 2:
		f.warn(kafkaconf.Harmless, c.line, "both %s and %s are applied, but most images read only one prefix; KAFKA_CFG_ is Bitnami's", safe(prefixes[true]), safe(prefixes[false]))
	case len(prefixes) == 1 && c.image != "":
		f.warn(kafkaconf.Harmless, c.line, "the image %s is not known; its KAFKA_ variables are assumed to be broker settings", safe(c.image))
	}
	all = slices.Concat(all, aliased, f.overrides(c))
	if !slices.ContainsFunc(all, func(s kafkaconf.Setting) bool { return s.Key == rackKey }) {
		f.addRack(c.valueOf(rackKey), c.line) // unresolved, or set by a script
		if rule.topics && slices.ContainsFunc(c.variables, func(v variable) bool { return v.name == "RACK_COMMAND" }) {
			f.addDynamicRack(c.line) // wurstmeister/kafka
		}
	}
	return all, true
}

// skipAsController records that the log settings among the variables of a dedicated controller are no skipped input. It stores no topics.
func (c container) skipAsController() {
	for _, v := range c.variables {
		if key, _ := (imageRule{bitnami: true}).settingOf(v.name); v.file != nil && strings.HasPrefix(key, "log.") {
			v.file.useText(v.name)
		}
	}
}

// skipForeign warns of the storage variables of a broker that ignores them. Its real settings are not among the files.
func (f *file) skipForeign(c container) {
	for _, v := range c.variables {
		if key, _ := (imageRule{}).settingOf(v.name); kafkaconf.IsBrokerSetting(key) && isStorageKey(key) || v.name == createTopics {
			v.markUsed(f)
			f.warn(kafkaconf.Incomplete, v.line, "%s is not applied, because %s is not Apache Kafka, and ignores it; remove it, and specify the broker's real value as a setting",
				safe(v.name), safe(cmp.Or(c.image, c.name)))
		}
	}
}

func (v variable) markUsed(by *file) {
	if v.file == nil {
		return
	}
	if v.file.use(v.node); v.node == nil {
		v.file.useText(v.name)
	}
	v.file.doc.Supporting = v.file.doc.Supporting || v.file != by
}

// advice tells how to set a broker setting in the image.
func (r imageRule) advice(key string) string {
	switch {
	case r.cfg:
		return "use KAFKA_CFG_" + safe(variableSuffix(key))
	case r.plain:
		return "use KAFKA_" + safe(variableSuffix(key))
	}
	return "use --override " + safe(key) + "=VALUE"
}

// overrides reads the --override arguments of kafka-server-start.sh.
func (f *file) overrides(c container) (all []kafkaconf.Setting) {
	words := c.words()
	for i, word := range words {
		pair, inline := strings.CutPrefix(word.key, "--override=")
		key, value, ok := strings.Cut(pair, "=")
		if !ok || !inline && (i == 0 || words[i-1].key != "--override") {
			continue
		}
		if value, ok = f.expand(c, variable{name: key, value: strings.Trim(value, `"'`), line: word.line}, key); ok {
			all = append(all, kafkaconf.Setting{Key: key, Value: value, Line: word.line})
		}
		for _, in := range append([]*file{f}, c.bases...) {
			in.useText(key)
		}
	}
	return all
}

// reference matches $NAME, ${NAME}, ${NAME:-default}, $(NAME) and {{ … }}.
var reference = regexp.MustCompile(`\$\{(\w+)(?:(:?[-=])([^${}]*)|:?\?[^}]*)?\}|\$(\w+)|\$\{[^}]*\}|\$\([^)]*\)?|\{\{[^}]*\}*`)

// interpolate replaces the references in a value. defaulted lists the variables whose default was used.
func interpolate(value string, lookup func(string) (string, bool)) (result string, defaulted []string, ok bool) {
	const maxLength = 1 << 20
	ok = true
	length := 0
	result = reference.ReplaceAllStringFunc(value, func(ref string) string {
		m := reference.FindStringSubmatch(ref)
		name := cmp.Or(m[1], m[4])
		if lookup != nil && name != "" {
			if found, set := lookup(name); set && (found != "" || m[2] == "") {
				if length += len(found); length <= maxLength {
					return found
				}
				m[2] = ""
			}
		}
		if m[2] != "" {
			defaulted = append(defaulted, name)
			return m[3]
		}
		ok = false
		return ref
	})
	return result, defaulted, ok
}

// expand returns the value of a variable that stands for the setting key. Only values of storage settings are ever shown.
func (f *file) expand(c container, v variable, key string) (value string, ok bool) {
	value, defaulted, ok := interpolate(v.value, c.interpolate)
	if ok = ok && !v.external; c.interpolate != nil && f.affectsStorage(key) {
		f.addEnvAlternatives(v.value, c.interpolate)
	}
	switch {
	case !f.affectsStorage(key) && v.name != createTopics:
		if !ok && isStorageKey(key) {
			f.unapplied = append(f.unapplied, keyAt{v.name, v.line})
		}
	case !ok:
		f.unresolved("", key, v.value, v.line, "replace "+safe(v.name)+" with its value, or add the file that defines it")
		if f.rejected == nil {
			f.rejected = map[string]string{}
		}
		f.rejected[key] = safe(v.value)
	case defaulted != nil:
		f.warn(kafkaconf.Harmless, v.line, "%s uses the default value of %s, which the environment can override", safe(v.name), safe(defaulted[0]))
	}
	return value, ok
}

// createTopics is the variable with which wurstmeister/kafka creates topics.
const createTopics = "KAFKA_CREATE_TOPICS"

var configOption = regexp.MustCompile(`--config[= ]+([\w.]+)=(\S*)`)

// createTopics reads name:partitions:replicas[:cleanup.policy], separated by commas. The image passes the last field to a
// shell, so it can carry more --config options.
func (f *file) createTopics(c container, v variable, rule imageRule) {
	if !rule.topics {
		f.warn(kafkaconf.Harmless, v.line, "%s is not applied, because the image %s ignores it", createTopics, safe(c.image))
		return
	}
	value, ok := f.expand(c, v, createTopics)
	if !ok {
		return
	}
	separator := ","
	for _, other := range c.variables {
		if other.name == createTopics+"_SEPARATOR" && other.value != "" {
			separator = strings.NewReplacer(`$$'\n'`, "\n", `$'\n'`, "\n").Replace(other.value)
		}
	}
	for entry := range strings.FieldsFuncSeq(value, func(r rune) bool { return strings.ContainsRune(separator, r) }) {
		fields := strings.SplitN(strings.TrimSpace(entry), ":", 4)
		if len(fields) < 3 {
			if fields[0] != "" {
				f.warn(kafkaconf.Incomplete, v.line, "%s: an entry is not applied; use name:partitions:replicas", createTopics)
			}
			continue
		}
		if f.topicLines[fields[0]] > 0 {
			continue // each broker has the same variable
		}
		node := func(value string) *yaml.Node { return &yaml.Node{Kind: yaml.ScalarNode, Value: value, Line: v.line} }
		replicas, options, _ := strings.Cut(fields[2], " ")
		t := kafkaconf.TopicSettings{Name: fields[0]}
		t.Partitions, t.Replication = f.topicCount(t.Name, "partitions", node(fields[1])), f.topicCount(t.Name, "replication.factor", node(replicas))
		if len(fields) == 4 && fields[3] != "" {
			options += " --config=cleanup.policy=" + fields[3]
		}
		for _, m := range configOption.FindAllStringSubmatch(options, -1) {
			t.Settings = append(t.Settings, kafkaconf.Setting{Key: m[1], Value: m[2], Line: v.line})
		}
		f.addTopic(t, v.line)
		f.describeCreated(declaredTopic{TopicSettings: t, line: v.line})
	}
}

// variablesOf reads variables from a map, from a list of NAME=value, or from a Kubernetes list of name and value.
func (f *file) variablesOf(n *yaml.Node) (all []variable) {
	add := func(name string, value, node *yaml.Node, line int) {
		v := variable{name: name, value: scalar(value), line: line, node: node, file: f}
		if expression, _, ok := placeholder(value); ok && (isTemplate(value) || value.Tag != stringTag) {
			v.value, v.external = expression, true
		} else if value == nil || value.Tag == nullTag {
			v.value, v.external = "$"+name, false // passed through from the host
		}
		all = append(all, v)
	}
	for key, value := range pairs(n) {
		if !isList(value) && (!isMap(value) || isTemplate(value)) {
			add(key.Value, value, value, key.Line)
		}
	}
	for _, item := range items(n) {
		name, from := text(child(item, "name")), child(item, "valueFrom")
		switch ref := child(from, "configMapKeyRef"); {
		case name == "" && text(item) != "":
			name, value, ok := strings.Cut(text(item), "=")
			if !ok {
				value = "$" + name
			}
			all = append(all, variable{name: name, value: value, line: item.Line, node: item, file: f})
		case name == "":
		case from == nil:
			add(name, child(item, "value"), item, item.Line)
		default:
			o, ok := f.set.objects[objectKey{"ConfigMap", text(child(ref, "name"))}]
			if key := text(child(ref, "key")); ok && ref != nil && child(o.root, "data", key) != nil {
				add(name, o.referenced(f, "data", key), item, item.Line)
			} else {
				all = append(all, variable{name: name, value: "valueFrom", external: true, line: item.Line, node: item, file: f})
			}
		}
	}
	return all
}
