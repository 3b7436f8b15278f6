package worker

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// sentFile is a file, or a reference to one of the previous set. Encoding a large listing again would delay the next key.
type sentFile struct {
	File     *view.File `json:",omitempty"`
	Previous int        // its index there, if File is nil
}

// changedFiles returns files without the content that the server already has. A file's data is never changed in place.
func changedFiles(files, previous []view.File) []sentFile {
	sent := make([]sentFile, len(files))
	for i, f := range files {
		sent[i].Previous = slices.IndexFunc(previous, func(old view.File) bool {
			return old.Name == f.Name && len(old.Data) == len(f.Data) && len(f.Data) > 0 && &old.Data[0] == &f.Data[0]
		})
		if sent[i].Previous < 0 {
			sent[i].File = &f
		}
	}
	return sent
}

// restoreFiles is the inverse of [changedFiles].
func restoreFiles(sent []sentFile, previous []view.File) (files []view.File) {
	for _, f := range sent {
		if f.File == nil {
			f.File = &previous[f.Previous]
		}
		files = append(files, *f.File)
	}
	return files
}
