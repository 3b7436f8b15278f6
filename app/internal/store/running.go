package store

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
)

// RunningTab is the tab that reads the files of a running cluster. No part of its input enters a link or the browser's storage.
type RunningTab struct {
	store *common
	runningInput
}

// runningInput is what undo restores of that tab.
type runningInput struct {
	Files     []view.File // the one without a name is the text of the field
	FilesID   int
	ID        int // stays while the files are changed
	Example   bool
	Forgotten bool       // the address is that of files which were open before the page was loaded
	Added     bool       // the last change of the files was a paste or a drop
	Replaced  []string   // the names of the files that it has replaced
	Settings  view.Pairs // what-ifs as typed, such as disk or TOPIC:topic.produce

	Dir  string // see [view.RunningDir]
	Free string // see [view.RunningFree]

	planID  string   // of the plan that is about this cluster
	refused []string // why that plan cannot use the files
}

// Open replaces the running cluster, in one undo step. Without files, it closes it.
func (t *RunningTab) Open(files []view.File) {
	files, _ = joined(nil, files)
	r := t.newCluster(files)
	r.Added = len(files) > 0
	t.change("", r)
}

func (t *RunningTab) newCluster(files []view.File) runningInput {
	id := t.store.NewFilesID()
	return runningInput{Files: files, FilesID: id, ID: id}
}

// Add adds files to the running cluster, and so to its plan. They replace the example, and any file that was refused.
func (t *RunningTab) Add(files []view.File) {
	t.addTo(slices.DeleteFunc(slices.Clone(t.Files), t.isRefused), files)
}

// isRefused reports whether the answer for the current files has understood nothing in one of them, such as an archive.
func (t *RunningTab) isRefused(f view.File) bool {
	for _, panel := range []view.Panel[view.Running]{view.SizesPanel, view.RunningPanel} {
		if answer := t.store.answerAbout(panel, nil, t.FilesID); answer != nil && f.Name != "" {
			own := slices.DeleteFunc(slices.Clone(answer.Outputs), func(o view.Output) bool { return o.File != f.Name })
			return len(own) == 1 && own[0].State == view.OutputSkipped && own[0].FirstLine == 0
		}
	}
	return false
}

func (t *RunningTab) addTo(earlier, files []view.File) {
	if t.Example || len(earlier) == 0 {
		t.Open(files)
		return
	}
	t.join(earlier, files)
}

func (t *RunningTab) join(earlier, files []view.File) {
	all, replaced := joined(earlier, files)
	t.change("", t.withAdded(all, t.store.nextFilesID(t.FilesID), replaced))
}

// SetBroker says which broker the outputs with a [view.Output.Key] are from. "" takes that back.
func (t *RunningTab) SetBroker(key, broker string) {
	t.changeFiles("", t.Files)
	t.store.brokers[t.FilesID] = t.store.brokers[t.FilesID].With(key, broker)
}

// KeepBrokersOf forgets the chosen brokers of any other outputs. A new paste could otherwise inherit that of a deleted one.
func (t *RunningTab) KeepBrokersOf(outputs []view.Output) {
	id := t.FilesID
	t.store.brokers[id] = slices.DeleteFunc(slices.Clone(t.store.brokers[id]), func(p view.Pair) bool {
		return !slices.ContainsFunc(outputs, func(o view.Output) bool { return o.Key == p.Key })
	})
}

// ChosenBroker returns what [RunningTab.SetBroker] has set for a key, or "".
func (t *RunningTab) ChosenBroker(key string) string { return t.store.brokers[t.FilesID].Get(key) }

// Remove removes the file with a name.
func (t *RunningTab) Remove(name string) {
	t.changeFiles("", withData(t.Files, name, nil))
}

// changeFiles edits the files of the running cluster. Nothing of it remains without a file, and nothing of the example.
func (t *RunningTab) changeFiles(gesture string, files []view.File) {
	r := t.withFiles(files, t.store.nextFilesID(t.FilesID))
	if len(files) == 0 || r.Example {
		r = t.newCluster(files)
	}
	t.change(gesture, r)
}

func (r runningInput) withFiles(files []view.File, id int) runningInput {
	r.Files, r.FilesID, r.Added, r.Replaced, r.Forgotten, r.refused = files, id, false, nil, false, nil
	return r
}

func (r runningInput) withAdded(all []view.File, id int, replaced []string) runningInput {
	if r = r.withFiles(all, id); len(all) == 1 && replaced != nil { // such as a snapshot of another cluster
		r.ID = id
	}
	r.Added, r.Replaced = true, replaced
	return r
}

// SetWhatIfs sets what-ifs of the running cluster. An empty value unsets its key. Consecutive changes with the same gesture
// are one undo step, unless that is "".
func (t *RunningTab) SetWhatIfs(gesture string, pairs ...view.Pair) {
	r := t.runningInput
	r.Settings = view.WithChanges(r.Settings, pairs)
	t.change(gesture, r)
}

func (t *RunningTab) change(gesture string, r runningInput) {
	t.store.remember(gesture)
	address := t.Address()
	t.runningInput, t.store.LinkProblems = r, nil
	t.store.Edited = t.store.Edited || address != t.Address()
	t.store.changed()
}

// Request returns a request about the running cluster.
func (t *RunningTab) Request(options ...view.Pair) view.Request {
	if !t.Example {
		options = append(options, presentTime())
	}
	return view.Request{Settings: t.Settings, Options: options, Files: t.Files, FilesID: t.FilesID}
}

// FreeRequest is [RunningTab.Request] with the space to free.
func (t *RunningTab) FreeRequest(options ...view.Pair) view.Request {
	return t.Request(append(options, view.Pair{Key: view.RunningDir, Value: t.Dir}, view.Pair{Key: view.RunningFree, Value: t.Free})...)
}

// ExampleCluster is the fragment of the example of a running cluster.
const ExampleCluster = "v=1&view=" + view.RunningView //text:no

// The fragments of a running cluster without files, and with the user's own.
const noCluster, ownCluster = ExampleCluster + "&" + ownFiles + "=none", ExampleCluster + "&" + ownFiles + "=own" //text:no

// Address returns the fragment that leads back to the running cluster.
func (t *RunningTab) Address() string {
	switch {
	case t.Example:
		return ExampleCluster
	case len(t.Files) == 0:
		return noCluster
	}
	return ownCluster
}

// ScannedAddress returns the fragment that opens a topic of the running cluster. rank counts from the largest topic.
func (t *RunningTab) ScannedAddress(rank int) string {
	return t.Address() + "&" + openedRank + "=" + strconv.Itoa(rank)
}

// followAddress opens or closes the example, as an address asks. The user's own files stay open.
func (t *RunningTab) followAddress(address string) {
	switch now := t.Address(); {
	case address == ExampleCluster && now == noCluster:
		t.runningInput = t.newCluster([]view.File{view.ExampleSnapshot()})
		t.Example = true
	case address == noCluster && now == ExampleCluster:
		t.runningInput = t.newCluster(nil)
	case address == ownCluster && t.FilesID == 0: // the page was loaded anew
		t.runningInput = t.newCluster(nil)
		t.Forgotten = true
	}
}
