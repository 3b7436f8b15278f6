package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

const scaledCluster = `resource "aws_msk_cluster" "main" {
  number_of_broker_nodes = 3
  broker_node_group_info {
    ebs_volume_size = 500
  }
}
resource "aws_appautoscaling_target" "disk" {
  scalable_dimension = "kafka:broker-storage:VolumeSize"
  resource_id        = aws_msk_cluster.main.arn
  max_capacity       = 700
}
resource "aws_appautoscaling_policy" "disk" {
  scalable_dimension = "kafka:broker-storage:VolumeSize"
  resource_id        = aws_msk_cluster.main.arn
  target_tracking_scaling_policy_configuration {
    target_value = 70
  }
}
`

func TestPastedAutoscalingReachesThePlan(t *testing.T) {
	t.Parallel()
	p := open(t, store.EmptyChangeLink())
	p.engine.ReadAll = readAllAsJSON
	pasted := p.readForPlan(scaledCluster)
	require.Empty(t, pasted.Errors)
	assert.Contains(t, strings.Join(pasted.Warnings, " "), "starting size")
	p.Plan.AddTopics(nil, p.Plan.PastedFields(pasted))
	p.Plan.Enter(view.TodayField("disk.used"), "58%")
	p.Plan.Enter(view.TodayField("disk.growth"), "2GiB/day")
	// 410 GiB remain up to the maximum.
	assert.Regexp(t, `maximum of 700 GiB after 20[45] d`, p.headline())
	assert.Equal(t, p.headline(), p.savedAndOpened().headline())
}
