package rollout

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/placement"
)

// This file says why moves cannot be exported, and what to do. One message has all reasons, so that following it is enough.

const wholeListing = "The files have the sizes of only some topics, so it is unknown how full the disks are. " +
	"Add a scan, or the whole output of kafka-log-dirs.sh --describe and kafka-topics.sh --describe, for all topics."

// The reasons that need no placement.
const (
	NeedsScan = "The change needs a reassignment, but the input does not show where the replicas are. " +
		`Run "partsize scan --bootstrap-server HOST:PORT --save snapshot.json", and use that file as today's cluster.`
	FewerDirs = "Partsize does not export the moves that empty a log directory. " +
		"First add it to the broker's cordoned.log.dirs (Kafka 4.3 or later), or new partitions can still go there. " +
		`Then move its replicas with kafka-reassign-partitions.sh, and name a remaining path for each in log_dirs, because "any" leaves a replica where it is. ` +
		"Remove the directory only when kafka-log-dirs.sh shows that it is empty. " +
		"That tool never lists __cluster_metadata-0, the KRaft metadata log, which is in the first log directory by default. " +
		"If the directory has it, keep the directory until you have moved that log while the node is stopped. " +
		"Follow the order at " + advice.RemoveDirManual + ", because a restart can stop writes."
	StayEmpty = "Kafka moves no replica to a new broker or disk. Add it to the cluster, scan again, and export with placement=balanced."
)

// DisksFirst is for a change whose figures need disks that the cluster does not have yet.
const DisksFirst = "The change includes more disk space, which no command adds. Enlarge the disks first, or add them to log.dirs and restart each broker. " +
	"Then export again, with those disks as today's."

// BrokersFirst is for a change whose figures need brokers that the cluster does not have yet. frees reports that a part of it frees space.
func BrokersFirst(frees bool) string {
	if frees {
		return "The change includes more brokers, which no command adds. Apply only what frees space first. " +
			"Add the brokers and reassign replicas to them before you apply anything that needs more space."
	}
	return "The change includes more brokers, which no command adds. Add the brokers first, and reassign replicas to them. " +
		"If you apply this export before that has ended, today's disks can fill up."
}

// LowerFactor is the way to fewer replicas of some topics, or "" without any.
func LowerFactor(topics []string) string {
	if topics == nil {
		return ""
	}
	return fmt.Sprintf("Partsize does not lower the replication factor of %s, because that deletes replicas. "+
		"Check min.insync.replicas, and run kafka-reassign-partitions.sh with a file that lists the replicas to keep.", cluster.TopicList(topics))
}

// PlacedByService says why a service gets no moves.
func PlacedByService(name string) string {
	return fmt.Sprintf("No moves are exported, because %s places the replicas itself. Make that part of the change with the service's own tools.", name)
}

// LacksInput reports whether a scan, or other files of the cluster, would allow more moves.
func (g *Guide) LacksInput() bool {
	return !g.DropsDirs && (g.unproven() != "" || g.LacksRacks || g.blockingTopics() != nil)
}

// LacksOnlyRacks reports whether nothing but the racks is known to be in the way.
func (g *Guide) LacksOnlyRacks() bool {
	return g.LacksRacks && g.Proof == cluster.Proven && !g.Partial && !g.isImpossible()
}

// Missing says why the moves cannot be exported in full, or is "".
func (g *Guide) Missing() string {
	all := []string{LowerFactor(g.Lowered), g.unproven()}
	if g.DropsDirs {
		all = append(all, FewerDirs)
	}
	if topics := g.blockingTopics(); topics != nil {
		all = append(all, fmt.Sprintf("Only one of the files shows %s. "+
			"Add a scan, or new output of both kafka-topics.sh --describe and kafka-log-dirs.sh --describe, for all topics.", cluster.TopicList(topics)))
	}
	switch {
	case !g.LacksRacks || g.Proof <= cluster.BrokersDiffer: // the scan that they need has the racks
	case g.HasFile():
		all = append(all, "These moves stay within each broker, because the files do not show each broker's rack. "+
			"To balance the brokers too, add a scan, or set racks=1 if they have no racks.")
	default:
		all = append(all, "Assigning replicas to brokers needs each broker's rack. Add a scan, or set racks=1 if the brokers have no racks.")
	}
	if g.DrainsBesideDown {
		all = append(all, fmt.Sprintf("No running broker is emptied while another is down. Restart %s, or first export the change with %s. Then scan again.",
			brokerList(g.Down), g.removalOfDown()))
	} else if g.isStuck() && g.unproven() == "" && !g.DropsDirs {
		leftOut := maps.Clone(g.LeftOut)
		if g.blockingTopics() != nil {
			delete(leftOut, permit.Unlisted)
		}
		all = append(all, leftOutWarnings(leftOut, g.LostRacks...)...)
	}
	reasons := textfmt.Sentences(all...)
	if reasons == "" || g.HasFile() || g.Removed == nil && !g.RaisesFactor {
		return reasons
	}
	return textfmt.Sentences("No moves are exported.", reasons, g.notEmptied())
}

// removalOfDown returns the setting that removes only the brokers that are down, in the form that the user has chosen.
//
//text:no
func (g *Guide) removalOfDown() string {
	if !g.IsNamed {
		return fmt.Sprintf("brokers=%d", len(g.Brokers)+len(g.Removed)-len(g.Down))
	}
	ids := make([]string, len(g.Down))
	for i, id := range g.Down {
		ids[i] = strconv.Itoa(int(id))
	}
	return cluster.RemoveBrokerKey + "=" + strings.Join(ids, ",")
}

// unproven says what the files lack, or is "".
func (g *Guide) unproven() string {
	switch {
	case g.DropsDirs: // no file would help
	case g.Proof == cluster.BrokersUnnamed:
		return "Placing replicas needs your real broker IDs, racks and absolute paths. " +
			"Add a scan of the cluster, or a cluster description that names them."
	case g.Proof == cluster.BrokersDiffer:
		return "The plan has other brokers, log directories or racks than the files show. " +
			"Add the new ones to the cluster and scan it again, or remove brokers, log.dirs and racks from the settings. " +
			"Never remove a broker or a log directory before its replicas have moved."
	case g.Proof == cluster.CordonUnnamed:
		return "A broker config cordons all log directories, but does not name its broker. Add its node.id to that file, or add a scan."
	case g.Proof == cluster.CountsDiffer && g.Recounted != nil:
		return fmt.Sprintf("The plan changes the partitions or the replication factor of %s. "+
			"Make that change first, with placement=kafka, and scan again.", cluster.TopicList(g.Recounted))
	case g.Proof == cluster.TooFewBrokers:
		return "Too few brokers can receive the replicas of the new topics. Repair or add brokers, and scan again."
	case g.Partial:
		return wholeListing
	case g.Proof == cluster.ReplicasUnlisted:
		return "Moves need the whole replica list and the size of each partition. " +
			"Add a scan, or the output of both kafka-topics.sh --describe and kafka-log-dirs.sh --describe, for all topics."
	}
	return ""
}

// blockingTopics returns the topics that only one file shows, if the change cannot do without their moves.
func (g *Guide) blockingTopics() []string {
	if g.Proof == cluster.ReplicasUnlisted && !g.Partial || !g.Partial && (g.Stranded == nil || g.LeftOut[permit.Unlisted] == nil) {
		return nil
	}
	return g.Unlisted
}

// isStuck reports whether the permitted moves would only fill the disks, without completing the change. They are still worth
// making if they replace lost replicas, or if the rest only waits for another reassignment.
func (g *Guide) isStuck() bool {
	waits := map[placement.Partition]bool{}
	for _, p := range g.LeftOut[permit.Reassigning] {
		waits[p] = true
	}
	return g.Down == nil && slices.ContainsFunc(g.Stranded, func(p placement.Partition) bool { return !waits[p] })
}

// isImpossible reports whether the change cannot be made as simulated. The figures of its moves then mean nothing.
func (g *Guide) isImpossible() bool {
	return g.DrainsBesideDown || g.DropsDirs || g.Lowered != nil || g.isStuck()
}

// isRefused reports whether nothing of the planned placement may be exported.
func (g *Guide) isRefused() bool {
	return g.Proof != cluster.Proven || g.Partial || g.isImpossible() || g.LacksRacks && g.Moves == nil
}

// HasFile reports whether there are moves that may be run.
func (g *Guide) HasFile() bool { return g.Moves != nil && !g.isRefused() }

// Incomplete reports whether input is missing, or a partition is left out that may have to move.
func (g *Guide) Incomplete() bool {
	return len(g.LeftOut) > 0 || g.Stranded != nil || g.LacksRacks || g.isRefused() || g.Removed != nil && !g.Empties()
}

// isEmptied reports whether the exported moves leave no replica on the removed brokers.
func (g *Guide) isEmptied() bool { return g.Removed != nil && g.Empties() && !g.isRefused() }

// notEmptied warns if a broker that the change removes may keep replicas, or is "".
func (g *Guide) notEmptied() string {
	if g.Removed == nil || g.isEmptied() {
		return ""
	} else if g.isBeingEmptied() {
		return textfmt.Sentences(format.Sentence(g.beingEmptied()), g.doNotRemove())
	}
	return g.doNotRemove()
}

func (g *Guide) doNotRemove() string {
	return fmt.Sprintf("Do not remove %s before all replicas have moved.", brokerNames(g.Removed))
}
