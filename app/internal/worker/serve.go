package worker

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/partsize/partsize/app/internal/view"
)

// Handler computes a response. It calls progress often, with a value from 0 to 1000, and stops if
// progress returns false.
type Handler func(r view.Request, progress func(permille int) bool) view.Response

// Server is the engine's end of a connection.
type Server struct {
	Handle Handler
	Inbox  <-chan Packet
	Send   func(text string)

	// Yield lets the browser deliver messages. It is called after each Slice of work.
	Yield func()
	Slice time.Duration
	// ReportAfter is the minimum time before each progress update.
	ReportAfter time.Duration
}

// Serve answers requests until the inbox is closed.
func Serve(s Server) {
	var files []view.File
	var rows []view.Row
	var baseline *view.Document
	for packet := range s.Inbox {
		var m message
		if err := json.Unmarshal([]byte(packet.Text), &m); err != nil {
			panic(err) // the client is the same program
		}
		if m.Request == nil {
			continue // the canceled request has already finished
		}
		if m.Files != nil {
			files = restoreFiles(m.Files, packet.Files, files)
		}
		if m.Request.FilesID != 0 {
			m.Request.Files = files
		}
		if plan := m.Request.Plan; plan != nil {
			rows = m.Kept.restore(plan.Topics, rows)
			if !m.KeepsBaseline {
				baseline = plan.Baseline
			}
			plan.Topics, plan.Baseline = slices.Clone(rows), baseline
		}
		response := s.Handle(*m.Request, s.progress(m.Seq))
		response.Seq = m.Seq
		s.Send(encodeResponse(response))
	}
}

func (s *Server) progress(seq int) func(permille int) bool {
	yielded, reported := time.Now(), time.Now()
	return func(permille int) bool {
		if time.Since(yielded) < s.Slice {
			return true
		}
		if time.Since(reported) >= s.ReportAfter {
			s.Send(encodeResponse(view.Response{Seq: seq, Progress: max(permille, 1)}))
			reported = time.Now()
		}
		s.Yield()
		yielded = time.Now()
		// While a request runs, the client sends nothing but its cancellation.
		return len(s.Inbox) == 0
	}
}
