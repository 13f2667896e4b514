/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The measurements that [record] switches on by the size of the scenario. */
#pragma once
#include "scenario/scenario.h"

bool stretch_is_recorded(const Scenario *scenario);

/* Also false if the network has no physical links. */
bool stress_is_recorded(const Scenario *scenario);
