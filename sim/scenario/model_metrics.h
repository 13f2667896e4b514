/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which metrics of the communication models the runs of a scenario can have. */
#pragma once
#include "scenario/scenario.h"

/* Says why no run has a value of `name`, such as rpc_calls[api], in an interned text; NULL if one may have some.  With
 * `over_time`, the question is about its series. */
const char *model_metric_lack(const Scenario *scenario, const char *name, bool over_time);

/* True if `name` has no total, and several sections of the scenario have their own value of it. */
bool model_metric_is_ambiguous(const Scenario *scenario, const char *name);
