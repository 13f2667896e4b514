#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# In a browser, the live page loses, repairs and recovers as `banyan run` does.
set -u
. "$(dirname "$0")/../functions"

# The invalid address ends the command at once.
"$banyan" live --no-browser --listen none 2>&1 | grep -q 'without libsoup' && skip "built without libsoup"
drive "$(dirname "$0")/repair.js" sqlite3
