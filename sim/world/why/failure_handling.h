/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the parameters that decide how much harm a failure does (KEY_REMEDY, KEY_RESTORES).
 *
 * The failure is still the cause: without it, nothing is missed or late.  So the search for causes ends before it
 * reaches these parameters, and they are tried afterwards. */
#pragma once
#include "world/why/ablation.h"

/* Adds them to Why.miss_causes and to the causes of Why.late.  Fails only if the runner does. */
bool failure_handling_explain(Ablation *ablation, Why *why, GError **error);
