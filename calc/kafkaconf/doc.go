// Package kafkaconf reads Kafka's own files and tool output: server.properties, a broker's log, the --describe output of
// kafka-configs.sh, kafka-topics.sh and kafka-log-dirs.sh, and traffic series in CSV.
//
// [Detect] identifies the format, [Parse] reads a file, and [Result.Apply] copies one topic and its broker's defaults into
// a [calc.Input]. [ReadSeries] reads a traffic series. Values are read as Kafka reads them: a size has no unit, words are
// case-sensitive, and a # after a value is part of the value. Invalid values, skipped lines and storage settings that
// cannot be applied are reported in the result. A file from which nothing can be read is an error.
//
// Settings that do not affect disk usage or placement are ignored. Neither their values nor unrecognized lines are ever
// quoted in a message, because they may be secrets.
//
// Readers of other formats share [Normalize], [Redact] and [Assemble].
package kafkaconf
