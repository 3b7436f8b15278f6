package formats

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// hasContainers reports whether a map is the services of a compose file. kafka-gitops also has a key "services".
func hasContainers(services *yaml.Node) bool {
	for _, service := range pairs(services) {
		if firstChild(service, "image", "build", "environment", "env_file", "extends") != nil {
			return true
		}
	}
	return false
}

// isComposeV1 reports whether a document has services at the top level. Helm values can have an image there, too.
func isComposeV1(root *yaml.Node) bool {
	for _, service := range pairs(root) {
		if child(service, "environment") != nil && text(firstChild(service, "image", "build")) != "" {
			return true
		}
	}
	return false
}

// compose reads the services of a compose file that run brokers or create topics.
func (f *file) compose(services *yaml.Node) {
	byName := map[string]*yaml.Node{}
	for name, service := range pairs(services) {
		byName[name.Value] = service
	}
	var all []container
	lookup := f.interpolation(services)
	for name, service := range pairs(services) {
		if f.set.extended[service] {
			continue
		}
		c := container{name: "service " + name.Value, line: name.Line, interpolate: lookup}
		layers, missing := f.layersOf(service, services)
		for i, l := range layers {
			missing = append(missing, f.addService(&c, l, layers[i+1:])...)
		}
		c.image, _, _ = interpolate(c.image, c.interpolate)
		if f.composeScript(c) {
			useCommands(layers)
		}
		f.warnOfTopicScripts(c)
		if c.isBroker(true) || len(missing) > 0 && len(c.variables) == 0 && c.image == "" && isKafkaChart(name.Value) {
			for _, m := range missing {
				f.missingSource(m.line, m.key)
			}
			all = append(all, c)
		}
	}
	if isSetup := func(c container) bool { return c.isSetup(services) }; slices.ContainsFunc(all, func(c container) bool { return !isSetup(c) }) {
		all = slices.DeleteFunc(all, isSetup)
	}
	// Next to a known broker image, other services with KAFKA_ variables are clients.
	if slices.ContainsFunc(all, func(c container) bool { return ruleOf(c.image).broker }) {
		all = slices.DeleteFunc(all, func(c container) bool { return !c.isBroker(false) })
	}
	ofCluster := f.ofFirstCluster(all)
	brokers := f.addContainers(ofCluster)
	f.wholeBrokers = true
	hasRacks := slices.ContainsFunc(brokers, func(c container) bool { return c.valueOf(rackKey) != "" })
	definition := func(c container) *yaml.Node { return byName[strings.TrimPrefix(c.name, "service ")] }
	isOptional := func(c container) bool { return child(definition(c), "profiles") != nil }
	// One service may stand for the settings of a larger cluster, and profiles may select between alternatives.
	if !hasRacks && (len(brokers) == 1 && len(ofCluster) == len(all) || slices.ContainsFunc(brokers, isOptional)) {
		return
	}
	for _, c := range brokers {
		replicas := f.number(kafkaconf.NoBrokers, "replicas", cmp.Or(child(definition(c), "deploy", "replicas"), child(definition(c), "scale")))
		f.addPool(c.name, cmp.Or(replicas, new(int64(1))), nil, c.line)
		if hasRacks && c.valueOf(rackKey) == "" {
			f.usesRacks(c.line).named[""]++ // Kafka places replicas as if these brokers shared a rack
		}
	}
}

var (
	setupTool   = regexp.MustCompile(`\bkafka-(?:storage|topics|configs|acls)\b`)
	startScript = regexp.MustCompile(`start|launch|entrypoint|kafka\.Kafka|/run(?:\.sh)?\b`)
)

// isSetup reports whether a service exits before the brokers start, as one that formats their log directories does.
func (c container) isSetup(services *yaml.Node) bool {
	for _, service := range pairs(services) {
		if text(child(service, "depends_on", strings.TrimPrefix(c.name, "service "), "condition")) == "service_completed_successfully" {
			return true
		}
	}
	runs := func(program *regexp.Regexp) bool {
		return slices.ContainsFunc(c.words(), func(w keyAt) bool { return program.MatchString(w.key) })
	}
	return runs(setupTool) && !runs(startScript)
}

// addService adds the definition of a service to a container. It returns the files that the service needs but that were not
// provided. later are the definitions that extend it.
func (f *file) addService(c *container, l definition, later []definition) (missing []keyAt) {
	service := l.service
	c.image = cmp.Or(text(child(service, "image")), c.image)
	for _, key := range keys("entrypoint command") {
		command := child(service, key)
		if slices.ContainsFunc(later, func(next definition) bool { return child(next.service, key) != nil }) {
			l.file.use(command) // it is replaced as a whole
			continue
		}
		if command != nil && l.file != f {
			command, c.bases = copyAt(command, l.line), append(c.bases, l.file)
		}
		c.command = append(c.command, command)
	}
	for _, n := range envFileEntries(service) {
		name, line := envFileName(n), cmp.Or(l.line, n.Line)
		if env := l.file.envFile(name); env != nil {
			for _, v := range env.variables {
				v.line = line
				c.variables = append(c.variables, v)
			}
		} else {
			missing = append(missing, keyAt{"env_file " + name, line})
		}
	}
	for _, v := range l.file.variablesOf(child(service, "environment")) {
		v.line = cmp.Or(l.line, v.line)
		c.variables = append(c.variables, v)
	}
	for _, v := range items(child(service, "volumes")) {
		source, destination, _ := strings.Cut(text(v), ":")
		source, destination = cmp.Or(source, text(child(v, "source"))), cmp.Or(destination, text(child(v, "target")))
		f.warnOfMount(*c, source, destination, cmp.Or(l.line, v.Line))
		c.mounts = append(c.mounts, keyAt{source + ":" + destination, cmp.Or(l.line, v.Line)})
	}
	return missing
}

// warnOfMount warns if a container mounts a broker's configuration file. destination may end with a mode such as :ro.
func (f *file) warnOfMount(c container, source, destination string, line int) {
	if destination, _, _ = strings.Cut(destination, ":"); brokerFile.MatchString(path.Base(destination)) {
		f.doc.PartialBroker = true
		f.warnOfKind(kafkaconf.UnreadFile, safe(source), line, "%s mounts %s; add that file to apply its settings", safe(c.name), safe(source))
	}
}

// envFileEntries returns the entries of a service's env_file.
func envFileEntries(service *yaml.Node) []*yaml.Node {
	list := child(service, "env_file")
	return slices.DeleteFunc(append([]*yaml.Node{list}, items(list)...), func(n *yaml.Node) bool { return envFileName(n) == "" })
}

func envFileName(entry *yaml.Node) string { return cmp.Or(text(entry), text(child(entry, "path"))) }

// envFile returns the environment file at a path relative to the file, or else the last one with that base name, or nil.
func (f *file) envFile(name string) (found *file) {
	for _, env := range f.set.envFiles {
		if baseName(env.Name) != baseName(name) {
			continue
		}
		if found = env; path.Clean(slashed(env.Name)) == path.Join(f.dir(), slashed(name)) {
			break
		}
	}
	return found
}

var sampleEnvName = regexp.MustCompile(`(?i)^(?:\.?env[.-](?:example|sample|template|dist)|\.?(?:example|sample|template)\.env)$`)

// isReplacedSample reports whether the file is an example of a .env file that is among the files, too.
func (f *file) isReplacedSample() bool {
	env := f.envFile(".env")
	return env != nil && env.dir() == f.dir() && sampleEnvName.MatchString(baseName(f.Name))
}

// interpolation returns the lookup for ${NAME} in a compose file. Compose reads .env. Without one, the environment files
// that no service names take its place, as with docker compose --env-file.
func (f *file) interpolation(services *yaml.Node) func(string) (string, bool) {
	sources := slices.Clone(f.set.envFiles)
	if env := f.envFile(".env"); env != nil {
		env.doc.Supporting, sources = true, []*file{env}
	} else {
		for _, service := range pairs(services) {
			for _, n := range envFileEntries(service) {
				named := f.envFile(envFileName(n))
				sources = slices.DeleteFunc(sources, func(env *file) bool { return env == named })
			}
		}
	}
	return func(name string) (string, bool) {
		for _, env := range slices.Backward(sources) {
			if value, ok := env.assigned[name]; ok {
				env.doc.Supporting = true
				env.useText(name)
				return value, true
			}
		}
		return "", false
	}
}

func slashed(name string) string { return strings.ReplaceAll(name, `\`, "/") }

// dir returns the directory of the file, with forward slashes.
func (f *file) dir() string { return path.Dir(slashed(f.Name)) }

func baseName(name string) string { return name[strings.LastIndexAny(name, `/\`)+1:] }
