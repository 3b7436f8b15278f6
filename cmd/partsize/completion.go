package main

import (
	"flag"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

const completionHelp = `usage: partsize completion bash|zsh|fish

Prints a script that completes commands, flags, setting keys and service names.

  bash  add to ~/.bashrc:  eval "$(partsize completion bash)"
  zsh   add to ~/.zshrc, after compinit:  source <(partsize completion zsh)
  fish  add to ~/.config/fish/config.fish:  partsize completion fish | source

  --format text|json  output format (default text); --json is short for json
`

// completeCommand is the hidden command that the scripts call. Its arguments are the words after "partsize" up to the
// cursor. It prints one candidate per line.
const completeCommand = "__complete"

var completionScripts = map[string]string{
	"bash": `_partsize() {
  local line=${COMP_LINE:0:COMP_POINT} words
  read -ra words <<<"$line"
  [[ $line == *[[:space:]] ]] && words+=("")
  local word=${words[${#words[@]}-1]}
  # Bash 3.2 joins the words of a slice if IFS has no space.
  local candidates=$(partsize __complete "${words[@]:1}" 2>/dev/null)
  local IFS=$'\n'
  COMPREPLY=($candidates)
  if [[ ${#COMPREPLY[@]} == 1 && ${COMPREPLY[0]} == *= ]]; then
    compopt -o nospace 2>/dev/null
  fi
  # Bash replaces only the part of the word after "=".
  if [[ $word == *=* && $COMP_WORDBREAKS == *=* ]]; then
    local i
    for ((i = 0; i < ${#COMPREPLY[@]}; i++)); do COMPREPLY[i]=${COMPREPLY[i]#*=}; done
  elif [[ ${#words[@]} -gt 2 && ${#COMPREPLY[@]} -gt 0 && ${words[${#words[@]}-2]} != -* ]]; then
    COMPREPLY+=($(compgen -f -- "$word"))
  fi
}
complete -o default -F _partsize partsize
`,
	"zsh": `#compdef partsize
_partsize() {
  local -a candidates
  candidates=(${(f)"$(partsize __complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
  compadd -S '' -- ${(M)candidates:#*=}
  compadd -- ${candidates:#*=}
  (( CURRENT > 2 )) && _files
}
compdef _partsize partsize
`,
	"fish": `function __partsize_complete
    set -l words (commandline -opc)
    set -e words[1]
    set -l current (commandline -ct)
    partsize __complete $words "$current" 2>/dev/null
end
complete -c partsize -n __fish_use_subcommand -f
complete -c partsize -a '(__partsize_complete)'
`,
}

func completion(t *terminal, args []string) error {
	flags := flag.NewFlagSet("completion", flag.ContinueOnError)
	output := formatFlag(flags, "text", "json")
	shells, err := parseArguments(flags, args)
	if err != nil {
		return t.asked(err, completionHelp)
	}
	format, err := output.value()
	if err != nil {
		return err
	}
	if len(shells) != 1 || completionScripts[shells[0]] == "" {
		return bad("use bash, zsh or fish", "completion needs the name of one supported shell")
	}
	script := completionScripts[shells[0]]
	if format == "json" {
		return t.printJSON(map[string]string{"shell": shells[0], "script": script})
	}
	_, err = io.WriteString(t.out, script)
	return err
}

// complete prints the candidates for the last of words.
func (t *terminal) complete(words []string) error {
	if len(words) == 0 {
		words = []string{""}
	}
	var b strings.Builder
	for _, candidate := range slices.Compact(slices.Sorted(slices.Values(candidates(words)))) {
		if strings.HasPrefix(candidate, words[len(words)-1]) {
			b.WriteString(candidate + "\n")
		}
	}
	_, err := io.WriteString(t.out, b.String())
	return err
}

var (
	// helpFlag matches a flag in a help text, with its choices if they follow as a|b, or else with a placeholder such as NAME.
	helpFlag = regexp.MustCompile(`(?m)(?:^ +|\[|; )(--[a-z][a-z-]*)(?: ([a-z.-]+(?:\|[a-z.-]+)+)| ([A-Z]{2,}|N)\b)?`)
	// helpFormat matches an entry in the section "Formats" of a help text.
	helpFormat = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*)  `)
)

// candidates returns every word that may stand at the position of the last of words.
func candidates(words []string) []string {
	if len(words) == 1 || words[0] == "help" {
		return append(commandNames(), "help")
	}
	c, err := findCommand(words[0])
	if err != nil {
		return nil
	}
	previous, word := words[len(words)-2], words[len(words)-1]
	flags, needsValue := []string{"--help", "--json"}, false
	for _, m := range helpFlag.FindAllStringSubmatch(c.help, -1) {
		if m[1] == previous && m[2] != "" {
			return strings.Split(m[2], "|")
		}
		flags = append(flags, m[1])
		needsValue = needsValue || m[1] == previous && m[3] != ""
	}
	switch {
	case previous == "--service":
		return serviceNames()
	case previous == "--format":
		return listedFormats(c.help)
	case needsValue:
		return nil
	case strings.HasPrefix(word, "-"):
		return flags
	case c.name == "completion":
		return []string{"bash", "fish", "zsh"}
	case c.name == "settings":
		return settingKeys("")
	case !strings.Contains(c.help, "key=value"):
		return nil
	}
	if key, _, ok := strings.Cut(word, "="); ok {
		return settingValues(key)
	}
	keys := settingKeys("=")
	if slices.Contains(words, "--service") {
		for _, option := range provider.Options() {
			keys = append(keys, option.Key+"=")
		}
	}
	if c.name == "scan" {
		keys = slices.DeleteFunc(keys, func(key string) bool { return !answer.ScanAccepts(answer.KeyOf(strings.TrimSuffix(key, "="))) })
	}
	if c.name == "size" {
		for _, option := range sizing.Options() {
			keys = append(keys, option.Key+"=")
		}
	}
	return keys
}

// listedFormats returns the output formats that a help text lists in a section of their own.
func listedFormats(help string) (formats []string) {
	_, section, _ := strings.Cut(help, "\nFormats:\n")
	section, _, _ = strings.Cut(section, "\n\n")
	for _, m := range helpFormat.FindAllStringSubmatch(section, -1) {
		formats = append(formats, m[1])
	}
	return formats
}

func serviceNames() []string {
	names := []string{"all"}
	for _, service := range provider.Services() {
		names = append(names, service.ID)
	}
	return names
}

// settingKeys returns all topic and broker keys and the usual names, each followed by suffix.
func settingKeys(suffix string) []string {
	var keys []string
	for _, name := range answer.TaughtNames() {
		keys = append(keys, name+suffix)
	}
	for _, s := range core.Settings() {
		keys = append(keys, s.Key+suffix)
		for _, synonym := range s.Inherits {
			keys = append(keys, synonym.Key+suffix)
		}
	}
	return keys
}

// settingValues returns key=value for each word that a setting accepts.
func settingValues(key string) []string {
	s, _, _ := core.SettingOf(key)
	values := s.Words
	if s.Kind == core.KindFlag {
		values = []string{"true", "false"}
	}
	var pairs []string
	for _, value := range values {
		pairs = append(pairs, key+"="+value)
	}
	return pairs
}
