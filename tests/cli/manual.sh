#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Executes every page of the manual, each in an empty directory.  PAGES="results details/database" selects pages;
# "topologies" is topologies/README.md, and "course" is scenarios/ipc/README.md.
# With REWRITE=1, as in `make manual`, outdated pictures and quoted outputs are replaced.
set -u
# shellcheck source=tests/cli/document
. "$(dirname "$0")/document"

export RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}       # rustc may need it
export HOME=$scratch/home
make install "PREFIX=$HOME/.local"
outcome $? "the program is installed"

# check_page DOCUMENT NAME: executes its blocks, and refuses indented ones, because they would not be run.
check_page() {
    execute "$1"
    awk '/^ *```/ { open = !open } !open && last == "" && /^    / { print "# " FILENAME ":" FNR; found = 1 }
         { last = $0 } END { exit found }' "$1"
    outcome $? "$2: all examples are in blocks with \`\`\`"
}

# copy_scenario NAME DOCUMENT: saves the document's scenario of this name in the current directory.
copy_scenario() {
    # shellcheck disable=SC2016  # the backquotes are Markdown
    sed -n '/^```ini '"$1"'$/,/^```$/ { /^```/!p }' "$tree/$2" > "$1"
}

if [[ " ${PAGES:-topologies} " == *" topologies "* ]]; then
    mkdir "$scratch/input-files" && cd "$scratch/input-files" || exit 1
    ln -s "$tree/topologies" .
    PATH=$HOME/.local/bin:$PATH check_page "$tree/topologies/README.md" topologies
fi

if [[ " ${PAGES:-course} " == *" course "* ]]; then
    mkdir "$scratch/course" && cd "$scratch/course" || exit 1
    ln -s "$tree/scenarios" .
    PATH=$HOME/.local/bin:$PATH check_page "$tree/scenarios/ipc/README.md" course
fi

for document in "$tree"/sim/docs/*.md "$tree"/sim/docs/details/*.md; do
    name=${document#"$tree"/sim/docs/}
    name=${name%.md}
    [[ " ${PAGES:-$name} " == *" $name "* ]] || continue
    mkdir -p "$scratch/$name" && cd "$scratch/$name" || exit 1
    ln -s "$tree/scenarios" "$tree/topologies" .
    copy_scenario first.ini README.md
    copy_scenario orders.ini sim/docs/messaging.md
    path=$PATH
    export PATH=$HOME/.local/bin:$PATH PKG_CONFIG_PATH=$HOME/.local/share/pkgconfig
    check_page "$document" "$name"
    PATH=$path
done

if [ -d "$scratch/figures" ]; then
    [ "$(head -c 4 "$scratch/figures/results/first/plots/slowest.pdf")" = %PDF ]
    outcome $? "the reader's own figure is a PDF"
fi

! grep -E '^!\[' "$tree"/sim/docs/*.md "$tree"/sim/docs/details/*.md | grep -v '")$'
outcome $? "each picture names the figure that it shows"
for picture in "$tree"/sim/docs/pictures/*; do
    grep -qF "pictures/${picture##*/} " "$tree"/sim/docs/*.md "$tree"/sim/docs/details/*.md
    outcome $? "a page shows ${picture##*/}"
done
echo "1..$n"
