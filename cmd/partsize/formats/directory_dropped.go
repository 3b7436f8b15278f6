package formats

import (
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing/fstest"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/dirfiles"
)

// SelectFiles reads files whose names are paths as the directories that they are in. A name without a slash is a file of its own.
func SelectFiles(files []inventory.Source) (s dirfiles.Selection) {
	var sources []inventory.Source
	trees := map[string]fstest.MapFS{}
	for _, f := range files {
		name, path, isInside := strings.Cut(f.Name, "/")
		if !isInside {
			sources = append(sources, f)
			continue
		} else if trees[name] == nil {
			trees[name] = fstest.MapFS{}
		}
		trees[name][path] = &fstest.MapFile{Data: f.Data}
	}
	var ds Directories
	for _, name := range slices.Sorted(maps.Keys(trees)) {
		readFile := func(file string) ([]byte, error) { return fs.ReadFile(trees[name], file[len(name)+1:]) }
		found, err := ds.Open(Tree{Name: name, FS: trees[name], ReadFile: readFile, HowToRead: "add it on its own"}, false)
		if err != nil {
			return dirfiles.Selection{Problem: err.Error()}
		}
		sources = append(sources, found...)
	}
	inv := ds.Read(sources, inventory.Options{})
	skipped, warnings := ds.Skip(inv)
	if len(skipped) > 0 && len(skipped) == len(sources) {
		return dirfiles.Selection{Problem: (&DirectoryError{Name: skipped[0], Err: ErrNoKafkaFiles}).Error()}
	}
	for i, f := range inv.Files {
		if skipped[i] == "" || f.Error == "" {
			s.Names = append(s.Names, f.Name)
		}
	}
	for _, n := range slices.Concat(inv.Warnings, warnings) {
		if n.Digest != "" && !slices.Contains(s.Names, n.File) { // a file that stays has its warning again
			s.Unread = append(s.Unread, n)
		}
	}
	return s
}
