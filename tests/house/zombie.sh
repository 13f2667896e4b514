#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The control of the real broker does not wait for a dead process that nobody collects, as in a container without init.
set -u
broker=$(realpath "$(dirname "$0")/../real/amqp/broker")
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/../cli/functions"

sh -c 'sleep 60 & echo $! > server.pid; exec sleep 60' > /dev/null &
parent=$!
until [ -s server.pid ]; do sleep 0.05; done
timeout 30 "$broker" kill "$PWD" 0 2> /dev/null
outcome $? "a zombie counts as ended"
kill $parent
echo "1..$n"
