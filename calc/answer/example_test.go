package answer_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// This example sizes the disks of a cluster.
func Example() {
	in := answer.InputOf("topic.produce=50MB/s", "partitions=24", "replication.factor=3", "brokers=6", "retention.ms=3d")
	a, err := answer.Ask(context.Background(), answer.Load(in), answer.Size{})
	if err != nil {
		log.Fatal(err) // an *answer.Invalid lists every problem of the input
	}
	fmt.Println(a.Summary)
	// Output: Each broker needs 8.14 TB. The fullest broker peaks at 6.51 TB, which is 80 % of its disk.
}

// This example reads the size of each disk as a number.
func Example_diskSize() {
	in := answer.InputOf("throughput=50MB/s", "partitions=24", "replicas=3", "brokers=6", "retention=3d")
	a, err := answer.Ask(context.Background(), answer.Load(in), answer.Size{})
	if err != nil {
		log.Fatal(err)
	}
	if brief := a.Brief(); brief.Status != answer.StatusOK {
		log.Fatal(brief.Headline)
	}
	fmt.Println(int64(a.Fullest.Size), "bytes per disk")
	// Output: 8137868206081 bytes per disk
}

const ordersManifest = `
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: orders}
spec: {partitions: 6, replicas: 3, config: {retention.ms: 604800000}}
`

// This example checks whether the topic of a manifest fits the disks.
func Example_manifest() {
	in := answer.InputOf("topic.produce=2MB/s", "brokers=3", "disk=1TB")
	in.Files = []inventory.Source{{Name: "orders.yaml", Data: []byte(ordersManifest)}}
	in.Read = formats.ReadFiles
	a, err := answer.Ask(context.Background(), answer.Load(in), answer.Cluster{})
	if err != nil {
		log.Fatal(err)
	}
	if brief := a.Brief(); brief.Status != answer.StatusOK {
		fmt.Println(brief.Status, brief.Fixes[0].Settings)
	}
	// Output: fails [disk=1.53TB]
}

// This example finds the log directory that fills up first in a saved scan.
func Example_snapshot() {
	data, err := os.ReadFile("../../docs/examples/snapshot.json")
	if err != nil {
		log.Fatal(err)
	}
	in := answer.Input{Files: []inventory.Source{{Name: "snapshot.json", Data: data}}}
	a, err := answer.Ask(context.Background(), answer.Load(in), answer.Scan{})
	if err != nil {
		log.Fatal(err)
	}
	brief := a.Brief()
	fmt.Println(brief.Status, brief.Bars[0].Label)
	// Output: fails 2 /data/a
}
