package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkafile"
)

// Limits of a directory. docs/input-formats.md lists them.
const (
	maxDirectoryFiles = 20_000
	maxDirectoryBytes = 512 * units.MiB  // of the files that are read
	maxHiddenFiles    = 1000             // that are searched in a hidden directory
	searchedBytes     = int64(units.MiB) // of a file that is not read
)

const (
	noKafkaFiles     = "the directory has no files with Kafka content"
	subdirectoryHint = "specify the subdirectory that has the files of one cluster"
)

// directory is an argument that stands for the files below it.
type directory struct {
	name       string
	sources    []inventory.Source // the files that may have Kafka content, in lexical order
	others     []inventory.Source // the files in other formats that may have Kafka settings
	skipped    int                // the number of files that are not among the sources
	links      []string           // links that lead out of the directory, and may hide topics
	hidden     []string           // hidden subdirectories that may have topics
	hiddenText strings.Builder    // the files in them that may have topics

	resolved string // absolute, and without links
	size     units.Bytes
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return name != "-" && err == nil && info.IsDir()
}

// isHiddenOrInstalled reports whether a subdirectory is one that no command enters.
func isHiddenOrInstalled(name string) bool {
	return strings.HasPrefix(name, ".") || name == "node_modules"
}

// toolDirectories are the subdirectories that are skipped without a warning.
var toolDirectories = strings.Fields(`node_modules .git .github .gitlab .circleci .terraform .terragrunt-cache .idea .vscode
	.venv .gradle .mvn .cache .devcontainer .semgrep .changeset .pytest_cache .mypy_cache .tox .yarn`)

// readDirectory reads the files of a directory at any depth.
func (t *terminal) readDirectory(name string) (*directory, error) {
	d := &directory{name: name}
	var err error
	if d.resolved, err = resolvePath(name); err != nil {
		return nil, unreadable(name, err)
	}
	var files []string
	err = fs.WalkDir(os.DirFS(name), ".", func(path string, entry fs.DirEntry, err error) error {
		switch file := filepath.Join(name, path); {
		case err != nil:
			return unreadable(file, err)
		case entry.IsDir() && path != "." && isHiddenOrInstalled(entry.Name()):
			if !slices.Contains(toolDirectories, entry.Name()) && !strings.HasPrefix(entry.Name(), "..") { // a ConfigMap's ..data
				d.addHidden(file)
			}
			return fs.SkipDir
		case entry.IsDir():
			return nil
		case len(files)+d.skipped == maxDirectoryFiles:
			return bad(subdirectoryHint, "%s: the directory has more than %s files", name, humanize.Comma(maxDirectoryFiles))
		case entry.Type().IsRegular() || entry.Type()&fs.ModeSymlink != 0 && d.follows(file):
			files = append(files, file)
			return nil
		}
		d.skipped++
		return nil
	})
	if err != nil {
		return nil, err
	}
	if sizeToRead(files) > maxDirectoryBytes {
		return nil, d.tooLarge()
	}
	for _, file := range files {
		if err := d.add(t, file); err != nil {
			return nil, err
		}
	}
	return d, nil
}

func (d *directory) tooLarge() error {
	return bad(subdirectoryHint, "%s: the files are larger than %s together", d.name, maxDirectoryBytes)
}

// sizeToRead returns the size of the files that are read whole, as far as is needed to exceed the limit of a directory.
func sizeToRead(files []string) (sum units.Bytes) {
	for _, file := range files {
		size, whole := isReadWhole(file)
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
func isReadWhole(file string) (size units.Bytes, whole bool) {
	info, err := os.Stat(file)
	if err != nil || !kafkafile.HasCandidateName(file) {
		return 0, false
	}
	size = units.Bytes(info.Size())
	if size <= inventory.MaxSize {
		return size, true
	}
	start, _ := readStart(file) // directory.add reports the error
	return size, kafkafile.MayConfigure(file, start) && kafkafile.Candidate(inventory.Source{Name: file, Data: start})
}

func resolvePath(name string) (string, error) {
	absolute, err := filepath.Abs(name)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(absolute)
}

// follows reports whether a link leads to a file in the directory. A linked subdirectory is read under its own name.
func (d *directory) follows(link string) bool {
	target, err := resolvePath(link)
	if err != nil {
		return false
	}
	relative, err := filepath.Rel(d.resolved, target)
	if err != nil || !filepath.IsLocal(relative) {
		if kafkafile.HasCandidateName(link) || isDirectory(target) {
			d.links = append(d.links, link)
		}
		return false
	}
	// A mounted ConfigMap links its subdirectories into ..data, which is skipped without a warning.
	if strings.Contains("/"+filepath.ToSlash(relative), "/..") && !isHiddenOrInstalled(filepath.Base(link)) && isDirectory(target) {
		d.addHidden(link + string(filepath.Separator))
	}
	info, err := os.Stat(target)
	return err == nil && info.Mode().IsRegular()
}

// add reads a file if it may have Kafka content, and otherwise counts it as skipped.
func (d *directory) add(t *terminal, file string) (err error) {
	s := inventory.Source{Name: filepath.ToSlash(file)}
	_, whole := isReadWhole(file)
	if whole {
		s.Data, err = t.readFile(file, maxSnapshotSize)
	} else if !kafkafile.IsHarmless(file) {
		s.Data, err = readStart(file)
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
func readStart(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, unreadable(name, err)
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, searchedBytes))
	if err != nil {
		return nil, unreadable(name, err)
	}
	return data, nil
}

// addHidden records a hidden directory, unless all its files are known to have no Kafka settings.
func (d *directory) addHidden(dir string) {
	before, files := d.hiddenText.Len(), 0
	err := filepath.WalkDir(dir, func(file string, entry fs.DirEntry, err error) error {
		if files++; err != nil || files > maxHiddenFiles {
			return errors.ErrUnsupported
		}
		if !entry.Type().IsRegular() || kafkafile.IsHarmless(file) {
			return nil
		}
		data, err := readStart(file)
		if kafkafile.MayConfigure(file, data) {
			d.hiddenText.WriteString(kafkafile.Digest(string(data)))
		}
		return err
	})
	if err != nil || d.hiddenText.Len() > before {
		d.hidden = append(d.hidden, filepath.ToSlash(filepath.Clean(dir)))
	}
}

// summary returns the warnings about the skipped files. more corrects the number of files without Kafka content. read are
// all files that were read.
func (d *directory) summary(more int, read []inventory.File) (warnings []inventory.Notice) {
	if n := d.skipped - len(d.links) + more; n > 0 {
		warnings = append(warnings, harmless("skipped %s without Kafka content in %s", english.Plural(n, "file", ""), d.name))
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
			text := fmt.Sprintf("skipped %s %s %s, such as %s; %s specify it as an argument",
				english.Plural(len(names), kind.noun, ""), kind.where, d.name, names[0], kind.read)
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

func noticeTexts(notices []inventory.Notice) (texts []string) {
	for _, n := range notices {
		texts = append(texts, n.String())
	}
	return texts
}

// directories are the directories among a command's arguments.
type directories struct {
	all        []*directory
	mayBeEmpty bool // a directory without Kafka content is not an error
}

// open returns a directory, which it reads on the first call.
func (ds *directories) open(t *terminal, name string) (*directory, error) {
	if i := slices.IndexFunc(ds.all, func(d *directory) bool { return d.name == name }); i >= 0 {
		return ds.all[i], nil
	}
	d, err := t.readDirectory(name)
	switch {
	case err != nil:
		return nil, err
	case len(d.sources) == 0 && !ds.mayBeEmpty:
		inv := formats.ReadAmong(nil, d.others, inventory.Options{})
		warnings := noticeTexts(append(d.summary(-len(inv.Warnings), nil), inv.Warnings[:min(len(inv.Warnings), 3)]...))
		return nil, bad(formatsHint, "%s: %s", name, strings.Join(append([]string{noKafkaFiles}, warnings...), "; "))
	case len(d.sources) == 0 && len(d.others)+len(d.hidden)+len(d.links) > 0:
		// An empty file stands for the directory, so that its warnings reach only its own side of a comparison.
		d.sources = []inventory.Source{{Name: filepath.ToSlash(name)}}
		d.skipped--
	}
	ds.all = append(ds.all, d)
	return d, nil
}

// readFiles is [formats.ReadFiles], but the files of a directory need not have Kafka content.
func (ds *directories) readFiles(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
	inv := ds.read(sources, options)
	skipped, warnings := ds.skip(inv)
	for i := range skipped {
		inv.Files[i].Error = ""
	}
	if inv.Err() != nil {
		warnings = nil // the error comes first
	}
	inv.Warnings = append(inv.Warnings, warnings...)
	if len(skipped) > 0 && len(skipped) == len(sources) && !ds.mayBeEmpty && !ds.hasDescription() {
		inv.Files[0].Name, inv.Files[0].Error = skipped[0].name, noKafkaFiles
	}
	return inv
}

// read reads files, and warns of those in their directories that are not read but may have storage settings.
func (ds *directories) read(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
	names := map[string]bool{}
	for _, s := range sources {
		names[s.Name] = true
	}
	var others []inventory.Source
	for _, d := range ds.all {
		if d.isAmong(names) {
			others = append(others, slices.DeleteFunc(slices.Clone(d.others), func(s inventory.Source) bool { return names[s.Name] })...)
		}
	}
	inv := formats.ReadAmong(sources, others, options)
	for _, s := range others {
		if kafkafile.IsSpreadsheet(s) && !slices.ContainsFunc(inv.Warnings, func(n inventory.Notice) bool { return n.File == s.Name }) {
			inv.Warnings = append(inv.Warnings, inventory.Notice{
				Text: "the table of topics is not read; to read it, specify it as an argument", File: s.Name,
				Effect: kafkaconf.Incomplete, Kind: kafkaconf.UnreadFile, Subject: s.Name, Digest: kafkafile.Digest(string(s.Data)),
			})
		}
	}
	return inv
}

// isAmong reports whether the directory is part of an input, which may be one side of a comparison.
func (d *directory) isAmong(names map[string]bool) bool {
	// A cluster description is not among the files.
	return !slices.ContainsFunc(d.sources, func(s inventory.Source) bool { return !fleet.IsDescription(s.Data) }) ||
		slices.ContainsFunc(d.sources, func(s inventory.Source) bool { return names[s.Name] })
}

// skip finds the files without Kafka content that are in a directory, or that are other Kubernetes objects. It returns their
// arguments by index in files, and warnings that count them.
func (ds *directories) skip(inv *inventory.Inventory) (skipped map[int]*directory, warnings []inventory.Notice) {
	files := inv.Files
	skipped = map[int]*directory{}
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
				if kafkafile.Unrelated(files[i]) && skipped[i] == nil {
					if skipped[i] = d; !unread[s.Name] {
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
	if !ds.mayBeEmpty && !slices.ContainsFunc(files, func(f inventory.File) bool { return !kafkafile.Unrelated(f) }) {
		return skipped, warnings
	}
	var objects []string
	for i, f := range files {
		if skipped[i] == nil && f.Document != nil && errors.Is(f.Document.Err, kafkafile.ErrOtherObject) {
			skipped[i], objects = &directory{name: f.Name}, append(objects, f.Name)
		}
	}
	if objects != nil {
		warnings = append(warnings, harmless("skipped %s without topics or brokers, such as %s",
			english.Plural(len(objects), "manifest", ""), objects[0]))
	}
	return skipped, warnings
}

// hasDescription reports whether a directory has a cluster description, which readFiles does not receive.
func (ds *directories) hasDescription() bool {
	return slices.ContainsFunc(ds.all, func(d *directory) bool {
		return slices.ContainsFunc(d.sources, func(s inventory.Source) bool { return fleet.IsDescription(s.Data) })
	})
}
