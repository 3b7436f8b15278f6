// Package testseed makes property tests draw the same values in every run. Each package that uses rapid imports it
// in a file named seed_test.go. RAPID_SEED or -rapid.seed selects other values, as make test-full does.
package testseed

import (
	"flag"

	_ "pgregory.net/rapid" // declares -rapid.seed, with RAPID_SEED as its default
)

func init() {
	if seed := flag.Lookup("rapid.seed").Value; seed.String() == "0" {
		if err := seed.Set("20261130"); err != nil {
			panic(err)
		}
	}
}
