/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The texts that `plot` writes next to its figures, each in Markdown and in LaTeX. */
#pragma once
#include "figure/plot_parts.h"
#include "report/stored/samples.h"

/* Writes NAME.caption.*.  `stem` is the name of the scenario, for the label. */
bool plot_write_caption(const char *directory, const char *stem, const char *name, const PlotCaption *caption,
                        GError **error);

/* Writes the main table of the summary as summary.table.*. */
bool plot_write_table(const char *directory, const Samples *samples, GError **error);

/* Writes the whole set-up as setup.*.  If the user has such files, adds a line to `advice` instead, which may be NULL. */
bool plot_write_setup(const char *directory, const Samples *samples, GPtrArray *advice, GError **error);

/* Writes goals.table.tex and goals.table.md, if the scenario has a table of goals. */
bool plot_write_goals(const char *directory, Samples *samples, GError **error);
