/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of delivery_series.h that needs no run. */
#pragma once

/* Returns those metrics of a value of Record.series_metrics (may be NULL) that not every run has, sorted.  Free the text. */
char *series_optional(const char *drawn);
