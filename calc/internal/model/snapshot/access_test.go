package snapshot_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

func TestCordonsIgnoreTheSpellingOfAPath(t *testing.T) {
	assert.True(t, snapshot.Cordons("/data/b, /data/a/", "/data/a"))
	assert.True(t, snapshot.Cordons("/data/a", "/data//a/"))
	assert.False(t, snapshot.Cordons("/data/a/", "/data/ab"))
}
