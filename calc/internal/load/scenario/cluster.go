package scenario

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Cluster is all topics and brokers of a scenario, with the defaults of its service.
type Cluster struct {
	Description *cluster.Description
	Goals
	Service Service
	// Typed are the user's settings, without the goals and the service's options.
	Typed    conf.Edits
	Assumed  []core.Assumption // by the caller, and about the service
	Warnings []string
	Notices  []inventory.Notice // about the files; they are the first of the warnings
	Unused   []string           // as in [Review]

	source *Scenario
}

// Cluster returns all topics and brokers. The settings with one of the keys in open are left out, because the question is
// to find them. The error joins one [*cluster.Problem] per mistake; the result then has the warnings.
func (s *Scenario) Cluster(open ...string) (*Cluster, error) {
	return s.cluster(true, open, cluster.Options{})
}

// cluster is [Scenario.Cluster] with options for the merge. defaults selects those of the service.
func (s *Scenario) cluster(defaults bool, open []string, o cluster.Options) (*Cluster, error) {
	c := &Cluster{Goals: s.Goals, source: s}
	var errs []error
	for _, p := range s.Input.Problems {
		errs = append(errs, &cluster.Problem{Text: ArgumentText(p)})
	}
	for _, p := range s.InvalidGoals {
		errs = append(errs, cluster.InputError(p.Key, "%v", p))
	}
	if s.Input.Defaults != nil && s.Input.Defaults.Problems != nil { // further problems would be consequences
		return c, errors.Join(errs...)
	}
	var options conf.Edits
	for _, p := range s.Input.Settings {
		isOption := isAnyOption(p)
		switch {
		case isGoal(p):
		case isOfBrokers(p):
			c.Typed = append(c.Typed, p)
		case p.Is("for"):
			errs = append(errs, cluster.Invalid(p, "is not a setting", "use the flag --for"))
		case s.Input.isUnreadOption(p):
			errs = append(errs, cluster.InputError(p.Key, "%v", optionProblem(p)))
		case isOption && s.Input.ServiceID == "" && s.Input.Inventory.Service == "":
			hint := "select a service, or remove it"
			if p.Is("storage") {
				hint = "use disk for the size of each broker's disk, or select a service"
			}
			errs = append(errs, cluster.Invalid(p, "applies only to a managed service", hint))
		case isOption:
			options = append(options, p)
		case p.Topic == "" && !notation.IsKey(p.Key) && notation.Nearest(p.Key) != core.NearestKey(strings.ToLower(p.Key)):
			errs = append(errs, cluster.Invalid(p, core.ProblemUnknownSetting, fmt.Sprintf("did you mean %s?", notation.Nearest(p.Key))))
		default:
			c.Typed = append(c.Typed, p)
		}
	}
	if c.Service.used = inventory.ServiceOptions; defaults {
		c.Service.used, o.Defaults = 0, s.serviceDefaults(&c.Service, options)
	}
	m := s.mergeOrTake(without(c.Typed, func(p conf.Edit) bool { return p.Is(open...) }), o)
	c.Service.running = s.todayOn(c.Service.Offer, nil)
	m.Use.Parts |= c.Service.used
	c.Notices, _ = m.Inventory.Review(m.Use) // the next line reports the problems
	warnings, err := m.Review()
	for _, p := range cluster.ProblemsOf(err) { // the merge may find the same mistake again
		errs = slices.DeleteFunc(errs, func(known error) bool { return known.Error() == p.Error() })
	}
	c.Description, c.Warnings, c.Unused = m.Description, append(warnings, c.Service.warnings...), m.Unused
	cluster.SetUnits(c.Description, s.Units)
	if offer := c.Service.Offer; offer != nil && !offer.Fills && !c.Typed.Has("volumes") {
		cluster.JoinDirs(c.Description) // a managed broker has one disk
	}
	if s.Today().DiskUsed() != "" { // that includes the service's own space
		c.Service.Limits.Overhead = 0
	}
	c.Assumed = slices.Concat(s.Input.Assumed, c.Service.Assumptions())
	if err = errors.Join(append(errs, err, c.Service.err)...); err != nil {
		return c, err
	}
	return c, c.completeFiles(s.Input.DirSize, s.Input.Feed)
}

// completeFiles applies [Input.DirSize] and [Input.Feed].
func (c *Cluster) completeFiles(dirSize, feed string) error {
	if dirSize != "" {
		size, err := units.ParseBytes(dirSize)
		if err != nil {
			return fmt.Errorf("size: %w", err)
		}
		c.Description.SizeDirs(size)
	}
	if feed == "" {
		return nil
	}
	rate, err := units.ParseRate(feed)
	if err == nil {
		err = c.Description.FeedPresent(rate)
	}
	if err != nil {
		return fmt.Errorf("throughput: %w", err)
	}
	return nil
}

// ShareStorage adapts the brokers to a service that does not sell a disk per broker, for a question about each broker.
func (c *Cluster) ShareStorage() {
	svc := &c.Service
	svc.useOwnSpace(c.source, c.Description)
	switch {
	case svc.Limits.Scope == provider.InstanceStorage && c.Typed.Has("disk") && len(c.Description.Brokers) > 0:
		brokers := cluster.BrokersOf(c.Description)
		c.Description.Brokers = brokers.WithDisk(brokers.Disk() / units.Bytes(len(c.Description.Brokers))).Brokers
		c.Warnings = append(c.Warnings, fmt.Sprintf("at %s, disk is the storage of the whole instance; the brokers share it equally", svc.Offer.Name))
	case svc.Offer != nil && (!svc.PerBroker() || svc.Offer.AlwaysTiered):
		c.Warnings = append(c.Warnings, fmt.Sprintf("%s manages the brokers' disks itself; the sizes are those that Apache Kafka would need", svc.Offer.Name))
	}
}

// useOwnSpace puts the space that the service uses itself on each disk, as other data. A measured usage includes it.
func (svc *Service) useOwnSpace(s *Scenario, d *cluster.Description) {
	if own := svc.Limits.Overhead; own > 0 && s.Today().DiskUsed() == "" {
		cluster.UseOnEachDisk(d, own)
	}
	svc.Limits.Overhead = 0
}

// ArgumentText formats a problem with a flag or a file, without its hint.
func ArgumentText(p *units.FieldError) string {
	subject := strings.TrimSpace(p.Key + " " + p.Value)
	if p.Value != "" && (p.Key == "--config" || p.Key == "--series") {
		subject = p.Value
	} else if p.Key == "--config" && p.Hint == "" || subject == "" {
		return p.Problem
	}
	return subject + ": " + p.Problem
}

func invalid(p conf.Edit, problem, hint string) *units.FieldError {
	return &units.FieldError{Key: p.Target(), Value: p.Value, Problem: problem, Hint: hint}
}
