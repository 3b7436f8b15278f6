// Command testreport runs the targets of make test, and ends with what failed or was skipped.
package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"sync"
)

func main() {
	program := flag.String("make", "make", "the `PROGRAM` that runs a target")
	together := flag.Bool("together", false, "run all targets at the same time")
	flag.Parse()

	var running sync.WaitGroup
	var reports []*report
	for _, target := range flag.Args() {
		r := newReport(target, os.Getenv("PARTSIZE_TESTS"), os.Stdout)
		reports = append(reports, r)
		running.Go(func() { r.finish(runTarget(*program, r)) })
		if !*together {
			running.Wait()
		}
	}
	running.Wait()
	if passed := summarize(os.Stdout, reports); !passed {
		os.Exit(1)
	}
}

func runTarget(program string, r *report) error {
	cmd := exec.Command(program, "--no-print-directory", r.target, "TESTFLAGS=-json")
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("cannot start %s: %w", program, err)
	}
	r.read(out)
	return cmd.Wait()
}
