/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The events of a scenario, which make tables and goals use the worst window (metric/window.c).
 *
 * An event is a failure that can begin in mid-stream, or that begins earlier and has a written end in mid-stream.  So is
 * a short workload beside a long one.  Other failures are background, such as churn from the start. */
#pragma once
#include "scenario/make.h"

/* Sets Scenario.has_event, and says if the stream suits its windows badly.  The scenario must have no errors. */
void making_events(Making *making);
