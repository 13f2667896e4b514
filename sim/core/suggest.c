/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/suggest.h"

#include <string.h>

#include "core/error.h"

enum { LONGEST = 40 };

/* Edit distance (optimal string alignment) of two words of at most LONGEST letters. */
static int distance(const char *a, const char *b)
{
    int d[LONGEST + 1][LONGEST + 1], n = (int)strlen(a), m = (int)strlen(b);
    for (int i = 0; i <= n; i++) d[i][0] = i;
    for (int j = 0; j <= m; j++) d[0][j] = j;
    for (int i = 1; i <= n; i++)
        for (int j = 1; j <= m; j++) {
            int change = d[i - 1][j - 1] + (g_ascii_tolower(a[i - 1]) != g_ascii_tolower(b[j - 1]));
            d[i][j] = MIN(change, MIN(d[i - 1][j], d[i][j - 1]) + 1);
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                d[i][j] = MIN(d[i][j], d[i - 2][j - 2] + 1);
        }
    return d[n][m];
}

const char *suggest_nearest(const char *name, char *const *names, size_t count)
{
    const char *best = NULL;
    size_t length = strlen(name);
    /* Edit distance of the best name so far.  It starts at the largest distance that still counts as similar. */
    int least = CLAMP(((int)MIN(length, LONGEST) + 3) / 4, 1, 3);
    for (size_t i = 0; i < count; i++) {
        if (!*names[i] || length > LONGEST || strlen(names[i]) > LONGEST) continue;
        int far = distance(name, names[i]);
        if (far < least || (far == least && !best)) least = far, best = names[i];
    }
    return best;
}

char *suggest_name(const char *meant)
{
    return g_strdup_printf("; did you mean '%s'?", meant);
}

char *suggest_among(const char *name, char *const *names, size_t count)
{
    const char *best = suggest_nearest(name, names, count);
    if (best) return suggest_name(best);
    GString *list = g_string_new("");
    for (size_t i = 0; i < MIN(count, SUGGEST_LISTED); i++)
        if (*names[i]) g_string_append_printf(list, "%s%s", list->len ? ", " : "; use one of: ", names[i]);
    if (count > SUGGEST_LISTED && list->len) g_string_append(list, ", …");
    return g_string_free(list, FALSE);
}

char *suggest(const char *name, const char *const *names)
{
    return suggest_among(name, (char *const *)names, g_strv_length((char **)names));
}

char *suggest_from(const char *name, const GPtrArray *names)
{
    return suggest_among(name, (char *const *)names->pdata, names->len);
}

const void *find_named(const void *table, size_t row_size, const char *what, const char *name, GError **error)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (const char *row = table; *(char *const *)row; row += row_size) {
        if (strcmp(*(char *const *)row, name) == 0) return row;
        g_ptr_array_add(names, *(char *const *)row);
    }
    g_autofree char *hint = suggest_from(name, names);
    return error_set(error, SIM_ERROR_UNKNOWN, "unknown %s '%s'%s", what, name, hint), NULL;
}
