package formats

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

var (
	// nodeGroups are the groups of Kafka nodes in Bitnami's chart.
	nodeGroups = keys("controller broker")
	// configKeys are the keys under which charts accept broker settings, lowest precedence first.
	configKeys = keys(`config extraConfig extraConfigYaml overrideConfiguration secretConfig configurationOverrides
		configOverrides brokerConfig serverProperties`)
	// variableKeys are the keys under which charts accept environment variables.
	variableKeys = keys("env environment envOverrides extraEnv customEnv extraEnvVars")
)

// chart reads the values of one Kafka chart.
type chart struct {
	file          *file
	values        *yaml.Node
	named         bool // it is known to be a Kafka chart
	certain       bool // one of the files that were merged has keys that only a broker has
	statedVersion int  // the major version of Bitnami's chart, if a file states it
	ownVersion    int  // that in the Chart.yaml beside the values, which may be of another chart

	image    string
	bitnami  bool
	versions chartVersions
	cache    map[*yaml.Node][]kafkaconf.Setting // of the values that the node groups share
}

// value returns the value at a path, or nil.
func (c *chart) value(path ...string) *yaml.Node { return child(c.values, path...) }

func (c *chart) read() {
	values := c.values
	c.cache = map[*yaml.Node][]kafkaconf.Setting{}
	c.identify()
	var names []string
	found := false
	for _, name := range nodeGroups {
		group := child(values, name)
		if isMap(group) && c.versions.last < firstWithGroups {
			c.file.warn(kafkaconf.Harmless, group.Line, "%s is not applied; Bitnami's chart reads it only from version %d on (%s)",
				name, firstWithGroups, c.versions.evidence)
			continue
		}
		if !isMap(group) || text(c.value(name, "replicaCount")) == "0" || text(c.value(name, "controllerOnly")) == "true" {
			continue
		}
		if name == "broker" && c.value(name, "replicaCount") == nil && firstChild(group, configKeys...) != nil {
			c.file.warn(kafkaconf.Harmless, group.Line, "broker.replicaCount is not set; with the chart's default of 0, the settings under broker have no effect")
		}
		names, found = append(names, name), c.addGroup(name, values, group) || found
	}
	if names == nil {
		found = c.addGroup("kafka", values)
	}
	if c.named || c.certain || found || isBitnamiLayout(values) {
		c.readVersion()
		c.readRacks()
		c.readPools(names)
		if found && names != nil {
			c.addUnconfiguredGroups()
		}
		c.file.isChart = true
	}
	c.file.declaredTopics(values, true)
	c.readProvisioning()
	c.skipDisabled(values)
}

// skipDisabled marks the sections that are switched off as used. Their keys change nothing.
func (c *chart) skipDisabled(n *yaml.Node) {
	for _, section := range pairs(n) {
		if isOff(child(section, "enabled")) {
			c.file.use(section)
		} else {
			c.skipDisabled(section)
		}
	}
}

// isOff reports whether a value is false in YAML 1.1, which Helm reads.
func isOff(n *yaml.Node) bool { return slices.Contains(keys("false no off"), strings.ToLower(text(n))) }

// readVersion reads the Kafka version that the values state.
func (c *chart) readVersion() {
	n := firstChild(c.values, "kafka.version", "kafkaVersion", "kafka_version")
	if n == nil && c.named {
		n = child(c.values, "version")
	}
	const newestKafka = 4 // a higher number is the version of the chart or of Confluent Platform
	if majorVersion(text(n)) > newestKafka {
		c.file.warn(kafkaconf.Harmless, n.Line, "version: %s is not a Kafka version and is not applied; set kafka.version", safe(text(n)))
	} else {
		c.file.version(n)
	}
}

// addGroup adds the brokers of a node group, and reports whether the values configure them. levels are the chart's
// values, then those of the group.
func (c *chart) addGroup(name string, levels ...*yaml.Node) bool {
	var all []kafkaconf.Setting
	configured := false // if the chart ignores the settings, the brokers have Kafka's defaults
	replacement := c.replacement(levels)
	for _, level := range levels {
		if replacement.node == nil {
			all = append(all, c.once(level, func() []kafkaconf.Setting { return c.flatSettings(level) })...)
		}
	}
	for _, key := range configKeys {
		for _, level := range levels {
			n := configAt(level, key)
			if !c.isConfig(key, n) {
				continue
			}
			if configured = true; c.applies(key, n, replacement) {
				all = append(all, c.once(n, func() []kafkaconf.Setting { return c.configSettings(key, n) })...)
			}
		}
	}
	for key := range pairs(c.values) {
		configured = configured || c.versions.first >= firstWithGroups && isServerSetting(flatKey(key.Value))
	}
	all = append(all, c.variableSettings(levels)...)
	if c.named || all != nil {
		for _, level := range levels {
			c.file.chartReferences(level)
		}
	}
	if configured = configured && !replacement.isConfigMap || all != nil; configured {
		c.file.addBroker(name, all)
	}
	return configured
}

// addUnconfiguredGroups adds the node groups that have brokers and no settings of their own. Another group's do not apply to them.
func (c *chart) addUnconfiguredGroups() {
	for _, p := range c.file.doc.Pools {
		levels := []*yaml.Node{c.values, child(c.values, p.Name)}
		if !slices.Contains(nodeGroups, p.Name) || p.Brokers == 0 || c.file.hasBrokerGroup(p.Name) || c.replacement(levels).isConfigMap {
			continue
		}
		if !c.addGroup(p.Name, c.values) {
			c.file.addBroker(p.Name, nil)
		}
		c.file.brokers[len(c.file.brokers)-1].isWhole = true
	}
}

// once returns the settings of a node, and reads them only the first time.
func (c *chart) once(n *yaml.Node, read func() []kafkaconf.Setting) []kafkaconf.Setting {
	if _, done := c.cache[n]; !done {
		c.cache[n] = read()
	}
	return c.cache[n]
}

func configAt(values *yaml.Node, key string) *yaml.Node {
	return cmp.Or(child(values, key, "server"), child(values, key))
}

// isConfig reports whether the value of one of the configKeys contains broker settings.
func (c *chart) isConfig(key string, n *yaml.Node) bool {
	return isBrokerConfig(n, c.named || key == "extraConfig" || key == "configurationOverrides")
}

func (c *chart) configSettings(key string, n *yaml.Node) []kafkaconf.Setting {
	if key == "configurationOverrides" {
		c.file.warnOfExponents(n)
	}
	return c.file.settings("", key, n, kafkaSpelling)
}

// flatSettings reads keys such as logRetentionHours.
func (c *chart) flatSettings(values *yaml.Node) (all []kafkaconf.Setting) {
	usesChartKeys := false
	for key, value := range pairs(values) {
		name := flatKey(key.Value)
		if _, _, template := placeholder(value); name == "" || text(value) == "" && !template || !c.named && !isBrokerOnly(name) {
			continue
		}
		if name == "num.partitions" && child(values, "topics") != nil && !c.named {
			continue
		}
		if c.versions.first >= firstWithGroups {
			c.file.warn(kafkaconf.Harmless, c.file.use(value).Line, "%s is not applied; Bitnami's chart ignores it since version %d, so set %s in %s",
				safe(key.Value), firstWithGroups, name, c.versions.configKey())
			continue
		}
		spell := func(_, value string) (string, string) { return name, withoutUnderscores(value) }
		if s, ok := c.file.setting("", key, value, spell); ok {
			all = append(all, s)
		}
		// Charts have camel case. Keys with dots or underscores are Ansible's, which writes numbers unchanged.
		if !strings.ContainsAny(key.Value, "._-") {
			c.file.warnOfExponent(key.Value, value)
			usesChartKeys = usesChartKeys || strings.HasPrefix(name, "log.")
		}
	}
	if values == c.values {
		all = append(all, c.defaultRetentionBytes(usesChartKeys)...)
	}
	return all
}

// variableSettings reads the environment variables of a node group.
func (c *chart) variableSettings(levels []*yaml.Node) []kafkaconf.Setting {
	broker := container{image: c.image, line: c.values.Line}
	for _, values := range levels {
		for _, key := range variableKeys {
			variables := c.file.variablesOf(child(values, key))
			if key == "customEnv" || key == "envOverrides" {
				c.file.warnOfExponents(child(values, key))
			}
			if key == "extraEnvVars" && variables != nil && c.image == "" {
				broker.image = "bitnami/kafka" // the key is a convention of Bitnami's charts
			}
			broker.variables = append(broker.variables, variables...)
		}
		broker.variables = append(broker.variables, c.file.variablesOf(values)...)
	}
	if !broker.setsStorage() && broker.valueOf(rackKey) == "" {
		return nil
	}
	settings, _ := c.file.containerSettings(broker)
	return settings
}

// chartReferences reports the objects from which a chart loads more broker settings.
func (f *file) chartReferences(values *yaml.Node) {
	for _, key := range keys("existingConfigmap existingSecretConfig extraEnvVarsCM extraEnvVarsSecret") {
		n := child(values, key)
		f.set.usedMaps[text(n)] = true
		switch _, present := f.set.objects[objectKey{"ConfigMap", text(n)}]; {
		case text(n) == "" || present:
		case key == "existingConfigmap":
			f.unresolved("", key, text(n), n.Line, "add the file that contains this ConfigMap; it replaces the chart's server.properties")
		default:
			f.missingSource(n.Line, key+" "+text(n))
		}
	}
}

// isBrokerConfig reports whether a node contains broker settings. If lenient, any Kafka setting or a template is enough.
func isBrokerConfig(n *yaml.Node, lenient bool) bool {
	for _, item := range append([]*yaml.Node{n}, items(n)...) {
		if lenient && (isTemplate(item) || templateOnlyLine.MatchString(text(item))) {
			return true
		}
	}
	return slices.ContainsFunc(settingNames(n), func(key string) bool {
		return isBrokerOnly(key) || key == rackKey || lenient && strings.Contains(key, ".") && isTopicSetting(key)
	})
}

// settingNames returns the keys of a map, of text in .properties format, or of a list of such texts.
func settingNames(n *yaml.Node) (names []string) {
	for key := range pairs(n) {
		names = append(names, key.Value)
	}
	for _, item := range append([]*yaml.Node{n}, items(n)...) {
		for _, s := range kafkaconf.Properties(text(item)) {
			names = append(names, s.Key)
		}
	}
	return names
}

// flatKey returns the broker setting that a key such as logRetentionHours stands for, or "".
func flatKey(key string) string {
	switch key { // Bitnami's own names
	case "maxMessageBytes":
		return "message.max.bytes"
	case "logsDirs":
		return "log.dirs"
	case "brokerId", "nodeId", "logDir":
		return "" // other charts have these, too
	}
	if name := dotted(key); kafkaconf.IsBrokerSetting(name) && strings.Contains(name, ".") {
		return name
	}
	return ""
}

// withoutUnderscores removes the underscores with which charts keep a number a string: _1073741824, _15_000_000.
func withoutUnderscores(value string) string {
	if plain := strings.ReplaceAll(value, "_", ""); plain != "" && strings.Trim(plain, "-0123456789") == "" {
		return plain
	}
	return value
}

func (f *file) warnOfExponents(settings *yaml.Node) {
	for key, value := range pairs(settings) {
		f.warnOfExponent(key.Value, value)
	}
}

// warnOfExponent warns of an unquoted number of seven or more digits. Helm stores it as a float and prints an exponent.
func (f *file) warnOfExponent(key string, value *yaml.Node) {
	x, err := strconv.ParseFloat(scalar(value), 64)
	if (value.Tag == intTag || value.Tag == floatTag) && err == nil && x >= 1e6 && !kafkaconf.IsSecret(key) {
		f.warn(kafkaconf.Harmless, value.Line, "%s: Helm renders the unquoted number %s as %v, which Kafka rejects; put it in quotes", safe(key), scalar(value), x)
	}
}

// readRacks reads the keys that turn rack awareness on.
func (c *chart) readRacks() {
	c.file.strimziRack(c.values) // charts that wrap Strimzi
	if n := child(c.values, "brokerRackAwareness", "enabled"); text(n) == "true" {
		c.file.addDynamicRack(n.Line)
	}
	if n := child(c.values, "brokerRackAssignment"); text(n) != "" && c.versions.first < firstWithOverrides {
		c.file.addDynamicRack(n.Line)
	}
}

// readPools reads the brokers and volumes of the node groups, or of the chart itself if it has no groups.
func (c *chart) readPools(groups []string) {
	values, hasGroups := c.values, groups != nil || c.versions.first >= firstWithGroups
	if size := child(values, "persistence", "size"); size != nil && hasGroups {
		c.file.supportsOthers()
		c.file.warn(kafkaconf.Harmless, size.Line, "persistence.size is not applied; this chart reads controller.persistence and broker.persistence")
	}
	for _, name := range groups {
		c.chartPool(name, child(values, name))
	}
	if hasGroups {
		c.addControllerDefaults()
	} else {
		c.chartPool("kafka", values)
	}
	c.addDefaultVolumes()
}

func (c *chart) chartPool(name string, values *yaml.Node) {
	var volumes []inventory.Volume
	if persistence := child(values, "persistence"); text(child(persistence, "enabled")) != "false" {
		volumes = c.file.volume(child(persistence, "size"), nil)
		if disks := c.file.number(kafkaconf.NoCapacity, "disksPerBroker", child(persistence, "disksPerBroker")); disks != nil && *disks > maxVolumes {
			c.file.warn(kafkaconf.NoCapacity, persistence.Line, "disksPerBroker is larger than %d; the volumes are not applied", maxVolumes)
			volumes = nil
		} else if disks != nil {
			volumes = slices.Repeat(volumes, int(*disks))
		}
	}
	if volumes == nil && isMap(child(values, "storage")) { // charts that wrap Strimzi
		volumes = c.file.strimziStorage(child(values, "storage"))
	}
	var brokers *int64
	for _, key := range keys("replicaCount replicas brokers") {
		// In the values of a client, brokers is an address.
		if n := child(values, key); brokers == nil && n != nil && (key != "brokers" || n.Tag == intTag) {
			brokers = c.file.number(kafkaconf.NoBrokers, key, n)
		}
	}
	c.file.addPods(name, brokers, volumes, values, values.Line)
}

// declaredTopics reads the key topics. In the values of a client, it may only list the topics that the client uses.
func (f *file) declaredTopics(values *yaml.Node, ofBroker bool) {
	topics := child(values, "topics")
	if isList(topics) && (ofBroker || slices.ContainsFunc(items(topics), anyTopic.describes)) || isMap(topics) && f.topics == nil {
		f.topicList(topics, anyTopic, nil, nil)
	}
	if topics != nil && f.topics != nil {
		f.withTopics = append(f.withTopics, values)
	}
}

// warnOfUnusedVolumes warns of a volume beside a list of topics, unless other input has the brokers' volumes, or it is another program's.
func (f *file) warnOfUnusedVolumes() {
	for _, values := range f.withTopics {
		image := cmp.Or(text(child(values, "image")), text(child(values, "image", "repository")))
		for _, key := range keys("storage persistence") {
			size := child(values, key, "size")
			if size == nil || f.used[size] || f.isChart || isOff(child(values, key, "enabled")) || image != "" && !isKafkaChart(baseName(image)) {
				continue
			}
			if _, isKnown := f.set.pools().SmallestVolume(); !isKnown {
				f.warn(kafkaconf.NoCapacity, size.Line, "%s.size: %s is not applied, because the file does not show that it is a broker's volume; set brokers and disk, or %s",
					key, safe(text(size)), renderChart)
			}
		}
	}
}
