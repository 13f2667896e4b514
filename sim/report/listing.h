/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Any metrics, for all variants and sweep points, with more digits than the summary has.  `chosen` holds the indices of
 * the metrics (guint), and `verdicts` may be NULL. */
#pragma once
#include "report/document/document.h"
#include "report/stored/samples.h"

/* The screen of --metric, or of --all if `is_complete`. */
Document *listing_document(const Samples *samples, const GArray *chosen, const GArray *verdicts, bool is_complete);

/* The means, and the paired differences to the first variant, as Markdown or LaTeX.  Free the text. */
char *listing_text(const Samples *samples, const GArray *chosen, const GArray *verdicts, TableStyle style);

/* ---- what both share ---- */

Scale listing_scale(const Samples *samples, guint metric);

/* The metric in words, with its unit.  Free the text. */
char *listing_heading(const Samples *samples, guint metric, Scale scale);

/* Both return the reason in place of a number that is missing. */
Printed listing_value(const Samples *samples, guint variant, guint point, guint metric, Scale scale);
Printed listing_difference(const Samples *samples, guint variant, guint point, guint metric, Scale scale);

/* The value for a table without intervals, with four significant digits. */
Printed listing_bare_value(const Samples *samples, guint variant, guint point, guint metric, Scale scale);

Table *listing_verdicts(const GArray *verdicts);
