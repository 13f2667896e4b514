/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/word_search.h"

#include <glib.h>
#include <string.h>

bool text_mentions(const char *text, const char *word, bool inside)
{
    enum { SHORTEST_STEM = 4 };
    size_t length = strlen(word);
    bool ends_with_y = length > SHORTEST_STEM && g_ascii_tolower(word[length - 1]) == 'y';
    size_t stem = length - ends_with_y;

    for (const char *at = text; at && *at; at++) {
        bool may_begin = inside || at == text || !g_ascii_isalnum(at[-1]);
        if (!may_begin || g_ascii_strncasecmp(at, word, stem) != 0)
            continue;
        if (!ends_with_y || g_ascii_tolower(at[stem]) == 'y' || g_ascii_strncasecmp(at + stem, "ie", 2) == 0)
            return true;
    }
    return false;
}
