/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads a scenario file as the plan of an experiment: each variant at each point of the sweep.
 *
 * Every combination is checked before the first run starts, and all errors are reported at once.
 */
#pragma once
#include "core/owner.h"
#include "scenario/scenario.h"

typedef struct {
    char *key;                  /* the varied key, for example "failure.crashes.fraction" */
    char **values;              /* its values, as texts from the scenario; the last element is NULL */
    bool zipped;                /* true if `zip` in [sweep] lists the key; such keys change their values together */
    bool follows;               /* true for all keys in `zip` except the first; such a key adds no combinations */
    int line;
} Axis;

/* One point of the sweep: a combination with one value for each key of [sweep]. */
typedef struct {
    char **values;              /* one value for each axis; the Axis owns the text */
    char *json;                 /* keys and values as JSON, for example {"failure.crashes.fraction": 0.2} */
    char *label;                /* keys and values for people, for example "fraction = 20 %"; "" without a sweep */
} Point;

typedef enum { EXPECT_EQ, EXPECT_NE, EXPECT_LT, EXPECT_LE, EXPECT_GT, EXPECT_GE, EXPECT_WITHIN } ExpectOp;
typedef enum { PERIOD_EVERY_WINDOW, PERIOD_WHOLE_STREAM } ExpectPeriod;

typedef struct {
    const struct Plan *plan;    /* that has this section */
    char *name, *metric;
    char *of;                   /* variant to check; NULL: all variants */
    char *against;              /* variant whose value is subtracted before the check; NULL: none */
    char *where_text, *value_text;      /* texts of the keys `where` and `value` in the scenario */
    char **where;               /* conditions "key=value" that select sweep points; NULL: check all points */
    /* How to combine the replications. 0: mean of their values; 1: sum of numerators / sum of denominators. */
    int pooled;
    int op;                     /* a value of ExpectOp */
    int period;                 /* a value of ExpectPeriod */
    double value;               /* number to compare with; for EXPECT_WITHIN: lower limit */
    double high;                /* only for EXPECT_WITHIN: upper limit */
    int line;
} Expect;

typedef struct Layers Layers;

typedef struct Plan {
    char *path;                 /* absolute path of the file */
    char *stem;                 /* name of the file without .ini, for example "tree-vs-mesh" */
    char *text;                 /* content of the file */
    char *inputs;               /* one line "SHA-256 NAME" for each input file and plug-in */
    char *hash;                 /* result of settings_hash() */
    char *hash_of_keys;         /* like `hash`, but without the input files, as in results of 0.1.0 */
    char **row_hashes;          /* result of settings_row_hashes() */
    char *title;                /* title of the scenario; the same as `stem` if it has none */
    uint64_t seed;
    uint32_t replications, first_replication, replications_max;
    double precision;           /* NaN: `precision` is not set */
    char *precision_metric;
    bool stores_deliveries;     /* true if the key `deliveries` of [record] is yes or first in any scenario */
    char **variants;            /* names of the variants, in file order; {"default"} if the scenario has no variants */
    uint32_t variant_count;
    Axis *axes;
    uint32_t axis_count;
    /* All combinations of values; the value of the last axis changes fastest.  If there is no sweep, there is one point
     * without values. */
    Point *points;
    uint32_t point_count;
    Scenario **scenarios;       /* one for each variant and point; the index is variant * point_count + point */
    Layers *layers;             /* the parsed file and --set; owns `variants`, `axes` and the names of sections */
    Parts *parts;               /* owns the `config` of every Part in `scenarios` */
    bool has_models;            /* true if the file has a section of a communication model */
    GPtrArray *expects;         /* array of Expect * */
    GPtrArray *notes;           /* array of char *: notes for the user about input files, such as ignored data */
    const char *unlike;         /* the element of `notes` that says why the variants are hard to compare, or NULL */
    const char *settle_obstacle;        /* why `settle` stays 0 s by default (static text), or NULL */
    SimTime last_failure;       /* DefaultBasis.last_failure */
    SimTime last_restart;       /* DefaultBasis.last_restart */
    struct StoredValues *stored;        /* NULL unless the plan repeats stored results (defaults/stored.h) */
    GHashTable *known_drains;   /* what drain = auto has chosen in earlier runs (defaults/stored.h); may be NULL */
    Faults *faults;             /* has no errors, but the warnings as data (core/warning.h, core/fault.h) */
    char **warnings;            /* their texts, by line; the last element is NULL */
    bool wants_connections;     /* transport_is_shared() of defaults/transport.h */
    Owner *owner;               /* of the plan, and of most of its texts and arrays */
} Plan;

/* Reads and checks the file.  `overrides` contains the texts of --set, such as "section.key=value", and
 * ends with NULL; it can also be NULL itself.  On failure, returns NULL and sets *error: SIM_ERROR_FILE, or
 * SIM_ERROR_SCENARIO with all errors in the file, one per line. */
Plan *plan_read(const char *path, const char *const *overrides, GError **error);
/* Like plan_read(), for a text in memory.  Error messages contain `path`, and relative paths in the text start at the
 * directory of `path`. */
Plan *plan_parse(const char *bytes, gsize length, const char *path, const char *const *overrides, GError **error);
/* Like plan_parse(), for a scenario that has run, but whose plug-ins or input files may be missing now.  If they are,
 * `faults` has errors, and the plan serves only to judge the expectations.  Returns NULL if it has no sweep point.
 * The plan takes over `stored` (defaults/stored.h); NULL: the present defaults apply. */
Plan *plan_parse_stored(const char *text, const char *path, const char *const *overrides, struct StoredValues *stored);
/* Like plan_parse(), but collects the errors in `faults`, which it takes over. */
Plan *plan_parse_with(Faults *faults, const char *bytes, gsize length, const char *path, const char *const *overrides,
                      GError **error);
/* Reads the bytes that plan_read() parses, like include_read(). */
struct LineMap;
bool plan_file_read(const char *path, char **bytes, gsize *length, struct LineMap **map, GError **error);
/* Returns the key `label` of a variant, or else its name.  Options, sections and JSON use Plan.variants. */
const char *plan_variant_label(const Plan *plan, uint32_t variant);

/* Returns the first scenario with run-on = sockets; NULL if all are simulated. */
const Scenario *plan_first_on_sockets(const Plan *plan);

void plan_free(Plan *plan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Plan, plan_free)
