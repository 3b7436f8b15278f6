// Package private lets a released struct carry data for the other packages of this module without gaining an exported
// name, which could never be removed.
//
// The struct embeds a [Field] under an unexported alias. Only code that can import this package can reach the value.
package private

// Field holds a value inside a struct of another package.
type Field[T any] struct{ value T }

func (f *Field[T]) field() *T { return &f.value }

// Of returns the address of the value in a struct that embeds a [Field].
func Of[T any](holder interface{ field() *T }) *T { return holder.field() }
