/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Explains the misses that no disturbance has caused: by a parameter that is too small, or else by one of the settings
 * and limits that late.h suspects of delays. */
#pragma once
#include "world/why/ablation.h"

/* Sets Why.low_parameter and fills Why.miss_causes.  Call it when the misses are counted.  Fails only if the runner
 * does. */
bool own_misses_explain(Ablation *ablation, Why *why, GError **error);
