#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Drives the live page for calls and queues in a browser.
set -u
. "$(dirname "$0")/../functions"

# The invalid address ends the command at once.
"$banyan" live --no-browser --listen none 2>&1 | grep -q 'without libsoup' && skip "built without libsoup"
drive "$(dirname "$0")/talk.js"
