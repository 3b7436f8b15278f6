package main

import (
	"slices"
	"strings"
	"testing"
)

func TestCompare(t *testing.T) {
	for _, c := range []struct {
		name, released, current string
		fields                  []string
	}{
		{"added field", `{"a":1}`, `{"a":1,"b":2}`, nil},
		{"removed field", `{"a":1,"b":null}`, `{"a":1}`, []string{"b"}},
		{"figure beyond float64", `{"a":9223372036854775807}`, `{"a":9223372036854775806}`, []string{"a"}},
		{"number becomes text", `{"a":1}`, `{"a":"1"}`, []string{"a"}},
		{"reworded prose", `{"sentence":"a","warnings":["b"],"error":"c"}`, `{"sentence":"x","warnings":[],"error":"y"}`, nil},
		{"prose changes type", `{"warnings":["b"]}`, `{"warnings":"b"}`, []string{"warnings"}},
		{"error code", `{"verdicts":[{"error":"A"}]}`, `{"verdicts":[{"error":"B"}]}`, []string{"verdicts.error"}},
		{"added finding", `{"findings":[{"warning":false}]}`, `{"findings":[{"warning":true},{"warning":false}]}`, nil},
		{"lost finding", `{"findings":[{"warning":true},{"warning":true}]}`, `{"findings":[{"warning":true}]}`, []string{"findings"}},
		{"added event", `{"events":[1]}`, `{"events":[1,2]}`, []string{"events.length"}},
		{"reordered events", `{"events":[1,2]}`, `{"events":[2,1]}`, []string{"events", "events"}},
		{"JSON becomes text", `{"a":1}`, `a is 1`, []string{"output"}},
	} {
		var fields []string
		for _, d := range compare("output", decodeOutput([]byte(c.released), false), decodeOutput([]byte(c.current), false)) {
			fields = append(fields, d.field())
		}
		if !slices.Equal(fields, c.fields) {
			t.Errorf("%s: differences in %q, want %q", c.name, fields, c.fields)
		}
	}
}

func TestCorrections(t *testing.T) {
	all, err := parseCorrections("reason: one\ncommand: compact\nfields: peak\n\nreason: two\ncommand: tiered\nfields: output\n")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		command, field string
		want           bool
	}{
		{"simulate compact", "peak.log_bytes", true},
		{"simulate compact", "peak_bytes", false},
		{"simulate", "peak.log_bytes", false},
		{"simulate tiered", "exit", false},
	} {
		if got := all.cover(c.command, c.field); got != c.want {
			t.Errorf("cover(%q, %q) = %t", c.command, c.field, got)
		}
	}
	if unused := all.unused(); len(unused) != 1 {
		t.Errorf("unused corrections: %q, want only the second", unused)
	}
	for _, text := range []string{"command: compact", "reason:\ncommand: compact", "reason: one\nfield: peak", "reason: one\ncommand: ("} {
		if _, err := parseCorrections(text); err == nil {
			t.Errorf("accepted %q", text)
		}
	}
}

func TestDraftsCoverTheirDifferences(t *testing.T) {
	result := func(text string) results {
		return results{"size: size a.json (x)": {"output": decodeOutput([]byte(text), false)}}
	}
	released, current := result(`{"dirs":[{"peak":1},{"peak":2}],"same":1}`), result(`{"dirs":[{"peak":3},{"peak":4}],"same":1}`)
	find := func(allowed corrections) (found findings) {
		for _, r := range releases {
			found.add(r, released, current, allowed)
		}
		return found
	}
	found := find(nil)
	if len(found) != 1 || !slices.Equal(found[0].fields(), []string{"dirs.peak"}) {
		t.Fatalf("found %v, want dirs.peak once", found)
	}
	allowed, err := parseCorrections(strings.ReplaceAll(strings.Join(found.drafts(), "\n"), "reason:", "reason: wrong"))
	if err != nil || len(find(allowed)) > 0 {
		t.Errorf("the drafts leave %v, %v", find(allowed), err)
	}
}
