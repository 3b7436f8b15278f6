package pullrequest

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file takes the old side of a change from a Terraform plan. Terraform refreshes the state while it plans, so the plan
// has newer values than a saved state or the old files.
//
// Source: the Terraform documentation, "JSON Output Format".

// terraformJSON is a plan or a state.
type terraformJSON struct {
	Version    string          `json:"terraform_version"`
	Planned    json.RawMessage `json:"planned_values"`
	PriorState json.RawMessage `json:"prior_state"`
	Changes    []struct {
		Change struct{ Actions []string }
	} `json:"resource_changes"`
}

// readTerraformJSON returns the zero value for any other file.
func readTerraformJSON(f cluster.File) (t terraformJSON) {
	if text, err := kafkaconf.Normalize(f.Data); err == nil {
		start := max(strings.Index("\n"+text.Full, "\n{"), 0)                // after a comment, or the command that a CI job has echoed
		_ = json.NewDecoder(strings.NewReader(text.Full[start:])).Decode(&t) // the file's reader reports what is wrong with it
	}
	return t
}

// isFirstPlan reports whether the file is a plan that only creates resources, which may have no prior state.
func (t terraformJSON) isFirstPlan() bool {
	for _, c := range t.Changes {
		if !slices.Equal(c.Change.Actions, []string{"create"}) && !slices.Equal(c.Change.Actions, []string{"read"}) {
			return false
		}
	}
	return t.Planned != nil
}

// withPriorStates returns the old files with the prior states of the plans among the new ones. These replace the old Terraform
// files, except those that the new side has too. A plan that both sides have beside other files is not the one of this change.
func withPriorStates(oldFiles, newFiles []cluster.File) []cluster.File {
	var states []cluster.File
	others := map[string]bool{}
	for _, f := range newFiles {
		isStale := len(oldFiles) > 1 && slices.ContainsFunc(oldFiles, func(old cluster.File) bool { return bytes.Equal(old.Data, f.Data) })
		if prior := readTerraformJSON(f).PriorState; bytes.HasPrefix(prior, []byte("{")) && !isStale {
			states = append(states, cluster.File{Name: f.Name + "#prior_state.json", Data: prior})
		} else {
			others[scenario.BaseName(f.Name)] = true
		}
	}
	if states == nil {
		return oldFiles
	}
	return append(without(oldFiles, func(f cluster.File) bool {
		isTerraform := inventory.Detect(f.Data, f.Name) == kafkaconf.FormatTerraform || readTerraformJSON(f).Version != ""
		return isTerraform && !others[scenario.BaseName(f.Name)]
	}), states...)
}

// HasBothSides reports whether a file is a Terraform plan that needs no old files.
func HasBothSides(f cluster.File) bool {
	t := readTerraformJSON(f)
	return bytes.HasPrefix(t.PriorState, []byte("{")) || t.isFirstPlan()
}
