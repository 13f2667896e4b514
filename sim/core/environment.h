/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The environment of a study is what its designs must cope with, and what is counted.  The answer warns if the variants
 * differ in it.  Whole sections belong to it (SectionKind.is_environment), and so do the keys of others that declare it.
 * Not part of the contract for plug-ins.
 *
 *     ENVIRONMENT_KEYS(client_params, "calls arrivals") */
#pragma once
#include "core/declared.h"

#define ENVIRONMENT_KEYS(params, keys) FACTS_DECLARE(char *const, environment_keys_add, params, keys)

static inline void environment_keys_add(const Param *params, const char *const *keys, size_t count)
{
    for (size_t i = 0; i < count; i++)
        declared_for_keys(DECLARED_ENVIRONMENT, params, keys[i], keys[i]);
}

static inline bool key_declares_environment(const Param *param)
{
    return declared_row(DECLARED_ENVIRONMENT, param, 0) != NULL;
}
