/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations of the files in web/live/. */
#pragma once
#include <math.h>

#include "core/owner.h"
#include "report/format/json.h"
#include "analysis/replay.h"
#include "web/live/live_world.h"
#include "scenario/plan.h"
#include "scenario/ini.h"

/* Times in ms, relative to the publication.  A change between two publications lies halfway between them. */
#define LIVE_INTERVAL 2000.0                            /* from one publication to the next */
#define LIVE_BEFORE (-LIVE_INTERVAL / 2)                /* a change that a viewer makes before the publication */

/* These keep the runs short. */
enum { LIVE_RECENT = 60 };                                      /* publications since a failure from which protocols learn */
#define LIVE_QUIET (LIVE_BEFORE - LIVE_RECENT * LIVE_INTERVAL)  /* the last change gets no older */
#define LIVE_OLDEST (LIVE_BEFORE - 300 * LIVE_INTERVAL)         /* earlier changes are forgotten */

/* If a protocol learns, there are this many earlier publications, one in each interval of LIVE_PAUSE_S seconds. */
enum { LIVE_EARLIER = 3, LIVE_PAUSE_S = 5 };

/* A node, or a link, that is down for some time. */
typedef struct {
    NodeId node;                /* the node, or the first end of the link */
    NodeId other;               /* the second end of the link; NODE_NONE if a node is down */
    double from, until;         /* ms since the publication; `until` is INFINITY if the failure does not end */
} LiveFailure;

static inline double live_last_change(const LiveFailure *failure)
{
    return isinf(failure->until) ? failure->from : failure->until;
}

/* A menu of the page.  All its texts are interned. */
typedef struct {
    const char *variant;        /* NULL: it concerns all variants */
    const char *section, *key;
    const char *own, *chosen;   /* the scenario's value, and the present one */
} LiveMenu;

/* The keys that the page has added to the variants. */
typedef struct {
    bool over, timeout;
} LiveAdded;

struct LiveWorld {
    Ini *text;                 /* the scenario, without the sections and keys that the page sets itself */
    Ini *own_text;              /* `text` before any menu was used */
    GArray *menus;              /* array of LiveMenu */
    char *path, *title;
    bool is_built_in;
    char *left_out;             /* a sentence that names what `text` lacks; "" if nothing of the user's is missing */
    uint32_t nodes;
    uint64_t *numbers;          /* with `numbers = file`: that of each node; else NULL */
    /* True if the scenario has communication models and no publications.  All members below are unused in this case. */
    bool has_models;
    uint64_t seed;
    SimTime start;              /* time of the publication in the run, while all failures are new */
    bool learns;                /* a protocol may learn from earlier publications, so the run begins with some */
    LiveAdded added, own_added; /* to `text`, and to `own_text` */
    GArray *failures;           /* array of LiveFailure */
    NodeId source;
    NodeId *order;              /* all nodes in random order; "crash 20 %" takes the nodes from the beginning */
    uint64_t shuffles;          /* how many times `order` was shuffled so far */
    uint64_t repeats;           /* counts the runs of the button "Publish 50 times"; gives each a new seed */
    bool is_published;          /* false after a change that prepares the next publication */
    GPtrArray *dots;            /* the messages that make up the chart (char *) */
    size_t chart_bytes;         /* their total length */
    char *replay;               /* the last message on the state of the replay, or NULL */
    gint64 replay_time;         /* when it arrived: monotonic time, us */
    Owner *owner;               /* of the members that are never replaced */
};

/* The number by which the scenario refers to a node. */
static inline unsigned long live_number(const LiveWorld *world, NodeId node)
{
    return world->numbers ? world->numbers[node] : node;
}

/* ---- what viewers can choose (live_choice.c) ---- */

/* Sets world->menus to the values of the scenario. */
void live_menus_make(LiveWorld *world, const Plan *plan);

/* Returns NULL unless there is such a menu, and it offers this value.  Each argument may be NULL. */
LiveMenu *live_menu_offering(const LiveWorld *world, const char *variant, const char *section, const char *key,
                             const char *value);

/* Returns a copy of world->own_text with the chosen values.  So earlier choices leave no trace. */
Ini *live_menus_apply(const LiveWorld *world);

/* Writes the JSON object `setting` with the chosen values of a variant, or `own` with those of the scenario. */
void live_menus_write(JsonBuilder *json, const LiveWorld *world, const char *variant, bool own);
void live_choices_write(JsonBuilder *json);     /* writes a JSON object with the other values of the menus */

/* ---- groups (live_groups.c) ---- */

/* The key of a [variant] that names the group to which the page publishes. */
#define LIVE_GROUP_KEY "workload.news.group"

/* Lets each variant publish to the group that its first workload has in `original`, the user's scenario.  Returns
 * false if no variant has such a group. */
bool live_groups_adopt(LiveWorld *world, const Plan *original);

/* Replaces members that each run draws by those of `results`, so that they stay while the page publishes. */
void live_groups_fix(LiveWorld *world, const Plan *plan, const GPtrArray *results);

/* Returns for each node whether it is a member of the variant's group; NULL if it has none.  Free the array. */
bool *live_members(const LiveWorld *world, const RunResult *result, const char *variant);

/* ---- answers in JSON (live_answer.c); free them ---- */

char *live_answer_text(const char *say, const char *text);
/* `results` has one RunResult for each variant. */
char *live_answer_world(const LiveWorld *world, const Plan *plan, const GPtrArray *results);
char *live_answer_spread(const LiveWorld *world, const Plan *plan, guint variant, const RunResult *result,
                         const Why *why);
char *live_answer_dots(const LiveWorld *world, const Plan *plan, const GPtrArray *results, double share);
char *live_answer_talk(const LiveWorld *world, const Plan *plan, const char *results, GError **error);

/* ---- writing the state of the page as a scenario file (live_text.c) ---- */

#define LIVE_TEXT_HEAD "# Saved from the live page of Banyan.\n"

/* Returns a copy of `text` in which the first sweep point and `overrides` are keys of this variant, or of all variants
 * if `variant` is NULL.  `overrides` has texts as for --set, and may be NULL. */
Ini *live_text_with(const Ini *text, const char *variant, char *const *overrides);

/* Replaces world->text by such a copy, with one override. */
void live_text_set(LiveWorld *world, const char *variant, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Returns the value of a key in a section of world->text, or `fallback`. */
const char *live_text_value(const LiveWorld *world, const char *kind, const char *name, const char *key,
                            const char *fallback);

/* Removes the sections and keys that the live page does not use, such as [sweep], or that it sets itself.  Returns
 * sentences on what the page ignores, or "".  Free it. */
char *live_text_reduce(Ini *text, bool has_models);
/* Adds a key to [kind name], and that section if it is missing. */
void live_text_add(Ini *text, const char *kind, const char *name, const char *key, const char *value);
/* Writes a section of the scenario, including the additional lines in `more`. */
void live_text_write(GString *out, const Section *section, const char *more);

/* Returns the time of the publication in a run with world->failures.  It is later the older they are. */
SimTime live_publication_time(const LiveWorld *world);

/* Returns the text of the scenario with this seed; free it.  A random `share` of the nodes crashes.  If `share` is NaN,
 * the text contains world->failures instead. */
char *live_text(const LiveWorld *world, uint64_t seed, double share);

/* ---- communication models, for which the page shows a sequence chart (live_talk.c) ---- */

/* Adds a [failure] section with this `kind` (process-crash, host-crash or link-down) and `target`.  Times are in ms. */
bool live_talk_fail(Ini *text, const char *kind, const char *target, double at, GError **error);
void live_talk_restore(Ini *text, const char *name, double after);      /* ends a failure so long after its start */
void live_talk_remove(Ini *text, const char *name);     /* NULL: all failures, also those of the scenario */

char *live_talk_text(const LiveWorld *world);   /* text of the scenario with all failures */
/* Runs the scenario and returns its charts as JSON: {"say":"talk", …}.  On failure, returns NULL and sets *error. */
char *live_talk_look(const LiveWorld *world, GError **error);
