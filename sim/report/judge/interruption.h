/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The footnotes on the interruption per receiver. */
#pragma once
#include "report/stored/final_losses.h"

/* These return the footnotes of its marks `>` and `*`, which count the runs of each variant.  Free the text. */
char *interruption_growing_text(const Samples *samples);
char *interruption_undefined_text(const Samples *samples);

/* Appends the footnote that defines it, and one if a user's metric hides whether it is still growing. */
void interruption_explain(GPtrArray *footnotes);

/* Appends the footnote on a lenient limit, with the deadline that suits all rows. */
void interruption_explain_limits(const Samples *samples, GPtrArray *footnotes);
