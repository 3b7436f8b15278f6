package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/collectscript"
	"github.com/partsize/partsize/cmd/partsize/internal/collect"
)

const scanHelp = `usage: partsize scan --bootstrap-server HOST:PORT [key=value …] [FLAGS]
       partsize scan FILE … [key=value …] [FLAGS]
       partsize scan --script > collect.sh

Shows what uses the disks of a running cluster, whether that is normal, when
they are full, and how to free space. A scan takes about ten seconds. It fetches
no record and changes nothing. Partsize prints commands, and never runs them.

Without a connection, run the read-only script collect.sh on each broker, and
pass its outputs. A scan also reads a saved snapshot, or any of these:
  the output of ls -lR --full-time and df -B1 on a broker's log directories
  the output of df, of du -s LOG_DIR/*, or of ls -l on one partition
  the output of kafka-topics.sh, kafka-configs.sh or kafka-log-dirs.sh
  server.properties
A broker's server.log or log-cleaner.log adds the failures that it shows.
Without a file or a server, the scan reads a pipe; beside files, name it as -.
Of two outputs of the same command, the later one replaces the earlier one.

Settings change the forecast, for every topic or as TOPIC:key=value for one:
  horizon=TIME          how far to look ahead (default 30d)
  disk=SIZE             the disk size per broker
  disk.growth=RATE      how fast each disk grows, such as 40GB/day
  throughput=RATE       the write throughput
  cluster.produce=RATE  the total, shared among the topics that lack one
  topic.keys=N          the distinct keys of a compacted topic
  retention.ms=TIME     or any other topic or broker config
BROKER:PATH:disk=SIZE resizes a volume, and PARTITION@BROKER:move=BROKER:PATH
moves a replica.

  --bootstrap-server HOST:PORT
                        the brokers to connect to
  --command-config FILE the client.properties that kafka-topics.sh uses
  --save FILE           write the snapshot, which every command reads; - writes
                        it to standard output instead of the answer
  --script              print collect.sh; see
                        ` + manualSite + `scan.html
  --free SIZE           rank the ways to free this much in one log directory
  --on BROKER:PATH      the log directory for --free (default: one that has
                        failed, or else the fullest)
  --details             show all rows, commands and assumptions
  --strict              exit with 1 unless the status is ok
  --format text|json|md output format
  --json                same as --format json; see
                       ` + manualSite + `json/output.html

Examples:
  partsize scan --bootstrap-server kafka-1:9092 --save snapshot.json
  ssh kafka-1 sudo sh < collect.sh > kafka-1.txt
  partsize scan snapshot.json --free 200GiB --on 2:/data/a
  partsize scan snapshot.json orders:retention.ms=3d

Required rights: ` + manualSite + `scan-reference.html
Exit codes: 0 no risk found, 1 something has failed, a log directory may fill up
within the horizon, or data is at risk, 2 bad input or no connection. A forecast
that is unknown exits with 0, unless you add --strict.
`

// scanInterval is the time between the readings of a scan. 0 is the default; tests shorten it.
var scanInterval time.Duration

func scan(t *terminal, args []string) error {
	flags := flag.NewFlagSet("scan", flag.ContinueOnError)
	output := formatFlag(flags, "text", "json", "md")
	options := collect.Options{Interval: scanInterval}
	var q answer.Scan
	flags.StringVar(&options.BootstrapServer, "bootstrap-server", "", "")
	flags.StringVar(&options.CommandConfig, "command-config", "", "")
	selectionFlag(flags, &q.On, "on")
	t.screenFlags(flags)
	save, free := flags.String("save", "", ""), flags.String("free", "", "")
	script := flags.Bool("script", false, "")
	others, err := parseArguments(flags, args)
	if err != nil {
		return t.asked(err, scanHelp)
	}
	if *script {
		return t.printScript(flags, others)
	}
	format, err := output.value()
	if err != nil {
		return err
	}
	_, files := splitArguments(others)
	readsPipe := len(files) == 0 && checkScanFlags(&q, *free, *save, false, 1) == nil
	flags.Visit(func(f *flag.Flag) { // an empty value is typically an unset shell variable
		readsPipe = readsPipe && f.Value.String() != "" && f.Name != "bootstrap-server" && f.Name != "command-config"
	})
	if readsPipe && t.hasPipedInput() {
		files, others = []string{"-"}, append(others, "-")
	}
	in := t.input(&inputFlags{flags: flags, contents: map[string][]byte{}}, others)
	// With files alone, --command-config only completes the printed commands.
	connects := options.BootstrapServer != "" || options.CommandConfig != "" && len(files) == 0
	in.Problems = append(in.Problems, checkScanFlags(&q, *free, *save, connects, len(files))...)
	q.CommandConfig = options.CommandConfig
	q.Remedy = *save != "-"
	if *save == "-" && (format != "text" || t.details || *free != "") {
		return bad("save the snapshot, then pass it to partsize scan FILE with those flags",
			"--save - writes only the snapshot, so --format, --json, --details and --free have no effect")
	}

	if connects && in.Problems == nil {
		in.Problems = append(settingProblems(in.Settings), snapshotProblems(in.Files)...) // a mistake should not cost a scan
	}
	if connects && in.Problems == nil {
		data, err := t.collect(options, *save)
		if err != nil {
			in.Problems = append(in.Problems, &units.FieldError{Problem: err.Error()})
		} else {
			in.Files = append(in.Files, inventory.Source{Name: cmp.Or(*save, "snapshot"), Data: data})
			q.Unsaved, q.BootstrapServer = *save == "", options.BootstrapServer
		}
	}
	q.PrintedAt = presentTime()
	a, err := t.ask(answer.Load(in), q, format)
	if err != nil {
		return err
	}
	if a.Detail.(*answer.ScanResult).IsOld(units.Millis(time.Now().UnixMilli())) {
		t.report("warning: the input is over a day old, and all times count from then; scan again before you run a command")
	}
	if *save == "-" { // the snapshot is the output
		format = ""
	}
	if format == "md" {
		return t.writeReport(a, answer.Report{}, a.Status == answer.Fails)
	}
	return t.write(a, format, a.Status == answer.Fails)
}

// printScript prints collect.sh. It rejects other arguments, which would seem to change the script.
func (t *terminal) printScript(flags *flag.FlagSet, others []string) error {
	if flags.NFlag() > 1 || len(others) > 0 {
		return bad("run partsize scan --script > collect.sh, and pass options to the script itself; see "+manualSite+"scan-reference.html",
			"--script accepts no other flag, file or setting")
	}
	_, err := io.WriteString(t.out, collectscript.Text)
	return err
}

// checkScanFlags sets the size to free, and returns the mistakes in the flags.
func checkScanFlags(q *answer.Scan, free, save string, connects bool, files int) (problems []*units.FieldError) {
	add := func(flag, value, problem, hint string) {
		problems = append(problems, &units.FieldError{Key: flag, Value: value, Problem: problem, Hint: hint})
	}
	if free != "" {
		if q.Free, _ = units.ParseBytes(free); q.Free <= 0 && strings.ContainsAny(free[len(free)-1:], "kKMGT") {
			add("--free", free, "the unit could be decimal or binary", "write a size such as 200GiB or 200GB")
		} else if q.Free <= 0 {
			add("--free", free, "not a size above 0", "write a size such as 200GiB or 200GB")
		} else if _, err := strconv.Atoi(free); err == nil && q.Free < units.MiB {
			add("--free", free, "has no unit", "write a size such as 200GiB or 200GB")
		}
	} else if q.On != "" {
		add("--on", q.On, "needs --free", "add --free SIZE")
	}
	switch {
	case !connects && files == 0:
		add("", "", "scan needs a cluster or files", `use --bootstrap-server HOST:PORT, or pass the output of the script that --script prints; see "partsize help scan"`)
	case save == "":
	case !connects:
		add("--save", save, "needs a connection", "add --bootstrap-server HOST:PORT")
	case save != "-" && (isDirectory(save) || !isDirectory(filepath.Dir(save))):
		add("--save", save, "not a file in an existing directory", "specify a path such as snapshot.json")
	}
	return problems
}

// settingProblems returns the what-ifs that are invalid for any cluster.
func settingProblems(settings []core.Pair) (problems []*units.FieldError) {
	for _, p := range settings {
		key, value, err := readSetting(p)
		isOfCluster := key == "move" || slices.ContainsFunc(clusterSettings(), func(s settingInfo) bool { return s.Key == key })
		if !isSettingKey(key) && (err == nil || isOfCluster) { // only the question can check these
			continue
		}
		for _, e := range core.Problems(new(core.Input).Set(key, value)) {
			e.Key = p.Key
			problems = append(problems, e)
		}
	}
	return problems
}

// snapshotProblems returns a problem for each snapshot among the files of a scan that connects.
func snapshotProblems(files []inventory.Source) (problems []*units.FieldError) {
	for _, f := range files {
		if inventory.Detect(f.Data, f.Name) == "partsize-snapshot/1" {
			problems = append(problems, &units.FieldError{Key: "--bootstrap-server",
				Problem: "cannot be combined with the snapshot " + core.Printable(f.Name),
				Hint:    "remove one of them, or use --save FILE to write a new snapshot"})
		}
	}
	return problems
}

// collect takes a snapshot, and saves it if a path is given. An interrupt ends it without leaving a file.
func (t *terminal) collect(options collect.Options, path string) ([]byte, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	line := t.progress("scanning")
	defer line.end()
	options.Progress = func(p collect.Progress) {
		line.began, line.last = time.Time{}, time.Time{} // a step can be followed by seconds without a call
		line.show(fmt.Sprintf("%s, %d of %d brokers", p.Step, p.Done, p.Total))
	}
	data, err := collect.Collect(ctx, options)
	if err == nil && path == "-" {
		line.end()
		_, err = t.out.Write(data)
	} else if err == nil && path != "" {
		err = collect.Save(ctx, path, data)
	}
	if errors.Is(err, context.Canceled) {
		return nil, errors.New("the scan was interrupted, and nothing was saved")
	}
	if failure, ok := errors.AsType[*collect.Error](err); ok && failure.Step == collect.StepConnect {
		return nil, fmt.Errorf("%w\n%s", err, noBrokerAdvice)
	}
	return data, err
}

const noBrokerAdvice = "if a full disk has stopped the broker, do not start it; scan a listing of its files, as " + manualSite + "disk-full.html shows"
