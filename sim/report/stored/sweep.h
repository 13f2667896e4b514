/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the points of a sweep in words: "20 % of the nodes crashed".
 *
 * A sweep runs the scenario with different values of some keys.  A point is one combination of these values. */
#pragma once
#include "core/units.h"
#include "report/stored/samples.h"

/* One value of a swept key. */
typedef struct {
    char *raw;                  /* the value as the database stores it: "0.2", "10 ms" or "1000" */
    char *text;                 /* the value in tables and sentences: "20 %", "10 ms" or "1,000" */
    char *mark;                 /* the value in figures: "20 %", "10 ms" or "1000" */
    double value;               /* the value as a number, in the unit of core/units.h; NaN if it is not a number */
    Unit unit;
    double at;                  /* position of the value on the axis of a figure, in the unit of the axis */
    guint first;                /* the first sweep point with this value */
} SweepValue;

/* A swept key, which can be the axis of a figure.  It also stands for the zipped keys of communication models that have the
 * same heading and values, such as the rates of a caller and a producer. */
typedef struct {
    char *key;                  /* such as "failure.crashes.fraction" */
    GPtrArray *paths;           /* `key`, and the keys for which it stands */
    char *heading;              /* the key in words, such as "nodes crashed" */
    char *title;                /* of an axis, without its unit (report/stored/sweep_title.h) */
    const char *unit;           /* unit of the axis, such as "%"; "" if it has none */
    const char *name;           /* the key within its section, such as "fraction"; points into `key` */
    bool of_failure;            /* the key belongs to a [failure] section */
    bool zipped;                /* `zip` of [sweep] lists the key */
    bool has_namesake;          /* another key has the same words, so the heading also names the section */
    bool numeric;               /* every value has another number, which determines its position on the axis */
    bool logarithmic;           /* the values grow exponentially, as in 1, 10, 100, so the axis is logarithmic */
    guint count;
    SweepValue *values;         /* the distinct values; ascending if numeric */
    guint *places;              /* for each sweep point, the index of its value */
} SweepKey;

/* Sets the members `keys` and `order` of `samples`.  Returns false and sets samples->error if a sweep point is not a
 * JSON object. */
bool sweep_read(Samples *samples);

static inline const SweepKey *sweep_key(const Samples *samples, guint key) { return samples->keys->pdata[key]; }

/* The value of a key at a sweep point. */
static inline const SweepValue *sweep_value(const Samples *samples, guint point, guint key)
{
    return &sweep_key(samples, key)->values[sweep_key(samples, key)->places[point]];
}

/* True if two keys are the same, or if the scenario zips them. */
static inline bool sweep_together(const Samples *samples, guint a, guint b)
{
    return a == b || (sweep_key(samples, a)->zipped && sweep_key(samples, b)->zipped);
}

/* Returns for each sweep point the first that has the same values of the keys k with selected[k].  Free the array. */
guint *sweep_first_alike(const Samples *samples, const bool *selected);

/* True if a key is zipped with keys k that have leads[k], and their values determine its own.  They need not, because a
 * zipped list can repeat a value. */
bool sweep_follows(const Samples *samples, guint key, const bool *leads);

/* True if a key of a [failure] section is zipped with its `kind`, and the kind at this point lacks the key.  The value
 * then only fills its list, so descriptions of the point leave it out. */
bool sweep_value_is_filler(const Samples *samples, guint point, guint key);
#define SWEEP_NO_VALUE "–" /* in a table or list, in place of such a value */

/* The name of a key within its section; its full name if another swept key would have the same. */
const char *sweep_unique_name(const Samples *samples, guint key);

/* Returns "failure storm" for "failure.storm.at", if `dot` points to the dot before the key.  Free it. */
char *sweep_section_title(const char *path, const char *dot);

/* Returns the paths of all swept keys, in the order of the stored points.  Free them with g_strfreev(). */
char **sweep_paths(const Samples *samples);

/* Returns the index of the key `name` of the same section as `key`; -1 if it is not swept. */
int sweep_find_sibling(const Samples *samples, const SweepKey *key, const char *name);

/* Returns the index of a key, or of the one that stands for it; -1 if it is not swept. */
int sweep_find(const Samples *samples, const char *key);

/* True if a key has both numbers of nodes and shares of them, which have no common axis. */
bool sweep_mixes_counts_and_shares(const SweepKey *key);

/* Returns the text of a value without its unit, because the label of an axis shows the unit.  Free it. */
char *sweep_tick(const SweepKey *key, const SweepValue *value);

/* Describes a sweep point in words that can follow "with": "20 % of the nodes crashed and degree = 4".
 * Returns "" if there is no sweep.  Free the text. */
char *sweep_phrase(const Samples *samples, guint point);

/* Like sweep_phrase(), but only describes the value of one key. */
char *sweep_phrase_of(const Samples *samples, guint point, guint key);

/* Describes a sweep point for a figure: "nodes crashed: 20 %, neighbors: 4".  `a` and `b` are the indices of keys to
 * leave out, or G_MAXUINT. Free the text. */
char *sweep_label(const Samples *samples, guint point, guint a, guint b);
