// Package servicetest makes the requests of managed services for tests.
package servicetest

import (
	"errors"
	"strings"

	"github.com/partsize/partsize/calc/provider"
)

// Request returns a measured instance with one topic, from settings such as "retention.bytes=50GiB partitions=36 storage=2TB".
func Request(s *provider.Service, settings string) (provider.Request, error) {
	r := provider.Request{Service: s}
	var all []error
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		if err := r.Set(key, value); err != nil {
			all = append(all, err)
		}
	}
	for _, p := range r.Problems() {
		all = append(all, p)
	}
	all = append(all, r.Measure())
	return r, errors.Join(all...)
}
