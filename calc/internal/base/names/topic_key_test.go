package names

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAKeyIsSplitAsItWasJoined(t *testing.T) {
	for key, topic := range map[string]string{"disk": "", "orders.v2:disk": "orders.v2", "2:/data/a:disk": "2:/data/a"} {
		assert.Equal(t, topic, TopicOf(key))
		assert.Equal(t, "disk", WithoutTopic(key))
		assert.Equal(t, topic != "", HasTopic(key), key)
		assert.Equal(t, key, WithTopic(topic, "disk"))
		assert.Equal(t, key, TopicPrefix(key)+"disk")
	}
	assert.True(t, HasTopic(":retention.ms"), "an empty $TOPIC must not change all topics")
}
