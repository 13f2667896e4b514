/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repeats one run without some of its suspects, and finds out which of them matter.
 *
 * A trial counts only the deliveries that the real run expects.  It counts those after the deadline apart from the
 * misses.
 *
 * The real run is the unchanged one, and a trial is a repetition without some suspects (possible causes; see why.h).  A
 * miss is an expected delivery that does not happen.  A row is the bit set of nodes for one watched publication. */
#pragma once
#include "world/observe/drain/auto_drain.h"
#include "world/why/tracer.h"

enum { ABLATION_REFERENCES = 2 };

/* What a run without some suspects has shown.  All publications have their indexes of the real run. */
typedef struct {
    SuspectSet removed;
    bool too_large;   /* it has shown nothing, and has the misses of the real run */
    uint64_t *missed; /* for each row: one bit per node */
    uint64_t count;   /* number of these bits that are set */
    uint64_t *late;   /* like `missed`, for the deliveries after the deadline */
    Slowest slowest;  /* its Ablation.slow_count slowest deliveries; `all` is 0 if it was not timed */
    GArray *copies;   /* array of ListedCopy */
    /* For each publication: its receptions, or NULL if the trial has none.  NULL if they were given up to save
     * memory. */
    const Reception **paths;
} WhyTrial;

typedef struct {
    World world;
    bool ran;
    RunResult *result; /* owns World.result; NULL once the answer has taken it */
    bool has_misses;   /* of the real run, as in Mechanisms */
    bool may_go_on;    /* drain = auto might ask for a longer real run */
    Ending ending;     /* of the real run, for world_conclude() */
} AblationRun;

typedef struct {
    Owner *owner; /* of all parts but `real` and `evaluated` */
    WhyRun run;
    const WhyQuestion *question; /* points to `asked` or `watched` */
    WhyQuestion asked;
    WhyQuestion watched;      /* for the tracers; it may have more publications than `question` */
    const Scenario *scenario; /* its drain is never auto */
    Scenario fixed;           /* with drain = auto, `scenario` points here: the drain is that of the real run */
    SimTime warmup;
    uint64_t memory;      /* bytes for each tracer */
    uint64_t path_memory; /* bytes that are left for paths which may never be needed */
    AblationRun *real;
    RunResult *evaluated; /* the result that `run` has for it, if this was computed here; else NULL */
    uint32_t *rows;       /* for each publication of the real run: its row + 1; 0: it is not watched */
    uint32_t row_count;
    uint64_t *expected;    /* like WhyTrial.missed */
    Mechanisms mechanisms; /* of the publications in `asked` */
    /* Like WhyTrial.missed, for MISS_JOINING, MISS_LEFT, MISS_PARTITION and, if the links never change,
     * MISS_NO_PATH; else NULL. */
    uint64_t *marks[MISS_KINDS];
    GPtrArray *trials; /* array of WhyTrial *; the first is the real run */
    GArray *untried;   /* array of Untried */
    GArray *suspects;  /* array of Suspect: those that the trials judge */
    SuspectSet all;
    uint64_t slow_count; /* number of the slowest deliveries that are explained; 0: the trials take no times */
    Slowest mean;        /* of all deliveries of the real run, if `slow_count` is not 0 */
    uint32_t more_runs;  /* number of the runs for these deliveries that are not in `trials` */

    /* The results of ablation_try(). */
    int *judged;   /* for each suspect of the tracer: index in `suspects`, or SUSPECT_NONE */
    GArray *order; /* array of int: the suspects that matter, the strongest first */
    /* The trials without the major suspects, and without all that matter; NULL if none matters. */
    const WhyTrial *references[ABLATION_REFERENCES];
    const WhyTrial *anyway; /* the trial without all that matter */
    uint64_t undisturbed;
} Ablation;

/* Runs a scenario with a tracer until its end; ablation_drain() goes on from there.  Free the run, then the tracer. */
AblationRun *ablation_run(Ablation *ablation, const Scenario *scenario, const Recording *recording, Tracer *tracer,
                          GError **error);
bool ablation_drain(AblationRun *run, GError **error);
void ablation_run_free(AblationRun *run);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(AblationRun, ablation_run_free)

/* real.c: sets Ablation.real, and the drain and warm-up that `auto` chooses for it.  Unless `exact` is set, the drain
 * may be longer; the deliveries are the same. */
bool ablation_run_real(Ablation *ablation, bool exact, GError **error);
void ablation_real_free(Ablation *ablation);

/* Does the real run. */
Ablation *ablation_new(const WhyRun *run, const WhyQuestion *question, uint64_t memory, bool exact, GError **error);
void ablation_free(Ablation *ablation);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Ablation, ablation_free)

/* Adds a run that has reached its budget to Ablation.untried. */
void ablation_note_untried(Ablation *ablation, SuspectSet removed, SimTime stopped);

/* Adds a trial without misses. */
WhyTrial *ablation_add(Ablation *ablation, SuspectSet removed);

/* Returns the trial without these suspects; NULL if it has not been run. */
WhyTrial *ablation_known(const Ablation *ablation, SuspectSet removed);

/* trials.c: does those of the trials without these sets of suspects that are new, all at once. */
bool ablation_prepare(Ablation *ablation, const SuspectSet *sets, size_t count, GError **error);

/* Returns the trial without these suspects; each is run only once.  ablation_paths() also provides its paths. */
const WhyTrial *ablation_trial(Ablation *ablation, SuspectSet removed, GError **error);
const WhyTrial *ablation_paths(Ablation *ablation, SuspectSet removed, GError **error);

/* True if a publication of the real run counts, and the question is about it. */
bool ablation_is_asked(const Ablation *ablation, uint32_t publication);

/* Returns how many bits these publications have in WhyTrial.missed or WhyTrial.late. */
uint64_t ablation_asked(const Ablation *ablation, const uint64_t *bits);

/* Returns the number of their misses and late deliveries in a trial. */
static inline uint64_t ablation_asked_misses(const Ablation *ablation, const WhyTrial *trial)
{
    return ablation_asked(ablation, trial->missed) + ablation_asked(ablation, trial->late);
}

static inline uint64_t ablation_seed(const Ablation *ablation)
{
    return random_replication_seed(ablation->run.plan->seed, ablation->run.replication);
}

static inline const WhyTrial *ablation_real_trial(const Ablation *ablation)
{
    return ablation->trials->pdata[0];
}
static inline Suspect *ablation_suspect(const Ablation *ablation, int i)
{
    return &g_array_index(ablation->suspects, Suspect, i);
}
static inline size_t ablation_words(const Ablation *ablation)
{
    return (size_t)ablation->row_count * ablation->real->world.words + 1;
}

/* Returns an empty set of deliveries, which the ablation owns. */
static inline uint64_t *ablation_bits_new(const Ablation *ablation)
{
    return owner_alloc(ablation->owner, uint64_t, ablation_words(ablation));
}

/* Returns the first word of a publication in WhyTrial.missed. */
static inline size_t ablation_row(const Ablation *ablation, uint32_t publication)
{
    return (size_t)(ablation->rows[publication] - 1) * ablation->real->world.words;
}

static inline bool ablation_misses(const Ablation *ablation, const WhyTrial *trial, uint32_t publication, NodeId node)
{
    return bit_get(trial->missed + ablation_row(ablation, publication), node);
}

/* Returns what a trial has seen of a publication at each node; NULL if this is unknown. */
static inline const Reception *trial_receptions(const WhyTrial *trial, uint32_t publication)
{
    return trial && trial->paths ? trial->paths[publication] : NULL;
}

/* Returns a value for Recording.protocol_seed. */
static inline uint64_t ablation_new_seed(const Ablation *ablation, guint number)
{
    return random_hash(ablation->real->world.seed + number) | 1;
}

/* Returns how many bits are set in WhyTrial.missed or WhyTrial.late. */
uint64_t ablation_count(const Ablation *ablation, const uint64_t *bits);

/* ---- excess.c ---- */

typedef enum { HARM_MISSED, HARM_LATE, HARMS } HarmKind;

/* Sets *excess to how many more deliveries are missed, or late, in the trial `with` some suspects than in the trial
 * `without` them; 0 if this may be chance.  Fails only if the runner does. */
bool ablation_excess(Ablation *ablation, HarmKind harm, const WhyTrial *with, const WhyTrial *without, uint64_t *excess,
                     GError **error);

/* ---- search.c ---- */

/* Fills `suspects` with the failures, the loss and the late joins of the real run. */
void ablation_list_suspects(Ablation *ablation);

/* Adds the capacities that were reached, does all trials, and fills the results. */
bool ablation_try(Ablation *ablation, GError **error);

/* Returns the suspect for an index in Suspects.list, or SUSPECT_NONE. */
int ablation_suspect_of(const Ablation *ablation, int traced);

/* Returns Suspect.place; PLACE_HARMLESS for SUSPECT_NONE. */
uint32_t ablation_place(const Ablation *ablation, int suspect);

/* Returns the first of the references in which a node gets a publication or packet; NULL if there is none. */
const WhyTrial *ablation_reference(const Ablation *ablation, uint32_t about, NodeId node);

/* Returns the strongest suspect that has made a delivery late; SUSPECT_NONE if none was shown to. */
int ablation_delay_cause(const Ablation *ablation, uint32_t publication, NodeId node);

/* Returns the strongest suspect without which the node gets the publication, else the strongest; SUSPECT_NONE if none
 * matters. */
int ablation_miss_cause(const Ablation *ablation, uint32_t publication, NodeId node);

/* mechanism.c: classifies the misses of one watched run by mechanism.  It needs no trial, and looks only at copies,
 * links and failures, so it works for every protocol.  That file begins with the rules. */

/* Also fills `marks`, which is Ablation.marks or NULL. */
Mechanisms mechanisms_classify(const Ablation *ablation, uint64_t *const *marks);

/* True if a cause can lead to the mechanism by which a run misses most deliveries. */
bool mechanisms_suggest(const Mechanisms *mechanisms, int cause);

/* memo.c: the parts of WhyMemo that only the ablation uses. */

/* The real run that why_prepare() has done.  memo_take_real() returns NULL, and frees it, if it is another run. */
void memo_add_real(WhyMemo *memo, Ablation *ablation);
Ablation *memo_take_real(WhyMemo *memo, const WhyRun *run);

/* These belong to the publications of the question. */
void memo_add_mechanisms(const WhyRun *run, const WhyQuestion *question, const Mechanisms *mechanisms);

/* Returns a text that is equal for runs with equal settings, whether these are written or supplied.  drain = auto
 * counts as its first try.  Free the text. */
char *memo_settings(const Edited *edited, uint64_t seed);

/* The findings of trials, under any key.  Large ones are kept only while there is room. */
void memo_add_findings(WhyMemo *memo, const char *key, GByteArray *findings);
GByteArray *memo_findings(const WhyMemo *memo, const char *key);

/* ---- gap_causes.c ---- */

GapCounts gaps_classify(const Ablation *ablation);
