package formats

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/kafkaconf"
)

var (
	// envLine matches NAME=value in an env file, a shell script, a Dockerfile or a systemd unit.
	envLine = regexp.MustCompile(`^(?:(?:export|ENV|set|declare -x|-) +|\$env:|Environment="?)?([A-Za-z_]\w*) *(?:=|: )(.*)$`)
	// envSpaced matches the Dockerfile form without an equals sign.
	envSpaced = regexp.MustCompile(`^ENV +(\w+) +(.*)$`)
	// envOption matches the options of docker run, and several assignments on one line.
	envOption = regexp.MustCompile(`(?:^|[\s"'=])(KAFKA_\w+)=("[^"]*"|'[^']*'|[^\s"']*)`)
	imageName = regexp.MustCompile(`(?:^|\s)((?:[\w.:-]+/)+[\w.-]+(?::[\w.-]+)?)`)
	// runCommand matches the start of a command that starts a container.
	runCommand = regexp.MustCompile(`\b(?:docker|podman|nerdctl) +(?:container +)?(?:run|create)\b`)
	// fileOption matches the options of docker run that pass a file of variables, or that mount a path.
	fileOption = regexp.MustCompile(`(?:^|\s)(?:--env-file[= ]+(\S+)|(?:-v|--volume)[= ]+(\S+))`)
	// conditionStart matches a line that starts with if, case or a test, up to the end of the condition.
	conditionStart = regexp.MustCompile(`^(?:(if|case)\s[^;]*|\[.*\]\s*(?:&&|\|\|))`)
)

// loadEnvironment parses a file of environment variables.
func (f *file) loadEnvironment() {
	f.set.envFiles = append(f.set.envFiles, f)
	f.assigned = map[string]string{}
	lookup := func(name string) (string, bool) {
		value, ok := f.assigned[name]
		if ok {
			f.useText(name)
		}
		return value, ok
	}
	budget := maxDocumentBytes // for the values that references add
	var shared []variable      // those outside of commands
	var running *container     // whose command is being read
	var conditions []string    // of the if and case around the line
	test := ""                 // the condition that the line starts with
	add := func(name, value string, line int) {
		if expanded, defaulted, ok := interpolate(value, lookup); ok && defaulted == nil && budget > 0 {
			budget, value = budget-len(expanded), expanded
		}
		f.assigned[name] = value
		v := variable{name: name, value: value, line: line, file: f}
		// A condition that names the variable only gives it a default.
		isOpen := func(condition string) bool { return condition != "" && !strings.Contains(condition, name) }
		if running == nil && (isOpen(test) || slices.ContainsFunc(conditions, isOpen)) {
			if delete(f.assigned, name); isStorageKey(name) {
				v.value, v.external = conditionalExport, true
			}
		}
		f.variables = append(f.variables, v)
		if running != nil {
			running.variables = append(running.variables, v)
		} else {
			shared = append(shared, v)
		}
	}
	number, continued := 0, false
	for line := range strings.Lines(f.Body) {
		number++
		if !continued {
			running = nil
		}
		line, continued = strings.CutSuffix(strings.TrimSpace(line), `\`)
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		uncommented, _, _ := strings.Cut(strings.ReplaceAll(line, "\t", " "), " #")
		if test = ""; conditionStart.MatchString(uncommented) {
			m := conditionStart.FindStringSubmatch(uncommented)
			if test = m[0]; m[1] != "" && len(conditions) < maxDepth {
				conditions = append(conditions, test)
			}
		}
		if len(conditions) > 0 && branchEnd.MatchString(uncommented) {
			conditions = conditions[:len(conditions)-1]
		}
		if runCommand.MatchString(line) {
			f.started = append(f.started, container{name: fmt.Sprintf("the container in line %d", number), line: number, variables: slices.Clone(shared)})
			running = &f.started[len(f.started)-1]
		}
		if running != nil {
			running.addFiles(uncommented, number)
		}
		m := envLine.FindStringSubmatch(line)
		if m == nil {
			m = envSpaced.FindStringSubmatch(line)
		}
		if _, rest, _ := strings.Cut(uncommented, "="); m != nil && !strings.Contains(strings.TrimSpace(rest), " KAFKA_") {
			if strings.HasPrefix(line, `Environment="`) {
				m[2] = strings.TrimSuffix(m[2], `"`)
			}
			add(m[1], unquoted(m[2]), number)
			continue
		}
		for _, m := range envOption.FindAllStringSubmatch(uncommented, -1) {
			add(m[1], unquoted(m[2]), number)
		}
		for _, m := range imageName.FindAllStringSubmatch(uncommented, -1) {
			if rule := ruleOf(m[1]); rule.broker || rule.foreign {
				f.image = m[1]
				if running != nil {
					running.image = m[1]
				}
			}
		}
		f.unapplied = append(f.unapplied, storageKeysIn(envOption.ReplaceAllString(uncommented, " "), number)...)
	}
}

// addFiles records the files that a line of docker run passes to the container.
func (c *container) addFiles(line string, number int) {
	for _, m := range fileOption.FindAllStringSubmatch(withoutQuotes.Replace(line), -1) {
		if m[1] != "" {
			c.envFiles = append(c.envFiles, keyAt{m[1], number})
		} else {
			c.mounts = append(c.mounts, keyAt{m[2], number})
		}
	}
}

// warnOfFiles warns of the files with settings that docker run passes to a broker.
func (f *file) warnOfFiles(c container) {
	for _, env := range c.envFiles {
		if f.envFile(env.key) == nil {
			f.missingSource(env.line, "--env-file "+env.key)
		}
	}
	for _, m := range c.mounts {
		source, destination, _ := strings.Cut(m.key, ":")
		f.warnOfMount(c, source, destination, m.line)
	}
}

// readEnvironment applies the variables of a file that no compose service uses.
func (f *file) readEnvironment() {
	if !f.doc.Supporting && f.isReplacedSample() {
		f.warn(kafkaconf.Harmless, 0, "the example is not applied, because .env replaces it")
		f.supportsOthers()
		return
	}
	if f.doc.Supporting {
		for _, v := range f.variables {
			if isStorageKey(v.name) {
				f.unapplied = append(f.unapplied, keyAt{v.name, v.line})
			}
		}
		return
	}
	for _, v := range f.variables {
		if !strings.HasPrefix(v.name, "KAFKA_") && isStorageKey(v.name) {
			f.unapplied = append(f.unapplied, keyAt{v.name, v.line})
		} else if v.name != createTopics {
			f.unapplied = append(f.unapplied, storageKeysIn(v.value, v.line)...)
		}
	}
	c := container{image: f.image, variables: f.variables}
	if !c.setsStorage() && c.valueOf(rackKey) == "" && !c.isBroker(true) {
		for _, v := range slices.DeleteFunc(slices.Clone(f.variables), func(v variable) bool { return !isStorageKey(v.name) }) {
			f.unapplied = append(f.unapplied, keyAt{v.name, v.line})
		}
		return
	}
	started := slices.DeleteFunc(slices.Clone(f.started), func(c container) bool { return !c.isBroker(true) })
	for _, broker := range started {
		f.warnOfFiles(broker)
	}
	if len(started) > 1 {
		f.wholeBrokers = true
		f.addContainers(f.ofFirstCluster(started))
	} else if settings, isBroker := f.containerSettings(c); isBroker {
		f.addBroker("", settings)
	}
}

// unquoted returns a value without its quotes and without a comment after it.
func unquoted(value string) string {
	value = strings.TrimSpace(value)
	if len(value) > 1 && (value[0] == '"' || value[0] == '\'') {
		if inner, _, ok := strings.Cut(value[1:], value[:1]); ok {
			return inner
		}
	}
	value, _, _ = strings.Cut(strings.ReplaceAll(value, "\t", " "), " #")
	return strings.TrimSuffix(strings.TrimSpace(value), ";")
}
