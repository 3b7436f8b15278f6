package pullrequest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file finds the changes that a merge would hide. They are usually in the files of several environments.

const oneEnvironment = "compare one environment at a time: specify only its files, or the output of kustomize build or helm template"

// maxHidden limits how many hidden changes are reported.
const maxHidden = 10

// subject is something that several files can define.
type subject struct {
	topic, key string // key is "" for a topic's full declaration
	// name is that of a document's alternatives, and number tells those of the same name apart.
	name   string
	number int
	// isForeign reports that name is a resource of a cluster that is not read. Its value is its text.
	isForeign bool
}

// subjectOf returns a setting of a topic, or the default that a broker's key sets.
func subjectOf(topic, key string) subject {
	if topic != "" {
		return subject{topic: topic, key: key}
	}
	row, _, _ := core.SettingOf(key)
	key = cmp.Or(row.Key, key)
	return subject{key: key, name: "the default " + key}
}

func (s subject) String() string {
	switch {
	case s.isDeclaration():
		return fmt.Sprintf("topic %s", textfmt.Clip(s.topic, 80))
	case s.topic != "":
		return fmt.Sprintf("%s of topic %s", s.key, textfmt.Clip(s.topic, 80))
	}
	return textfmt.Clip(s.name, 100)
}

// isDeclaration reports whether the values are full declarations of a topic. Two that differ are never meant for one cluster.
func (s subject) isDeclaration() bool { return s.topic != "" && s.key == "" }

// definition has the values that the files of each side give a subject. The one that applies is the last.
type definition struct {
	subject
	old, now []inventory.Setting
}

// definitionsOf returns what either side defines. A topic's declaration comes before its keys.
func definitionsOf(before, after *side) (all []definition) {
	old, now := before.definitions(), after.definitions()
	both := maps.Clone(old)
	maps.Copy(both, now)
	for about := range both {
		all = append(all, definition{about, old[about], now[about]})
	}
	slices.SortFunc(all, func(a, b definition) int {
		return cmp.Or(cmp.Compare(a.topic, b.topic), cmp.Compare(a.name, b.name), cmp.Compare(a.key, b.key), a.number-b.number)
	})
	return all
}

func (d definition) changes() bool { return !slices.EqualFunc(d.old, d.now, sameValue) }

// last returns the value that applies on the new side, or else on the old one.
func (d definition) last() inventory.Setting {
	return slices.Concat(d.old, d.now)[len(d.old)+len(d.now)-1]
}

// definitions returns what the side's own files define.
func (s *side) definitions() map[subject][]inventory.Setting {
	all := map[subject][]inventory.Setting{}
	for _, f := range s.files {
		d := f.Document
		if !s.own[f.Name] || d == nil || d.Err != nil {
			continue
		}
		add := func(about subject, key, value string, line int64) {
			all[about] = append(all[about], inventory.Setting{Key: key, Value: value, File: f.Name, Line: line})
		}
		for name, values := range d.Alternatives {
			about := subject{name: name}
			if topic := values[0].Key; topic != "" {
				about = subject{topic: topic}
			}
			for all[about] != nil && !about.isDeclaration() {
				about.number++
			}
			all[about] = append(all[about], values...)
		}
		lines := sync.OnceValue(func() []string { return strings.Split(s.text(f.Name), "\n") })
		for _, w := range d.Warnings {
			if w.Kind == kafkaconf.OtherCluster {
				add(subject{name: w.Subject, isForeign: true}, "", resourceText(lines(), int(w.Line)), w.Line)
			}
		}
		for _, p := range d.Pools {
			if p.Brokers > 0 {
				add(subject{key: "brokers", name: "the broker count of " + p.Name}, "", strconv.FormatInt(p.Brokers, 10), p.Line)
			}
			if p.Volumes != nil {
				add(subject{key: "disk", name: "the storage of " + p.Name}, "", fmt.Sprint(p.Volumes), p.Line)
			}
		}
		for _, p := range d.Unresolved {
			add(subjectOf(p.Topic, p.Key), p.Key, p.Value, p.Line)
		}
		if d.Config == nil {
			continue
		}
		for key, v := range brokerDefaults(d.Config.Read.Broker) {
			add(subjectOf("", key), v.Key, v.Value, v.Line)
		}
		for _, t := range d.Config.Read.Topics {
			for key, count := range map[string]*int64{"partitions": t.Partitions, "replication.factor": t.Replication} {
				if count != nil {
					add(subject{topic: t.Name, key: key}, "", strconv.FormatInt(*count, 10), d.TopicLines[t.Name])
				}
			}
			for key, v := range t.Config {
				if scenario.AffectsSize(key) && v.Origin() != kafkaconf.OriginInherited {
					add(subject{topic: t.Name, key: key}, "", v.String(), v.Line())
				}
			}
		}
	}
	for _, values := range all { // log.retention.ms overrides log.retention.hours in any order
		slices.SortStableFunc(values, func(a, b inventory.Setting) int { return synonymRank(b.Key) - synonymRank(a.Key) })
	}
	return all
}

// resourceText returns the YAML document or the Terraform block that starts at a line, without its spacing and its comment lines.
func resourceText(lines []string, first int) string {
	var text strings.Builder
	for _, line := range lines[min(max(first, 1), len(lines))-1:] {
		if strings.HasPrefix(line, "---") || strings.HasPrefix(line, "}") {
			break
		}
		if plain := strings.Join(strings.Fields(line), ""); plain != "" && plain[0] != '#' {
			text.WriteString("\n" + plain)
		}
	}
	return text.String()
}

// brokerDefaults returns the setting that decides each topic default, by the topic's key.
func brokerDefaults(broker map[string]kafkaconf.Value) map[string]inventory.Setting {
	all := map[string]inventory.Setting{}
	for key, v := range broker {
		row, _, _ := core.SettingOf(key)
		if old, ok := all[row.Key]; scenario.AffectsSize(key) && (!ok || synonymRank(key) < synonymRank(old.Key)) {
			all[row.Key] = inventory.Setting{Key: key, Value: key + "=" + v.String(), Line: v.Line()}
		}
	}
	return all
}

// synonymRank returns 0 for the broker key that takes precedence over its synonyms, and more for the others.
func synonymRank(key string) int {
	if row, synonym, _ := core.SettingOf(key); synonym != nil {
		return slices.IndexFunc(row.Inherits, func(s core.Synonym) bool { return s.Key == key })
	}
	return 0
}

// hiddenChanges returns a problem for each topic or other subject whose change the answer would not show.
func hiddenChanges(all []definition) error {
	var problems []error
	reported := map[string]bool{}
	for _, d := range all {
		name := cmp.Or(d.topic, d.name)
		if at, text := d.hiddenChange(); text != "" && !reported[name] && len(problems) < maxHidden {
			reported[name] = true
			problems = append(problems, &cluster.Problem{File: at.File, Line: int(at.Line), Topic: d.topic, Text: text})
		}
	}
	return errors.Join(problems...)
}

func sameValue(a, b inventory.Setting) bool { return a.Value == b.Value }

// firstOverridden returns the index of the first value that differs from the last, or −1. An inherited value, such as that
// of a chart's values.yaml, is meant to be overridden.
func firstOverridden(values []inventory.Setting) int {
	return slices.IndexFunc(values, func(v inventory.Setting) bool {
		return v.Origin != kafkaconf.OriginInherited && !sameValue(v, values[len(values)-1])
	})
}

// hiddenChange describes a value that is added, removed or changed without that showing in the value that applies.
func (d definition) hiddenChange() (changed inventory.Setting, text string) {
	if d.isForeign && d.changes() {
		return d.last(), fmt.Sprintf("%s changes, but belongs to a cluster that is not compared; specify the files of one cluster at a time", d)
	}
	removed, added := d.old, d.now
	for len(removed) > 0 && len(added) > 0 && removed[len(removed)-1].Value == added[len(added)-1].Value {
		removed = removed[:len(removed)-1]
		added = added[:len(added)-1]
	}
	for len(removed) > 0 && len(added) > 0 && removed[0].Value == added[0].Value {
		removed, added = removed[1:], added[1:]
	}
	stays := d.old != nil && d.now != nil && sameValue(d.old[len(d.old)-1], d.last())
	place := func(v inventory.Setting) string { return strings.TrimSuffix(v.Prefix(""), ": ") }
	for _, side := range []struct{ changed, all []inventory.Setting }{{added, d.now}, {removed, d.old}} {
		for _, changed := range side.changed {
			if winner := side.all[len(side.all)-1]; stays || !sameValue(changed, winner) {
				return changed, fmt.Sprintf("%s changes, but %s overrides it; %s", d, place(winner), oneEnvironment)
			}
		}
		if i := firstOverridden(side.all); i >= 0 && d.isDeclaration() && d.changes() {
			return side.all[len(side.all)-1], fmt.Sprintf("%s changes, but %s declares it differently; %s", d, place(side.all[i]), oneEnvironment)
		}
	}
	return changed, ""
}

// overridingKey returns the key of a setting that replaces the subject's value, or "". A broker's key replaces only a default.
func (s subject) overridingKey(settings conf.Edits) string {
	for _, p := range settings {
		if s.key != "" && (p.Key == s.key && p.Reaches(s.topic) || p.Topic == "" && subjectOf("", p.Key) == s) {
			return p.Target()
		}
	}
	return ""
}

// isEdited reports whether the value of something that exists on both sides changes. stays is as in [overrides].
func (d definition) isEdited(stays func(topic string) bool) bool {
	return (d.old != nil && d.now != nil || stays(d.topic)) && d.changes()
}

// mayCut reports whether a change of the value can delete records. Only a limit that is raised does not.
func (d definition) mayCut() bool {
	if !slices.Contains(effect.DeletingKeys(), d.key) {
		return false
	}
	if d.old == nil || d.now == nil || d.key == "cleanup.policy" {
		return true
	}
	old, now := d.old[len(d.old)-1], d.last()
	return old.Key != now.Key || effect.CompareKept(d.key, now.Value, old.Value) <= 0
}

// overrides returns a gap for each changed value that a setting overrides, and one for a value on which the files disagree.
// stays reports whether both sides declare a topic, or brokers if that is "", so that to add or remove a value is a change too.
func overrides(all []definition, settings conf.Edits, stays func(topic string) bool) (gaps, disagreement []gap.Gap) {
	for _, d := range all {
		i := firstOverridden(d.now)
		switch typed := d.overridingKey(settings); {
		case typed != "" && d.isEdited(stays) && len(gaps) < maxHidden:
			gaps = append(gaps, gap.Gap{
				Missing: fmt.Sprintf("the effect of changing %s, which your setting overrides", d),
				Next:    gap.Do(fmt.Sprintf("remove the setting %s, and state both values in the files", typed)),
			})
		case typed == "" && i >= 0 && disagreement == nil:
			disagreement = []gap.Gap{{
				Missing: fmt.Sprintf("%s in %s, which %s overrides", d, d.now[i].File, d.last().File),
				Next:    gap.Do("specify only the files of one environment, or render them first"),
			}}
		}
	}
	return gaps, disagreement
}

// kustomizeChanges returns a problem if the files need Kustomize: they have a patch or lack a base, or the change adds an
// existing file to the resources or removes it from them.
func kustomizeChanges(before, after *side) error {
	for _, sides := range [][2]*side{{after, before}, {before, after}} {
		for _, w := range sides[0].scenario.Input.Inventory.Warnings {
			at := cluster.Place{File: w.File, Line: int(w.Line)}
			switch {
			case !sides[0].own[w.File]:
			case w.Kind == kafkaconf.NeedsKustomize:
				return &cluster.Problem{Place: at, Text: w.Text}
			case w.Kind == kafkaconf.Unlisted && sides[1].lists(path.Base(w.File)):
				return &cluster.Problem{Place: at, Text: "a Kustomization lists the file on one side only; use the output of kustomize build"}
			}
		}
	}
	return nil
}

// lists reports whether the side has files of a base name, and no Kustomization omits one.
func (s *side) lists(name string) bool {
	return slices.ContainsFunc(s.files, func(f inventory.File) bool { return path.Base(f.Name) == name }) &&
		!slices.ContainsFunc(s.scenario.Input.Inventory.Warnings, func(w inventory.Notice) bool { return w.Kind == kafkaconf.Unlisted && path.Base(w.File) == name })
}
