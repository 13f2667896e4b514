#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Reads each file of corpus.tsv, and compares the output with what the table expects.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/functions"
cp -r "$here"/{cases,choices} .

# The uses of a file: a scenario from its directory, and the settings that name the file.  The name of a scenario is
# also a use, and so is `topology`.
declare -A uses=(
    [scenario]='FILE'
    [graph]='graph.ini; overlay.path=FILE'
    [weights]='weights.ini; overlay.weights=FILE'
    [churn]='churn.ini; failure.c.trace=FILE'
    [matrix]='probe.ini; network.latency=matrix(FILE, ms, one-way); network.placement=in-order'
)

# use FILE 'USE; KEY=VALUE; …'
use() {
    local first=${2%%;*} words word arguments=()
    [ "$first" = topology ] && { topology "$1"; return; }
    word=${uses[$first]:-$first}${2#"$first"}
    IFS=';' read -ra words <<< "${word//FILE/$1}"
    declare -A given=()
    for word in "${words[@]:1}"; do word=${word# }; given[${word%%=*}]=$word; done
    for word in "${given[@]}"; do arguments+=(--set "$word"); done
    run "${words[0]}" "${arguments[@]}"
}

while IFS=$'\t' read -ra row <&3; do
    [[ ${#row[@]} = 0 || ${row[0]} = '#'* ]] && continue
    [ ${#row[@]} -gt 1 ] && expected=("${row[@]:1}")
    path=${row[0]%% = *}
    cd "$scratch/${path%/*}" || exit 1
    [ "$path" = "${row[0]}" ] || printf '%b\n' "${row[0]#* = }" > "${path#*/}"
    use "${path#*/}" "${expected[0]}"
    what="${row[0]//#/} as ${expected[0]}"
    has "${expected[@]:1}"
done 3< "$here/corpus.tsv"

echo "1..$n"
