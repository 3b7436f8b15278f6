#!/usr/bin/env bash
# image.sh DIR VERSION builds the container image localhost/partsize:VERSION for amd64 and arm64 from the release
# archives in DIR. It needs buildah and the package ca-certificates of Debian or Ubuntu, and downloads nothing.
set -euo pipefail
if [ $# != 2 ]; then
	echo "usage: image.sh DIR VERSION" >&2
	exit 2
fi
dir=$1 version=$2 image=localhost/partsize:$2
context=$(mktemp -d)
trap 'rm -rf "$context"' EXIT

# Only Mozilla's list, because the system's bundle may also have private CAs.
awk 1 /usr/share/ca-certificates/mozilla/*.crt >"$context/ca-certificates.crt"
cp /usr/share/doc/ca-certificates/copyright "$context/CA-CERTIFICATES-LICENSE"

buildah manifest rm "$image" >/dev/null 2>&1 || true
for arch in amd64 arm64; do
	tar -xzf "$dir/partsize_${version}_linux_$arch.tar.gz" -C "$context" --strip-components 1
	chmod -R a+rX "$context"
	buildah build --quiet --platform "linux/$arch" --manifest "$image" --timestamp 0 \
		--label org.opencontainers.image.source="https://github.com/${GITHUB_REPOSITORY:-partsize/partsize}" \
		--label org.opencontainers.image.version="$version" \
		--label org.opencontainers.image.licenses=Apache-2.0 \
		--file "$(dirname "$0")/Containerfile" "$context"
done
