/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of the summary for documents. */
#pragma once
#include "report/summary/summary.h"
#include "report/document/document.h"

/* Returns the main table alone, with the set-up in its caption, for the user's own paper. */
Document *summary_main_table(const Summary *summary);
