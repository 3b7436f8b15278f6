package cluster

import (
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// unchanging are the slices and maps that the copies of a merge share. Each is either empty or complete when a merge is copied, so nothing
// writes into a shared one. An entry also covers everything in its elements.
const unchanging = `
	Use.BrokerKeys Use.Overrides logs
	origins unknown rise.topics rise.standIns rise.limits emptiedDirs receivers order settings.keys brokerPlaces[].Place.keys Changes[].Place.keys
	realCluster.brokers realCluster.racks realCluster.topics realCluster.recounted realCluster.unreached realCluster.sizes realCluster.obstacles realCluster.lagging
	reassignment.Reassignment.Kept reassignment.removed reassignment.positions reassignment.factors reassignment.today
	Topics[].Skew.Weights Topics[].Skew.Keys Topics[].Place.keys Topics[].origins Topics[].unknown
	Topics[].stored Topics[].classes Topics[].loads Topics[].beforeDeletion Topics[].cut.short Topics[].cut.old`

// listsOf calls visit for each slice and map in a value, and then descends into its first element. It follows only the pointer to the description.
func listsOf(path string, v reflect.Value, visit func(path string, list reflect.Value)) {
	switch v.Kind() {
	case reflect.Pointer:
		if v.Type() == reflect.TypeFor[*Description]() {
			listsOf("", v.Elem(), visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			writable := reflect.NewAt(v.Field(i).Type(), v.Field(i).Addr().UnsafePointer()).Elem()
			listsOf(strings.TrimPrefix(path+"."+v.Type().Field(i).Name, "."), writable, visit)
		}
	case reflect.Map:
		visit(path, v)
	case reflect.Slice:
		visit(path, v)
		listsOf(path+"[]", v.Index(0), visit)
	}
}

func TestACopyOfAMergeHasItsOwnSlicesAndMaps(t *testing.T) {
	t.Parallel()
	m, addresses := &Merged{Description: &Description{}}, map[string]uintptr{}
	listsOf("", reflect.ValueOf(m).Elem(), func(path string, list reflect.Value) {
		if list.Kind() == reflect.Map {
			list.Set(reflect.MakeMap(list.Type()))
		} else {
			list.Set(reflect.MakeSlice(list.Type(), 1, 1))
		}
		addresses[path] = list.Pointer()
	})
	var shared []string
	listsOf("", reflect.ValueOf(m.clone()).Elem(), func(path string, list reflect.Value) {
		isBelowShared := len(shared) > 0 && strings.HasPrefix(path, shared[len(shared)-1]+"[]")
		if list.Pointer() == addresses[path] && !isBelowShared {
			shared = append(shared, path)
		}
	})
	assert.ElementsMatch(t, strings.Fields(unchanging), shared, "copy a new field in clone or detach, or list it as unchanging")
}
