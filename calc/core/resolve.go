package core

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// resolver determines the effective value of each setting, and collects the problems that it finds.
type resolver struct {
	in       Input
	version  units.Version
	problems []problem
	wrong    []int // slots whose text cannot be read or is out of bounds
	trial    bool  // the scenario is only validated, to try a suggested value, and is never simulated
}

// problem is an error with its place in the table.
type problem struct {
	slot int
	err  *units.FieldError
	// otherwise is a fix that needs no new value for this setting, as a clause, or "".
	otherwise string
}

// newResolver validates, one by one, the given settings for which about returns true.
func newResolver(in Input, about func(row *Setting) bool) *resolver {
	r := &resolver{in: in, version: in.version()}
	for _, g := range in.given {
		s := slots[g.slot]
		row := &settings[s.row]
		if !about(row) {
			continue
		}
		if r.overriddenRetention(s, g.text) {
			continue
		}
		if err := s.check(g.text, r.version); err != nil {
			r.add(s.key, g.text, err)
			for _, more := range err.More() { // the further invalid entries of a list
				r.problems = append(r.problems, problem{slot: g.slot, err: more.At(s.key, g.text)})
			}
			r.wrong = append(r.wrong, g.slot)
		} else if !row.Known(r.version) && g.text != in.otherwise(g.slot) && !s.isDefault(g.text, r.version) {
			// This Kafka version does not have the setting. That is an error only if the value would change something, which neither
			// the value that applies without the key (otherwise) nor the default does.
			r.add(s.key, g.text, row.unknownIn(r.version))
		}
	}
	return r
}

// isDefault reports whether a text is the default of a numeric setting, in any notation. Kafka lists such values although
// nobody set them.
func (s slot) isDefault(text string, v units.Version) bool {
	row := settings[s.row].In(v)
	if !row.number() {
		return false
	}
	n, err := s.number(text)
	standard, noDefault := slots[slotOf[row.Key]].number(row.Default)
	return err == nil && noDefault == nil && n == standard
}

// overriddenRetention reports whether a slot is a broker retention of 0 that another one takes precedence over. A broker
// validates only the value that applies.
//
// Kafka: KafkaConfig.getLogRetentionTimeMillis.
func (r *resolver) overriddenRetention(s slot, text string) bool {
	synonyms := settings[s.row].Inherits
	if s.synonym <= 0 || !synonyms[s.synonym].Retention { // -1 is the topic key, and no synonym precedes the first, log.retention.ms
		return false
	}
	n, err := s.number(text)
	return err == nil && n == 0 && slices.ContainsFunc(synonyms[:s.synonym], func(other Synonym) bool { return r.in.IsSetByName(other.Key) })
}

// every selects all settings for [newResolver].
func every(*Setting) bool { return true }

// ofLog selects the settings that determine a [LogConfig], for [newResolver].
func ofLog(row *Setting) bool {
	return alterable(row.Key) || row.Key == "kafka.version"
}

// alterable reports whether a scheduled change can set a key.
func alterable(key string) bool {
	return slices.Contains(logKeys[:], conf.IDOf(key)) || key == "internal.segment.bytes" || key == "remote.log.delete.on.disable"
}

// unknownIn is the error that a version does not have the setting.
func (s *Setting) unknownIn(v units.Version) *units.FieldError {
	e := &units.FieldError{Problem: fmt.Sprintf("does not exist in Kafka %s", v.Line())}
	switch {
	case v < s.Since:
		e.Problem += fmt.Sprintf(" (added in %s)", s.Since.Line())
	case s.Key == "message.timestamp.difference.max.ms": // two settings replace it, so the hint names them
		e.Problem += " (removed in 4.0)"
		e.Hint = "use message.timestamp.before.max.ms and message.timestamp.after.max.ms"
		return e
	default:
		e.Problem += fmt.Sprintf(" (removed in %s)", s.Until.Line())
	}
	e.Hint = "remove it, or change kafka.version"
	return e
}

// add records a problem. A setting keeps only its first one, except steps, which keeps all.
func (r *resolver) add(key, value string, err *units.FieldError) { r.addProblem(key, value, err, "") }

func (r *resolver) addProblem(key, value string, err *units.FieldError, otherwise string) {
	slot := slotOf[key]
	if key != "steps" && slices.ContainsFunc(r.problems, func(p problem) bool { return p.slot == slot }) {
		return
	}
	r.problems = append(r.problems, problem{slot, err.At(key, value), otherwise})
}

// addTo records a problem under the key that supplies a setting's value: the topic's own, or its broker synonym.
func (r *resolver) addTo(key conf.ID, err *units.FieldError) {
	from, text := r.source(key.String())
	r.add(from, text, err)
}

// addEither is [resolver.addTo] for a problem that has a second fix besides its hint.
func (r *resolver) addEither(key string, err *units.FieldError, otherwise string) {
	from, text := r.source(key)
	r.addProblem(from, text, err.WithHint(fmt.Sprintf("%s, or %s", err.Hint, otherwise)), otherwise)
}

// err is all problems, in the order of the table.
func (r *resolver) err() error {
	stable.Sort(r.problems, func(a, b problem) int { return a.slot - b.slot })
	all := make([]error, len(r.problems))
	for i, p := range r.problems {
		all[i] = p.err
	}
	return errors.Join(all...)
}

// Limits on the work of [resolver.settle].
const (
	maxTrials    = 200
	maxTrialText = 64 << 10 // of all that was given
)

// settle makes sure that each suggested value is accepted together with the other settings. A value within a setting's
// own bounds can still be invalid, such as a record that is too large for a batch.
func (r *resolver) settle() {
	size := 0
	for _, g := range r.in.given {
		size += len(g.text)
	}
	if size > maxTrialText {
		return // each trial resolves the whole input again, so the suggestions stay unchecked
	}
	trials := maxTrials
	for _, p := range r.problems {
		if p.err.Nearest != "" {
			r.settleOne(p, &trials)
		}
	}
}

// settleOne makes sure that the value which a problem suggests is accepted. If that value causes another problem, it follows
// that problem's suggestion, and so on. If none is accepted, the error keeps only a hint. trials is what remains of maxTrials.
func (r *resolver) settleOne(p problem, trials *int) {
	e := p.err
	first := e.Nearest
	because := "" // why the first suggestion was rejected
	other := ""   // the second fix, if there is one
	if p.otherwise != "" {
		other = "; or " + p.otherwise
	}
	const longestChain = 6 // suggestions could lead to each other without end
	for range longestChain {
		*trials--
		if *trials < 0 {
			break
		}
		next := r.tried(e.Key, e.Nearest) // the problem that the suggested value causes, if any
		if next == nil {
			// The value is accepted. If it is not the first suggestion, the hint says why the first was rejected. That reason is left out
			// if it is only the example throughput, because the user never entered one.
			if because != "" && r.onlyExampleRefuses(e.Key, first) {
				e.Hint = "use a value such as " + e.Nearest + other
			} else if because != "" {
				e.Hint = "use " + e.Nearest + ", because " + first + " " + because + other
			}
			return
		}
		if because == "" {
			because = next.Problem
		}
		e.Hint = p.otherwise // the rest of the hint leads to the invalid value
		e.Nearest = next.Nearest
		if e.Nearest == "" { // the new problem suggests no value, so the chain ends
			if e.Hint == "" { // there is no second fix, so the new problem's hint is the only advice left
				e.Hint = next.Hint
			}
			break
		}
	}
	// No value was accepted, so none is suggested.
	e.Nearest = ""
	if e.Hint == "" {
		row := &settings[slotRow(e.Key)]
		e.Hint = fmt.Sprintf("specify %s, such as %s", row.Kind.some(), row.example())
	}
}

// onlyExampleRefuses reports whether a value is valid, except at the example throughput that nobody specified.
func (r *resolver) onlyExampleRefuses(key, text string) bool {
	quiet := *r
	quiet.in.PutText(conf.Produce, "1B/s")
	return !r.in.HasThroughput() && quiet.tried(key, text) == nil
}

// tried returns the problem that remains or arises if key is set to text, or nil.
func (r *resolver) tried(key, text string) *units.FieldError {
	in := r.in
	_ = in.Set(key, text)
	later := newResolver(in, every)
	later.trial = true
	later.scenario()
	for _, p := range later.problems {
		if p.err.Key == key {
			return p.err
		}
	}
	if len(later.problems) == 0 || len(r.problems) > 1 {
		return nil // nothing is wrong, or the input had other problems, so the remaining ones cannot be blamed on this value
	}
	other := later.problems[0].err
	if _, given := r.in.Given(other.Key); given {
		return nil // the other setting is wrong by itself
	}
	// The value makes another setting's default invalid.
	return &units.FieldError{Problem: "is too large for " + other.Key} // no valid value is known
}

// source returns the key that determines a setting, and its text: the setting itself, its first synonym that is set, or
// the setting with its default.
func (r *resolver) source(key string) (from, text string) {
	i, text := r.sourceSlot(key)
	return slots[i].key, text
}

// sourceSlot is [resolver.source] with the slot of that key.
func (r *resolver) sourceSlot(key string) (from int, text string) {
	i := slotOf[key]
	if at, found := r.in.find(i); found {
		return i, r.in.given[at].text
	}
	row := &settings[slots[i].row]
	for k := range row.Inherits {
		if at := r.in.indexOf(row.Inherits[k].Key); at >= 0 {
			return r.in.given[at].slot, r.in.given[at].text
		}
	}
	// Other settings can replace a default: a tiered topic's local retention raises the total one, max.message.bytes lowers the
	// record size, and too many events lower the example throughput.
	if text, ok := r.in.impliedRetention(key); ok {
		return i, text
	}
	if text, ok := r.in.impliedRecordSize(key); ok {
		return i, text
	}
	if key == "produce" && r.in.example != "" {
		return i, r.in.example
	}
	if len(row.Older) == 0 {
		return i, row.Default // a shortcut: the default is the same in all Kafka versions, and In would copy the row
	}
	return i, row.In(r.version).Default
}

// given reports whether a setting or one of its broker synonyms is set.
func (r *resolver) given(key conf.ID) bool {
	from, _ := r.source(key.String())
	_, ok := r.in.Given(from)
	return ok
}

// sound reports whether no problem has been found in the given settings.
func (r *resolver) sound(keys ...conf.ID) bool {
	if len(r.problems) == 0 {
		return true
	}
	for _, key := range keys {
		from, _ := r.source(key.String())
		if slices.ContainsFunc(r.problems, func(p problem) bool { return p.slot == slotOf[from] }) {
			return false
		}
	}
	return true
}

// soundGroups reports whether no problem has been found in the given groups.
func (r *resolver) soundGroups(groups ...Group) bool {
	return !slices.ContainsFunc(r.problems, func(p problem) bool {
		return slices.Contains(groups, settings[slots[p.slot].row].Group)
	})
}

// usable returns a setting's effective text and its slot. An invalid text is replaced by the default.
func (r *resolver) usable(key conf.ID) (slot, string) {
	i, text := r.sourceSlot(key.String())
	if slices.Contains(r.wrong, i) {
		i = slotOf[key.String()]
		text = settings[slots[i].row].In(r.version).Default
	}
	return slots[i], text
}

// number is the value of a row that is one number.
func (r *resolver) number(key conf.ID) int64 {
	return validNumber(r.usable(key))
}

// validNumber is [slot.number] for a text that has been validated. Most are defaults, which are read only once.
func validNumber(s slot, text string) int64 {
	if s.synonym < 0 && text == settings[s.row].Default {
		return parsedDefaults()[s.row].number
	}
	n, _ := s.number(text)
	return n
}

type parsedDefault struct {
	number int64
	rate   units.Rate
}

// parsedDefaults returns the default of each setting.
var parsedDefaults = sync.OnceValue(func() []parsedDefault {
	all := make([]parsedDefault, len(settings))
	for i := range settings {
		if row := &settings[i]; row.number() {
			all[i].number, _ = slots[slotOf[row.Key]].number(row.Default)
		} else if row.Kind == KindRate {
			all[i].rate, _ = parseRate(row.Default)
		}
	}
	return all
})

func (r *resolver) flag(key conf.ID) bool {
	_, text := r.usable(key)
	b, _ := parseFlag(text)
	return b
}

// wordValue is the type of a setting whose value is one of its words.
type wordValue interface {
	conf.Value
	~string
}

func (r *resolver) word[T wordValue](k conf.Key[T]) T {
	s, text := r.usable(k)
	w, _ := settings[s.row].word(text)
	return T(w)
}

func (r *resolver) rate(key conf.ID) units.Rate {
	s, text := r.usable(key)
	if text == settings[s.row].Default {
		return parsedDefaults()[s.row].rate
	}
	rate, _ := parseRate(text)
	return rate
}

// logKeys are the topic's settings that a [LogConfig] holds.
var logKeys = [...]conf.ID{
	conf.SegmentBytes, conf.SegmentMs, conf.SegmentJitterMs, conf.SegmentIndexBytes, conf.IndexIntervalBytes, conf.RetentionBytes,
	conf.RetentionMs, conf.LocalRetentionBytes, conf.LocalRetentionMs, conf.FileDeleteDelayMs, conf.MaxMessageBytes,
	conf.MessageTimestampBeforeMaxMs, conf.MessageTimestampAfterMaxMs, conf.MaxCompactionLagMs, conf.MessageTimestampType,
	conf.Preallocate, conf.CleanupPolicy, conf.RemoteStorageEnable, conf.RemoteLogCopyDisable, conf.RemoteCopyLagMs,
	conf.RemoteCopyLagBytes, conf.MinCompactionLagMs, conf.DeleteRetentionMs, conf.MinCleanableDirtyRatio,
}

// log returns the log's configuration. It converts each setting from the user's notation, such as 7d, to Kafka's, which
// [LogConfig.Set] parses.
func (r *resolver) log() sim.LogConfig {
	c := sim.DefaultLogConfig()
	for _, key := range logKeys {
		s, text := r.usable(key)
		row := &settings[s.row]
		switch {
		case s.synonym < 0 && text == row.Default: // c has it already
			continue
		case row.Kind == KindFraction:
			// A fraction is also a number, but is held in billionths. Kafka expects a decimal, such as 0.5.
			text = row.text(validNumber(s, text))
		case row.number(): // 7d becomes 604800000
			text = strconv.FormatInt(validNumber(s, text), 10)
		case row.Kind == KindFlag: // TRUE becomes true
			b, _ := parseFlag(text)
			text = strconv.FormatBool(b)
		case row.Kind == KindWord: // createtime becomes CreateTime
			text, _ = row.word(text)
		case row.Kind == KindWords: // the same for each word of cleanup.policy
			text = row.list(text)
		}
		if _, err := c.Set(key.String(), text); err != nil {
			r.addTo(key, bad(text, err.Error()))
		}
	}
	if c.RetentionBytes < 0 {
		c.RetentionBytes = units.Unlimited // Kafka treats any negative retention.bytes as unlimited, and LogConfig has one value for that
	}
	// internal.segment.bytes overrides segment.bytes. It has no default, so an absent or invalid value would give segments of 0 bytes.
	if r.given(conf.InternalSegmentBytes) && r.sound(conf.InternalSegmentBytes) {
		c.SegmentBytes = units.Bytes(r.number(conf.InternalSegmentBytes))
	}
	if r.version < units.V4_0 {
		// message.timestamp.difference.max.ms was removed in 4.0. Until then, it applies in place of
		// message.timestamp.before.max.ms and message.timestamp.after.max.ms where they have their default, Never.
		//
		// Kafka: LogConfig.getMessageTimestampBeforeMaxMs of 3.6 to 3.9.
		difference := units.Millis(r.number(conf.MessageTimestampDifferenceMaxMs))
		if c.TimestampBeforeMax == units.Never {
			c.TimestampBeforeMax = difference
		}
		if c.TimestampAfterMax == units.Never {
			c.TimestampAfterMax = difference
		}
	}
	return c
}

// list is a list of words as Kafka writes them.
func (s *Setting) list(text string) string {
	var joined string
	for part := range textfmt.SplitList(text) {
		word, _ := s.word(part)
		if joined != "" {
			joined += ","
		}
		joined += word
	}
	return joined
}

// broker is the broker's configuration.
func (r *resolver) broker() sim.BrokerConfig {
	b := sim.BrokerConfig{
		RetentionCheckInterval:  units.Millis(r.number(conf.LogRetentionCheckIntervalMs)),
		InitialTaskDelay:        units.Millis(r.number(conf.LogInitialTaskDelayMs)),
		ProducerExpiration:      units.Millis(r.number(conf.ProducerIDExpirationMs)),
		ProducerExpirationCheck: units.Millis(r.number(conf.ProducerIDExpirationCheckIntervalMs)),
		SegmentDeleteDelay:      units.Minute,
	}
	// A deleted topic's directory is removed after the broker's delay, whatever the topic's file.delete.delay.ms is.
	if text, ok := r.in.Given("log.segment.delete.delay.ms"); ok {
		if n, err := parsed(units.ParseMillis(text)); err == nil {
			b.SegmentDeleteDelay = units.Millis(n)
		}
	}
	return b
}

// isDefault reports whether a text is the setting's default. A broker reports the size 512KiB as 524288.
func (s Setting) isDefault(text string) bool {
	if text == s.Default || s.Kind != KindSize {
		return text == s.Default
	}
	size, err := units.ParseBytes(text)
	return err == nil && s.text(int64(size)) == s.Default
}

// notFollowed returns the given settings that are not simulated, are simulated only in part, or have no effect in this scenario.
func (r *resolver) notFollowed(s *Scenario) []NotFollowed {
	var all []NotFollowed
	for _, g := range r.in.given {
		row := &settings[slots[g.slot].row]
		key := slots[g.slot].key
		switch {
		case row.Key == "remote.storage.enable" && s.log.RemoteStorage:
			all = append(all, NotFollowed{key, g.text, whyOneLeader})
		case row.Key == "steps" && len(s.steps) > 0 && s.steps[len(s.steps)-1].At > s.horizon:
			all = append(all, NotFollowed{key, g.text, fmt.Sprintf("the change at %s is after the end of the simulation, horizon=%s",
				s.steps[len(s.steps)-1].At.Text(), s.horizon.Text())})
		case row.Key == "steps" && !s.tieredEver() && slices.ContainsFunc(s.steps, copiesByHand):
			all = append(all, NotFollowed{key, g.text, "copied-to and copy-every have no effect without remote.storage.enable=true"})
		case key == row.Key && g.text != row.In(r.version).Default && s.whyUnused(key) != "": // not a broker synonym
			all = append(all, NotFollowed{key, g.text, s.whyUnused(key)})
		case !row.Followed && !row.In(r.version).isDefault(g.text):
			all = append(all, NotFollowed{key, g.text, row.Why})
		}
	}
	for key, value := range r.in.Unknown() {
		all = append(all, NotFollowed{key, value, ProblemUnknownSetting})
	}
	return all
}

// whyUnused returns a clause that explains why the other settings leave a key without its expected effect, or "".
func (s *Scenario) whyUnused(key string) string {
	switch conf.IDOf(key) {
	case conf.LocalRetentionMs, conf.LocalRetentionBytes, conf.RemoteLogCopyDisable, conf.RemoteCopyLagMs, conf.RemoteCopyLagBytes:
		if !s.tieredEver() {
			return "it has no effect without remote.storage.enable=true"
		}
	case conf.RemoteUploadRate, conf.RemoteUploadLatency, conf.RemoteLogManagerCopyMaxBytesPerSecond:
		if s.remote == nil && s.tieredEver() {
			return "it has no effect, because the steps copied-to and copy-every replace the simulated uploads"
		}
	case conf.TopicPeak:
		// peakTime stays 0 if the peak is not above the throughput of the other hours. With a throughput of 0, the advice to lower it
		// could not be followed.
		if s.work.peakTime == 0 && !s.work.rate.Zero() {
			return "it has no effect unless topic.produce is set to a lower throughput for the other hours"
		}
	case conf.TopicKeys, conf.RecordKeys, conf.RecordKeysDistribution:
		if !s.cleaner.used {
			return "it has no effect unless cleanup.policy includes compact"
		}
	case conf.CompressionRatio:
		// The ratio changes the disk usage if the throughput counts records. It also does on a compacted topic with a key count, whose
		// size is the keys times the compressed record. Without traffic, the note about "a throughput in bytes" would be untrue.
		compressed, plain := s.work.batching.ratio.Terms()
		inBytes := !s.work.records && !s.work.kind().Zero() // there is traffic, and it is specified in bytes
		sizesKeys := s.cleaner.used && s.cleaner.Keys != 0
		if compressed != plain && inBytes && !sizesKeys {
			return "a throughput in bytes is already compressed, so the ratio only changes the batches; " +
				"specify records per second, or divide the rate"
		}
	}
	return ""
}
