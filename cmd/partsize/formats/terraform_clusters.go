package formats

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// findClustersWithTopics records the clusters that the topics of the root modules refer to.
func findClustersWithTopics(files []*file) {
	declared := map[string]bool{}
	for _, pass := range []pass{clusterResources, otherResources} {
		for _, f := range files {
			for _, block := range f.module.body.Blocks {
				switch {
				case f.module.directory.called || !isSupportedResource(block):
				case resourceTypes[block.Labels[0]].isCluster:
					declared[f.scope()+block.Labels[0]+"."+block.Labels[1]] = true
				case pass == otherResources && len(declared) > 1:
					for _, address := range f.references(block.Body) {
						if declared[f.scope()+address] {
							f.module.withTopics[f.scope()+address] = true
						}
					}
				}
			}
		}
	}
}

// isOnlyCluster reports whether a resource is the cluster that is read, and warns if it is not. That is the first cluster
// with topics, or else the first. Clusters with the same address in different modules are different clusters.
func (f *file) isOnlyCluster(address string, line int) bool {
	if f.set.terraform == nil {
		f.set.terraform = newTerraformSet() // for a plan or a state
	}
	t, unique, caller, advice := f.set.terraform, f.scope()+address, "", ""
	if call := f.origin(line); f.module != nil && f.module.depth > 0 { // each environment may call the same module
		caller, advice = fmt.Sprintf(" of the call in %s:%d", call.File, call.Line), "; to read another, pass only the files of its call and of the module"
	}
	if t.cluster == "" && f.set.clusters.selected.name == "" && (len(t.withTopics) == 0 || t.withTopics[unique]) {
		t.cluster, t.clusterName = unique, address+caller
		if len(t.directories) > 1 && caller == "" {
			t.clusterName += " in " + f.Name
		}
	}
	if t.otherClusters[unique] = t.cluster != unique; t.cluster != unique {
		selected := cmp.Or(safe(t.clusterName), f.set.clusters.selected.String(), "the one with topics")
		f.warnOfKind(kafkaconf.OtherCluster, safe(address), line, "%s is not applied; only one cluster (%s) is read%s", safe(address+caller), selected, advice)
		f.supportsOthers()
	}
	return t.cluster == unique
}

// scope returns the prefix that makes the addresses of the resources that are being read unique.
func (f *file) scope() string {
	if f.module == nil {
		return f.planModule
	}
	return f.module.address
}

// belongsToOtherCluster reports whether a resource is part of a cluster that is not read, and warns if it is. A topic
// refers to its cluster, and an MSK cluster refers to its configuration.
func (f *file) belongsToOtherCluster(block *hclsyntax.Block) bool {
	others, address := f.module.otherClusters, block.Labels[0]+"."+block.Labels[1]
	if len(others) == 0 {
		return false
	}
	if _, claimed := others[f.scope()+address]; f.module.configured && !claimed && block.Labels[0] == "aws_msk_configuration" {
		f.warn(kafkaconf.Harmless, block.TypeRange.Start.Line, "%s is not applied; the cluster uses another configuration", safe(address))
		return true
	}
	for _, cluster := range append(f.references(block.Body), address) {
		if !others[f.scope()+cluster] {
			continue
		}
		line := block.TypeRange.Start.Line
		f.warnOfKind(kafkaconf.OtherCluster, safe(address), line, "%s is not applied; it belongs to a cluster that is not read", safe(address))
		if cluster != address {
			f.skipTopic(safe(cluster), safe(f.module.clusterName), line)
		}
		return true
	}
	return false
}

// claimConfigurations records which cluster the MSK configurations belong to that a cluster refers to.
func (f *file) claimConfigurations(block *hclsyntax.Block) {
	others := f.module.otherClusters
	isOther, isRead := others[f.scope()+block.Labels[0]+"."+block.Labels[1]]
	isConfiguration := func(b *hclsyntax.Block) bool { return nestedType(b) == "configuration_info" }
	if isRead && !isOther && block.Labels[0] == "aws_msk_cluster" && !slices.ContainsFunc(block.Body.Blocks, isConfiguration) {
		f.module.configured = true // with MSK's default configuration
	}
	for _, address := range f.references(block.Body) {
		if before, claimed := others[f.scope()+address]; isRead && strings.HasPrefix(address, "aws_msk_configuration.") {
			others[f.scope()+address] = isOther && (before || !claimed)
			f.module.configured = f.module.configured || !isOther
		}
	}
}
