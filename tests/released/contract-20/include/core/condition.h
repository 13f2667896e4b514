/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says when a key has an effect.  `check` and `run` warn about a key that has none; `explain` prints the condition.
 *
 * The conditions stand below the table of the keys:
 *
 *     KEY_CONDITIONS(params,
 *         { "heartbeat timeout", "repair != none" },
 *         { "retry", "repair != none or recover = yes" })
 *
 * A condition consists of terms, joined by "and" and "or"; "and" binds more tightly.  The terms are:
 *
 *     KEY = a|b      KEY != a|b      KEY is random      KEY is not set
 *     KEY is set     (it has a value other than 0, no, off or its first choice)
 *     a phrase from the table in scenario/effect/facts.c, such as "the overlay is live"
 *
 * KEY is a key of the same section, or SECTION.KEY.  If there are several such sections, one must meet the term.
 */
#pragma once
#include "core/param.h"

typedef struct {
    const char *keys; /* names of keys, separated by blanks */
    const char *when;
} KeyCondition;

#define KEY_CONDITIONS(table, ...) \
    static __attribute__((constructor)) void table##_conditions_add(void) \
    { \
        static const KeyCondition rows[] = { __VA_ARGS__, { NULL, NULL } }; \
        key_conditions_add(table, rows); \
    }

/* Called by KEY_CONDITIONS.  The last row has the keys NULL. */
void key_conditions_add(const Param *params, const KeyCondition *rows);

/* Returns condition number i of a key; NULL after the last.  The key has an effect only if all of them hold. */
const char *key_condition(const Param *param, unsigned i);

/* Returns a condition in words, for example "repair is not none".  Free the text. */
char *key_condition_text(const char *when);
