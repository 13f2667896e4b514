#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Each solution of the course passes its scenario, and each skeleton fails it.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"
course=${tree:?}/scenarios/write

for scenario in "$course"/*.ini; do
    name=$(basename "$scenario" .ini)
    shows 0 'holds|hold' "the solution of $name passes" "$BANYAN" run "$scenario" --strict --fresh --all \
        --plugin "$course/solutions/$name.py"
    shows 3 '\[expect ' "the skeleton of $name fails" "$BANYAN" run "$scenario" --fresh --replications 1 \
        --plugin "$course/$name.py"
done
shows 3 '\[expect few-messages' "the solution of exercise 2 is too costly for exercise 3" \
    "$BANYAN" run "$course/partition.ini" --fresh --replications 1 --plugin "$course/solutions/loss.py"
echo "1..${n:?}"
