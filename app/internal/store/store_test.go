package store

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
)

type recorder struct{ sent, canceled []view.Request }

func (r *recorder) Send(request view.Request)   { r.sent = append(r.sent, request) }
func (r *recorder) Cancel(request view.Request) { r.canceled = append(r.canceled, request) }

var numberPanel = view.Panel[int]{Name: "number"}

func TestTypingIsOneUndoStep(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Set("retention.ms", "1")
	s.Set("retention.ms", "1d")
	s.Set("partitions", "3")
	s.Undo()
	assert.Equal(t, "v=1&retention.ms=1d", s.Link())
	s.Undo()
	assert.Equal(t, view.DefaultLink, s.Link())
	assert.False(t, s.CanUndo())
	s.Redo()
	assert.Equal(t, "v=1&retention.ms=1d", s.Link())
}

func TestInvalidValueKeepsItsLastValidOne(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Set("retention.ms", "1d")
	s.EndGesture()
	s.Set("retention.ms", "1dx")
	s.Set("partitions", "3")
	assert.Equal(t, "1d", s.Partition.Valid.Get("retention.ms"))
	assert.Equal(t, "3", s.Partition.Valid.Get("partitions"))
	assert.Equal(t, "1dx", s.Partition.Field("retention.ms").Text)
	assert.NotEmpty(t, s.Partition.Field("retention.ms").Problem)
}

func TestHalfTypedValueIsNoFallback(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Open("disk=500GB")
	s.Set("disk", "2")
	s.Set("disk", "2X")
	assert.Equal(t, "500GB", s.Partition.Valid.Get("disk"))
}

func TestConflictingBrokerCountIsIgnored(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Open("replication.factor=3&brokers=4")
	s.Set("replication.factor", "5")
	assert.Equal(t, "5", s.Partition.Valid.Get("replication.factor"))
	assert.Contains(t, s.Notices()[0].Text.String(), "ignores this setting")
}

func TestViewsSayWhatTheyLeaveOut(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]string{
		"more.topics=b,1,1,1MB/s,,":              "1 more topic",
		"view=sizing&c-source=scenario&c-dirs=4": "",
		"view=sizing&topics=a;b":                 "under Partition",
		"topics=a;b":                             "2 topics that only the check of a service uses",
		"tiered.topics=a":                        "1 topic that only the metadata check uses",
		"view=sizing&more.topics=b,1,1,1MB/s,,":  "",
		"view=cluster&c-topics=b,1,1,1MB/s,,":    "",
		"view=service&service=ibm-event-streams": "",
	} {
		s := New(nil)
		s.Open(fragment)
		if notices := s.Notices(); want == "" {
			assert.Empty(t, notices, fragment)
		} else if assert.Len(t, notices, 1, fragment) {
			assert.Contains(t, notices[0].Text.String(), want)
		}
	}
}

func TestLockedSettingDoesNotChange(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Locked = []string{"retention.ms"}
	s.Apply(view.Pair{Key: "retention.ms", Value: "1d"}, view.Pair{Key: "log.retention.hours", Value: "1"})
	assert.Equal(t, view.DefaultLink, s.Link())
}

func TestConvertThroughput(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Open("produce=2MiB/s&partitions=4")
	s.Partition.ConvertThroughput(PerTopic)
	assert.Equal(t, "8MiB/s", s.Text(PerTopic))
	s.Partition.ConvertThroughput(PerPartition)
	assert.Equal(t, "2MiB/s", s.Text(PerPartition))
	assert.Empty(t, s.Text(PerTopic))
}

func TestEverySettingHasAFieldAndHelp(t *testing.T) {
	t.Parallel()
	s := New(nil)
	for _, row := range core.Settings() {
		assert.NotEmpty(t, s.Partition.Field(row.Key).Label, row.Key)
		assert.NotEmpty(t, view.HelpFor(row.Key).Text, row.Key)
	}
}

func TestPanelKeepsItsDataUntilTheNextResponse(t *testing.T) {
	t.Parallel()
	backend := &recorder{}
	s := New(backend)
	use := func() Result[int] { return s.Use(numberPanel, s.Partition.Request()) }
	assert.Nil(t, use().Data)
	use()
	require.Len(t, backend.sent, 1)
	s.Receive(backend.sent[0], view.Response{Data: "1"})
	assert.False(t, use().Stale)

	s.Set("partitions", "3")
	assert.True(t, use().Stale)
	assert.Equal(t, 1, *use().Data)
	s.Receive(backend.sent[1], view.Response{Data: "2"})
	s.Receive(backend.sent[0], view.Response{Data: "1"})
	assert.Equal(t, 2, *use().Data, "a late response does not replace a newer one")
}

func TestUnusedPanelIsCanceled(t *testing.T) {
	t.Parallel()
	backend := &recorder{}
	s := New(backend)
	s.Use(numberPanel, s.Partition.Request())
	s.EndRender()
	assert.Empty(t, backend.canceled)
	s.EndRender()
	assert.Len(t, backend.canceled, 1)
	assert.False(t, s.Busy())
}

func TestStoppedAndFailedRequestsWaitForResume(t *testing.T) {
	t.Parallel()
	backend := &recorder{}
	s := New(backend)
	s.Use(numberPanel, s.Partition.Request())
	for i, interrupt := range []func(){s.Stop, func() { s.Receive(backend.sent[0], view.Response{Error: "crashed"}) }} {
		interrupt()
		s.Use(numberPanel, s.Partition.Request())
		assert.Len(t, backend.sent, i+1)
		assert.Len(t, s.Status(), 1)
		s.Resume()
		s.Use(numberPanel, s.Partition.Request())
		assert.Len(t, backend.sent, i+2)
		assert.Empty(t, s.Status())
	}
}

func TestResetAllRemovesTheFurtherTopics(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Open("brokers=6&racks=3&more.topics=b,1,1,1MB/s,,")
	s.ResetAll()
	assert.Equal(t, "v=1", s.Link())
}
