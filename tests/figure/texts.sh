#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The program `texts`, on which the tests of figures rely, finds each kind of fault in a small drawing.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"

own() { echo "<text x=\"$1\" y=\"$2\" font-size=\"12\">$3</text>"; }
gnuplot_text() { echo "<g transform=\"translate($1,$2)\" font-size=\"12\"><text>$3</text></g>"; }
judge() { printf '%s\n' '<svg viewBox="0 0 200 100">' "$@" '</svg>' > it.svg && "$here/texts" it.svg && echo fine; }

for text in own gnuplot_text; do
    shows 0 fine "$text: two lines of text" judge "$($text 10 20 first)" "$($text 10 40 second)"
    shows 1 'touch: first . second' "$text: texts that touch" judge "$($text 10 20 first)" "$($text 20 25 second)"
    shows 1 'clipped: outside' "$text: a text beyond the edge" judge "$($text 180 20 outside)"
    shows 1 'on a line: crossed' "$text: a text on a line" \
        judge "$($text 10 20 crossed)" '<path stroke="black" d="M0,16 L200,16"/>'
done
shows 1 'no text' "a drawing without texts" judge
echo "1..$n"
