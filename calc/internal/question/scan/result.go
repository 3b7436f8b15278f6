package scan

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// Format is the value of the JSON field "format". docs/json/output.md is its specification.
const Format = "partsize-scan/1"

// Result is the answer of a scan. A nil pointer is an unknown value. Times count from the snapshot.
type Result struct {
	Format  string   `json:"format"`
	Summary string   `json:"summary"`
	AtRisk  bool     `json:"at_risk"` // something has failed, a log directory may fill up, or data is at risk
	WhatIf  []string `json:"what_if"` // the settings that replace measured ones, as key=value
	Failure *Failure `json:"failure"` // nil if nothing has failed
	// Cause is nil after a failure, and if no disk is above the usage limit or fills up.
	Cause *Cause `json:"cause"`
	// FirstStep is nil if there is nothing to do, after a failure, with a what-if, and unless it was asked for.
	FirstStep *FirstStep    `json:"first_step"`
	TakenAt   *units.Millis `json:"taken_at_ms"`
	Horizon   units.Millis  `json:"horizon_ms"`
	Brokers   int           `json:"brokers"`

	LogDirs    []LogDir           `json:"log_dirs"` // worst first
	Topics     []Topic            `json:"topics"`   // largest first
	Findings   []Finding          `json:"findings"`
	Target     *Target            `json:"free_target"` // nil unless ways to free space were asked for
	Free       []Option           `json:"free"`        // best first
	NotChecked []string           `json:"not_checked"`
	Assumed    []core.Assumption  `json:"assumed"`
	Warnings   []string           `json:"warnings"`
	Outputs    []inventory.Output `json:"outputs"` // how the files were read

	Units format.Units `json:"-"`

	model  *model
	growth brief.Growth // see [Result.explainGrowth]
	spread *spread      // may be nil
	causes []cause      // on the disk that the headline is about
}

// Cause is what explains most of the disk that fills up first, or else of the fullest.
type Cause struct {
	ID     string       `json:"id"` // of a finding, [TooMuchData], [RunningMove] or [UnknownCause]
	Text   string       `json:"text"`
	Topic  *string      `json:"topic"` // nil if no topic is to blame
	Broker *int32       `json:"broker"`
	Path   string       `json:"path"`
	Bytes  *units.Bytes `json:"bytes"` // that it explains, with the known growth; nil if no finding is to blame
}

// The values of [Cause.ID] that no finding has.
const (
	TooMuchData  = "too-much-data"
	RunningMove  = "running-move" // a reassignment copies more than fits
	UnknownCause = "unknown"      // the input does not show enough
)

// FirstStep is the first thing to do about a disk that is too full. It deletes no record that has not expired.
type FirstStep struct {
	Kind string `json:"kind"`
	Text string `json:"text"`
	Loss string `json:"loss"` // the expired records or older values that it removes, or ""
	Note string `json:"note"`

	Settings []string `json:"settings"` // the what-ifs that have its effect, as key=value
	Commands []string `json:"commands"` // they only read, except in [Target.First] and for [FirstCancel]
	Undo     []string `json:"undo_commands"`

	typed    string       // what a terminal shows before the text, or ""
	asks     bool         // the output of Commands is further input
	enough   bool         // the disk is within the usage limit afterwards
	within   units.Millis // the time until it takes effect
	free     units.Bytes  // the value of --free that prints its commands, or 0
	onScreen string       // if not "", it replaces Note on a first screen
	settles  gap.Next     // the step of the gaps that it completes too

	expires string // the topic whose expired records it deletes, or ""
	checks  string // what precedes that deletion, or ""

	freesNothing bool // today's data stays, so the size of a larger disk is the same after the step
	mayFail      bool // it depends on an application, so room is the fallback
	// fallback is what to do if the step does not help. Note ends with its text, and noteAlone does not.
	fallback  brief.Step
	noteAlone string
}

// The values of [FirstStep.Kind].
const (
	FirstWait      = "wait"
	FirstCheck     = "check"
	FirstMoveFiles = "move-files"
	FirstExpire    = "expired"
	FirstCompact   = "compact"
	FirstBalance   = "balance"
	FirstMove      = "move"
	FirstLocal     = "local-retention"
	FirstEnlarge   = "enlarge"
	FirstCancel    = "cancel-move"
)

// Failure is the state of a cluster in which something has failed.
type Failure struct {
	Stopped    []int32  `json:"stopped_brokers"`
	Offline    []string `json:"offline_log_dirs"` // by [LogDir.Name], like Full
	Full       []string `json:"full_log_dirs"`
	Leaderless []string `json:"leaderless_partitions"`
	Steps      []Step   `json:"steps"` // in order; see [Failure.Stages]

	Unreachable  []int32 `json:"unreachable_brokers"` // on their own, they are no failure
	NoController bool    `json:"no_controller"`       // it does not answer, so the quorum may be lost
	LostMetadata bool    `json:"lost_metadata"`       // stray replicas suggest it
}

// Step is an action of the recovery.
type Step struct {
	Title    string   `json:"title"`
	Text     string   `json:"text"`
	Commands []string `json:"commands"`
	Deletes  bool     `json:"deletes_records"` // only if ways to free space were asked for

	Kind StepKind `json:"kind"`
	Undo []string `json:"undo_commands"` // they restore the replicas that the step gives up
	// Move has steps if the action is a reassignment. Show it instead of Text, Commands and Undo.
	Move advice.MoveSteps `json:"-"`

	// Stage is the recovery step that it belongs to: 1 stops, 2 makes room, 3 checks, and 4 starts.
	Stage int `json:"stage"`
	// Alternative reports that it is not part of the best way to make room.
	Alternative bool `json:"alternative"`
}

// Verdict is the forecast for a log directory in one word.
type Verdict string

// The verdicts.
const (
	Offline Verdict = "offline"
	Full    Verdict = "full"
	Fills   Verdict = "fills"    // within the horizon, even at the lowest throughput
	MayFill Verdict = "may-fill" // at the highest throughput
	Unknown Verdict = "unknown"  // the capacity, a throughput or a retention is unknown, or there is no forecast
	Fits    Verdict = "fits"     // until the horizon
)

// LogDir is a log directory. The directories on one volume have the same capacity, volume figures and forecast.
type LogDir struct {
	Broker  *int32  `json:"broker"` // nil if only a listing shows the broker
	Path    string  `json:"path"`
	Name    string  `json:"name"` // such as "/data/a on broker 2"
	Verdict Verdict `json:"verdict"`
	Error   string  `json:"error,omitempty"`
	// Cordoned reports that Kafka places no new replica there.
	Cordoned bool `json:"cordoned,omitempty"`

	// Candidates are the brokers that it may be on, if Broker is nil and other files show the brokers.
	Candidates []int32 `json:"-"`

	Replicas int          `json:"replicas"`
	Used     *units.Bytes `json:"used_bytes"` // by its replicas
	// Peak is that of its replicas at the average throughput, and PeakHigh at the highest. Both may exceed the capacity.
	Peak     *units.Bytes `json:"peak_bytes"`
	PeakHigh *units.Bytes `json:"peak_high_bytes"`

	Volume         int          `json:"volume"` // equal for directories that share a volume
	Capacity       *units.Bytes `json:"capacity_bytes"`
	VolumeUsed     *units.Bytes `json:"volume_used_bytes"`
	VolumePeak     *units.Bytes `json:"volume_peak_bytes"`
	VolumePeakHigh *units.Bytes `json:"volume_peak_high_bytes"`
	NotInReplicas  *units.Bytes `json:"not_in_replicas_bytes"` // of the volume
	FullIn         Period       `json:"full_in_ms"`
	// EarlyNotice is nil if the volume is at risk, or if no rise could fill it.
	EarlyNotice *EarlyNotice `json:"early_notice"`

	// Reserve is the free space that a start needs, apart from what the replicas have missed. It is nil unless the log
	// directory is down and its volume was measured.
	Reserve *units.Bytes `json:"reserve_bytes"`

	// Unmeasured are the topics on the volume whose throughput is unknown.
	Unmeasured []string `json:"unmeasured_topics"`

	// ReservedBlocks is the part of NotInReplicas that df shows as neither used nor available.
	ReservedBlocks units.Bytes `json:"-"`

	// Shares has the three largest topics of the cluster, and then all others with the name "".
	Shares []Share `json:"-"`
	Series *Series `json:"-"` // nil without a forecast, or with unmeasured topics
	After  *After  `json:"-"` // nil unless the what-ifs delete records on its volume

	dir *logDir // nil if it is offline
	at  place
}

// Period is when a volume is full. A bound is nil if it is unknown or after the horizon.
type Period struct {
	Earliest *units.Millis `json:"earliest"`
	Latest   *units.Millis `json:"latest"`
}

// Share is the size of a topic in a log directory.
type Share struct {
	Topic string
	Bytes units.Bytes
}

// Series is the usage of a log directory over time. All slices have one element for each time.
type Series struct {
	Times []units.Millis // ascending, and not evenly spaced; negative in the past, where usage is an estimate
	// Low and High are the usage of the whole volume. High is the peak since the previous time.
	Low, High []units.Bytes
	// Lasting is the usage of the volume if a rise lasts, and is nil unless that fills it. It explains the early notice, or the
	// earliest time.
	Lasting []units.Bytes
	// Layers are the directory's own part of High, in the order of [LogDir.Shares].
	Layers [][]units.Bytes
}

// Topic is a topic with all its replicas.
type Topic struct {
	Name       string       `json:"name"`
	Partitions int          `json:"partitions"`
	Replicas   int          `json:"replicas"` // whose size is known
	Bytes      *units.Bytes `json:"bytes"`
	Expected   Range        `json:"expected_bytes"` // of those replicas in the steady state

	Produce     *int64  `json:"produce_bytes_per_second"`
	ProduceLow  *int64  `json:"produce_low_bytes_per_second"`
	ProduceHigh *int64  `json:"produce_high_bytes_per_second"`
	Surge       *int64  `json:"surge_bytes_per_second,omitempty"` // during the scan, if over three times the mean
	Records     *int64  `json:"records_per_second"`
	Source      *string `json:"source"`

	Policy *string `json:"cleanup_policy"`
	Tiered bool    `json:"tiered"`
	// RetentionMs and RetentionBytes apply to the local log. They are -1 if unlimited.
	RetentionMs    *units.Millis `json:"retention_ms"`
	RetentionBytes *units.Bytes  `json:"retention_bytes"`
	Oldest         *units.Millis `json:"oldest_record_age_ms"`

	// History is the bytes per second in 28 equal intervals that cover HistorySpan. It is nil if it is unknown.
	History     []int64      `json:"-"`
	HistorySpan units.Millis `json:"-"`
}

// Range is a size with its uncertainty.
type Range struct {
	Low  *units.Bytes `json:"low"`
	High *units.Bytes `json:"high"`
}

// Finding is a reason why a disk is fuller than its settings suggest, or why data is at risk.
type Finding struct {
	ID       string   `json:"id"`
	Topic    *string  `json:"topic"`
	Broker   *int32   `json:"broker"`
	Path     *string  `json:"path"`
	Title    string   `json:"title"`
	Cause    string   `json:"cause"`
	Evidence string   `json:"evidence"`
	Next     string   `json:"next_step"`
	Commands []string `json:"commands"`
	Undo     []string `json:"undo_commands"`
	Minor    bool     `json:"minor"` // it cannot affect a disk, and risks no data

	subject string      // the topic or log directory, for a list of similar findings
	bytes   units.Bytes // orders the findings
	fact    brief.Part  // if not nil, the measured fact that Cause probably explains
	short   brief.Part  // if not nil, Title without the name of the log directory
	volume  *volume     // of a finding about files, or nil
	kind    string      // of the entries of a [StrayDirectory]
	entries string      // the part of Evidence that names the files that are not in replicas
	remedy  string      // Next without what a start of the broker deletes, which a step states as its own loss
	// usualCause, if not "", is the one sentence of Cause that a first screen shows.
	usualCause string
	logged     bool // a broker's log shows it, so it is never minor
	// explainsListing reports that it says why the only listed topic has old records. It is then never minor.
	explainsListing bool
}

// The IDs of findings. They are permanent. The problems that the metadata check lists have its IDs.
const (
	RetentionBlocked = "retention-blocked"
	UnlimitedGrowth  = "unlimited-growth"
	SegmentNotRolled = "segment-not-rolled"
	CleanerStalled   = "cleaner-stalled"
	OpenTransaction  = "open-transaction"
	UploadLags       = "upload-lags"
	NotInReplicas    = "not-in-replicas"
	StrayDirectory   = "stray-directory"
	MetadataAtRisk   = "metadata-at-risk"
	ExpiresOnArrival = "expires-on-arrival"
	RetentionPending = "retention-pending"
	RetentionPaused  = "retention-paused"
	AboveSizeLimit   = "above-size-limit"
	MetadataLost     = "metadata-lost"
	EmptyBroker      = "empty-broker"
	UnevenDisks      = "uneven-disks"
	SegmentsEmptied  = "segments-emptied"
	CompactionLag    = "compaction-lag"
	ActiveSegment    = "active-segment-not-compacted"
	SizeLimits       = "size-limits-exceed-disk"
	HotPartition     = "hot-partition"
	RetentionIgnored = "retention-ignored"
)

// Target is the space to free.
type Target struct {
	Broker *int32      `json:"broker"`
	Path   string      `json:"path"`
	Name   string      `json:"name"`
	Bytes  units.Bytes `json:"bytes"`
	Notes  []string    `json:"notes"` // why a kind of option is missing
	// First comes before any option: the step of the cause, and the deletions that are still pending.
	First []FirstStep `json:"first_steps"`
}

// Option is a way to free space in the target directory.
type Option struct {
	Kind   string       `json:"kind"`
	Title  string       `json:"title"`
	Topics []string     `json:"topics"`
	Freed  units.Bytes  `json:"freed_bytes"` // at least
	Enough bool         `json:"enough"`
	Within units.Millis `json:"within_ms"`

	Loss        string       `json:"loss"`
	LostHistory units.Millis `json:"lost_history_ms"` // at most, of any topic, without expired records
	Bounded     bool         `json:"loss_bounded"`    // false if nothing shows the age of the deleted records
	// Unread are the consumer groups that have not read the deleted records. It is nil if that is unknown.
	Unread []string `json:"unread_groups"`
	Note   string   `json:"note"`

	VolumeUsed *units.Bytes `json:"volume_used_bytes"` // afterwards, like the following
	Verdict    Verdict      `json:"verdict"`
	FullIn     Period       `json:"full_in_ms"`

	Commands []string `json:"commands"`
	Undo     []string `json:"undo_commands"`
	// Move has steps if the option moves replicas. Show it instead of Note, Commands and Undo.
	Move advice.MoveSteps `json:"-"`

	// Settings are the what-ifs that have the same effect.
	Settings conf.Edits `json:"-"`

	speed      units.ByteRate           // of a move: its throttle, or what is assumed without one
	needsPause bool                     // its throttle is too low for the writes, so Within is for paused producers
	estimated  bool                     // Freed is no bound
	judge      func() (Verdict, Period) // simulates Verdict and FullIn; nil once they are set
	ofCause    bool                     // it changes the topic that is to blame, and others only if that is not enough
	crowds     bool                     // a move takes its destination above the usage limit
	lost       int64                    // see [lossOf]
}

// The kinds of options, from the best to the worst.
const (
	KindMove      = "move"
	KindLocal     = "local-retention" // the records remain in remote storage
	KindExpired   = "expired"
	KindRetention = "retention"
)
