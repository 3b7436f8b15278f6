package scenario

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// perBroker repeats a step that adds a log directory to all brokers, for those that the earlier steps leave.
func perBroker(step link.Step, d *cluster.Description) (steps []link.Step) {
	if step.Kind != "dir" || !strings.EqualFold(strings.TrimSpace(step.Args[0]), "all") || len(d.Brokers) == 0 {
		return []link.Step{step}
	}
	brokers := slices.Clone(d.Brokers)
	for _, c := range d.Changes {
		switch do := c.Do.(type) {
		case placement.AddBroker:
			brokers = append(brokers, do.Broker)
		case placement.LoseBroker:
			brokers = slices.DeleteFunc(brokers, func(b placement.BrokerSpec) bool { return b.ID == do.Broker })
		}
	}
	for _, b := range brokers {
		steps = append(steps, link.Step{Kind: step.Kind, Day: step.Day, Args: append([]string{strconv.Itoa(int(b.ID))}, step.Args[1:]...)})
	}
	return steps
}

// change reads a step. Its fields are the kind, the time, and the arguments of [link.StepKinds].
func (f *form) change(i int, step link.Step) (c cluster.Change) {
	when := field{link.FieldName(link.ClusterSteps, i, 1), strings.TrimSpace(step.Day)}
	if _, err := strconv.Atoi(when.text); err == nil {
		when.text += "d"
	}
	var err error
	c.At, err = units.ParseMillis(when.text)
	f.check(when, err)
	var args []field
	for k, text := range step.Args {
		args = append(args, field{link.FieldName(link.ClusterSteps, i, 2+k), strings.TrimSpace(text)})
	}

	switch step.Kind {
	case "lose":
		c.Do, c.Throttle = placement.LoseBroker{Broker: f.broker(args[0]), Move: true}, f.throttle(args[1])
	case "traffic":
		traffic := cluster.Traffic{Topic: args[0].text}
		traffic.Num, traffic.Den, err = cluster.ParseFactor(args[1].text)
		f.check(args[1], err)
		c.Do = traffic
	case "set":
		if args[1].text == "" {
			f.fail(args[1], "Enter a setting, such as retention.ms=1d.")
		}
		c.Do = cluster.Set{Topic: args[0].text, Settings: f.settings(args[1])}
	case "dir":
		c.Do = placement.AddDir{Broker: f.broker(args[0]), Dir: placement.DirSpec{Path: cmp.Or(args[1].text, f.dirPath(f.dirs+i)), Size: cmp.Or(f.size(args[2]), f.dirSize)}}
	case "broker":
		f.brokers++
		args[0].text = cmp.Or(args[0].text, strconv.Itoa(f.brokers))
		c.Do = placement.AddBroker{Broker: f.brokerSpec(f.broker(args[0]))}
	case "partitions":
		c.Do = cluster.AddPartitions{Topic: f.required(args[0]), N: int(f.integer(args[1], 1, 100_000))}
	case "create":
		c.Do = cluster.Create{Topic: f.topic(args)}
	case "delete":
		c.Do = placement.DeleteTopic{Topic: f.required(args[0])}
	case "fail":
		c.Do = placement.FailDir{Broker: f.broker(args[0]), Path: f.required(args[1])}
	case "move":
		c.Do, c.Throttle = placement.MoveLog{Partition: f.partition(args[0]), Broker: f.broker(args[1]), Path: f.required(args[2])}, f.throttle(args[3])
	case "reassign":
		reassign := placement.Reassign{Partition: f.partition(args[0])}
		for id := range strings.SplitSeq(args[1].text, ",") {
			reassign.Replicas = append(reassign.Replicas, f.broker(field{args[1].name, strings.TrimSpace(id)}))
		}
		c.Do, c.Throttle = reassign, f.throttle(args[2])
	}
	return c
}
