/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The environment of a study is what its designs must cope with, and what is counted.  The answer warns if the variants
 * differ in it.  Whole sections belong to it (SectionKind.is_environment), and so do the keys of others that declare it.
 * A key of such a section can declare that it belongs to the design.  Not part of the contract for plug-ins.
 *
 *     ENVIRONMENT_KEYS(client_params, "calls arrivals") */
#pragma once
#include "core/declared.h"

#define ENVIRONMENT_KEYS(params, keys) FACTS_DECLARE(EnvironmentKeys, environment_keys_add, params, { keys, true })
#define DESIGN_KEYS(params, keys) FACTS_DECLARE(EnvironmentKeys, environment_keys_add, params, { keys, false })

typedef struct {
    const char *keys; /* separated by blanks */
    bool is_environment;
} EnvironmentKeys;

static inline void environment_keys_add(const Param *params, const EnvironmentKeys *rows, size_t count)
{
    for (size_t i = 0; i < count; i++)
        declared_for_keys(DECLARED_ENVIRONMENT, params, rows[i].keys, &rows[i]);
}

/* Returns NULL if the key declares nothing. */
static inline const EnvironmentKeys *key_environment(const Param *param)
{
    return declared_row(DECLARED_ENVIRONMENT, param, 0);
}
