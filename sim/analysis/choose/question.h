/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The question of `banyan choose`: a scenario with a goal, which needs no protocol and no kind of overlay.
 *
 * A stand-in is a placeholder for the missing protocol or overlay, so that the file can be parsed as a scenario. */
#pragma once
#include "scenario/ini.h"

/* The workloads with more publications.  Only the load of such a run is judged. */
typedef struct {
    Ini *keys;     /* owned; NULL: no workload is lengthened */
    double factor; /* it has at most this many times the written publications */
    double added;  /* to the longest stream, ns */
} LongerStream;

typedef struct {
    Plan *written;      /* the file; if it has no protocol, with one that stands in for it */
    bool has_own;       /* the variants of `written` are the user's own, and compete */
    bool has_variants;  /* they are sections [variant], not only a [protocol] */
    bool overlay_stays; /* the file has a whole overlay */

    Ini *common;         /* the sections that all families share, with the goals */
    bool warmup_added;   /* `common` has a warm-up that the file and `base` do not have */
    Plan *base;          /* `common` with stand-ins; its [expect] sections are the goals */
    const Expect *reach; /* the first goal that is about the delivery ratio */

    /* The transport that each setting states, because its default would favour some overlays. */
    bool states_over;
    SimTime connection_timeout; /* 0: none */

    /* stream.h sets these members. */
    bool *is_stream;          /* for each workload; owned */
    bool may_be_burst;        /* a short workload is read as a stream, but has neither `rate` nor `duration` */
    LongerStream measurable;  /* gives the load of each run, if the written stream is too short to show overload */
    LongerStream longer;      /* for the final tests of search.h */
    bool winner_needs_longer; /* without it, the load of no winner is confirmed */

    GPtrArray *notes; /* array of char *: parts of the file that are ignored or changed */
} Question;

/* Reads and checks a question.  Arguments and errors are those of plan_read(). */
Question *question_read(const char *path, const char *const *overrides, GError **error);
void question_free(Question *question);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Question, question_free)

/* True if the file has a workload and a goal, but no protocol, so that only `choose` can answer it. */
bool question_is_open(const char *path, const char *const *overrides);

/* ---- sections.c ---- */

/* Sets a key, and adds its section if this is missing.  Copies the texts.  `name` may be NULL. */
void sections_set(Ini *sections, const char *kind, const char *name, const char *key, const char *value);

/* Describes the move of a scenario to another directory. */
typedef struct {
    const Plan *plan;      /* has read the input files */
    const char *directory; /* the paths of these files become relative to it */
    GError *error;         /* the first input file that had to be copied there, but could not; the caller frees it */
} Relocation;

/* Appends the sections as the text of a scenario.  `relocation` may be NULL. */
void sections_write(GString *out, const Ini *sections, Relocation *relocation);

/* Returns an array of Edit, one for each key; `sections` owns the texts, and may be NULL.  Free the array. */
GArray *sections_lines(const Ini *sections);

/* Appends the sections as the lines of a section [variant], such as "protocol.fanout = 4". */
void sections_write_keys(GString *out, const Ini *sections, Relocation *relocation);
