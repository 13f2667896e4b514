#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The columns of CSV files keep the places that they have in each release, and JSON keeps its members.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"

for outputs in "$here"/[0-9]*/outputs; do
    shows 0 'keep their form' "the outputs of $(basename "${outputs%/*}")" "$here/outputs.py" check "$outputs"
done

# The comparison notices what a release had, and this version has not.
mkdir other
cp "$here/0.3.0/outputs/tree.ini" other/
echo 'run tree.ini -o r --format json > - r/runs.csv' > other/commands
"$here/outputs.py" record other
sed -i 's/^"delivery_ratio",/"earlier", &/; s/^"members": \[/& ".earlier: str",/' other/forms.json
shows 1 'column 3 was earlier' "a column that has moved is noticed" "$here/outputs.py" check other
grep -q '\.earlier: str is gone' <<< "$output"
outcome $? "so is a member that is gone"
echo "1..$n"
