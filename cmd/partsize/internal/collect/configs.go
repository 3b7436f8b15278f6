package collect

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// topicsPerRequest limits a DescribeConfigs response to about 2 MB.
const topicsPerRequest = 1000

var errNoAnswer = errors.New("the response omits the requested item")

func (s *scan) readBrokerConfig(ctx context.Context, b *broker) {
	req := &kmsg.DescribeConfigsRequest{Resources: []kmsg.DescribeConfigsRequestResource{
		{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: strconv.Itoa(int(b.ID))},
	}}
	response, err := request[*kmsg.DescribeConfigsResponse](ctx, s, b, req)
	if err == nil {
		if err = errNoAnswer; len(response.Resources) == 1 {
			err = kerr.ErrorForCode(response.Resources[0].ErrorCode)
		}
	}
	if err != nil {
		s.gapFor(gapBrokerConfig, err).broker(b)
		return
	}
	b.Config = map[string]string{}
	for _, c := range response.Resources[0].Configs {
		if isStorageConfig(&c, kafkaconf.IsBrokerSetting(c.Name) || c.Name == "transaction.max.timeout.ms") {
			b.Config[c.Name] = *c.Value
		}
	}
}

// readTopicConfigs asks one broker for all topics, so that the inherited values agree.
func (s *scan) readTopicConfigs(ctx context.Context) {
	s.report(Progress{Step: "reading topic configs", Total: 1})
	s.topicDefaults = map[string]string{}
	for topics := range slices.Chunk(sortedValues(s.topics), topicsPerRequest) {
		req := kmsg.NewPtrDescribeConfigsRequest()
		for _, t := range topics {
			req.Resources = append(req.Resources,
				kmsg.DescribeConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: t.Name})
		}
		var response *kmsg.DescribeConfigsResponse
		var err error
		attempts := 0
		s.anyBroker(func(b *broker) bool {
			response, err = request[*kmsg.DescribeConfigsResponse](ctx, s, b, req)
			attempts++
			return err == nil || attempts == 3
		})
		if err != nil {
			for _, t := range topics {
				s.gapFor(gapTopicConfig, err).topic(t)
			}
			continue
		}
		for i := range response.Resources {
			s.applyTopicConfig(&response.Resources[i], response.Version)
		}
	}
}

func (s *scan) applyTopicConfig(resource *kmsg.DescribeConfigsResponseResource, version int16) {
	t := s.topics[resource.ResourceName]
	if t == nil {
		return
	}
	if err := kerr.ErrorForCode(resource.ErrorCode); err != nil {
		s.gapFor(gapTopicConfig, err).topic(t)
		return
	}
	t.Config = map[string]string{}
	for _, c := range resource.Configs {
		row, _, known := core.SettingOf(c.Name)
		if !isStorageConfig(&c, known && (row.Group != core.NoEffect || c.Name == "min.insync.replicas")) {
			continue
		}
		override := c.Source == kmsg.ConfigSourceDynamicTopicConfig || version == 0 && !c.IsDefault
		if shared, ok := s.topicDefaults[c.Name]; override || ok && shared != *c.Value {
			t.Config[c.Name] = *c.Value
		} else {
			s.topicDefaults[c.Name] = *c.Value
		}
	}
}

var plainValue = regexp.MustCompile(`^(?:-?\d{1,19}|true|false)$`)

// isStorageConfig reports whether a config belongs in a snapshot. Of the keys that Partsize does not know, such as
// confluent.tier.enable, only numbers and flags do.
func isStorageConfig(c *kmsg.DescribeConfigsResponseResourceConfig, known bool) bool {
	if c.IsSensitive || c.Value == nil || kafkaconf.IsSecret(c.Name) {
		return false
	}
	return known || plainValue.MatchString(*c.Value) && kafkaconf.IsStorageKey(c.Name)
}

// topicConfig returns the value that applies to a topic, or "".
func (s *scan) topicConfig(t *topic, key string) string {
	if value, ok := t.Config[key]; ok || t.Config == nil {
		return value
	}
	return s.topicDefaults[key]
}

// isTiered reports whether a topic's config enables the remote storage of Kafka, Confluent or Redpanda.
func (s *scan) isTiered(t *topic) bool {
	keys := []string{"remote.storage.enable", "confluent.tier.enable", "redpanda.remote.read", "redpanda.remote.write"}
	return slices.ContainsFunc(keys, func(key string) bool { return strings.EqualFold(s.topicConfig(t, key), "true") })
}
