/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes the reference of the manual from the tables of sections, kinds, keys and metrics. */
#pragma once
#include "scenario/sections.h"

/* Writes the pages in Markdown: README.md, one for each section, metrics.md and commands.md.  Creates the
 * directory. */
bool reference_write(const char *directory, GError **error);

/* ---- shared by the files of this directory ---- */

/* Appends plain text, so that Markdown shows it as it is; words in backquotes stay code.  `after` follows as it is. */
void reference_text(GString *page, const char *text, const char *after);

/* Appends "Label: text" as an item of a list, unless the text is NULL. */
void reference_item(GString *page, const char *label, const char *text);

/* Appends a table of metrics; nothing if there are none.  `prefix` stands before each name. */
void reference_metric_table(GString *page, const char *prefix, const MetricName *names);

void reference_section(GString *page, const SectionKind *section);
void reference_metrics(GString *page);
void reference_commands(GString *page);
