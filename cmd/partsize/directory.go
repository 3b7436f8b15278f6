package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/dirfiles"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return name != "-" && err == nil && info.IsDir()
}

// directories are the directories among a command's arguments.
type directories struct {
	formats.Directories
	mayBeEmpty bool // a directory without Kafka content is not an error
}

// open returns the files of a directory that may have Kafka content. It reads them on the first call.
func (ds *directories) open(t *terminal, name string) ([]inventory.Source, error) {
	root, err := resolvePath(name)
	if err != nil {
		return nil, unreadable(name, err)
	}
	sources, err := ds.Open(formats.Tree{
		Name: name, FS: os.DirFS(name), HowToRead: "specify it as an argument",
		ReadFile: func(file string) ([]byte, error) { return t.readFile(file, maxSnapshotSize) },
		Follow:   func(link string) formats.Link { return linkBelow(root, link) },
	}, ds.mayBeEmpty)
	problem, isOfDirectory := errors.AsType[*formats.DirectoryError](err)
	switch {
	case !isOfDirectory:
		return sources, err
	case problem.IsTooLarge:
		return nil, bad("specify the subdirectory that has the files of one cluster", "%v", problem)
	case errors.Is(problem.Err, formats.ErrNoKafkaFiles):
		return nil, bad(formatsHint, "%v", problem)
	}
	return nil, unreadable(problem.Name, problem.Err)
}

// readFiles is [formats.ReadFiles], but the files of a directory need not have Kafka content.
func (ds *directories) readFiles(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
	return ds.ReadFiles(sources, options, ds.mayBeEmpty)
}

func resolvePath(name string) (string, error) {
	absolute, err := filepath.Abs(name)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(absolute)
}

// linkBelow says where a link leads. root is absolute, and without links.
func linkBelow(root, link string) formats.Link {
	target, err := resolvePath(link)
	if err != nil {
		return formats.Link{}
	}
	info, err := os.Stat(target)
	l := formats.Link{IsFile: err == nil && info.Mode().IsRegular(), IsDirectory: err == nil && info.IsDir()}
	relative, err := filepath.Rel(root, target)
	l.LeadsOut = err != nil || !filepath.IsLocal(relative)
	// A mounted ConfigMap links its subdirectories into ..data, which is skipped without a warning.
	l.IsHidden = strings.Contains("/"+filepath.ToSlash(relative), "/..") && !dirfiles.IsHiddenOrInstalled(filepath.Base(link))
	return l
}

func noticeTexts(notices []inventory.Notice) (texts []string) {
	for _, n := range notices {
		texts = append(texts, n.String())
	}
	return texts
}
