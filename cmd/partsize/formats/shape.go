package formats

import (
	"slices"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Shape is the content of a file as "partsize read --json" prints it. A field is nil if the file has no such part.
type Shape struct {
	kafkaconf.Read
	Topics   []Topic   `json:"topics,omitempty"`
	Cluster  *Cluster  `json:"cluster,omitempty"`
	Segments []Segment `json:"segments,omitempty"`
	Log      *int64    `json:"log_bytes,omitempty"`      // of all .log files, unless a size is rounded
	Apparent *int64    `json:"apparent_total,omitempty"` // of all files, unless a size is rounded
	Sizes    []Size    `json:"sizes,omitempty"`
	Ignored  []string  `json:"ignored,omitempty"` // entries of du that are not partitions
	Brokers  []Broker  `json:"brokers,omitempty"`
	Rates    []Rate    `json:"rates,omitempty"`
}

// Topic is a topic and the storage that its service reserves for it.
type Topic struct {
	kafkaconf.Topic
	Reserved *units.Bytes `json:"reserved_bytes,omitempty"` // IBM Event Streams only
}

// Cluster is what a manifest specifies about the brokers and their volumes.
type Cluster struct {
	Brokers *int64   `json:"brokers,omitempty"`
	Version string   `json:"kafka.version,omitempty"`
	Volumes []Volume `json:"volumes,omitempty"` // of each broker; nil if the pools differ
	Pools   []Pool   `json:"pools,omitempty"`   // set if there are several
}

// Pool is a group of brokers with the same volumes.
type Pool struct {
	Name    string   `json:"name"`
	Brokers int64    `json:"brokers,omitempty"`
	Volumes []Volume `json:"volumes,omitempty"`
}

// Volume is a disk of a broker.
type Volume struct {
	ID    *int64      `json:"id,omitempty"`
	Bytes units.Bytes `json:"bytes"`
}

// Size is the size of a replica, from du or from metrics.
type Size struct {
	Topic     string `json:"topic"`
	Partition int32  `json:"partition"`
	Bytes     int64  `json:"size"`
	Broker    *int32 `json:"broker,omitempty"`
}

// Broker is a broker in Cruise Control's load report.
type Broker struct {
	ID       int64               `json:"id"`
	State    string              `json:"state"`
	Disk     float64             `json:"disk_mb"`
	Capacity float64             `json:"capacity_mb"`
	Replicas int64               `json:"replicas"`
	Dirs     map[string]*float64 `json:"dirs"` // MiB used in each log directory; nil if the directory is dead
}

// Rate is the measured write throughput of a topic.
type Rate struct {
	Topic          string `json:"topic"`
	BytesPerSecond int64  `json:"bytes_per_second"`
}

// clusterOf summarizes the pools of a file.
func clusterOf(pools []inventory.Pool, version string) *Cluster {
	if len(pools) == 0 && version == "" {
		return nil
	}
	c := &Cluster{Version: version}
	if n := (&inventory.Inventory{Pools: pools}).BrokerCount(); n > 0 {
		c.Brokers = &n
	}
	uniform := true
	for i, p := range pools {
		c.Pools = append(c.Pools, Pool{Name: p.Name, Brokers: p.Brokers})
		for _, v := range p.Volumes {
			c.Pools[i].Volumes = append(c.Pools[i].Volumes, Volume{v.ID, v.Bytes})
		}
		uniform = uniform && slices.EqualFunc(c.Pools[0].Volumes, c.Pools[i].Volumes, func(a, b Volume) bool { return a.Bytes == b.Bytes })
	}
	if uniform && len(pools) > 0 {
		c.Volumes = c.Pools[0].Volumes
	}
	if len(pools) < 2 {
		c.Pools = nil
	}
	return c
}

// reservedAtIBM returns the storage that IBM Event Streams reserves for a topic, or nil if it is unknown or unlimited.
func reservedAtIBM(topic kafkaconf.Topic) *units.Bytes {
	ibm, err := provider.ServiceOf("ibm-event-streams")
	if err != nil || topic.Partitions == nil {
		return nil
	}
	one := kafkaconf.Result{Read: kafkaconf.Read{Topics: []kafkaconf.Topic{topic}}}
	asked := provider.Topic{Name: topic.Name, Partitions: *topic.Partitions}
	_ = one.Apply(&asked.Config, "") // fails only if the topic is missing
	account, ok := provider.NewAccount(provider.Request{Service: ibm, Topics: []provider.Topic{asked}})
	if !ok || account.Endless {
		return nil
	}
	return &account.Reserved
}
