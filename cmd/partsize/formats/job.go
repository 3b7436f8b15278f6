package formats

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// provisioningCommands matches the array in which the job of Bitnami's chart has one quoted command per topic.
//
// Source: bitnami/charts, kafka/templates/provisioning/job.yaml.
var provisioningCommands = regexp.MustCompile(`(?s)\bkafka_provisioning_commands=\((.*?)\n\s*\)`)

// job reads the topics that the containers of a Job create or alter.
func (f *file) job(root, pod *yaml.Node) {
	for _, n := range slices.Concat(items(child(pod, "initContainers")), items(child(pod, "containers"))) {
		if f.provisioningScript(n) {
			continue
		}
		arguments := container{command: []*yaml.Node{child(n, "command"), child(n, "args")}}.arguments()
		if commands, _ := scriptOf(arguments); !changesTopics.MatchString(commands) {
			continue
		}
		c, _ := f.podContainer(root, n) // the variables of a missing source stay unresolved
		for i := range arguments {
			arguments[i].key = f.withReferences(arguments[i].key, c.variables)
		}
		if commands, line := scriptOf(arguments); f.topicScript(c, commands, line) {
			f.use(c.command[0])
			f.use(c.command[1])
		}
	}
}

// provisioningScript reads the topics that a container of Bitnami's rendered chart creates, and reports whether it is one. The rest
// of its script is not applied.
func (f *file) provisioningScript(c *yaml.Node) (found bool) {
	for _, argument := range items(child(c, "args")) {
		script := text(argument)
		at := provisioningCommands.FindStringSubmatchIndex(script)
		if at == nil {
			continue
		}
		before, commands, after := script[:at[2]], script[at[2]:at[3]], script[at[3]:]
		line := firstLine(f.use(argument))
		f.newScript().read(strings.NewReplacer(`\"`, `"`, `"`, "").Replace(commands), line+strings.Count(before, "\n"))
		rest := before + strings.Repeat("\n", strings.Count(commands, "\n")) + after
		f.unapplied = append(f.unapplied, storageKeysIn(rest, line)...)
		found = true
	}
	return found
}
