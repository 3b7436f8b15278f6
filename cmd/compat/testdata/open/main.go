// Command open prints the answer of a link's view as JSON: open LINK. It is built in the working tree and, for a recording, in the
// source tree of the last release.
package main

import (
	"context"
	"log"
	"os"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

func main() {
	state, _ := link.Parse(os.Args[len(os.Args)-1])
	scenario, question := load(state)
	a, err := answer.Ask(context.Background(), scenario, question)
	if err != nil {
		log.Fatal(err)
	}
	if err := a.Write(os.Stdout, answer.JSON); err != nil {
		log.Fatal(err)
	}
}

func load(state link.State) (*answer.Scenario, answer.Question) {
	scenario := answer.LoadLink(state.Pairs(), state.Options, nil)
	switch state.Options.Get(link.View) {
	case link.SizingView:
		return scenario, answer.Size{}
	case link.TieredView:
		return scenario, answer.Metadata{}
	case link.ServiceView:
		return scenario, answer.Service{ID: state.Options.Get(link.Service), Lenient: true}
	case link.ClusterView:
		state = state.ClusterState()
		return answer.LoadCluster(state.Pairs(), state.Options, answer.Input{}).Scenario, answer.Cluster{}
	}
	return scenario, answer.Partition{}
}
