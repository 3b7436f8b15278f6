package formats

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/inventory"
)

// summaryOf reads files, which are given as names and contents in turn.
func summaryOf(files ...string) string {
	var sources []inventory.Source
	for i := 0; i < len(files); i += 2 {
		sources = append(sources, inventory.Source{Name: files[i], Data: []byte(files[i+1])})
	}
	return summary(ReadFiles(sources, inventory.Options{}))
}

const createOrders = "kafka-topics.sh --bootstrap-server k:9092 --create --topic orders --partitions 3"

func TestAVariableIsUnknownOnceOtherCodeMaySetIt(t *testing.T) {
	t.Parallel()
	const create = createOrders + " --config retention.ms=$R\n"
	places := []string{"%s", "cd /opt && %s", "[ -f prod.env ] && %s", "if true; then %s; fi", "{ %s; }", "case $E in prod) %s;; esac", "echo start; %s # note"}
	random := rand.New(rand.NewPCG(217, 4))
	for _, setter := range []string{
		". ./prod.env", "source prod.env", `eval "$(vault env)"`, "export $(cat prod.env)", "read R", `read -r -p "Retention: " A R`, "IFS= read -r R",
		"R+=000", "export R+=000", "R[0]=5", "unset R", "printf -v R %d 5", "let R*=2", "((R *= 2))",
	} {
		value := 1000 + random.IntN(1e6)
		assigned, read := fmt.Sprintf("R=%d\n", value), fmt.Sprintf("topic orders 3x? retention.ms=%d\n", value)
		for _, place := range places {
			line := fmt.Sprintf(place, setter) + "\n"
			assert.Contains(t, summaryOf("t.sh", assigned+line+create), "retention.ms=$R: is unresolved", line)
			assert.Contains(t, summaryOf("t.sh", line+`[ -z "$R" ] && `+assigned+create), "retention.ms=$R: is unresolved", line)
			assert.Equal(t, read, summaryOf("t.sh", line+assigned+create), line)
			assert.Equal(t, read, summaryOf("t.sh", assigned+create+line), line)
		}
	}
	for _, harmless := range []string{"read OTHER", "RR+=0", "echo read R", "find . -name R", "echo source .", "# . ./prod.env", "export PATH=$(pwd)"} {
		assert.Equal(t, "topic orders 3x? retention.ms=1000\n", summaryOf("t.sh", "R=1000\n"+harmless+"\n"+create), harmless)
	}
}

func TestOptionsInAVariableAreNeverDropped(t *testing.T) {
	t.Parallel()
	const options, create = "O=\"--replication-factor 3 --config retention.ms=1000\"\n", createOrders + " $O\n"
	assert.Equal(t, "topic orders 3x3 retention.ms=1000\n", summaryOf("t.sh", options+create))
	assert.Regexp(t, "warning .*retention.ms", summaryOf("t.sh", options+"O+=\" --if-not-exists\"\n"+create))
}

func TestASourcedFileIsNeverLeftOutInSilence(t *testing.T) {
	t.Parallel()
	const clean = "topic orders 3x?\n"
	for _, create := range []string{createOrders + " $O", createOrders + ` "${O}"`, createOrders + " --if-not-exists $O", "kafka-topics.sh --create $O --topic orders --partitions 3"} {
		for _, setter := range []string{"source .env", "set -a; . ./prod.env", "read O"} {
			assert.Regexp(t, `warning .*the options in "?\$\{?O`, summaryOf("t.sh", setter+"\n"+create), "%s; %s", setter, create)
		}
		assert.Equal(t, clean, summaryOf("t.sh", "source .env\nO=--if-not-exists\n"+create), create)
	}
	assert.Equal(t, clean, summaryOf("t.sh", "source .env\nkafka-topics.sh --bootstrap-server $B --list $O\nkafka-topics.sh --bootstrap-server $B --create --topic orders --partitions 3"))
	assert.Contains(t, summaryOf("t.sh", "source .env\n"+createOrders+" --config retention.ms=$R"), "sourced files are not read")

	for _, line := range []string{"source ./lib.sh", `. "$DIR/lib.sh"`, `source "$(dirname "$0")/lib.sh"`} {
		script := line + "\n" + createOrders + "\ncreate_topic clicks 24\n"
		assert.Regexp(t, "warning .*lib.sh may create topics", summaryOf("t.sh", script), line)
		assert.NotContains(t, summaryOf("t.sh", script, "lib.sh", "kafka-topics.sh --create --topic clicks"), "may create", line)
	}
}

func TestAFunctionThatChangesTopicsIsAGap(t *testing.T) {
	t.Parallel()
	const create = "R=1000\nsetup\n" + createOrders + " --config retention.ms=$R\n"
	for _, form := range []string{"setup() {\n%s\n}\n", "setup(){ %s; }\n", "function setup {\n%s\n}\n", "function setup () { %s; }\n", "setup ()\n{\n  { echo; }\n%s\n}\n"} {
		with := func(body string) string { return summaryOf("t.sh", fmt.Sprintf(form, body)+create) }
		for _, body := range []string{`kafka-topics.sh --create --topic "$1"`, `kafka-configs.sh "$@"`, "rpk topic create a", "docker exec k kafka-topics --create --topic b", ". ./prod.env"} {
			assert.Regexp(t, "(?s)^topic orders .*warning .*function setup .*kafka-topics.sh --describe", with(body), "%s with %s", form, body)
		}
		for _, body := range []string{"R=5", "read R"} {
			assert.Contains(t, with(body), "retention.ms=$R: is unresolved", "%s with %s", form, body)
		}
		for _, body := range []string{`echo "$1"`, "local R=5", "until kafka-topics.sh --list; do sleep 1; done", `kafka-acls.sh --add --topic "$1"`,
			`kafka-configs.sh --alter --user "$1" --add-config producer_byte_rate=5`, `rpk acl create --topic "$1"`} {
			assert.Equal(t, "topic orders 3x? retention.ms=1000\n", with(body), "%s with %s", form, body)
		}
	}
	inline := summaryOf("compose.yaml", composeBroker+"  init:\n    image: apache/kafka:4.0.0\n    command: [sh, -c, 'f() { kafka-topics.sh --create --topic a; }; f']\n")
	assert.Regexp(t, "warning .*the function f .*--describe", inline)
	assert.Contains(t, inline, "log.retention.hours=48", "the brokers are still read")
}

const composeBroker = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n    environment: {KAFKA_LOG_RETENTION_HOURS: 48}\n"

func TestAComposeFileAsksForItsTopicScript(t *testing.T) {
	t.Parallel()
	job := func(image, volume, command string) string {
		return fmt.Sprintf("  job:\n    image: %s\n    volumes: [%s]\n    command: %s\n", image, volume, command)
	}
	for service, script := range map[string]string{
		job("apache/kafka:4.0.0", "./init.sh:/init.sh:ro", "bash /init.sh"):                          "./init.sh",
		job("confluentinc/cp-kafka", "./scripts:/scripts", "[sh, -c, 'sleep 5; /scripts/init.sh']"):  "./scripts/init.sh",
		job("apache/kafka", "{type: bind, source: ./init.sh, target: /run.sh}", "/run.sh"):           "./init.sh",
		job("my/kafka-tools", "./create-topics.sh:/a.sh", "/a.sh"):                                   "./create-topics.sh",
		"    volumes: [./topics.sh:/docker-entrypoint-initdb.d/topics.sh]\n":                         "./topics.sh",
		"    volumes: [./update_run.sh:/opt/update_run.sh]\n    command: bash /opt/update_run.sh\n":  "",
		job("postgres", "./init.sh:/init.sh", "/init.sh"):                                            "",
		job("localstack/localstack", "./sns-topics.sh:/etc/init/sns-topics.sh", "start"):             "",
		job("apache/kafka", "data:/opt/kafka", "/opt/kafka/bin/kafka-console-consumer.sh --topic a"): "",
	} {
		alone := summaryOf("compose.yaml", composeBroker+service)
		assert.Equal(t, script != "", strings.Contains(alone, "mounts "+script), "%s%s", service, alone)
		if script != "" {
			assert.NotContains(t, summaryOf("compose.yaml", composeBroker+service, baseName(script), createOrders), "mounts", service)
		}
	}
}
