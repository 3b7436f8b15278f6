package cluster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// described returns a description without the internal topics.
func described(fields string) string {
	return `{"format":"partsize-cluster/1","internal":false,` + fields + `}`
}

// mergeTexts merges settings and file contents.
func mergeTexts(settings string, files ...string) *Merged {
	in := Input{Settings: pairs(settings)}
	for i, text := range files {
		in.Files = append(in.Files, File{fmt.Sprint("file", i), []byte(text)})
	}
	return Merge(in, Options{})
}

const threeBrokers = `"brokers":[{"count":3,"log.dirs":"/d","size":"1TB"}],`

func TestStepsReadSizesAsBrokersDo(t *testing.T) {
	for _, step := range []string{
		`"add_broker":4,"log.dirs":"/a,/c","size":"2x100GB"`, `"add_broker":4,"dir":"/c:100GB"`, `"add_dir":"/c:100GB","broker":1`,
	} {
		r, _ := load(t, "", described(threeBrokers+`"topics":[{"name":"a","produce":"1kB/s"}],"steps":[{"at":"1d",`+step+`}]`))
		added := r.Dirs[len(r.Dirs)-1]
		assert.Equal(t, "/c", added.Path, step)
		assert.EqualValues(t, 100e9, added.Size, step)
	}
}

func TestUnreadSizeInADescriptionLeavesAGap(t *testing.T) {
	m := mergeTexts("", described(`"brokers":[{"count":3,"log.dirs":"/d:100G,/e","size":"2TB"}]`))
	require.Len(t, m.Gaps, 1)
	assert.Equal(t, "the size of /d", m.Gaps[0].Missing)
}
