package observe

import (
	"errors"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/units"
)

// volume is a row of df.
type volume struct {
	device, mount       string
	asked               string // the directory for which the command printed the row, or ""
	percent             int
	total, used, usable units.Bytes
	rounded             bool
	written             [2]string // the size and the used space, as df printed them
	row                 int       // of its output in the list
	// isOld reports that it is from a plan of a release up to 0.9.0. It keeps the size, the role and the broker that it had there.
	isOld bool
}

//text:no
var (
	// dfBlocks matches the unit in a header, such as 1K-blocks, 1B的块 or blocs de 1K.
	dfBlocks  = regexp.MustCompile(`(?i)(?:^|\s)(\d+[KMGT]?i?B?)(?:[^\w%]|$)`)
	dfInodes  = regexp.MustCompile(`(?i)\si-?nod|\sI[^\x00-\x7f]|nœuds|nodos-i|nós-i`)
	dfCommand = regexp.MustCompile(`(?:^|[\s'"$#>/(])df(?:$| +([^|;&>)]*))`)
	dfOption  = regexp.MustCompile(`(?:^| )(?:--block-size[= ]|-[a-zA-Z]*B ?)(\w+)|(?:^| )-[a-zA-Z]*([kmg])`)
	dfHuman   = regexp.MustCompile(`(?:^| )(?:--human|-[a-zA-Z]*h)`)
	// dfFlag finds -H and -i, and their long forms.
	dfFlag = regexp.MustCompile(`(?:^| )(?:--(si|inodes)|-[a-zA-Z]*([Hi]))`)
)

// dfReader reads the lines of df.
type dfReader struct {
	volumes   []volume
	exhausted []string    // the mount points of data volumes that have almost no free inodes
	unit      units.Bytes // of plain numbers; 0 before a header that names it
	inodes    bool        // the rows are those of df -i
	decimal   bool        // the command is df -H
	asked     []string    // the directories in the command whose rows are still to come
	commanded bool        // a command has set these, and its header is still to come
	isDefault bool        // that command sets no unit
	isOld     bool        // see [volume]
}

func (r *dfReader) line(line string) error {
	row := shell.DfRow(line)
	if row == nil {
		r.header(line)
		return nil
	}
	v := volume{device: strings.Fields(line)[0], mount: path.Clean(row[5]), written: [2]string{row[1], row[2]}, isOld: r.isOld}
	v.percent, _ = strconv.Atoi(row[4])
	if r.inodes {
		if v.percent >= 99 && !v.isSystem() {
			r.exhausted = append(r.exhausted, v.mount)
		}
		return nil
	}
	r.commanded = false
	if len(r.asked) > 0 {
		v.asked = path.Clean(r.asked[0])
		r.asked = r.asked[1:]
	}
	if r.unit == 0 && r.isDefault {
		r.unit = units.KiB
		if strings.Count(line, "%") > 1 { // macOS also shows the inodes
			r.unit = 512
		}
	}
	var steps [3]units.Bytes
	for i, into := range []*units.Bytes{&v.total, &v.used, &v.usable} {
		if strings.HasPrefix(row[i+1], "-") { // BSD, when the reserved blocks are in use
			continue
		}
		if r.decimal && strings.ContainsAny(row[i+1], "KMGTP") && !strings.HasSuffix(row[i+1], "B") {
			row[i+1] += "B"
		}
		size, step, ok := shell.ParseRoundedSize(row[i+1], r.unit, false)
		if !ok {
			return errors.New("invalid size in the output of df; use df -B1")
		}
		*into = size
		v.rounded = v.rounded || step > 0
		steps[i] = step
	}
	switch {
	case r.unit == 0 && !v.rounded && row[1] != "0":
		return errors.New("the unit of df is unknown; include its header line or its command, or use LC_ALL=C df -B1")
	case v.usable > v.total || v.used > v.total:
		return errors.New("the columns of df are not size, used and available; use df -B1")
	case v.total > 0:
		r.volumes = append(r.volumes, v.withUsedSpace(steps))
	}
	return nil
}

// withUsedSpace returns the volume with a size and a free space that differ by its used space, if their rounding would hide
// that. steps are the values of the last digits of the three.
func (v volume) withUsedSpace(steps [3]units.Bytes) volume {
	step, rest := slices.Max(steps[:]), v.total-v.used-v.usable
	switch {
	case step == 0:
	case !v.isOld && steps[0] > steps[1]+steps[2] && rest <= step+v.total/16 && rest >= -step:
		v.total = v.used + v.usable
	case !v.isOld && steps[1] < steps[2] && rest > 0 && rest <= step:
		v.total = v.used + v.usable
	case v.used >= v.usable:
	case rest < 0:
		v.usable = v.total - v.used
	case rest <= step && rest > v.used/10:
		v.total = v.used + v.usable
	}
	return v
}

// header reads a line that is no row. The header of df says more than its command.
func (r *dfReader) header(line string) {
	if strings.HasPrefix(line, "df: ") { // a directory has no row
		r.asked = nil
	} else if command := dfCommand.FindStringSubmatch(line); command != nil {
		flag := strings.Join(dfFlag.FindAllString(command[1], -1), "")
		*r = dfReader{volumes: r.volumes, exhausted: r.exhausted, isOld: r.isOld, commanded: true, decimal: strings.Contains(flag, "H") || strings.Contains(flag, "--si")}
		r.inodes = strings.Contains(strings.ReplaceAll(flag, "--si", ""), "i")
		r.isDefault = !r.decimal && !dfHuman.MatchString(command[1])
		r.asked = slices.DeleteFunc(shell.Words(command[1]), func(word string) bool { return !path.IsAbs(word) })
		if strings.ContainsAny(command[1], "*?{$") || len(r.asked) > 1 && strings.Contains(line, "|") {
			r.asked = nil
		}
		if option := dfOption.FindStringSubmatch(command[1]); option != nil {
			if unit := strings.ToUpper(option[1] + option[2]); unit[0] > '9' {
				r.unit, _, _ = shell.ParseSize("1"+unit, 1)
			} else {
				r.unit, _, _ = shell.ParseSize(unit, 1)
			}
		}
		return
	}
	if !shell.IsDfHeader(line) {
		return
	}
	if !r.commanded {
		*r = dfReader{volumes: r.volumes, exhausted: r.exhausted, isOld: r.isOld}
	}
	r.inodes = dfInodes.MatchString(line) && !strings.Contains(line, "Capacity")
	if r.inodes {
		return
	}
	if match := dfBlocks.FindStringSubmatch(line); match != nil {
		r.unit, _, _ = shell.ParseSize(match[1], 1)
	}
}

// volumeOf returns the volume with the longest mount point that contains a directory, or nil. A relative path matches if only
// one volume can hold what the directory stores.
func volumeOf(volumes []volume, dir string, stored units.Bytes) (found *volume) {
	// A volume that uses far less than the directory is another one, as it is behind a symbolic link.
	tooEmpty := func(v volume) bool { return v.used < stored/2 }
	if !path.IsAbs(dir) {
		if volumes = slices.DeleteFunc(dataVolumes(volumes), tooEmpty); len(volumes) == 1 {
			return &volumes[0]
		}
		return nil
	}
	longest := 1
	for i, v := range volumes {
		for _, top := range []string{v.mount, v.asked} { // they differ behind a symbolic link
			if len(top) >= longest && isWithin(dir, top) {
				found = &volumes[i]
				longest = len(top)
			}
		}
	}
	if i := slices.IndexFunc(volumes, func(v volume) bool { return v.mount == macDataVolume && !v.isOld }); i >= 0 && longest == 1 {
		found = &volumes[i]
	}
	if found == nil || tooEmpty(*found) {
		return nil
	}
	return found
}

// isWithin reports whether a clean path is dir or is below it.
func isWithin(name, dir string) bool {
	return name == dir || strings.HasPrefix(name, strings.TrimSuffix(dir, "/")+"/")
}
