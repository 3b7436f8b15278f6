package conf

import "strings"

// Policy is a value of cleanup.policy: [Delete], [Compact], both, or neither.
type Policy uint8

// The cleanup policies.
const (
	Delete Policy = 1 << iota
	Compact
)

// Deletes reports whether retention applies, with or without compaction.
func (p Policy) Deletes() bool { return p&Delete != 0 }

// Compacts reports whether the log is compacted, with or without retention.
func (p Policy) Compacts() bool { return p&Compact != 0 }

// String returns the policy as Kafka writes it.
//
//text:no
func (p Policy) String() string {
	return [...]string{Delete: "delete", Compact: "compact", Compact | Delete: "compact,delete"}[p]
}

// PolicyIn returns the policies that a text mentions, in any letter case. It is for a text from a file, which need not be valid.
func PolicyIn(text string) (p Policy) {
	text = strings.ToLower(text)
	for _, one := range [...]Policy{Delete, Compact} {
		if strings.Contains(text, one.String()) {
			p |= one
		}
	}
	return p
}

// Arrivals is a value of producer.arrivals.
type Arrivals string

// The ways in which records arrive.
const (
	EvenArrivals    Arrivals = "even"
	PoissonArrivals Arrivals = "poisson"
)

// Codec is a value of compression.type: one of the constants, or the name of a codec.
type Codec string

// The values with which the broker applies no codec of its own.
const (
	ProducerCodec Codec = "producer"
	Uncompressed  Codec = "uncompressed"
)

// TimestampType is a value of message.timestamp.type.
type TimestampType string

// The timestamp types.
const (
	CreateTime    TimestampType = "CreateTime"
	LogAppendTime TimestampType = "LogAppendTime"
)

// TimestampSource is a value of the setting timestamps.
type TimestampSource string

// The timestamps that producers send.
const (
	CreateTimestamps TimestampSource = "create"
	NoTimestamps     TimestampSource = "none"
	FixedTimestamps  TimestampSource = "fixed"
)

// ReplicaRole is a value of the setting role.
type ReplicaRole string

// The roles of a replica.
const (
	Leader   ReplicaRole = "leader"
	Follower ReplicaRole = "follower"
)
