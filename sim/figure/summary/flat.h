/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Replaces a panel whose curves would be one flat line by a sentence. */
#pragma once
#include "figure/summary/chart.h"

/* Removes from `metrics` (const char *) those with one value in all cells, and states this value below the figure and in
 * its caption.  The first `kept` metrics stay.  If no metric varies, all stay. */
void summary_omit_flat(const SummaryChart *chart, GPtrArray *metrics, guint kept);
