/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Variations: the scenarios that differ from a given one in a single key, whether the file writes that key or not.
 *
 * A quantity is halved and doubled, a switch is flipped, a choice gets its other values.  The facts beside a key
 * (core/facts.h) say if it is left alone, and which value to try if it is 0, off or unlimited. */
#pragma once
#include "core/owner.h"
#include "scenario/edit.h"

enum { VARIATIONS_MOST = 5000 }; /* limit for the changes of all variants together */

/* A variation in one variant. */
typedef struct {
    char *from, *to;    /* values as in a scenario; `to` is "halved" or "doubled" if they come from a file */
    bool written;       /* the scenario or --set has the key */
    bool refused;       /* the key applies, but this variant cannot have the new value */
    Scenario *scenario; /* NULL: the variation does not apply to this variant */
    Network *stretched; /* the network of `scenario` if all its latencies have a factor; else NULL */
} VariedScenario;

typedef struct {
    char *key;          /* such as "workload.news.size" */
    Edit edit;          /* the same in parts, which are interned; without a value */
    char *how;          /* "halved", "doubled", "another node", or the new value */
    double factor;      /* 0: the key is not scaled */
    bool assumption;    /* the key is declared as one */
    bool ideal;         /* it replaces 0, off or unlimited */
    VariedScenario *of; /* one for each variant of the plan */
    char *obstacle;     /* why it cannot be tried in some variant, in a few words; else NULL */
} Variation;

typedef struct {
    const Plan *plan;
    GPtrArray *list; /* array of Variation *, in the order of the sections and their keys */
    Owner *owner;    /* of the variations, and of what is never replaced in them */
} Variations;

/* Makes the variations of all variants at one sweep point.  It skips swept keys.  If there are too many, returns NULL
 * and sets *error.  The plan must live longer than the result. */
Variations *variations_new(const Plan *plan, uint32_t point, GError **error);
void variations_free(Variations *variations);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Variations, variations_free)

/* Call this before each run of varied->scenario.  A process can do only one such run at a time. */
void variation_activate(const VariedScenario *varied);

/* ---- variation_value.c ---- */

/* Multiplies a number with its unit, or those arguments of a distribution that have a unit.  Returns NULL if this
 * changes nothing, as for 0 and off.  If `whole` is true, rounds up.  Free the text. */
char *variation_scaled(const Param *param, const char *text, double factor, bool whole);

/* Returns the value of a key in a section as text: the written one, that of a preset, or the default.  `field` is the
 * value in the scenario, or NULL; it gives a default that is computed from other keys.  Free the text. */
char *variation_current_value(const Scenario *scenario, const Section *section, const Param *param, const void *field);

/* Multiplies all latencies of varied->scenario, or all rates of the classes of a network. */
void variation_scale_latencies(VariedScenario *varied, double factor);
void variation_scale_classes(NetworkSettings *network, double factor);
