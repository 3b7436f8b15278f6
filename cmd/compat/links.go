package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const linksFile = "links.txt"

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

// checkLinks verifies that the corpus still has every released link with its meaning. The page's TestOldLinks opens them all.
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
	return violations, nil
}
