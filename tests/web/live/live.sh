#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Drives `banyan live` in a browser: crash, publish, save, run the saved scenario, compare; two viewers; who may connect.
set -u
. "$(dirname "$0")/../../tap"
here=$(cd "$(dirname "$0")" && pwd)
banyan=$(realpath "${BANYAN:-./banyan}")
for program in chromium chromedriver node curl ss; do
    command -v $program >/dev/null || { echo "1..0 # SKIP $program is not installed"; exit; }
done
node -e 'process.exit(typeof fetch === "function" ? 0 : 1)' || { echo '1..0 # SKIP node is older than 18'; exit; }
work=$(mktemp -d)
cd "$work" || exit 1
"$banyan" live --no-browser >said 2>&1 &
server=$!
{
    cat "$here/../page/group.ini"
    printf '%s\n' '[variant repaired-tree]' 'protocol.repair = grandparent' '[variant lossy-tree]' 'network.loss = 5 %' \
        '[variant plumtree]' 'overlay.kind = random-regular' 'overlay.degree = 4' 'protocol.kind = plumtree'
} > six.ini
"$banyan" live six.ini --no-browser >six-said 2>&1 &
six=$!
driver=
clean_up() { { kill -9 $server $six $driver; wait; } 2>/dev/null; rm -rf "$work"; }
for _ in $(seq 600); do [ -s said ] && [ -s six-said ] && break; sleep 0.1; done
grep -q 'without libsoup' said && { echo '1..0 # SKIP built without libsoup'; exit; }
url=$(head -1 said) host=$(cut -d/ -f3 said | head -1)

status() { curl -s -o /dev/null -w '%{http_code}' "$@"; }
[ "$(status "$url")" = 200 ]; outcome $? "the page is served at the printed address"
[ "$(status "http://$host/")" = 404 ]; outcome $? "without the token there is nothing"
[ "$(status -H 'Host: evil.example' "$url")" = 404 ]; outcome $? "another name for this machine is refused"
[ "$(status -H 'Origin: http://evil.example' "$url")" = 404 ]; outcome $? "another web page is refused"
[ "$(ss -Hltn "sport = :${host#*:}" | awk '{ print $4 }')" = "127.0.0.1:${host#*:}" ]; outcome $? "only this machine can connect"

HOME=$work chromedriver --port=0 >"$work/driver.log" 2>&1 &
driver=$!
timeout 600 node "$here/live.js" "$work/driver.log" "$url" "$work" "$(grep -m1 ^http six-said)" > steps
while read -r line; do
    case $line in ok*|not\ ok*) outcome "$([ "${line%% *}" = ok ]; echo $?)" "${line#*ok * }" ;; *) echo "$line" ;; esac
done < steps

# The saved scenario gives the counts that the page showed.
"$banyan" run class.ini -o run --format none
while IFS=, read -r variant reached messages; do
    grep -q "^$variant,{},delivery_ratio,$reached" run/summary.csv && grep -q "^$variant,{},messages,$messages," run/summary.csv
    outcome $? "banyan run repeats what the page showed for $variant"
done < counts
kill -INT $server
wait $server
outcome $? "Ctrl-C ends the server"
server=
echo "1..$n"
