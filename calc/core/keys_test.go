package core

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "rewrite "+keysFile)

const keysFile = "../conf/keys.go"

// kindTypes has the Go type of each kind of setting whose value is not its text.
var kindTypes = map[Kind]string{
	KindSize: "units.Bytes", KindLength: "units.Bytes", KindDuration: "units.Millis", KindShift: "units.Millis", KindCount: "int64",
	KindFlag: "bool", KindRate: "units.Rate", KindRatio: "units.Ratio", KindVersion: "units.Version", KindPercent: "Percent",
	KindFraction: "Fraction",
}

// wordTypes has the Go type of each setting whose value is a word, or a list of words.
var wordTypes = map[string]string{
	"cleanup.policy": "Policy", "producer.arrivals": "Arrivals", "compression.type": "Codec",
	"message.timestamp.type": "TimestampType", "timestamps": "TimestampSource", "role": "ReplicaRole",
}

// goType returns the type of a setting's value. That of any other kind is its text.
func goType(row Setting) string { return cmp.Or(wordTypes[row.Key], kindTypes[row.Kind], "string") }

// goName returns the name of a key's constant: RetentionMs for retention.ms.
func goName(key string) (name string) {
	for word := range strings.SplitSeq(key, ".") {
		if word == "id" || word == "io" {
			word = strings.ToUpper(word)
		}
		name += strings.ToUpper(word[:1]) + word[1:]
	}
	return name
}

// TestKeysAreCurrent generates the keys of package conf. It uses none of them, so it runs while they are out of date.
func TestKeysAreCurrent(t *testing.T) {
	var keys, ids, names strings.Builder
	for i, row := range Settings() {
		fmt.Fprintf(&keys, "const %s Key[%s] = %d\n", goName(row.Key), goType(row), i)
		fmt.Fprintf(&ids, "\t%s,\n", goName(row.Key))
		fmt.Fprintf(&names, "\t%q,\n", row.Key)
	}
	want := fmt.Sprintf(`// Code generated from calc/core/setting_table.go by "make update". DO NOT EDIT.

package conf

import "github.com/partsize/partsize/calc/units"

%s
var ids = [...]ID{
%s}

//text:no
var names = [...]string{
%s}
`, &keys, &ids, &names)
	if *update {
		require.NoError(t, os.WriteFile(keysFile, []byte(want), 0o644))
	}
	got, err := os.ReadFile(keysFile)
	require.NoError(t, err)
	require.Equal(t, want, string(got), `run "make update"`)
}
