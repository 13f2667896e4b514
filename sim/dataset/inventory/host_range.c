/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/inventory/host_range.h"

#include <string.h>

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define WORD LETTERS "0123456789"

enum { MAX_RANGE_HOSTS = 1000000, MAX_RANGE_BYTES = 1 << 26 };

typedef struct {
    guint64 first, last, step; /* numbers, or positions in LETTERS */
    bool has_letters;
    int width; /* numbers are padded with zeros to this length */
    const char *rest;
} HostRange;

bool host_ranges_fit(const Text *text, const char *pattern, double hosts, double bytes, GError **error)
{
    if (hosts <= MAX_RANGE_HOSTS && bytes <= MAX_RANGE_BYTES)
        return true;
    return text_fault(text, SIM_ERROR_RANGE, error,
                      "with '%s', the ranges stand for more than %d hosts or %d MiB of text; use shorter ranges",
                      pattern, MAX_RANGE_HOSTS, MAX_RANGE_BYTES >> 20);
}

/* Returns the bracket that opens the first [FIRST:LAST] or [FIRST:LAST:STEP]; or NULL. */
static const char *find_range(const char *pattern)
{
    for (const char *open = pattern; (open = strchr(open, '[')); open++) {
        const char *colon = open + 1 + strspn(open + 1, WORD);
        size_t last = *colon == ':' ? strspn(colon + 1, WORD) : 0;
        if (!last)
            continue;

        const char *end = colon + 1 + last;
        if (*end == ':' && g_ascii_isdigit(end[1]))
            end += 1 + strspn(end + 1, "0123456789");
        if (*end == ']')
            return open;
    }
    return NULL;
}

bool host_is_range(const char *pattern)
{
    return find_range(pattern) != NULL;
}

bool host_begins_with_range(const char *pattern)
{
    return find_range(pattern) == pattern;
}

static bool read_bound(const char *text, bool is_letter, guint64 *out)
{
    if (!is_letter)
        return g_ascii_string_to_unsigned(*text ? text : "0", 10, 0, G_MAXINT64, out, NULL);
    if (!g_ascii_isalpha(*text) || text[1])
        return false;

    *out = strcspn(LETTERS, text);
    return true;
}

/* Returns what is wrong with the range at `open`, or NULL. */
static const char *read_range(const char *open, HostRange *range)
{
    size_t length = strcspn(open + 1, "]");
    g_autofree char *inner = g_strndup(open + 1, length);
    g_auto(GStrv) bounds = g_strsplit(inner, ":", -1);
    *range = (HostRange){ .step = 1, .has_letters = g_ascii_isalpha(*bounds[0]), .rest = open + length + 2 };

    if (!read_bound(bounds[0], range->has_letters, &range->first) ||
        !read_bound(bounds[1], range->has_letters, &range->last))
        return "its ends must be two numbers or two letters";
    if (bounds[2] && (!read_bound(bounds[2], false, &range->step) || !range->step))
        return "its step must be 1 or more";
    if (range->first > range->last)
        return "it ends before it begins";

    if (*bounds[0] == '0' && bounds[0][1])
        range->width = (int)strlen(bounds[0]);
    if (range->width && strlen(bounds[0]) != strlen(bounds[1]))
        return "with a leading zero, its ends must be equally long";
    return NULL;
}

double host_range_count(const char *pattern, const char **problem)
{
    double count = 1;
    HostRange range = { .rest = pattern };
    unsigned ranges = 0;
    for (const char *open; (open = find_range(range.rest));) {
        *problem = ++ranges > MAX_RANGES_IN_NAME ? "the name has too many ranges" : read_range(open, &range);
        if (*problem)
            return 0;

        guint64 values = (range.last - range.first) / range.step + 1;
        count *= (double)values;
    }
    return count;
}

/* Adds each name that consists of `name` and an expansion of `rest`.  Leaves further text in `name`. */
static void expand(GString *name, const char *rest, GStrvBuilder *names)
{
    HostRange range;
    const char *open = find_range(rest);
    if (!open || read_range(open, &range)) {
        g_strv_builder_add(names, g_string_append(name, rest)->str);
        return;
    }

    gsize head = g_string_append_len(name, rest, open - rest)->len;
    for (guint64 value = range.first; value <= range.last; value += range.step) {
        g_string_truncate(name, head);
        if (range.has_letters)
            g_string_append_c(name, LETTERS[value]);
        else
            g_string_append_printf(name, "%0*" G_GUINT64_FORMAT, range.width, value);
        expand(name, range.rest, names);
    }
}

char **host_range_expand(const char *pattern)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    g_autoptr(GString) name = g_string_new(NULL);
    expand(name, pattern, names);
    return g_strv_builder_end(names);
}
