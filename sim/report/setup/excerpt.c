/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Quotes a value in the line of a variant. */
#include <string.h>

#include "report/setup/setup_private.h"

enum { MAX_VALUE_LENGTH = 48 }; /* in characters; a longer value, such as a list of nodes, is cut */
enum { MAX_CALL_LENGTH = 160 };

/* The number of characters that `value` shares with the most similar other value. */
static glong shared_start(const char *value, const GPtrArray *others)
{
    size_t most = 0;
    FOR_POINTERS (const char, other, others) {
        size_t same = 0;
        while (other && value[same] && value[same] == other[same])
            same++;
        if (other && value[same] != other[same])
            most = MAX(most, same);
    }
    return g_utf8_strlen(value, (gssize)most);
}

/* The excerpt begins with a whole element of a list, if there is one before the difference. */
static glong excerpt_start(const char *value, glong shared)
{
    if (shared < MAX_VALUE_LENGTH - 1)
        return 0;

    glong first = shared - MAX_VALUE_LENGTH / 2;
    const char *at = g_utf8_offset_to_pointer(value, first);
    const char *blank = strchr(at, ' ');
    glong skipped = blank ? g_utf8_pointer_to_offset(at, blank) : 0;
    return first + skipped < shared ? first + skipped : first;
}

/* Words leave out details, such as the directory of a file. */
static bool are_ambiguous(const char *words, const char *value, const GPtrArray *others)
{
    for (guint i = 0; i < others->len; i++) {
        g_autofree char *other = value_words(others->pdata[i]);
        if (g_strcmp0(other, words) == 0 && !g_str_equal(others->pdata[i], value))
            return true;
    }
    return false;
}

char *value_excerpt(const char *value, const GPtrArray *others)
{
    bool is_short_call = strchr(value, '(') && strlen(value) <= MAX_CALL_LENGTH;
    g_autofree char *words = is_short_call ? value_words(value) : NULL;
    if (words && !are_ambiguous(words, value, others))
        return g_steal_pointer(&words);

    g_autofree char *valid = g_utf8_make_valid(value, -1);
    glong length = g_utf8_strlen(valid, -1);
    glong first = length > MAX_VALUE_LENGTH ? excerpt_start(valid, shared_start(valid, others)) : 0;
    glong end = MIN(length, first + MAX_VALUE_LENGTH);

    g_autofree char *excerpt = g_utf8_substring(valid, first, end);
    return g_strconcat(first ? "…" : "", excerpt, end < length ? "…" : "", NULL);
}
