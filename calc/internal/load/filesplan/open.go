package filesplan

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/extract"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file tells what manifests and configs leave to the user, and what only the files themselves can say.

// OnlyDeclares reports whether the files are manifests or configs, without any output of a running cluster.
func OnlyDeclares(in *scenario.Input) bool {
	if !in.Inventory.OnlyDeclares() {
		return false
	}
	extracts, err := Extracts(in)
	return err == nil && onlyConfigures(in, extracts)
}

// onlyConfigures reports whether the files, which have some extracts, show nothing but settings.
func onlyConfigures(in *scenario.Input, extracts []inventory.Source) bool {
	return !in.HasRows && !in.Inventory.Measures() &&
		!slices.ContainsFunc(extracts, func(f inventory.Source) bool { return !extract.Settings.Is(f.Data) })
}

// gapsOnceCompleted returns the gaps that remain when the user has entered what such files need not have: the throughputs, and the brokers,
// the disks and the topics if they show none. A topic without a throughput lacks nothing else.
func gapsOnceCompleted(s *scenario.Scenario, shown scenario.Link) []gap.Gap {
	entered := conf.Edits{conf.Brokers.ToText(someBrokers), conf.Disk.ToText("1TB")}
	entered = slices.DeleteFunc(entered, func(p conf.Edit) bool { return shown.Shared.Get(p.Key) != "" || s.Input.Settings.Has(p.Key) })
	if !s.Input.Inventory.Measures() {
		entered = entered.With("topic.produce", "1MB/s")
	}
	if len(s.Input.Inventory.Topics) == 0 {
		entered = entered.With("partitions", "1").With("replication.factor", "1")
	}
	return s.With(nil, entered).Omissions(scenario.Plan{}).Gaps
}

// someBrokers stands in for a count that nobody has entered yet. It suits any usual number of replicas or racks.
const someBrokers = "12"

// lacksCounts reports whether the files leave the partitions or the replicas of some topic open.
func lacksCounts(s *scenario.Scenario) bool {
	l, _, _ := s.Link() // an invalid value is no gap
	return slices.ContainsFunc(gapsOnceCompleted(s, l), func(g gap.Gap) bool { return slices.Contains(planfile.CountKeys, g.Next.Key) })
}

// LinkLosesGaps reports whether the files leave something open that [scenario.Scenario.Link] cannot express. Its answer could then be ok where
// theirs is not. A link marks an unknown retention time, repeats the invalid value of a setting, and asks for missing brokers and disks.
func LinkLosesGaps(s *scenario.Scenario) bool {
	_, problems := s.Input.Inventory.Review(inventory.Use{Overrides: s.Input.Settings})
	if slices.ContainsFunc(problems, func(p inventory.Problem) bool { _, _, isSetting := core.SettingOf(p.Key); return !isSetting }) {
		return true
	}
	l, _, _ := s.Link()
	return slices.ContainsFunc(gapsOnceCompleted(s, l), func(g gap.Gap) bool {
		return !slices.ContainsFunc(l.Topics, func(t link.FurtherTopic) bool {
			return t.Name != "" && t.Name == g.Of && g.Next.Key == "retention.ms" && t.Origins.Lists(link.Unknown, g.Next.Key)
		})
	})
}
