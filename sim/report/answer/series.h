/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rows of a study, arranged for the answer.  One numeric swept key is the axis.  The variants and the other swept
 * keys make the series, each of which has a row for every value of the axis.  Without an axis, each row is a series. */
#pragma once
#include "core/owner.h"
#include "report/document/document.h"
#include "report/stored/sweep.h"

/* All texts may be "". */
typedef struct {
    char *design;    /* its variant, and its values of the keys of the design */
    char *condition; /* its values of the keys of the network, the failures and the load */
    char *name;      /* both together */
    GArray *rows;    /* RowId, along the axis */
} Series;

typedef struct {
    const Samples *samples;
    const SweepKey *axis; /* NULL if there is none */
    bool axis_is_design;
    bool is_descending;
    GPtrArray *series; /* Series *, in the order of the table */
    GPtrArray *rivals; /* a GPtrArray of Series * for each condition */
    Owner *owner;
} Study;

Study *study_new(const Samples *samples);
void study_free(Study *study);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Study, study_free)

static inline RowId series_row(const Series *series, guint index)
{
    return g_array_index(series->rows, RowId, index);
}

/* A key of the first [plot]; NULL if it is not set. */
const char *study_plot_value(const Samples *samples, const char *key);

/* True if the time per call or message was still growing when the stream ended. */
bool work_keeps_growing(const Samples *samples, RowId row);
bool row_is_overloaded(const Samples *samples, RowId row);

/* ---- series_words.c; free all texts ---- */

/* Describes the values of the keys k with selected[k] at a sweep point, in words that can follow "with". */
char *study_phrase(const Samples *samples, guint point, const bool *selected);

/* The same for all keys that vary; "" if there are none. */
char *study_row_phrase(const Samples *samples, RowId row);

/* True for the axis, and for the keys that are zipped with it and vary. */
bool study_has_on_axis(const Study *study, guint key);

/* Such as "fanout", and "fanout from 2 to 8".  They need an axis. */
char *study_axis_heading(const Study *study);
char *study_axis_range(const Study *study);

/* Adds a title with the text (char *) of each series below it.  The text of a single series continues the title. */
void study_add_lines(Document *document, const Study *study, const char *title, const GPtrArray *texts);

/* The text about one series. */
typedef struct {
    const Study *study;
    const Series *series;
    GString *text;
    bool names_axis; /* the text has said what a bare number of the axis means */
} SeriesText;

/* Appends where the rows i with chosen[i] are: " up to 4", " at 6 and from 8 on" or " throughout".  Without an axis, it
 * appends nothing. */
void series_append_places(SeriesText *out, const bool *chosen);

/* The same for the rows from `first` to before `end`. */
void series_append_stretch(SeriesText *out, guint first, guint end);

typedef bool RowPredicate(const Samples *samples, RowId row);

/* If some rows i from `first` to before `end` have chosen[i], appends "; ", `words`, and their places. */
void series_append_remark(SeriesText *out, guint first, guint end, const bool *chosen, const char *words);

/* The same for overload, and for work that keeps growing. */
void series_append_overload(SeriesText *out, guint first, guint end);
