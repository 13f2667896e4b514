/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the lines of a scenario that have no effect in any variant and at any point of the sweep. */
#pragma once
#include "core/declared.h"
#include "scenario/ini.h"

/* Warns about each such line, and notes each key that has no effect at some points of the sweep.  `settings` has the
 * merged sections (Ini *) of each of the scenarios, which must have no errors. */
void effects_check_plan(const Plan *plan, const GPtrArray *settings, Faults *faults);

/* Returns the written keys that have no effect at any sweep point of a variant, each as "SECTION TITLE.key".  The texts
 * are interned; free the array. */
GPtrArray *effects_idle_keys(const Plan *plan, uint32_t variant);

/* swept.c: `idle` and `active` list the scenarios (guint, ascending) in which a key has no effect, and an effect.
 * Names the idle ones in variants that have both, as in "the rows with mode = push"; free it.  Sets *first to the
 * position of the first in `idle`.  Returns NULL if there are none. */
char *swept_rows_text(const Plan *plan, const GArray *idle, const GArray *active, guint *first);

/* The section for which a condition (core/condition.h) is tested. */
typedef struct {
    const Scenario *scenario;
    const Section *section;
    const Part *part;    /* its kind and configuration; NULL for [scenario], [network], [record] and [link] */
    const Param *params; /* the keys that do not depend on the kind, */
    const void *config;  /* and their values */
} Subject;

/* The value of a key. */
typedef struct {
    const Param *param; /* NULL: the section has no such key */
    const void *field;
} Setting;

/* conditions.c: finds a key and its value.  Searches the keys common to all kinds, then those of the section's kind,
 * and for [overlay] those of its mesh. */
Setting subject_setting(const Subject *subject, const char *key);

/* Returns a value for readers, such as "3.5 s"; of a file, only its name.  NULL if the key has no value.  Free it. */
char *setting_text(Setting setting);

/* Evaluates a condition such as "repair != none or recover = yes".  Its syntax must be valid. */
bool condition_holds(const Subject *subject, const char *when);

/* True if `param` is a key of the section, and all its conditions hold. */
bool setting_applies(const Subject *subject, const Param *param);

/* Returns the parts (Part *) among which a named section of this type is: models, failures, or else workloads. */
const GPtrArray *scenario_parts_of(const Scenario *scenario, const SectionKind *type);

/* Returns the first key with this fact; NULL if there is none, or if `kind` is NULL. */
const Param *kind_key_with(const Variant *kind, KeyFactKind fact);

/* True if the kind of a section has the trait (core/facts.h) with the values of this section. */
bool part_has_trait(const Scenario *scenario, const Part *part, Trait trait);

/* True if the protocol has the trait on some nodes, or on all; a set of nodes can have its own values. */
bool protocol_has_trait(const Scenario *scenario, Trait trait);
bool protocol_has_trait_everywhere(const Scenario *scenario, Trait trait);

bool failures_have_trait(const Scenario *scenario, Trait trait); /* true if at least one has it */

/* Describes a section of the type `section`, such as "network", that has no name.  For any other type, the result has
 * only the scenario. */
Subject subject_unnamed(const Scenario *scenario, const char *section);

/* facts.c: true for a built-in failure with `keep-state = yes`. */
bool failure_keeps_state(const Part *failure);

/* facts.c: sets *holds for a phrase such as "the overlay is live".  Returns false if the phrase is unknown. */
bool fact_test(const Subject *subject, const char *phrase, bool *holds);

/* facts.c: returns the phrases that a condition of a key in this table may use.  Free the array. */
GPtrArray *fact_phrases(const Param *params);

/* Returns a text such as "flood, plumtree, or gossip with mode = push".  Free it. */
char *protocols_with_trait(Trait trait);

/* True if a section of the communication models sends its packets along the overlay. */
bool scenario_routes_over_overlay(const Scenario *scenario);
