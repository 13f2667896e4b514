/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repeats one run without some of its suspects, and finds out which of them matter.
 *
 * A trial counts only the deliveries that the real run expects.  It counts those after the deadline apart from the
 * misses. */
#pragma once
#include "world/why/witness.h"

enum { LAB_REFERENCES = 2 };

/* What a run without some suspects has shown.  All publications have their indexes of the real run. */
typedef struct {
    SuspectSet removed;
    bool too_large;   /* it has shown nothing, and has the misses of the real run */
    uint64_t *missed; /* for each row: one bit per node */
    uint64_t count;   /* number of these bits that are set */
    uint64_t *late;   /* like `missed`, for the deliveries after the deadline */
    Slowest slowest;  /* its Lab.slow_count slowest deliveries; `all` is 0 if it was not timed */
    GArray *copies;   /* array of ListedCopy */
    /* For each publication: its receptions, or NULL if the trial has none.  NULL if they were given up to save
     * memory. */
    const Reception **paths;
    GByteArray *findings; /* owns the receptions */
} WhyTrial;

typedef struct {
    World world;
    bool ran;
    RunResult *result; /* owns World.result; NULL once the answer has taken it */
} LabRun;

typedef struct {
    WhyRun run;
    const WhyQuestion *question;
    WhyQuestion watched; /* for the witnesses; it may have more publications than `question` */
    const Scenario *scenario;
    SimTime warmup;
    uint64_t memory;      /* bytes for each witness */
    uint64_t path_memory; /* bytes that are left for paths which may never be needed */
    LabRun *real;
    uint32_t *rows; /* for each publication of the real run: its row + 1; 0: it is not watched */
    uint32_t row_count;
    uint64_t *expected; /* like WhyTrial.missed */
    GPtrArray *trials;  /* array of WhyTrial *; the first is the real run */
    GArray *untried;    /* array of Untried */
    GArray *suspects;   /* array of Suspect: those that the trials judge */
    SuspectSet all;
    uint64_t slow_count; /* number of the slowest deliveries that are explained; 0: the trials take no times */
    Slowest mean;        /* of all deliveries of the real run, if `slow_count` is not 0 */
    uint32_t more_runs;  /* number of the runs for these deliveries that are not in `trials` */

    /* The results of lab_try(). */
    int *judged;   /* for each suspect of the witness: index in `suspects`, or SUSPECT_NONE */
    GArray *order; /* array of int: the suspects that matter, the strongest first */
    /* The trials without the major suspects, and without all that matter; NULL if none matters. */
    const WhyTrial *references[LAB_REFERENCES];
    const WhyTrial *anyway; /* the trial without all that matter */
    uint64_t undisturbed;
} Lab;

/* Runs a scenario with a witness.  Free the result, and then the witness. */
LabRun *lab_run(Lab *lab, const Scenario *scenario, const Recording *recording, Witness *witness, GError **error);
void lab_run_free(LabRun *run);

/* Does the real run. */
Lab *lab_new(const WhyRun *run, const WhyQuestion *question, uint64_t memory, GError **error);
void lab_free(Lab *lab);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Lab, lab_free)

/* Adds a run that has reached its budget to Lab.untried. */
void lab_note_untried(Lab *lab, SuspectSet removed, SimTime stopped);

/* Adds a trial without misses. */
WhyTrial *lab_add(Lab *lab, SuspectSet removed);

/* Returns the trial without these suspects; NULL if it has not been run. */
WhyTrial *lab_known(const Lab *lab, SuspectSet removed);

/* trials.c: does those of the trials without these sets of suspects that are new, all at once. */
bool lab_prepare(Lab *lab, const SuspectSet *sets, size_t count, GError **error);

/* Returns the trial without these suspects; each is run only once.  lab_paths() makes sure that it has its paths. */
const WhyTrial *lab_trial(Lab *lab, SuspectSet removed, GError **error);
const WhyTrial *lab_paths(Lab *lab, SuspectSet removed, GError **error);

/* True if a publication of the real run counts, and the question is about it. */
bool lab_is_asked(const Lab *lab, uint32_t publication);

/* Returns how many bits these publications have in WhyTrial.missed or WhyTrial.late. */
uint64_t lab_asked(const Lab *lab, const uint64_t *bits);

/* Returns the number of their misses and late deliveries in a trial. */
static inline uint64_t lab_asked_misses(const Lab *lab, const WhyTrial *trial)
{
    return lab_asked(lab, trial->missed) + lab_asked(lab, trial->late);
}

static inline const WhyTrial *lab_real_trial(const Lab *lab)
{
    return lab->trials->pdata[0];
}
static inline Suspect *lab_suspect(const Lab *lab, int i)
{
    return &g_array_index(lab->suspects, Suspect, i);
}
static inline size_t lab_words(const Lab *lab)
{
    return (size_t)lab->row_count * lab->real->world.words + 1;
}

/* Returns the first word of a publication in WhyTrial.missed. */
static inline size_t lab_row(const Lab *lab, uint32_t publication)
{
    return (size_t)(lab->rows[publication] - 1) * lab->real->world.words;
}

static inline bool lab_misses(const Lab *lab, const WhyTrial *trial, uint32_t publication, NodeId node)
{
    return bit_get(trial->missed + lab_row(lab, publication), node);
}

/* Returns what a trial has seen of a publication at each node; NULL if this is unknown. */
static inline const Reception *trial_receptions(const WhyTrial *trial, uint32_t publication)
{
    return trial && trial->paths ? trial->paths[publication] : NULL;
}

/* ---- search.c ---- */

/* Fills `suspects` with the failures, the loss and the late joins of the real run. */
void lab_list_suspects(Lab *lab);

/* Adds the capacities that were reached, does all trials, and fills the results. */
bool lab_try(Lab *lab, GError **error);

/* Returns the suspect for an index in Suspects.list, or SUSPECT_NONE. */
int lab_suspect_of(const Lab *lab, int witnessed);

/* Returns Suspect.place; PLACE_HARMLESS for SUSPECT_NONE. */
uint32_t lab_place(const Lab *lab, int suspect);

/* Returns the suspect if the set has exactly one; else SUSPECT_NONE. */
int lab_only_suspect(const Lab *lab, SuspectSet set);

/* Returns the first of the references in which a node gets a publication or packet; NULL if there is none. */
const WhyTrial *lab_reference(const Lab *lab, uint32_t about, NodeId node);

/* Returns the strongest suspect that has made a delivery late; SUSPECT_NONE if none was shown to. */
int lab_delay_cause(const Lab *lab, uint32_t publication, NodeId node);

/* Returns the strongest suspect without which the node gets the publication, else the strongest; SUSPECT_NONE if none
 * matters. */
int lab_miss_cause(const Lab *lab, uint32_t publication, NodeId node);
