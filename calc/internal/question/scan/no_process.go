package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has the brokers for which collect.sh has found no Kafka process. The script cannot see every process, so no sentence says
// that such a broker has stopped.

// mayHaveStoppedIn reports whether a broker may have stopped for lack of space in a log directory. The volume need not be full afterwards,
// because the log cleaner removes the copy that it could not finish.
func (m *model) mayHaveStoppedIn(d place) bool {
	file := m.fileOf(d.broker)
	if file == nil || !file.NoProcess || file.UnusedFile != "" || !d.isMeasured() {
		return false
	}
	return scaled(int64(1000), *d.Total-*d.Usable, *d.Total) >= nearlyFull
}

// anyMayHaveStopped reports whether [model.mayHaveStoppedIn] holds for any log directory.
func (m *model) anyMayHaveStopped() bool {
	for i := range m.Brokers {
		if slices.ContainsFunc(placesOf(&m.Brokers[i]), m.mayHaveStoppedIn) {
			return true
		}
	}
	return false
}

// processAlerts returns the sentences that precede any headline if the script has found no Kafka process.
func (r *Result) processAlerts() (all []brief.Part) {
	var w brief.Words
	var brokers []*snapshot.Broker
	var unused string
	for _, file := range r.model.in.Reading.Collected {
		switch b := r.model.Broker(file.Broker); {
		case !file.NoProcess:
		case file.UnusedFile != "": // the broker's ID is from that file, so it may be wrong too
			unused = file.UnusedFile
		case b == nil:
			brokers = append(brokers, &snapshot.Broker{ID: file.Broker})
		case b.State != snapshot.Stopped: // otherwise, an alert says that it is down
			brokers = append(brokers, b)
		}
	}
	if brokers != nil {
		all = append(all, w.Say("no Kafka process was found for %s", brokerNames(brokers)))
	}
	if unused != "" {
		all = append(all, w.Say("no Kafka process and no replica were found for %s", core.Printable(unused)))
	}
	return all
}
