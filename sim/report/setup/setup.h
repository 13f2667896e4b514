/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The description of what ran, for the terminal, reports, and the captions of tables and figures.  Free the texts. */
#pragma once
#include "report/setup/timeline.h"

typedef struct {
    const char *label; /* such as "Network"; several fields in a row can have the same */
    const char *name;  /* the label of the case or variant that it describes, or NULL */
    char *text;
} SetupField;

/* Returns the labelled set-up (SetupField *) of a report, or its brief form for the terminal.  Free the array. */
GPtrArray *setup_fields(const Samples *samples, bool is_brief);

/* The same, but the brief form describes overlays and protocols as a caption does. */
GPtrArray *setup_terse_fields(const Samples *samples, bool is_brief);

/* The fields from Network to Variants, without Sweep, for samples_of_plan(). */
GPtrArray *setup_planned_fields(const Samples *samples, bool is_brief);

/* Returns the loss, the failures and the deadline, with a sentence for each case.  It covers only these variants and sweep points
 * (arrays of guint; NULL or empty: all). */
char *setup_caption(const Samples *samples, const GArray *variants, const GArray *points);

/* Says what a failure does, but not when, such as "20 % of the nodes crash"; NULL if its kind varies.  Free the text. */
char *setup_failure_name(const Samples *samples, const GArray *variants, const GArray *points, const char *title);

/* Such as "10 runs". */
char *setup_runs(const Samples *samples);

/* Returns the line (char *) of each variant; none if there is only one. */
GPtrArray *setup_variant_lines(const Samples *samples);

/* Appends footnotes on the transport, and on unfair settings. */
void notes_on_rules(const Samples *samples, GPtrArray *footnotes);

/* True if these rows (RowId) do not all use datagrams, connections, or the same communication model. */
bool setup_transports_differ(const Samples *samples, const GArray *rows);

/* True if some of these rows have connections with headers, and others have connections without. */
bool setup_headers_differ(const Samples *samples, const GArray *rows);

/* True if one of these says that a default or a shared key treats the variants differently. */
bool setup_is_unfair(const Samples *samples);
