package scan_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// scannedAgo returns a snapshot of three running brokers with room.
func scannedAgo(age units.Millis) inventory.Source {
	c := newCluster(3, 1, TiB).add(topic{name: "orders", replicas: 3, rate: 1e4, age: 100_000 * units.Second})
	c.TakenAt, c.BootstrapServer = now-age, "kafka-1:9092"
	return c.file()
}

func fullListings(brokers ...int) (files []inventory.Source) {
	for _, id := range brokers {
		files = append(files, inventory.Source{Name: fmt.Sprintf("broker-%d.txt", id), Data: []byte(listed("/data/a", "orders-0", 9, 9e9))})
	}
	return files
}

func serverLog(broker int, at units.Millis, message string) inventory.Source {
	line := fmt.Sprintf("[%s,000] ERROR [BrokerServer id=%d] %s\n", time.UnixMilli(int64(at)).UTC().Format(time.DateTime), broker, message)
	return inventory.Source{Name: "server.log", Data: []byte(line)}
}

func TestEachStepCoversAllFullBrokers(t *testing.T) {
	r := ask(t, answer.Scan{Free: 100 * units.MiB}, append(fullListings(1, 2, 3), scannedAgo(hour)))
	assert.Equal(t, "stop-restarts enlarge-volume stop-broker copy-log-directory "+strings.Repeat("delete-segments ", 3)+
		"check-room start-broker remove-cause", kinds(r))
	for _, s := range r.Failure.Steps[:len(r.Failure.Steps)-1] {
		if !s.Deletes {
			assert.Contains(t, s.Title+s.Text, "brokers 1, 2 and 3", s.Kind)
		}
	}
	assert.Contains(t, r.Summary, "brokers 1, 2 and 3")
	for id := 1; id <= 3; id++ {
		assert.Equal(t, 1, strings.Count(string(r.Text()), fmt.Sprintf(`"Not broker %d"`, id)), "each broker has its own last resort")
	}

	r = ask(t, answer.Scan{Free: 100 * units.MiB, On: "2"}, append(fullListings(1, 2, 3), scannedAgo(hour)))
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Title, "on broker 2")
	assert.Contains(t, stepOf(t, r, scan.StepEnlarge).Title, "brokers 1 and 3")
}

func TestOutdatedSnapshotShowsNoOtherCopy(t *testing.T) {
	r := ask(t, answer.Scan{Free: 100 * units.MiB}, append(fullListings(2), scannedAgo(hour)))
	assert.NotContains(t, kinds(r), "remove-replicas", "the leader may have failed since")
	assert.Empty(t, r.Free, "a lower retention frees nothing on a stopped broker")
}

func TestNewerOfLogAndSnapshotDecides(t *testing.T) {
	const noSpace = "java.io.IOException: No space left on device"
	files := []inventory.Source{scannedAgo(0), serverLog(2, now+hour, noSpace)}
	for _, on := range []string{"", "2"} {
		r := ask(t, answer.Scan{Free: GiB, On: on}, files)
		assert.Contains(t, stepOf(t, r, scan.StepStopRestarts).Text, "broker 2")
		assert.Contains(t, kinds(r), "list-files")
		assert.Empty(t, r.Free)
		assert.NotContains(t, strings.Join(r.Target.Notes, " "), "Start the broker")
	}
	assert.Nil(t, ask(t, answer.Scan{Now: now}, files).Failure, "the scan has just run, so the log is in another time zone")

	for age, warnings := range map[units.Millis]int{hour: 1, 13 * hour: 0} {
		r := ask(t, answer.Scan{}, []inventory.Source{scannedAgo(0), serverLog(2, now-age, noSpace)})
		assert.Nil(t, r.Failure)
		assert.Len(t, r.Warnings, warnings)
	}

	c, listing := failedCluster(2, 1, needsBoth)
	r := ask(t, answer.Scan{Free: GiB}, []inventory.Source{c.file(), listing, serverLog(1, now+hour, "Kafka Server started")})
	assert.Contains(t, kinds(r), "stop-broker", "its files must not be deleted while it may run")
}

func TestListingOfAStoppedBrokerIsNotTakenForItsLeaders(t *testing.T) {
	c, listing := failedCluster(2, 1, "")
	c.Topics[0].Partitions[0].Replicas = []int32{2}
	assert.Equal(t, []string{"/data/a on broker 1"}, askToFree(t, GiB, c, listing).Failure.Full)

	listing.Name = "listing.txt"
	_, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: []inventory.Source{c.file(), listing}}), answer.Scan{Free: GiB})
	assert.ErrorContains(t, err, "node.id")
}
