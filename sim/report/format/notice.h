/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Warnings, notes and footnotes about results. */
#pragma once
#include <glib.h>
#include <stdbool.h>

typedef enum {
    NOTICE_WARNING, /* an error with --strict */
    NOTICE_NOTE,
    NOTICE_FOOTNOTE, /* printed below a table */
} NoticeKind;

typedef struct {
    NoticeKind kind;
    const char *mark;     /* the symbol that a footnote explains, or "" */
    bool is_for_new_runs; /* a command that makes no runs does not print it */
    char *text;
    char *advice;       /* what the author of the scenario can do about it, or NULL; exported tables leave it out */
    char *prose;        /* what a report prints instead of the text, or NULL */
    GPtrArray *columns; /* the headings (interned) of the columns in which its mark has this meaning, or NULL */
} ResultNotice;

/* Returns an empty array that owns its ResultNotice *. */
GPtrArray *notices_new(void);

/* Appends a notice without a mark, and returns it. */
ResultNotice *notices_add(GPtrArray *notices, NoticeKind kind, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Appends a footnote with its advice, which is a format. */
void notices_advise(GPtrArray *footnotes, const char *text, const char *advice, ...) G_GNUC_PRINTF(3, 4);
/* Returns the notice with this mark and text, or NULL. */
ResultNotice *notices_find(const GPtrArray *notices, const char *mark, const char *text);

/* Adds a footnote unless the array has it, and returns it.  Those with a mark come before the others. */
ResultNotice *notices_add_footnote(GPtrArray *footnotes, const char *mark, const char *text);

/* The same for each notice of `more`, with its advice and columns. */
void notices_merge(GPtrArray *footnotes, const GPtrArray *more);

void notice_add_column(ResultNotice *footnote, const char *heading);

/* Where a mark has several footnotes, joins those on the same columns.  If several remain, each names its columns. */
void notices_tell_apart(GPtrArray *footnotes);

/* Returns the text with its prefix: "warning: ", "note: " or the mark.  Free it. */
char *notice_line(const ResultNotice *notice);

/* Returns the text, followed by the advice.  Free it. */
char *notice_with_advice(const ResultNotice *notice);
