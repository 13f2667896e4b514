#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# One LaTeX document includes the files of several studies from their directories, and its text stays legible.
set -u
here=$(realpath "$(dirname "$0")")
command -v pdflatex > /dev/null || { echo "1..0 # SKIP pdflatex is not installed"; exit; }
# shellcheck source=tests/figure/functions
. "$here/../figure/functions"

compile() { pdflatex -halt-on-error -interaction=nonstopmode paper.tex > said || sed 's/^/# /' said; }
paper() {
    rm -f paper.*
    printf '%s\n' '\documentclass{article}\usepackage{graphicx,color}\begin{document}' "$@" '\end{document}' > paper.tex
    compile && compile
}
used() { sed -n 's/^<use \(.*\)\.pdf>.*/\1/p' paper.log | xargs; }

# The third directory has the same scenario as the first.
for study in a/one b_2/two c/one; do
    printf '%s\n' '[network]' 'latency = 10 ms' '[overlay]' 'kind = ring' 'nodes = 5' '[protocol]' 'kind = flood' \
        '[workload w]' 'kind = publish' '[plot summary]' > "${study#*/}.ini"
    "$BANYAN" run "${study#*/}.ini" -j 1 -o $study > said && "$BANYAN" report $study --format tex > said
done
"$BANYAN" plot b_2/two --format tex > said 2>&1

paper '\graphicspath{{a/one/}{b_2/two/}}\input{a/one/report}\input{b_2/two/report}\input{c/one/report}' \
    '\begin{figure}\input{b_2/two/plots/summary-tex}\input{b_2/two/plots/summary.caption}\end{figure}'
equals "$(used)" "a/one/plots/summary b_2/two/plots/summary c/one/plots/summary b_2/two/plots/summary-tex" \
    "each file shows its own graphics"
equals "$(grep -c 'multiply defined' paper.log)" 0 "no label is defined twice"
equals "$(sed -n 's/^.newlabel{\(fig:[^}]*\)}{{\([0-9]*\).*/\1 \2/p' paper.aux | sort | xargs)" \
    "fig:one-summary 1 fig:summary 1 fig:two-summary 2" "each study has its own"

# pdftohtml gives the sizes of the fonts, here in thirds of a point.
if command -v pdftohtml > /dev/null; then
    rm -f paper.*
    awk '/^```/ { file = $2 ~ /\./ ? $2 : ""; next } file { print > file }' "$here/../../README.md" \
        "$here/../../sim/docs/first-study.md"
    "$BANYAN" run first.ini --replications 3 -j 1 > said 2>&1 && "$BANYAN" plot first.ini --format pdf > said 2>&1
    compile
    smallest=$(pdftohtml -xml -zoom 3 -i -stdout paper.pdf | sed -n 's/.*<fontspec.* size="\([0-9]*\)".*/\1/p' | sort -n | head -1)
    holds "${smallest:-0} >= 3 * 7" "the text of the first study has at least 7 pt"
fi
echo "1..$n"
