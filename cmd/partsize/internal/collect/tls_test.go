package collect

import (
	"bytes"
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/pavlo-v-chernykh/keystore-go/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/youmark/pkcs8"
	"software.sslmate.com/src/go-pkcs12"
)

const storePassword, keyPassword = "made-up-store", "made-up-key"

// identity is a certificate with its key.
type identity struct {
	*x509.Certificate
	key *ecdsa.PrivateKey
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// issue returns a certificate for a name and for IP addresses. Without an issuer, it returns a CA.
func issue(issuer *identity, name string, validity time.Duration, addresses ...net.IP) *identity {
	own := &identity{key: must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)), Certificate: &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, IPAddresses: addresses, NotAfter: time.Now().Add(validity),
		IsCA: issuer == nil, BasicConstraintsValid: true,
	}}
	issuer = cmp.Or(issuer, own)
	own.Certificate = must(x509.ParseCertificate(must(x509.CreateCertificate(rand.Reader, own.Certificate, issuer.Certificate, own.key.Public(), issuer.key))))
	return own
}

func pemOf(kind string, der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
}

func (id *identity) pem() string { return pemOf("CERTIFICATE", id.Raw) }

func (id *identity) keyDER() []byte { return must(x509.MarshalPKCS8PrivateKey(id.key)) }

// jks returns a store with a trusted certificate and with keys.
func jks(t *testing.T, trusted *identity, keys ...*identity) string {
	store := keystore.New()
	require.NoError(t, store.SetTrustedCertificateEntry("ca", keystore.TrustedCertificateEntry{Certificate: keystore.Certificate{Type: "X509", Content: trusted.Raw}}))
	for i, own := range keys {
		entry := keystore.PrivateKeyEntry{PrivateKey: own.keyDER(), CertificateChain: []keystore.Certificate{{Type: "X509", Content: own.Raw}}}
		require.NoError(t, store.SetPrivateKeyEntry(fmt.Sprint("client-", i), entry, []byte(keyPassword)))
	}
	var data bytes.Buffer
	require.NoError(t, store.Store(&data, []byte(storePassword)))
	return file(t, data.String())
}

// tripleDESKey returns the key as openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES encrypts it.
func (id *identity) tripleDESKey() []byte {
	var file struct {
		Version int
		Content part
	}
	must(asn1.Unmarshal(must(pkcs12.LegacyDES.Encode(id.key, id.Certificate, nil, keyPassword)), &file))
	return file.Content.unpack()[1].unpack()[0].Value.Bytes
}

var loopback = net.IPv4(127, 0, 0, 1)

func tlsFake(t *testing.T, server, clientCA *identity) string {
	config := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{server.Raw}, PrivateKey: server.key}}}
	if clientCA != nil {
		config.ClientAuth, config.ClientCAs = tls.RequireAndVerifyClientCert, x509.NewCertPool()
		config.ClientCAs.AddCert(clientCA.Certificate)
	}
	return newFake(t, kfake.TLS(config)).address
}

func TestStores(t *testing.T) {
	ca := issue(nil, "ca", time.Hour)
	client := issue(ca, "scan", time.Hour)
	address := tlsFake(t, issue(ca, "broker", time.Hour, loopback), ca)
	plainKey := pemOf("PRIVATE KEY", client.keyDER())
	encryptedKey := pemOf("ENCRYPTED PRIVATE KEY", must(pkcs8.MarshalPrivateKey(client.key, []byte(keyPassword), nil)))
	tripleDESKey := pemOf("ENCRYPTED PRIVATE KEY", client.tripleDESKey())
	rc4Key := pemOf("ENCRYPTED PRIVATE KEY", bytes.Replace(client.tripleDESKey(), []byte{13, 1, 12, 1, 3}, []byte{13, 1, 12, 1, 1}, 1))
	stranger, expired := issue(nil, "stranger", time.Hour), issue(ca, "old", -time.Hour)
	passwordless := file(t, string(must(pkcs12.Passwordless.EncodeTrustStore([]*x509.Certificate{ca.Certificate}, ""))))
	inline := func(text string) string { return strings.ReplaceAll(strings.TrimSpace(text), "\n", " \\\n  ") }
	p12 := func(encoder *pkcs12.Encoder) string {
		return file(t, string(must(encoder.Encode(client.key, client.Certificate, []*x509.Certificate{ca.Certificate}, storePassword))))
	}
	trustP12 := file(t, string(must(pkcs12.Modern.EncodeTrustStore([]*x509.Certificate{ca.Certificate}, storePassword))))
	const trust, keys = "ssl.truststore.location=", "ssl.keystore.location="
	passwords := "ssl.truststore.password=" + storePassword + "\nssl.keystore.password=" + storePassword + "\nssl.key.password=" + keyPassword

	for name, lines := range map[string][]string{
		"JKS":                            {trust + jks(t, ca), keys + jks(t, ca, client), passwords},
		"JKS without a password":         {trust + jks(t, ca), keys + jks(t, ca, client), passwords, "ssl.truststore.password="},
		"one JKS for both":               {trust + jks(t, ca, client), keys + jks(t, ca, client), passwords},
		"PKCS12":                         {trust + trustP12, keys + p12(pkcs12.Modern), passwords},
		"one old PKCS12 for both":        {trust + p12(pkcs12.LegacyRC2), keys + p12(pkcs12.LegacyDES), passwords},
		"PEM":                            {trust + file(t, ca.pem()), keys + file(t, ca.pem(), plainKey, client.pem())},
		"encrypted PEM":                  {trust + file(t, ca.pem()), keys + file(t, encryptedKey, client.pem()), "ssl.key.password=" + keyPassword},
		"PBE-SHA1-3DES":                  {trust + file(t, ca.pem()), keys + file(t, tripleDESKey, client.pem()), "ssl.key.password=" + keyPassword},
		"JKS with several keys":          {trust + jks(t, ca), keys + jks(t, ca, stranger, expired, client), passwords},
		"PEM with a renewed certificate": {trust + file(t, ca.pem()), keys + file(t, pemOf("PRIVATE KEY", expired.keyDER()), expired.pem(), plainKey, client.pem())},
		"PKCS12 that needs no password":  {trust + passwordless, keys + p12(pkcs12.Modern), passwords},
		"inline PEM": {"ssl.truststore.certificates=" + inline(ca.pem()), "ssl.keystore.key=" + inline(encryptedKey),
			"ssl.keystore.certificate.chain=" + inline(client.pem()), "ssl.key.password=" + keyPassword},
		"kcat": {"ssl.ca.location=" + file(t, ca.pem()), "ssl.key.location=" + file(t, plainKey), "ssl.certificate.location=" + file(t, client.pem())},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Len(t, mustScan(t, address, file(t, append(lines, "security.protocol=ssl")...)).Brokers, 2)
		})
	}
	for problem, lines := range map[string][]string{
		":2: ssl.truststore.password: does not open":   {trust + jks(t, ca), "ssl.truststore.password=made-up"},
		"ssl.truststore.password: does not open":       {trust + trustP12},
		"ssl.keystore.password: does not open":         {keys + p12(pkcs12.Modern), "ssl.keystore.password=made-up"},
		"ssl.key.password: does not decrypt":           {keys + jks(t, ca, client), "ssl.keystore.password=" + storePassword},
		":2: ssl.key.password: does not decrypt":       {keys + file(t, encryptedKey, client.pem()), "ssl.key.password=made-up"},
		":2: ssl.key.password: does not decrypt the":   {keys + file(t, tripleDESKey, client.pem()), "ssl.key.password=made-up"},
		"convert a copy of the key":                    {keys + file(t, rc4Key, client.pem()), "ssl.key.password=" + keyPassword},
		"cannot read it as PKCS12":                     {keys + file(t, "0123")},
		"beyond ISO-8859-1":                            {keys + jks(t, ca, client), `ssl.keystore.password=made-up\u20ac`},
		"no certificate matches the private key":       {keys + file(t, plainKey, ca.pem())},
		"contains no private key":                      {keys + file(t, client.pem())},
		"is not in PEM, JKS or PKCS12 format":          {trust + file(t, "text")},
		"ssl.truststore.location: is not in PEM":       {trust + file(t)},
		"the JKS file is damaged":                      {trust + file(t, "\xfe\xed\xfe\xed\x00")},
		"cannot read missing.jks":                      {trust + "missing.jks"},
		"ssl.keystore.location: cannot read the file:": {keys + "a.jks \\", "ssl.keystore.password=made-up"},
	} {
		mustFail(t, address, file(t, append(lines, "security.protocol=SSL")...), StepConfig, problem)
	}
	trusted := "security.protocol=SSL\n" + trust + file(t, ca.pem())
	mustFail(t, address, file(t, trusted), StepTLS, "set ssl.keystore.location")
	for own, problem := range map[*identity]string{
		stranger: "no client certificate is from a CA that the broker trusts",
		expired:  `the client certificate "CN=old" expired on ` + expired.NotAfter.Format("2006-01-02 15:04 UTC"),
		issue(issue(nil, "ca", time.Hour), "scan", time.Hour): "rejects the client certificate",
	} {
		mustFail(t, address, file(t, trusted, keys+jks(t, ca, own), passwords), StepTLS, problem)
	}
}

func TestCertificateOfAnotherCAIsNotOffered(t *testing.T) {
	ca, stranger := issue(nil, "ca", time.Hour), issue(nil, "stranger", time.Hour)
	broker := issue(ca, "broker", time.Hour, loopback)
	config := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{broker.Raw}, PrivateKey: broker.key}},
		ClientAuth: tls.VerifyClientCertIfGiven, ClientCAs: x509.NewCertPool()}
	config.ClientCAs.AddCert(ca.Certificate)
	mustScan(t, newFake(t, kfake.TLS(config)).address, file(t, "security.protocol=SSL", "ssl.truststore.location="+file(t, ca.pem()),
		"ssl.keystore.location="+file(t, pemOf("PRIVATE KEY", stranger.keyDER()), stranger.pem())))
}

// The stores are from keytool on Java 17. Each has the keys CN=first and CN=second, and the trusted certificate CN=trusted.
func TestKeytoolStoresWithSeveralKeys(t *testing.T) {
	for name, password := range map[string]string{"two-keys.p12": "made-up-store", "two-keys.jks": "made-up-\xe4"} {
		p := readProperties(file(t, "ssl.keystore.location=testdata/"+name, "ssl.keystore.password="+password))
		var subjects []string
		for _, c := range p.keyStore() {
			require.Len(t, c.certificates, 1)
			subjects = append(subjects, c.certificates[0].Subject.CommonName)
		}
		assert.Empty(t, p.problems)
		assert.ElementsMatch(t, []string{"first", "second"}, subjects, name)
	}
}

func TestCertificatesAreAlwaysVerified(t *testing.T) {
	ca := issue(nil, "ca", time.Hour)
	trusted := "security.protocol=SSL\nssl.truststore.location=" + file(t, ca.pem())
	const anyHost = "ssl.endpoint.identification.algorithm="

	otherName := tlsFake(t, issue(ca, "kafka-1", time.Hour), nil)
	mustFail(t, otherName, file(t, trusted), StepTLS, anyHost)
	mustScan(t, otherName, file(t, trusted, anyHost))

	otherCA := tlsFake(t, issue(issue(nil, "ca", time.Hour), "broker", time.Hour, loopback), nil)
	mustFail(t, otherCA, file(t, trusted, anyHost, "enable.ssl.certificate.verification=false"), StepTLS, "ssl.truststore.location")
	mustFail(t, otherCA, file(t, "security.protocol=SSL", anyHost), StepTLS, "ssl.truststore.location")
	mustFail(t, tlsFake(t, issue(ca, "broker", -time.Hour, loopback), nil), file(t, trusted, anyHost), StepTLS, "expired")

	mustFail(t, otherName, "", StepProtocol, "security.protocol=SSL")
}

func TestHostNameFallsBackToTheCommonName(t *testing.T) {
	ca := issue(nil, "ca", time.Hour)
	c := tlsConfig{roots: x509.NewCertPool()}
	c.roots.AddCert(ca.Certificate)
	chain := []*x509.Certificate{issue(ca, "kafka-1.test", time.Hour).Certificate}
	assert.NoError(t, c.verify("kafka-1.test", chain))
	assert.Error(t, c.verify("kafka-2.test", chain))
	chain[0].DNSNames = []string{"kafka-2.test"}
	assert.Error(t, c.verify("kafka-1.test", chain))
}
