package main

import (
	"flag"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

const checkHelp = `usage: partsize check [FILE …] [key=value …] [FLAGS]
       partsize check --service NAME [FILE …] [key=value …] [FLAGS]

Without --service: checks that __remote_log_metadata is retained longer than the
remote segments it describes. If it is not, a restart or reassignment can orphan
segments, which no broker can then read or delete (KAFKA-15682).

  partsize check server.properties topics.txt throughput=5MB/s
  partsize check server.properties topics.txt restart.all=20d
  partsize check retention.ms=30d __remote_log_metadata:retention.ms=7d

Without a retention for that topic, the answer is the minimum that it needs.
All topics with remote.storage.enable=true are checked together. Include the
broker config, or use the output of kafka-configs.sh --describe --all:
kafka-topics.sh does not show a retention that brokers set in hours. Without a
tiered topic and with disk=SIZE, the answer is that of "partsize cluster".
Files that show no tiered storage, disk or service have nothing to check.

  restart.all              time at which all brokers restart
  remote.price             price of remote storage per GiB-month
  remote.outage.tolerated  longest remote storage outage to allow for
  brokers                  number of brokers that store the metadata topic

With --service: checks topics against the limits of a managed service.

  partsize check --service ibm-event-streams topics.txt storage=2TB
  partsize check --service amazon-msk throughput=5MB/s brokers=6 disk=2TiB
  partsize check --service all retention.bytes=50GiB partitions=36 storage=2TB

FILE is any file that "partsize read" accepts. key=value sets an instance option
(storage=2TB) or a setting of all topics (segment.bytes=1GiB). NAME:key=value
sets it for one topic, which it creates if there is no file. Topics with a
throughput are simulated.
disk is the size per broker, or of the whole instance on ApsaraMQ. racks,
log.dirs and placement are as in "cluster". The fullest log directory decides.
Services and options: ` + manualSite + `services.html

  --service NAME    The service to check, or all
  --before FILE     The configuration before a change, to check settings that
                    cannot be changed (or use was:key=value); can be repeated
  --series FILE     The measured throughput of a topic, as in "simulate"
  --series-scope partition|topic
                    What the series measures (default: one partition)
  --format FORMAT   text (default), json, or md (a one-page report)
  --json            Same as --format json
` + screenHelp + `
Exit codes: 0 no violation, 1 a violation, a full disk or an unsafe metadata
retention, 2 invalid input. "Not recommended", "Note" and "Input needed" exit
with 0.
`

// check reads the service check if --service is set, and the remote log metadata check otherwise.
func check(t *terminal, args []string) (*inquiry, error) {
	flags := flag.NewFlagSet("check", flag.ContinueOnError)
	t.screenFlags(flags)
	var before list
	flags.Var(&before, "before", "")
	service := selectionFlag(flags, new(string), "service")
	formats := formatFlag(flags, "text", "json", "md")
	source := seriesFlags(flags)
	others, err := t.folder.parseArguments(flags, args)
	if err != nil {
		return nil, err
	}
	format, err := formats.value()
	if err != nil {
		return nil, err
	}
	source.folder = t.folder
	others = source.takeService(others)
	if *service == "" {
		named := false
		flags.Visit(func(f *flag.Flag) { named = named || f.Name == "service" })
		switch {
		case named: // an unset shell variable must not select the other check
			return nil, bad("use --service NAME or --service all", "--service needs a name")
		case len(before) > 0:
			return nil, bad("use --service NAME or --service all", "--before needs a service")
		case len(others) == 0:
			return nil, bad("specify files or settings such as retention.ms=30d, and optionally --service NAME", "check needs a file or a setting")
		}
		return &inquiry{input: t.input(source, others), ask: asking(answer.Metadata{}), format: format, isCheck: true}, nil
	}
	in, q := t.input(source, others), answer.Service{ID: *service, FirstScreen: t.showsFirstScreen(format)}
	if len(before) > 0 {
		old := answer.Input{Read: in.Read, Settings: slices.DeleteFunc(slices.Clone(in.Settings), func(p core.Pair) bool { return p.Key != "kafka.version" })}
		t.addFiles(&old, source, before)
		q.Before = answer.Load(old)
		return &inquiry{instead: func() error { return t.checkChange(in, q, format) }}, nil
	}
	return &inquiry{input: in, ask: asking(q), format: format, isCheck: true}, nil
}

// checkChange writes the check of a service that has the files of --before.
func (t *terminal) checkChange(in answer.Input, q answer.Service, format string) error {
	if format != "md" {
		return t.answer(answer.Load(in), q, format)
	}
	a, err := t.ask(answer.Load(in), q, format)
	if err != nil {
		return err
	}
	return t.writeReport(a, answer.Report{NoLink: "a link cannot hold the files of --before", Inputs: link.Pairs(inputsOf(in)).Edits()}, a.Status == answer.Fails)
}
