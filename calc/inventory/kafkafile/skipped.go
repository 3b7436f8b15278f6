package kafkafile

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/advice"
)

// This file lists the types of file that cannot configure Kafka. A file of any other type is judged by its content.

//text:no
var (
	// harmlessExtensions are those of documentation, examples, media, archives and generated files.
	harmlessExtensions = strings.Fields(`.md .mdx .markdown .rst .adoc .asciidoc .org .tex .html .htm .css .scss .puml .drawio
		.example .sample .pdf .png .jpg .jpeg .gif .svg .ico .webp .mp4 .woff .woff2 .ttf .zip .gz .tgz .xz .bz2 .zst .tar .jar .war
		.class .pyc .so .exe .dll .wasm .pem .crt .key .jks .p12 .lock .sum .map .bak .orig .swp .patch .diff .proto .avsc .rego`)
	harmlessNames     = strings.Fields("readme changelog changes license licence notice authors contributing codeowners")
	harmlessSuffixes  = strings.Fields(".lock.hcl .tflint.hcl .tftest.hcl .tfmock.hcl .pkr.hcl .tfstate.backup")
	programExtensions = strings.Fields(`.go .java .kt .kts .scala .groovy .gradle .clj .py .ipynb .rb .js .jsx .mjs .cjs .ts .tsx
		.cs .fs .rs .c .h .cc .cpp .hpp .php .ex .exs .erl .swift .sql`)
)

// IsHarmless reports whether a file's type shows that it sets nothing in Kafka, so that it need not be opened.
func IsHarmless(name string) bool {
	name = path.Base(strings.ToLower(name))
	return slices.Contains(harmlessExtensions, path.Ext(name)) || slices.Contains(harmlessNames, strings.TrimSuffix(name, ".txt")) ||
		hasSuffix(name, harmlessSuffixes...)
}

// IsProgram reports whether a file is the source code of a program.
func IsProgram(name string) bool { return hasSuffix(name, programExtensions...) }

// FeedsTerraform reports whether a file that is not read can give values to a Terraform module.
func FeedsTerraform(name string) bool {
	return hasSuffix(name, ".tfvars.json", ".hcl", ".hcl.json", ".tofu", ".tofu.json")
}

func hasSuffix(name string, suffixes ...string) bool {
	return slices.ContainsFunc(suffixes, func(suffix string) bool { return strings.HasSuffix(strings.ToLower(name), suffix) })
}

// MayConfigure is a quick test of a file that is not read. It is false only if the file cannot have a storage setting, or is a script that Partsize has exported.
//
//text:no
func MayConfigure(name string, data []byte) bool {
	if bytes.IndexByte(data, 0) >= 0 || advice.IsScript(data) {
		return false
	}
	data = bytes.ToLower(data)
	return FeedsTerraform(name) || slices.ContainsFunc(strings.Fields("kafka msk topic partitions retention. segment. cleanup.policy"),
		func(word string) bool { return bytes.Contains(data, []byte(word)) })
}

var commentLine = regexp.MustCompile(`(?m)^[ \t]*(?:#|//|/\*|\* ).*$`)

// WithoutComments returns text with empty lines in place of its comment lines.
func WithoutComments(text string) string { return commentLine.ReplaceAllString(text, "") }

// Digest identifies text, whatever its comment lines and spacing.
func Digest(text string) string {
	sum := sha256.Sum256([]byte(strings.Join(strings.Fields(WithoutComments(text)), " ")))
	return fmt.Sprintf("%x", sum[:8])
}
