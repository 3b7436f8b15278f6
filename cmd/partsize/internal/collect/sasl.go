package collect

import (
	"cmp"
	"context"
	"strings"
	"unicode"

	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// login is a validated SASL configuration.
type login struct {
	// mechanism obtains the credentials, which may take a network request, and adds them to the config's secrets.
	// A scan is short, so they are not renewed.
	mechanism func(context.Context, *config) (sasl.Mechanism, error)
	advice    string // what to check if that or the authentication fails
}

func (p *properties) login(seeds []string) login {
	key := p.key("sasl.mechanism", "sasl.mechanisms") // the second key is kcat's
	name := strings.ToUpper(p.get(key))
	module, options, ok := p.jaas()
	switch {
	case name == "" && (module != "" && !strings.HasSuffix(module, "Krb5LoginModule") || p.get("sasl.username") != ""):
		p.fail(key, "not set, which means Kerberos (GSSAPI); set it to PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or AWS_MSK_IAM")
	case name == "" || name == "GSSAPI":
		p.fail(key, "Kerberos (GSSAPI, the default) is not supported. Run Kafka's tools instead, and scan their output:\n%s",
			toolCommands(seeds, p.path))
	case !ok:
	case name == "PLAIN" || name == "SCRAM-SHA-256" || name == "SCRAM-SHA-512":
		return p.passwordLogin(name, options)
	// An IAM listener of Amazon MSK accepts both mechanisms.
	case name == "AWS_MSK_IAM", name == "OAUTHBEARER" && strings.Contains(p.get("sasl.login.callback.handler.class"), ".msk.auth.iam."):
		iam := iamLogin(options)
		iam.advice += p.jaasAdvice("software.amazon.msk.auth.iam.IAMLoginModule", `awsProfileName="PROFILE"`)
		return iam
	case name == "OAUTHBEARER":
		return p.oauthLogin(options)
	default:
		p.fail(key, "must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or AWS_MSK_IAM")
	}
	return login{}
}

func (p *properties) passwordLogin(name string, options map[string]string) login {
	user, password := cmp.Or(options["username"], p.get("sasl.username")), cmp.Or(options["password"], p.secret("sasl.password"))
	key := p.key(jaasKey, "sasl.password", "sasl.username")
	if user == "" || password == "" {
		module := "org.apache.kafka.common.security.scram.ScramLoginModule"
		if name == "PLAIN" {
			module = "org.apache.kafka.common.security.plain.PlainLoginModule"
		}
		p.fail(key, "%s needs a username and a password%s", name, p.jaasAdvice(module, `username="USER" password="PASSWORD"`))
	}
	auth := scram.Auth{User: user, Pass: password, IsToken: strings.EqualFold(options["tokenauth"], "true")}
	mechanism := map[string]sasl.Mechanism{
		"PLAIN":         plain.Auth{User: user, Pass: password}.AsMechanism(),
		"SCRAM-SHA-256": auth.AsSha256Mechanism(),
		"SCRAM-SHA-512": auth.AsSha512Mechanism(),
	}[name]
	advice := "check the username and the password in " + key + ", and sasl.mechanism"
	if key == jaasKey && strings.ContainsFunc(user+password, func(r rune) bool { return r > unicode.MaxASCII }) {
		advice += `. Like Kafka, Partsize reads that line as ISO-8859-1: write a character such as ä as \u00e4`
	}
	return login{func(context.Context, *config) (sasl.Mechanism, error) { return mechanism, nil }, advice}
}

// toolCommands returns the commands that collect the input of a scan without a connection.
func toolCommands(seeds []string, path string) string {
	connect := " --bootstrap-server " + shellWord(cmp.Or(strings.Join(seeds, ","), "HOST:PORT")) + " --command-config " + shellWord(path)
	return "  kafka-topics.sh --describe" + connect + " > topics.txt\n" +
		"  kafka-configs.sh --describe --all --entity-type topics" + connect + " > configs.txt\n" +
		"  kafka-log-dirs.sh --describe" + connect + " > log-dirs.txt\n" +
		"  partsize scan --script > collect.sh\n" +
		"  ssh HOST sudo sh < collect.sh > broker-ID.txt    # for each broker\n" +
		"  partsize scan topics.txt configs.txt log-dirs.txt broker-*.txt"
}

// shellWord quotes text for a POSIX shell if necessary.
func shellWord(text string) string {
	const safe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:,"
	if strings.Trim(text, safe) == "" {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}
