package collect

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// maxFileSize limits client.properties and the files that it names.
const maxFileSize = 4 << 20

// properties is a client.properties file and the problems found in it. No problem quotes a value, except for a path.
type properties struct {
	path     string
	values   map[string]kafkaconf.Setting
	problems []string
	secrets  []string // every password that was read
}

// readProperties reads a client.properties file. An empty path gives no properties.
func readProperties(path string) *properties {
	p := &properties{path: path, values: map[string]kafkaconf.Setting{}}
	if path == "" {
		return p
	}
	text, err := readText(path)
	if err != nil {
		p.problems = append(p.problems, "--command-config: "+err.Error())
	}
	for _, s := range kafkaconf.Properties(text) {
		p.values[s.Key] = s
	}
	// Kafka reads the file as ISO-8859-1 (Utils.loadProps), so its credentials must be read in the same way.
	// Paths and kcat's keys stay in UTF-8 if the file is valid UTF-8.
	var latin1 []rune
	for _, b := range []byte(text) {
		latin1 = append(latin1, rune(b))
	}
	for _, s := range kafkaconf.Properties(string(latin1)) {
		if s.Key == jaasKey || strings.HasPrefix(s.Key, "sasl.oauthbearer.client.credentials.") || !utf8.ValidString(p.values[s.Key].Value) {
			p.values[s.Key] = s
		}
	}
	return p
}

func readText(path string) (string, error) {
	data, err := readFile(path)
	if err != nil {
		return "", err
	}
	text := strings.TrimPrefix(string(data), "\ufeff")
	if strings.ContainsRune(text, 0) { // only then, because Normalize could alter a password
		decoded, err := kafkaconf.Normalize(data)
		if err != nil {
			return "", fmt.Errorf("%s is not a properties file", path)
		}
		text = decoded.Full
	}
	return text, nil
}

func readFile(path string) (data []byte, err error) {
	file, err := os.Open(path)
	if err == nil {
		defer file.Close()
		data, err = io.ReadAll(io.LimitReader(file, maxFileSize+1))
	}
	if pathError, ok := errors.AsType[*fs.PathError](err); ok {
		if len(path) > 255 || strings.ContainsAny(path, "=\n") || strings.Contains(path, "-----") {
			path = "the file" // a key or another property has run into the value
		}
		return nil, fmt.Errorf("cannot read %s: %w", printablePath(path), pathError.Err)
	}
	if len(data) > maxFileSize {
		return nil, fmt.Errorf("%s is larger than 4 MiB", printablePath(path))
	}
	return data, err
}

// printablePath quotes a path that has control characters, as C:\temp has after Java's unescaping.
func printablePath(path string) string {
	if strings.ContainsFunc(path, func(r rune) bool { return r < ' ' }) {
		return fmt.Sprintf("%q", path)
	}
	return path
}

// key returns the first of several alternative keys that has a value, or else the first key.
func (p *properties) key(keys ...string) string {
	return keys[max(0, slices.IndexFunc(keys, func(key string) bool { return strings.TrimSpace(p.values[key].Value) != "" }))]
}

// get returns the value of the first key that has one. Like Kafka, it trims the value and resolves config providers.
func (p *properties) get(keys ...string) string {
	key := p.key(keys...)
	return strings.TrimSpace(placeholder.ReplaceAllStringFunc(p.values[key].Value, func(text string) string {
		value, err := p.provide(placeholder.FindStringSubmatch(text))
		if err != nil {
			p.fail(key, "%v", err)
		}
		return value
	}))
}

// secret returns a value that must never be printed.
func (p *properties) secret(keys ...string) string {
	value := p.get(keys...)
	p.secrets = append(p.secrets, value)
	return value
}

// placeholder matches ${provider:path:key} and ${provider:key}.
var placeholder = regexp.MustCompile(`\$\{([^}:]+):(?:([^}]*):)?([^}:]*)\}`)

// provide resolves a placeholder with one of the config providers that Kafka includes.
func (p *properties) provide(match []string) (string, error) {
	name, path, key := match[1], match[2], match[3]
	class, declared := p.values["config.providers."+name+".class"]
	if !declared {
		return match[0], nil
	}
	switch strings.TrimPrefix(strings.TrimSpace(class.Value), "org.apache.kafka.common.config.provider.") {
	case "EnvVarConfigProvider":
		if value, ok := os.LookupEnv(key); ok {
			return value, nil
		}
		return "", fmt.Errorf("the environment variable %q is not set", key)
	case "DirectoryConfigProvider":
		data, err := readFile(filepath.Join(path, key))
		return string(data), err
	case "FileConfigProvider":
		text, err := readText(path) // Kafka reads this file as UTF-8
		if err != nil {
			return "", err
		}
		for _, s := range slices.Backward(kafkaconf.Properties(text)) {
			if s.Key == key {
				return s.Value, nil
			}
		}
		return "", fmt.Errorf("%s does not set %q", printablePath(path), key)
	}
	return "", errors.New("only Kafka's file, directory and environment config providers are supported; enter the value itself")
}

// fail records a problem with a property.
func (p *properties) fail(key, format string, args ...any) {
	place := p.path
	if s, ok := p.values[key]; ok {
		place = fmt.Sprintf("%s:%d", p.path, s.Line)
	}
	problem := place + ": " + key + ": " + fmt.Sprintf(format, args...)
	if !slices.Contains(p.problems, problem) {
		p.problems = append(p.problems, problem)
	}
}

func (p *properties) err() error { return &Error{StepConfig, strings.Join(p.problems, "\n")} }
