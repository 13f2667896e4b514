/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether the random choices of a protocol can stop a publication beside its source (docs/details/statistics.md). */
#pragma once
#include "report/interval/interval.h"
#include "scenario/ini.h"

/* Judges the merged sections of a scenario.  Of several node sets, the most fragile one counts.  `overlay` may be NULL. */
Forwarding forwarding_of_setting(const Ini *setting, const Variant *overlay);
