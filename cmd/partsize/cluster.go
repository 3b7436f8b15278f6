package main

import (
	"cmp"
	"flag"

	"github.com/partsize/partsize/calc/fleet"
)

const clusterHelp = `usage: partsize cluster [FILE …] [key=value …] [--format FORMAT] [--seeds N]

Simulates the disk usage of a whole cluster. It places every replica as Kafka
does, and reports how full each log directory gets and when. Kafka's placement
is random, so the answer holds for 95 of 100 placements.

Files, in any order ("-" is standard input):
  a saved plan or cluster description (partsize-cluster/1), as in
    ` + manualSite + `input-formats.html
  the output of kafka-topics.sh or kafka-log-dirs.sh --describe, or of du
  server.properties, manifests, and anything else that "partsize read" accepts

Topics with the same name are merged. Settings override the files:
  brokers=N racks=N     the number of brokers and racks
  disk=SIZE             the disk size per broker
  log.dirs=PATH,…       the log directories of each broker; they share the disk
  add_dir=PATH[:SIZE]   add an empty log directory to each broker; a topic that
                        only NAME:partitions=N names is created after that
  placement=balanced    level the bytes with a reassignment first, also onto
                        the log directory of add_dir
  survive=FAILURE       broker or rack: judge the disks after that loss
  max.disk.usage=80%    the usage above which a disk is too full
  seed=N                show only this placement
  horizon=TIME          the simulated time (default: until the steady state)
  KEY=VALUE             a setting for every topic, such as throughput=5MB/s
  TOPIC:KEY=VALUE       a setting for one topic; without a file, it creates it

  --format FORMAT   text, json, md (a one-page report), or csv (usage of each
                    log directory over time)
  --json            same as --format json
  --seeds N         show the worst of N random placements (0: only the first)
  --service NAME    apply a managed service's defaults and rules (default: the
                    one that the files name)
  --series FILE     the measured throughput of a topic, as in "simulate"
  --series-scope partition|topic
                    what the series measures (default: one partition)
` + screenHelp + `
Example:
  partsize cluster throughput=50MB/s partitions=24 replication.factor=3 \
    retention.ms=3d brokers=6 disk=8TB

Exit codes: 0 done, 1 a log directory fills up, 2 bad input.
`

func cluster(t *terminal, args []string) (*inquiry, error) {
	flags := flag.NewFlagSet("cluster", flag.ContinueOnError)
	t.screenFlags(flags)
	formatChoice := formatFlag(flags, "text", "json", "md", "csv")
	seeds := flags.Int("seeds", -1, "")
	source := seriesFlags(flags).withService()
	others, err := t.folder.parseArguments(flags, args)
	if err != nil {
		return nil, err
	}
	format, err := formatChoice.value()
	if err != nil {
		return nil, err
	}
	if *seeds < -1 || *seeds > fleet.MaxDraws {
		return nil, bad("", "--seeds %d: use a number from 0 to %d", *seeds, fleet.MaxDraws)
	}
	if len(others) == 0 && source.series == nil {
		return nil, bad(`specify files or settings; run "partsize help cluster" for an example`, "cluster: no input files")
	}
	placements := 0
	if *seeds >= 0 {
		placements = cmp.Or(*seeds, -1)
	}
	return &inquiry{input: t.input(source, others), ask: askingCluster(placements, format), format: format, isCheck: true}, nil
}
