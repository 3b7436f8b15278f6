package gap

import "strings"

// Kind is what the user does to complete a gap.
type Kind uint8

// The kinds of next step.
const (
	Advice    Kind = iota // words, such as "scan again"
	Setting               // one or more settings with placeholders
	Command               // a complete command line
	KafkaTool             // a command line of Kafka's tools without its --bootstrap-server
	Flag                  // a flag of the CLI, which the page does not have
	Task                  // words that tell the user to do something other than add input
	Script                // running collect.sh on a broker; see [Collect]
)

// Next is the step that completes a gap. The zero value is no step.
type Next struct {
	Kind Kind
	Text string // what the CLI prints, such as "audit:topic.produce=RATE"
	// Topic and Key are those of the first setting. Topic is empty if the setting applies to all topics.
	Topic, Key string
}

// String returns the text of the step.
func (n Next) String() string { return n.Text }

// Repeats reports whether two steps ask for the same settings of one topic.
func (n Next) Repeats(other Next) bool { return n.Topic != "" && n == other }

// CommandLine returns the complete command of a step of the kind [Command] or [KafkaTool]. It may have placeholders.
func (n Next) CommandLine() string {
	if n.Kind == KafkaTool {
		return n.Text + " --bootstrap-server HOST:9092" //text:no
	}
	return n.Text
}

// SomeTopic stands for the name of a topic that the user has yet to add.
const SomeTopic = "NAME"

// Set returns the step of entering settings, such as "topic.produce=RATE", for one topic or, if it is empty, for all.
func Set(topic string, settings ...string) Next {
	key, _, _ := strings.Cut(settings[0], "=")
	prefix := ""
	if topic != "" {
		prefix = topic + ":"
	}
	return Next{Kind: Setting, Text: prefix + strings.Join(settings, " "+prefix), Topic: topic, Key: key}
}

// Run returns the step of running a command.
func Run(command string) Next { return Next{Kind: Command, Text: command} }

// RunTool returns the step of running one of Kafka's tools against the cluster.
func RunTool(command string) Next { return Next{Kind: KafkaTool, Text: command} }

// Pass returns the step of asking again with a flag.
func Pass(flag string) Next { return Next{Kind: Flag, Text: flag} }

// Advise returns a step that is neither a setting nor a command.
func Advise(text string) Next { return Next{Kind: Advice, Text: text} }

// Do returns a step that adds no input, such as a review.
func Do(text string) Next { return Next{Kind: Task, Text: text} }

// Collect returns the step of running collect.sh on a broker. Its text is the command that saves the script.
func Collect() Next { return Next{Kind: Script, Text: "partsize scan --script > collect.sh"} } //text:no
