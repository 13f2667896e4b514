#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The LaTeX output suits other classes and engines than article and pdflatex.  Small stand-ins have what sets these apart;
# the real ones are tried too where they are installed.
set -u
here=$(realpath "$(dirname "$0")")
command -v pdflatex > /dev/null || { echo "1..0 # SKIP pdflatex is not installed"; exit; }
# shellcheck source=tests/figure/functions
. "$here/../figure/functions"

printf '%s\n' '[scenario]' 'title = Große Netze in Łódź' 'replications = 3' '[network]' 'latency = uniform(10 ms, 100 ms)' \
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

printf '%s\n' '[scenario]' 'defaults = 3' 'replications = 2' '[network]' 'latency = uniform(10 ms, 100 ms)' '[overlay]' \
    'kind = kary-tree' 'nodes = 30' '[protocol]' 'kind = tree' '[workload w]' 'kind = publish' 'publications = 30' \
    'interval = 100 ms' '[failure f]' 'kind = crash' 'nodes = 1' 'at = 2 s' > eight.ini
printf '[variant tree-of-arity-%s]\noverlay.arity = %s\n' 2 2 3 3 4 4 5 5 6 6 7 7 8 8 9 9 >> eight.ini
"$BANYAN" run eight.ini -j 1 -o eight --format none 2> said && "$BANYAN" report eight --format tex > said
for columns in onecolumn twocolumn; do
    equals "$(faults_in "\\documentclass[$columns]{article}" '\input{eight/report}'; grep -ao -m1 'plots/[a-z]*.pdf' paper.log)" \
        plots/interruption.pdf "a report that opens with eight strips fits: $columns"
done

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
