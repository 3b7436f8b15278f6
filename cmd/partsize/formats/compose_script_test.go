package formats

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/inventory"
)

// composeForms are the ways to write commands into a service. Each gets the commands, one per line.
var composeForms = map[string]func(commands []string) string{
	"a folded text": func(all []string) string {
		return "    command: >\n      bash -c \"\n      " + strings.Join(all, " &&\n      ") + "\n      \"\n"
	},
	"continued lines": func(all []string) string {
		return "    command: >\n      bash -c \"\n        " + strings.ReplaceAll(strings.Join(all, "\n        "), " --", " \\\n          --") + "\n      \"\n"
	},
	"folded continued lines": func(all []string) string {
		return "    command: >\n      sh -c \"" + strings.ReplaceAll(strings.Join(all, "; "), " --", " \\\n      --") + "\"\n"
	},
	"a quoted text for an entrypoint": func(all []string) string {
		return "    entrypoint: ['/bin/sh', '-c']\n    command: |\n      \"\n      # The topics\n      echo \\\"Creating\\\"\n      " + strings.Join(all, "\n      ") + "\n      \"\n"
	},
	"a list": func(all []string) string {
		return "    command:\n      - bash\n      - -ec\n      - |\n        " + strings.Join(all, "\n        ") + "\n"
	},
	"an entrypoint": func(all []string) string {
		return "    entrypoint: wait-for-it kafka:9092 -- sh -c '" + strings.Join(all, " && ") + "'\n"
	},
	"a service for each text": func(all []string) string {
		return eachService(all, func(command string) string { return "    command: " + command + "\n" })
	},
	"a service for each list": func(all []string) string {
		return eachService(all, func(command string) string {
			program, arguments, _ := strings.Cut(command, " ")
			return "    command:\n      - '" + strings.ReplaceAll(arguments, " ", "'\n      - '") + "'\n    entrypoint: " + program + "\n"
		})
	},
}

func eachService(commands []string, form func(string) string) (services string) {
	for i, command := range commands {
		services += fmt.Sprintf("  init-%d:\n    image: confluentinc/cp-kafka:7.5.3\n%s", i, form(command))
	}
	return services
}

func TestAComposeCommandReadsAsItsScriptDoes(t *testing.T) {
	t.Parallel()
	const services = "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.5.3\n    environment: {KAFKA_LOG_RETENTION_HOURS: 48}\n" +
		"  init:\n    image: confluentinc/cp-kafka:7.5.3\n    command: 'true'\n"
	read := func(files ...string) string {
		var sources []inventory.Source
		for i, text := range files {
			sources = append(sources, inventory.Source{Name: []string{"compose.yaml", "topics.sh"}[i], Data: []byte(text)})
		}
		return summary(ReadFiles(sources, inventory.Options{}))
	}
	for seed := range uint64(10) {
		random := rand.New(rand.NewPCG(seed, 7))
		var commands []string
		for i := range 1 + random.IntN(4) {
			command := fmt.Sprintf("kafka-topics --bootstrap-server kafka:9092 --create --topic t%d --partitions %d", i, 1+random.IntN(50))
			for _, option := range []string{" --if-not-exists", " --replication-factor 3", " --config retention.ms=86400000", " --config cleanup.policy=compact,delete"} {
				command += strings.Repeat(option, random.IntN(2))
			}
			commands = append(commands, command)
		}
		want := read(services, strings.Join(commands, "\n"))
		assert.Equal(t, len(commands), strings.Count(want, "topic t"), want)
		for name, form := range composeForms {
			text := form(commands)
			if strings.HasPrefix(text, "    ") { // it replaces the command of the last service
				text = strings.TrimSuffix(services, "    command: 'true'\n") + text
			} else {
				text = services + text
			}
			assert.Equal(t, want, read(text), "%s:\n%s", name, text)
		}
	}
}
