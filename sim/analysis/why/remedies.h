/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The changes of a scenario that prevent misses.  A remedy is a list of lines, and is tried exactly as it is printed. */
#pragma once
#include "analysis/why/miss_table.h"
#include "core/facts.h"

#define REMEDY_HELPS 0.25 /* the share of the misses that a remedy must prevent */

/* A change that may help.  Its texts are static or interned. */
typedef struct {
    Edit edit;
    const char *verb;   /* such as "raise"; NULL: the advice gives the value */
    KeyFactKind fact;   /* 0 unless a kind has declared it */
    const char *effect; /* what it does, in a few words; may be NULL */
    bool is_swept;      /* the sweep has this value */
} RemedyCandidate;

typedef struct {
    RemedyCandidate parts[2];
    guint part_count;
    GArray *lines; /* array of Edit: the parts, as the user must write them */
    Edited *edited;
    GPtrArray *results; /* array of RunResult *, for each of MissColumn.replications; NULL where it was not run */
    guint runs;         /* it is measured on the first so many, at most Remedies.runs */
    double missed;      /* the mean share, estimated for Remedies.runs */
} Remedy;

/* What was tried for one variant. */
typedef struct Remedies {
    GPtrArray *helpful, *rejected; /* arrays of Remedy * */
    guint runs;                    /* the numbers cover the first so many of MissColumn.replications */
    double missed;                 /* the mean share without a change */
    const char *workload;          /* the one that the shares cover, in the whole stream; NULL: all */
    const char *ratio;             /* the metric behind the shares */
    Samples *samples;              /* variant 0 has no change, and the helpful ones follow; NULL if there are none */
} Remedies;

typedef struct {
    const WhyQuestion *question;
    Samples *samples; /* as in MissOrder */
    Trials *trials;
    const Why *why;     /* the settings that it blames are candidates too; may be NULL */
    uint32_t explained; /* its variant */
} RemedyOrder;

/* Sets MissColumn.remedies of the variants with misses.  Returns false and sets *error after Ctrl-C. */
bool remedies_try(MissTable *table, const RemedyOrder *order, GError **error);

/* ---- remedy_candidates.c ---- */

/* Returns an array of RemedyCandidate, in the order in which they are tried.  `why` may be NULL. */
GArray *remedy_candidates(const Scenario *scenario, const MissColumn *column, const Why *why);

/* Returns false if a longer run cannot help, or would only hide an overload. */
bool remedy_longer_run(const Scenario *scenario, const MissColumn *column, RemedyCandidate *candidate);

/* Sets a much shorter timeout, and a heartbeat that suits it.  Returns false if slow repairs do not cause the misses. */
bool remedy_faster_timers(const Scenario *scenario, const MissColumn *column, RemedyCandidate *timeout,
                          RemedyCandidate *heartbeat);

/* Sets the timeout that must go with `edit`, if that switches to connections which the real system drops sooner, or
 * whose timeout `is_required`. */
bool remedy_real_timeout(const Scenario *scenario, bool is_required, const Edit *edit, RemedyCandidate *timeout);

/* Raises the stores that count periods, so that they outlast the failure.  Returns how many are shorter. */
guint remedy_longer_stores(const Scenario *scenario, const MissColumn *column, RemedyCandidate pair[2]);

/* Sets the keys that recovery still needs to notice the loss of the last publications.  Returns their number. */
guint remedy_end_of_stream(const Scenario *scenario, const MissColumn *column, RemedyCandidate pair[2]);

/* ---- remedy_sweep.c ---- */

/* Puts the swept values first that have helped in the stored runs. */
void remedy_prepend_swept(GArray *candidates, const Samples *samples, const MissTable *table, uint32_t variant);

/* Returns the last and the first value of each swept key that may be changed (RemedyCandidate).  Free the array. */
GArray *remedy_sweep_ends(const GArray *candidates, const MissTable *table);

/* ---- remedy_text.c ---- */

void remedies_add(Document *document, const MissTable *table, const WhyQuestion *question);

/* Adds the remedies that have several lines, or else the others. */
void remedies_json(JsonBuilder *json, const MissColumn *column, bool combined);
