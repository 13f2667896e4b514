/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Patterns for the names of nodes, places and sites, and for the cells of a node table. */
#pragma once
#include <stdbool.h>
#include <string.h>

/* A `*` at the end of the pattern matches any text.  The name NULL never matches. */
static inline bool pattern_matches(const char *pattern, const char *name)
{
    size_t length = strlen(pattern);
    bool is_prefix = length && pattern[length - 1] == '*';
    return name && (is_prefix ? strncmp(pattern, name, length - 1) : strcmp(pattern, name)) == 0;
}

/* `patterns` ends with NULL. */
static inline bool patterns_match(const char *const *patterns, const char *name)
{
    while (*patterns && !pattern_matches(*patterns, name))
        patterns++;
    return *patterns != NULL;
}
