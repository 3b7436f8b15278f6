package collect

import (
	"bytes"
	"testing"

	"github.com/pavlo-v-chernykh/keystore-go/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAJKSFileOpensWithoutAPasswordUnlessItIsDamaged(t *testing.T) {
	written := keystore.New()
	entry := keystore.TrustedCertificateEntry{Certificate: keystore.Certificate{Type: "X509", Content: []byte("certificate")}}
	require.NoError(t, written.SetTrustedCertificateEntry("ca", entry))
	var file bytes.Buffer
	require.NoError(t, written.Store(&file, []byte("made-up")))

	for _, whole := range []string{file.String(), file.String() + "\n"} {
		for _, password := range []string{"", "made-up"} {
			read, err := loadJKS([]byte(whole), password)
			require.NoError(t, err)
			assert.Equal(t, []string{"ca"}, read.Aliases())
		}
		_, err := loadJKS([]byte(whole), "another")
		assert.ErrorIs(t, err, errStorePassword)
	}
	for end := range file.Len() {
		for _, password := range []string{"", "made-up"} {
			_, err := loadJKS(file.Bytes()[:end], password)
			assert.ErrorContains(t, err, "damaged", "%d of %d bytes", end, file.Len())
		}
	}
}
