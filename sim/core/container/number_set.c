/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/container/number_set.h"

#include <glib.h>

#include "core/container/map.h"

enum { WORD_BITS = 8 * sizeof(gsize) };

struct NumberSet {
    Map words;       /* those that are neither empty nor full, by their index */
    NumberSet *full; /* the indices of the full words; NULL: none */
};

NumberSet *number_set_new(void)
{
    return g_new0(NumberSet, 1);
}

void number_set_free(void *set)
{
    for (NumberSet *level = set, *next; level; level = next) {
        next = level->full;
        map_clear(&level->words);
        g_free(level);
    }
}

static gsize word_of(const NumberSet *level, uint64_t number)
{
    return GPOINTER_TO_SIZE(map_find(&level->words, number / WORD_BITS));
}

static gsize bit_of(uint64_t number)
{
    return (gsize)1 << number % WORD_BITS;
}

static bool contains(const NumberSet *set, uint64_t number)
{
    for (const NumberSet *level = set; level; level = level->full) {
        gsize word = word_of(level, number);
        if (word)
            return word & bit_of(number);
        number /= WORD_BITS;
    }
    return false;
}

bool number_set_add(NumberSet *set, uint64_t number)
{
    if (contains(set, number))
        return false;

    for (NumberSet *level = set;; level = level->full) {
        gsize word = word_of(level, number) | bit_of(number);
        number /= WORD_BITS;
        if (word != G_MAXSIZE) {
            map_set(&level->words, number, GSIZE_TO_POINTER(word));
            return true;
        }

        map_remove(&level->words, number);
        if (!level->full)
            level->full = number_set_new();
    }
}
