package answer_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

// withSteps answers for some topics and steps on one broker with 1 TB.
func withSteps(t *testing.T, topics, steps, settings string) *answer.Answer {
	const file = `{"format": "partsize-cluster/1", "brokers": [{"log.dirs": "/a", "size": "1TB"}], "topics": [%s], "steps": [%s]}`
	return ask(t, load(settings, fmt.Sprintf(file, topics, steps)), answer.Cluster{AnswerOnly: true})
}

func TestAStepChangesOnlyTheTopicThatItNames(t *testing.T) {
	t.Parallel()
	const topics = `{"name": "o", "count": 4, "produce": "1MB/s", "settings": {"retention.ms": "7d"}}, {"name": "o-log", "produce": "0/s"}`
	const week = 7 * 86_400e6
	for topic, want := range map[string]float64{"o-log": 4 * week, "o-1": 3 * week, "o": 4 * week / 7} {
		step := fmt.Sprintf(`{"at": "1h", "topic": %q, "settings": {"retention.ms": "1d"}}`, topic)
		if topic == "o-1" {
			want += week / 7
		}
		assert.InEpsilon(t, want, float64(withSteps(t, topics, step, "").Fullest.Peak), 0.03, topic)
	}
	const file = `{"format": "partsize-cluster/1", "brokers": [{"log.dirs": "/a", "size": "1TB"}], "topics": [` + topics + `],
		"steps": [{"at": "1h", "topic": "o-1", "settings": {"retention.ms": "1d"}}]}`
	assert.NotEqual(t, answer.StatusOK, ask(t, load("", file), answer.Service{ID: "apache-kafka"}).Brief().Status)
}

func TestATopicThatAStepCreatesHasItsSettings(t *testing.T) {
	t.Parallel()
	const small, day = `{"name": "a", "produce": "0/s"}`, 86_400e6
	const create = `{"at": "2d", "create": {"name": "b", "produce": "1MB/s", "settings": {"retention.ms": "7d"}}}`
	for _, c := range []struct {
		steps, settings string
		days            float64
	}{
		{create, "retention=20d", 20}, {create, "b:retention=3d retention=20d", 3},
		{`{"at": "1d", "settings": {"retention.ms": "1h"}}, ` + create, "", 7}, {create + `, {"at": "2d", "settings": {"retention.ms": "3d"}}`, "", 3},
	} {
		assert.InEpsilon(t, c.days*day, float64(withSteps(t, small, c.steps, c.settings).Fullest.Peak), 0.03, "%v", c)
	}
}

func TestAddedPartitionsCountAtTheirSizeLimit(t *testing.T) {
	t.Parallel()
	a := withSteps(t, `{"name": "a", "partitions": 2, "settings": {"retention.bytes": "200GB"}}`, `{"at": "1d", "topic": "a", "add_partitions": 10}`, "")
	assert.InEpsilon(t, 12*200e9, float64(a.Fullest.Peak), 0.02)
	assert.NotEqual(t, answer.StatusOK, a.Brief().Status)
}

func TestAnAddedLogDirectoryCanFillUp(t *testing.T) {
	t.Parallel()
	for _, steps := range []string{
		`{"at": "1d", "add_broker": 2, "dir": "/a"}, {"at": "1d", "reassign": "a-0", "to": [2]}`,
		`{"at": "1d", "add_dir": "/b", "broker": 1}, {"at": "1d", "move": "a-0", "broker": 1, "dir": "/b"}`,
	} {
		assert.Equal(t, answer.StatusFails, withSteps(t, `{"name": "a", "produce": "3MB/s"}`, steps, "").Brief().Status, steps)
		assert.Equal(t, answer.StatusOK, withSteps(t, `{"name": "a", "produce": "1MB/s"}`, steps, "").Brief().Status, steps)
	}
}

func TestATrafficStepBesideBurstsGivesNoAllClear(t *testing.T) {
	t.Parallel()
	const topic = `{"name": "a", "produce": "1kB/s", "settings": {"burst.rate": "20MB/s", "burst.every": "1d", "burst.for": "1h"}}`
	assert.Equal(t, answer.StatusUnknown, withSteps(t, topic, `{"at": "1d", "traffic": 3}`, "").Brief().Status)
	assert.Equal(t, answer.StatusOK, withSteps(t, topic, `{"at": "1d", "traffic": "1/2"}`, "").Brief().Status)
}

func TestADescriptionHasTheSizesInLogDirs(t *testing.T) {
	t.Parallel()
	for _, dirs := range []string{`"/a:500GB,/b:2TB"`, `["/a:500GB", "/b"], "size": "2TB"`} {
		file := `{"format": "partsize-cluster/1", "brokers": [{"log.dirs": ` + dirs + `}], "topics": [{"name": "a", "partitions": 2, "produce": "3MB/s"}]}`
		a := ask(t, load("", file), answer.Cluster{AnswerOnly: true})
		assert.EqualValues(t, int64(500e9), a.Fullest.Size, dirs)
		assert.Equal(t, answer.StatusFails, a.Brief().Status, dirs)
	}
}
