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
if command -v gnuplot > /dev/null; then
    "$BANYAN" run "$course/average.ini" --plugin "$course/solutions/average.py" --fresh --replications 1 --format none
    shows 0 'error.svg' "the error of push-sum is drawn" "$BANYAN" plot results/average
    # The error falls by more than four powers of ten, so a logarithmic axis has ticks far below 1.
    shows 0 '>(0\.00*1|1e-0?[2-9]|10.*[-−⁻])' "on a logarithmic axis" cat results/average/plots/error.svg
    sed '/^\[plot/,$d' "$course/average.ini" > plain.ini
    "$BANYAN" run plain.ini --plugin "$course/solutions/average.py" --replications 1 --format none
    shows 0 'error-over-time.svg' "a measure is drawn over time by default" "$BANYAN" plot results/plain
    "$BANYAN" plot results/shuffle > /dev/null
    shows 0 'clustering.svg.*in-degree.svg.*paths.svg' "shuffling has its three figures" echo results/shuffle/plots/*.svg
fi
shows 3 'miss the goal few-messages' "the solution of exercise 2 is too costly for exercise 3" \
    "$BANYAN" run "$course/partition.ini" --fresh --replications 1 --plugin "$course/solutions/loss.py"
echo "1..${n:?}"
