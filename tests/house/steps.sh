#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What .ci/run asks make to do.  A copy of it runs with stand-ins for make and for the programs that install packages.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/functions
. "$tree/tests/cli/functions"

stand_in() {            # FILE COMMAND
    printf '#!/bin/sh\n%s\n' "$2" > "$1"
    chmod +x "$1"
}

mkdir -p bin .ci tests/released/{1.9.0,1.10.0}
cp "$tree/.ci/run" .ci
echo make > .ci/packages
for program in bin/{npm,clang,gcc,apt-get,sudo} .ci/igraph; do
    stand_in "$program" true
done
stand_in bin/dpkg-query 'echo install ok installed'
stand_in bin/locale 'echo de_DE.utf8'
stand_in bin/chrt 'shift 2; exec "$@"'
# shellcheck disable=SC2016  # the stand-in expands them
stand_in bin/make 'echo "make $*"; case $* in *"${FAILING:-no target}"*) exit 2 ;; esac'
PATH=$PWD/bin:$PATH

passed_steps() {
    .ci/run "$@" | awk '$1 == "ok" { print $4 }' | LC_ALL=C sort -u | xargs
}

[ "$(passed_steps)" = "asan-quick build-asan-quick lint-changes medium packages quick release" ]
outcome $? "a change gets the linters, the quick and medium tests, and the sanitizers"
[ "$(passed_steps --all)" = "asan build-asan build-tests clang igraph library lint packages quick real release slow tsan" ]
outcome $? "--all runs every check"

FAILING=lint shows 1 '^FAILED .* lint-changes' "a step that fails in the background fails the whole" .ci/run
FAILING=WHICH=medium shows 1 '^ok .* asan-quick' "the steps after a failed one still run" .ci/run
TEST_DATA=/srv/sets shows 0 'data sets .* /srv/sets' "it names the directory of the published data sets" .ci/run quick
TEST_DATA='' shows 0 'skipped: TEST_DATA .*/data' "or says where it has looked for them" .ci/run quick
shows 0 '^lint ' "the steps can be listed" .ci/run --list
shows 2 "no step 'lnt'" "an unknown step is refused" .ci/run lint lnt

echo 0123abcd | tee tests/released/{1.9.0,1.10.0}/commit > /dev/null
shows 0 'lint SINCE=$' "without a repository, all files are linted" .ci/run lint-changes

if command -v git > /dev/null; then
    unset "${!GIT_@}"
    git init -q .
    git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -q --allow-empty -m release
    shows 0 'lint SINCE=$' "and in a clone that lacks the last release" .ci/run lint-changes

    git rev-parse HEAD > tests/released/1.10.0/commit
    shows 0 "lint SINCE=$(git rev-parse --short HEAD)\$" "otherwise the changes since then" .ci/run lint-changes
else
    outcome 0 "# SKIP git is not installed"
fi
echo "1..${n:?}"
