//text:no
package scan

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/output/quote"
)

var plainFlag = regexp.MustCompile(`^--?[\w-]+$`)

// command returns a shell command whose arguments are plain text, whatever they contain.
func command(program string, args ...string) string {
	words := []string{program}
	for _, arg := range args {
		if plainFlag.MatchString(arg) {
			words = append(words, arg)
		} else {
			words = append(words, quote.Shell(arg))
		}
	}
	return strings.Join(words, " ")
}

// tool returns a command of one of Kafka's tools, with the connection of the scan.
func (m *model) tool(program string, args ...string) string {
	connection := []string{"--bootstrap-server", cmp.Or(m.BootstrapServer, "HOST:PORT")}
	if m.in.CommandConfig != "" {
		connection = append(connection, "--command-config", m.in.CommandConfig)
	}
	return command(program, append(connection, args...)...)
}

func (m *model) alter(topic string, setting calc.Pair) string {
	return m.tool("kafka-configs.sh", "--alter", "--entity-type", "topics", "--entity-name", topic, "--add-config",
		setting.Key+"="+setting.Value)
}

// pathArgument keeps a path from being read as a flag.
func pathArgument(path string) string {
	if strings.HasPrefix(path, "-") {
		return "./" + path
	}
	return path
}
