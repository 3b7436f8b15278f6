package changes

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/load/pullrequest"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
)

// Departure is what a tool does in place of what the files suggest. It has the details of the first of Names.
type Departure struct {
	pullrequest.Departure
	Names Names
}

// wording has the two messages of a departure. Their arguments are those of [Departure.say].
type wording struct{ fact, consequence string }

var wordings = map[pullrequest.Outcome]wording{
	pullrequest.Replaced: {fact: "the plan destroys %[1]s with all records"},
	pullrequest.Renamed: {"the change deletes all records of %[1]s, if the old resource is pruned",
		"the resource of %[2]s changes from %[3]s to %[4]s, so the topic is deleted and created again, empty"},
	pullrequest.Recreated: {"the change deletes all records of %[1]s, unless the provider rejects fewer partitions",
		"Kafka cannot remove partitions, so either the plan fails, or %[2]s is deleted and created again, empty"},
	pullrequest.NameReplaced: {"the change deletes all records of %[1]s: Terraform replaces a topic that gets another name",
		"Kafka cannot rename a topic, so %[4]s starts empty, even with a moved block"},
	pullrequest.TieringRefused: {"Kafka rejects the change: the brokers have no tiered storage, which is enabled for %[1]s",
		"without remote.log.storage.system.enable=true, a broker refuses a tiered topic such as %[2]s, and does not start with one"},
	pullrequest.Rejected: {"the cluster rejects the change to %[1]s", "%[5]s No saving is counted"},
	pullrequest.Protected: {"Terraform rejects the change: it would destroy %[1]s, despite prevent_destroy",
		"the plan fails, and %[2]s stays as it is"},
	pullrequest.PartitionsRefused: {"Strimzi rejects fewer partitions for %[1]s",
		"Kafka cannot remove partitions. They stay, unless %[2]s is deleted and created again"},
	pullrequest.NameRefused: {"Strimzi rejects another topicName for %[1]s", "%[2]s stays. Declare %[4]s in a new resource"},
	pullrequest.StorageRefused: {"Strimzi ignores all storage changes of the pool %[2]s, because %[5]s changes",
		"the figures are for the old volumes of %[2]s. Add a pool or a volume, and move the replicas to it"},
	pullrequest.CannotGrow: {"a volume of the pool %[2]s cannot grow, because its storage class does not allow that",
		"the figures are for the old size in %[2]s. Set allowVolumeExpansion: true if the driver supports it, or add a pool or a volume"},
	pullrequest.CannotShrink: {"a volume of the pool %[2]s cannot shrink",
		"the smaller size needs new brokers or volumes. The figures are for that size, and without any other change to the storage of %[2]s"},
	pullrequest.ReplicasStay: {"another replication factor for %[1]s needs Cruise Control or a reassignment",
		"added replicas of %[1]s are counted, and removed ones are not"},
	pullrequest.MayReplace:  {fact: "another replication factor may be refused, or replace %[1]s with an empty topic"},
	pullrequest.ConfigsStay: {fact: "the configs that are removed from %[1]s may keep their values"},
	pullrequest.Unaltered:   {fact: "the change to %[1]s may not be applied, because its resource is paused, unmanaged or ignored"},
	pullrequest.Ignored:     {fact: "Terraform does not apply all changes to %[1]s, because of ignore_changes"},
	pullrequest.Retained:    {fact: "the cluster keeps the records of %[1]s: only the declaration is removed"},
}

type outcomeOfTool struct {
	pullrequest.Outcome
	inventory.Tool
}

// toolFacts replace the fact of an outcome for one tool.
var toolFacts = map[outcomeOfTool]string{
	{pullrequest.Renamed, inventory.ToolTerraform}: "Terraform destroys %[1]s with all records, unless the state is moved",
	{pullrequest.Unaltered, inventory.ToolHelm}:    "the chart only creates topics, and does not alter %[1]s",
	{pullrequest.Unaltered, ""}:                    "the command only creates topics, and does not alter %[1]s",
	{pullrequest.Ignored, ""}:                      "the command that creates %[1]s does not alter it",
}

// claimWordings are those of [pullrequest.StorageRefused] for a StatefulSet.
var claimWordings = map[pullrequest.ClaimEdit]wording{
	pullrequest.MayDetach: {"the pool %[2]s can lose all records, because %[5]s changes",
		"brokers that do not find their old data start empty. If Kubernetes rejects the change, do not force it. " +
			"Keep the old %[5]s, or move the replicas to new brokers with persistent volumes"},
	pullrequest.KeepsClaims: {"Kubernetes rejects the change to %[5]s of the pool %[2]s",
		"the claim templates of a StatefulSet cannot change, so the figures are for the old volumes of %[2]s. " +
			"Add brokers with the new storage, and move the replicas to them"},
	pullrequest.Resizes: {"Kubernetes rejects the change to %[5]s of the pool %[2]s",
		"the claim templates of a StatefulSet cannot change, so the figures are for the old volumes of %[2]s. " +
			"To resize them, change nothing else, expand the claims themselves, and delete the StatefulSet with --cascade=orphan first"},
}

func (d Departure) wording() wording {
	if d.Outcome == pullrequest.StorageRefused && d.Tool != inventory.ToolStrimzi {
		return claimWordings[d.Edit]
	}
	if d.Outcome == pullrequest.Unaltered && d.Tool == inventory.ToolTerraform && d.Pool != "" {
		if d.KeepsVolumes {
			return wording{fact: "Terraform does not resize the volumes of %[3]s, because of ignore_changes"}
		}
		return wording{fact: "Terraform does not add brokers to %[3]s, because of ignore_changes"}
	}
	return wordings[d.Outcome]
}

// say fills in 1: all names, 2: the first of them, 3: From, 4: To and 5: Cause. A message must use at least one.
func (d Departure) say(w brief.Words, message string) brief.Phrase {
	if message == "" {
		return brief.Phrase{}
	}
	return w.Say(message, d.Names, d.Names[0], d.From, d.To, d.Cause)
}

// Phrase returns words such as "Strimzi rejects fewer partitions for orders".
func (d Departure) Phrase(w brief.Words) brief.Phrase {
	if d.Outcome == pullrequest.Rejected && d.Pool != "" {
		return w.Say("%s rejects the change", d.Pool)
	}
	return d.say(w, cmp.Or(toolFacts[outcomeOfTool{d.Outcome, d.Tool}], d.wording().fact))
}

// Consequence explains a departure, and how it is counted.
type Consequence Departure

// Phrase returns a few sentences, or none.
func (c Consequence) Phrase(w brief.Words) brief.Phrase {
	return Departure(c).say(w, Departure(c).wording().consequence)
}
