package main

import (
	"os"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestBriefIsAsDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../docs/json/brief.md")
	require.NoError(t, err)
	for _, part := range []any{answer.Brief{}, answer.Bar{}, answer.Fix{}, answer.Gap{}} {
		for field := range reflect.TypeOf(part).Fields() {
			assert.Regexp(t, "`"+field.Tag.Get("json")+`(\[\])?`+"`", string(manual))
		}
	}
}
