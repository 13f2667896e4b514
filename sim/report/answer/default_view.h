/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the metrics and the sweep point of the default figures.  The HTML report and `banyan sensitivity` also start
 * from this selection.  The summary of `banyan run` does not depend on it.
 *
 * The rules decide which figure files `banyan plot` writes.  Each file that release 0.5.0 wrote must still be written,
 * so do not tune them.
 *
 * Metrics are indices in samples->metrics.  `chosen` is the result of choice_key_metrics(), and is not empty. */
#pragma once
#include "report/stored/samples.h"

#define ANSWER_NO_POINT G_MAXUINT

/* Returns the primary metric: the first in `chosen` whose results differ clearly, or else the first of all. */
guint answer_subject(const Samples *samples, const GArray *chosen);

typedef struct {
    guint subject; /* the primary metric */
    guint point;   /* the sweep point: with one variant the worst, in a sweep over a size the largest */
} AnswerFocus;

AnswerFocus answer_focus(const Samples *samples, const GArray *chosen);

/* Returns the metrics (guint) that may get a default figure; free the array.  If phases_add() has added the phases of a
 * failure, these replace the delivery ratio. */
GArray *focus_facts(const Samples *samples, const GArray *chosen, guint subject, guint point);
