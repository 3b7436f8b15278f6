package worker

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// sentFile names a file. Its content is that of a file of the previous set, or else the next one in its [Packet].
type sentFile struct {
	Name     string
	Previous int // its index in the previous set, or -1
}

// changedFiles returns files, and the contents that the server does not have yet. A file's data is never changed in place.
func changedFiles(files, previous []view.File) (sent []sentFile, contents [][]byte) {
	sent = make([]sentFile, len(files))
	for i, f := range files {
		sent[i] = sentFile{f.Name, slices.IndexFunc(previous, func(old view.File) bool {
			return len(old.Data) == len(f.Data) && len(f.Data) > 0 && &old.Data[0] == &f.Data[0]
		})}
		if sent[i].Previous < 0 {
			contents = append(contents, f.Data)
		}
	}
	return sent, contents
}

// restoreFiles is the inverse of [changedFiles].
func restoreFiles(sent []sentFile, contents [][]byte, previous []view.File) (files []view.File) {
	for _, f := range sent {
		file := view.File{Name: f.Name}
		if f.Previous >= 0 {
			file.Data = previous[f.Previous].Data
		} else {
			file.Data, contents = contents[0], contents[1:]
		}
		files = append(files, file)
	}
	return files
}
