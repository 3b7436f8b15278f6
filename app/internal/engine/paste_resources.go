package engine

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
)

func init() { handle(view.SupersedePanel, (*job).supersede) }

func (j *job) supersede() []view.File {
	return inventory.Supersede(j.Files[:j.Index], j.Files[j.Index:], inventory.Options{Names: provider.Names()}, j.read)
}
