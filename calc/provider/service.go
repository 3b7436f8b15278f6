package provider

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// Service is a managed Kafka service or a Kafka-compatible product, with its rules.
type Service struct {
	ID       string
	Name     string
	Plans    []Plan      // empty if the service has a single plan
	Defaults conf.Edits  // topic defaults that differ from Kafka's
	Aliases  []core.Pair // names that the service uses for Kafka's keys: name, key
	Rules    []Rule
	// TopicDefaults apply to some topics only, and override Defaults.
	TopicDefaults []TopicDefault
	// Fills reports that a disk can fill up and that no rule covers this, so Kafka's own behaviour applies.
	Fills bool
	// Cleans reports that the service deletes data by disk usage, as [PlayDisk] simulates.
	Cleans bool
	// LocalTarget reports that local retention is only a target, as in Redpanda. It may exceed the total retention, and
	// compacted topics can be tiered.
	LocalTarget bool
	// AlwaysTiered reports that the service decides what stays on the disk, except for compacted topics, which stay entirely.
	AlwaysTiered bool
	// Zoned reports that a cluster spans two or three availability zones, with the same number of brokers in each.
	Zoned bool
	// SellsGiB reports that a disk is ordered and billed in GiB, even where the console writes GB.
	SellsGiB bool `json:"-"`
}

// Plan is a pricing plan or tier of a service.
type Plan struct {
	ID, Name string
	Options  conf.Edits // default instance options
	Defaults conf.Edits // these override [Service.Defaults]
	// TopicDefaults apply to some topics only, and override Defaults.
	TopicDefaults []TopicDefault
	// Upgrades are the IDs of larger plans that a fix may propose, smallest first.
	Upgrades []string
}

// TopicDefault is a service's default for one kind of topic.
type TopicDefault struct {
	When       When
	Key, Value string
}

// Services returns all services, starting with self-managed Kafka.
func Services() []*Service { return slices.Clone(services) }

var services = []*Service{
	&apacheKafka, &ibmEventStreams, &apsaraMQ, &amazonMSK, &confluentCloud, &aiven, &redpanda, &eventHubs, &googleKafka,
	&ociStreaming, &instaclustr, &strimzi, &hdInsight, &huaweiDMS, &tencentCKafka, &yandexKafka, &selectel, &doubleCloud,
}

// apacheKafka is the default service. It has no rules beyond Kafka's own.
var apacheKafka = Service{ID: "apache-kafka", Name: "Self-managed Apache Kafka", Fills: true}

// ServiceOf finds a service by its ID, or by the first words of its ID or name if no other service starts with them. It ignores case.
// The error is a [*units.FieldError] that suggests the closest ID.
func ServiceOf(id string) (*Service, error) {
	low := asID(id)
	if s := serviceNamed(low); s != nil {
		return s, nil
	}
	e := &units.FieldError{Key: "service", Value: id, Problem: "unknown service", Hint: "the services are " + ids()}
	if s, plan := serviceWithPlan(low); s != nil { // Nearest stays empty, because the ID alone would select another plan
		e.Hint = fmt.Sprintf("did you mean --service %s plan=%s?", s.ID, plan)
	} else if near := closest(low, allNames()); near != "" {
		e.Nearest, e.Hint = near, fmt.Sprintf("did you mean %s? the services are %s", near, ids())
	}
	return nil, e
}

// serviceNamed returns the service that a name in the form of an ID selects, or nil.
func serviceNamed(low string) *Service {
	for _, s := range services {
		if s.ID == low || s.ID == shortNames[low] {
			return s
		}
	}
	starting := slices.DeleteFunc(Services(), func(s *Service) bool {
		return !strings.HasPrefix(s.ID, low+"-") && !strings.HasPrefix(asID(s.Name)+"-", low+"-")
	})
	if len(starting) == 1 {
		return starting[0]
	}
	return nil
}

// serviceWithPlan reads the name of a service followed by one of its plans, such as msk-serverless. The service is nil for any other text.
func serviceWithPlan(low string) (_ *Service, plan string) {
	for _, s := range services {
		for _, p := range s.Plans {
			if name, found := strings.CutSuffix(low, "-"+p.ID); found && serviceNamed(name) == s {
				return s, p.ID
			}
		}
	}
	return nil, ""
}

// asID writes a name in the form of an ID.
func asID(name string) string {
	return strings.ReplaceAll(strings.ReplaceAll(strings.ToLower(strings.TrimSpace(name)), " ", "-"), "_", "-")
}

// shortNames maps the usual names of services and their vendors to their IDs.
var shortNames = map[string]string{
	"msk": "amazon-msk", "aws-msk": "amazon-msk", "ibm": "ibm-event-streams", "event-streams": "ibm-event-streams",
	"event-hubs": "azure-event-hubs", "eventhubs": "azure-event-hubs",
	"aws": "amazon-msk", "gcp": "google-managed-kafka", "oracle": "oci-streaming", "alibaba": "apsaramq", "apsara": "apsaramq",
	"aliyun": "apsaramq",
}

func allNames() iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, s := range services {
			if !yield(s.ID) {
				return
			}
		}
	}
}

func ids() string { return strings.Join(slices.Collect(allNames()), ", ") }

// closest returns the candidate with the longest match for word, or "" if none is close. A match is a common prefix, the word within the
// candidate, or a part of the candidate within the word.
func closest(word string, candidates iter.Seq[string]) string {
	const (
		tooShort     = 2 // a match of this many letters or fewer is no suggestion
		shortestPart = 4 // of a part of an ID that identifies it
	)
	best, most := "", tooShort
	for c := range candidates {
		same := 0
		for same < min(len(c), len(word)) && c[same] == word[same] {
			same++
		}
		// A candidate that contains the whole word beats any prefix: "hubs" means azure-event-hubs.
		if len(word) > tooShort && strings.Contains(strings.ReplaceAll(c, "-", ""), strings.ReplaceAll(word, "-", "")) {
			same = len(word) + 1
		}
		// The word may also contain a part of the candidate: "my-confluent" means confluent-cloud.
		for part := range strings.SplitSeq(c, "-") {
			if len(part) >= shortestPart && strings.Contains(word, part) {
				same = max(same, len(part))
			}
		}
		if same > most {
			best, most = c, same
		}
	}
	return best
}

// plan finds a plan by its ID. An empty ID selects the first plan.
// The plan is never nil: with an error it is the default one, so that a check can continue.
func (s *Service) plan(id string) (*Plan, error) {
	if len(s.Plans) == 0 {
		if id == "" {
			return &Plan{}, nil
		}
		return &Plan{}, &units.FieldError{Key: "plan", Value: id, Problem: "is not used, because Partsize knows no plans of " + s.Name,
			Hint: "remove this option, and set the brokers and their storage instead"}
	}
	var all []string
	for i := range s.Plans {
		if p := &s.Plans[i]; id == "" || strings.EqualFold(p.ID, strings.TrimSpace(id)) {
			return p, nil
		}
		all = append(all, s.Plans[i].ID)
	}
	e := &units.FieldError{Key: "plan", Value: id, Problem: "is not a plan of " + s.Name, Hint: "the plans are " + strings.Join(all, ", ")}
	e.Nearest = closest(strings.ToLower(id), slices.Values(all))
	return &s.Plans[0], e
}

// RuleOf finds a rule by its ID.
func (s *Service) RuleOf(id string) (*Rule, bool) {
	i := slices.IndexFunc(s.Rules, func(r Rule) bool { return r.ID == id })
	if i < 0 {
		return nil, false
	}
	return &s.Rules[i], true
}

func (r *Rule) holdsFor(plan string) bool { return len(r.Plans) == 0 || slices.Contains(r.Plans, plan) }

// RunsKafka reports whether the brokers are Apache Kafka, and not only compatible with its clients. The service may be nil.
func (s *Service) RunsKafka() bool {
	return s == nil || !slices.Contains([]string{"redpanda", "azure-event-hubs", "oci-streaming"}, s.ID)
}

// HasSegments reports whether the logs have segments that Kafka's settings control. The service may be nil.
func (s *Service) HasSegments() bool { return s.RunsKafka() || s.ID == "redpanda" }

// CleansInPlaceOf reports whether the service's own cleanup takes the place of a setting. Its value is then no default.
func (s *Service) CleansInPlaceOf(key string) bool {
	return s.Cleans && keyset.OfServiceCleanup.Has(key)
}
