/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A catch-up is a delivery to a member that was down or unsubscribed for some time since the publication. */
#pragma once
#include "report/stored/samples.h"

/* True if the delivery ratio counts catch-ups, and the runs are from before 1.1.0, which left these out of the latency. */
bool catch_ups_are_omitted(const Samples *samples);
