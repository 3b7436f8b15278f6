package collect

import (
	"crypto"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"crypto/x509"
	"encoding/asn1"
	"errors"
	"fmt"
	"slices"

	"software.sslmate.com/src/go-pkcs12"
)

// go-pkcs12 decrypts only whole files with an integrity check and at most one key. This file repacks the encrypted
// parts of other input into such a file, in memory. RFC 7292 describes the format.

var (
	oidData            = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 1}
	oidEncryptedKeyBag = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 12, 10, 1, 2}
	oidCertificateBag  = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 12, 10, 1, 3}
	oidX509            = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 22, 1}
	oidPBKDF2          = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 5, 12}
	oidPBMAC1          = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 5, 14}
	oidHMACSHA256      = asn1.ObjectIdentifier{1, 2, 840, 113549, 2, 9}
)

// part is a ContentInfo or a bag: a type and its value.
type part struct {
	Type  asn1.ObjectIdentifier
	Value asn1.RawValue `asn1:"tag:0"`
}

func decodePKCS12(data []byte, password string) (s store, err error) {
	if s.certificates, err = pkcs12.DecodeTrustStore(data, password); err == nil {
		return s, nil
	}
	if err = s.addPKCS12(data, password); err == nil {
		return s, nil
	}
	var file struct {
		Version int
		Content part
	}
	_, _ = asn1.Unmarshal(data, &file) // a damaged file has no contents, and err says why
	contents := file.Content.unpack()
	wrongPassword := errors.Is(err, pkcs12.ErrIncorrectPassword)
	if wrongPassword && password != "" { // without a password, Java skips the integrity check
		return s, errStorePassword
	}
	if s.certificates, _ = pkcs12.DecodeTrustStore(seal(contents, password), password); s.certificates != nil {
		return s, nil
	}
	for i, content := range contents {
		for _, bag := range content.unpack() {
			alone := slices.Replace(slices.Clone(contents), i, i+1, pack(bag))
			_ = s.addPKCS12(seal(alone, password), password) // fails for a bag that is no private key
		}
	}
	switch {
	case s.keys != nil:
		return s, nil
	case wrongPassword:
		return s, errStorePassword
	}
	return s, fmt.Errorf("cannot read it as PKCS12 (%w); convert it to PEM with openssl pkcs12", err)
}

// addPKCS12 adds the key of a file that has one key and all certificates.
func (s *store) addPKCS12(data []byte, password string) error {
	key, first, others, err := pkcs12.DecodeChain(data, password)
	if err == nil {
		s.keys, s.certificates = append(s.keys, key), slices.Insert(others, 0, first)
	}
	return err
}

// decryptAsPKCS12 decrypts a PKCS #8 key with one of the ciphers of PKCS12, such as PBE-SHA1-3DES. Any certificate will do.
func decryptAsPKCS12(key []byte, certificate *x509.Certificate, password string) (crypto.PrivateKey, error) {
	bags := pack(newPart(oidEncryptedKeyBag, asn1.RawValue{FullBytes: key}), newPart(oidCertificateBag, newPart(oidX509, certificate.Raw)))
	decrypted, _, err := pkcs12.Decode(seal([]part{bags}, password), password)
	return decrypted, err
}

// unpack returns the parts in an unencrypted ContentInfo.
func (p part) unpack() (parts []part) {
	var data []byte
	if _, err := asn1.Unmarshal(p.Value.Bytes, &data); err == nil {
		_, _ = asn1.Unmarshal(data, &parts)
	}
	return parts
}

// pack is the inverse of unpack.
func pack(parts ...part) part { return newPart(oidData, encodeDER(parts)) }

func newPart(kind asn1.ObjectIdentifier, value any) part {
	return part{kind, asn1.RawValue{Class: asn1.ClassContextSpecific, IsCompound: true, Bytes: encodeDER(value)}}
}

// seal returns a PKCS12 file with an integrity check in the form of RFC 9579. The check protects nothing here.
func seal(contents []part, password string) []byte {
	type sequence = []any
	salt, digest := make([]byte, 16), sequence{oidHMACSHA256}
	key, _ := pbkdf2.Key(sha256.New, password, salt, 1, sha256.Size) // fails only for other lengths
	mac := hmac.New(sha256.New, key)
	mac.Write(encodeDER(contents))
	algorithm := sequence{oidPBMAC1, sequence{sequence{oidPBKDF2, sequence{salt, 1, sha256.Size, digest}}, digest}}
	return encodeDER(sequence{3, pack(contents...), sequence{sequence{algorithm, mac.Sum(nil)}, salt}})
}

// encodeDER encodes one of this file's values, all of which are valid.
func encodeDER(value any) []byte {
	der, _ := asn1.Marshal(value)
	return der
}
