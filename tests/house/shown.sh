#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A `text` block of the manual matches only consecutive lines of the output.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/functions
. "$tree/tests/cli/functions"

printf 'first  row (1)\n\nsecond row\nthird row\n' > output

# block STATUS WHAT LINE...
block() {
    printf '%s\n' "${@:3}" | "$tree/tests/cli/shown" output > /dev/null
    outcome $(($? != $1)) "$2"
}

block 0 "consecutive lines match, with any spaces" 'first row (1)' '  second   row'
block 1 "a line that is left out is noticed" 'first row (1)' 'third row'
block 0 "… stands for a gap" 'first row (1)' '…' 'third row'
block 1 "the order counts" 'third row' '…' 'first row (1)'
block 1 "a line that is cut short is noticed" 'first row'
block 0 "… stands for the rest of a line" 'first …' '… row'
block 1 "… within a line stays within it" 'first … third row'
echo "1..$n"
