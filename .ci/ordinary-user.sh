#!/bin/sh
# Root passes checks of permissions that others fail. So, as root, this script repeats the tests that start shells or open sockets
# as a user without rights. That user may have no access to the clone or to Go, and gets a copy with compiled tests.
set -eu
cd "$(dirname "$0")/.."
if [ "$(id -u)" != 0 ] || [ "$(uname)" != Linux ]; then
	echo "This step is only for root on Linux."
	exit 0
fi

# Most tests of the CLI only calculate. The others are in the files of collect.sh, or in a file with one of these calls.
calls='exec\.(Command|LookPath)|kfake\.|net\.Listen|os\.(Chmod|Symlink|Gete?uid)'
cli=$({ ls cmd/partsize/script*_test.go && grep -lE "$calls" cmd/partsize/*_test.go; } | grep -v /cases_test.go |
	xargs sed -n 's/^func \(Test[A-Za-z0-9_]*\)(t .*/^\1$|/p' | tr -d '\n')

# PACKAGE, or PACKAGE:TESTS if few of its tests do so.
selected="cmd/partsize:$cli^TestScripts$/^(directory|docs|help|replay) cmd/partsize/internal/collect cmd/conformance calc/export
	calc/internal/markup/advice calc/answer:CommandOfAStep calc/internal/question/scan:NamesStayText"
user=54321 # not nobody, which a user namespace shows in place of every other owner

home=$(env -u TMPDIR mktemp -d)
trap 'rm -rf "$home"' EXIT
mkdir "$home/clone"
cp -R .ci .github app calc cmd docs web go.mod Makefile LICENSE ./*.md "$home/clone"
set -f
packages=
for entry in $selected; do packages="$packages ./${entry%:*}"; done
make -s test-native TESTFLAGS="-c -ldflags=-s -o $home/" PACKAGES="$packages"
chown -R $user:$user "$home"

status=0
for entry in $selected; do
	package=${entry%:*}
	tests=${entry#"$package"}
	printf '%s: ' "$package"
	env -i -C "$home/clone/$package" CI=true HOME="$home" PATH=/usr/local/bin:/usr/bin:/bin \
		setpriv --reuid $user --regid $user --clear-groups "$home/${package##*/}.test" -test.timeout 30m -test.run "${tests#:}" || status=1
done
exit $status
