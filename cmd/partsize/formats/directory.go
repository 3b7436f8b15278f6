package formats

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing/fstest"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/dirfiles"
	"github.com/partsize/partsize/calc/inventory/kafkafile"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file reads a directory, for the CLI and for the page.

// Further limits of a directory. docs/input-formats.md lists them.
const (
	maxDirectoryBytes = 512 * units.MiB // of the files that are read
	maxHiddenFiles    = 1000            // that are searched in a hidden directory
)

// Tree is a directory to read. Its functions take the names of files, which start with its own.
type Tree struct {
	Name      string
	FS        fs.FS
	ReadFile  func(name string) ([]byte, error)
	Follow    func(name string) Link // may be nil if FS has no symbolic links
	HowToRead string                 // what to do with a skipped file, such as "specify it as an argument"
}

// Link says where a symbolic link leads. The zero value leads nowhere.
type Link struct {
	IsFile, IsDirectory bool
	LeadsOut            bool // of the tree
	IsHidden            bool // its target is in a subdirectory that is skipped without a warning
}

// ErrNoKafkaFiles is the error of a directory that has nothing to read.
var ErrNoKafkaFiles = errors.New("the directory has no files with Kafka content")

// DirectoryError says why a directory or one of its files was not read.
type DirectoryError struct {
	Name       string
	Err        error
	IsTooLarge bool
}

func (e *DirectoryError) Error() string { return fmt.Sprintf("%s: %v", e.Name, e.Err) }

// scannedTree has what was found in a directory.
type scannedTree struct {
	Tree
	sources    []inventory.Source // the files that may have Kafka content, in lexical order
	others     []inventory.Source // the files in other formats that may have Kafka settings
	skipped    int                // the number of files that are not among the sources
	links      []string           // links that lead out of the directory, and may hide topics
	hidden     []string           // hidden subdirectories that may have topics
	hiddenText strings.Builder    // the files in them that may have topics

	size units.Bytes
}

// nameOf returns the name of a path in the directory's FS.
func (d *scannedTree) nameOf(path string) string { return filepath.Join(d.Name, path) }

// readDirectory reads the files of a directory at any depth.
func readDirectory(tree Tree) (*scannedTree, error) {
	d := &scannedTree{Tree: tree}
	var paths []string
	err := fs.WalkDir(d.FS, ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return &DirectoryError{Name: d.nameOf(path), Err: err}
		case entry.IsDir() && path != "." && dirfiles.IsHiddenOrInstalled(entry.Name()):
			if !slices.Contains(dirfiles.OfTools, entry.Name()) && !strings.HasPrefix(entry.Name(), "..") { // a ConfigMap's ..data
				d.addHidden(path)
			}
			return fs.SkipDir
		case entry.IsDir():
			return nil
		case len(paths)+d.skipped == dirfiles.MaxFiles:
			return &DirectoryError{d.Name, fmt.Errorf("the directory has more than %s files", humanize.Comma(dirfiles.MaxFiles)), true}
		case entry.Type().IsRegular() || entry.Type()&fs.ModeSymlink != 0 && d.follows(path):
			paths = append(paths, path)
			return nil
		}
		d.skipped++
		return nil
	})
	if err != nil {
		return nil, err
	}
	if d.sizeToRead(paths) > maxDirectoryBytes {
		return nil, d.tooLarge()
	}
	for _, path := range paths {
		if err := d.add(path); err != nil {
			return nil, err
		}
	}
	return d, nil
}

func (d *scannedTree) tooLarge() error {
	return &DirectoryError{d.Name, fmt.Errorf("the files are larger than %s together", maxDirectoryBytes), true}
}

// sizeToRead returns the size of the files that are read whole, as far as is needed to exceed the limit of a directory.
func (d *scannedTree) sizeToRead(paths []string) (sum units.Bytes) {
	for _, path := range paths {
		size, whole := d.isReadWhole(path)
		if whole {
			sum += size
		}
		if sum > maxDirectoryBytes {
			break
		}
	}
	return sum
}

// isReadWhole reports whether a file may be in a supported format. One above the size limit must also start with Kafka's words.
func (d *scannedTree) isReadWhole(path string) (size units.Bytes, whole bool) {
	info, err := fs.Stat(d.FS, path)
	if err != nil || !kafkafile.HasCandidateName(path) {
		return 0, false
	}
	size = units.Bytes(info.Size())
	if size <= inventory.MaxSize {
		return size, true
	}
	start, _ := d.readStart(path) // scannedTree.add reports the error
	return size, kafkafile.MayConfigure(path, start) && kafkafile.Candidate(inventory.Source{Name: path, Data: start})
}

// follows reports whether a link leads to a file in the directory. A linked subdirectory is read under its own name.
func (d *scannedTree) follows(path string) bool {
	link := d.Follow(d.nameOf(path))
	if link.LeadsOut {
		if kafkafile.HasCandidateName(path) || link.IsDirectory {
			d.links = append(d.links, d.nameOf(path))
		}
		return false
	}
	if link.IsHidden && link.IsDirectory {
		d.addHidden(path)
	}
	return link.IsFile
}

// add reads a file if it may have Kafka content, and otherwise counts it as skipped.
func (d *scannedTree) add(path string) (err error) {
	file := d.nameOf(path)
	s := inventory.Source{Name: filepath.ToSlash(file)}
	_, whole := d.isReadWhole(path)
	if whole {
		s.Data, err = d.ReadFile(file)
	} else if !kafkafile.IsHarmless(file) {
		s.Data, err = d.readStart(path)
	}
	switch {
	case err != nil:
		return err
	case whole && kafkafile.Candidate(s):
		d.sources = append(d.sources, s)
	case !kafkafile.IsHarmless(file) && (kafkafile.MayConfigure(file, s.Data) || kafkafile.IsSpreadsheet(s)):
		d.others = append(d.others, s)
		d.skipped++
	default:
		d.skipped++
		return nil
	}
	if d.size += units.Bytes(len(s.Data)); d.size > maxDirectoryBytes {
		return d.tooLarge()
	}
	return nil
}

// readStart returns the part of a file that is searched for Kafka settings.
func (d *scannedTree) readStart(path string) ([]byte, error) {
	f, err := d.FS.Open(path)
	if err != nil {
		return nil, &DirectoryError{Name: d.nameOf(path), Err: err}
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, dirfiles.SearchedBytes))
	if err != nil {
		return nil, &DirectoryError{Name: d.nameOf(path), Err: err}
	}
	return data, nil
}

// addHidden records a hidden directory, unless all its files are known to have no Kafka settings.
func (d *scannedTree) addHidden(dir string) {
	before, files := d.hiddenText.Len(), 0
	err := fs.WalkDir(d.FS, dir, func(file string, entry fs.DirEntry, err error) error {
		if files++; err != nil || files > maxHiddenFiles {
			return errors.ErrUnsupported
		}
		if !entry.Type().IsRegular() || kafkafile.IsHarmless(file) {
			return nil
		}
		data, err := d.readStart(file)
		if kafkafile.MayConfigure(file, data) {
			d.hiddenText.WriteString(kafkafile.Digest(string(data)))
		}
		return err
	})
	if err != nil || d.hiddenText.Len() > before {
		d.hidden = append(d.hidden, filepath.ToSlash(d.nameOf(dir)))
	}
}

// summary returns the warnings about the skipped files. more corrects the number of files without Kafka content. read are
// all files that were read.
func (d *scannedTree) summary(more int, read []inventory.File) (warnings []inventory.Notice) {
	if n := d.skipped - len(d.links) + more; n > 0 {
		warnings = append(warnings, harmless("skipped %s without Kafka content in %s", english.Plural(n, "file", ""), d.Name))
	}
	for _, kind := range []struct {
		names                     []string
		noun, where, read, digest string
	}{
		{d.links, "link", "out of", "to read a link,", ""},
		{d.hidden, "hidden directory", "in", "to read one,", kafkafile.Digest(d.hiddenText.String())},
	} {
		names := slices.DeleteFunc(slices.Clone(kind.names), func(name string) bool { return isRead(name, read) })
		if len(names) > 0 {
			text := fmt.Sprintf("skipped %s %s %s, such as %s; %s %s",
				english.Plural(len(names), kind.noun, ""), kind.where, d.Name, names[0], kind.read, d.HowToRead)
			warnings = append(warnings, inventory.Notice{
				Text: text, Effect: kafkaconf.Incomplete, Kind: kafkaconf.UnreadFile, Subject: names[0], Digest: kind.digest,
			})
		}
	}
	return warnings
}

// isRead reports whether another argument has supplied a file or a directory.
func isRead(name string, read []inventory.File) bool {
	return slices.ContainsFunc(read, func(f inventory.File) bool {
		return strings.HasPrefix(filepath.ToSlash(filepath.Clean(f.Name))+"/", filepath.ToSlash(name)+"/")
	})
}

func harmless(format string, args ...any) inventory.Notice {
	return inventory.Notice{Text: fmt.Sprintf(format, args...), Effect: kafkaconf.Harmless}
}

// Directories are the directories of an input.
type Directories struct{ all []*scannedTree }

// Open returns the files of a directory that may have Kafka content. It reads them on the first call. Unless it may be empty, a directory
// without any is an error.
func (ds *Directories) Open(tree Tree, mayBeEmpty bool) ([]inventory.Source, error) {
	if i := slices.IndexFunc(ds.all, func(d *scannedTree) bool { return d.Name == tree.Name }); i >= 0 {
		return ds.all[i].sources, nil
	}
	d, err := readDirectory(tree)
	switch {
	case err != nil:
		return nil, err
	case len(d.sources) == 0 && !mayBeEmpty:
		inv, err := ReadAmong(nil, d.others, inventory.Options{}), ErrNoKafkaFiles
		for _, n := range append(d.summary(-len(inv.Warnings), nil), inv.Warnings[:min(len(inv.Warnings), 3)]...) {
			err = fmt.Errorf("%w; %s", err, n)
		}
		return nil, &DirectoryError{Name: d.Name, Err: err}
	case len(d.sources) == 0 && len(d.others)+len(d.hidden)+len(d.links) > 0:
		// An empty file stands for the directory, so that its warnings reach only its own side of a comparison.
		d.sources = []inventory.Source{{Name: filepath.ToSlash(d.Name)}}
		d.skipped--
	}
	ds.all = append(ds.all, d)
	return d.sources, nil
}

// ReadFiles is [ReadFiles], but the files of a directory need not have Kafka content. mayBeEmpty is as in [Directories.Open].
func (ds *Directories) ReadFiles(sources []inventory.Source, options inventory.Options, mayBeEmpty bool) *inventory.Inventory {
	inv := ds.Read(sources, options)
	skipped, warnings := ds.skip(inv, mayBeEmpty)
	for i := range skipped {
		inv.Files[i].Error = ""
	}
	if inv.Err() != nil {
		warnings = nil // the error comes first
	}
	inv.Warnings = append(inv.Warnings, warnings...)
	if len(skipped) > 0 && len(skipped) == len(sources) && !mayBeEmpty && !ds.hasDescription() {
		inv.Files[0].Name, inv.Files[0].Error = skipped[0], ErrNoKafkaFiles.Error()
	}
	return inv
}

// Read reads files, and warns of those in their directories that are not read but may have storage settings.
func (ds *Directories) Read(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
	names := map[string]bool{}
	for _, s := range sources {
		names[s.Name] = true
	}
	var others []inventory.Source
	var howToRead string
	for _, d := range ds.all {
		if d.isAmong(names) {
			howToRead = d.HowToRead
			others = append(others, slices.DeleteFunc(slices.Clone(d.others), func(s inventory.Source) bool { return names[s.Name] })...)
		}
	}
	inv := ReadAmong(sources, others, options)
	for _, s := range others {
		if kafkafile.IsSpreadsheet(s) && !slices.ContainsFunc(inv.Warnings, func(n inventory.Notice) bool { return n.File == s.Name }) {
			inv.Warnings = append(inv.Warnings, inventory.Notice{
				Text: "the table of topics is not read; to read it, " + howToRead, File: s.Name,
				Effect: kafkaconf.Incomplete, Kind: kafkaconf.UnreadFile, Subject: s.Name, Digest: kafkafile.Digest(string(s.Data)),
			})
		}
	}
	return inv
}

// isAmong reports whether the directory is part of an input, which may be one side of a comparison.
func (d *scannedTree) isAmong(names map[string]bool) bool {
	// A cluster description is not among the files.
	return !slices.ContainsFunc(d.sources, func(s inventory.Source) bool { return !fleet.IsDescription(s.Data) }) ||
		slices.ContainsFunc(d.sources, func(s inventory.Source) bool { return names[s.Name] })
}

// Skip finds the files without Kafka content that are in a directory, or that are other Kubernetes objects. It returns their
// arguments by index in the inventory's files, and warnings that count them.
func (ds *Directories) Skip(inv *inventory.Inventory) (skipped map[int]string, warnings []inventory.Notice) {
	return ds.skip(inv, false)
}

func (ds *Directories) skip(inv *inventory.Inventory, mayBeEmpty bool) (skipped map[int]string, warnings []inventory.Notice) {
	files := inv.Files
	skipped = map[int]string{}
	indexes, names, unread := map[string][]int{}, map[string]bool{}, map[string]bool{}
	for i, f := range files {
		indexes[f.Name], names[f.Name] = append(indexes[f.Name], i), true
	}
	for _, n := range inv.Warnings {
		unread[n.File] = unread[n.File] || n.Digest != ""
	}
	for _, d := range ds.all {
		more := 0 // a file that may have storage settings has its own warning
		for _, s := range d.others {
			if unread[s.Name] {
				more--
			}
		}
		for _, s := range d.sources {
			for _, i := range indexes[s.Name] {
				if kafkafile.Unrelated(files[i]) && skipped[i] == "" {
					if skipped[i] = d.Name; !unread[s.Name] {
						more++
					}
				}
			}
		}
		if d.isAmong(names) {
			warnings = append(warnings, d.summary(more, files)...)
		}
	}
	// A pattern such as *.yaml also matches Kustomizations and other Kubernetes objects.
	if !mayBeEmpty && !slices.ContainsFunc(files, func(f inventory.File) bool { return !kafkafile.Unrelated(f) }) {
		return skipped, warnings
	}
	var objects []string
	for i, f := range files {
		if skipped[i] == "" && f.Document != nil && errors.Is(f.Document.Err, kafkafile.ErrOtherObject) {
			skipped[i], objects = f.Name, append(objects, f.Name)
		}
	}
	if objects != nil {
		warnings = append(warnings, harmless("skipped %s without topics or brokers, such as %s",
			english.Plural(len(objects), "manifest", ""), objects[0]))
	}
	return skipped, warnings
}

// hasDescription reports whether a directory has a cluster description, which ReadFiles does not receive.
func (ds *Directories) hasDescription() bool {
	return slices.ContainsFunc(ds.all, func(d *scannedTree) bool {
		return slices.ContainsFunc(d.sources, func(s inventory.Source) bool { return fleet.IsDescription(s.Data) })
	})
}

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
