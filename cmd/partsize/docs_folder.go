package main

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// blockFolder opens the files that a block in Markdown names. A block can come from anyone's pull request, errors quote values, and CI logs
// can be public. So it reads only the visible, regular files of its repository.
type blockFolder struct {
	root string // the repository, or else the folder of the Markdown file
	base string // that folder, relative to root
}

// anyPath is the folder of a command line, which can name every file.
var anyPath *blockFolder

// folderOf returns the folder of a Markdown file.
func folderOf(markdown string) *blockFolder {
	own := &blockFolder{root: filepath.Dir(markdown), base: "."}
	dir, err := filepath.Abs(own.root)
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil {
		return own
	}
	for base := "."; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Lstat(filepath.Join(dir, ".git")); err == nil {
			return &blockFolder{root: dir, base: base}
		}
		base = filepath.Join(filepath.Base(dir), base)
	}
	return own
}

// checkName refuses a name by its form, so the error does not show whether such a file exists.
func (f *blockFolder) checkName(name string) error {
	parts := strings.Split(filepath.ToSlash(name), "/")
	switch {
	case name == "-":
		return errors.New("a block cannot read standard input")
	case parts[0] == "" || filepath.VolumeName(name) != "":
		return errors.New("a block cannot read an absolute path")
	case !filepath.IsLocal(filepath.Join(f.base, name)):
		return errors.New("a block cannot read outside its Git repository, or without one, outside its folder")
	}
	for _, part := range parts {
		if strings.HasPrefix(part, ".") && part != "." && part != ".." {
			return errors.New("a block cannot read a hidden file or folder")
		}
	}
	return nil
}

// stat describes a file. For a block, the error also says why it may not be read.
func (f *blockFolder) stat(name string) (info fs.FileInfo, err error) {
	if f == anyPath {
		return os.Stat(name)
	}
	if err := f.checkName(name); err != nil {
		return nil, err
	}
	path := f.root
	inRoot := filepath.ToSlash(filepath.Join(f.base, name))
	for part := range strings.SplitSeq(inRoot, "/") {
		path = filepath.Join(path, part)
		info, err = os.Lstat(path)
		if err != nil {
			return nil, err
		}
		if info.Mode()&fs.ModeSymlink != 0 {
			return nil, errors.New("a block cannot follow a symbolic link")
		}
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("a block can read only regular files")
	}
	return info, nil
}

func (f *blockFolder) has(name string) bool {
	_, err := f.stat(name)
	return err == nil
}

func (f *blockFolder) open(name string) (file io.ReadCloser, err error) {
	_, err = f.stat(name)
	if err == nil {
		file, err = os.OpenInRoot(f.root, filepath.Join(f.base, name))
	}
	if err != nil {
		return nil, bad("name a file by its path from the Markdown file", "%s: %v", name, plainError(err))
	}
	return file, nil
}
