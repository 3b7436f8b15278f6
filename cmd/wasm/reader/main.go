//go:build js && wasm

// Command reader reads the file formats that need the YAML or HCL parser. It is a separate program
// because those parsers are large. web/reader.js fetches it when such a file is first pasted.
package main

import (
	"encoding/json"
	"syscall/js"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

func main() {
	js.Global().Set("partsizeRead", js.FuncOf(func(_ js.Value, args []js.Value) any {
		reply, err := read(args[0].String())
		if err != nil {
			return js.Global().Get("Error").New(err.Error())
		}
		return string(reply)
	}))
	select {}
}

// read takes the sources and options as JSON, and returns the inventory as JSON, or else the selection among the files of folders.
func read(text string) ([]byte, error) {
	var request struct {
		Sources []inventory.Source `json:"sources"`
		Options inventory.Options  `json:"options"`
		Select  bool               `json:"select"`
	}
	if err := json.Unmarshal([]byte(text), &request); err != nil {
		return nil, err
	}
	if request.Select {
		return json.Marshal(formats.SelectFiles(request.Sources))
	}
	return json.Marshal(formats.ReadFiles(request.Sources, request.Options))
}
