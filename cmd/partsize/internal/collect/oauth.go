package collect

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"github.com/partsize/partsize/calc/kafkaconf"
)

const endpointKey = "sasl.oauthbearer.token.endpoint.url"

// oauthLogin supports the client credentials grant and token files, with the properties of Kafka, kcat and Strimzi.
func (p *properties) oauthLogin(options map[string]string) login {
	token := p.tokenSource(options)
	extensions := map[string]string{}
	for name, value := range options {
		for _, prefix := range []string{"extension_", "oauth.sasl.extension."} {
			if name, ok := strings.CutPrefix(name, prefix); ok {
				extensions[name] = value
			}
		}
	}
	for pair := range strings.SplitSeq(p.get("sasl.oauthbearer.extensions"), ",") {
		if name, value, ok := strings.Cut(strings.TrimSpace(pair), "="); ok {
			extensions[name] = value
		}
	}
	return login{
		mechanism: func(ctx context.Context, c *config) (sasl.Mechanism, error) {
			value, err := token(ctx)
			c.secrets = append(c.secrets, value)
			return oauth.Auth{Token: value, Extensions: extensions}.AsMechanism(), err
		},
		advice: "check " + endpointKey + ", and the client ID, the secret and the scope in " + jaasKey,
	}
}

func (p *properties) tokenSource(options map[string]string) func(context.Context) (string, error) {
	if token := options["oauth.access.token"]; token != "" {
		return func(context.Context) (string, error) { return token, nil }
	}
	endpoint, err := url.Parse(cmp.Or(p.get(endpointKey), options["oauth.token.endpoint.uri"]))
	if path := options["oauth.access.token.location"]; path != "" {
		endpoint, err = &url.URL{Scheme: "file", Path: path}, nil
	}
	if err != nil || endpoint.Scheme != "https" && endpoint.Scheme != "http" && endpoint.Scheme != "file" {
		p.fail(endpointKey, "must be the https:// URL of the token endpoint, or the file: URL of a token")
		return nil
	}
	if endpoint.Scheme == "file" {
		return func(context.Context) (string, error) {
			data, err := readFile(cmp.Or(endpoint.Path, endpoint.Opaque))
			return strings.TrimSpace(string(data)), err
		}
	}
	grant := &clientcredentials.Config{
		TokenURL: endpoint.String(),
		ClientID: cmp.Or(p.get("sasl.oauthbearer.client.credentials.client.id", "sasl.oauthbearer.client.id"),
			options["clientId"], options["oauth.client.id"]),
		ClientSecret: cmp.Or(p.secret("sasl.oauthbearer.client.credentials.client.secret", "sasl.oauthbearer.client.secret"),
			options["clientSecret"], options["oauth.client.secret"]),
		Scopes: strings.Fields(cmp.Or(p.get("sasl.oauthbearer.scope"), options["scope"], options["oauth.scope"])),
	}
	if audience := options["oauth.audience"]; audience != "" {
		grant.EndpointParams = url.Values{"audience": {audience}}
	}
	if grant.ClientID == "" || grant.ClientSecret == "" {
		p.fail(jaasKey, "OAUTHBEARER needs clientId and clientSecret; for another grant, save the token and set %s=file:PATH%s", endpointKey,
			p.jaasAdvice("org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", `clientId="ID" clientSecret="SECRET"`))
	}
	client := p.tokenClient(endpoint.Hostname(), options)
	return func(ctx context.Context) (string, error) {
		token, err := grant.Token(context.WithValue(ctx, oauth2.HTTPClient, client))
		if err != nil {
			return "", tokenError(endpoint.Host, err)
		}
		return token.AccessToken, nil
	}
}

// tokenClient returns the client for the token endpoint. As in Kafka, its TLS settings are JAAS options.
func (p *properties) tokenClient(host string, options map[string]string) *http.Client {
	nested := &properties{path: p.path + ": " + jaasKey, values: map[string]kafkaconf.Setting{}}
	for name, value := range options {
		nested.values[strings.TrimPrefix(name, "oauth.")] = kafkaconf.Setting{Value: value}
	}
	config := nested.tlsConfig()
	if _, strimzi := options["oauth.ssl.endpoint.identification.algorithm"]; !strimzi {
		config.skipHostName = false // Kafka's own client always checks it
	}
	p.problems = append(p.problems, nested.problems...)
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: config.forHost(host, func(*chain) {}), DisableKeepAlives: true}
	transport.TLSClientConfig.ServerName = "" // the transport sets it, also for a proxy or a redirect
	return &http.Client{Transport: tokenTransport{transport, strings.EqualFold(p.get("sasl.oauthbearer.header.urlencode"), "true")}}
}

// tokenTransport makes the OAuth library, which follows RFC 6749 strictly, work with the endpoints that Kafka's client works with.
type tokenTransport struct {
	http.RoundTripper
	urlEncode bool // whether the client ID and the secret stay URL-encoded in the header
}

// RoundTrip reduces a response to its token. Kafka ignores the content type and all other fields (JwtResponseParser).
func (t tokenTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if id, secret, ok := request.BasicAuth(); ok && !t.urlEncode {
		id, _ = url.QueryUnescape(id) // the library has escaped both
		secret, _ = url.QueryUnescape(secret)
		request = request.Clone(request.Context())
		request.SetBasicAuth(id, secret)
	}
	response, err := t.RoundTripper.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxFileSize))
	if err != nil {
		return nil, err
	}
	var tokens struct {
		Access string `json:"access_token"`
		ID     string `json:"id_token"`
	}
	if json.Unmarshal(body, &tokens) == nil && tokens.Access+tokens.ID != "" {
		body, _ = json.Marshal(map[string]string{"access_token": cmp.Or(tokens.Access, tokens.ID)})
		response.Header.Set("Content-Type", "application/json")
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}

// tokenError removes the response body and the URL from an error, because either may contain a secret.
func tokenError(host string, err error) error {
	if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		return fmt.Errorf("the token endpoint %s answers %s", host, strings.TrimSpace(refusal.Response.Status+" "+refusal.ErrorCode))
	}
	if failure, ok := errors.AsType[*url.Error](err); ok {
		err = failure.Err
	}
	return fmt.Errorf("no token from %s: %v", host, err)
}
