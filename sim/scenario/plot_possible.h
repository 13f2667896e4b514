/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `check` and `plot` both say about a figure that no run can have. */
#pragma once

/* Says so if runs record a metric over time, but never for the part in its brackets; else NULL.  Free the text. */
char *plot_part_lacks_series(const char *name);
