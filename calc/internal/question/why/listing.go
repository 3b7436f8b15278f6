package why

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// Listing is what the files of a running cluster show, if they do not decide whether its disks fill up.
type Listing struct {
	Files *inventory.Inventory
}

func ofListing(answer func(*Listing) *Finding) func(Given) *Finding {
	return func(g Given) *Finding {
		if g.Listing == nil {
			return nil
		}
		return answer(g.Listing)
	}
}

// deletion is the segments of one topic that one setting has deleted.
type deletion struct {
	explain.Deleted
	topic string
}

// rank orders deletions by how surprising they are: expired on arrival, by size, by time, on request, and only locally.
func (d *deletion) rank() int {
	return slices.Index([]bool{d.Behind > 0, d.BySize && !d.Local, d.Setting != "" && !d.Local, d.Setting == "", true}, true)
}

// deletions answers for the deletions in a broker's log. Those of Kafka's own topics count only if there are no others.
func (l *Listing) deletions() *Finding {
	all := l.loggedDeletions()
	if ofUsers := slices.DeleteFunc(slices.Clone(all), func(d *deletion) bool { return strings.HasPrefix(d.topic, "__") }); len(ofUsers) > 0 {
		all = ofUsers
	}
	if len(all) == 0 {
		return nil
	}
	first := slices.MinFunc(all, func(a, b *deletion) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(b.Segments, a.Segments))
	})
	fact := first.Deleted
	for _, d := range all {
		if d != first && d.Setting == first.Setting && d.rank() == first.rank() {
			fact.Others++
			fact.Segments += d.Segments
			fact.Bytes += d.Bytes
		}
	}
	return headlineOnly(Loss, fact)
}

// LoggedDeletion returns the most surprising deletion of one topic in the brokers' logs, if there is one.
func LoggedDeletion(files *inventory.Inventory, topic string) (explain.Deleted, bool) {
	all := slices.DeleteFunc((&Listing{Files: files}).loggedDeletions(), func(d *deletion) bool { return d.topic != topic })
	if len(all) == 0 {
		return explain.Deleted{}, false
	}
	return slices.MinFunc(all, func(a, b *deletion) int { return cmp.Compare(a.rank(), b.rank()) }).Deleted, true
}

// loggedDeletions groups the deletions that have a reason, in the order of the logs.
func (l *Listing) loggedDeletions() (all []*deletion) {
	groups := map[[2]string]*deletion{}
	for _, file := range l.Files.Files {
		if file.Document == nil || file.Document.Config == nil {
			continue
		}
		for _, e := range file.Document.Config.Read.Events {
			if e.Reason == "" {
				continue
			}
			d := groups[[2]string{e.Topic, e.Reason}]
			if d == nil {
				d = &deletion{topic: e.Topic}
				d.Setting = l.settingOf(e)
				d.Local = strings.HasPrefix(e.Reason, "local.")
				d.BySize = strings.HasSuffix(e.Reason, ".bytes")
				groups[[2]string{e.Topic, e.Reason}] = d
				all = append(all, d)
			}
			d.add(e)
		}
	}
	return all
}

func (d *deletion) add(e kafkaconf.SegmentEvent) {
	partition := fmt.Sprintf("%s-%d", e.Topic, e.Partition)
	if d.Segments == 0 {
		d.Of = partition
	} else if d.Of != partition {
		d.Of = e.Topic
	}
	d.Segments++
	if e.Size != nil {
		d.Bytes += units.Bytes(min(*e.Size, 1<<32))
	}
	if !d.Local {
		d.Behind = max(d.Behind, units.Millis(e.ExpiredAge))
	}
}

// settingOf returns the setting that has caused a deletion, with the value that the files end with.
func (l *Listing) settingOf(e kafkaconf.SegmentEvent) string {
	if e.Reason == "log.start.offset" {
		return ""
	}
	topic, err := l.Files.Topic(e.Topic)
	if err != nil {
		return e.Reason
	}
	setting, _ := topic.Setting(e.Reason)
	switch n, err := strconv.ParseInt(setting.Value, 10, 64); {
	case err != nil || n < 0:
		return e.Reason
	case strings.HasSuffix(e.Reason, ".bytes"):
		return e.Reason + "=" + units.Bytes(n).ShortText()
	default:
		return e.Reason + "=" + units.Millis(n).Text()
	}
}
