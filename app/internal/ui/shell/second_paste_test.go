package shell

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

type object = map[string]any

var strimziNames = []string{"prod", "big", "small", "orders", "clicks", "audit", "alice"}

// drawStrimzi returns a version of each of [strimziNames]. Each may have or lack each of its configs.
func drawStrimzi(random *rand.Rand) map[string]object {
	some := func(config object) object {
		for _, key := range slices.Sorted(maps.Keys(config)) {
			if random.IntN(2) == 0 {
				delete(config, key)
			}
		}
		return config
	}
	all := map[string]object{}
	add := func(kind, name string, spec object) {
		metadata := object{"name": name, "namespace": "kafka", "labels": object{"strimzi.io/cluster": "prod"}, "annotations": object{"strimzi.io/node-pools": "enabled"}}
		all[name] = object{"apiVersion": "kafka.strimzi.io/v1beta2", "kind": kind, "metadata": metadata, "spec": spec}
	}
	kafka := some(object{"version": fmt.Sprintf("4.%d.0", random.IntN(2)), "rack": object{"topologyKey": "topology.kubernetes.io/zone"},
		"quotas": object{"type": "strimzi", "minAvailableBytesPerVolume": 1 << (30 + random.IntN(5))}})
	kafka["config"] = some(object{"log.retention.hours": 24 + random.IntN(99), "log.retention.bytes": 1 << (30 + random.IntN(5)), "log.segment.bytes": 1 << 28})
	add("Kafka", "prod", object{"kafka": kafka})
	for _, name := range strimziNames[1:3] {
		add("KafkaNodePool", name, object{"replicas": 2 + random.IntN(3), "roles": []string{"broker"},
			"storage": object{"type": "persistent-claim", "size": fmt.Sprintf("%dGi", 500+random.IntN(999))}})
	}
	for _, name := range strimziNames[3:6] {
		add("KafkaTopic", name, object{"partitions": 1 + random.IntN(9), "replicas": 2 + random.IntN(2),
			"config": some(object{"retention.ms": 86400000 * (1 + random.IntN(9)), "retention.bytes": 1 << (30 + random.IntN(5)), "segment.ms": 3600000})})
	}
	add("KafkaUser", "alice", object{"authentication": object{"type": "tls"}})
	return all
}

// manifest returns some objects as pasted text: as documents, or as kubectl prints them in YAML or in JSON.
func manifest(t *testing.T, objects map[string]object, form int) view.File {
	var items []object
	var documents []string
	for _, name := range strimziNames {
		if o := objects[name]; o != nil {
			data, err := yaml.Marshal(o)
			require.NoError(t, err)
			items, documents = append(items, o), append(documents, "# "+name+"\n"+string(data))
		}
	}
	list := object{"apiVersion": "v1", "items": items, "kind": "List"}
	asYAML, _ := yaml.Marshal(list)
	asJSON, _ := json.MarshalIndent(list, "", "  ")
	return view.File{Data: [][]byte{[]byte(strings.Join(documents, "---\n")), asYAML, asJSON}[form]}
}

func (p *paster) join(files ...view.File) {
	p.t.Helper()
	p.Page.Paste(files)
	p.choose("paste-join")
	require.False(p.t, p.paste.IsOpen(), p.dialog())
}

// declared returns what the plan's files say.
func (p *paster) declared() map[string]string {
	all, plan := map[string]string{}, p.Page.Store.Plan.Document
	for _, row := range append([]view.Row{{Today: slices.Concat(plan.Today, plan.Cluster.Only(link.InstanceKeys...))}}, plan.Topics...) {
		for _, value := range row.Today {
			all[row.Name+":"+value.Key] = value.Value
		}
	}
	return all
}

// doubts returns the warnings about the plan's files that bear on the answer.
func (p *paster) doubts() (texts []string) {
	inv := answer.Load(answer.Input{Files: p.Page.Store.Plan.Document.Files, Read: formats.ReadFiles}).Inventory()
	for _, n := range inv.Warnings {
		if n.Other.Line > 0 {
			texts = append(texts, n.Text)
		}
	}
	return texts
}

func TestAPastedResourceReplacesItsEarlierVersionAndNoOther(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(4, 40)) {
		random := rand.New(rand.NewPCG(seed, 6))
		current := drawStrimzi(random)
		p := newPaster(t, startPage)
		p.open(manifest(t, current, random.IntN(3)))
		p.complete()
		p.Page.Store.Plan.Enter(view.RowField(0, "min.insync.replicas"), "2")
		for range 2 {
			if random.IntN(2) == 0 {
				p.reload()
			}
			next := drawStrimzi(random)
			for _, name := range strimziNames {
				if seed%4 > 0 && random.IntN(2) == 0 && name != "audit" {
					delete(next, name)
				}
			}
			p.join(manifest(t, next, random.IntN(3)))
			maps.Copy(current, next)
		}
		fresh := newPaster(t, startPage)
		fresh.open(manifest(t, current, 0))
		fresh.complete()
		fresh.Page.Store.Plan.Enter(view.RowField(0, "min.insync.replicas"), "2")
		for _, when := range []string{"pasted", "reloaded"} {
			assert.Equal(t, fresh.declared(), p.declared(), "seed %d, %s", seed, when)
			assert.Equal(t, fresh.verdict(), p.verdict(), "seed %d, %s", seed, when)
			assert.Empty(t, p.doubts(), "seed %d, %s", seed, when)
			assert.Equal(t, "2", p.Page.Store.Plan.Document.Topics[0].Settings.Get("min.insync.replicas"))
			p.reload()
		}
	}
}

func kafkaTopic(namespace, config string) view.File {
	return view.File{Data: []byte("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders, namespace: " + namespace + "}\n" +
		"spec: {partitions: 6, replicas: 3, config: {" + config + "}}\n")}
}

func TestOnlyTheSameResourceIsReplaced(t *testing.T) {
	t.Parallel()
	const limited, unlimited = "retention.ms: 86400000, retention.bytes: 1073741824", "retention.ms: 172800000"
	inFolder := func(f view.File) view.File { return view.File{Name: "overlay/topic.yaml", Data: f.Data} }
	for name, c := range map[string]struct {
		added view.File
		limit string
	}{
		"the same":          {kafkaTopic("a", unlimited), ""},
		"a dropped file":    {view.File{Name: "new.yaml", Data: kafkaTopic("a", unlimited).Data}, ""},
		"another namespace": {kafkaTopic("b", unlimited), "1GiB"},
		"a patch":           {inFolder(kafkaTopic("a", unlimited)), "1GiB"},
	} {
		p := newPaster(t, startPage)
		p.open(kafkaTopic("a", limited))
		p.join(c.added)
		assert.Equal(t, "2d", p.declared()["orders:retention.ms"], name)
		assert.Equal(t, c.limit, p.declared()["orders:retention.bytes"], name)
		assert.Equal(t, c.limit == "", p.doubts() == nil, name)
		for _, warning := range p.doubts() {
			assert.Contains(t, warning, "from the first pasted text", name)
		}
		p.Page.Store.Undo()
		assert.Equal(t, "1d", p.declared()["orders:retention.ms"], name)
	}
}

func TestAListInOneLineIsReplacedOnlyAsAWhole(t *testing.T) {
	t.Parallel()
	inOneLine := func(objects map[string]object) view.File {
		return view.File{Data: []byte(strings.Join(strings.Fields(string(manifest(t, objects, 2).Data)), ""))}
	}
	random := rand.New(rand.NewPCG(1, 6))
	first, second := drawStrimzi(random), drawStrimzi(random)
	p, fresh := newPaster(t, startPage), newPaster(t, startPage)
	p.open(inOneLine(first))
	before := p.declared()
	p.join(manifest(t, map[string]object{"audit": first["audit"]}, 0))
	assert.Equal(t, before, p.declared())
	p.join(inOneLine(second))
	fresh.open(inOneLine(second))
	assert.Equal(t, fresh.declared(), p.declared())
}

func TestAPastedTerraformResourceReplacesItsEarlierVersion(t *testing.T) {
	t.Parallel()
	topic := func(name, config string) string {
		return fmt.Sprintf("resource \"kafka_topic\" %q {\nname = %[1]q\npartitions = 6\nreplication_factor = 3\nconfig = {\n%s\n}\n}\n", name, config)
	}
	const limited = "\"retention.ms\" = 86400000\n\"retention.bytes\" = 1073741824"
	for _, reloads := range []bool{false, true} {
		p := newPaster(t, startPage)
		p.open(view.File{Data: []byte(topic("orders", limited) + topic("audit", limited))})
		if p.complete(); reloads {
			p.reload()
		}
		p.join(view.File{Data: []byte(topic("audit", `"retention.ms" = 172800000`))})
		assert.Equal(t, "1GiB", p.declared()["orders:retention.bytes"])
		assert.Empty(t, p.declared()["audit:retention.bytes"])
		assert.Empty(t, p.doubts())
	}
}

func TestTheExportOfATopicInAModuleNamesItsCall(t *testing.T) {
	t.Parallel()
	call := func(name string) string {
		return fmt.Sprintf("module %q {\n  source = \"./modules/topic\"\n  name = %[1]q\n}\n", name)
	}
	p := newPaster(t, startPage)
	p.open(view.File{Name: "infra/topics.tf", Data: []byte(call("orders") + call("audit"))}, view.File{Name: "infra/modules/topic/main.tf",
		Data: []byte("variable \"name\" {}\nresource \"kafka_topic\" \"this\" {\nname = var.name\npartitions = 6\nreplication_factor = 3\n" +
			"config = { \"retention.ms\" = 86400000 }\n}\n")})
	p.complete()
	p.Page.Store.Plan.Enter(view.RowField(slices.IndexFunc(p.Page.Store.Plan.Document.Topics, func(r view.Row) bool { return r.Name == "audit" }), "retention.ms"), "10d")
	for range 2 {
		assert.Contains(t, fmt.Sprint(p.exported(view.ExportTerraform)), "The call is module.audit in line 5 of infra/topics.tf.")
		p.reload()
	}
}
