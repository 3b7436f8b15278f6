package main

import "path/filepath"

// goPrograms check their own answers. The first uses every supported Go name; a test compares it with docs/go-api.md.
var goPrograms = []string{namesProgram, "testdata/edit/main.go"}

const namesProgram = "testdata/names/main.go"

func checkAPI(corrections) (violations []string, _ error) {
	for _, file := range goPrograms {
		if err := runProgram(file); err != nil {
			violations = append(violations, err.Error())
		}
	}
	return violations, nil
}

// runProgram builds a source file against the working tree, and runs it.
func runProgram(file string) error {
	source, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	program, err := build(target{workingTree, source})
	if err != nil {
		return err
	}
	_, err = output(scratch, program)
	return err
}
