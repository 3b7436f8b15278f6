package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/parse/collected"
)

// This file says how the next run of collect.sh can avoid the failures of the last one.

// retry is what changes in that run. The zero value is the usual command.
type retry struct {
	why     string // whole sentences
	instead string // what replaces "sh" in the command, or ""
	asKafka bool   // it runs as Kafka's user
}

func (r retry) shell() string { return cmp.Or(r.instead, "sh") }

// What can replace "sh".
//
//text:no
const (
	withProperties    = "sh -s -- PROPERTIES_FILE"
	withRunningBroker = "sh -s -- --bootstrap-server OTHER_BROKER:PORT"
	withClientConfig  = "sh -s -- --bootstrap-server BROKER:PORT --command-config FILE"
	withTools         = "env PATH=KAFKA_DIR/bin:/usr/bin:/bin sh"
	withJava          = "env JAVA_HOME=JAVA_DIR sh"
)

const skippedTools = "Without a Kafka process, the script skipped Kafka's tools."

// retryOf returns one change for a file, which may be nil.
func retryOf(file *observe.Collected) retry {
	if file == nil {
		return retry{}
	}
	isDenied := func(steps ...observe.Step) bool {
		return slices.ContainsFunc(file.Failures, func(f observe.Failure) bool {
			return f.Reason == observe.PermissionDenied && slices.Contains(steps, f.Step)
		})
	}
	switch tools := failureOf(file, observe.ToolsStep); {
	case file.UnusedFile != "", failureOf(file, observe.PropertiesStep) != nil && !isDenied(observe.PropertiesStep):
		return retry{why: "Name the properties file that the broker starts with.", instead: withProperties}
	case isDenied(observe.PropertiesStep, observe.DfStep, observe.ListingStep, observe.ToolsStep): // that can make any later step fail
		return retry{why: "The script needs root's rights, or those of Kafka's user."}
	case tools != nil:
		return retryOfTools(tools)
	case isDenied(observe.DuStep, observe.OpenFilesStep): // Kafka's user always gets these, so they explain no other failure
		return retry{why: "The script needs root's rights to see the files of other users."}
	}
	return retry{}
}

func retryOfTools(f *observe.Failure) retry {
	switch {
	case f.Reason == observe.BrokerNotRunning:
		return retry{why: sentences(skippedTools, "They can ask a broker that runs."), instead: withRunningBroker}
	case f.Reason == observe.ToolNotFound:
		return retry{why: "The script did not find Kafka's tools.", instead: withTools}
	case f.Detail == collected.NotInstalled: // sudo drops JAVA_HOME
		return retry{why: "Kafka's tools did not find a program, probably Java.", instead: withJava}
	case strings.HasPrefix(f.Detail, collected.NotAsRoot):
		return retry{why: "The script must run as the user who owns Kafka's tools.", asKafka: true}
	}
	var hint string
	switch f.Detail { // the name of a Java exception
	case "SslAuthenticationException": // the script connects to localhost, which a certificate rarely names
		hint = "BROKER must be the advertised name in the broker's certificate, and FILE must trust that certificate."
	case "AccessDeniedException", "NoSuchFileException":
		hint = "They run as Kafka's user, who must be able to read FILE on the broker."
	case "SaslAuthenticationException":
		hint = "Check the credentials in FILE."
	case "ClusterAuthorizationException", "TopicAuthorizationException":
		hint = "The user in FILE needs the rights Describe and DescribeConfigs."
	default: // as after a TimeoutException, which a wrong address and a wrong protocol both cause
		hint = "Use an advertised listener. Only TLS and SASL need --command-config."
	}
	return retry{why: sentences(fmt.Sprintf("Kafka's tools failed (%s).", core.Printable(f.Detail)), hint), instead: withClientConfig}
}
