#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The key `duration` of a workload, and the notes about defaults that distort a stream.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/../files/functions"

# stream LINE...: runs a chain of three nodes; the lines continue its workload
stream() {
    printf '%s\n' '[network]' 'latency = 1 ms' '[overlay]' 'kind = chain' 'nodes = 3' '[protocol]' 'kind = flood' \
        '[workload w]' 'kind = publish' "$@" > s.ini
    run s.ini --replications 1 --strict
    what="$*"
}

minute=('[scenario]' 'duration = 60 s')
stream 'rate = 2 Mbit/s' 'duration = 60 s' "${minute[@]}"; has '^publications=15000$' '!default of 10'
shows 0 'w: 15,000 publications, from 0 s to 59.996 s' "check prints the schedule" "$program" check s.ini
stream 'rate = 3 Mbit/s' 'duration = 8 s'; has '^publications=3000$'    # the interval is rounded up
stream 'rate = 6 Mbit/s' 'duration = 4 s'; has '^publications=3000$'    # and down
stream 'rate = 20 /s' 'duration = 3 s' 'size = uniform(1 B, 5 kB)'; has '^publications=60$'
shows 0 'w: 60 publications, from 0 s to 2.95 s' "a rate gives a constant interval" "$program" check s.ini
stream 'rate = 3 per second' 'duration = 10 s'; has '^publications=30$'
stream 'rate = 90/min' 'duration = 10 s' 'size = 0 B'; has '^publications=15$'
stream 'rate = 0 /s'; has 'status 2' 'use a rate above 0'
stream 'rate = 20'; has 'status 2' "'20 /s'" "'20 kbit/s'"
stream 'rate = 20 /s' 'interval = 1 s'; has 'status 2' "'rate' and 'interval' both"
stream 'interval = 3 s' 'duration = 10 s' 'start = 1 min'; has '^publications=4$'
stream 'duration = 1 ms'; has '^publications=1$'
stream 'interval = exponential(100 ms)' 'duration = 5 s'; has '^publications=50$'
bursts=('burst = 5' 'burst-every = 1 s')
stream "${bursts[@]}" 'interval = 0 s' 'duration = 3 s'; has '^publications=15$'
stream "${bursts[@]}" 'interval = 100 ms' 'duration = 3.25 s'; has '^publications=18$'

stream 'duration = 1 s' 'publications = 3'; has 'status 2' "'duration' and 'publications' both"
stream 'duration = 1 s' 'interval = 0 s'; has 'status 2' 'interval above 0'
stream 'duration = 1 h' 'interval = 1 ns'; has 'status 2' 'too many'
stream 'duration = 2 min' "${minute[@]}"; has 'status 2' 'after the end of the run'
stream 'rate = exponential(1 Mbit/s)'; has 'status 2' 'a distribution is not supported'

stream 'rate = 2 Mbit/s' "${minute[@]}"; has '^publications=10$' '^note: .*cover 0.04 s of the 60 s run'
stream 'publications = 10' "${minute[@]}"; has '!default of 10'
stream 'interval = 5 s' "${minute[@]}"; has '!default of 10'

# `why` removes a competing workload, however its length is written.
for length in 'publications = 4' 'duration = 4 s'; do
    stream 'publications = 40' 'interval = 100 ms' '[workload bulk]' 'kind = publish' 'size = 100 kB' "$length"
    "$program" why s.ini --set 'network.upload=1 Mbit/s' --set 'scenario.deadline=500 ms' 2>&1 |
        sed '1,/^$/d' > "${length%% *}.txt"     # the set-up has the length as it is written
done
grep -q bulk duration.txt && cmp publications.txt duration.txt
outcome $? "why gives the same answer for both keys"

delayer=('interval = 140 ms' '[scenario]' 'drain = 100 s' '[failure wait]' 'kind = delayer' 'nodes = 1')
stream "${delayer[@]}" 'delay = 5 s'; has '!reorder = yes'
stream "${delayer[@]}" 'delay = exponential(5 s)'; has '^note: .*waits for slower.*reorder = yes'
run s.ini --set network.reorder=yes; has '!waits for slower'
echo "1..$n"
