/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the results say about settling. */
#pragma once

/* A histogram with one value: the number of messages sent before time 0.  A run has it only if there were any. */
#define HISTOGRAM_SETTLE_MESSAGES "settle_messages"
