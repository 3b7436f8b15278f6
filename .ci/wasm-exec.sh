#!/usr/bin/env bash
# wasm-exec.sh PROGRAM [ARGUMENTS] runs a GOARCH=wasm test binary in Node.js, for go test -exec.
# Go's wasm runtime allows only a few kilobytes of arguments and environment, so most variables are dropped.
set -euo pipefail
keep=(PATH="$PATH")
for name in TMPDIR CI GOGC GOMAXPROCS ${!RAPID_*}; do
	if [ -n "${!name:-}" ]; then keep+=("$name=${!name}"); fi
done
exec env -i "${keep[@]}" "$(go env GOROOT)/lib/wasm/go_js_wasm_exec" "$@"
