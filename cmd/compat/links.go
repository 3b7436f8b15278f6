package main

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	linksFile = "links.txt"

	// corpusTest is the page's test that opens every link of the corpus.
	corpusTest = "TestOldLinks"
	// plansTest opens commands/plans.txtar and kept.json of d2fd5884, and extractsTest commands/extracts.txtar of 89e558e9.
	plansTest    = "TestReleasedPlans"
	extractsTest = "TestReleasedPlansWithExtracts"
)

// corpusLinks returns the entries of the link corpus under app, one line each: the link, then its
// settings and view parameters. Expected messages are prose and are left out.
func corpusLinks(tree string) (links []string, err error) {
	err = filepath.WalkDir(filepath.Join(tree, "app"), func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.Contains(filepath.ToSlash(path), "/testdata/links/") || filepath.Ext(path) != ".txt" {
			return err
		}
		content, err := os.ReadFile(path)
		for line := range strings.SplitSeq(string(content), "\n") {
			switch {
			case strings.HasPrefix(line, "# "):
			case strings.HasPrefix(line, "#"):
				links = append(links, line)
			case strings.Contains(line, " =") && !strings.HasPrefix(line, "says:") && len(links) > 0:
				links[len(links)-1] += "\t" + line
			}
		}
		return err
	})
	return links, err
}

func recordLinks(r release, tree string) error {
	links, err := corpusLinks(tree)
	if err != nil {
		return err
	}
	return os.WriteFile(r.path(linksFile), []byte(strings.Join(links, "\n")+"\n"), 0o644)
}

// checkLinks verifies that the corpus still has every released link with its meaning, and that the
// page passes the corpus.
func checkLinks(corrections) (violations []string, err error) {
	current, err := corpusLinks(workingTree)
	if err != nil {
		return nil, err
	}
	for _, r := range releases {
		released, err := os.ReadFile(r.path(linksFile))
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(string(released)) {
			if link := strings.TrimSuffix(line, "\n"); !slices.Contains(current, link) {
				violations = append(violations, string(r)+": removed from the link corpus, or changed: "+link)
			}
		}
	}
	tests := []string{corpusTest, plansTest, extractsTest}
	out, err := output(workingTree, "go", "test", "-trimpath", "-vet=off", "-v", "-run", "^("+strings.Join(tests, "|")+")$", "./app/...")
	for _, test := range tests {
		if err == nil && !bytes.Contains(out, []byte("--- PASS: "+test+" ")) {
			err = errors.New("no package under app has " + test)
		}
	}
	return violations, err
}
