package main

import (
	"flag"
	"strconv"

	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

const simulateHelp = `usage: partsize simulate [FILE …] [key=value …] [FLAGS]

Simulates the disk usage of a topic. Says whether its disk fits, how long
records stay, and what causes the peak, with fixes that were simulated. For
several topics without --topic, the answer is that of "partsize cluster".

Examples:
  partsize simulate topic.size=39GB oldest.record=20h retention.ms=1d
  partsize simulate throughput=50MB/s partitions=24 replication.factor=3 \
      brokers=6 disk=2TB
  partsize simulate server.properties topics.txt --topic orders topic.size=2GB
  partsize simulate cleanup.policy=compact record.key=16 record.keys=1000000
  partsize simulate throughput=5MB/s 'steps=8d retention.ms=1d'
  partsize simulate --series traffic.csv retention.bytes=50GiB

Common settings ("partsize settings" lists all of them):
  produce           Write throughput per partition, in bytes or records
  throughput        Write throughput of the whole topic, before replication
  topic.size        Instead of it, the measured size with all replicas. Add
                    oldest.record=AGE if the log may still be filling up.
  brokers, racks    Number of brokers and racks. Replicas are placed as Kafka
                    does, and the answer holds for 95 of 100 placements.
  placement         kafka, or balanced for the result of a reassignment
  log.dirs          Paths of each broker's log directories, which share the disk
  disk              Disk size per broker. Without brokers, the disk stores one
                    replica of every partition.
  steps             Scheduled changes, such as a lower retention or a restart

Kafka's topic and broker configs keep their own names. Write sizes as 1GiB, 1GB
or 1073741824, and times as 7d, 168h or 604800000.

A FILE is anything that "partsize read" accepts, such as server.properties, the
output of kafka-topics.sh --describe or a manifest, or a cluster description.
Use - for standard input. Precedence: command-line values, then topic config,
then broker config. Brokers, volumes and throughput in a file are used unless
you set them. The files' other topics count towards the disks.

Flags:
  --topic NAME      Topic to simulate, if the files contain several
  --service NAME    Apply a managed service's defaults and rules (default: the
                    one that the files name)
  --series FILE     Measured throughput: a CSV file with a time and a rate in
                    each row, or Prometheus's JSON for a range
  --series-scope partition|topic
                    What the series measures (default: one partition). Use
                    topic for BytesInPerSec; it is divided by partitions.
  --horizon TIME    Simulated time (default: until the steady state, at least
                    30d). Same as horizon=TIME.
  --events N        Number of events to list, or all (default: a few in text,
                    100,000 in JSON)
  --format text|json|md|csv
                    md is a one-page report, and csv is disk usage over time.
  --json            Same as --format json
  --config FILE     Same as a FILE argument
` + screenHelp + `
JSON: ` + manualSite + `json/output.html
Exit codes: 0 an answer, even with findings, 1 the status is fails, such as for
a full disk, 2 invalid input.
`

// eventsInJSON is the default number of events in JSON.
const eventsInJSON = 100_000

func simulate(t *terminal, args []string) (*inquiry, error) {
	flags := flag.NewFlagSet("simulate", flag.ContinueOnError)
	t.screenFlags(flags)
	source := topicFlags(flags).withService()
	output := formatFlag(flags, "text", "json", "md", "csv")
	eventsFlag := flags.String("events", "", "")
	others, err := t.folder.parseArguments(flags, args)
	if err != nil {
		return nil, err
	}
	format, err := output.value()
	if err != nil {
		return nil, err
	}
	in := t.input(source, others)
	events, ok := eventLimit(*eventsFlag, format)
	if !ok {
		in.Problems = append(in.Problems, &units.FieldError{Key: "--events", Value: *eventsFlag, Problem: "not a number of events", Hint: "use a number such as 20, or all"})
	}
	t.details = t.details || *eventsFlag != "" && events != 0
	return &inquiry{input: in, ask: askingPartition(events), format: format, listsAssumed: format == "csv"}, nil
}

// eventLimit parses the value of --events.
func eventLimit(value, format string) (limit int64, ok bool) {
	switch {
	case value == "all":
		return report.AllEvents, true
	case value == "" && format == "json":
		return eventsInJSON, true
	case value == "":
		return report.Outline, true
	}
	n, err := strconv.ParseInt(value, 10, 64)
	return n, err == nil && n >= 0
}
