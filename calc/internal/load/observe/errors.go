package observe

import (
	"errors"

	"github.com/partsize/partsize/calc/inventory"
)

// fileError is the error of one file.
type fileError struct {
	file string
	error
}

func errorIn(file string, err error) error {
	return fileError{wholeFile(file), errors.New(inventory.Place{File: file}.Prefix(err.Error()))}
}

// Unreadable returns the error of each file that an error of [Cluster] blames, by name.
func Unreadable(err error) map[string]string {
	all := map[string]string{}
	for queue := []error{err}; len(queue) > 0; queue = queue[1:] {
		switch e := queue[0].(type) {
		case fileError:
			all[e.file] = e.Error()
		case interface{ Unwrap() []error }:
			queue = append(queue, e.Unwrap()...)
		}
	}
	return all
}

// errorsOf is [inventory.Inventory.Err] with errors that [Unreadable] recognizes.
func errorsOf(inv *inventory.Inventory) (err error) {
	for _, f := range inv.Files {
		if f.Error != "" {
			err = errors.Join(err, errorIn(f.Name, errors.New(f.Error)))
		}
	}
	return err
}
