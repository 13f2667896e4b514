/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Presets: named values for many keys at once, each with its source.  A kind has a key `preset`, calls preset_apply()
 * in its check(), and lists the values below the table of its keys; `explain` prints them:
 *
 *     KEY_PRESETS(params,
 *         { "small", "the paper, table 2", "fanout = 4, period = 1 s" },
 *         { "small", "the authors' program", "timeout = 3 s" })
 */
#pragma once
#include "core/param.h"

typedef struct {
    const char *name; /* value of the key `preset` */
    const char *source;
    const char *values; /* "KEY = VALUE", separated by ", ".  The VALUE of a count can be another count's key */
} Preset;

#define KEY_PRESETS(table, ...) \
    static __attribute__((constructor)) void table##_presets_add(void) \
    { \
        static const Preset rows[] = { __VA_ARGS__, { NULL, NULL, NULL } }; \
        presets_add(table, rows); \
    }

void presets_add(const Param *params, const Preset *rows); /* called by KEY_PRESETS */
const Preset *presets_of(const Param *params);             /* NULL: none; the last row has the name NULL */

/* Stores the values of the chosen preset in `config`, except for the keys that the section sets. */
void preset_apply(const Param *params, const Keys *keys, void *config);
