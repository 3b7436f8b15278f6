// Command edit asks a question, edits the scenario's inventory, and asks again. It is written against 45bc2532, and fails if the
// second answer ignores the edit.
package main

import (
	"context"
	"log"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

const listing = "Topic: orders\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: retention.ms=86400000\n"

func main() {
	in := answer.InputOf("throughput=10MB/s", "brokers=3", "disk=2TB")
	in.Files = []inventory.Source{{Name: "topics.txt", Data: []byte(listing)}}
	s := answer.Load(in)
	expect(s, answer.StatusOK) // one day is 864 GB on each broker
	s.Inventory().Topics[0].Settings[0].Value = "604800000"
	expect(s, answer.StatusFails)
	expect(s.With(nil), answer.StatusFails)
}

func expect(s *answer.Scenario, status string) {
	a, err := answer.Ask(context.Background(), s, answer.Cluster{})
	if err != nil {
		log.Fatal(err)
	}
	if brief := a.Brief(); brief.Status != status {
		log.Fatalf("the status is %s, and not %s: %s", brief.Status, status, brief.Headline)
	}
}
