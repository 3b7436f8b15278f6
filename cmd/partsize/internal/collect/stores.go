package collect

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/sha1"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/pavlo-v-chernykh/keystore-go/v4"
	"github.com/youmark/pkcs8"
)

// store is the content of a PEM, JKS or PKCS12 file.
type store struct {
	certificates []*x509.Certificate
	keys         []crypto.PrivateKey
}

var (
	errStorePassword = errors.New("wrong store password")
	errKeyPassword   = errors.New("wrong key password")
)

// trustStore returns the trusted certificates, or nil if no property names any.
func (p *properties) trustStore() *x509.CertPool {
	key := p.key("ssl.truststore.certificates", "ssl.truststore.location", "ssl.ca.location", "ssl.ca.pem")
	data := p.storeData(key)
	if data == nil {
		return nil
	}
	s, err := decodeStore(data, p.secret("ssl.truststore.password"), nil)
	switch {
	case errors.Is(err, errStorePassword):
		p.fail("ssl.truststore.password", "does not open the trust store")
	case err != nil:
		p.fail(key, "%v", err)
	case len(s.certificates) == 0:
		p.fail(key, "contains no certificate")
	}
	pool := x509.NewCertPool()
	for _, certificate := range s.certificates {
		pool.AddCert(certificate)
	}
	return pool
}

// keyStore returns the client's certificates with their keys, or nil if no property names them.
func (p *properties) keyStore() (chains []chain) {
	key := p.key("ssl.keystore.key", "ssl.keystore.location", "ssl.key.location", "ssl.key.pem")
	data := p.storeData(key)
	if data == nil {
		return nil
	}
	if key != "ssl.keystore.location" {
		data = slices.Concat(data, p.storeData(p.key("ssl.keystore.certificate.chain", "ssl.certificate.location", "ssl.certificate.pem")))
	}
	password := p.secret("ssl.keystore.password")
	s, err := decodeStore(data, password, new(cmp.Or(p.secret("ssl.key.password"), password)))
	if err == nil {
		chains, err = s.chains()
	}
	switch {
	case errors.Is(err, errStorePassword):
		p.fail("ssl.keystore.password", "does not open the key store")
	case errors.Is(err, errKeyPassword):
		p.fail("ssl.key.password", "does not decrypt the private key")
	case err != nil:
		p.fail(key, "%v", err)
	}
	return chains
}

// storeData returns the file that a property names, or the property's inline PEM text. It returns nil if there is none.
func (p *properties) storeData(key string) []byte {
	value := p.get(key)
	if value == "" {
		return nil
	}
	if !strings.HasSuffix(key, ".location") {
		return []byte(value)
	}
	data, err := readFile(value)
	if err != nil {
		p.fail(key, "%v", err)
	}
	return data
}

// chains returns each certificate that has a key, followed by its issuers.
func (s store) chains() (chains []chain, err error) {
	if s.keys == nil {
		return nil, errors.New("contains no private key")
	}
	for leaf, certificate := range s.certificates {
		key := slices.IndexFunc(s.keys, func(key crypto.PrivateKey) bool {
			signer, ok := key.(crypto.Signer)
			return ok && signer.Public().(interface{ Equal(crypto.PublicKey) bool }).Equal(certificate.PublicKey)
		})
		if key < 0 {
			continue
		}
		// Java rejects a chain that is out of order, or that has unrelated certificates.
		found, rest := chain{key: s.keys[key]}, slices.Clone(s.certificates)
		for next := leaf; next >= 0; {
			current := rest[next]
			found.certificates = append(found.certificates, current)
			rest = slices.DeleteFunc(rest, func(c *x509.Certificate) bool { return bytes.Equal(c.RawSubject, current.RawSubject) })
			next = slices.IndexFunc(rest, func(c *x509.Certificate) bool { return bytes.Equal(c.RawSubject, current.RawIssuer) })
		}
		chains = append(chains, found)
	}
	if chains == nil {
		return nil, errors.New("no certificate matches the private key")
	}
	return chains, nil
}

// decodeStore detects the format from the content. If keyPassword is nil, private keys are not needed.
func decodeStore(data []byte, password string, keyPassword *string) (store, error) {
	switch {
	case bytes.HasPrefix(data, []byte{0xfe, 0xed, 0xfe, 0xed}):
		return decodeJKS(data, password, keyPassword)
	case bytes.Contains(data, []byte("-----BEGIN ")):
		return decodePEM(data, keyPassword)
	case bytes.HasPrefix(data, []byte{0x30}):
		return decodePKCS12(data, password)
	}
	return store{}, errors.New("is not in PEM, JKS or PKCS12 format; convert it with keytool -importkeystore -deststoretype PKCS12")
}

func decodeJKS(data []byte, password string, keyPassword *string) (s store, err error) {
	if strings.ContainsFunc(password, func(r rune) bool { return r > unicode.MaxLatin1 }) {
		return s, errors.New("a JKS password with characters beyond ISO-8859-1 is not supported; change it in a copy with keytool")
	}
	jks, err := loadJKS(data, password)
	if err != nil {
		return s, err
	}
	var own, trusted []keystore.Certificate
	for _, alias := range jks.Aliases() {
		if entry, err := jks.GetTrustedCertificateEntry(alias); err == nil {
			trusted = append(trusted, entry.Certificate)
			continue
		}
		certificates, _ := jks.GetPrivateKeyEntryCertificateChain(alias)
		if own = append(own, certificates...); keyPassword == nil {
			continue
		}
		if entry, failure := jks.GetPrivateKeyEntry(alias, jksPassword(*keyPassword)); failure != nil {
			err = errKeyPassword
		} else if key, failure := x509.ParsePKCS8PrivateKey(entry.PrivateKey); failure != nil {
			err = fmt.Errorf("cannot use the private key: %w", failure)
		} else {
			s.keys = append(s.keys, key)
		}
	}
	for _, c := range append(own, trusted...) {
		s.addCertificate(c.Content)
	}
	if s.keys != nil {
		return s, nil // the other keys may belong to other applications
	}
	return s, err
}

// loadJKS reads the entries of a JKS file. Without a password, it skips the integrity check, as Java does.
func loadJKS(data []byte, password string) (keystore.KeyStore, error) {
	jks, file := keystore.New(keystore.WithOrderedAliases()), bytes.NewReader(data)
	if jks.Load(file, jksPassword(password)) == nil {
		return jks, nil
	}
	// The library always checks the digest that follows the entries. With that of the empty password, only damage is left to fail.
	entries := data[:max(len(data)-file.Len()-sha1.Size, 0)]
	digest := sha1.Sum(slices.Concat([]byte(jksSalt), entries))
	if jks.Load(bytes.NewReader(slices.Concat(entries, digest[:])), nil) != nil {
		return jks, errors.New("the JKS file is damaged")
	}
	if password != "" {
		return jks, errStorePassword
	}
	return jks, nil
}

// jksSalt stands between the password and the entries in the digest of a JKS file.
//
// Source: JavaKeyStore.getPreKeyedHash.
const jksSalt = "Mighty Aphrodite" //text:no

// jksPassword returns a password in ISO-8859-1, because the library treats each byte as one of Java's characters.
func jksPassword(password string) (latin1 []byte) {
	for _, r := range password {
		latin1 = append(latin1, byte(r))
	}
	return latin1
}

// addCertificate skips a certificate that Go rejects, because a store such as Java's cacerts has many others.
func (s *store) addCertificate(der []byte) {
	if certificate, err := x509.ParseCertificate(der); err == nil {
		s.certificates = append(s.certificates, certificate)
	}
}

// pemBlock also matches a block without line breaks, as it is in a properties file.
var pemBlock = regexp.MustCompile(`(?s)-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END [A-Z0-9 ]+-----`)

func decodePEM(data []byte, keyPassword *string) (s store, err error) {
	var keys []pem.Block
	for _, match := range pemBlock.FindAllSubmatch(data, -1) {
		kind, body := string(match[1]), bytes.Join(bytes.Fields(match[2]), nil)
		wanted := keyPassword != nil && strings.HasSuffix(kind, "PRIVATE KEY")
		if !wanted && kind != "CERTIFICATE" {
			continue
		}
		block, _ := pem.Decode(fmt.Appendf(nil, "-----BEGIN X-----\n%s\n-----END X-----\n", body))
		switch {
		case block == nil:
			return s, errors.New("a PEM block is damaged or has OpenSSL's legacy encryption; " + convertKey)
		case kind == "CERTIFICATE":
			s.addCertificate(block.Bytes)
		default:
			keys = append(keys, pem.Block{Type: kind, Bytes: block.Bytes})
		}
	}
	for _, block := range keys {
		var key crypto.PrivateKey
		if key, err = s.parsePrivateKey(block, *keyPassword); err == nil {
			s.keys = append(s.keys, key)
		}
	}
	if s.keys != nil {
		return s, nil
	}
	return s, err
}

// convertKey names the cipher that Kafka also reads on Java 17, where it cannot read AES.
const convertKey = "convert a copy of the key with openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES -in KEY -out COPY"

func (s store) parsePrivateKey(block pem.Block, password string) (key crypto.PrivateKey, err error) {
	switch block.Type {
	case "RSA PRIVATE KEY":
		key, err = x509.ParsePKCS1PrivateKey(block.Bytes)
	case "EC PRIVATE KEY":
		key, err = x509.ParseECPrivateKey(block.Bytes)
	case "ENCRYPTED PRIVATE KEY":
		return s.decryptPrivateKey(block.Bytes, password)
	default:
		key, err = x509.ParsePKCS8PrivateKey(block.Bytes)
	}
	if err != nil {
		return nil, errors.New("the private key is damaged, or is not an RSA, EC or Ed25519 key")
	}
	return key, nil
}

func (s store) decryptPrivateKey(der []byte, password string) (crypto.PrivateKey, error) {
	key, err := pkcs8.ParsePKCS8PrivateKey(der, []byte(password)) // reads PBES2, which is OpenSSL's default
	switch {
	case err == nil:
		return key, nil
	case password == "" || strings.Contains(err.Error(), "incorrect password"):
		return nil, errKeyPassword
	case s.certificates == nil:
		return nil, errors.New("no certificate matches the private key")
	}
	key, err = decryptAsPKCS12(der, s.certificates[0], password)
	if err != nil && strings.Contains(err.Error(), "not supported") {
		return nil, errors.New("the private key's cipher is not supported; " + convertKey + " (OpenSSL 3: add -provider legacy -provider default)")
	} else if err != nil {
		return nil, errKeyPassword
	}
	return key, nil
}
