package main

import (
	"cmp"
	"os"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
)

// This file adds to a report what only the command line knows: its link, its inputs, and the commands of its change.

// reportOf returns the parts for the answer to an inquiry.
func (q *inquiry) reportOf(a *answer.Answer) (r answer.Report, err error) {
	site, err := parseSite(cmp.Or(q.site, os.Getenv("PARTSIZE_SITE"), defaultSite))
	if err != nil {
		return r, err
	}
	answered := func(_, _ *answer.Scenario) (*answer.Answer, error) { return a, nil }
	if fragment, err := (card.Command{Input: q.input, Change: q.change, Ask: answered}).Link(); err != nil {
		r.NoLink, r.Inputs = err.Error(), link.Pairs(inputsOf(q.input)).Edits()
	} else {
		r.Link = site + "#" + fragment
	}
	if a.IsChange() {
		r.Commands = q.commandsOf(a)
	}
	return r, nil
}

// commandsOf returns what "partsize export" prints for the change of an answer, with any solved value.
func (q *inquiry) commandsOf(a *answer.Answer) answer.Exported {
	change := *cmp.Or(q.change, &answer.Input{})
	isSaved := q.change == nil && answer.Load(q.input).Question() != nil // its export solves it
	if plan := a.Plan(); plan != nil && !isSaved {
		change.Settings = slices.Concat(change.Settings, link.PairsOf(plan.Solved))
	}
	return answer.CommandsOf(newChangeExport(q.input, &change, false).write(export.KafkaConfigs))
}

// inputsOf lists the files, the service and the settings of a report as they were typed.
func inputsOf(in answer.Input) (all []core.Pair) {
	for _, f := range in.Files {
		all = append(all, core.Pair{Key: "file", Value: f.Name})
	}
	if in.Service != "" {
		all = append(all, core.Pair{Key: "service", Value: in.Service})
	}
	return append(all, in.Settings...)
}
