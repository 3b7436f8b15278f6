package formats

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// workload reads the Kafka containers of a pod template.
func (f *file) workload(root, pod *yaml.Node) {
	spec := child(root, "spec")
	for _, v := range items(child(pod, "volumes")) { // an unknown image may be a broker, if it mounts a broker's settings
		for _, source := range append([]*yaml.Node{v}, items(child(v, "projected", "sources"))...) {
			f.set.usedMaps[text(child(source, "configMap", "name"))] = true
		}
	}
	for _, n := range items(child(pod, "containers")) {
		c, missing := f.podContainer(root, n)
		if !c.isBroker(true) {
			continue
		}
		if c.valueOf("process.roles") == "" && f.mountsControllerConfig(pod) {
			c.skipAsController()
			continue
		}
		if first := cmp.Or(f.set.firstBroker.name, c.name); first != c.name && c.isInOtherCluster(f.set.firstBroker) {
			f.skipOtherCluster(c, f.set.firstBroker)
			continue
		}
		for _, m := range missing {
			f.missingSource(m.line, "envFrom "+m.key)
		}
		if settings, isBroker := f.containerSettings(c); isBroker {
			matters := func(s kafkaconf.Setting) bool { return isStorageKey(s.Key) || s.Key == rackKey }
			if slices.ContainsFunc(settings, matters) || !f.mountsConfig(pod) {
				f.addBroker(c.name, settings)
				f.requireServerProperties(pod, n)
			}
			if f.set.workloads == nil {
				f.set.firstBroker = c
			}
			f.useEnvSources(pod, n)
			f.findRackScript(pod)
			f.set.workloads = append(f.set.workloads, objectKey{kindOf(root), nameOf(root)})
			brokers := f.number(kafkaconf.NoBrokers, "replicas", child(spec, "replicas"))
			f.addPods(nameOf(root), brokers, f.dataVolumes(spec, pod, n, c), pod, root.Line)
		}
	}
}

// runsBroker reports whether an object of any kind is a broker's pod, or has its template.
func (f *file) runsBroker(root *yaml.Node) bool {
	pod := cmp.Or(child(root, "spec", "template", "spec"), child(root, "spec"))
	return slices.ContainsFunc(items(child(pod, "containers")), func(n *yaml.Node) bool {
		c, _ := f.podContainer(root, n)
		return c.isBroker(true)
	})
}

// useEnvSources records the ConfigMaps whose entries reach the broker's container n, or the containers that prepare it.
func (f *file) useEnvSources(pod, n *yaml.Node) {
	for _, c := range append([]*yaml.Node{n}, items(child(pod, "initContainers"))...) {
		for _, from := range items(child(c, "envFrom")) {
			f.set.usedMaps[text(child(from, "configMapRef", "name"))] = true
		}
	}
}

// podContainer returns the container n of a workload, and the sources of its variables that are not among the files.
func (f *file) podContainer(root, n *yaml.Node) (c container, missing []keyAt) {
	c = container{name: cmp.Or(nameOf(root), text(child(n, "name"))), image: text(child(n, "image")), line: n.Line}
	c.command = []*yaml.Node{child(n, "command"), child(n, "args")}
	for _, from := range items(child(n, "envFrom")) {
		ref := firstChild(from, "configMapRef", "secretRef")
		name := text(child(ref, "name"))
		if o, ok := f.set.objects[objectKey{"ConfigMap", name}]; ok && child(from, "configMapRef") != nil {
			c.variables = append(c.variables, o.variables(f, text(child(from, "prefix")), from.Line)...)
		} else if ref != nil {
			missing = append(missing, keyAt{name, ref.Line})
		}
	}
	for _, v := range f.variablesOf(child(n, "env")) {
		if !v.external && child(v.node, "valueFrom") == nil {
			v.value = f.withReferences(v.value, c.variables)
		}
		c.variables = append(c.variables, v)
	}
	return c, missing
}

var referenceOrEscape = regexp.MustCompile(`\$\$|` + kubernetesReference.String())

// withReferences replaces $(NAME) as Kubernetes does, before any shell runs. It leaves a reference whose value the files do not show.
func (f *file) withReferences(value string, variables []variable) string {
	budget := 1 << 16 // for what the references add
	return referenceOrEscape.ReplaceAllStringFunc(value, func(ref string) string {
		if ref == "$$" {
			return "$"
		}
		for _, v := range slices.Backward(variables) {
			if "$("+v.name+")" != ref {
				continue
			}
			if budget -= len(v.value); v.external || budget < 0 {
				break
			}
			v.markUsed(f)
			return v.value
		}
		return ref
	})
}

// mountsConfig reports whether a pod mounts a ConfigMap, which may hold its server.properties. It warns of those that are
// not among the files.
func (f *file) mountsConfig(pod *yaml.Node) (mounts bool) {
	for _, v := range items(child(pod, "volumes")) {
		if name := child(v, "configMap", "name"); name != nil {
			mounts = true
			if _, ok := f.set.objects[objectKey{"ConfigMap", text(name)}]; !ok {
				f.missingSource(name.Line, "ConfigMap "+text(name))
			}
		}
	}
	return mounts
}

// requireServerProperties warns of a ConfigMap that the container n mounts as server.properties, and that is not among the files.
func (f *file) requireServerProperties(pod, n *yaml.Node) {
	for _, v := range items(child(pod, "volumes")) {
		name := child(v, "configMap", "name")
		isMounted := slices.ContainsFunc(items(child(n, "volumeMounts")), func(m *yaml.Node) bool {
			return text(child(m, "name")) == text(child(v, "name")) && brokerFile.MatchString(baseName(text(child(m, "mountPath"))))
		})
		if _, present := f.set.objects[objectKey{"ConfigMap", text(name)}]; name != nil && isMounted && !present {
			f.missingSource(name.Line, "ConfigMap "+text(name))
		}
	}
}

// mountsControllerConfig reports whether the ConfigMaps of a pod configure a dedicated KRaft controller, and no broker.
func (f *file) mountsControllerConfig(pod *yaml.Node) (found bool) {
	for _, v := range items(child(pod, "volumes")) {
		o := f.set.objects[objectKey{"ConfigMap", text(child(v, "configMap", "name"))}]
		for key, value := range pairs(child(o.root, "data")) {
			if isBrokerProperties(key.Value, text(value)) {
				return false
			}
			found = found || strings.HasSuffix(key.Value, ".properties") && isControllerProperties(text(value))
		}
	}
	return found
}

// isControllerProperties reports whether text in .properties format configures a dedicated controller, which stores no topics.
func isControllerProperties(content string) bool {
	return strings.Contains(content, "process.roles") && slices.ContainsFunc(kafkaconf.Properties(content), isControllerRole)
}

func isControllerRole(s kafkaconf.Setting) bool {
	return s.Key == "process.roles" && strings.TrimSpace(s.Value) == "controller"
}

// missingSource warns that part of a broker's configuration may be in a file that was not provided.
func (f *file) missingSource(line int, what string) {
	f.doc.PartialBroker = true
	f.warnOfKind(kafkaconf.UnreadFile, safe(what), line, "%s is not among the files; broker settings in it are not applied", safe(what))
}

// variables returns the entries of a ConfigMap as variables of a container in the file by, which refers to it at a line.
func (o object) variables(by *file, prefix string, line int) []variable {
	all := o.file.variablesOf(child(o.root, "data"))
	for i := range all {
		all[i].name = prefix + all[i].name
		if o.file != by {
			all[i].line = line
		}
	}
	return all
}

var brokerFile = regexp.MustCompile(`(?i)^(?:.*[._-])?(?:server|broker|kafka)(?:[._-]?\d+|[._-](?:custom|extra|overrides?))?\.(?:properties|config|conf)(?:\.\w+)?$`)

// configMap reads a ConfigMap that contains server.properties, broker settings, or variables that no container used. Beside the
// workload of a broker, it counts only if it is used.
func (f *file) configMap(root *yaml.Node) {
	data := child(root, "data")
	if data == nil || f.used[data] || strings.Contains(apiGroup(root), "jikkou.io") {
		return
	}
	var settings []kafkaconf.Setting
	var numbered []brokerGroup
	for key, value := range pairs(data) {
		switch {
		case f.used[value]:
		case isBrokerProperties(key.Value, text(value)) && numberedFile.MatchString(key.Value):
			numbered = append(numbered, brokerGroup{name: key.Value, settings: f.settings("", key.Value, value, kafkaSpelling)})
		case isBrokerProperties(key.Value, text(value)):
			settings = append(settings, f.settings("", key.Value, value, kafkaSpelling)...)
		case kafkaconf.IsBrokerSetting(key.Value) && isStorageKey(key.Value):
			if s, ok := f.setting("", key, value, kafkaSpelling); ok {
				settings = append(settings, s)
			}
		}
	}
	c := container{name: nameOf(root), line: root.Line}
	c.variables = slices.DeleteFunc(f.variablesOf(data), func(v variable) bool { return f.used[v.node] })
	if len(f.set.workloads) > 0 && !f.set.usedMaps[nameOf(root)] {
		if settings != nil || numbered != nil || c.setsStorage() && c.valueOf("process.roles") != "controller" {
			f.skipConfigMap(root, c)
		}
		return
	}
	if c.setsStorage() {
		fromVariables, _ := f.containerSettings(c)
		settings = append(settings, fromVariables...)
	}
	for _, own := range numbered {
		f.addBroker(own.name+" of ConfigMap "+nameOf(root), slices.Concat(settings, own.settings))
	}
	if settings != nil && numbered == nil {
		f.addBroker("ConfigMap "+nameOf(root), settings)
	}
}

// skipConfigMap warns that no broker gets the settings of a ConfigMap. c has its variables.
func (f *file) skipConfigMap(root *yaml.Node, c container) {
	for _, v := range c.variables {
		f.useText(v.name)
	}
	f.warn(kafkaconf.Harmless, root.Line, "the settings in ConfigMap %s are not applied, because no broker uses them; add it to envFrom or to the volumes of %s",
		safe(nameOf(root)), safe(f.set.firstBroker.name))
	f.supportsOthers()
}

// numberedFile matches the configuration file of one of several brokers, such as server-1.properties.
var numberedFile = regexp.MustCompile(`\d\.(?:properties|conf)`)

// isBrokerProperties reports whether an entry of a ConfigMap is a broker's configuration file.
func isBrokerProperties(name, content string) bool {
	isProperties := brokerFile.MatchString(name) || strings.HasSuffix(name, ".properties") && !strings.Contains(name, "log4j")
	return isProperties && hasBrokerKey(content)
}

// hasBrokerKey reports whether text in .properties format configures a broker, and not a controller or a client.
func hasBrokerKey(properties string) bool {
	found := false
	for _, s := range kafkaconf.Properties(properties) {
		if isControllerRole(s) {
			return false
		}
		found = found || isBrokerOnly(s.Key)
	}
	return found
}

// isBrokerOnly reports whether key is a broker setting that is not also a topic's or a client's.
func isBrokerOnly(key string) bool {
	return kafkaconf.IsBrokerSetting(key) && !strings.HasPrefix(key, "compression.") && key != "min.insync.replicas" &&
		key != "unclean.leader.election.enable"
}
