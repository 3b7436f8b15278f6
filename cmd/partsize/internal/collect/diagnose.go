package collect

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Error is the reason why no snapshot was taken.
type Error struct {
	Step    Step
	Message string // the problem and the property to change; may have several lines
}

func (e *Error) Error() string { return string(e.Step) + " failed: " + e.Message }

// Step is a step of connecting to a cluster.
type Step string

// The steps, in order.
const (
	StepConfig     Step = "reading the client configuration"
	StepCredential Step = "obtaining credentials"
	StepConnect    Step = "connecting"
	StepTLS        Step = "the TLS handshake"
	StepProtocol   Step = "the first Kafka request"
	StepSASL       Step = "SASL authentication"
	StepMetadata   Step = "reading the metadata"
	StepAdvertised Step = "connecting to the advertised addresses"
	StepRights     Step = "authorization"
)

// diagnose names the step at which a connection failed, and the likely fix.
func (c *connection) diagnose(ctx context.Context, err error) *Error {
	step, advice := c.explain(ctx, err)
	return &Error{step, fmt.Sprintf("%s: %s; %s", c.address, c.config.describe(err), advice)}
}

func (c *connection) explain(ctx context.Context, err error) (step Step, advice string) {
	last, answered := kmsg.Key(c.lastRequest.Load()), c.answered.Load()
	dial, _ := errors.AsType[*dialError](err)
	switch {
	case dial != nil && dial.step == StepConnect:
		return StepConnect, "check the address and that the broker is running and reachable from this host"
	case dial != nil:
		return StepTLS, c.explainTLS(err)
	case !answered && c.offered.Load() != nil && !isTimeout(err):
		return StepTLS, c.explainTLS(err) // in TLS 1.3, the client learns of a rejected certificate after the handshake
	case !answered && c.config.tls == nil:
		return StepProtocol, "the listener may require TLS: set security.protocol=" + protocolName(true, c.config.sasl != nil) +
			" in the --command-config file, or check the port"
	case !answered:
		return StepProtocol, "check that the port is a Kafka listener"
	case errors.Is(err, errors.ErrUnsupported):
		return StepProtocol, "the port may be a controller listener: use the address of a broker"
	case errors.Is(err, kerr.IllegalSaslState):
		return StepSASL, "the listener does not use SASL: set security.protocol=" + protocolName(c.config.tls != nil, false)
	case errors.Is(err, kerr.UnsupportedSaslMechanism):
		return StepSASL, "set sasl.mechanism to one that the listener enables: " + c.mechanisms(ctx)
	case c.config.sasl != nil && (last == kmsg.SASLHandshake || last == kmsg.SASLAuthenticate):
		return StepSASL, c.config.saslAdvice
	}
	if c.config.sasl == nil && !isTimeout(err) {
		if mechanisms := c.mechanisms(ctx); mechanisms != "" {
			return StepSASL, fmt.Sprintf("the listener requires SASL: set security.protocol=%s, sasl.mechanism (%s) and "+
				"sasl.jaas.config in the --command-config file", protocolName(c.config.tls != nil, true), mechanisms)
		}
	}
	return StepMetadata, "check the broker's log, or raise request.timeout.ms"
}

func (c *connection) explainTLS(err error) string {
	if _, ok := errors.AsType[x509.HostnameError](err); ok {
		return "use a host name that is in the broker's certificate, or set ssl.endpoint.identification.algorithm= (empty)"
	}
	if _, ok := errors.AsType[x509.CertificateInvalidError](err); ok {
		return "check the broker's certificate and the clock of this host"
	}
	switch offered := c.offered.Load(); {
	case errors.Is(err, errUnverified):
		return "set ssl.truststore.location to a store with the CA of the broker's certificate"
	case offered == nil:
		return "the listener may not use TLS: set security.protocol=" + protocolName(false, c.config.sasl != nil) + ", or check the port"
	case c.config.tls.chains == nil:
		return "the listener requires a client certificate: set ssl.keystore.location"
	case offered.key == nil:
		return "no client certificate is from a CA that the broker trusts: check ssl.keystore.location"
	case offered.outdated() != nil:
		return offered.outdated().Error() + ": replace it in the key store, or check the clock of this host"
	}
	return "the broker rejects the client certificate: check ssl.keystore.location"
}

// mechanisms returns the SASL mechanisms that the listener enables, or "". A broker lists them when it rejects one.
func (c *connection) mechanisms(ctx context.Context) string {
	client, err := c.newClient(ctx)
	if err != nil {
		return ""
	}
	defer client.Close()
	response, err := client.SeedBrokers()[0].Request(ctx, &kmsg.SASLHandshakeRequest{Mechanism: "NONE"})
	if err != nil {
		return ""
	}
	return c.config.redact(strings.Join(response.(*kmsg.SASLHandshakeResponse).SupportedMechanisms, ", "))
}

func protocolName(tls, sasl bool) string {
	switch {
	case tls && sasl:
		return "SASL_SSL"
	case tls:
		return "SSL"
	case sasl:
		return "SASL_PLAINTEXT"
	}
	return "PLAINTEXT"
}

// describe returns the text of an error from a library or a server, without secrets and local port numbers.
func (c *config) describe(err error) string {
	if isTimeout(err) {
		return "no response in time"
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return "the connection was closed"
	}
	if strings.Contains(err.Error(), "response size") {
		return "the response is not in Kafka's protocol"
	}
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Addr != nil {
		err = op.Err
	} else if dial, ok := errors.AsType[*dialError](err); ok {
		err = dial.err
	}
	return strings.TrimSuffix(c.redact(err.Error()), ".")
}
