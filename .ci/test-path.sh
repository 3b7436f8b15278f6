#!/bin/sh
# test-path.sh prints PATH with one more entry, which does not exist and which changes when a program is installed or removed.
# Go reuses a test's result until a variable that it has read changes, and ignores files outside the module. Without that entry,
# a test that was skipped for a missing tool would stay skipped.
set -eu

programs=$(
	IFS=:
	for dir in $PATH; do
		ls "$dir" 2>/dev/null || true
	done | cksum
)
echo "$PATH:/nonexistent/programs-${programs%% *}"
