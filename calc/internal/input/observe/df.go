package observe

import (
	"errors"
	"path"
	"regexp"
	"strings"

	"github.com/partsize/partsize/calc/units"
)

// volume is a row of df.
type volume struct {
	mount               string
	total, used, usable units.Bytes
	rounded             bool
}

// These match GNU, BusyBox and BSD df in any language. A row with a long device name continues on the next line.
//
//text:no
var (
	dfRow = regexp.MustCompile(`(?:^|\s)(\d[\w.,']*)\s+(\d[\w.,']*)\s+(-?\d[\w.,']*)\s+\d+ ?%\s+` +
		`(?:\d\S*\s+\d\S*\s+(?:\d+%|-)\s+)?(/.*)$`)
	dfBlocks = regexp.MustCompile(`(?i)(?:^|\s)(\d+[KMGT]?i?B?)-bl|blo[cq]\w+ de (\d+[KMGT]?)`)
	dfInodes = regexp.MustCompile(`\sInodes\s+IUsed\s`)
)

// dfReader reads the lines of df.
type dfReader struct {
	volumes []volume
	unit    units.Bytes // of plain numbers; 0 before a header that names it
	inodes  bool        // the rows are those of df -i
}

// matchRow returns the line, the three sizes and the mount point, or nil. A comment in another file is no row.
func matchRow(line string) []string {
	if !strings.Contains(line, "%") || strings.HasPrefix(line, "#") {
		return nil
	}
	return dfRow.FindStringSubmatch(line)
}

func (r *dfReader) line(line string) error {
	row := matchRow(line)
	if row == nil {
		r.header(line)
		return nil
	}
	if r.inodes {
		return nil
	}
	v := volume{mount: path.Clean(row[4])}
	for i, into := range []*units.Bytes{&v.total, &v.used, &v.usable} {
		if strings.HasPrefix(row[i+1], "-") { // BSD, when the reserved blocks are in use
			continue
		}
		size, rounded, ok := parseSize(row[i+1], r.unit)
		if !ok {
			return errors.New("invalid size in the output of df; use df -B1")
		}
		*into, v.rounded = size, v.rounded || rounded
	}
	switch {
	case r.unit == 0 && !v.rounded && row[1] != "0":
		return errors.New("the unit of df is unknown; include its header line, or use df -B1")
	case v.usable > v.total || v.used > v.total:
		return errors.New("the columns of df are not size, used and available; use df -B1")
	case v.total > 0:
		r.volumes = append(r.volumes, v)
	}
	return nil
}

func (r *dfReader) header(line string) {
	if match := dfBlocks.FindStringSubmatch(line); match != nil {
		r.unit, _, _ = parseSize(match[1]+match[2], 1)
		r.inodes = false
	} else if dfHeaderLine(line) {
		r.unit, r.inodes = 0, dfInodes.MatchString(line)
	}
}

func dfHeaderLine(line string) bool {
	return strings.Contains(line, "% ") || strings.Contains(line, " Capacity ")
}

// volumeOf returns the volume with the longest mount point that contains a directory, or nil.
func volumeOf(volumes []volume, dir string) (found *volume) {
	for i, v := range volumes {
		if !path.IsAbs(dir) && v.mount != volumes[0].mount {
			return nil // a relative path matches only if df shows one volume
		}
		if (!path.IsAbs(dir) || isWithin(dir, v.mount)) && (found == nil || len(v.mount) >= len(found.mount)) {
			found = &volumes[i]
		}
	}
	return found
}

// isWithin reports whether a clean path is dir or is below it.
func isWithin(name, dir string) bool {
	return name == dir || strings.HasPrefix(name, strings.TrimSuffix(dir, "/")+"/")
}
