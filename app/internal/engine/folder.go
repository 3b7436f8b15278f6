package engine

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
)

func init() { handle(view.FolderPanel, (*job).folder) }

func (j *job) folder() view.Folder {
	selected, err := j.SelectFiles(j.Files)
	if err != nil {
		return view.Folder{Problem: view.Sentence(fmt.Sprintf(readerNotLoaded, err))}
	}
	return selected
}
