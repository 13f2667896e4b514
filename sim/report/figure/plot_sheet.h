/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The input of gnuplot for one figure: its data, its labels, and the script of plots/ that draws it.
 *
 * Texts are passed as data and are never part of a script, so no name in a scenario can run a command.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

#include "report/sweep.h"

#define PLOT_FONT 2.822         /* font size of labels in mm (8 pt) */

typedef struct {
    const char *script;         /* name of the script in plots/, such as "sweep.gp" */
    GString *data;              /* content of the data file; the script describes its columns */
    GString *labels;            /* content of the file with the labels; plots/style.gp describes its format */
    unsigned columns;           /* 1: as wide as one text column of a paper; 2: two columns */
    GString *key;               /* how to read the figure, in sentences; a part of its caption */
    char *svg;                  /* the complete figure, if it was drawn without gnuplot; else NULL */
    double names;               /* width of the widest curve name, mm */
    double left;                /* width of the widest row name, mm */
    double right;               /* width of the widest value at the end of a row, mm */
    bool block_empty;           /* true if no row was added since the last call of plot_sheet_block() */
} PlotSheet;

/* Makes an empty sheet for a figure that the gnuplot file `script` draws.  `columns` is the width of the figure in
 * columns of a paper; 0 has the same effect as 1.  `header` is the first line of the data. */
PlotSheet *plot_sheet_new(const char *script, unsigned columns, const char *header);
void plot_sheet_free(PlotSheet *sheet);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PlotSheet, plot_sheet_free)

/* Starts the next block of data, such as the next curve. */
void plot_sheet_block(PlotSheet *sheet);

/* Adds a row.  Each letter of `kinds` gives the type of one value: s (const char *) or n (double). */
void plot_sheet_row(PlotSheet *sheet, const char *kinds, ...);

/* Adds a sentence on how to read the figure. */
void plot_sheet_explain(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Sets the label `key`, such as "xlabel", to a text. */
void plot_sheet_text(PlotSheet *sheet, const char *key, const char *text);

/* Sets the label `key` to a number. */
void plot_sheet_number(PlotSheet *sheet, const char *key, double number);

/* Adds a text at the position `at` of an axis.  `key` is the kind of the text, such as "xtick". */
void plot_sheet_mark(PlotSheet *sheet, const char *key, const char *text, double at);

/* Sets the ends of the axis 'x' or 'y'.  `step` is the distance of its ticks; 0 makes the axis logarithmic. */
void plot_sheet_axis(PlotSheet *sheet, char axis, double low, double high, double step);

/* Sets the range of the x axis, and chooses ticks whose numbers do not overlap.  If `whole` is true, ticks are only at
 * whole numbers.  Add all curves or rows first, because their names take space from the axis. */
void plot_sheet_x(PlotSheet *sheet, double low, double high, bool whole);

/* Sets a tick of the x axis at each value of `axis`, a key of the sweep.  Labels as many ticks as there is room for. */
void plot_sheet_x_ticks(PlotSheet *sheet, const SweepKey *axis);

/* Appends a text to a data file of gnuplot.  Encodes special characters, so that the figure shows the same text. */
void plot_sheet_append(GString *out, const char *text);
