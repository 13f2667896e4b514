#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Documents include figures by their file names, so `plot` still writes each file that a release wrote.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"

for list in "$here"/[0-9]*/figure-files.txt; do
    release=${list%/*}
    "$here/figure-files" "$release" > now.txt
    grep -vxFf now.txt "$list" | sed 's/^/# no longer written: /' | tee missing.txt
    [[ -s $list && ! -s missing.txt ]]
    outcome $? "the figure files of ${release##*/}"
done
echo "1..$n"
