#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Keys are found in the annotations of newer Pythons.  NEWEST_PYTHON names one that is newer than python3.
set -u
module=$(realpath "$(dirname "$0")/../../sim/python")
python=${NEWEST_PYTHON:-python3}
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/../cli/functions"

has_key_fanout() {      # MINOR-VERSION WHAT CLASS
    if ! "$python" -c "import sys; sys.exit(sys.version_info < (3, $1))"; then
        outcome 0 "# SKIP needs Python 3.$1"
        return
    fi
    shows 0 '^fanout whole;$' "$2" env PYTHONPATH="$module" "$python" -B -c "
import banyan
from banyan._keys import _hints, _key
$3
for name, hint in _hints(Mine).items():
    key = _key(Mine, Mine, name, hint, '')
    print(f'{name} {key.kind};' if key else '', end='')"
}

has_key_fanout 9 "a quoted annotation may name an unknown type" 'class Mine(banyan.Protocol):
    fanout: int = 3
    waiting: "deque[int]"'
has_key_fanout 12 "an alias from the statement type is a key" 'type Count = int
class Mine(banyan.Protocol):
    fanout: Count = 3'
has_key_fanout 14 "a lazy annotation may name an unknown type" 'class Mine(banyan.Protocol):
    fanout: int = 3
    waiting: deque[int]'
echo "1..$n"
