#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Plug-ins that were written or built for a release keep working; wrong ones are refused with the reason.
# A SANITIZED program resolves their symbols in another order, so .ci/run also tries the release program.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
here=$tree/tests/released examples=$tree/scenarios/plug-ins
# shellcheck source=/dev/null
. "$tree/tests/cli/functions"
(cd "$tree" && .ci/install "$BANYAN" "${scratch:?}" /usr) > /dev/null
export PKG_CONFIG_PATH=$scratch/usr/share/pkgconfig

# build FLAGS SOURCE LIBRARY
build() {
    local flags
    read -ra flags <<< "$1"
    "${CC:-cc}" -std=gnu11 -Wall -Wextra -Werror -fPIC -shared "${flags[@]}" -o "$3" "$2" 2>&1 | sed 's/^/# /'
}
present=$(pkg-config --cflags banyan)
frozen() { echo "-I$1/include $(pkg-config --cflags glib-2.0)"; }

# six FLAGS NAME: builds the six examples and runs their scenario, whose [expect] sections are computed by hand
six() {
    local plugins=()
    for kind in network overlay protocol workload failure metric; do
        build "$1" "$examples/$kind.c" "$2-$kind.so"
        plugins+=(--plugin "$2-$kind.so")
    done
    shows 0 'latency_span_ms' "the six examples run with the headers of $2" \
        "$BANYAN" run "$examples/six.ini" -o "$2" --all "${plugins[@]}"
}

cat > ring.ini <<'END'
[scenario]
replications = 1
[network]
latency = 10 ms
[overlay]
kind = ring
nodes = 11
[protocol]
kind = flood
[workload news]
kind = publish
publications = 1
start = 1 s
END
ring() { "$BANYAN" run ring.ini --fresh --format csv "$@"; }

six "$present" present
ln -s "$tree/sim" sim
in_source="-Isim $(pkg-config --cflags glib-2.0)"
six "$in_source" source
for contract in "$here"/contract-*; do
    name=${contract##*/}
    find "$contract/include" -name '*.h' -printf '#include "%P"\n' | sort > all.c
    build "$in_source" all.c "all-$name.so"
    [ -s all.c ] && [ -f "all-$name.so" ]
    outcome $? "-Isim has all headers of $name"

    six "$(frozen "$contract")" "$name"
    [ "$(rows present | wc -l)" -gt 100 ] && [ "$(rows present)" = "$(rows "$name")" ]
    outcome $? "the examples give equal rows with the headers of $name"
    build "$(frozen "$contract") -Wno-unused-parameter" "$here/short.c" short.so
    for kind in plain chooser; do
        shows 0 ',messages,12,' "the descriptors of $name are completed ($kind)" \
            ring --plugin short.so --set protocol.kind=$kind --set overlay.kind=circle --threads 2
        [[ ${output:?} != *'one thread only'* ]]
        outcome $? "bytes after a protocol of $name are not read ($kind)"
    done
done

for name in shout whisper echo; do build "$present" "$here/sources-0.1/$name.c" "$name.so"; done
shows 0 ',messages,12,' "shout.c of 0.1.0 runs" ring --plugin shout.so --set protocol.kind=shout
shows 0 ',delivery_ratio,1,' "whisper.c of 0.1.0 runs" ring --plugin whisper.so --set protocol.kind=whisper
shows 0 ',answer,42,' "echo.c of 0.1.0 runs" ring --plugin echo.so --set protocol.kind=echo
shows 0 'answer, a metric: always 42' "a metric of 0.1.0 keeps its description" "$BANYAN" explain answer --plugin echo.so
build "$(pkg-config --cflags banyan-0.1)" "$here/sources-0.1/renamed.c" renamed.so
"$BANYAN" run "$here/sources-0.1/renamed.ini" --plugin renamed.so --format csv > renamed.csv
# The numbers are those of Banyan 0.1.0 with the same two files.
for row in 'latency_mean_ms,50.2857' 'latency_max_ms,69,' 'messages,36,' 'bytes,1440,' 'node_down,8,'; do
    shows 0 ",$row" "with banyan-0.1, the old functions give $row" cat renamed.csv
done
shows 2 '11 is odd' "with banyan-0.1, overlay_fault() takes a list" "$BANYAN" check ring.ini --plugin renamed.so \
    --set overlay.kind=even

# changed KIND SCRIPT: builds changed.so from an example that the sed script has changed
changed() { sed "$2" "$examples/$1.c" > changed.c; build "$present -w" changed.c changed.so; }
refused() { changed "$1" "$2"; shows 2 "$3" "refused: $3" "$BANYAN" check ring.ini --plugin changed.so; }
refused protocol 's/.receive = receive,//' "the protocol 'shout' has no receive"
refused protocol 's/.counters =/.values =/' "but no value"
refused protocol 's/.config_size = sizeof(Config)//' "no room for the key 'copies'"
refused protocol 's/"1", 1, 10/"11", 1, 10/' "wrong default for the key 'copies'"
refused protocol 's/"shout"/"flood"/' "'flood' exists already"
refused protocol 's/^BANYAN_PLUGIN/const unsigned banyan_contract = BANYAN_CONTRACT + 1;/' 'a newer one'
refused network 's/.latency = latency,//' 'has no latency'
refused overlay 's/.build = build,//' 'has no build'
refused workload 's/.plan = plan,//' "'doubling' has no plan"
refused failure 's/.plan = plan,//' "'tail' has no plan"
refused metric 's/.names = names,//' "'span' has no .names"
sed 's/, .receive = receive }/ }/; s/.name = "plain" },/& .work = (void *)1,/' "$here/short.c" > changed.c
build "$present -w" changed.c changed.so
shows 2 "that work.. of 'chooser' chooses has no receive" "the result of work() is checked" \
    "$BANYAN" check ring.ini --plugin changed.so --set protocol.kind=chooser

# fails CALL PATTERN: a protocol that makes this call ends its run with a message
fails() {
    changed protocol "s/pass_on(self, NODE_NONE, publication);/$1;/"
    shows 2 "node 0 at 1 s: .*$2" "$1 is explained" ring --plugin changed.so --set protocol.kind=shout
}
fails 'node_after(self, 0, 0)' 'has no function timer'
fails 'node_route(self, 1, publication)' 'set .routed = true'
fails 'node_send(self, 11, publication)' 'from 0 to 10'

# The overlay scamp and the metric latency_p90_ms stand for anything that is newer than a plug-in.
changed overlay 's/"band"/"scamp"/'
shows 0 ',messages,10,' "a kind of a plug-in wins over a newer built-in one" ring --plugin changed.so --set overlay.kind=scamp
changed metric 's/latency_span_ms/latency_p90_ms/; s/"span"/"measurement"/'
shows 0 ',latency_p90_ms,40,' "a metric of a plug-in wins over a built-in one" ring --plugin changed.so
shows 0 'latency_p90_ms, a metric: largest latency minus' "so does its description" \
    "$BANYAN" explain latency_p90_ms --plugin changed.so
changed protocol 's/shout_wasted/latency_p90_ms/'
shows 0 ',latency_p90_ms,2,' "a counter of a plug-in wins over a built-in metric" \
    ring --plugin changed.so --set protocol.kind=shout
changed protocol 's/"copies", PARAM/"over-start", PARAM/'
shows 0 ',messages,24,' "a key of a plug-in wins over a newer key of its section" \
    ring --plugin changed.so --set protocol.kind=shout --set protocol.over-start=2
[[ $output != *warning* ]]
outcome $? "and gets no warning that is meant for that key"
echo "1..${n:?}"
