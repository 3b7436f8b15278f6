package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// Shown returns the data of a panel that the current render has already used. It sends no request.
func (s *Store) Shown[T any](panel view.Panel[T]) Result[T] { return s.ShownItem(panel, "") }

// ShownItem is [Store.Shown] for a request with an item.
func (s *Store) ShownItem[T any](panel view.Panel[T], item string) Result[T] {
	e := s.entries[(&view.Request{Panel: panel.Name, Item: item}).Key()]
	if e == nil || !e.used {
		return Result[T]{}
	}
	data, _ := e.data.(*T)
	return Result[T]{Data: data, Stale: e.pending || e.err != ""}
}

// latest returns the last data of a panel, whatever request it belongs to, or nil.
func latest[T any](s *Store, panel view.Panel[T]) (data *T) {
	if e := s.entries[(&view.Request{Panel: panel.Name}).Key()]; e != nil {
		data, _ = e.data.(*T)
	}
	return data
}

// answerFor returns the data of a panel if that is about a set of files, and nil otherwise.
func answerFor[T any](s *Store, panel view.Panel[T], filesID int) *T {
	if e := s.entries[(&view.Request{Panel: panel.Name}).Key()]; e == nil || e.pending || e.err != "" || e.request.FilesID != filesID {
		return nil
	}
	return latest(s, panel)
}

// shownResult returns the answer about one topic that the current render has used, or an empty one.
func (s *Store) shownResult() *view.Result {
	if a := s.Shown(view.AnswerPanel).Data; a != nil {
		return &a.Result
	}
	return &cmp.Or(s.Shown(view.TieredPanel).Data, &view.Tiered{}).Result
}

// IsValid reports whether the results are for the settings as typed.
func (s *Store) IsValid() bool {
	return s.tab != partitionTab || !s.Outdated && slices.Equal(s.Valid, withPeakRate(s.State).Entered())
}
