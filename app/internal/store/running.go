package store

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/partsize/partsize/app/internal/view"
)

// Running is the input about a running cluster. No part of it enters a link or the browser's storage.
type Running struct {
	Files     []view.File
	FilesID   int
	Example   bool
	Forgotten bool       // the address is that of files which were open before the page was loaded
	Added     bool       // the last change of the files has added some to earlier ones
	Replaced  []string   // the names of the files that it has replaced
	Settings  view.Pairs // what-ifs as typed, such as disk or TOPIC:topic.produce

	Dir  string // see [view.RunningDir]
	Free string // see [view.RunningFree]

	planID  string   // of the plan that is about this cluster
	refused []string // why that plan cannot use the files
}

// ShowsRunning reports whether the view is that of a running cluster.
func (s *Store) ShowsRunning() bool { return s.tab == runningTab }

// OpenRunning replaces the running cluster, in one undo step. Without files, it closes it.
func (s *Store) OpenRunning(files []view.File, example bool) {
	s.changeRunning("", Running{Files: files, FilesID: s.NewFilesID(), Example: example})
}

// AddToRunning adds files to the running cluster, and so to its plan. They replace the example.
func (s *Store) AddToRunning(files []view.File) {
	if s.Running.Example {
		s.OpenRunning(files, false)
		return
	}
	all, replaced := joined(s.Running.Files, files)
	s.changeRunning("", s.Running.withFiles(all, s.NewFilesID(), replaced))
}

// SetBroker says which broker a file of the running cluster is from, by its name.
func (s *Store) SetBroker(file string, broker int32) {
	files := slices.Clone(s.Running.Files)
	for i, f := range files {
		if f.Name == file {
			files[i].Name = fmt.Sprintf("%s (broker %d)", file, broker) //text:no
		}
	}
	s.changeRunning("", s.Running.withFiles(files, s.NewFilesID(), nil))
}

// RemoveFromRunning removes the file with an index.
func (s *Store) RemoveFromRunning(i int) {
	switch files := s.Running.Files; {
	case len(files) == 1:
		s.OpenRunning(nil, false)
	case 0 <= i && i < len(files):
		s.changeRunning("", s.Running.withFiles(slices.Delete(slices.Clone(files), i, i+1), s.NewFilesID(), nil))
	}
}

func (r Running) withFiles(files []view.File, id int, replaced []string) Running {
	r.Added = len(files)+len(replaced) > len(r.Files) && len(replaced) < len(r.Files)
	r.Files, r.FilesID, r.Replaced, r.Forgotten, r.refused = files, id, replaced, false, nil
	return r
}

// SetWhatIfs sets what-ifs of the running cluster. An empty value unsets its key. Consecutive changes with the same gesture
// are one undo step, unless that is "".
func (s *Store) SetWhatIfs(gesture string, pairs ...view.Pair) {
	r := s.Running
	for _, p := range pairs {
		r.Settings = r.Settings.With(p.Key, p.Value)
	}
	s.changeRunning(gesture, r)
}

func (s *Store) changeRunning(gesture string, r Running) {
	s.remember(gesture)
	s.Edited = s.Edited || r.Example != s.Running.Example // see [Store.Address]
	s.Running, s.stopped = r, false
	s.Revision++
}

// RunningRequest returns a request about the running cluster.
func (s *Store) RunningRequest(options ...view.Pair) view.Request {
	r := &s.Running
	if !r.Example {
		options = append(options, view.Pair{Key: view.RunningNow, Value: strconv.FormatInt(time.Now().Truncate(time.Hour).UnixMilli(), 10)})
	}
	complete := slices.DeleteFunc(slices.Clone(r.Settings), func(p view.Pair) bool { return WithUnit(p.Key, p.Value) != "" })
	return view.Request{Settings: complete, Options: options, Files: r.Files, FilesID: r.FilesID}
}

// FreeRequest is [Store.RunningRequest] with the space to free.
func (s *Store) FreeRequest(options ...view.Pair) view.Request {
	return s.RunningRequest(append(options, view.Pair{Key: view.RunningDir, Value: s.Running.Dir}, view.Pair{Key: view.RunningFree, Value: s.Running.Free})...)
}
