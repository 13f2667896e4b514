#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The LaTeX output suits other classes and engines than article and pdflatex.  Small stand-ins have what sets these apart;
# the real ones are tried too where they are installed.
set -u
here=$(realpath "$(dirname "$0")")
command -v pdflatex > /dev/null || { echo "1..0 # SKIP pdflatex is not installed"; exit; }
# shellcheck source=tests/figure/functions
. "$here/../figure/functions"

printf '%s\n' '[scenario]' 'title = Große Netze in Łódź' 'replications = 3' \
    'answer = latency_p50_ms, latency_p99_ms, hops_mean, messages_per_delivery, bytes_per_byte' \
    '[network]' 'latency = uniform(10 ms, 100 ms)' \
    '[overlay]' 'kind = ring' 'nodes = 20' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' '[sweep]' \
    'network.loss = 0 %, 10 %' > s.ini
"$BANYAN" run s.ini -j 1 -o r --format tex > run.tex && "$BANYAN" compare r --format tex > compare.tex
"$BANYAN" report r --format tex > said

# ENGINE FILE: prints the errors and overfull lines.
faults() {
    "$1" -halt-on-error -interaction=batchmode "$2.tex" > /dev/null || echo "$2 does not compile"
    grep -a '^!\|^Overfull .hbox' "$2.log"
}
# PREAMBLE BODY
faults_in() {
    printf '%s\n' "$1" '\usepackage{graphicx}\begin{document}' "$2" '\end{document}' > paper.tex
    faults pdflatex paper
}
table='\input{r/plots/summary.table}'
gap='\banyantable{\typeout{gap \the\tabcolsep}}'

equals "$(faults pdflatex compare)" "" "the tables of compare compile alone"
equals "$(faults_in '\documentclass{article}' '\input{compare}\input{run}Text\typeout{continues}'; grep -x continues paper.log)" \
    continues "and within a document"

narrow=('\documentclass{article}\tabcolsep1.4pt')
kpsewhich llncs.cls > /dev/null && narrow+=('\documentclass{llncs}')
for class in "${narrow[@]}"; do
    equals "$(faults_in "$class" "$table$gap\\input{r/report}"; grep -m1 '^gap' paper.log)" "gap 6.0pt" "columns stay apart: $class"
done

grep -qF '\begin{table*}' r/plots/summary.table.tex
outcome $? "the main table is wide"
equals "$(faults_in '\documentclass{article}\expandafter\let\csname table*\endcsname\relax
    \expandafter\let\csname endtable*\endcsname\relax' "$table")" "" "it compiles in a class without wide floats"
if kpsewhich beamer.cls > /dev/null && kpsewhich pgfmath.sty > /dev/null; then
    equals "$(faults_in '\documentclass{beamer}' "\\begin{frame}$table\\end{frame}
        \\begin{frame}[allowframebreaks]\\input{compare}\\end{frame}")" "" "and on a slide"
fi

printf '%s\n' '[scenario]' 'replications = 2' '[network]' 'latency = uniform(10 ms, 100 ms)' '[overlay]' \
    'kind = kary-tree' 'nodes = 30' '[protocol]' 'kind = tree' '[workload w]' 'kind = publish' 'publications = 30' \
    'interval = 100 ms' '[failure f]' 'kind = crash' 'nodes = 1' 'at = 2 s' > eight.ini
printf '[variant tree-of-arity-%s]\noverlay.arity = %s\n' 2 2 3 3 4 4 5 5 6 6 7 7 8 8 9 9 >> eight.ini
"$BANYAN" run eight.ini -j 1 -o eight --format none 2> said && "$BANYAN" report eight --format tex > said
for columns in onecolumn twocolumn; do
    equals "$(faults_in "\\documentclass[$columns]{article}" '\input{eight/report}'; grep -ao -m1 'plots/[a-z]*.pdf' paper.log)" \
        plots/interruption.pdf "a report that opens with eight strips fits: $columns"
done

# Prints where the words begin that follow the pattern $1 in paper.pdf, or with $2 = 0 the matching words themselves.
left_edges() {
    pdftotext -bbox -l 1 paper.pdf - | grep -E -A "${2:-1}" --no-group-separator ">($1)<" |
        awk -F '"' -v after="${2:-1}" '!after || NR % 2 == 0 { printf "%.0f\n", $2 }' | sort -u | paste -sd ' '
}
if command -v pdftotext > /dev/null; then
    "$BANYAN" plot eight > /dev/null 2> said
    "$BANYAN" compare eight --format tex | sed -n '/^.begin{list}/,/^.end{list}/p' > lists.tex
    grep -q 'item.*Interruption' lists.tex
    outcome $? "the answer has a wide label"
    faults_in '\documentclass{article}' '\input{lists}' > /dev/null
    equals "$(left_edges 'Speed|Interruption|Cost' | wc -w)" 1 "all its texts begin at the same place"

    indented=('\documentclass{article}\let\plainlist\list\def\list#1#2{\plainlist{#1}{#2}\parshape0 \leftskip\leftmargin}')
    kpsewhich revtex4-2.cls > /dev/null && indented+=('\documentclass[reprint]{revtex4-2}')
    for class in "${indented[@]}"; do
        faults_in "$class" '\noindent Margin\input{eight/plots/setup}' > /dev/null
        equals "$(left_edges 'Scenario|Network' 0)" "$(left_edges Margin 0)" "labels stay in their column: ${class:0:36}"
    done
fi

printf '%s\n' '# Tree vs. mesh in "St. Gallen", by 1.5 [hops].  The rest.' '[plot own]' 'y = hops_mean' >> s.ini
"$BANYAN" plot s.ini --results r > /dev/null 2> said
listed() { faults_in '\documentclass{article}' "\\listoffigures $1"; sed -n 's/.*ignorespaces \(.*\)}}{[0-9]*}.*/\1/p' paper.lof; }
equals "$(listed '\begin{figure}\input{r/plots/own.caption}\end{figure}' | tr -cd '[:alnum:]. ')" \
    "Tree vs. mesh in St. Gallen by 1.5 hops." "the list of figures has the first sentence of a caption"
listed '\input{eight/report}' > entries
equals "$(grep -c . entries) $(grep -c '\. [A-Z]' entries)" "$(grep -c includegraphics eight/report.tex) 0" "also in a report"

printf '%s\n' '\let\Umathcode\relax\AtEndDocument{\typeout{encoding \encodingdefault}}\input{compare}' > unicode.tex
equals "$(faults pdflatex unicode; grep '^encoding' unicode.log)" "encoding OT1" "an engine for Unicode keeps its own fonts"
if command -v xelatex > /dev/null && command -v pdftotext > /dev/null; then
    cd r || exit 1
    equals "$(faults xelatex report; pdftotext report.pdf - | head -1)" "Große Netze in Łódź" "XeLaTeX prints all letters"
else
    n=$((n + 1))
    echo "ok $n # SKIP xelatex or pdftotext is not installed"
fi
echo "1..$n"
