package collect

import (
	"context"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/partsize/partsize/cmd/internal/testsize"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// A scan sends only these requests. None of them fetches a record or changes anything.
func TestOnlyReadOnlyRequestsAreSent(t *testing.T) {
	unauthenticated := []string{
		"ApiVersions", "DescribeConfigs", "DescribeLogDirs", "ListGroups", "ListOffsets", "ListPartitionReassignments", "Metadata", "OffsetFetch",
	}
	all := slices.Concat(unauthenticated, []string{"SASLAuthenticate", "SASLHandshake"})

	f := newFake(t, kfake.AllowAutoTopicCreation())
	f.addTopic(t, "orders", 2, 10, time.Now())
	kafkatest.Commit(t, f.client, "billing", "orders", 0, 4)
	f.client.Close()
	f.takeRequests()
	mustScan(t, f.address, "")
	sent := map[string]bool{}
	for _, request := range f.takeRequests() {
		sent[kmsg.NameForKey(request.Key())] = true
		if metadata, ok := request.(*kmsg.MetadataRequest); ok {
			assert.Empty(t, metadata.Topics, "naming a topic could create it")
		}
	}
	assert.Equal(t, unauthenticated, slices.Sorted(maps.Keys(sent)))

	manual, err := os.ReadFile("../../../../docs/scan-reference.md")
	require.NoError(t, err)
	var allowed []string
	for key := range allowedRequests {
		allowed = append(allowed, key.Name())
		assert.Contains(t, strings.ToLower(string(manual)), "`"+strings.ToLower(key.Name())+"`")
	}
	assert.ElementsMatch(t, all, allowed)
}

func TestTheClientRefusesOtherRequests(t *testing.T) {
	f := newFake(t)
	c, _, failure := open(t.Context(), &config{timeout: time.Minute}, f.address)
	require.Nil(t, failure)
	defer c.client.Close()
	f.takeRequests()
	_, err := c.send(t.Context(), kmsg.NewPtrDeleteRecordsRequest())
	assert.Error(t, err)
	assert.Empty(t, f.takeRequests())
}

func TestRequestsDoNotGrowWithPartitions(t *testing.T) {
	count := func(topics, partitions int) int {
		f := largeFake(t, 3, topics, partitions)
		s := mustScan(t, f.address, "")
		lookups := map[int32]int{}
		for _, topic := range s.Topics {
			for _, p := range topic.Partitions {
				lookups[*p.Leader] += len(p.Lookups) - 1 - len(basicAges)
			}
		}
		assert.Greater(t, len(s.Topics[0].Partitions[0].Lookups), fewestSteps)
		assert.LessOrEqual(t, slices.Max(slices.Collect(maps.Values(lookups))), lookupsPerBroker)
		return len(f.takeRequests())
	}
	assert.Equal(t, count(1, 3), count(100, 12))
}

func TestFewBrokersAreBusyAtOnce(t *testing.T) {
	f := largeFake(t, 3*maxBusyBrokers, 1, 1)
	var started, finished, most atomic.Int32
	on(f, kmsg.ListGroups, func(*kmsg.ListGroupsRequest) kmsg.Response {
		most.Store(max(most.Load(), started.Add(1)-finished.Load()))
		return nil
	})
	var steps []string
	_, err := tryScan(t, Options{BootstrapServer: f.address, Progress: func(p Progress) {
		if p.Done == p.Total {
			steps = append(steps, p.Step)
		}
		if p.Step == "reading consumer groups" {
			finished.Store(int32(p.Done))
		}
	}})
	require.NoError(t, err)
	assert.LessOrEqual(t, int(most.Load()), maxBusyBrokers)
	assert.Subset(t, steps, []string{"connecting", "reading sizes and offsets (3 of 3)", "reading consumer groups"})
}

func TestNoTimeIsLookedUpInRemoteStorage(t *testing.T) {
	for name, test := range map[string]struct {
		config               string // empty: DescribeConfigs is denied
		localStart, uploaded int64
		local                bool
	}{
		"tiered":                    {"remote.storage.enable=true", 0, none, false},
		"tiered by Confluent":       {"confluent.tier.enable=true", 0, none, false},
		"not tiered":                {"remote.storage.enable=false", 0, none, true},
		"unknown, uploaded":         {"", 0, 3, false},
		"unknown, partly remote":    {"", 3, none, false},
		"unknown, nothing uploaded": {"", 0, none, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFake(t)
			f.addTopic(t, "orders", 1, 10, time.Now())
			on(f, kmsg.DescribeConfigs, func(request *kmsg.DescribeConfigsRequest) kmsg.Response {
				response := answerConfigs(request, func(string) []kmsg.DescribeConfigsResponseResourceConfig {
					return configs(kmsg.ConfigSourceDynamicTopicConfig, test.config)
				})
				if test.config == "" {
					response.(*kmsg.DescribeConfigsResponse).Resources[0].ErrorCode = kerr.TopicAuthorizationFailed.Code
				}
				return response
			})
			on(f, kmsg.ListOffsets, func(request *kmsg.ListOffsetsRequest) kmsg.Response {
				if offset, ok := map[int64]int64{earliestLocal: test.localStart, latestTiered: test.uploaded}[asked(request)]; ok {
					return answerOffsets(request, func(int64) record { return record{offset, none} })
				}
				return nil
			})
			s := mustScan(t, f.address, "")
			assert.Equal(t, test.local, lookupsOf(f.takeRequests(), "orders") != nil)
			assert.Equal(t, !test.local, slices.Contains(s.gapList(), "timestamps skipped"))
		})
	}
}

func TestLookupsExplainUnusualPartitions(t *testing.T) {
	f, now := newFake(t), time.Now()
	f.addTopic(t, "blocked", 1, 10, now, "retention.ms=19800000") // 5.5 h
	kafkatest.Produce(t, f.client, "blocked", 0, 2, 10, now.Add(time.Hour), time.Hour)
	f.addTopic(t, "stuck", 1, 1, now)
	producer, err := kafkatest.NewClient(f.address, kgo.TransactionalID("open"))
	require.NoError(t, err)
	defer producer.Close()
	require.NoError(t, producer.BeginTransaction())
	kafkatest.Produce(t, producer, "stuck", 0, 3, 10, now.Add(-30*time.Minute), time.Second)

	data, err := collect(t.Context(), Options{BootstrapServer: f.address, Interval: time.Millisecond}, now.UnixMilli)
	require.NoError(t, err)
	at := func(d time.Duration) int64 { return now.Add(d).UnixMilli() }
	assert.Contains(t, string(data), fmt.Sprintf("[%d,5,%d]", at(-330*time.Minute), at(-5*time.Hour)), "the first record within retention")
	assert.Contains(t, string(data), fmt.Sprintf("[%d,10,%d]", at(time.Minute), at(time.Hour)), "the first future record")
	assert.Contains(t, string(data), fmt.Sprintf("[%d,0,4,1,", at(0)), "the last stable offset")
	assert.Contains(t, string(data), fmt.Sprintf("[%d,-1,-1]", at(-15*time.Minute)), "the transaction timeout")
}

func TestLargestTimestampIsRequestedAgain(t *testing.T) {
	f, attempts := newFake(t), 0
	f.addTopic(t, "orders", 1, 10, time.Now())
	on(f, kmsg.ListOffsets, func(request *kmsg.ListOffsetsRequest) kmsg.Response {
		if asked(request) != maxTimestamp || attempts == 2 {
			return nil
		}
		attempts++
		return answerOffsets(request, func(int64) record { return record{none, none} })
	})
	assert.EqualValues(t, 9, mustScan(t, f.address, "").Topics[0].Partitions[0].Newest.offset)
}

func TestControllerIsAskedTwice(t *testing.T) {
	for timeouts, gaps := range []int{0, 0, 1} {
		f, attempts := newFake(t), 0
		f.addTopic(t, "orders", 2, 10, time.Now())
		on(f, kmsg.ListPartitionReassignments, func(*kmsg.ListPartitionReassignmentsRequest) kmsg.Response {
			attempts++
			if attempts > timeouts {
				return &kmsg.ListPartitionReassignmentsResponse{}
			}
			return &kmsg.ListPartitionReassignmentsResponse{ErrorCode: kerr.RequestTimedOut.Code}
		})
		assert.Len(t, mustScan(t, f.address, "").Gaps, gaps, "%d timeouts", timeouts)
		assert.Equal(t, min(timeouts+1, 2), attempts)
	}
}

func TestLeaderChangeDuringTheScan(t *testing.T) {
	f := newFake(t)
	f.addTopic(t, "orders", 1, 10, time.Now())
	s, err := tryScan(t, Options{BootstrapServer: f.address, Progress: func(p Progress) {
		if p == (Progress{"reading sizes and offsets (2 of 3)", 0, 2}) {
			assert.NoError(t, f.MoveTopicPartition("orders", 0, 1))
			assert.NoError(t, f.CreateTopic("new", 1, nil))
		}
	}})
	require.NoError(t, err)
	require.Len(t, s.Topics, 1, "a new topic is not a hidden one")
	p := s.Topics[0].Partitions[0]
	require.Len(t, p.Readings, 2)
	assert.EqualValues(t, 1, *p.Leader)
	assert.EqualValues(t, none, p.Readings[0].bytes)
	assert.Positive(t, p.Readings[1].bytes)
	assert.NotNil(t, p.Newest)
	assert.Empty(t, s.Gaps)
}

func TestOldKafka(t *testing.T) {
	for version, gaps := range map[string][]string{
		"2.8": {"capacity unsupported", "timestamps unsupported"},
		"1.1": {"capacity unsupported", "reassignments unsupported", "timestamps unsupported"},
	} {
		f := newFake(t, kfake.MaxVersions(kversion.FromString(version)))
		f.addTopic(t, "orders", 1, 10, time.Now(), "retention.ms=99999999")
		kafkatest.Commit(t, f.client, "billing", "orders", 0, 4)
		s := mustScan(t, f.address, "")
		assert.Equal(t, gaps, s.gapList())
		assert.Equal(t, map[string]string{"retention.ms": "99999999"}, s.Topics[0].Config)
		assert.Equal(t, [][2]int64{{0, 4}}, s.Groups[0].Offsets["orders"])
		assert.Nil(t, s.Topics[0].Partitions[0].Newest)
		assert.NotEmpty(t, s.Topics[0].Partitions[0].Lookups)
		for _, request := range f.takeRequests() {
			if list, ok := request.(*kmsg.ListOffsetsRequest); ok {
				assert.GreaterOrEqual(t, asked(list), int64(earliest))
			}
		}
	}
}

func TestServiceThatHidesSizes(t *testing.T) {
	without := kversion.Stable()
	without.SetMaxKeyVersion(kmsg.DescribeLogDirs.Int16(), -1)
	for gap, answer := range map[string]kmsg.Response{
		"log_dirs unsupported": nil,
		"log_dirs denied":      &kmsg.DescribeLogDirsResponse{ErrorCode: kerr.ClusterAuthorizationFailed.Code},
		"log_dirs failed":      noResponse,
	} {
		t.Run(gap, func(t *testing.T) {
			t.Parallel()
			var options []kfake.Opt
			if answer == nil {
				options = append(options, kfake.MaxVersions(without))
			}
			f := newFake(t, options...)
			f.addTopic(t, "orders", 1, 10, time.Now())
			on(f, kmsg.DescribeLogDirs, func(*kmsg.DescribeLogDirsRequest) kmsg.Response { return answer })
			s, err := tryScan(t, Options{BootstrapServer: f.address, Timeout: 2 * time.Second})
			require.NoError(t, err)
			assert.Equal(t, []string{gap}, s.gapList())
			p := s.Topics[0].Partitions[0]
			require.Len(t, p.Readings, readingCount)
			assert.Equal(t, reading{p.Readings[2].at, 0, 10, 10, none}, p.Readings[2])
		})
	}
}

func TestBrokerThatStopsAnsweringIsLeftAlone(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	f := newFake(t)
	f.addTopic(t, "orders", 2, 10, time.Now())
	var ignored atomic.Int32
	on(f, kmsg.ListOffsets, func(*kmsg.ListOffsetsRequest) kmsg.Response {
		if f.CurrentNode() == 0 {
			return nil
		}
		ignored.Add(1)
		return noResponse
	})
	s, err := tryScan(t, Options{BootstrapServer: f.address, Timeout: time.Second})
	require.NoError(t, err)
	assert.Contains(t, s.Gaps, gap{What: gapOffsets, Reason: failed, Detail: "no response in time", Brokers: []int32{1}})
	assert.Len(t, s.Topics[0].Partitions[0].Readings, readingCount)
	assert.LessOrEqual(t, int(ignored.Load()), 1+maxFailures)
}

// closedPort returns a port on loopback that this test has just closed.
func closedPort(t *testing.T) int32 {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	return int32(listener.Addr().(*net.TCPAddr).Port)
}

func TestAdvertisedAddresses(t *testing.T) {
	other := newFake(t, kfake.ClusterID("other"))
	otherAddress, err := net.ResolveTCPAddr("tcp", other.address)
	require.NoError(t, err)
	for detail, port := range map[string]func() int32{
		"refused":         func() int32 { return closedPort(t) },
		"another cluster": func() int32 { return int32(otherAddress.Port) },
	} {
		f := newFake(t)
		f.addTopic(t, "orders", 2, 10, time.Now())
		f.editMetadata(t, func(m *kmsg.MetadataResponse) { m.Brokers[1].Port = port() })
		s := mustScan(t, f.address, "")
		assert.Equal(t, []string{running, unreachable}, []string{s.Brokers[0].State, s.Brokers[1].State})
		assert.Equal(t, []string{"broker failed", "groups failed", "offsets failed"}, s.gapList())
		assert.Contains(t, s.Gaps[0].Detail, detail)
	}

	f := newFake(t)
	f.editMetadata(t, func(m *kmsg.MetadataResponse) { m.Brokers[0].Port, m.Brokers[1].Port = closedPort(t), closedPort(t) })
	mustFail(t, f.address, "", StepAdvertised, "advertised.listeners", "port-forward")
}

func TestBootstrapServers(t *testing.T) {
	f := newFake(t)
	down := fmt.Sprint("127.0.0.1:", closedPort(t))
	mustFail(t, down, "", StepConnect, down)
	assert.Len(t, mustScan(t, down+", PLAINTEXT://"+f.address, "").Brokers, 2)
	assert.Len(t, mustScan(t, "", file(t, "bootstrap.servers = "+f.address)).Brokers, 2)
	for _, invalid := range []string{"", "kafka", "kafka:0", "kafka:99999", "user:made-up@kafka:9092", "made-up@kafka:9092"} {
		_, err := loadConfig(t.Context(), Options{BootstrapServer: invalid})
		assert.ErrorContains(t, err, "--bootstrap-server must be HOST:PORT")
		assert.NotContains(t, err.Error(), "made-up")
	}
}

func TestCancellation(t *testing.T) {
	for _, key := range []kmsg.Key{kmsg.ApiVersions, kmsg.Metadata, kmsg.DescribeLogDirs} {
		f := newFake(t)
		ctx, cancel := context.WithCancel(t.Context())
		on(f, key, func(kmsg.Request) kmsg.Response {
			cancel()
			return noResponse
		})
		data, err := Collect(ctx, Options{BootstrapServer: f.address, Interval: time.Hour, Timeout: 10 * time.Minute})
		assert.Equal(t, context.Canceled, err)
		assert.Nil(t, data)
	}
}
