// Package kafkafile tells the files of a directory that describe Kafka from those that do not.
//
// Pass the files for which [Candidate] is true to formats.ReadFiles in one call. Then skip those for which [Unrelated] is
// true. Any other error is that of a broken Kafka file.
package kafkafile

import (
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// ErrUnrelated matches the error of a file that has no Kafka content, whether or not its syntax is valid.
var ErrUnrelated = errors.New("the file has no Kafka content")

// ErrOtherObject matches the error of an unrelated file that has only Kubernetes objects, such as a KafkaUser. Unlike other
// unrelated files, it cannot be a configuration in a layout that is not supported.
var ErrOtherObject = errors.New("the file has only other Kubernetes objects")

// tests has the test of a file's content, by extension. Documentation and program code are not read, because their
// examples would count as topics.
var tests = map[string]func(inventory.Source) bool{
	".yaml": isNotEmpty, ".yml": isNotEmpty, ".json": isNotEmpty, ".env": isNotEmpty,
	".tf": isNotEmpty, ".tfvars": isNotEmpty, ".tfstate": isNotEmpty,
	".properties": isBrokerConfig,
	".sh":         hasCommands,
	".txt":        isToolOutput,
}

func testOf(name string) func(inventory.Source) bool { return tests[path.Ext(strings.ToLower(name))] }

// HasCandidateName reports whether [Candidate] can be true for a file, so that it is worth opening.
func HasCandidateName(name string) bool { return testOf(name) != nil }

// Candidate reports whether a file that was found in a directory should be read.
func Candidate(s inventory.Source) bool { return HasCandidateName(s.Name) && testOf(s.Name)(s) }

func isNotEmpty(s inventory.Source) bool { return hasContent.Match(s.Data) }

func isBrokerConfig(s inventory.Source) bool {
	text, err := kafkaconf.Normalize(s.Data)
	return err == nil && slices.ContainsFunc(kafkaconf.Properties(text.Body), isLogSetting)
}

// hasCommands is false for a script that Partsize has exported. It is kept for its later steps, and declares no topic.
func hasCommands(s inventory.Source) bool {
	return !advice.IsScript(s.Data) && inventory.Detect(s.Data, s.Name) == inventory.FormatCommands
}

// IsSpreadsheet reports whether a file would be read as a table of topics if it were an argument.
func IsSpreadsheet(s inventory.Source) bool {
	return hasSuffix(s.Name, ".csv", ".tsv") && inventory.Detect(s.Data, s.Name) == inventory.FormatTable
}

// isToolOutput reports whether a file is the output of a Kafka tool, of ls, or of du on partitions.
func isToolOutput(s inventory.Source) bool {
	switch inventory.Detect(s.Data, s.Name) {
	case kafkaconf.FormatTopics, kafkaconf.FormatDescribe, kafkaconf.FormatLogDirs, kafkaconf.FormatListing:
		return true
	case kafkaconf.FormatDiskUsage:
		text, err := kafkaconf.Normalize(s.Data)
		return err == nil && partitionDirectory.MatchString(text.Body)
	}
	return false
}

var partitionDirectory = regexp.MustCompile(`(?m)-\d+/?[ \t]*$`)

// hasContent matches a line that is neither empty nor a comment.
var hasContent = regexp.MustCompile(`(?m)^[ \t]*[^#\s]`)

// isLogSetting reports whether a setting is one of a broker's log. Clients have none.
func isLogSetting(s kafkaconf.Setting) bool {
	return strings.HasPrefix(s.Key, "log.") && kafkaconf.IsBrokerSetting(s.Key) && kafkaconf.IsStorageKey(s.Key) ||
		s.Key == "log.dirs" || s.Key == "num.partitions" || s.Key == "default.replication.factor"
}

// Unrelated reports whether a file was read and has no Kafka content of its own. Its error, if any, can be ignored. A
// Terraform file without an error may still define values that other files use, so it must remain among the sources.
func Unrelated(f inventory.File) bool {
	d := f.Document
	switch {
	case d == nil:
		return false
	case d.Err != nil:
		return errors.Is(d.Err, ErrUnrelated) || d.Format == kafkaconf.FormatUnknown
	}
	own := *d
	own.Supporting = false
	return d.Format == kafkaconf.FormatTerraform && own.Empty() && len(d.Warnings)+len(d.Resources)+len(d.Moves) == 0
}
