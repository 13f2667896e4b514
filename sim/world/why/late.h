/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds what makes the slowest deliveries of a run slow.  The times on their paths suggest the suspects, and a run
 * without each of them decides.  sim/docs/methods.md has the whole rule. */
#pragma once
#include "world/why/slowest.h"

/* A possible cause, and how to remove it. */
typedef struct {
    LateCause cause;
    SuspectSet bit;   /* for a suspect of the lab; else 0 */
    GArray *edits;    /* for the others: array of Edit, whose texts are interned */
    uint64_t ignored; /* for a workload: its bit in Selection.ignored */
    double gain;      /* ns that it adds; 0: it is no cause */
} LateSuspect;

/* A run without some suspects. */
typedef struct {
    SuspectSet removed;
    const GArray *edits; /* array of Edit: further changes */
    Selection selection;
    Slowest slowest; /* the result; `all` is 0 if the run was not possible */
    bool too_large;
} LateTrial;

/* Sets Lab.slow_count, before the first trial. */
void late_prepare(Lab *lab);

/* Sets *late, unless the run has nothing to explain.  Call it after lab_try(), if that is called. */
bool late_explain(Lab *lab, Late **late, GError **error);
void late_free(Late *late);

/* trials.c: does these runs, unless the lab knows them.  Fails only if the runner does. */
bool lab_time(Lab *lab, LateTrial *list, size_t count, GError **error);

/* ---- late_suspects.c ---- */

/* Returns an array of LateSuspect, in the order of their ranks. */
GArray *late_suspects(const Lab *lab, const Slowest *slowest, const SlowestDetails *details);

/* Appends a suspect for each sort of limit that is full at many nodes, so that lifting a few cannot help. */
void late_suspects_add_common(const Lab *lab, GArray *suspects);

void late_cause_clear(gpointer data); /* `data` is a LateCause */
