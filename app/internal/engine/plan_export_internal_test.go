package engine

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheExportDialogNamesTheToolOfPlainCommands(t *testing.T) {
	t.Parallel()
	const configs, topics = "# A comment\nkafka-configs.sh --alter \\\n  --add-config a=1\n", "kafka-topics.sh --alter\n"
	assert.Equal(t, "kafka-configs.sh", onlyTool(configs+configs))
	assert.Equal(t, "kafka-topics.sh", onlyTool(topics))
	assert.Empty(t, onlyTool(configs+topics))
}
