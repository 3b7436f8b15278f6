package formats

import (
	"cmp"
	"errors"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// duOptions are the options of du that change the meaning of its numbers.
type duOptions struct {
	block        int64 // 0 if the command does not set it
	apparent, si bool
}

var duCommand = regexp.MustCompile(`(?:^|[\s'"$#>/])du\s+([^|;&]*)`)

// parseDuCommand reads the options from a line on which du is called.
func parseDuCommand(line string) (o duOptions, ok bool) {
	m := duCommand.FindStringSubmatch(line)
	if m == nil {
		return o, false
	}
	blockSize := func(text string) {
		if text != "" && (text[0] < '0' || text[0] > '9') {
			text = "1" + text
		}
		if size, _, ok := kafkaconf.ParseListedSize(strings.Replace(text, "k", "K", 1), 1, false); ok && size > 0 {
			o.block = size
		}
	}
	words := append(strings.Fields(m[1]), "")
	for i, word := range words {
		switch long, value, _ := strings.Cut(word, "="); {
		case long == "--bytes":
			o.block, o.apparent = 1, true
		case long == "--si":
			o.si = true
		case long == "--block-size" && value == "":
			blockSize(words[i+1])
		case long == "--block-size":
			blockSize(value)
		case strings.HasPrefix(long, "--apparent"):
			o.apparent = true
		case strings.HasPrefix(word, "-") && !strings.HasPrefix(word, "--"):
			flags, size, hasSize := strings.Cut(word, "B")
			for _, flag := range flags {
				if block, ok := map[rune]int64{'b': 1, 'k': 1 << 10, 'm': 1 << 20, 'g': 1 << 30}[flag]; ok {
					o.block, o.apparent = block, o.apparent || flag == 'b'
				}
			}
			if hasSize && size == "" {
				size = words[i+1]
			}
			blockSize(size)
		}
	}
	return o, true
}

var (
	// brokenAtSpace matches a size whose path is on the next line, and brokenPath a long line whose path continues there.
	brokenAtSpace = regexp.MustCompile(`(?m)^[ \t]*(\d[\d.,]*[kKMGTP]?)[ \t]*\n[ \t]*([./]\S+)[ \t]*$`)
	brokenPath    = regexp.MustCompile(`(?m)^(\d\S*[ \t]+\S{50,})\n([\w./-]+)$`)
)

// unwrapDiskUsage joins wrapped lines, and keeps the numbers of the others.
func unwrapDiskUsage(text string) string {
	rest := strings.TrimLeft(text, "\n")
	return text[:len(text)-len(rest)] + brokenPath.ReplaceAllString(brokenAtSpace.ReplaceAllString(rest, "$1 $2\n"), "$1$2\n")
}

// duEntry is a line of du. step is as in [kafkaconf.ParseListedSize].
type duEntry struct {
	path              string
	bytes, step, line int64
}

// warnOfUnexplained warns if a log directory uses clearly more space than its replicas: by its own line, by the lines of its
// other files, or by the total of du -c.
func (f *file) warnOfUnexplained(entries []duEntry) {
	replicas := map[string]int64{} // by log directory
	var dirs []string
	var all, total int64
	for _, size := range f.doc.Sizes {
		if _, seen := replicas[size.Dir]; !seen {
			dirs = append(dirs, size.Dir)
		}
		replicas[size.Dir] += int64(size.Bytes)
		all += int64(size.Bytes)
	}
	own, listed := map[string]int64{}, map[string]int64{}
	for _, e := range entries {
		own[e.path] = e.bytes - e.step
		if slices.Contains(duTotals, e.path) {
			total += e.bytes - e.step
		} else if _, isLogDir := replicas[e.path]; !isLogDir {
			listed[path.Dir(e.path)] += e.bytes - e.step
		}
	}
	warn := func(dir string, used, explained int64) bool {
		rest := used - explained
		if rest <= max(used/50, 16<<20) { // checkpoints, and directories that are being deleted
			return false
		}
		f.warnOfKind(kafkaconf.Unexplained, dir, 0, "du shows %s in %s that no line of a partition explains", units.Bytes(rest), safe(dir))
		return true
	}
	warned := false
	for _, dir := range dirs {
		warned = warn(dir, max(own[dir], listed[dir]), replicas[dir]) || warned
	}
	if !warned && len(dirs) > 0 {
		warn(dirs[0], total, all)
	}
}

// duTotals are the last words of du -c in some languages.
var duTotals = keys("total insgesamt totale totaal totalt razem итого 合計 总用量 总计 합계")

// readDiskUsage reads the output of du for the partitions of a log directory.
func (f *file) readDiskUsage() error {
	var entries []duEntry
	options, rounded, guessed := duOptions{}, false, false
	parents := map[string]bool{} // of partitions: a log directory can be named like one, such as data-0
	block := int64(1024)
	if strings.Contains(f.Full, "512-blocks") { // as the df of macOS shows
		block = 512
	}
	err := eachLine(unwrapDiskUsage(f.Full), func(line string, number int) {
		fields := strings.Fields(line)
		if len(fields) < 2 || line[0] < '0' || line[0] > '9' {
			if o, ok := parseDuCommand(line); ok {
				options = o
			} else if strings.HasPrefix(line, "du: ") {
				f.warn(kafkaconf.Incomplete, number, "du reported an error; the sizes may be incomplete")
			}
			return
		}
		name := path.Clean(fields[len(fields)-1])
		bytes, step, ok := kafkaconf.ParseListedSize(fields[0]+" "+fields[1], 1, options.si) // 5.3 GiB
		if !ok || len(fields) == 2 {
			bytes, step, ok = kafkaconf.ParseListedSize(fields[0], cmp.Or(options.block, block), options.si)
		}
		if !ok {
			f.warn(kafkaconf.Incomplete, number, "skipped a line that does not start with a size")
			return
		}
		rounded, guessed = rounded || step > 0, guessed || step == 0 && bytes > 0 && options.block == 0
		if _, _, ok := partitionOf(path.Base(name)); ok {
			for dir, depth := path.Dir(name), 0; !parents[dir] && depth < 10; dir, depth = path.Dir(dir), depth+1 {
				parents[dir] = true
			}
		}
		entries = append(entries, duEntry{name, bytes, step, int64(number)})
	})
	for _, e := range entries {
		name := path.Base(e.path)
		if topic, partition, ok := partitionOf(name); ok && !parents[e.path] {
			f.doc.Sizes = append(f.doc.Sizes, inventory.Size{
				Dir: path.Dir(e.path), Topic: topic, Partition: partition, Bytes: units.Bytes(e.bytes), Line: e.line,
			})
			continue
		}
		f.shape.Ignored = append(f.shape.Ignored, name)
		f.addRetired(e.path, units.Bytes(e.bytes), e.line)
	}
	f.warnOfUnexplained(entries)
	if err == nil && f.doc.Sizes == nil {
		err = errors.New("the output of du has no partition directories such as orders-0; run du -s LOG_DIR/*")
	}
	switch {
	case options.apparent:
		f.caveat("du sizes are apparent sizes; they include preallocated indexes and files that await deletion")
	case rounded:
		f.caveat("du sizes are rounded up and are allocated blocks, not apparent size; they include indexes and files that await deletion")
	default:
		f.caveat("du sizes are allocated blocks, not apparent size; they include indexes and files that await deletion")
	}
	if guessed {
		f.warn(kafkaconf.Harmless, 0, "numbers without a unit are read as blocks of %d bytes; for another unit, include the line with the du command and its option, such as du -b", block)
	}
	return err
}

var retiredName = regexp.MustCompile(`^[\w.-]{1,255}-(delete|future|stray)$`)

// addRetired reports a directory with a replica that the broker does not serve. A stray one stays on the disk, so it
// counts as a topic with the name of the directory.
//
// Kafka: LocalLog.logDeleteDirName, logFutureDirName and logStrayDirName.
func (f *file) addRetired(dir string, size units.Bytes, line int64) {
	switch m := retiredName.FindStringSubmatch(path.Base(dir)); {
	case m == nil:
	case m[1] == "stray":
		f.warn(kafkaconf.Harmless, int(line), "%s is a stray replica, which Kafka never deletes; it uses %s, and may be the only copy of its records", m[0], size)
		f.doc.Sizes = append(f.doc.Sizes, inventory.Size{Dir: path.Dir(dir), Topic: m[0], Bytes: size, Line: line})
	default:
		f.warn(kafkaconf.Harmless, int(line), "%s (%s) is not counted; it is being deleted or moved", m[0], size)
	}
}

// partitionOf splits the name of a partition directory.
//
// Kafka: UnifiedLog.parseTopicPartitionName.
func partitionOf(name string) (topic string, partition int32, ok bool) {
	topic, digits, found := strings.CutLast(name, "-")
	if !found || topic == "" {
		return "", 0, false
	}
	n, err := strconv.ParseUint(digits, 10, 31)
	return topic, int32(n), err == nil
}

// caveat warns of something that holds for every file of this format.
func (f *file) caveat(text string) {
	f.notice(kafkaconf.Notice{Text: text, Effect: kafkaconf.Harmless, Kind: kafkaconf.Caveat})
}
