/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of a study, as one sentence for each variant:
 *
 *     Compared with tree, mesh delivers more (at 5 of 6 points), is faster, and sends more bytes per byte delivered.
 *
 * It puts the last columns of the tables of `compare` into words.  It names no winner and no ranking of its own. */
#pragma once
#include "report/summary/differences.h"

/* Adds nothing for a sweep without variants, or for more metrics than a sentence can hold. */
void answer_add_sentences(Document *document, const Comparison *comparison);
