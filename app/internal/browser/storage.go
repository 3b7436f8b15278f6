//text:no
package browser

import (
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// Storage is the name of one of the browser's storages.
type Storage string

// LocalStorage is shared by all tabs. SessionStorage belongs to one tab, and survives a reload.
const (
	LocalStorage   Storage = "localStorage"
	SessionStorage Storage = "sessionStorage"
)

func (s Storage) object() app.Value { return app.Window().Get(string(s)) }

// Keys returns the keys of all sites of this host.
func (s Storage) Keys() (keys []string) {
	for i := range s.object().Length() {
		keys = append(keys, Text(s.object().Call("key", i)))
	}
	return keys
}

// Get returns a stored text, or "".
func (s Storage) Get(key string) string { return Text(s.object().Call("getItem", key)) }

// IsDenied reports whether the browser blocks the storage. web/host.js has then replaced it.
func (s Storage) IsDenied() bool {
	return app.IsClient && !s.object().InstanceOf(app.Window().Get("Storage"))
}

// Set stores a text, and reports whether it will outlast the page.
func (s Storage) Set(key, text string) (ok bool) {
	if s.IsDenied() {
		return false
	}
	defer func() { ok = recover() == nil }() // the call throws if the storage is full
	s.object().Call("setItem", key, text)
	return true
}

// Remove deletes a key.
func (s Storage) Remove(key string) { s.object().Call("removeItem", key) }
