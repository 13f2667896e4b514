#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Opens the kinds of report pages in a browser: of a sweep, of variants, of one run, of a group, of cases, and of processes that talk.
set -u
here=$(cd "$(dirname "$0")" && pwd)
banyan=$(realpath "${BANYAN:-./banyan}")
for program in chromium chromedriver node sqlite3 gnuplot pdftotext; do
    command -v $program >/dev/null || { echo "1..0 # SKIP $program is not installed"; exit; }
done
node -e 'process.exit(typeof fetch === "function" ? 0 : 1)' || { echo '1..0 # SKIP node is older than 18'; exit; }
work=$(mktemp -d)
driver=
trap '[ -z "$driver" ] || { kill -- "-$driver"; wait; } 2>/dev/null; rm -rf "$work"' EXIT      # the driver, and a browser that it has not ended
trap exit TERM INT
scenarios=$here/../../../scenarios

# NAME SCENARIO OPTION...: runs it and writes its page
page() {
    local name=$1 scenario=$2
    shift 2
    COLUMNS=80 "$banyan" run "$scenarios/$scenario.ini" -o "$work/$name" --details "$@" >"$work/$name.txt" 2>"$work/said"
    [[ $? = [03] ]] || { sed 's/^/# /' "$work/said"; echo "Bail out! $scenario failed"; exit 1; }
}
write() {
    "$banyan" report "$work/$1" -o "$work/$1.html" >/dev/null 2>"$work/said" ||
        { sed 's/^/# /' "$work/said"; echo "Bail out! banyan report failed for $1"; exit 1; }
}
sql() { sqlite3 -batch -noheader "$work/$1/results.db" "$2"; }

page sweep tree-vs-mesh --replications 3
page variants crash-and-recovery --set overlay.nodes=100 --replications 2
page strips families --set overlay.nodes=40 --replications 2
page single million --set overlay.nodes=200 --replications 1 --set record.deliveries=first
page bare million --set overlay.nodes=20 --replications 1
sql bare "DELETE FROM node"       # nothing to replay
page talk ipc/rpc-server-crash --replications 2
page group ../tests/web/page/group
page cases ../tests/web/page/cases
page senders ipc/rpc-against-queues --replications 5

cat >"$work/labels" <<'END'
<script>window.pwned = 1</script>
</script><script>window.pwned = 1</script>
<img src=x onerror="window.pwned = 1">
<b>bold</b>
"double" 'single' `back`
$(touch pwned)
system("touch pwned")
\input{/etc/passwd}
\end{document}
\TeX{} $x^2$ 50 % a_b #1 ~
&amp; &lt; &#60;
<!-- comment
--> ]]>
<![CDATA[x]]>
javascript:window.pwned=1
${window.pwned = 1}
{{window.pwned = 1}}
'; DROP TABLE run; --
%s %n %d
| pipe < redirect > out
{/Symbol a}
x_i^2
#comment
@at =1+1
</style><style>*{display:none}
</title>
</pre>
</td></tr></table>
<svg onload="window.pwned = 1">
é ü 漢字 ß → ±
[link](http://example.org)
END
# Messages that were never sent, only to have their names in a table; and a hostile title.
run=0
while read -r label; do
    sql sweep "INSERT INTO traffic(run, layer, kind, messages, bytes)
               VALUES($((run++ % 6 + 1)), 'protocol', '${label//\'/\'\'}', 1, 1)" || exit 1
done <"$work/labels"
sql sweep "UPDATE meta SET value = replace(value, 'title = Tree', 'title = </title><script>window.pwned = 1</script> Tree')
           WHERE key = 'scenario'"

# Of each setting and variant: nodes reached by a publication, cut off and down, in the run that recorded them.
sql sweep "
    WITH drawn AS (SELECT id, variant, point FROM run WHERE id IN (SELECT run FROM node)),
    fates AS (SELECT id, point, (SELECT count(*) FROM node WHERE run = id) AS nodes,
                  (SELECT count(DISTINCT node) FROM event WHERE run = id AND kind = 'down') AS down,
                  (SELECT count(*) / count(DISTINCT publication) FROM delivery WHERE run = id) AS reached FROM drawn),
    settings AS (SELECT point, json_group_array(json_object('reached', reached, 'cut', nodes - 1 - down - reached, 'down', down)) AS variants
                 FROM (SELECT * FROM fates ORDER BY id) GROUP BY point ORDER BY min(id))
    SELECT json_object(
        'sweep', (SELECT json_group_array(json_object('setting', printf('%d %%', round(100 * json_extract(point, '\$.\"failure.crashes.fraction\"'))),
                                                      'variants', json(variants))) FROM settings),
        'packets', $(sql talk 'SELECT count(*) FROM packet WHERE run = (SELECT min(run) FROM packet)'))" >"$work/expected.json" || exit 1

for name in sweep variants strips single bare talk group cases senders; do write $name; done
"$banyan" plot "$work/talk" >/dev/null || exit 1
[ -z "${KEEP:-}" ] || cp "$work"/*.html "$work/expected.json" "$KEEP"
set -m                                      # a process group of its own
HOME=$work chromedriver --port=0 >"$work/driver.log" 2>&1 &
driver=$!
set +m
timeout 600 node "$here/page.js" "$work/driver.log" "$work" &
wait $!
