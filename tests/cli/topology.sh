#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `banyan topology` as a user types it: properties, files, drawings and error messages.
set -u
. "$(dirname "$0")/../tap"
cd "$(dirname "$0")/../.."
program=$(realpath "${BANYAN:-./banyan}")
scratch=$(mktemp -d)
clean_up() { rm -rf "$scratch"; }

# prints NAME EXPECTED ARGUMENT...: the command must print these lines, with exit status 0.
prints() {
    local what=$1
    printf '%s\n' "$2" > "$scratch/expected"
    shift 2
    "$program" topology "$@" > "$scratch/out" 2> "$scratch/err"
    local status=$?
    diff "$scratch/expected" "$scratch/out" | sed 's/^/# /'
    sed 's/^/# /' "$scratch/err"
    [ $status = 0 ] && cmp -s "$scratch/expected" "$scratch/out" && [ ! -s "$scratch/err" ]
    outcome $? "$what"
}

# refuses NAME EXPECTED ARGUMENT...: the command must print these error messages, with exit status 2.
refuses() {
    local what=$1
    printf '%s\n' "$2" > "$scratch/expected"
    shift 2
    "$program" topology "$@" > "$scratch/out" 2> "$scratch/err"
    local status=$?
    diff "$scratch/expected" "$scratch/err" | sed 's/^/# /'
    [ $status = 2 ] && cmp -s "$scratch/expected" "$scratch/err" && [ ! -s "$scratch/out" ]
    outcome $? "$what"
}

prints "a grid" "\
nodes                1024
links                1984
degree               2 to 4, mean 3.875
components           1
trees                none
diameter             62
mean path            21.3333
articulation points  0
transitivity         0" grid width=32 height=32

prints "a tree" "\
nodes                15
links                14
degree               1 to 3, mean 1.86667
components           1
trees                1, depth 3
diameter             6
mean path            3.50476
articulation points  7
transitivity         0" kary-tree nodes=15 arity=2

prints "several trees" "\
nodes                10
links                20
degree               3 to 6, mean 4
components           1
trees                3, depth 3
diameter             3
mean path            1.62222
articulation points  0
transitivity         0.415385" multi-tree nodes=10 trees=3 arity=3

prints "a complete overlay without arrays" "\
nodes                1000000
links                499999500000
degree               999999 to 999999, mean 999999
components           1
trees                none
diameter             1
mean path            1
articulation points  0
transitivity         1" complete nodes=1000000

prints "a tree from a mesh" "\
nodes                6
links                5
degree               1 to 2, mean 1.66667
components           1
trees                1, depth 3
diameter             5
mean path            2.33333
articulation points  4
transitivity         0
note                 all links of the mesh have equal latencies" shortest-path-tree mesh=ring nodes=6

prints "several components" "\
nodes                6
links                0
degree               0 to 0, mean 0
components           6, the largest has 1 node
trees                none
diameter             0
mean path            none
articulation points  0
transitivity         none" erdos-renyi nodes=6 degree=0

"$program" topology random-regular nodes=40 degree=3 seed=5 > "$scratch/a" &&
    "$program" topology random-regular nodes=40 degree=3 seed=5 -o "$scratch/r.gml" > "$scratch/b" &&
    "$program" topology random-regular nodes=40 degree=3 seed=6 -o "$scratch/s.gml" > "$scratch/c" &&
    cmp "$scratch/a" "$scratch/b" && ! cmp -s "$scratch/r.gml" "$scratch/s.gml"
outcome $? "the graph depends only on the seed"

for ending in graphml gml edges; do
    "$program" topology "$scratch/r.gml" -o "$scratch/r.$ending" > "$scratch/out" &&
        "$program" topology "$scratch/r.$ending" > "$scratch/back" &&
        diff "$scratch/a" <(grep -v ^note "$scratch/back") | sed 's/^/# /' && [ "${PIPESTATUS[0]}" = 0 ]
    outcome $? "a graph is equal after it is written to .$ending and read again"
done
"$program" topology "$scratch/r.gml" -o "$scratch/r.dot" > "$scratch/out" && grep -q '^  0 -- ' "$scratch/r.dot"
outcome $? "a graph is written to .dot"

printf '0 1\n1 2\n5 7\n' > "$scratch/parts.edges"
prints "a file with two components" "\
nodes                5
links                3
degree               1 to 2, mean 1.2
components           2, the largest has 3 nodes
trees                none
diameter             2
mean path            1.25
articulation points  1
transitivity         0
note                 read as edgelist, by its name and content: 5 nodes, 3 links; the first is 0-1" "$scratch/parts.edges"
prints "the largest component of a file" "\
nodes                3
links                2
degree               1 to 2, mean 1.33333
components           1
trees                none in the file, but the graph is a tree
diameter             2
mean path            1.33333
articulation points  1
transitivity         0
note                 2 nodes outside the largest component removed" \
    "$scratch/parts.edges" format=edgelist disconnected=largest
printf '0 1\n1 2\n3 3\n' > "$scratch/lonely.edges"
"$program" topology "$scratch/lonely.edges" disconnected=largest | grep -q ' 1 node outside'
outcome $? "one removed node is singular"

printf 'source;target;delay_ms;note\na;b;1,5;x\nb;c;20;\n' > "$scratch/links.csv"
"$program" topology "$scratch/links.csv" | sed 1,9d > "$scratch/rows"
diff - "$scratch/rows" << 'END' | sed 's/^/# /'
column               delay_ms: 1.5 to 20
column               note: text, for example 'x'
latency              latency = link(delay_ms, ms)
note                 numbers have decimal commas
note                 read as csv, by its name and content
END
[ "${PIPESTATUS[0]}" = 0 ]
outcome $? "the columns of a file and the latency that they give"

while read -r file format columns; do
    "$program" topology "topologies/$file" > "$scratch/rows"
    grep -q "read as $format," "$scratch/rows"
    wrong=$?
    for column in $(grep -o '`[^`]*`' <<< "$columns" | tr -d '`'); do
        grep -q "^column  *$column: " "$scratch/rows" || wrong=1
    done
    outcome $wrong "topologies/README.md: format and columns of $file"
done < <(sed -n 's/^| `\(baltic[^`]*\)`[^|]*| `\([^`]*\)` |[^|]*| \([^|]*\) |.*/\1 \2 \3/p' topologies/README.md)

printf 'graph [ node [ id 0 label "a\nnote  x\033[2J" ] node [ id 1 label "b" ] edge [ source 0 target 1 w "\033[2J\n" ] ]' \
    > "$scratch/names.gml"
"$program" topology "$scratch/names.gml" | LC_ALL=C grep -q '[[:cntrl:]]'
[ "${PIPESTATUS[*]}" = "0 1" ]
outcome $? "control characters from a file are not printed"

for content in '%PDF-1.4' 'PK\0003\0004' 'hello'; do
    printf '%b\n' "$content" > "$scratch/unknown"
    "$program" topology "$scratch/unknown" 2>&1 > /dev/null | grep -qE "(export|save) .* CSV"
    outcome $? "advice for a file that starts with ${content%%\\*}"
done
mkfifo "$scratch/pipe.gml"
timeout 60 "$program" topology "$scratch/pipe.gml" 2>&1 | grep -q "not a regular file"
outcome $? "a pipe is refused instead of waiting for it"

refuses "an impossible graph" "\
banyan: topology: degree: 5 nodes cannot have 3 neighbors each; one of the two numbers must be even" \
    random-regular nodes=5 degree=3
refuses "unknown and repeated keys and missing values, all at once" "\
banyan: topology: node: unknown key of 'ring'; did you mean 'nodes'?
banyan: topology: '=' missing in 'x'; write key = value
banyan: topology: nodes: key is repeated" ring node=3 x nodes=3 nodes=4
refuses "a missing number of nodes" "banyan: topology: nodes: 'nodes' is missing; add the number of nodes" ring
refuses "a number of nodes that conflicts with other keys" \
    "banyan: topology: nodes: 10 conflicts with the other keys, which result in 12 nodes; remove 'nodes'" \
    grid width=3 height=4 nodes=10
refuses "more trees than the arity allows" "\
banyan: topology: arity: 3 trees with 2 children per node need more parents than there are nodes; use at most 2 trees" \
    multi-tree nodes=9 trees=3 arity=2
refuses "an unknown mesh" "banyan: topology: mesh: unknown overlay 'rign'; did you mean 'ring'?" \
    shortest-path-tree nodes=9 mesh=rign
refuses "a tree as a mesh" "banyan: topology: mesh: 'shortest-path-tree' needs a mesh itself; use a mesh such as random-regular" \
    minimum-spanning-tree nodes=9 mesh=shortest-path-tree
refuses "a complete mesh that is too large" \
    "banyan: [overlay] mesh: a complete mesh of 30000 nodes is too large; use at most 20000 nodes, or another mesh" \
    shortest-path-tree nodes=30000 mesh=complete
refuses "several components with disconnected=refuse" \
    "banyan: [overlay] disconnected: the overlay has 6 components, the largest has 1 of 6 nodes; use 'keep' to run \
all of them, or 'largest' to run only the largest" \
    erdos-renyi nodes=6 degree=0 disconnected=refuse
refuses "an unknown file ending" \
    "banyan: $scratch/a.tsv: unknown file ending; use .graphml, .gml, .dot or .edges" \
    ring nodes=5 -o "$scratch/a.tsv"
"$program" topology rign nodes=5 2>&1 >/dev/null |
    grep -qx "banyan: rign: file not found, and unknown overlay 'rign'; did you mean 'ring'?"
outcome $? "an unknown kind"
if full_device "$scratch/full"; then
    ln -s full "$scratch/full.gml"
    "$program" topology ring nodes=5 -o "$scratch/full.gml" > /dev/null 2>&1
    [ $? = 1 ] && [ -L "$scratch/full.gml" ] && [ -c "$scratch/full" ]
    outcome $? "exit status 1 if the disk is full"
else
    outcome 0 "exit status 1 if the disk is full # SKIP cannot create a device"
fi

if command -v gnuplot > /dev/null; then
    for kind in "ring nodes=9" "complete nodes=5" "kary-tree nodes=20 arity=3" "$scratch/parts.edges"; do
        "$program" topology $kind --draw "$scratch/x.svg" > /dev/null 2>&1 && grep -q '<svg' "$scratch/x.svg"
        outcome $? "a drawing of $(basename "$kind")"
    done
    refuses "a drawing of too many nodes" "banyan: 60000 nodes are too many for a drawing; use at most 50000" \
        erdos-renyi nodes=60000 degree=3 --draw "$scratch/y.svg"
fi
echo "1..$n"
