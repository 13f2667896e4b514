/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The input of gnuplot for one figure: its data, its labels, and the script of plots/ that draws it.
 *
 * Texts are passed as data and are never part of a script, so no name in a scenario can run a command.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

#include "core/intern.h"
#include "core/owner.h"
#include "report/stored/sweep.h"

#define PLOT_FONT 2.822         /* font size of labels in mm (8 pt) */

#define PLOT_ONE_COLUMN 85.0    /* widths of one and of two text columns of a paper, mm */
#define PLOT_TWO_COLUMNS 175.0

/* The worst step of a curve over time, for the text of a report. */
typedef struct {
    const char *name;           /* interned; "" for the only curve */
    double share;               /* from 0 to 1 */
    double width;               /* s for which it is at least half as bad; infinite: to the end; NaN: not known */
    bool follows_failure;       /* the steps before a failure do not count */
    bool is_mixed;              /* the step also has publications from before the failure */
} PlotExtreme;

typedef struct {
    const char *script;         /* name of the script in plots/, such as "sweep.gp" */
    GString *data;              /* content of the data file; the script describes its columns */
    GString *labels;            /* content of the file with the labels; plots/style.gp describes its format */
    GString *layout;            /* positions of texts and panels; plots/frame.gp describes the format */
    double width, height;       /* size on paper, mm; height 0: as high as the content needs */
    GString *key;               /* what the figure shows and how to read it, in sentences; a part of its caption */
    const char *topic;          /* interned: a few words on what it shows, for a list of figures; may be NULL */
    GString *statistics;        /* follows `key`, such as "Means of 5 runs." */
    GString *caveats;           /* follow these: what limits the values in this figure */
    GString *warnings;          /* on whole rows; a report says them once, a caption file at its end */
    GString *omitted;           /* what the figure leaves out, in sentences that the figure itself shows */
    const char *hollow;         /* interned: what a hollow mark means according to these; NULL: they do not say */
    GPtrArray *advice;          /* lines for the user who draws the figure (char *) */
    GArray *points;             /* the sweep points that it shows (guint); empty: not known */
    GArray *cells;              /* the PlotCell of all its parts, for the text of a report; may be empty */
    GPtrArray *metrics;         /* the metrics or series of these cells (interned) */
    GArray *extremes;           /* a PlotExtreme for each curve over time that shows damage */
    char *svg;                  /* the complete figure, if it was drawn without gnuplot; else NULL */
    bool is_map;                /* it shows the nodes and links of an overlay */
    bool shows_misses;          /* it has the logarithmic axis of misses */
    bool has_formulas;          /* it has an axis for the key `formula` */
    int looks;                  /* number of calls of frame_look() */
    guint blocks;               /* number of calls of plot_sheet_block() */
    /* A figure can have several parts below each other, each with its own axes. */
    double top;                 /* where the present part begins, mm */
    gsize key_start;            /* where its sentences begin in `key` */
    gsize size_start;           /* where the labels with the size of the paper begin in `labels` */
    const char *legend;         /* interned: the names in the legend of the last part; the next does not repeat them */
    bool block_empty;           /* true if no row was added since the last call of plot_sheet_block() */
    Owner *owner;               /* of the strings and arrays */
} PlotSheet;

/* Makes an empty sheet for a figure that the gnuplot file `script` draws.  `header` is the first line of the data. */
PlotSheet *plot_sheet_new(const char *script, double width, double height, const char *header);
void plot_sheet_free(PlotSheet *sheet);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PlotSheet, plot_sheet_free)

/* Begins a further part below the finished figure, and returns a second reference to the sheet.  Free both. */
PlotSheet *plot_sheet_continue(PlotSheet *sheet);

/* Starts the next block of data, such as the next curve. */
void plot_sheet_block(PlotSheet *sheet);

/* Gives the last block a row without a value if it is empty, because gnuplot does not count an empty block. */
void plot_sheet_end_block(PlotSheet *sheet);

/* Adds a row.  Each letter of `kinds` gives the type of one value: s (const char *) or n (double). */
void plot_sheet_row(PlotSheet *sheet, const char *kinds, ...);

/* Adds a sentence on how to read the figure, unless the caption has it already. */
void plot_sheet_explain(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* The same for its `caveats` and its `warnings`. */
void plot_sheet_caveat(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);
void plot_sheet_warn(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a sentence to the lines that are drawn below the figure, unless they have it already.  The caveats of the
 * caption do not repeat it. */
void plot_sheet_remark(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a meaning of the hollow mark to these lines.  All its meanings share one sentence. */
void plot_sheet_remark_hollow(PlotSheet *sheet, const char *meaning);

/* Adds a line for the user who draws the figure. */
void plot_sheet_advise(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Adds a sentence both to the caption and to the lines for the user. */
void plot_sheet_note(PlotSheet *sheet, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Sets the label `key`, such as "title", to a text. */
void plot_sheet_text(PlotSheet *sheet, const char *key, const char *text);

/* Sets the label `key` to a number. */
void plot_sheet_number(PlotSheet *sheet, const char *key, double number);

/* Sets the label `key` to a text and a number. */
void plot_sheet_mark(PlotSheet *sheet, const char *key, const char *text, double at);

/* Appends a text to a data file of gnuplot.  Encodes special characters, so that the figure shows the same text. */
void plot_sheet_append(GString *out, const char *text);
