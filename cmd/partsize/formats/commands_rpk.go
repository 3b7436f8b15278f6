package formats

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// rpkOptions maps the flags of rpk topic to those of Kafka's tools.
var rpkOptions = map[string]string{
	"-p": "--partitions", "--partitions": "--partitions", "-r": "--replication-factor", "--replicas": "--replication-factor",
	"-c": "--config", "--topic-config": "--config", "-s": "--config", "--set": "--config", "-n": "--num", "--num": "--num",
	"--delete": "--delete-config", "-d": "--delete-config", "--append": "--append", "--subtract": "--append",
}

// rpkSwitches are the flags of rpk that have no value.
var rpkSwitches = keys("--dry --if-not-exists -v --verbose --tls-enabled --no-confirm -f --force --regex --ignore-profile -h --help")

// rpkShortSwitches are the short flags that have a value with other actions.
var rpkShortSwitches = map[string]string{"create -d": "--dry", "alter-config -r": "--regex"}

// rpkCommand applies rpk topic create, alter-config or add-partitions. It reports whether the words are a call of rpk topic.
func (s *script) rpkCommand(words []keyAt) bool {
	start := slices.IndexFunc(words, func(w keyAt) bool { return path.Base(withoutQuotes.Replace(w.key)) == "rpk" })
	if start < 0 {
		return false
	}
	arguments, options := s.rpkArguments(words[start+1:])
	if len(arguments) < 3 || arguments[0].key != "topic" {
		return false
	}
	switch action := arguments[1]; {
	case options["--dry"] != nil:
	case options["--append"] != nil, options["--regex"] != nil:
		s.file.warn(kafkaconf.Incomplete, action.line, "this rpk topic %s is not applied", safe(action.key))
	case action.key == "create", action.key == "alter-config":
		options["--"+action.key] = []keyAt{action}
		for _, name := range arguments[2:] {
			s.alterTopic(name, options)
		}
	case action.key == "add-partitions" && options["--num"] != nil:
		more, err := strconv.ParseInt(options["--num"][0].key, 10, 32)
		for _, name := range arguments[2:] {
			if i, known := s.index[name.key]; known && err == nil && s.declared[i].Partitions != nil {
				s.declared[i].Partitions = new(*s.declared[i].Partitions + more)
			} else {
				s.file.warn(kafkaconf.Incomplete, action.line, "rpk topic add-partitions is not applied, because the resulting partition count is unknown")
			}
		}
	}
	return true
}

// rpkArguments separates the arguments of rpk from its flags, which it returns under the names of [rpkOptions].
func (s *script) rpkArguments(words []keyAt) (arguments []keyAt, options map[string][]keyAt) {
	options = map[string][]keyAt{}
	for i := 0; i < len(words) && !strings.ContainsAny(words[i].key[:min(2, len(words[i].key))], "<>"); i++ {
		word := s.expand(words[i].key)
		if !strings.HasPrefix(word, "-") {
			arguments = append(arguments, keyAt{word, words[i].line})
			continue
		}
		name, value, inline := strings.Cut(word, "=")
		if len(word) > 2 && word[1] != '-' { // -p3
			name, value, inline = word[:2], strings.TrimPrefix(word[2:], "="), true
		}
		if len(arguments) > 1 {
			name = cmp.Or(rpkShortSwitches[arguments[1].key+" "+name], name)
		}
		if slices.Contains(rpkSwitches, name) {
			options[name] = []keyAt{words[i]}
			continue
		}
		if !inline && i+1 < len(words) {
			i++
			value = s.expand(words[i].key)
		}
		if option := rpkOptions[name]; option != "" {
			options[option] = append(options[option], keyAt{value, words[i].line})
		}
	}
	return arguments, options
}
