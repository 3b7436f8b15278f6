package collect

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"
)

// tlsConfig is the TLS configuration for all brokers. No property turns off the verification of the certificate chain.
type tlsConfig struct {
	roots        *x509.CertPool // nil for the system's
	chains       []chain        // nil without a key store
	skipHostName bool
}

// chain is a client certificate, followed by its issuers, and its private key.
type chain struct {
	certificates []*x509.Certificate
	key          crypto.PrivateKey
}

var errUnverified = errors.New("cannot verify the server's certificate")

func (p *properties) tlsConfig() *tlsConfig {
	const key = "ssl.endpoint.identification.algorithm"
	_, set := p.values[key]
	algorithm := strings.ToLower(p.get(key))
	return &tlsConfig{
		roots: p.trustStore(), chains: p.keyStore(),
		skipHostName: set && (algorithm == "" || algorithm == "none"), // none is kcat's spelling
	}
}

// forHost returns the configuration for one server. If the server asks for a client certificate, it passes the chosen
// one to certificateWanted, or an empty chain.
func (c *tlsConfig) forHost(host string, certificateWanted func(*chain)) *tls.Config {
	return &tls.Config{
		ServerName: host,
		// This replaces Go's verification with verify, which follows Java's rules for host names.
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			return c.verify(cmp.Or(state.ServerName, host), state.PeerCertificates)
		},
		GetClientCertificate: func(request *tls.CertificateRequestInfo) (*tls.Certificate, error) {
			chosen := c.choose(request.AcceptableCAs)
			certificateWanted(&chosen)
			result := &tls.Certificate{PrivateKey: chosen.key}
			for _, certificate := range chosen.certificates {
				result.Certificate = append(result.Certificate, certificate.Raw)
			}
			return result, nil
		},
	}
}

// choose returns the first client certificate from one of the server's CAs, and prefers one that has not expired.
// Like Java, it chooses none if there is no such certificate, because the server may not require one.
func (c *tlsConfig) choose(acceptable [][]byte) (chosen chain) {
	accepted := func(certificate *x509.Certificate) bool {
		return len(acceptable) == 0 || slices.ContainsFunc(acceptable, func(name []byte) bool {
			return bytes.Equal(name, certificate.RawIssuer) || bytes.Equal(name, certificate.RawSubject)
		})
	}
	for _, candidate := range c.chains {
		if slices.ContainsFunc(candidate.certificates, accepted) &&
			(chosen.key == nil || chosen.outdated() != nil && candidate.outdated() == nil) {
			chosen = candidate
		}
	}
	return chosen
}

// outdated returns an error if one of the certificates is not valid now.
func (c chain) outdated() error {
	const layout = "2006-01-02 15:04 MST"
	for _, certificate := range c.certificates {
		if time.Now().After(certificate.NotAfter) {
			return fmt.Errorf("the client certificate %q expired on %s", certificate.Subject, certificate.NotAfter.Format(layout))
		}
		if time.Now().Before(certificate.NotBefore) {
			return fmt.Errorf("the client certificate %q is not valid until %s", certificate.Subject, certificate.NotBefore.Format(layout))
		}
	}
	return nil
}

// verify checks the certificate chain and the host name.
func (c *tlsConfig) verify(host string, chain []*x509.Certificate) error {
	if len(chain) == 0 {
		return errUnverified
	}
	options := x509.VerifyOptions{Roots: c.roots, Intermediates: x509.NewCertPool()}
	for _, certificate := range chain[1:] {
		options.Intermediates.AddCert(certificate)
	}
	if _, err := chain[0].Verify(options); err != nil {
		return fmt.Errorf("%w: %w", errUnverified, err)
	}
	if c.skipHostName {
		return nil
	}
	leaf := *chain[0]
	if len(leaf.DNSNames) == 0 && net.ParseIP(host) == nil { // Java falls back to the common name
		leaf.DNSNames = []string{leaf.Subject.CommonName}
	}
	return leaf.VerifyHostname(host)
}
