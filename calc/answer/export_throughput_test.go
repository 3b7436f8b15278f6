package answer_test

import (
	"strings"
	"testing"
)

func TestGuardsAnExportWaitsForTheLowerThroughput(t *testing.T) {
	const (
		today   = "throughput=10MB/s retention=3d partitions=24 replicas=3 brokers=6 disk=2TB " // at 66 %
		cut     = "--with throughput=2MB/s retention=152h"
		named   = "a:throughput=10MB/s b:throughput=1kB/s retention=3d partitions=24 replicas=3 brokers=6 disk=2TB "
		planned = "--plan=fit --format=all-kafka-topics brokers=6 disk=2TB a:topic.produce=10MB/s a:retention.ms=3d a:partitions=24 a:replication.factor=3 "
		comment = "^0 (#!/bin/sh )?# Lower the throughput first.*"
		fills   = "WARNINGS.*today's throughput, a disk is full in about 3[67] hours"
		waits   = "Lower the throughput"
	)
	checkExports(t, map[string]exportCase{
		"a longer retention precedes the cut":        {today + "topic.name=orders " + cut, comment + "retention.ms=547200000.*" + fills, "can fill a disk"},
		"so it does for a factor":                    {today + "--with throughput=0.2x retention=152h", comment + fills, ""},
		"so it does among several topics":            {named + "--with a:throughput=2MB/s a:retention=140h", comment + fills, ""},
		"so it does for a selected topic":            {named + "--topic=a --with throughput=2MB/s retention=140h", comment + fills, ""},
		"so it does in a resource":                   {today + "topic.name=orders --format=terraform " + cut, comment + fills, ""},
		"so it does in JSON":                         {today + "topic.name=orders --format=json " + cut, `^0 \{.*` + fills, ""},
		"so it does for a disk usage":                {"brokers=3 disk=1TB disk.used=70% retention=3d --with throughput=0.2x retention=5d", comment + "a disk is full", ""},
		"so it does beside a growth":                 {today + "disk.growth=100MB/day " + cut, comment + "a disk is full", ""},
		"so it does in a saved plan":                 {planned + "--with a:topic.produce=2MB/s a:retention.ms=152h", comment + fills, ""},
		"a new topic starts before the old one ends": {named + "--with a:throughput=1kB/s c:throughput=10MB/s c:partitions=24", comment + "--create", ""},
		"only the limit is exceeded":                 {today + "--with throughput=2MB/s retention=4d", comment + "the fullest disk reaches 8[78] %", "is full"},
		"a retention that fits today need not wait":  {today + "--with throughput=2MB/s retention=80h", "retention.ms=", waits},
		"nor need it in a saved plan":                {planned + "--with a:topic.produce=2MB/s a:retention.ms=80h", "retention.ms=", waits},
		"a shorter retention need not wait":          {strings.Replace(today, "3d", "9d", 1) + "--with throughput=2MB/s retention=8d", "retention.ms=", waits},
		"larger disks make the room":                 {today + cut + " disk=4TB", "Enlarge", waits},
		"a rise is no cut":                           {today + "--with throughput=12MB/s retention=152h", "can fill a disk", waits},
		"an unchanged throughput is no cut":          {today + "--with retention=152h", "can fill a disk", waits},
	})
}
