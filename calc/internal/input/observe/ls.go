package observe

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// file is a line of ls -l.
type file struct {
	name     string
	isDir    bool
	size     units.Bytes
	rounded  bool
	modified units.Millis // snapshot.None if the date has no seconds
	zoned    bool         // the date has a time zone
	subMilli bool         // the date has digits after the milliseconds that are not all 0
}

// directory is a section of ls -lR.
type directory struct {
	path     string
	total    units.Bytes // allocated by its entries
	hasTotal bool
	files    []file
}

//text:no
var (
	fileMode  = regexp.MustCompile(`^[-dl][-r][-w][-xsS][-r][-w][-xsS][-r][-w][-xtT][.+@]?$`)
	totalLine = regexp.MustCompile(`^\pL+:? (\d[\d.,']*[kKMGT]?)$`) // "total 60" in any language
)

// parseFile reads a line of ls -l, with or without the columns for inode, blocks, owner and group.
func parseFile(line string) (f file, ok bool) {
	fields := strings.Fields(line)
	mode := 0
	for ; mode < min(3, len(fields)) && !fileMode.MatchString(fields[mode]); mode++ {
	}
	if mode == min(3, len(fields)) {
		return f, false
	}
	// The date follows the mode, the link count, the size, and an owner and a group that may contain spaces.
	for i := mode + 3; i < len(fields)-1; i++ {
		length := f.readDate(fields[i : len(fields)-1])
		if length == 0 {
			continue
		}
		if f.size, f.rounded, ok = parseSize(fields[i-1], 1); ok {
			name, _, _ := strings.Cut(strings.Join(fields[i+length:], " "), " -> ")
			f.name, f.isDir = unquote(strings.TrimRight(name, "/*")), fields[mode][0] == 'd'
			return f, true
		}
	}
	return f, false
}

func unquote(name string) string {
	if len(name) > 2 && (name[0] == '\'' || name[0] == '"') && name[len(name)-1] == name[0] {
		return name[1 : len(name)-1]
	}
	return name
}

//text:no
var (
	isoDay     = regexp.MustCompile(`^(?:\d{4}-)?\d\d-\d\d$`)
	monthDay   = regexp.MustCompile(`^(?:\pL+\.? \d\d?|\d\d?\.? \pL+\.?) (?:\d\d:\d\d|\d{4})$`)
	clockOrDay = regexp.MustCompile(`^\d\d:\d\d`)
)

// readDate reads the date at the start of fields, and returns the number of its fields, or 0.
func (f *file) readDate(fields []string) int {
	f.modified = snapshot.None
	if c := fields[0][0]; len(fields) >= 2 && '0' <= c && c <= '9' && isoDay.MatchString(fields[0]) && clockOrDay.MatchString(fields[1]) {
		if f.zoned = len(fields) >= 3 && f.setDate("2006-01-02 15:04:05 -0700", fields[:3]); f.zoned { //text:no
			return 3
		}
		f.setDate(time.DateTime, fields[:2])
		return 2
	}
	switch {
	case len(fields) < 3 || len(fields[0]) > 6:
		return 0
	case len(fields) >= 4 && f.setDate("Jan 2 15:04:05 2006", fields[:4]): //text:no
		return 4
	case monthDay.MatchString(strings.Join(fields[:3], " ")):
		return 3
	}
	return 0
}

func (f *file) setDate(layout string, fields []string) bool {
	date, err := time.ParseInLocation(layout, strings.Join(fields, " "), time.UTC)
	if err == nil && date.UnixMilli() > 0 {
		f.modified, f.subMilli = units.Millis(date.UnixMilli()), date.Nanosecond()%1e6 != 0
	}
	return err == nil
}

// listingReader splits the lines of ls -lR into directories.
type listingReader struct {
	dirs    []*directory
	byPath  map[string]*directory
	header  string     // the last line that ended in a colon, until a file or a total confirms that it names a directory
	current *directory // nil before the first file
}

func newListingReader() *listingReader { return &listingReader{byPath: map[string]*directory{}} }

// line reads a trimmed line, and reports whether it is a file or a total.
func (r *listingReader) line(line string) (handled bool, err error) {
	if f, ok := parseFile(line); ok {
		return true, r.addFile(f)
	}
	if match := totalLine.FindStringSubmatch(line); match != nil && (r.header != "" || strings.HasPrefix(line, "total")) {
		if err := r.open(); err != nil {
			return true, err
		}
		r.current.total, _, r.current.hasTotal = parseSize(match[1], units.KiB)
		return true, nil
	}
	if header, ok := strings.CutSuffix(line, ":"); ok {
		r.header = unquote(header)
		return false, nil
	}
	if segmentLine.MatchString(line) && !strings.Contains(line, "?????") && !strings.HasPrefix(line, "ls:") {
		return true, errors.New("the line names a segment, but is not in the format of ls -l; " +
			"use the unchanged output of ls -lR --full-time")
	}
	return false, nil // this includes the messages of ls about files that were deleted while it ran
}

var segmentLine = regexp.MustCompile(`\d{20}\.log$`)

// open starts the directory that the last header names.
func (r *listingReader) open() error {
	name := path.Clean(r.header)
	if r.byPath[name] != nil {
		return fmt.Errorf("the directory %s is listed twice; use one file per broker, and pass all its log directories to one ls",
			textfmt.Shown(name))
	}
	r.header, r.current = "", r.directory(name)
	return nil
}

func (r *listingReader) directory(name string) *directory {
	if r.byPath[name] == nil {
		r.byPath[name] = &directory{path: name}
		r.dirs = append(r.dirs, r.byPath[name])
	}
	return r.byPath[name]
}

func (r *listingReader) addFile(f file) error {
	if strings.Contains(f.name, "/") { // ls -l /data/*/*
		d := r.directory(path.Dir(f.name))
		f.name = path.Base(f.name)
		d.files = append(d.files, f)
		return nil
	}
	if r.header != "" || r.current == nil {
		if err := r.open(); err != nil {
			return err
		}
	}
	if f.name != "." && f.name != ".." {
		r.current.files = append(r.current.files, f)
	}
	return nil
}
