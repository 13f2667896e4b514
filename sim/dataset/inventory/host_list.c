/* SPDX-License-Identifier: GPL-3.0-or-later */

#include <stdbool.h>
#include <string.h>

#include "dataset/inventory/host_range.h"

enum { MAX_DIGITS = 18 }; /* such a number fits in 64 bits */

typedef struct {
    guint64 first, last;
    int width; /* numbers are padded with zeros to this length */
} Span;

static bool read_number(const char **at, guint64 *number)
{
    size_t digits = strspn(*at, G_CSET_DIGITS);
    *number = g_ascii_strtoull(*at, NULL, 10);
    *at += digits;
    return digits > 0 && digits <= MAX_DIGITS;
}

/* Reads "7" or "01-16" after the bracket or comma at *at, and moves on to the next comma or the closing bracket. */
static bool read_span(const char **at, Span *span)
{
    const char *start = ++*at;
    if (!read_number(at, &span->first))
        return false;

    span->last = span->first;
    span->width = (int)(*at - start);
    if (**at == '-') {
        ++*at;
        if (!read_number(at, &span->last))
            return false;
    }
    return span->first <= span->last && (**at == ',' || **at == ']');
}

/* Counts the names of the item at *at, and moves on to its end.  Returns 0 if it is not valid. */
static double count_item(const char **at)
{
    double count = 1;
    unsigned ranges = 0;
    for (*at += strcspn(*at, "[],"); **at == '['; *at += 1 + strcspn(*at + 1, "[],")) {
        double values = 0;
        while (**at != ']') {
            Span span;
            if (!read_span(at, &span))
                return 0;
            values += (double)(span.last - span.first + 1);
        }

        if (++ranges > MAX_RANGES_IN_NAME)
            return 0;
        count *= values;
    }
    return **at == ']' ? 0 : count;
}

double host_list_count(const char *list, double *bytes)
{
    double total = 0;
    *bytes = 0;
    for (const char *at = list; *at; at += *at == ',') {
        const char *item = at;
        double count = count_item(&at);
        if (count == 0 || at == item)
            return 0;

        total += count;
        *bytes += count * (double)(at - item);
    }
    return total;
}

/* Adds each name that consists of `name` and an expansion of the rest of an item.  Leaves further text in `name`. */
static void expand(GString *name, const char *rest, GPtrArray *names)
{
    const char *at = rest + strcspn(rest, "[,");
    gsize head = g_string_append_len(name, rest, at - rest)->len;
    if (*at != '[') {
        g_ptr_array_add(names, g_strdup(name->str));
        return;
    }

    const char *after = strchr(at, ']') + 1;
    for (Span span; *at != ']' && read_span(&at, &span);)
        for (guint64 value = span.first; value <= span.last; value++) {
            g_string_append_printf(g_string_truncate(name, head), "%0*" G_GUINT64_FORMAT, span.width, value);
            expand(name, after, names);
        }
}

GPtrArray *host_list_expand(const char *list)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) name = g_string_new(NULL);
    for (const char *at = list; *at; at += *at == ',') {
        expand(g_string_truncate(name, 0), at, names);
        (void)count_item(&at);
    }
    return names;
}
