package collect

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
)

const jaasKey = "sasl.jaas.config"

const jaasQuoted = `"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`

// Kafka: JaasConfig, which uses Java's StreamTokenizer. There, a single slash also starts a comment.
// Unlike Java, this reader accepts an unquoted URL or path as a value.
var (
	jaasComment = regexp.MustCompile(`(?s)` + jaasQuoted + `|=(?:[^\s;"'/]|/+[^\s;"'/*])+(?:/+[\s;])?|/\*.*?(?:\*/|$)|/[^\r\n]*`)
	jaasModule  = regexp.MustCompile(`^\s*([\w.$]+)\s+(?i:required|requisite|sufficient|optional)\b`)
	jaasOption  = regexp.MustCompile(`(?s)^\s*([\w.$-]+|` + jaasQuoted + `)\s*=\s*(` + jaasQuoted + `|[^\s;"']+)`)
	jaasEnd     = regexp.MustCompile(`^\s*;?\s*$`)
	jaasEscape  = regexp.MustCompile(`(?s)\\(?:[0-3][0-7]{2}|[0-7]{1,2}|.)`)
	jaasSecret  = regexp.MustCompile(`(?i)password|secret|\.token$|sessiontoken`)
	jaasControl = map[string]string{`\n`: "\n", `\r`: "\r", `\t`: "\t", `\b`: "\b", `\f`: "\f", `\a`: "\a", `\v`: "\v"}
)

// jaas returns the login module and the options of sasl.jaas.config, and whether the value is absent or valid.
func (p *properties) jaas() (module string, options map[string]string, ok bool) {
	text, options := p.secret(jaasKey), map[string]string{}
	if text == "" {
		return "", options, true
	}
	text = jaasComment.ReplaceAllStringFunc(text, func(token string) string {
		if token[0] == '/' {
			return " "
		}
		return token
	})
	match := jaasModule.FindStringSubmatch(text)
	if match != nil {
		module, text = match[1], text[len(match[0]):]
		for match = jaasOption.FindStringSubmatch(text); match != nil; match = jaasOption.FindStringSubmatch(text) {
			name, value := unquoteJAAS(match[1]), unquoteJAAS(match[2])
			if options[name], text = value, text[len(match[0]):]; jaasSecret.MatchString(name) {
				p.secrets = append(p.secrets, value)
			}
		}
	}
	if ok = module != "" && jaasEnd.MatchString(text); !ok {
		p.fail(jaasKey, `invalid syntax; write MODULE required name="value" …; and end each continued line with a backslash`)
	}
	return module, options, ok
}

func unquoteJAAS(value string) string {
	if !strings.ContainsAny(value[:1], `"'`) {
		return value
	}
	return jaasEscape.ReplaceAllStringFunc(value[1:len(value)-1], func(escape string) string {
		if code, err := strconv.ParseUint(escape[1:], 8, 8); err == nil {
			return string(rune(code))
		}
		return cmp.Or(jaasControl[escape], escape[1:])
	})
}

// jaasAdvice shows the line to add if sasl.jaas.config is not set, in which case Kafka's tools read a JAAS file.
func (p *properties) jaasAdvice(module, options string) string {
	if p.get(jaasKey) != "" {
		return ""
	}
	file := "a JAAS file (java.security.auth.login.config)"
	if strings.Contains(os.Getenv("KAFKA_OPTS"), "java.security.auth.login.config") {
		file = "the JAAS file in KAFKA_OPTS"
	}
	return fmt.Sprintf(". Partsize does not read %s. Add its KafkaClient entry to %s as one line:\n  %s=%s required %s;",
		file, p.path, jaasKey, module, options)
}
