/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Creates a Scenario from the merged sections of one variant at one point of the sweep. */
#pragma once
#include "core/names.h"
#include "scenario/merge.h"

Parts *parts_new(Faults *faults);       /* `faults` must stay valid until the last call of part_fill() */

/* Says where part_fill() finds the values: in the keys of a section, or in the arguments of a single key.  For example,
 * for latency = matrix(FILE, ms), `call` is "latency" and `inner` is "FILE, ms".  For a whole section, `call` is
 * NULL. */
typedef struct {
    const Variant *variant;
    const SectionKind *kind;
    const Keys *keys;
    const char *call, *inner;
} PartSource;

/* Fills part->variant and part->config.  If there are errors, reports them and sets part->config to NULL.  If a section
 * is equal at several points of the sweep, these points share one configuration.  So a large file is read only once. */
void part_fill(Part *part, Parts *parts, const PartSource *source);

/* Returns true only for the first call with these two pointers, so that callers can avoid repeating a slow check. */
bool parts_first(Parts *parts, const void *one, const void *other);

/* The data that is needed while a Scenario is created and checked. */
typedef struct {
    const Text *setting;
    Parts *parts;
    Faults *faults;
    Keys *none;                 /* an empty set of keys, for absent sections */
    Scenario *scenario;
    const Names *names;         /* names of the nodes in the overlay's file; NULL if there are none */
} Making;

/* Fills and checks a scenario.  Never returns NULL, but the scenario is only usable if no error was reported. */
Scenario *scenario_make(const Text *setting, Parts *parts, Faults *faults, const char *directory);

/* Returns the keys of [section] or [section name]; NULL if the scenario has no such section. */
const Keys *making_keys(const Making *making, const char *section, const char *name);

/* Searches the section for the keys in variant->params, and returns the one that is last in the file; NULL if there is
 * none.  If `accepts` is not NULL, ignores keys for which it returns false. */
const char *making_last_key(const Keys *keys, const Variant *variant, bool (*accepts)(const Param *));
void making_name_nodes(Making *making);
void making_latency(Making *making);

/* These functions check rules that concern several sections of the scenario. */
void fits_nodes(Making *making);
void fits_members(Making *making);
void fits_places(Making *making);
void fits_live(Making *making);
void fits_times(Making *making);
void fits_network(Making *making);
void fits_models(Making *making);
void fits_sockets(const Making *making);
void fits_target(const Making *making, const Part *failure);    /* checks the key `target` of a failure */

/* Reads a section [expect NAME], and checks that its variants and sweep points are in `plan`.  Free the result with
 * expect_free(). */
Expect *expect_read(const Section *section, const Text *file, const Plan *plan, Faults *faults);
void expect_free(Expect *expect);

/* Checks a section [plot NAME].  `banyan plot` reads these sections again from the results. */
void plot_check(const Section *section, const Plan *plan, Faults *faults);
