package provider

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheFirstWordsOfOneServiceNameIt(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]*Service{
		"confluent": &confluentCloud, "Amazon": &amazonMSK, "AWS": &amazonMSK, "google": &googleKafka, "Google Cloud": &googleKafka,
		"huawei": &huaweiDMS, "oracle": &ociStreaming, "alibaba": &apsaraMQ, "Azure HDInsight": &hdInsight,
		"azure": nil, "red": nil, "kafka": nil, "": nil, "-": nil,
	} {
		got, err := ServiceOf(name)
		assert.True(t, got == want, name)
		assert.Equal(t, want == nil, err != nil, name)
	}
}
