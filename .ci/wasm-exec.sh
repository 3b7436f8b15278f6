#!/usr/bin/env bash
# wasm-exec.sh PROGRAM [ARGUMENTS] runs a test of GOARCH=wasm in Node, with its
# code rewritten as the site's is. For go test -exec; make test-wasm builds
# build/site for it.
set -euo pipefail
"$(dirname "$0")/../build/site" -pack "$1"
exec "$(go env GOROOT)/lib/wasm/go_js_wasm_exec" "$@"
