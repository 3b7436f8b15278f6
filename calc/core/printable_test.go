package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPrintable(t *testing.T) {
	for text, want := range map[string]string{
		"größe 1\u202f000 \"a\"": "größe 1\u202f000 \"a\"",
		"a\x1b[2Jb\r\n":          `a\x1b[2Jb\r\n`,
		"\u009b\u202e\xff":       `\u009b\u202e\xff`,
	} {
		assert.Equal(t, want, Printable(text))
	}
}
