#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Every shipped scenario has a figure without options; its texts are readable and gnuplot prints no warning.  If
# processes talk and something fails, a sequence chart shows the failure.
set -u
. "$(dirname "$0")/../tap"
banyan="${BANYAN:-./banyan}"
here=$(cd "$(dirname "$0")" && pwd)
scenarios=$(cd "$here/../.." && pwd)/scenarios
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }
. "$here/../cli/shipped"
slow=; case "$*" in *slow*) slow=yes ;; esac

# Prints a line of TAP, after the messages if the test failed.
result() {
    [ "$1" = 0 ] || sed 's/^/# /' "$work/messages"
    outcome "$1" "$2"
}

draws() {
    if [ -n "$slow" ]; then shipped "$1" --replications 1; else shipped_briefly "$1"; fi || { cp "$ran/err" "$work/messages"; return 1; }
    rm -rf "$work/r" && cp -r "$ran/r" "$work/r"
    LC_ALL=C "$banyan" plot "$work/r" >"$work/list" 2>"$work/messages" || return 1
    sed '/^Figures in/,/^Each has its caption/d; /\.table\.tex/d' "$work/messages" | grep -q . && return 1
    grep -q . "$work/list" || { echo 'no figure' >"$work/messages"; return 1; }
    grep -- '-2\.svg$' "$work/list" >"$work/messages" && return 1      # the second figure of the same metric
    tr '\n' '\0' <"$work/list" | xargs -0 "$here/texts" >"$work/messages" 2>&1 || return 1
    case $1 in */scenarios/ipc/*) grep -q '^\[failure' "$1" || return 0 ;; *) return 0 ;; esac
    grep -q 'fill="#bf230a"' "$work"/r/plots/*.svg && return 0      # the red of a failure's text
    echo 'no failure in a sequence chart' >"$work/messages"
    return 1
}

if ! command -v gnuplot >/dev/null; then echo '1..0 # SKIP gnuplot is not installed'; exit; fi
for scenario in "$scenarios"/*.ini "$scenarios"/failures/*.ini "$scenarios"/ipc/*.ini; do
    name=$(basename "$scenario")
    case $name in
        million.ini | hundred-thousand.ini | bucket-broadcast.ini)
            [ -n "$slow" ] || { outcome 0 "$name # SKIP slow"; continue; } ;;
    esac
    draws "$scenario"
    result $? "$name"
done
sed 's/^answer = .*/answer = detector_messages_per_node_s/; s/^nodes = .*/nodes = 30/' \
    "$scenarios/failures/detectors.ini" > "$work/empty.ini"
draws "$work/empty.ini"
result $? "a variant without values"
echo "1..${n:?}"
