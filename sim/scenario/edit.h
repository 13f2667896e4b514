/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Changes one scenario of a plan, and checks it again.  All analysis commands use this editor. */
#pragma once
#include "core/fault.h"
#include "scenario/ini.h"

/* One change, such as { "protocol", NULL, "fanout", "8" }.  Keys and values have their usual spelling. */
typedef struct {
    const char *section, *name; /* the two words of [section NAME]; `name` is NULL for [section] */
    const char *key;            /* NULL: the whole section is removed */
    const char *value;          /* NULL: the key is removed, so its default applies */
    bool in_sets;               /* the change also applies to the sections [nodes] that have this key */
} Edit;

typedef struct {
    Scenario *scenario; /* NULL if there are faults */
    Ini *setting;       /* its sections and keys */
    Faults *faults;     /* read them with faults_at() */
} Edited;

/* Builds the scenario as if the user had written the edits where advice.h places them, so the rules derive their values
 * anew.  Only the results of another version keep their stored values.  A key adds its section if this is missing.  A new
 * `kind` removes the written keys that it does not have.  Unchanged sections share their configuration with the plan, so
 * free the result before the plan.  Never returns NULL. */
Edited *plan_edit(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edits, size_t count);

void edited_free(Edited *edited);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Edited, edited_free)

/* Returns one Fault for each key of `setting` that has no effect.  There must be a scenario.  Free the list. */
Faults *edited_ineffective_keys(const Edited *edited);

/* Returns false and sets *error to the first fault, if there is one. */
bool edited_check(const Edited *edited, GError **error);
