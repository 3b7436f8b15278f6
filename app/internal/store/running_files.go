package store

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// This file joins new files with the earlier ones of a cluster.

// joined returns some files after earlier ones, which the readers replace where they show the same. A file replaces an earlier one
// of the same name, and a snapshot replaces all. Pasted text follows the earlier text.
// Two outputs of collect.sh both stay, because kafka.txt may now be from another broker.
func joined(earlier, files []view.File) (all []view.File, replaced []string) {
	kept, replaced := withoutOldVersions(earlier, files)
	return withAll(kept, files), replaced
}

// withoutOldVersions returns the earlier files that stay beside some others, and the names of the rest.
func withoutOldVersions(earlier, files []view.File) (kept []view.File, replaced []string) {
	isWhole, isSaved := slices.ContainsFunc(files, view.IsWholeCluster), slices.ContainsFunc(earlier, view.IsExtract)
	for _, old := range earlier {
		if isWhole || slices.ContainsFunc(files, func(f view.File) bool { return isNewVersion(f, old, isSaved) }) {
			replaced = append(replaced, view.FileName(old))
		} else {
			kept = append(kept, old)
		}
	}
	return kept, replaced
}

// withAll appends files and pastes.
func withAll(all, files []view.File) []view.File {
	for _, f := range files {
		if f.Name == "" {
			all = withPaste(all, f)
		} else {
			all = withFile(all, f)
		}
	}
	return all
}

// isNewVersion reports whether a file replaces an old one. A saved plan has its files in parts, which do not show what has printed them.
func isNewVersion(f, old view.File, isSaved bool) bool {
	mayBeOtherBroker := view.IsCollected(f) && (isSaved || view.IsCollected(old)) && !bytes.Equal(f.Data, old.Data)
	return f.Name != "" && (f.Name == old.Name || isSaved && f.Name == view.OriginalName(old)) && !mayBeOtherBroker
}

// withFile appends a file under a name that no other one has.
func withFile(files []view.File, f view.File) []view.File {
	for n, name := 2, f.Name; indexOf(files, f.Name) >= 0; n++ {
		f.Name = fmt.Sprintf("%s (%d)", name, n)
	}
	return append(slices.Clip(files), f)
}
