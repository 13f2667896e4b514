/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of invented results, each with a pattern for what a function says about them. */
#pragma once
#include "report/invented.h"

#define AT(variant, nodes) "; row " #variant " {\"overlay.nodes\": " #nodes "};"
#define META(key, value) "; INSERT INTO meta VALUES ('" key "', '" value "');"

/* The variants NAME1 to NAME4, which have the same results. */
#define FOUR(name, results) \
    ";row " #name "1;" results ";row " #name "2;" results ";row " #name "3;" results ";row " #name "4;" results

typedef struct {
    const char *results;
    const char *pattern; /* with the wildcard *; after a leading !, it must not match */
} Described;

typedef void Describe(Samples *samples, GString *out);

/* Appends the texts, each with a bar after it, and frees the array. */
static inline void describe_texts(GString *out, GPtrArray *texts)
{
    for (guint i = 0; i < texts->len; i++)
        g_string_append_printf(out, "%s|", (const char *)texts->pdata[i]);
    g_ptr_array_unref(texts);
}

static inline void check_description(const Described *row, Describe *describe)
{
    g_autoptr(Samples) samples = invent(row->results);
    g_autoptr(GString) out = g_string_new("");
    describe(samples, out);
    g_string_replace(out, "\u00a0", " ", 0);

    bool is_negated = *row->pattern == '!';
    if (g_pattern_match_simple(row->pattern + is_negated, out->str) == is_negated) {
        g_test_message("wanted '%s', got '%s'", row->pattern, out->str);
        g_test_fail();
    }
}
