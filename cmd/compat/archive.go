package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// files maps names to contents.
type files map[string][]byte

// readFiles returns the files at the given paths by their base names.
func readFiles(paths []string) (all files, err error) {
	all = files{}
	for _, path := range paths {
		if all[filepath.Base(path)], err = os.ReadFile(path); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// extract writes the files to a new directory in scratch, and returns it.
func (all files) extract() (dir string, err error) {
	if dir, err = os.MkdirTemp(scratch, ""); err != nil {
		return "", err
	}
	for name, content := range all {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, content, 0o644)); err != nil {
			return "", err
		}
	}
	return dir, nil
}

// writeZip writes an archive without timestamps, so that equal files give equal bytes.
func (all files) writeZip(path string) error {
	var buffer bytes.Buffer
	archive := zip.NewWriter(&buffer)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		w, err := archive.Create(name)
		if err != nil {
			return err
		}
		if _, err := w.Write(all[name]); err != nil {
			return err
		}
	}
	if err := archive.Close(); err != nil {
		return err
	}
	return os.WriteFile(path, buffer.Bytes(), 0o644)
}

func readZip(path string) (files, error) {
	archive, err := zip.OpenReader(path)
	if err != nil {
		return nil, err
	}
	defer archive.Close()
	all := files{}
	for _, file := range archive.File {
		if all[file.Name], err = fs.ReadFile(archive, file.Name); err != nil {
			return nil, err
		}
	}
	return all, nil
}
