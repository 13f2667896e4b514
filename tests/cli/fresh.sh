#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `run --fresh` removes the figures and reports of the earlier results, and nothing of the user's.
set -u
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/functions"

{ two_variants 'replications = 2'; printf '%s\n' '[plot p]' 'x = cdf(latency)'; } > two.ini
run() { "$BANYAN" run two.ini -o r --format none "$@"; }
outputs() { find r/plots r/report.* -type f ! -name '*.gp' 2> /dev/null | sort | paste -sd ' '; }

run
"$BANYAN" plot r --format svg,png,tex > /dev/null
for format in html md tex; do "$BANYAN" report r --format $format > /dev/null; done
echo mine > r/plots/mine.svg

run --fresh --set overlay.nodes=many 2> /dev/null
shows 0 'p.svg.*report.html r/report.md r/report.tex' "a refused run removes nothing" outputs
run --fresh --set overlay.nodes=20
shows 0 '^r/plots/mine.svg$' "only the user's file is left" outputs

echo mine > r/report.tex
mv r/plots elsewhere
ln -s ../elsewhere r/plots
touch elsewhere/mine.caption.md
run --fresh
[[ -s r/report.tex && -s elsewhere/mine.svg ]]
outcome $? "the user's own report and a linked directory stay"
echo "1..$n"
