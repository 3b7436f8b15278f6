package observe

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/inventory"
)

func TestIncidents(t *testing.T) {
	const (
		start   = "INFO Starting the log cleaner"
		thread0 = "INFO [kafka-log-cleaner-thread-0]: Starting"
		thread1 = "INFO [kafka-log-cleaner-thread-1]: Starting"
		started = "INFO [KafkaRaftServer nodeId=3] Kafka Server started"
		died    = "ERROR [kafka-log-cleaner-thread-0]: Error due to"
		stopped = "INFO [kafka-log-cleaner-thread-0]: Stopped"
		marked  = "WARN [kafka-log-cleaner-thread-0]: Unexpected exception thrown when cleaning log Log(dir=/d/a.b-c-12). " +
			"Marking its partition (a.b-c-12) as uncleanable"
		full    = "ERROR Error while appending records to t-1 in dir /d\r\njava.io.IOException: No space left on device"
		offline = "WARN [ReplicaManager broker=2] Stopping serving replicas in dir /d"
		emptied = "WARN [LogLoader partition=t-1, dir=/d] Found invalid offset during recovery. " +
			"Deleting the corrupt segment and creating an empty one with starting offset 7"
	)
	log := func(name string, hour int, lines ...string) inventory.Source {
		var text strings.Builder
		for i, line := range lines {
			container, message, ok := strings.Cut(line, "|")
			if ok {
				text.WriteString(container + " | ")
				line = message
			}
			fmt.Fprintf(&text, "[2026-10-13 %02d:%02d:00,000] %s\r\n", hour, i, line)
		}
		return inventory.Source{Name: name, Data: []byte(text.String())}
	}
	one := func(lines ...string) []inventory.Source { return []inventory.Source{log("server.log", 0, lines...)} }
	for name, c := range map[string]struct {
		files []inventory.Source
		want  string
	}{
		"a clean shutdown":              {one(start, thread0, stopped), ""},
		"the thread dies":               {one(start, thread0, died, stopped), "died "},
		"an excerpt":                    {one(died), "died "},
		"another thread lives":          {one(start, thread0, thread1, died), ""},
		"a partition is skipped":        {one(start, thread0, marked), "skipped a.b-c-12"},
		"before the start has ended":    {one(start, thread0, marked, started), "skipped a.b-c-12 on 3"},
		"a later start":                 {one(marked, died, start, thread0), ""},
		"a start undoes no loss":        {one(emptied, start, started), "emptied t-1 on 3"},
		"a write fails":                 {one(started, full, full), "full  on 3"},
		"a start after it":              {one(full, start, started), ""},
		"a start that does not end":     {one(full, start), "full "},
		"a start in a newer file":       {[]inventory.Source{log("server.log", 2, started), log("broker-3.log", 1, full)}, ""},
		"a start without the directory": {one("ERROR Error while loading log dir /d (kafka.log.LogManager)", started), "full  on 3"},
		"a start after a failed start":  {one("ERROR Error while loading log dir /d", "ERROR Shutdown broker because all log dirs in /d have failed", started), ""},
		"a start after a fatal error":   {one("ERROR Error while loading log dir /d", "ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)", started), ""},
		"a start after a kill":          {one("ERROR Error while loading log dir /d", "INFO Registered kafka:type=kafka.Log4jController MBean", started), ""},
		"the error before the ID":       {[]inventory.Source{{Name: "all.log", Data: slices.Concat(log("", 1, started).Data, log("", 2, full).Data, log("", 2, offline).Data)}}, "full  on 2"},
		"a start with ZooKeeper":        {one(full, "INFO [KafkaServer id=3] started (kafka.server.KafkaServer)"), ""},
		"an earlier start below it":     {[]inventory.Source{{Name: "server.log", Data: slices.Concat(log("", 2, full).Data, log("", 1, started).Data)}}, "full  on 3"},
		"a later start above it":        {[]inventory.Source{{Name: "server.log", Data: slices.Concat(log("", 2, started).Data, log("", 1, full).Data)}}, ""},
		"a shell has no space":          {one("bash: cannot create temp file: No space left on device"), ""},
		"another container starts":      {one("kafka-1|"+died, "kafka-2|"+start), "died "},
		"a start in another file":       {[]inventory.Source{log("server.log", 2, started), log("broker-3-cleaner.log", 1, died)}, ""},
		"two brokers in one file":       {one("INFO [BrokerServer id=2] Starting broker", full, started), "full  on 2"},
		"the ID in the failure":         {one(offline, started), "full  on 2"},
		"a rotated log":                 {[]inventory.Source{log("server.log.1", 1, offline), log("server.log", 2, "INFO [KafkaServer id=2] started")}, ""},
		"another pod starts":            {[]inventory.Source{{Name: "pods.log", Data: []byte("[pod/k-2/kafka] [2026-10-13 01:00:00,000] ERROR Stopping serving logs in dir /d\n[pod/k-3/kafka] [2026-10-13 02:00:00,000] " + started)}}, "full "},
		"another broker starts":         {[]inventory.Source{log("broker-1.log", 1, died), log("server.log", 2, started)}, "died  on 1"},
	} {
		incidents := Split(c.files, nil).begin().incidents(false)
		var got []string
		for _, i := range incidents {
			text := map[IncidentKind]string{Emptied: "emptied ", Uncleanable: "skipped ", CleanerDied: "died ", DirFailed: "full "}[i.Kind] + i.Replica()
			if i.Broker != nil {
				text += fmt.Sprint(" on ", *i.Broker)
			}
			got = append(got, text)
		}
		assert.Equal(t, c.want, strings.Join(got, ", "), name)
	}
}

// Kafka's report is the incident, whatever the operating system adds.
func TestGuardsFailedLogDirectory(t *testing.T) {
	const channel = " (org.apache.kafka.storage.internals.log.LogDirFailureChannel)"
	errors := map[string]string{
		"": "",
		"java.io.IOException: Disk quota exceeded":                                          "Disk quota exceeded",
		"java.io.IOException: Auf dem Gerät ist kein Speicherplatz mehr verfügbar":          "Auf dem Gerät ist kein Speicherplatz mehr verfügbar",
		"java.io.FileNotFoundException: /d/a b/x.tmp (Read-only file system)":               "Read-only file system",
		"java.nio.file.FileSystemException: /d/a b/t-1/0.log: Too many open files":          "Too many open files",
		"java.nio.file.AccessDeniedException: /d/a b/t-1":                                   "AccessDeniedException",
		"KafkaStorageException: failed\nCaused by: java.io.IOException: Input/output error": "Input/output error",
		"java.io.IOException: No space left on device":                                      "No space left on device",
	}
	for line, dirs := range map[string][]string{
		"ERROR Error while appending records to t-1 in dir /d/a b" + channel:                                                   {"/d/a b"},
		`ERROR Error while rolling log segment for t-1 in dir C:\kafka\logs`:                                                   {`C:\kafka\logs`},
		"ERROR Error while writing to checkpoint file /d/replication-offset-checkpoint" + channel:                              {"/d"},
		"ERROR Failed to clean up log for t-1 in dir /d due to IOException" + channel:                                          {"/d"},
		"ERROR Something new has failed" + channel:                                                                             nil,
		"WARN [ReplicaManager broker=1] Stopping serving replicas in dir /d with uuid x because the log directory has failed.": {"/d"},
		"WARN Stopping serving logs in dir /d (kafka.log.LogManager)":                                                          {"/d"},
		"ERROR Shutdown broker because all log dirs in /d, /e have failed (kafka.log.LogManager)":                              {"/d", "/e"},
		"ERROR Shutdown broker because the metadata log dir /d has failed":                                                     {"/d"},
	} {
		for exception, want := range errors {
			log := "[2026-10-13 10:00:00,000] " + line + "\n" + exception + "\n[2026-10-13 10:00:01,000] WARN later\njava.io.IOException: Broken pipe\n"
			incidents := Split([]inventory.Source{{Name: "server.log", Data: []byte(log)}}, nil).begin().incidents(false)
			if assert.Len(t, incidents, 1, log) {
				i := incidents[0]
				assert.Equal(t, []any{DirFailed, dirs, want, strings.Contains(want, "No space")}, []any{i.Kind, i.Dirs, i.Error, i.NoSpace}, log)
			}
		}
	}
}
