#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Executes every page of the manual, each in an empty directory.  PAGES="results figures" selects pages.
set -u
# shellcheck source=tests/cli/document
. "$(dirname "$0")/document"

export RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}       # rustc may need it
export HOME=$scratch/home
make install "PREFIX=$HOME/.local"
outcome $? "the program is installed"

for document in "$tree"/sim/docs/*.md; do
    name=$(basename "$document" .md)
    [[ " ${PAGES:-$name} " == *" $name "* ]] || continue
    mkdir "$scratch/$name" && cd "$scratch/$name" || exit 1
    ln -s "$tree/scenarios" "$tree/topologies" .
    # shellcheck disable=SC2016  # the backquotes are Markdown
    sed -n '/^```ini crashes.ini$/,/^```$/ { /^```/!p }' "$tree/sim/docs/scenarios.md" > crashes.ini
    path=$PATH
    export PATH=$HOME/.local/bin:$PATH PKG_CONFIG_PATH=$HOME/.local/share/pkgconfig
    execute "$document"
    PATH=$path
    # Commands in an indented block would not be run.
    awk '/^ *```/ { open = !open } !open && last == "" && /^    / { print "# " FILENAME ":" FNR; found = 1 }
         { last = $0 } END { exit found }' "$document"
    outcome $? "$name: all examples are in blocks with \`\`\`"
done
echo "1..$n"
