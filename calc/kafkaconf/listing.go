package kafkaconf

import (
	"cmp"
	"path"
	"strings"

	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/units"
)

// ListedFile is a regular file in the output of ls -l.
type ListedFile struct {
	Dir  string // "" if neither the output nor the pasted command names it
	Name string
	Size string // as ls printed it, such as 1.5G; "" if the line is not in the format of ls -l, and Name is its last word
	Line int64
}

// ListedFiles returns the files in the output of ls -l, and the other lines that end in a word with a dot.
func ListedFiles(text Text) (all []ListedFile) {
	current := ""
	for l := range shell.Lines(strings.Split(text.Full, "\n")) {
		f := ListedFile{Name: l.Text[strings.LastIndexAny(l.Text, " \t")+1:], Line: int64(l.Index + 1)}
		switch {
		case l.Dir == ".":
			current = ""
		case l.Dir != "":
			current = l.Dir
		case l.File != nil && l.File.Type == '-':
			f.Name, f.Size = l.File.Name, l.File.Written
			fallthrough
		case l.File == nil && strings.Contains(f.Name, "."):
			f.Dir, f.Name = path.Split(f.Name)
			f.Dir = strings.TrimSuffix(cmp.Or(f.Dir, current), "/")
			all = append(all, f)
		}
	}
	return all
}

// ParseListedSize reads a size as ls, du and df print it. A plain number counts blocks of the given size, and si selects powers of
// 1000 for a size such as 1.5G. step is the value of the last digit of a rounded size, and 0 for an exact one.
func ParseListedSize(text string, block int64, si bool) (size, step int64, ok bool) {
	bytes, last, ok := shell.ParseRoundedSize(text, units.Bytes(block), si)
	return int64(bytes), int64(last), ok
}
