#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# With 1 to 12 variants and 0 to 2 swept keys, every kind of figure names every variant, and no text is shortened,
# leaves the paper, touches another text or lies on a line.  Without "slow", each number of variants is tried with
# only one number of keys.
set -u
. "$(dirname "$0")/../tap"
banyan=$(realpath "${BANYAN:-./banyan}")
texts=$(cd "$(dirname "$0")" && pwd)/texts
command -v gnuplot > /dev/null || { echo '1..0 # SKIP gnuplot is not installed'; exit; }
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }
cd "$work" || exit 1
slow=; case "$*" in *slow*) slow=yes ;; esac
names=(v1q 'a tree v2q' 'v3q, a tree with a name that is much too long' v4q 'v5q-with-hyphens-and-no-blanks-at-all'
       'v6q WWWWWWWW' v7q v8q 'the ninth, v9q' v10q v11q v12q)

scenario() {
    cat << 'END'
[scenario]
replications = 2
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = kary-tree
arity = 2
nodes = 16
[protocol]
kind = tree
[workload news]
kind = publish
publications = 6
[failure f]
kind = crash
fraction = 20 %
at = 2500 ms
spare = source
[plot main]
[plot small]
y = latency_p99_ms
y-label = The time until nearly all of the nodes that are reached have the message
size = 70 mm
caption = yes
[plot rows]
x = variant
[plot cost]
x = messages
[plot spread]
x = cdf(latency)
[plot hops]
x = histogram(hops)
[plot time]
x = time
[plot overlay]
x = overlay
END
    for ((v = 1; v <= $1; v++)); do
        printf '[variant n%d]\nlabel = %s\noverlay.arity = %d\n' "$v" "${names[v - 1]}" $((v + 1))
    done
    [ "$1" -lt 2 ] || printf '[plot difference]\nx = difference\n'
    [ "$2" -lt 1 ] || printf '[sweep]\nfailure.f.fraction = 10 %%, 20 %%, 30 %%\n'
    [ "$2" -lt 2 ] || printf 'overlay.nodes = 14, 16, 20\n[plot heat]\nx = failure.f.fraction, overlay.nodes\n'
}

readable() {
    scenario "$1" "$2" > s.ini
    rm -rf results
    "$banyan" run s.ini -j 1 --format none && "$banyan" plot s.ini > list 2> said || return 1
    # The overlay has room for 8 variants, and says so.
    [ "$1" -le 8 ] || grep -q "overlay: Only the first 8 of $1 variants" said || return 1
    ! sed '/^Figures in/,/^Each has its caption/d; /\.table\.tex/d; /the stream ends less than/d' said | grep -v 'overlay: Only the first 8 of' && xargs "$texts" < list && ! xargs grep -l '…' < list || return 1
    for ((v = 1; v <= $1; v++)); do
        [ "$v" != 9 ] || sed -i '/overlay/d' list
        xargs grep -L "v${v}q" < list | sed "s/\$/ lacks variant $v/" | grep . && return 1
    done
    return 0
}

for variants in {1..12}; do
    for keys in 0 1 2; do
        [ -n "$slow" ] || [ $(((variants + 2) % 3)) = $keys ] || continue
        if readable "$variants" "$keys" > messages 2>&1; then outcome 0 "$variants variants, $keys keys"
        else sed 's/^/# /' messages said; outcome 1 "$variants variants, $keys keys"; fi
    done
done
echo "1..${n:?}"
