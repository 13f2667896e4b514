/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the corrections of later releases that concern stored results, by their settings. */
#pragma once
#include "report/stored/samples.h"

/* Returns the history_notes() of these results.  Free them with g_strfreev(). */
char **changes_since_run(const Samples *samples);
