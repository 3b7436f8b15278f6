package main

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/answer"
)

// This file chooses the question of each command whose input decides it. The first row that applies wins.
//
//	size      add_dir, or a saved plan that solves nothing  whether the disks fit
//	          nothing is left to solve for                  whether the disks fit
//	          otherwise                                     Size
//	cluster   a saved plan asks a service                   Service
//	          otherwise                                     Cluster
//	simulate  several topics, and none is selected          Cluster
//	          otherwise                                     Partition
//	compare   several topics, and the change selects none   CompareClusters
//	          otherwise                                     Compare
//
// "Nothing is left to solve for" and "several topics" are known only once a question has merged the files and the settings in its own way.
// For example, a manifest can supply the brokers, and "--with orders:retention=3d" selects a topic. A test beforehand would repeat those
// rules. So the narrower question is asked first, and [leavesNothingToSolve] or [hasSeveralTopics] reads its refusal.

// asker answers a command for a scenario, and prints nothing. today is the scenario before the change, or nil without one.
type asker func(s, today *answer.Scenario) (*answer.Answer, error)

func ask(s *answer.Scenario, q answer.Question) (*answer.Answer, error) {
	return answer.Ask(context.Background(), s, q)
}

// asking is for a command that has only one question.
func asking(q answer.Question) asker {
	return func(s, _ *answer.Scenario) (*answer.Answer, error) { return ask(s, q) }
}

// sizeChoice is what "size" may ask.
type sizeChoice struct {
	size    answer.Size
	service string // of --service, or ""
	// needsSolution reports that only a solution will do, because of --for, --topic or --format cluster.
	needsSolution bool
	addsDir       bool // add_dir changes the disks of a cluster that exists
}

func (c sizeChoice) ask(s, _ *answer.Scenario) (*answer.Answer, error) {
	saved := s.Question()
	savedSize, savedSolves := saved.(answer.Size)
	switch {
	case c.needsSolution:
	case c.addsDir:
		return ask(s, answer.Cluster{Seeds: c.size.Seeds})
	case saved != nil && !savedSolves:
		return ask(s, savedFit(s, c.size.Seeds))
	}
	q := c.size
	q.For = cmp.Or(q.For, savedSize.For)
	a, err := ask(s, q)
	if c.needsSolution || q.For != "" || !leavesNothingToSolve(err) {
		return a, err
	}
	if c.service != "" {
		return ask(s, answer.Service{ID: c.service, Sum: true})
	}
	return ask(s, answer.Cluster{Seeds: q.Seeds})
}

// askingCluster is for "cluster". Its JSON and its CSV are always those of a cluster.
func askingCluster(seeds int, format string) asker {
	return func(s, _ *answer.Scenario) (*answer.Answer, error) {
		q := savedFit(s, seeds)
		if _, isService := q.(answer.Service); isService && format != "text" && format != "md" {
			q = answer.Cluster{Seeds: seeds}
		}
		return ask(s, q)
	}
}

// savedFit returns the question whether a scenario fits, as its saved plan asks it, if it has one.
func savedFit(s *answer.Scenario, seeds int) answer.Question {
	if q, isService := s.Question().(answer.Service); isService {
		q.Sum = true
		return q
	}
	q, _ := s.Question().(answer.Cluster)
	q.Seeds = seeds
	return q
}

// askingPartition is for "simulate".
func askingPartition(events int64) asker {
	return func(s, _ *answer.Scenario) (*answer.Answer, error) {
		a, err := ask(s, answer.Partition{Events: events})
		if hasSeveralTopics(err) && onlyProblem(err) != nil {
			// If the cluster is invalid too, the request for a topic stands, because naming one may avoid that error.
			if all, clusterErr := ask(s, answer.Cluster{}); clusterErr == nil {
				return all, nil
			}
		}
		return a, err
	}
}

// askCompare is for "compare --with". An added file may be a new version of the topics, which only --before can compare.
func askCompare(today, changed *answer.Scenario, addsFiles, isOnlyText bool) (*answer.Answer, error) {
	a, err := ask(today, answer.Compare{With: changed, OnlyText: isOnlyText && !addsFiles})
	switch {
	case !hasSeveralTopics(err):
		return a, err
	case addsFiles:
		invalid, _ := errors.AsType[*answer.Invalid](err)
		suggestBefore(invalid)
		return nil, err
	}
	return answer.CompareClusters(context.Background(), today, changed)
}

// suggestBefore adds the way to compare all topics to an error that asks for one.
func suggestBefore(invalid *answer.Invalid) {
	last := invalid.Problems[len(invalid.Problems)-1]
	// Both sides may ask for a topic, and once is enough.
	others := slices.DeleteFunc(invalid.Problems, func(p answer.Problem) bool { return p.Key == last.Key && p.Hint == last.Hint })
	last.Hint = "to compare all topics, or to add some, use: partsize compare ALL_NEW_FILES --before OLD_FILES"
	invalid.Problems = append(others, last)
}

// leavesNothingToSolve reports whether [answer.Size] has refused an input only because it cannot choose a value to solve for. None is
// open in "size throughput=5MB/s brokers=6 disk=2TB retention=3d", and a service may fix the only open one, such as the brokers.
func leavesNothingToSolve(err error) bool {
	p := onlyProblem(err)
	return p != nil && p.Key == "for"
}

// hasSeveralTopics reports whether a question about one topic has refused an input that selects none, as in "simulate topics.csv".
func hasSeveralTopics(err error) bool {
	invalid, isInvalid := errors.AsType[*answer.Invalid](err)
	return isInvalid && invalid.NeedsTopic
}

// onlyProblem returns the problem of a refusal that has exactly one, and otherwise nil.
func onlyProblem(err error) *answer.Problem {
	if invalid, isInvalid := errors.AsType[*answer.Invalid](err); isInvalid && len(invalid.Problems) == 1 {
		return &invalid.Problems[0]
	}
	return nil
}
