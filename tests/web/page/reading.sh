#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Uses reports in a browser as a reader would: causes in the replay, saved files, the keyboard, a reload.
set -u
. "$(dirname "$0")/../functions"
drive "$(dirname "$0")/reading.js" gnuplot pdftotext
