#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The installed program runs Python outside the checkout; the package installs with pip and returns tables.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"
(cd "${tree:?}" && .ci/install "$BANYAN" "${scratch:?}" /usr) > /dev/null
cp "$tree/scenarios/write/solutions/loss.py" mine.py
shows 0 ',delivery_ratio,1,' "the installed program runs a protocol" usr/bin/banyan run ring.ini --plugin mine.py \
    --format csv
python=$(pkg-config --variable=exec_prefix python3-embed)/bin/python3
searched=$("$python" -c 'import site, sys; print(*site.getsitepackages(sys.argv[1:]), sep=":")' "$scratch/usr")
shows 0 "$scratch/usr" "the package is installed for the system's Python" \
    env PYTHONPATH="$searched" "$python" -B -c 'import banyan; print(banyan.__file__)'

if ! "$python" -c 'import pandas, pip, venv' 2> /dev/null; then
    echo "ok $((n += 1)) # SKIP pandas, pip or venv is not installed"
    echo "1..$n"
    exit 0
fi
"$python" -m venv --without-pip --system-site-packages environment
# .ci/systems tests the case in which pip also builds the program.
pip() { PYTHONDONTWRITEBYTECODE=1 environment/bin/python -m pip install -v --no-index "$@"; }
shows 0 'only the module.*source is not in this directory' "pip installs the module alone from an installation" \
    pip usr/share/banyan/python
MAKEFLAGS=PKGS=no-such-library \
    shows 0 'only the module.*are missing:.* no-such-library' "and from the checkout if libraries are missing, which it names" \
    pip "$tree/sim/python"
grep -q 'GNU GENERAL' environment/lib/*/site-packages/banyan_sim-*/licenses/LICENSE
outcome $? "the module has its licence"
grep -q 'Successfully installed banyan.sim-.*+module.only' <<< "${output:?}" && [ ! -e environment/bin/banyan ]
outcome $? "the package is called banyan-sim, says in its version that it is only the module, and hides no installed program"
shows 2 "unknown command 'größe'" "python -m banyan is the program" environment/bin/python -m banyan größe
BANYAN=./gone shows 1 '^banyan: cannot start ./gone' "or says that it cannot be started" environment/bin/python -m banyan
packages=$(echo environment/lib/python*/site-packages)
[ -e "$packages/banyan/py.typed" ] && [ -e "$packages/banyan/_core.py" ]
outcome $? "with its type hints"

echo 'answer = 42' > "$packages/only_here.py"
mine <<'END'
import numpy, only_here
counters = ["answer", "drawn"]
hops: int = 1
def publish(self, p):
    self.count("answer", self.only_here.answer)
    self.count("drawn", self.numpy.random.randint(10**9))
    self.send(self.numpy.int64(self.hops), (p, self.numpy.float64(1)))
def receive(self, sender, message): self.deliver(message[0])
END
shows 2 "No module named 'only_here'" "a package of an environment that is not active is missing" ring
export VIRTUAL_ENV=$scratch/environment
shows 0 ',answer,42,' "the packages of the active environment, and compiled ones, can be imported" ring
unset VIRTUAL_ENV
shows 0 ',answer,42,' "python -m banyan needs no activation" \
    environment/bin/python -m banyan run ring.ini --plugin mine.py --fresh --format csv

printf '[sweep]\nprotocol.hops = 1, 2\n[expect none]\nmetric = messages\nop = eq\nvalue = 0\n' >> ring.ini
cat > notebook.py <<'END'
import warnings
import banyan
with warnings.catch_warnings(record=True) as said:
    warnings.simplefilter("always")
    runs = banyan.run("ring.ini", plugins=["mine.py"], set={"overlay.nodes": 5, "scenario.replications": 2},
                      output="kept", jobs=1)
assert "[expect none]" in str(said[0].message), said
assert list(runs["protocol.hops"]) == [1, 2, 1, 2] and list(runs.replication) == [0, 0, 1, 1], runs
assert list(runs.delivery_ratio) == [0.25] * 4
assert runs.drawn[0] == runs.drawn[1] != runs.drawn[2], "numpy.random is seeded for each run"
assert banyan.load("kept").equals(runs)
assert list(banyan.load("kept", "summary").query("metric == 'answer'")["mean"]) == [42, 42]
assert len(banyan.load("kept", "run")) == 4
for wrong, text in (lambda: banyan.run("ring.ini"), "unknown protocol"), (lambda: banyan.load("."), "no results.db"):
    try:
        wrong()
    except banyan.Error as error:
        assert text in str(error), error
    else:
        raise AssertionError(text)
print("all is well")
END
shows 0 'all is well' "banyan.run() and banyan.load() return tables" environment/bin/python notebook.py
echo "1..$n"
