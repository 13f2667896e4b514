/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `compare` and the report.  It quotes the overview: one line per column, with every variant and its
 * value, the best first.  It has no words of judgement, such as "faster", because these hide the size of a difference. */
#pragma once
#include "report/summary/overview.h"

void answer_add(Document *document, const Overview *overview);
