package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

func TestWrappedSecretIsNeverShown(t *testing.T) {
	t.Parallel()
	const properties = "    log.retention.hours=1\n    ssl.key.password=\n    LINE\n"
	for name, content := range map[string]string{
		"server.properties": properties,
		"values.yaml":       "extraConfig: |\n" + properties,
		"map.yaml":          "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka}\ndata:\n  server.properties: |\n" + properties,
		"main.tf":           "resource \"aws_msk_configuration\" \"a\" {\nserver_properties = <<END\n" + properties + "END\n}\n",
		"kafka.env":         "KAFKA_LOG_RETENTION_HOURS=1\nKAFKA_SSL_KEY_PASSWORD=\nLINE\n",
		"compose.yaml":      "services:\n  kafka:\n    image: apache/kafka\n    environment:\n    - KAFKA_SSL_KEY_PASSWORD=\n    - LINE\n",
	} {
		base := tree(t, name, strings.Replace(content, "LINE", "", 1))
		for _, secret := range []string{"Hunter2", "HUNTER2==", "hunter2.segment", "hunter2.a=b"} {
			head := tree(t, name, strings.Replace(content, "LINE", secret, 1))
			for _, args := range [][]string{{"compare", head, "--before", base, "--json"}, {"compare", base, "--before", head, "--format", "md"}, {"read", head}} {
				exit, stdout, stderr := runIn(t, args...)
				assert.Equal(t, exitDone, exit, stderr)
				assert.NotContains(t, strings.ToLower(stdout+stderr), "hunter2", name)
			}
		}
	}
}

func TestAnErrorOfSyntaxShowsNoSecret(t *testing.T) {
	t.Parallel()
	const marks, topic = "*&!'\"", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: a}\nspec:\n  partitions: 1\n"
	files := map[string]string{
		"block.yaml":   topic + "  password: SECRET\nBROKEN",
		"flow.yaml":    topic + "  sasl: {password: SECRET, user: a}\nBROKEN",
		"tagged.yaml":  topic + "  password: !!int SECRET\nBROKEN",
		"wrapped.yaml": topic + "  password:\n  SECRET: a\n  SECRET: b\nBROKEN",
		"topic.json":   "{\"kind\": \"KafkaTopic\", \"spec\": {\"partitions\": 1}, \"password\": SECRET}\nBROKEN",
		"main.tf":      "resource \"kafka_topic\" \"a\" {\n  password = SECRET\n}\nBROKEN",
	}
	random := rand.New(rand.NewPCG(1, 10))
	draw := func() string {
		var text []byte
		for range random.IntN(3) {
			text = append(text, marks[random.IntN(len(marks))])
		}
		return string(text)
	}
	secrets := []string{"*hunter2'hunter2"}
	for range 40 {
		secrets = append(secrets, draw()+"hunter2"+draw()+"hunter2"+draw())
	}
	for _, secret := range secrets {
		broken := []string{"a: [", "\tb: c", "d: \"", " e\nf"}[random.IntN(4)]
		for name, content := range files {
			data := strings.NewReplacer("SECRET", secret, "BROKEN", broken).Replace(content)
			inv := formats.ReadFiles([]inventory.Source{{Name: name, Data: []byte(data)}}, inventory.Options{})
			assert.NotContains(t, fmt.Sprint(inv.Err(), inv.Warnings, inv.Problems), "hunter2", data)
			if strings.HasSuffix(name, ".yaml") {
				assert.Regexp(t, `line \d`, inv.Err(), data)
			}
		}
	}
}
