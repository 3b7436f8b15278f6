package solver

import (
	"errors"
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/units"
)

// refusal puts the reason why a problem cannot be searched into words. It returns any other error as it is.
func (w words) refusal(err error) error {
	switch reason := err.(type) {
	case *search.Unplaceable:
		return placementProblem(reason.Cause)
	case *search.RemoteLimitTooLow:
		return cluster.InputError("retention.bytes", "retention.bytes=%s deletes records of topic %q before its local retention time ends; raise it to at least %s",
			reason.Has.ShortText(), reason.Topic, w.problem.Units().SettingUp(reason.Needs))
	case *search.Unbounded:
		var errs []error
		for _, t := range reason.Topics {
			errs = append(errs, w.unbounded(t, reason.Simulated))
		}
		return errors.Join(errs...)
	}
	switch err {
	case search.ErrTooLarge:
		return cluster.InputError("topic.produce", "the topics exceed the limit of 2 EiB; lower the throughput or the retention")
	case search.ErrReservesTheSame:
		return cluster.InputError("retention.ms", "without a retention time, the throughput does not change what %s reserves; set retention.ms, such as 3d",
			w.problem.Service().Offer.Name)
	}
	return err
}

// placementProblem blames the brokers for replicas that cannot be placed.
func placementProblem(err error) error {
	if err == nil || err == usage.ErrStopped {
		return err
	}
	return cluster.InputError("brokers", "%v", err)
}

// unbounded returns the problem of a topic that does not reach a steady state. It names the cause, and the setting that would limit the
// topic.
func (w words) unbounded(t search.GrowingTopic, simulated units.Millis) *cluster.Problem {
	mistake := &cluster.Problem{Topic: t.Name, Setting: "horizon"}
	const orHorizon = "or set horizon to size for a fixed time"
	switch t.Cause {
	case search.UnknownKeys:
		return w.problem.AskForKeys(t.Name)
	case search.NothingCompacted:
		mistake.Text = fmt.Sprintf("topic %q never stops growing, because compaction removes nothing; check the key distribution and the log cleaner, %s", t.Name, orHorizon)
	case search.AwaitsPurge:
		mistake.Text = fmt.Sprintf("topic %q grows until its Kafka Streams application purges it; check that the application is running, %s", t.Name, orHorizon)
	case search.DistantSizeLimit:
		mistake.Text = fmt.Sprintf("topic %q does not reach retention.bytes in the time that can be simulated; set retention.ms, %s", t.Name, orHorizon)
	case search.NoRetention:
		if w.problem.Input().HasForm { // its form has a field for the horizon
			mistake.Text = fmt.Sprintf("topic %q grows without limit, by %s per day with replicas; enter the time to plan for (horizon), such as 3y, or limit the retention", t.Name, w.size(t.PerDay))
			break
		}
		mistake.Setting = "retention.ms"
		mistake.Text = fmt.Sprintf("topic %q has unlimited retention and grows by %s per day with its replicas; set retention.ms or retention.bytes, %s",
			t.Name, w.size(t.PerDay), orHorizon)
	case search.UploadQuota, search.UploadRate:
		key, remedy := fasterUploads(t.Cause)
		mistake.Setting = key
		mistake.Text = fmt.Sprintf("topic %q never stops growing, because uploads to remote storage fall behind; %s, %s", t.Name, remedy, orHorizon)
	case search.TooManySegments: // larger segments roll less often
		mistake.Text = fmt.Sprintf("topic %q is still growing after %s, the longest time that can be simulated; increase segment.bytes, %s", t.Name, format.Horizon(simulated), orHorizon)
	}
	return mistake
}

// fasterUploads returns the setting that limits the uploads of a partition, and a clause with the remedy. More partitions upload in
// parallel, but they share the quota of their broker.
func fasterUploads(bottleneck search.GrowthCause) (key, remedy string) {
	if bottleneck == search.UploadQuota {
		return upload.QuotaKey, fmt.Sprintf("raise %s, which all partitions of a broker share", upload.QuotaKey)
	}
	return "remote.upload.rate", "add partitions or raise remote.upload.rate"
}
