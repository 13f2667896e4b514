#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A failed check shows in the exit status, and tests/run says what it has skipped and left out.
set -u
tests=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=tests/cli/functions
. "$tests/cli/functions"
unset RECORD_TIMES NO_SKIPS

for status in 0 1; do
    shows $status '^1\.\.2' "a script whose first check gives $status exits with $status" \
        bash -c ". '$tests/cli/functions'; outcome $status first; outcome 0 second; echo 1..2"
    shows $status '^1\.\.1' "and so does a test in Python" \
        env PYTHONPATH="$tests" python3 -B -c "import lab; lab.equal($status, 0, 'first'); lab.end()"
done
shows 7 '' "a script keeps its own status" bash -c ". '$tests/cli/functions'; exit 7"

printf '%s\n' '#!/bin/sh' 'echo 1..2' 'echo "ok 1 # SKIP no moon"' 'echo "ok 2 # SKIP no moon"' > skips.sh
chmod +x skips.sh
shows 0 '^  2 × no moon \(./skips.sh\)$' "skips are summed up by their reason" "$tests/run" ./skips.sh
shows 1 '^FAIL' "NO_SKIPS makes them a failure" env NO_SKIPS=1 "$tests/run" ./skips.sh
shows 0 '^Left out: 5 slow' "the slow tests are counted" env LEFT_SLOW=5 "$tests/run" ./skips.sh

mkdir tests
cp "$tests"/{run,one,expected-skips} tests
printf '%s\n' '9 steady.sh' '1 growing.sh' > tests/times
echo '50 growing.sh' > tests/times-validate
for name in steady growing; do cp skips.sh tests/$name.sh; done
first_test() { JOBS=1 MODE=$1 tests/run tests/growing.sh tests/steady.sh | sed -n 1p; }
shows 0 steady "the longest test starts first" first_test ''
shows 0 growing "make validate has its own order" first_test slow
echo "1..${n:?}"
