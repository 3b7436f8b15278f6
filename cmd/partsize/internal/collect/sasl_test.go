package collect

import (
	"cmp"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const saslPlaintext = "security.protocol=SASL_PLAINTEXT"

func TestPasswords(t *testing.T) {
	const password = `made-up "a;b"\=`
	const quoted = `"made-up \\"a;b\\"\\\\="` // escaped for JAAS, and again for the properties file
	f := newFake(t, kfake.EnableSASL(), kfake.Superuser("PLAIN", "scan", password),
		kfake.Superuser("SCRAM-SHA-256", "scan", password), kfake.Superuser("SCRAM-SHA-512", "scan", password))
	t.Setenv("SCAN_PASSWORD", password)
	secrets := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(secrets, "password"), []byte(password), 0o600))
	provider := func(class, placeholder string) string {
		return "config.providers=p\nconfig.providers.p.class=org.apache.kafka.common.config.provider." + class +
			"\nsasl.username=scan\nsasl.password=" + placeholder
	}
	for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"} {
		mustScan(t, f.address, file(t, saslPlaintext, "sasl.mechanism="+mechanism, jaas("scram.ScramLoginModule", `username="scan" password=`+quoted)))
		mustFail(t, f.address, file(t, saslPlaintext, "sasl.mechanism="+mechanism, jaas("scram.ScramLoginModule", `username=scan password=made-up`)),
			StepSASL, "the password in sasl.jaas.config")
	}
	for _, login := range []string{
		jaas("plain.PlainLoginModule", "\\\r\n  username = 'scan' \\\r\n\tpassword="+quoted+" ") + "\r",
		"sasl.username=scan\nsasl.password=" + strings.ReplaceAll(password, `\`, `\\`),
		provider("EnvVarConfigProvider", "${p:SCAN_PASSWORD}"),
		provider("DirectoryConfigProvider", "${p:"+filepath.ToSlash(secrets)+":password}"),
		provider("FileConfigProvider", "${p:"+file(t, "key="+strings.ReplaceAll(password, `\`, `\\`))+":key}"),
	} {
		mustScan(t, f.address, file(t, "\ufeff"+saslPlaintext+" \r", "sasl.mechanism : PLAIN", login))
	}
	mustFail(t, f.address, "", StepSASL, "security.protocol=SASL_PLAINTEXT")
}

// Kafka 4.3.1 reads the same password from each of these lines.
func TestPasswordIsReadAsKafkaReadsIt(t *testing.T) {
	for text, password := range map[string]string{
		`/* prod */ M required /* a "user"; */ password="a"; /* end */`:    "a",
		`M required password="a" /* password="old" */ /* and */ ; // it's`: "a",
		`M required password="a" \n // password="old" \n;`:                 "a",
		`M required password="a"; / password="old"`:                        "a",
		`M REQUIRED password=a/* b */;`:                                    "a",
		`M required "password"="a//b/*c*/";`:                               "a//b/*c*/",
		`M required password="a\\101\\tb";`:                                "aA\tb",
		`M required password="p\u00e4ss";`:                                 "päss",
		"M required password=\"p\xe4ss\";":                                 "päss",
		`M required password="päss";`:                                      "pÃ¤ss",
	} {
		_, options, ok := readProperties(file(t, jaasKey+"="+text)).jaas()
		assert.True(t, ok, text)
		assert.Equal(t, map[string]string{"password": password}, options, text)
	}
}

func TestUnquotedURLsAndUTF8OutsideJAAS(t *testing.T) {
	p := readProperties(file(t, jaasKey+"=M required url=https://idp.test/a/ path=/etc/ca.pem;", "sasl.password=päss", "ssl.ca.location=/ä", "ssl.key.location=/\xe4"))
	_, options, _ := p.jaas()
	assert.Equal(t, map[string]string{"url": "https://idp.test/a/", "path": "/etc/ca.pem"}, options)
	assert.Equal(t, []string{"päss", "/ä", "/ä"}, []string{p.get("sasl.password"), p.get("ssl.ca.location"), p.get("ssl.key.location")})
}

func TestJAASFileIsNotRead(t *testing.T) {
	f := newFake(t, kfake.EnableSASL(), kfake.Superuser("SCRAM-SHA-512", "USER", "PASSWORD"))
	const scram = saslPlaintext + "\nsasl.mechanism=SCRAM-SHA-512"
	line := jaas("scram.ScramLoginModule", `username="USER" password="PASSWORD"`)
	t.Setenv("KAFKA_OPTS", "-Xmx1g -Djava.security.auth.login.config=users_jaas.conf")
	mustFail(t, f.address, file(t, scram), StepConfig, "does not read the JAAS file in KAFKA_OPTS", "\n  "+line)
	mustScan(t, f.address, file(t, scram, line))
	mustFail(t, f.address, file(t, scram, strings.Replace(line, "PASSWORD", "made-up-ä", 1)), StepSASL, "ISO-8859-1")
}

func TestInvalidProperties(t *testing.T) {
	address := newFake(t).address
	const plain = saslPlaintext + "\nsasl.mechanism=PLAIN\n"
	for text, parts := range map[string][]string{
		saslPlaintext: {"Kerberos", "kafka-log-dirs.sh --describe --bootstrap-server " + address + " --command-config ", "collect.sh"},
		saslPlaintext + "\nsasl.mechanism=GSSAPI":                                   {":2: sasl.mechanism: Kerberos"},
		saslPlaintext + "\n" + jaas("plain.PlainLoginModule", `password="made-up"`): {"sasl.mechanism: not set"},
		saslPlaintext + "\nsasl.mechanism=made-up":                                  {"must be PLAIN"},
		"security.protocol=made-up\nrequest.timeout.ms=1s":                          {":1: security.protocol: must be", ":2: request.timeout.ms"},
		plain: {"needs a username and a password"},
		plain + "sasl.jaas.config=PlainLoginModule required\npassword=\"made-up\";":           {"needs a username and a password"},
		plain + jaas("plain.PlainLoginModule", `username="scan" password="made-up`):           {":3: sasl.jaas.config: invalid syntax"},
		plain + `sasl.jaas.config=password="made-up"`:                                         {"invalid syntax"},
		plain + "config.providers.v.class=io.example.Vault\nsasl.password=${v:made-up:field}": {"sasl.password: only Kafka's"},
		saslPlaintext + "\nsasl.mechanism=OAUTHBEARER":                                        {endpointKey},
		"\x00\x01\x02\x00\x00\x00":                                                            {"is not a properties file"},
	} {
		mustFail(t, address, file(t, text), StepConfig, parts...)
	}
	mustFail(t, address, "missing.properties", StepConfig, "--command-config: cannot read missing.properties")
	assert.Equal(t, `'my file'\''s'`, shellWord("my file's"))
}

// saslFake returns a cluster that accepts a mechanism if accept does, and the last message of a client.
func saslFake(t *testing.T, mechanism string, reply []byte, accept func(message string) bool) (string, *atomic.Value) {
	f, last := newFake(t), new(atomic.Value)
	on(f, kmsg.SASLHandshake, func(request *kmsg.SASLHandshakeRequest) kmsg.Response {
		response := &kmsg.SASLHandshakeResponse{SupportedMechanisms: []string{mechanism}}
		if request.Mechanism != mechanism {
			response.ErrorCode = kerr.UnsupportedSaslMechanism.Code
		}
		return response
	})
	on(f, kmsg.SASLAuthenticate, func(request *kmsg.SASLAuthenticateRequest) kmsg.Response {
		message := string(request.SASLAuthBytes)
		if last.Store(message); !accept(message) {
			return &kmsg.SASLAuthenticateResponse{ErrorCode: kerr.SaslAuthenticationFailed.Code, ErrorMessage: new("rejected " + message)}
		}
		return &kmsg.SASLAuthenticateResponse{SASLAuthBytes: reply}
	})
	return f.address, last
}

func TestOAuth(t *testing.T) {
	address, last := saslFake(t, "OAUTHBEARER", nil, func(message string) bool { return strings.Contains(message, "auth=Bearer made-up-kafka\x01") })
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if id, secret, _ := r.BasicAuth(); id != "scan" || secret != "made-up-secret" || r.FormValue("grant_type") != "client_credentials" {
			w.WriteHeader(http.StatusUnauthorized)
			fmt.Fprint(w, `{"error":"invalid_client","error_description":"made-up-hint"}`)
			return
		}
		fmt.Fprintf(w, `{"access_token":"made-up-%s"}`, r.FormValue("scope"))
	}))
	defer server.Close()
	ca := file(t, pemOf("CERTIFICATE", server.Certificate().Raw))
	config := func(endpoint, options string, lines ...string) string {
		return file(t, append(lines, saslPlaintext, "sasl.mechanism=OAUTHBEARER", endpointKey+"="+endpoint, jaas("oauthbearer.OAuthBearerLoginModule", options))...)
	}
	trust := `ssl.truststore.location="` + ca + `" `

	mustScan(t, address, config(server.URL, trust+`clientId="scan" clientSecret="made-up-secret" scope="kafka" extension_logicalCluster="lkc-1"`))
	assert.Contains(t, last.Load(), "\x01logicalCluster=lkc-1\x01")
	mustScan(t, address, config(server.URL, trust, "sasl.oauthbearer.client.credentials.client.id=scan",
		"sasl.oauthbearer.client.credentials.client.secret=made-up-secret", "sasl.oauthbearer.scope=kafka"))
	mustScan(t, address, config("", "oauth."+trust+`oauth.token.endpoint.uri="`+server.URL+`" oauth.client.id=scan oauth.client.secret=made-up-secret oauth.scope=kafka`))
	mustScan(t, address, config("file:"+file(t, "made-up-kafka", ""), ""))

	mustFail(t, address, config(server.URL+"?key=made-up", trust+`clientId="scan" clientSecret="made-up-wrong"`), StepCredential, "401", "invalid_client", endpointKey)
	mustFail(t, address, config(server.URL+"?key=made-up", `clientId="scan" clientSecret="made-up-secret"`), StepCredential, "certificate")
	mustFail(t, address, config(server.URL, trust+`clientId="scan" clientSecret="made-up-secret" scope="other"`), StepSASL, "Bearer [hidden]", "scope")
	mustFail(t, address, file(t, saslPlaintext, "sasl.mechanism=PLAIN", "sasl.username=scan", "sasl.password=made-up"), StepSASL, "enables: OAUTHBEARER")
}

func TestTokenEndpointsThatKafkaAccepts(t *testing.T) {
	address, _ := saslFake(t, "OAUTHBEARER", nil, func(message string) bool { return strings.Contains(message, "auth=Bearer made-up\x01") })
	ca := issue(nil, "ca", time.Hour)
	own := issue(ca, "idp.test", time.Hour)
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/plain")
		if _, secret, _ := r.BasicAuth(); secret != cmp.Or(r.FormValue("secret"), "made-up+/=") {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		fmt.Fprintf(w, `{"%s":"made-up","expires_in":3599.41}`, cmp.Or(r.FormValue("field"), "access_token"))
	})
	plain, secure := httptest.NewServer(handler), httptest.NewUnstartedServer(handler)
	defer plain.Close()
	secure.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{own.Raw}, PrivateKey: own.key}}}
	secure.StartTLS()
	defer secure.Close()
	config := func(endpoint, options string, lines ...string) string {
		return file(t, append(lines, saslPlaintext, "sasl.mechanism=OAUTHBEARER", endpointKey+"="+endpoint,
			jaas("oauthbearer.OAuthBearerLoginModule", `clientId="scan" clientSecret="made-up+/=" `+options))...)
	}
	mustScan(t, address, config(plain.URL, ""))
	mustScan(t, address, config(plain.URL+"?field=id_token", ""))
	mustScan(t, address, config(plain.URL+"?secret=made-up%252B%252F%253D", "", "sasl.oauthbearer.header.urlencode=true"))
	mustScan(t, address, config("", `oauth.access.token.location="`+file(t, "made-up", "")+`"`))

	const anyHost = `ssl.endpoint.identification.algorithm=""`
	trust := `oauth.ssl.truststore.location="` + file(t, ca.pem()) + `" `
	mustScan(t, address, config(secure.URL, trust+"oauth."+anyHost))
	mustFail(t, address, config(secure.URL, trust), StepCredential, "cannot validate certificate for 127.0.0.1")
	mustFail(t, address, config(secure.URL, trust+anyHost), StepCredential, "cannot validate certificate for 127.0.0.1")
	mustFail(t, address, config(secure.URL, "oauth."+anyHost), StepCredential, "cannot verify")
}

func TestMSKIAM(t *testing.T) {
	require.Equal(t, "true", os.Getenv("AWS_EC2_METADATA_DISABLED"))
	address, last := saslFake(t, "AWS_MSK_IAM", []byte("{}"), func(message string) bool { return !strings.Contains(message, "DENIED") })
	sts := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "arn:aws:iam::000000000000:role/scan", r.FormValue("RoleArn"))
		fmt.Fprint(w, `<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>ROLE</AccessKeyId>
			<SecretAccessKey>made-up-role</SecretAccessKey><SessionToken>made-up-session</SessionToken>
			<Expiration>2200-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>`)
	}))
	defer sts.Close()
	t.Setenv("AWS_ENDPOINT_URL", sts.URL)
	t.Setenv("AWS_REGION", "eu-west-1")
	config := func(options string, lines ...string) string {
		return file(t, append([]string{saslPlaintext, "sasl.mechanism=AWS_MSK_IAM",
			"sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required " + options + ";"}, lines...)...)
	}
	mustFail(t, address, config(""), StepCredential, "no AWS credentials")

	t.Setenv("AWS_ACCESS_KEY_ID", "ENVIRONMENT")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "made-up-key")
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", file(t, "[kafka]", "aws_access_key_id=PROFILE", "aws_secret_access_key=made-up-profile",
		"[other]", "aws_access_key_id=DENIED", "aws_secret_access_key=made-up-other", "aws_session_token=made-up+token/="))
	for _, test := range []struct{ config, key string }{
		{config(""), ""},
		{config("", "sasl.mechanism=OAUTHBEARER", "sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler"), ""},
		{config(`awsProfileName="kafka"`), "PROFILE"},
		{config(`awsRoleArn="arn:aws:iam::000000000000:role/scan"`), "ROLE"},
	} {
		mustScan(t, address, test.config)
		var signed map[string]string
		require.NoError(t, json.Unmarshal([]byte(last.Load().(string)), &signed))
		assert.Regexp(t, "^"+cmp.Or(test.key, "ENVIRONMENT")+`/\d{8}/eu-west-1/kafka-cluster/aws4_request$`, signed["x-amz-credential"])
	}
	mustFail(t, address, config(`awsProfileName="other"`), StepSASL, "kafka-cluster:Connect")
}
