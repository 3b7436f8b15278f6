package worker

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

// connection is a client whose server the test plays.
type connection struct {
	Client
	sent     []message
	contents [][][]byte // of each message
	received []view.Response
	reply    func(string)
	crash    func()
}

func connect(t *testing.T) *connection {
	c := &connection{}
	c.Receive = func(_ view.Request, r view.Response) { c.received = append(c.received, r) }
	c.Dial = func(receive func(string), crashed func()) func(Packet) {
		c.reply, c.crash = receive, crashed
		return func(p Packet) {
			var m message
			require.NoError(t, json.Unmarshal([]byte(p.Text), &m))
			c.sent, c.contents = append(c.sent, m), append(c.contents, p.Files)
		}
	}
	return c
}

func TestNewerRequestSupersedesOlderOnes(t *testing.T) {
	t.Parallel()
	c := connect(t)
	for i := range int64(3) {
		c.Send(view.Request{Panel: "a", Index: i})
	}
	require.Len(t, c.sent, 2)
	assert.Equal(t, message{Seq: 1}, c.sent[1], "the running request is canceled once")

	c.reply(encodeResponse(view.Response{Seq: 1, Progress: 500}))
	assert.Empty(t, c.received)
	c.reply(encodeResponse(view.Response{Seq: 1, Canceled: true}))
	require.Len(t, c.sent, 3)
	assert.EqualValues(t, 2, c.sent[2].Request.Index)
}

func TestCrashFailsOpenRequestsAndResendsFiles(t *testing.T) {
	t.Parallel()
	c := connect(t)
	r := view.Request{Panel: "a", FilesID: 1, Files: []view.File{{Name: "f"}}}
	c.Send(r)
	c.reply(encodeResponse(view.Response{Seq: 1, Data: "1"}))
	c.Send(r)
	c.Send(view.Request{Panel: "b"})
	assert.Empty(t, c.sent[1].Files, "the server already has them")

	c.crash()
	require.Len(t, c.received, 3)
	assert.NotEmpty(t, c.received[1].Error)
	assert.NotEmpty(t, c.received[2].Error)
	c.Send(r)
	assert.Equal(t, r.Files, restoreFiles(c.sent[2].Files, c.contents[2], nil))
}

func TestServeStopsACanceledRequest(t *testing.T) {
	t.Parallel()
	inbox := make(chan Packet, 3)
	inbox <- Packet{encode(message{Seq: 1, Request: &view.Request{FilesID: 1}, Files: []sentFile{{"f", -1}}}), [][]byte{nil}}
	inbox <- Packet{Text: encode(message{Seq: 1})}
	inbox <- Packet{Text: encode(message{Seq: 2, Request: &view.Request{FilesID: 1}})}
	close(inbox)
	var sent []string
	Serve(Server{Inbox: inbox, Yield: func() {}, ReportAfter: 1 << 60, Send: func(text string) { sent = append(sent, text) },
		Handle: func(r view.Request, progress func(int) bool) view.Response {
			if !progress(0) {
				return view.Response{Canceled: true}
			}
			return view.Response{Data: r.Files[0].Name}
		}})
	assert.Equal(t, []string{`{"Seq":1,"Canceled":true}` + "\n", `{"Seq":2}` + "\nf"}, sent)
}

func TestOnlyChangedRowsAreSent(t *testing.T) {
	t.Parallel()
	require.Equal(t, 5, reflect.TypeFor[view.Row]().NumField(), "identical must compare every field")
	pairs := view.Pairs{{Key: "partitions", Value: "3"}}
	rows := map[rune]view.Row{'a': {}, 'b': {Name: "b"}, 'c': {Settings: pairs}, 'd': {Origins: pairs}, 'e': {Today: pairs}}
	c := connect(t)
	var want, got []view.Document
	for i, step := range []struct {
		rows string
		sent int
	}{{"abc", 3}, {"abc", 0}, {"aac", 1}, {"aaa", 1}, {"aa", 0}, {"aaa", 1}, {"daa", 1}, {"dae", 1}, {"de", 0}, {"ed", 2}} {
		plan := view.Document{Question: step.rows}
		for _, row := range step.rows {
			plan.Topics = append(plan.Topics, rows[row])
		}
		c.Send(view.Request{Plan: &plan})
		c.reply(encodeResponse(view.Response{Seq: i + 1, Canceled: i%2 == 0}))
		assert.Len(t, c.sent[i].Request.Plan.Topics, step.sent, step.rows)
		want = append(want, plan)
	}

	inbox := make(chan Packet, len(c.sent))
	for _, m := range c.sent {
		inbox <- Packet{Text: encode(m)}
	}
	close(inbox)
	Serve(Server{Inbox: inbox, Send: func(string) {}, Handle: func(r view.Request, _ func(int) bool) view.Response {
		got = append(got, *r.Plan)
		return view.Response{}
	}})
	assert.Equal(t, want, got)

	c.crash()
	c.Send(view.Request{Plan: &want[len(want)-1]})
	assert.Equal(t, want[len(want)-1], *c.sent[len(want)].Request.Plan, "a new server has no rows")
}

func TestOnlyChangedFilesAreSent(t *testing.T) {
	t.Parallel()
	listing, text, edited := view.File{Name: "ls", Data: []byte("large")}, view.File{Data: []byte("df")}, view.File{Data: []byte("du")}
	c := connect(t)
	var files []view.File
	for i, step := range []struct {
		files []view.File
		sent  int
	}{{[]view.File{listing, text}, 2}, {[]view.File{edited, listing}, 1}, {[]view.File{listing}, 0}, {nil, 0}, {[]view.File{listing}, 1}} {
		c.Send(view.Request{FilesID: i + 1, Files: step.files})
		c.reply(encodeResponse(view.Response{Seq: i + 1}))
		require.NotNil(t, c.sent[i].Files, i)
		files = restoreFiles(c.sent[i].Files, c.contents[i], files)
		assert.Equal(t, step.files, files, i)
		assert.Len(t, c.contents[i], step.sent, i)
	}
}
