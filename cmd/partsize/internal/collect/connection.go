package collect

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"os"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

// allowedRequests has every request type that a scan sends, with the latest version that this package understands.
// [connection.send] refuses any other.
var allowedRequests = map[kmsg.Key]int16{
	kmsg.ApiVersions:                4,
	kmsg.SASLHandshake:              1,
	kmsg.SASLAuthenticate:           2,
	kmsg.Metadata:                   12,
	kmsg.DescribeConfigs:            4,
	kmsg.DescribeLogDirs:            5,
	kmsg.ListOffsets:                9,
	kmsg.ListPartitionReassignments: 0,
	kmsg.ListGroups:                 5,
	kmsg.OffsetFetch:                9,
}

// maxFailures is the number of consecutive requests without a response after which a broker is left alone.
const maxFailures = 2

// connection sends requests to one address. Each has its own client, so that the library routes and repeats nothing.
type connection struct {
	config   *config
	address  string
	client   *kgo.Client
	versions *kversion.Versions // of the broker
	failures int                // consecutive requests without a response
	failure  error              // of the last one

	// These tell at which step a connection failed.
	lastRequest atomic.Int32
	answered    atomic.Bool
	offered     atomic.Pointer[chain] // nil unless the broker has asked for a client certificate
}

// open connects and authenticates, and returns the cluster's ID.
func open(ctx context.Context, config *config, address string) (*connection, string, *Error) {
	c := &connection{config: config, address: address}
	var options []kgo.Opt
	if config.sasl != nil {
		options = append(options, kgo.SASL(config.sasl))
	}
	var err error
	if c.client, err = c.newClient(ctx, options...); err != nil {
		return nil, "", &Error{StepConfig, config.describe(err)}
	}
	clusterID, err := c.greet(ctx)
	if err != nil {
		c.client.Close()
		return nil, "", c.diagnose(ctx, err)
	}
	return c, clusterID, nil
}

func (c *connection) newClient(ctx context.Context, options ...kgo.Opt) (*kgo.Client, error) {
	versions := kversion.Stable()
	for key, version := range allowedRequests {
		versions.SetMaxKeyVersion(key.Int16(), version)
	}
	return kgo.NewClient(append(options,
		kgo.WithContext(ctx), kgo.SeedBrokers(c.address), kgo.Dialer(c.dial), kgo.WithHooks(c), kgo.MaxVersions(versions),
		kgo.ClientID(c.config.clientID), kgo.DisableClientMetrics(), kgo.RequestTimeoutOverhead(c.config.timeout),
		kgo.MetadataMaxAge(time.Hour), kgo.ConnIdleTimeout(time.Minute),
	)...)
}

// greet reads the broker's versions and the cluster's ID.
func (c *connection) greet(ctx context.Context) (clusterID string, err error) {
	hello := kmsg.NewPtrApiVersionsRequest()
	hello.ClientSoftwareName, hello.ClientSoftwareVersion = "partsize", "1"
	response, err := c.send(ctx, hello)
	if err != nil {
		return "", err
	}
	versions := response.(*kmsg.ApiVersionsResponse)
	if err := kerr.ErrorForCode(versions.ErrorCode); err != nil {
		return "", err
	}
	c.versions = kversion.FromApiVersionsResponse(versions)
	response, err = c.send(ctx, &kmsg.MetadataRequest{Topics: []kmsg.MetadataRequestTopic{}})
	if err != nil {
		return "", err
	}
	return valueOf(response.(*kmsg.MetadataResponse).ClusterID), nil
}

// supports reports whether the broker accepts a version of a request.
func (c *connection) supports(key kmsg.Key, version int16) bool {
	latest, ok := c.versions.LookupMaxKeyVersion(key.Int16())
	return ok && latest >= version
}

func (c *connection) send(ctx context.Context, request kmsg.Request) (kmsg.Response, error) {
	if _, allowed := allowedRequests[kmsg.Key(request.Key())]; !allowed || c.versions != nil && !c.versions.HasKey(request.Key()) {
		return nil, errors.ErrUnsupported
	}
	// The client applies the timeout to each read and write. This one also covers a broker that throttles.
	ctx, cancel := context.WithTimeout(ctx, c.config.timeout+connectTimeout)
	defer cancel()
	return c.client.SeedBrokers()[0].Request(ctx, request)
}

// request sends a request to a broker, and releases s.mu meanwhile. It tries again once if the connection breaks.
func request[R kmsg.Response](ctx context.Context, s *scan, b *broker, req kmsg.Request) (response R, err error) {
	c := b.conn
	if c.failures >= maxFailures {
		return response, c.failure
	}
	s.mu.Unlock()
	defer s.mu.Lock()
	answer, err := c.send(ctx, req)
	if err != nil && !isTimeout(err) {
		answer, err = c.send(ctx, req)
	}
	switch {
	case err == nil:
		c.failures = 0
		return answer.(R), nil
	case !errors.Is(err, errors.ErrUnsupported):
		c.failures, c.failure = c.failures+1, err
	}
	return response, err
}

func isTimeout(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded)
}

// dialError is a failure before the first request.
type dialError struct {
	step Step
	err  error
}

func (e *dialError) Error() string { return e.err.Error() }

func (e *dialError) Unwrap() error { return e.err }

func (c *connection) dial(ctx context.Context, network, address string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, min(connectTimeout, c.config.timeout))
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, &dialError{StepConnect, err}
	}
	if c.config.tls == nil {
		return conn, nil
	}
	host, _, _ := net.SplitHostPort(address)
	secure := tls.Client(conn, c.config.tls.forHost(host, c.offered.Store))
	if err := secure.HandshakeContext(ctx); err != nil {
		conn.Close()
		return nil, &dialError{StepTLS, err}
	}
	return secure, nil
}

// OnBrokerWrite implements [kgo.HookBrokerWrite].
func (c *connection) OnBrokerWrite(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, _ error) {
	c.lastRequest.Store(int32(key))
}

// OnBrokerRead implements [kgo.HookBrokerRead].
func (c *connection) OnBrokerRead(_ kgo.BrokerMetadata, _ int16, _ int, _, _ time.Duration, err error) {
	if err == nil {
		c.answered.Store(true)
	}
}

// valueOf returns the value of a nullable field.
func valueOf[T any](pointer *T) (value T) {
	if pointer != nil {
		value = *pointer
	}
	return value
}
