#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The output of `run --format latex`, the LaTeX report and the figures for LaTeX compile as they are and inside another document, whatever the names contain.
set -u
. "$(dirname "$0")/../tap"
banyan=$(realpath "${BANYAN:-./banyan}")
command -v pdflatex > /dev/null || { echo "1..0 # SKIP pdflatex is not installed"; exit; }
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }
cd "$work"

cat > names.ini << 'END'
[scenario]
title = $x_1$ & "100 %" <b> \input{x} N#1 ~ ^ µs ± é — {/a} |
replications = 2
[network]
latency = 10 ms
[overlay]
kind = ring
nodes = 5
[workload w_1]
kind = publish
[variant a_b]
protocol.kind = flood
[variant c&d%]
protocol.kind = gossip
[variant *mesh]
label = [α Ωμέγα] 漢字 Жук Łódź ąőşț þ «x» 🙂 "q" ?` ~ \\
protocol.kind = flood
[variant α]
protocol.kind = tree
[sweep]
network.loss = 0 %, 90 %
overlay.nodes = 5 .. 43 step 2
[plot heat]
x = network.loss, overlay.nodes
variants = a_b, α
[plot rows]
x = variant
y-label = 100 % of $x$ & <y>
[expect e_1]
metric = delivery_ratio
op = ge
value = 0
END
compiles() { pdflatex -halt-on-error -interaction=nonstopmode "$1" > said 2>&1 && return; sed 's/^/# /' said; return 1; }

"$banyan" run names.ini --format latex > names.tex
compiles names.tex
outcome $? "alone"
echo '\documentclass{article}\usepackage[utf8]{inputenc}\usepackage[T1]{fontenc}\begin{document}Text.
\input{names}
More text.\end{document}' > outer.tex
compiles outer.tex
outcome $? "in a document"

printf '%s\n' '[scenario]' 'replications = 3' '[network]' 'latency = uniform(10 ms, 100 ms)' '[overlay]' 'kind = kary-tree' \
    'nodes = 50' '[protocol]' 'kind = tree' '[workload w]' 'kind = publish' > six.ini
printf '[variant arity%s]\noverlay.arity = %s\n' 2 2 3 3 4 4 5 5 6 6 7 7 >> six.ini
printf 'label = mul\302\255ti ri\342\200\214ng d\304\205b\n' >> six.ini
"$banyan" run six.ini -j 1 --format latex > six.tex && compiles six.tex && ! grep Overfull six.log
outcome $? "the tables of six variants fit on the page"
grep -q 'multi.*ri{}ng.*\\k{a}' six.tex
outcome $? "a label keeps its invisible characters and its ogonek"
command -v gnuplot > /dev/null || { echo "1..$n"; exit; }

check() { "${@:2}"; outcome $? "$1"; }
mkdir paper
"$banyan" report names.ini -o paper/report.tex > /dev/null && "$banyan" plot names.ini --format latex -o paper 2> said > /dev/null
check "plot names the main table" grep -q summary.table.tex said
cd paper || exit 1
check "the report alone" compiles report.tex
has_captions() {
    local floats
    floats=$(grep -c '^\\begin{\(figure\|table\)\*\?}\|^\\banyanbeside' report.tex)
    [ "$(grep -c '^\\caption[[{].*\\label{\(fig\|tab\):' report.tex)" = "$floats" ] && grep -q 'label{fig:heat}' report.tex &&
        grep -q '(continued)' report.tex && ! grep 'Float too large\|multiply defined' report.log
}
check "each figure and table has a caption and a label, and fits on a page" has_captions
echo '\documentclass{article}\usepackage{graphicx,color}\begin{document}\input{report}
\begin{figure}\input{rows-tex}\input{rows.caption}\end{figure}\input{heat-tex}\end{document}' > outer.tex
check "the report, a figure and its caption in a document" compiles outer.tex
echo '\documentclass{article}\begin{document}\input{summary.table.tex}\end{document}' > bare.tex
check "the summary table needs no package" compiles bare.tex
sed 's/\\begin/\\usepackage{graphicx}&/' bare.tex > fitted.tex
fits() { compiles fitted.tex && grep -q '(continued)' summary.table.tex && ! grep 'Overfull\|too large' fitted.log; }
check "with graphicx, a wide and long summary table fits on its pages" fits
is_escaped() { grep -qF '& c\&d\% ' summary.table.tex && grep -qF '| c&amp;d% ' summary.table.md; }
check "its names stay text" is_escaped
printf '%s\n' '[network]' 'latency = 10 ms' '[overlay]' 'kind = star' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' \
    '[sweep]' 'network.loss = 0 %, 99.97 %' 'overlay.nodes = 900, 1000' '[plot few]' 'x = network.loss, overlay.nodes' \
    'title = reach <0.1 %' > few.ini
"$banyan" run few.ini --format none 2> /dev/null && "$banyan" plot few.ini --format tex -o . > /dev/null
check "'<' in a figure is not printed as another character" grep -q 'textless{}0.1' few-tex.tex
echo "1..$n"
