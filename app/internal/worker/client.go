// Package worker carries requests from the page to the engine and responses back, as text. The content of files goes beside it.
//
// A [Client] runs on the page and [Serve] runs next to the engine. Neither knows the browser: a
// [Dialer] connects them, through a Web Worker or within one program.
package worker

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
)

// message is sent from a Client to Serve. Without a request, it cancels the request numbered Seq.
type message struct {
	Seq     int
	Request *view.Request `json:",omitempty"`
	Files   []sentFile    // nil unless FilesID has changed
	Kept    keptRows
	// KeepsBaseline stands for the baseline of the previous plan.
	KeepsBaseline bool `json:",omitempty"`
}

// Packet is an encoded message, with the content of its new files. Encoding 12 MB of them as text would block the page.
type Packet struct {
	Text  string
	Files [][]byte
}

// Dialer starts a server and returns the function that sends to it. It calls receive with each
// reply, and crashed once if the server ends. It never calls them from within send.
type Dialer func(receive func(text string), crashed func()) (send func(Packet))

// Client sends one request at a time. Its methods and the dialer's callbacks must not run concurrently.
type Client struct {
	Dial    Dialer
	Receive func(view.Request, view.Response)

	send     func(Packet) // nil until the server is needed, and after a crash
	seq      int
	running  *view.Request
	canceled bool // the running request is no longer wanted
	waiting  []view.Request
	filesID  int
	files    []view.File    // that the server has
	rows     []view.Row     // of the last plan that it received
	baseline *view.Document // of that plan
}

// Start starts the server if it is not running.
func (c *Client) Start() {
	if c.send == nil {
		c.filesID, c.files, c.rows, c.baseline = 0, nil, nil, nil
		c.send = c.Dial(c.receive, c.crashed)
	}
}

// Busy reports whether the server is working on a request.
func (c *Client) Busy() bool { return c.running != nil }

// Send queues a request. It supersedes any earlier request with the same key.
func (c *Client) Send(r view.Request) {
	c.Cancel(r.Key())
	c.waiting = append(c.waiting, r)
	c.next()
}

// Cancel abandons the request with the given key. If the server has just finished that request,
// its response is still delivered, so that the page follows a drag.
func (c *Client) Cancel(key string) {
	c.waiting = slices.DeleteFunc(c.waiting, func(r view.Request) bool { return r.Key() == key })
	if c.running != nil && c.running.Key() == key && !c.canceled {
		c.canceled = true
		c.send(Packet{Text: encode(message{Seq: c.seq})})
	}
}

func (c *Client) next() {
	if c.running != nil || len(c.waiting) == 0 {
		return
	}
	c.Start()
	r := c.waiting[0]
	c.waiting, c.running, c.canceled = c.waiting[1:], &r, false
	c.seq++
	m := message{Seq: c.seq, Request: new(r)}
	if r.Plan != nil {
		m.Request.Plan, m.Kept = changedRows(*r.Plan, c.rows)
		if m.KeepsBaseline = r.Plan.Baseline != nil && r.Plan.Baseline == c.baseline; m.KeepsBaseline {
			m.Request.Plan.Baseline = nil
		}
		c.rows, c.baseline = r.Plan.Topics, r.Plan.Baseline
	}
	var contents [][]byte
	if r.FilesID != 0 && r.FilesID != c.filesID {
		m.Files, contents = changedFiles(r.Files, c.files)
		c.files, c.filesID = r.Files, r.FilesID
	}
	c.send(Packet{encode(m), contents})
}

func (c *Client) receive(text string) {
	head, data, _ := strings.Cut(text, "\n")
	response := view.Response{Data: data}
	if err := json.Unmarshal([]byte(head), &response); err != nil {
		response = view.Response{Seq: c.seq, Error: err.Error()}
	}
	if c.running == nil || response.Seq != c.seq {
		return
	}
	request := *c.running
	if response.Progress == 0 {
		c.running = nil
		c.next()
	} else if c.canceled {
		return
	}
	c.Receive(request, response)
}

// crashed fails all open requests. Sending them again could crash the next server too.
func (c *Client) crashed() {
	failed := c.waiting
	if c.running != nil {
		failed = append([]view.Request{*c.running}, failed...)
	}
	c.send, c.running, c.waiting = nil, nil, nil
	for _, r := range failed {
		c.Receive(r, view.Response{Error: "the worker crashed, possibly because it ran out of memory"})
	}
}

func encode(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // messages are plain data
	}
	return string(text)
}

// encodeResponse returns one line of JSON, followed by the data, which only the store decodes.
func encodeResponse(r view.Response) string { return encode(r) + "\n" + r.Data }
