// Package collected reads partsize-collect/1, the output of collect.sh. It is a stored format: saved files must open in every
// later release. Its parts are, in order:
//
//   - "# partsize-collect/1", "== HOST" and "# DATE UTC".
//   - "# no Kafka process …", if no process with this properties file is visible. The broker may still run.
//   - The output of df -Pk for each volume with a log directory or the metadata log. From 95 %, it also has the root volume and that
//     of Kafka's own logs, unless they are read-only.
//   - "# inodes: 100% used on MOUNT", if a volume with a log directory uses at least 99 % of its inodes.
//   - "# du -xak MOUNT" and its rows: for each volume with a log directory, the ten largest entries of at least 1 MiB beside the log
//     directories. A folder with a meta.properties counts as a log directory.
//   - For each log directory: node.id= or broker.id=, and cluster.id= if its meta.properties has one. Then "# link: DIR -> PATH" if
//     its real path differs, and the output of ls -lR --full-time without indexes and snapshots.
//   - "# open: BYTES bytes, /proc/PID/fd/N (NAME), PATH (deleted)" for each deleted file of about 10 MB or more that is still open on
//     one of the volumes, with one of its processes. The name can be missing.
//   - "# From FILE" and the settings node.id, broker.id, broker.rack, metadata.log.dir, and those that start with log.dir,
//     log.retention, log.roll, log.segment or log.clean.
//   - The output of kafka-topics, kafka-configs and kafka-log-dirs, for all brokers.
//   - "# broker ID: KEY=VALUE" with each running broker's broker.rack and cordoned.log.dirs, and no other broker config.
//   - "# partsize-collect end", which shows that the output was not cut off.
//
// A step that fails prints "# failed: WHAT: REASON" in its place.
package collected
