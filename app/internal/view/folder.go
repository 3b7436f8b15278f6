package view

import "github.com/partsize/partsize/calc/inventory/dirfiles"

// FolderPanel chooses among the request's files, whose names are paths.
var FolderPanel = Panel[Folder]{Name: "folder", Background: true}

// Folder is what the CLI would read of some folders.
type Folder = dirfiles.Selection

// MaxFolderFiles is the most files that a folder may have.
const MaxFolderFiles = dirfiles.MaxFiles

// SkippedFolders are the names of the subdirectories that are never read.
var SkippedFolders = dirfiles.OfTools

// NeededBytes returns how much the page must load of a file in a folder.
func NeededBytes(name string, size int) int { return int(dirfiles.NeededBytes(name, int64(size))) }
