package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// toolsOutput returns a session with kafka-topics.sh and kafka-log-dirs.sh. Three brokers have 800 GB each, and any others are empty.
func toolsOutput(brokers int) string {
	const partitions = 24
	described := fmt.Sprintf("Topic: orders\tPartitionCount: %d\tReplicationFactor: 1\tConfigs: retention.ms=259200000\n", partitions)
	replicas := make([][]string, brokers)
	for i := range partitions {
		described += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %d\tReplicas: %[2]d\tIsr: %[2]d\n", i, i%3+1)
		replicas[i%3] = append(replicas[i%3], fmt.Sprintf(`{"partition":"orders-%d","size":100000000000,"offsetLag":0,"isFuture":false}`, i))
	}
	var listed []string
	for i, own := range replicas {
		listed = append(listed, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, i+1, strings.Join(own, ",")))
	}
	return "$ kafka-topics.sh --describe\n" + described + "$ kafka-log-dirs.sh --describe\n" + `{"version":1,"brokers":[` + strings.Join(listed, ",") + "]}\n"
}

// An operator plans a fourth broker, and adds its output once it exists. That may be days later, from the saved plan.
func TestAddedInputHasTheSameAnswerAfterSaveAndOpen(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.run(recordExports)
	p.pasteAsFiles(toolsOutput(3))
	p.waitFor(field("today.disk"))
	p.typeAll("today.disk=1TB brokers=4")
	p.click(balanced)
	p.waitFor(balanced + "[aria-pressed=true]")
	p.waitIdle()
	file := p.export("#plan-save")

	later := toolsOutput(4)
	openMoves := func() {
		p.click(".acts [data-act=export-open]")
		p.waitFor("#balancing")
		if p.waitIdle(); p.count(noRacks) > 0 {
			p.click(noRacks)
		}
	}
	ways := []struct {
		name string
		add  func()
	}{
		{"pasted", func() { p.paste(later) }},
		{"dropped", func() { p.drop("later.txt", later) }},
		{"pasted into the export", func() {
			openMoves()
			p.waitFor("#cluster-text")
			p.set("#cluster-text", later)
			p.click("#cluster-use")
		}},
	}
	answers := func() (all []string) {
		for _, way := range ways {
			way.add()
			p.wait(`textOf("#f-today-brokers").endsWith("4")`, `textOf("#cluster")`)
			if !p.is(`$("#exporting").open`) {
				openMoves()
			}
			p.waitText("#exporting", "--execute")
			p.waitIdle()
			assert.Contains(t, p.text("#balancing .figures"), "600 GB", "%s: a quarter of the data moves", way.name)
			all = append(all, way.name+": "+p.text(headline)+p.text("#f-today-disk-used")+p.text("#balancing .figures"))
			p.run(`$("#exporting").close(); await nextFrame()`)
			p.click("#undo")
			for p.waitIdle(); p.is(`textOf("#f-today-brokers").endsWith("4")`); p.waitIdle() { // the answer about racks was a step too
				p.click("#undo")
			}
		}
		return all
	}
	want := answers()
	p = visit(t, planLink)
	p.drop("plan.json", file)
	p.waitFor("#plan-source")
	assert.Equal(t, want, answers())
}
