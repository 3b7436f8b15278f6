package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestTodayAndTryHaveTheEditionOfTheHeadline(t *testing.T) {
	t.Parallel()
	for _, days := range [][2]string{{"5d", "11d"}, {"11d", "5d"}, {"3d", "5d"}} {
		v := visit(t, "service=apsaramq&partitions=7&disk=2.5TB&produce=90kB/s&retention.ms="+days[0]+"&try=retention.ms%3D"+days[1])
		assert.Contains(t, v.text("sentence"), "from "+v.text("all")+" to "+v.text("all-try"), days)
	}
}

func TestSafeMetadataDoesNotLeadBesideAnUnexplainedAge(t *testing.T) {
	t.Parallel()
	const topic = "remote.storage.enable=true&retention.ms=33d&" + view.MetadataRetention + "=50d"
	assert.Regexp(t, "^[^.]*Remote data is safe.*Tiered storage", visit(t, topic).text("sentence"))
	assert.Regexp(t, "^[^.:]*not 200 days", visit(t, topic+"&oldest.record=200d").text("sentence"))
}
