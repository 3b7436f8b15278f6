package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const sourceFile = "cli-source.zip"

// hasSource reports whether a release's CLI must build against the library. That of f1cc9d7 cannot, because it converts
// provider.Fix, which gained a field in 66695dc.
func (r release) hasSource() bool { return r != "f1cc9d7" }

func recordSource(r release, tree string) error {
	if !r.hasSource() {
		return nil
	}
	cli, source := os.DirFS(filepath.Join(tree, "cmd/partsize")), files{}
	for _, pattern := range []string{"*.go", "internal/*/*.go"} {
		names, err := fs.Glob(cli, pattern)
		if err != nil {
			return err
		}
		for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			if source[name], err = fs.ReadFile(cli, name); err != nil {
				return err
			}
		}
	}
	return source.writeZip(r.path(sourceFile))
}

func checkSource(corrections) (violations []string, err error) {
	for _, r := range releases {
		if !r.hasSource() {
			continue
		}
		if err := buildReleasedSource(r); err != nil {
			violations = append(violations, fmt.Sprintf("%s: %v", r, err))
		}
	}
	if err := runReleasedProgram("testdata/edit/main.go"); err != nil {
		violations = append(violations, err.Error())
	}
	return violations, nil
}

// runReleasedProgram runs a program that was written against a release. The program checks its own answers.
func runReleasedProgram(file string) error {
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

// buildReleasedSource builds a release's CLI against the working tree. An overlay adds it as a package of the module,
// which shares the build cache and writes nothing to the tree.
func buildReleasedSource(r release) error {
	source, err := readZip(r.path(sourceFile))
	if err != nil {
		return err
	}
	pkg := "./cmd/partsize-" + string(r)
	for name, content := range source { // the CLI brings its own internal packages
		source[name] = bytes.ReplaceAll(content, []byte(modulePath+"/cmd/partsize/internal/"), []byte(modulePath+pkg[1:]+"/internal/"))
	}
	dir, err := source.extract()
	if err != nil {
		return err
	}
	replace := map[string]string{}
	for name := range source {
		replace[filepath.Join(pkg, name)] = filepath.Join(dir, name)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	if err := os.WriteFile(dir+".json", overlay, 0o644); err != nil {
		return err
	}
	// This compiles the package. Linking it would take as long, and could not fail.
	_, err = output(workingTree, "go", "list", "-export", "-trimpath", "-buildvcs=false", "-overlay", dir+".json", pkg)
	return err
}
