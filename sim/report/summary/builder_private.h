/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds the tables of the summary column by column, so that no metric appears twice. */
#pragma once
#include "report/summary/summary_private.h"

enum { MAX_PARTS = 12 }; /* node sets, workloads or sections with columns of their own */

typedef struct {
    Summary *summary;
    const Samples *samples;
    GHashTable *shown;  /* the metrics that have a column */
    GPtrArray *columns; /* of the table under construction */
    guint marks;        /* of the finished tables */
    guint sections;     /* the number of wanted columns that are about one section each */
    GPtrArray *zeros;   /* the headings (interned) of the columns that this table omits, because they are always 0 */
} TableBuilder;

TableBuilder builder_begin(Summary *summary);
void builder_end(TableBuilder *builder);

/* Returns the new column, or NULL if the metric has one already. */
SummaryColumn *builder_add(TableBuilder *builder, const char *metric, guint options);

/* The same with a heading below that of a group, which may be NULL. */
void builder_add_named(TableBuilder *builder, const char *metric, const char *group, const char *heading);

/* A metric that is 0 in all runs is only named in a footnote. */
void builder_add_unless_zero(TableBuilder *builder, const char *metric, guint options);

/* Adds the metrics that declare this group (METRIC_SUMMARY).  One that has no total gets a column per section. */
void builder_add_group(TableBuilder *builder, const char *group);

/* True if a screen leaves out a detail.  The summary then says so. */
bool builder_omits_detail(TableBuilder *builder);

/* If the results lead with a window, heads the columns that cover the whole stream with these words. */
void builder_name_periods(TableBuilder *builder);

/* True if the screen has room for the columns so far. */
bool builder_fits(const TableBuilder *builder);

/* Leaves out the optional columns, and then the intervals, as far as necessary.  Makes a table of the columns that were added since the last one.  Returns NULL if there are none. */
SummaryTable *builder_end_table(TableBuilder *builder, const char *subject, const char *caption);

/* ---- answer_table.c ---- */

/* Returns false if the scenario has no `answer`.  Sets *marks to those of the table. */
bool answer_add_table(Summary *summary, guint *marks);

/* ---- multicast.c ---- */

void multicast_add_tables(TableBuilder *builder);

/* For results with a window: adds its three delivery ratios below one heading. */
void multicast_add_ratios(TableBuilder *builder);

/* ---- plotted.c ---- */

/* Call it after all other tables.  Adds nothing if the scenario has an `answer`. */
void plotted_add_table(TableBuilder *builder);
