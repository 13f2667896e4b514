#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The LaTeX reports of shipped scenarios compile alone, and in an article of one and of two columns, without an overfull
# box or a table below 7 pt.  With "-m slow" it takes all scenarios outside papers/; SCENARIOS="FILE…" takes those.
set -u
. "$(dirname "$0")/../tap"
for program in pdflatex pdftohtml gnuplot sqlite3; do
    command -v $program > /dev/null || { echo "1..0 # SKIP $program is not installed"; exit; }
done
cd "$(dirname "$0")/../.." || exit
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }
# shellcheck source=tests/cli/shipped
. tests/cli/shipped

# Prints the smallest size of TeX's text font, in thirds of a point.  The figures have other fonts.
smallest_font() {
    pdftohtml -xml -zoom 3 -i -stdout "$1" |
        sed -nE 's/.*<fontspec.* size="([0-9]+)" family="[^"]*(CMR|LMRoman).*/\1/p' | sort -n | head -1
}

# Prints what is wrong with NAME.tex.  In a listing, LaTeX takes < and > from its math font, with a harmless warning.
faults_of() {
    pdflatex -halt-on-error -interaction=batchmode "$1.tex" > /dev/null || echo "$1 does not compile"
    grep -av 'Font shape .OML/cmtt' "$1.log" |
        grep -aH --label="$1.log" -A1 '^!\|^Overfull\|Float too large\|undefined\|multiply defined'
    [[ $(smallest_font "$1.pdf") -ge 21 ]] || echo "$1 has text below 7 pt"
}

faults() {
    cd "$work/paper" || return
    for columns in onecolumn twocolumn; do
        printf '%s\n' "\\documentclass[$columns]{article}" '\usepackage{graphicx}' \
            '\begin{document}\input{report}\end{document}' > $columns.tex
        faults_of $columns
    done
    faults_of report
    sed '/^\\begin{table/,/^\\end{table/d' report.tex | grep '^{}\* '       # a note outside its float
}

# Intervals make the tables wider, and need a second run.  Only short scenarios get it.
simulate() {
    if [ -f "${1%.ini}.py" ]; then
        shipped "$1" --replications 2 --plugin "$PWD/${1%.ini}.py"
        return
    fi

    shipped_briefly "$1" || return
    [[ $1 == */ipc/* ]] && return
    local events
    events=$(sqlite3 "$ran/r/results.db" "SELECT sum(events) FROM run, meta WHERE key = 'overrides' AND value = 'scenario.replications=1'")
    [[ -z $events || $events -gt 2000000 ]] || shipped "$1" --replications 2
}

# Some need plug-ins, and the others leave their protocol to `choose`.
incomplete="plug-ins/|questions/(block-crashes|stream-churn|unequal-uplinks)"
scenarios="scenarios/tree-vs-mesh.ini scenarios/ipc/rpc-server-crash.ini"
[[ $* != *slow* ]] || scenarios=$(find scenarios -name '*.ini' -not -path '*/papers/*' | grep -vE "$incomplete" | sort)

for scenario in ${SCENARIOS:-$scenarios}; do
    rm -rf "$work/paper"
    mkdir "$work/paper"
    found="it has no report"
    simulate "$scenario" && "$shipped_program" report "$ran/r" -o "$work/paper/report.tex" > /dev/null && found=$(faults)

    [ -z "$found" ] || echo "# ${found//$'\n'/$'\n'# }"
    outcome "${#found}" "$scenario"
done
echo "1..$n"
