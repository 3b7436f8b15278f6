package shell

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

const topicModule = `variable "name" {}
variable "days" {}
resource "kafka_topic" "this" {
  name = var.name
  partitions = 6
  replication_factor = 3
  config = { "retention.ms" = var.days * 86400000 }
}
`

const callOfModule = "module \"audit\" {\n  source = \"./modules/topic\"\n  name = \"audit\"\n  days = 30\n}\n"

// filesOf returns files from their names and contents in turn.
func filesOf(pairs ...string) (files []view.File) {
	for i := 0; i < len(pairs); i += 2 {
		files = append(files, view.File{Name: pairs[i], Data: []byte(pairs[i+1])})
	}
	return files
}

func TestAFolderIsReadWithItsModules(t *testing.T) {
	t.Parallel()
	const secret = "hunter2"
	module := filesOf("infra/main.tf", callOfModule, "infra/modules/topic/main.tf", topicModule)
	others := filesOf("infra/README.md", "Set retention.ms=1.", "infra/provider.tf", `provider "kafka" { sasl_password = "`+secret+`" }`,
		"infra/ci.yaml", "token: "+secret+"\nsteps:\n  - run: make\n", "infra/.terraform/modules/a/main.tf", topicModule)
	p := newPaster(t, startPage)
	p.open(append(others, module...)...)
	require.False(t, p.paste.IsOpen(), p.dialog())
	want := verdictOfCLI(t, module, p.complete())
	require.Equal(t, answer.StatusOK, want.Status)
	assert.Equal(t, want, p.verdict())
	p.reload()
	assert.Equal(t, want, p.verdict())
	assert.NotContains(t, fmt.Sprint(p.local, p.session), secret)

	for name, content := range map[string]string{
		"infra/topics.ts":        "// " + secret + "\nnew kafka.Topic('b', {config: {'retention.ms': '1000'}})\n",
		"infra/.nais/topic.yaml": "kind: Topic\n",
		"infra/topics.csv":       "Topic,Partitions,Throughput (MB/s)\nb,3,100\n",
		"infra/release.tf":       `resource "helm_release" "a" { chart = "kafka" }`,
	} {
		p := newPaster(t, startPage)
		p.open(append(filesOf(name, content), module...)...)
		require.False(t, p.paste.IsOpen(), p.dialog())
		p.complete()
		assert.Equal(t, answer.StatusUnknown, p.status(), "%s may have topics", name)
		p.reload()
		assert.Equal(t, answer.StatusUnknown, p.status(), "%s after a reload", name)
		assert.NotContains(t, fmt.Sprint(p.local, p.session), secret)
		p.render()
		assert.NotContains(t, control{p.main}.text(), "argument")
	}
}

func TestARefusedFileIsToldWhatToDo(t *testing.T) {
	t.Parallel()
	for want, files := range map[string][]view.File{
		"infra/modules/topic/main.tf": filesOf("infra/main.tf", callOfModule, "infra/modules/topic/main.tf", topicModule+"}"),
		"no files with Kafka content": filesOf("infra/README.md", "Hello"),
		"choose the folder":           filesOf("main.tf", callOfModule, "main.tf", topicModule),
		"Save its sheet as CSV":       filesOf("topics.xlsx", "PK\x03\x04\x00\x00"),
		"seems to be cut off":         {{Data: view.EncodeDocument(*newPaster(t, newPlan).Page.Store.Plan.Document)[:60]}},
	} {
		p := newPaster(t, startPage)
		p.Page.Paste(files)
		assert.True(t, p.Page.AtStart && p.paste.IsOpen(), want)
		assert.Contains(t, p.dialog(), want)
	}
}

func TestASkippedModuleIsNamedBeforeTheBrokersAreEntered(t *testing.T) {
	t.Parallel()
	p := newPaster(t, startPage)
	topic := strings.NewReplacer("var.name", `"orders"`, "var.days", "3").Replace(topicModule)
	p.open(view.File{Data: []byte("module \"msk\" {\n  source = \"terraform-aws-modules/msk-kafka-cluster/aws\"\n  number_of_broker_nodes = 3\n}\n" + topic)})
	p.render()
	assert.Contains(t, p.text("sentence"), "not the brokers")
	assert.Regexp(t, "module.*msk", p.text("notices"))
}

func TestALocalModuleOfTopicsIsNeverSkippedInSilence(t *testing.T) {
	t.Parallel()
	const call = "module \"audit\" {\n  source = \"./modules/topic\"\n  name = \"audit\"\n}\n"
	topic := strings.NewReplacer("var.name", `"orders"`, "var.days", "3").Replace(topicModule)
	for module, want := range map[string]string{"topic": answer.StatusUnknown, "network": answer.StatusOK} {
		p := newPaster(t, startPage)
		p.open(filesOf("main.tf", strings.Replace(call, "topic", module, 1)+topic)...)
		p.complete()
		assert.Equal(t, want, p.status(), module)
	}
	p := newPaster(t, startPage)
	p.Page.Paste(filesOf("main.tf", call+topic, "main.tf", strings.Replace(topicModule, "var.days", "3", 1)))
	assert.Contains(t, p.dialog(), "choose the folder")
}
