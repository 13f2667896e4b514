/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repeats one run without some of its disturbances, and finds out which of them matter.
 *
 * A trial counts only the deliveries that the real run expects, and a delivery that comes late is no miss here. */
#pragma once
#include "report/question/why.h"
#include "scenario/changed.h"
#include "world/why/witness.h"

/* A set of disturbances.  Those that are only tried together share a bit. */
typedef uint64_t LabSet;

enum { LAB_REFERENCES = 2 };
enum { PLACE_HARMLESS = UINT32_MAX };

typedef struct {
    LabSet removed;
    uint64_t *missed;           /* for each row: one bit per node */
    uint64_t count;             /* number of these bits that are set */
    Witness *witness;           /* has the paths; NULL if they were given up to save memory */
} WhyTrial;

/* A disturbance, and how to remove it. */
typedef struct {
    Suspect public;
    LabSet bit;
    const Part *failure;        /* its section, or NULL */
    KeyChange lift;             /* for a capacity */
    char amount[12];            /* replaces lift.value unless it is empty */
    uint64_t drops;             /* number of the messages that it dropped in the real run */
    const WhyTrial *without;    /* the trial without it */
    int64_t strength;
    uint32_t place;             /* 0 for the strongest that matters, 1 for the next, …; or PLACE_HARMLESS */
} Lead;

typedef struct { World world; bool ran; } LabRun;

typedef struct {
    WhyRun run;
    const WhyQuestion *question;
    WhyQuestion watched;        /* for the witnesses; it may have more publications than `question` */
    const Scenario *scenario;
    SimTime warmup;
    uint64_t memory;            /* bytes for each witness */
    uint64_t room;              /* bytes that are left for paths which may never be needed */
    LabRun *real;
    uint32_t *rows;             /* for each publication of the real run: its row + 1; 0: it is not watched */
    uint32_t row_count;
    uint64_t *expected;         /* like WhyTrial.missed */
    GPtrArray *trials;          /* array of WhyTrial *; the first is the real run */
    GArray *leads;              /* array of Lead */
    LabSet all;

    /* The results of lab_try(). */
    int *suspects;              /* for each Blamable of the real run: index in `leads`, or SUSPECT_NONE */
    GArray *order;              /* array of int: the leads that matter, the strongest first */
    /* The trials without the major disturbances, and without all that matter; NULL if none matters. */
    const WhyTrial *references[LAB_REFERENCES];
    const WhyTrial *anyway;     /* the trial without all that matter */
    uint64_t undisturbed;
} Lab;

/* Does the real run. */
Lab *lab_new(const WhyRun *run, const WhyQuestion *question, uint64_t memory, GError **error);
void lab_free(Lab *lab);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Lab, lab_free)

/* Does a run without these disturbances, and returns its witness.  `follows` is for Witness.follows. */
Witness *lab_watch(Lab *lab, LabSet removed, const NodeId *follows, GError **error);

/* Returns the trial without these disturbances; each is run only once.  lab_paths() also keeps its witness. */
WhyTrial *lab_trial(Lab *lab, LabSet removed, GError **error);
const WhyTrial *lab_paths(Lab *lab, LabSet removed, GError **error);

/* True if a publication of the real run counts, and the question is about it. */
bool lab_is_asked(const Lab *lab, uint32_t publication);

/* Returns the number of the misses of these publications in a trial. */
uint64_t lab_asked_misses(const Lab *lab, const WhyTrial *trial);

static inline const WhyTrial *lab_real_trial(const Lab *lab) { return lab->trials->pdata[0]; }
static inline Lead *lab_lead(const Lab *lab, int i) { return &g_array_index(lab->leads, Lead, i); }
static inline size_t lab_words(const Lab *lab) { return (size_t)lab->row_count * lab->real->world.words + 1; }

/* Returns the first word of a publication in WhyTrial.missed. */
static inline size_t lab_row(const Lab *lab, uint32_t publication)
{
    return (size_t)(lab->rows[publication] - 1) * lab->real->world.words;
}

static inline bool lab_misses(const Lab *lab, const WhyTrial *trial, uint32_t publication, NodeId node)
{
    return bit_get(trial->missed + lab_row(lab, publication), node);
}

/* ---- why_leads.c ---- */

/* Fills `leads` with the failures, the loss and the late joins of the real run. */
void leads_list(Lab *lab);

/* Adds the capacities that were reached, does all trials, and fills the results. */
bool lab_try(Lab *lab, GError **error);

/* Returns an array of Suspect with copies of the leads; empty without lab_try(). */
GArray *lab_suspects(const Lab *lab);

/* Returns the lead for an index in Blamables.list, or SUSPECT_NONE. */
int lab_suspect_of(const Lab *lab, uint32_t blamable);

/* Returns Lead.place; PLACE_HARMLESS for SUSPECT_NONE. */
uint32_t lab_place(const Lab *lab, int suspect);

/* Returns the lead if the set has exactly one; else SUSPECT_NONE. */
int lab_only_suspect(const Lab *lab, LabSet set);

/* Returns the first of the references in which a node gets a publication or packet; NULL if there is none. */
const WhyTrial *lab_reference(const Lab *lab, uint32_t about, NodeId node);

/* Returns the strongest lead without which the node gets the publication, else the strongest; SUSPECT_NONE if none
 * matters. */
int lab_saviour(const Lab *lab, uint32_t publication, NodeId node);
