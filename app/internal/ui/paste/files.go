package paste

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

// This file loads the files that were dropped or chosen. Those of a folder have their paths as their names.

// ReadDropped reads the files and folders of a DataTransfer.
func (d *Dialog) ReadDropped(transfer app.Value) {
	wait := browser.DroppedFiles(transfer, view.SkippedFolders, view.MaxFolderFiles+1)
	d.loading = true
	go func() {
		list, ok := wait()
		d.Page.Dispatch(func() {
			if d.loading = false; !ok {
				d.fail("The folder cannot be read. Choose it with the button instead.")
			} else if list.Length() == 0 {
				d.fail("The folder has no files.")
			} else {
				d.ReadFiles(list)
			}
		})
	}()
}

// ReadFiles reads the files of a FileList.
func (d *Dialog) ReadFiles(list app.Value) {
	var names []string
	var parts []app.Value
	size := 0
	for i := range list.Length() {
		object := list.Index(i)
		name, needed := cmp.Or(browser.Text(object.Get("webkitRelativePath")), object.Get("name").String()), object.Get("size").Int()
		if isOfTool(name) {
			continue
		} else if view.IsInFolder(view.File{Name: name}) {
			needed = view.NeededBytes(name, needed)
		}
		names, parts, size = append(names, name), append(parts, object.Call("slice", 0, needed)), size+needed
	}
	if d.text = ""; len(names) > view.MaxFolderFiles {
		d.fail(fmt.Sprintf("Nothing was added, because there are more than %s files. Choose the folder of one cluster.", view.Number(view.MaxFolderFiles)))
		return
	} else if len(names) == 0 || d.tooLarge(size) {
		return
	}
	d.loading = true
	go func() {
		var files []view.File
		for i, name := range names {
			data, ok := browser.ReadFile(parts[i])
			if !ok {
				d.Page.Dispatch(func() { d.fail(fmt.Sprintf("%s cannot be read. If it is a folder, drop it on the page.", name)) })
				return
			}
			files = append(files, view.File{Name: name, Data: data})
		}
		d.Page.Dispatch(func() { d.Read(files) })
	}()
}

// isOfTool reports whether a path leads through a subdirectory that is never read.
func isOfTool(name string) bool {
	return slices.ContainsFunc(strings.Split(path.Dir(name), "/")[1:], func(dir string) bool { return slices.Contains(view.SkippedFolders, dir) })
}

// readFolder reads those files of some folders that the CLI would read.
func (d *Dialog) readFolder(files []view.File) {
	p := d.Page
	d.loading = true
	p.Store.Ask(view.FolderPanel, view.Request{Files: files, FilesID: p.Store.NewFilesID()}, func(found *view.Folder) {
		if d.loading = false; found.Problem != "" {
			d.fail(view.Sentence(found.Problem))
			return
		}
		var selected []view.File
		for _, name := range found.Names { // their order decides which value overrides another
			selected = append(selected, files[slices.IndexFunc(files, func(f view.File) bool { return f.Name == name })])
		}
		for _, n := range found.Unread {
			selected = append(selected, n.Source())
		}
		d.route(selected)
	})
}

// isWorkbook reports whether a file is that of a spreadsheet program.
//
//text:no
func isWorkbook(f view.File) bool {
	isBinary := bytes.HasPrefix(f.Data, []byte("PK\x03\x04")) || bytes.HasPrefix(f.Data, []byte("\xd0\xcf\x11\xe0"))
	return isBinary && slices.Contains([]string{".xlsx", ".xlsm", ".xlsb", ".xls", ".ods", ".numbers"}, strings.ToLower(path.Ext(f.Name)))
}
