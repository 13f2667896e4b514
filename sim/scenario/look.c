/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/look.h"

#include <string.h>

#include "core/error.h"
#include "core/spelling.h"
#include "scenario/metrics.h"
#include "scenario/range.h"

enum { MIN_WIDTH = 50, MIN_HEIGHT = 30, MAX_SIDE = 1000 }; /* limits of the size of a figure, mm */
enum { ONE_COLUMN_WIDTH = 85, TWO_COLUMN_WIDTH = 175 };    /* usual in a two-column paper, mm */

#define MAX_AXIS_SPAN 1e30 /* beyond any result, and far from overflow */

/* The colours have the same values as in CSS. */
static const struct {
    const char *name;
    uint32_t rgb;
} colors[] = {
    { "black", 0x000000 },   { "blue", 0x0000ff },     { "brown", 0xa52a2a },     { "crimson", 0xdc143c },
    { "cyan", 0x00ffff },    { "darkblue", 0x00008b }, { "darkgreen", 0x006400 }, { "darkorange", 0xff8c00 },
    { "darkred", 0x8b0000 }, { "gold", 0xffd700 },     { "gray", 0x808080 },      { "green", 0x008000 },
    { "grey", 0x808080 },    { "indigo", 0x4b0082 },   { "magenta", 0xff00ff },   { "maroon", 0x800000 },
    { "navy", 0x000080 },    { "olive", 0x808000 },    { "orange", 0xffa500 },    { "pink", 0xffc0cb },
    { "purple", 0x800080 },  { "red", 0xff0000 },      { "steelblue", 0x4682b4 }, { "teal", 0x008080 },
    { "violet", 0xee82ee },  { "yellow", 0xffff00 },
};

bool look_color(const char *text, uint32_t *rgb, GError **error)
{
    for (size_t i = 0; i < G_N_ELEMENTS(colors); i++)
        if (g_ascii_strcasecmp(text, colors[i].name) == 0) {
            *rgb = colors[i].rgb;
            return true;
        }

    const char *digits = *text == '#' ? text + 1 : text;
    size_t count = strspn(digits, "0123456789abcdefABCDEF");
    if (digits[count] || (count != 6 && (count != 3 || digits == text)))
        return error_set(error, SIM_ERROR_SYNTAX,
                         "'%s' is not a colour; write for example #d95f02, or a name such "
                         "as black, gray, blue, green, purple or teal",
                         text);

    *rgb = 0;
    for (size_t i = 0; i < 6; i++)
        *rgb = *rgb << 4 | (uint32_t)g_ascii_xdigit_value(digits[i * count / 6]);
    return true;
}

/* The value may be negative, because an axis can show differences. */
bool look_value(const char *text, double *value, Unit *unit)
{
    *unit = UNIT_NONE;
    if (parse_number(text, value, NULL))
        return true;

    if (g_str_has_suffix(text, "%")) {
        g_autofree char *number = g_strndup(text, strlen(text) - 1);
        *unit = UNIT_SHARE;
        if (!parse_number(number, value, NULL))
            return false;
        *value /= 100;
        return true;
    }

    for (*unit = UNIT_TIME; *unit <= UNIT_RATE; (*unit)++)
        if (parse_quantity(text + (*text == '-'), *unit, value, NULL)) {
            *value *= *text == '-' ? -1 : 1;
            return true;
        }
    return false;
}

bool look_range(const char *text, LookRange *range, GError **error)
{
    g_auto(GStrv) ends = range_ends(text);
    Unit first = UNIT_NONE;
    bool valid = g_strv_length(ends) == 2 && look_value(ends[0], &range->low, &first) &&
                 look_value(ends[1], &range->high, &range->unit);
    if (!valid || first != range->unit)
        return error_set(error, SIM_ERROR_SYNTAX,
                         "'%s' is not a range; write for example 0 .. 8, 90 %% .. 100 %% or "
                         "0 ms .. 2 s",
                         text);
    if (range->low < range->high && range->high - range->low < MAX_AXIS_SPAN)
        return true;
    return error_set(error, SIM_ERROR_RANGE, "'%s' is empty or too wide; write the smaller number first", text);
}

char **look_ranges(const char *text)
{
    /* The comma of "0 .. 1,000" does not begin another range. */
    g_auto(GStrv) items = parse_list(text);
    bool is_list = *items != NULL;
    for (char **item = items; *item; item++)
        is_list &= strstr(*item, "..") || strcmp(*item, "auto") == 0;
    return is_list ? g_steal_pointer(&items) : g_strdupv((char *[]){ (char *)text, NULL });
}

/* Returns the label in quotes with which `text` begins, and sets *end to the comma or NUL after it; else NULL. */
static char *quoted_label(const char *text, const char **end)
{
    for (const char *at = text;; at++) {
        at += strcspn(at, ",");
        g_autofree char *item = g_strstrip(g_strndup(text, (gsize)(at - text)));
        g_autofree char *bare = quotes_removed(item);
        if (strcmp(bare, item) != 0) {
            *end = at;
            return g_steal_pointer(&bare);
        }
        if (!*at)
            return NULL;
    }
}

char **look_labels(const char *text)
{
    GPtrArray *labels = g_ptr_array_new();
    while (*text) {
        const char *end = NULL;
        char *label = quoted_label(text, &end);
        if (!label) {
            g_auto(GStrv) items = parse_list(text);
            label = g_strdup(*items ? *items : "");
            end = strstr(text, label) + strlen(label);
            end += strcspn(end, ",");
        }

        g_ptr_array_add(labels, label);
        text = *end ? end + 1 : end;
    }

    g_ptr_array_add(labels, NULL);
    return (char **)g_ptr_array_free(labels, FALSE);
}

/* Reads a length in mm.  *unit is the length of the unit if the text has none; it is set if the text has one. */
static bool read_length(const char *text, double *unit, double *length)
{
    static const struct {
        const char *name;
        double mm;
    } units[] = {
        { "mm", 1 },
        { "cm", 10 },
        { "in", 25.4 },
        { "pt", 25.4 / 72 },
    };

    g_autofree char *number = g_strstrip(g_strdup(text));
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
        if (!g_str_has_suffix(number, units[i].name))
            continue;
        number[strlen(number) - 2] = '\0';
        *unit = units[i].mm;
        break;
    }

    if (!parse_number(number, length, NULL))
        return false;
    *length *= *unit;
    return *length > 0;
}

bool look_size(const char *text, double *width, double *height, GError **error)
{
    *height = 0;
    bool is_one_column = strcmp(text, "1 column") == 0;
    if (is_one_column || strcmp(text, "2 columns") == 0) {
        *width = is_one_column ? ONE_COLUMN_WIDTH : TWO_COLUMN_WIDTH;
        return true;
    }

    g_auto(GStrv) parts = g_regex_split_simple("[x×,]", text, 0, 0);
    guint count = g_strv_length(parts);
    double unit = 0;
    if (!count || count > 2 || (count == 2 && !read_length(parts[1], &unit, height)) ||
        !read_length(parts[0], &unit, width))
        return error_set(error, SIM_ERROR_SYNTAX,
                         "'%s' is not a size; write for example 120 x 60 mm, 3.3 in or "
                         "2 columns",
                         text);

    if (*width >= MIN_WIDTH && *width <= MAX_SIDE && (count == 1 || *height >= MIN_HEIGHT) && *height <= MAX_SIDE)
        return true;
    return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use %d x %d mm to %d x %d mm", text, MIN_WIDTH,
                     MIN_HEIGHT, MAX_SIDE, MAX_SIDE);
}

/* Splits "NAME [at] VALUE" at the first word from which the rest is a value.  Returns false if there is no value. */
static bool read_mark(const char *text, LookMark *mark)
{
    const char *number = text;
    while (*number && !((number == text || number[-1] == ' ') && look_value(number, &mark->value, &mark->unit)))
        number++;

    g_autofree char *name = g_strstrip(g_strndup(text, (gsize)(number - text)));
    mark->on_x = strcmp(name, "at") == 0 || g_str_has_suffix(name, " at");
    if (mark->on_x)
        name[strlen(name) - 2] = '\0';
    g_strchomp(name);
    if (g_str_has_suffix(name, ":"))
        name[strlen(name) - 1] = '\0';

    mark->floor = g_str_has_suffix(name, "physical limit");
    mark->name = g_intern_string(name);
    mark->written = g_intern_string(number);
    return *number;
}

GArray *look_marks(const char *text, bool *automatic, GError **error)
{
    enum { MAX_MARKS = 6 };
    g_autoptr(GArray) marks = g_array_new(FALSE, FALSE, sizeof(LookMark));
    g_auto(GStrv) items = parse_list(strcmp(text, "no") == 0 ? "" : text);
    *automatic = false;

    for (char **item = items; *item; item++) {
        LookMark mark;
        if (strcmp(*item, "auto") == 0)
            *automatic = true;
        else if (read_mark(*item, &mark))
            g_array_append_val(marks, mark);
        else {
            error_set(error, SIM_ERROR_SYNTAX,
                      "'%s' is not a mark; write auto, no, or a name and a value, "
                      "such as goal 400 ms",
                      *item);
            return NULL;
        }
    }

    if (marks->len > MAX_MARKS) {
        error_set(error, SIM_ERROR_RANGE, "%u marks are too many; use at most %d", marks->len, MAX_MARKS);
        return NULL;
    }
    return g_steal_pointer(&marks);
}

char *look_argument(const char *text, const char *function)
{
    g_autofree char *inner = NULL;
    g_autofree char *name = parse_call(text, &inner);
    return g_strcmp0(name, function) == 0 ? g_steal_pointer(&inner) : NULL;
}

static void add_metrics(GPtrArray *names, const char *item, guint *misses)
{
    g_autofree char *shares = look_argument(item, "misses");
    g_auto(GStrv) listed = parse_list(shares ? shares : item);
    for (char **name = listed; *name; name++) {
        if (shares && names->len < CHAR_BIT * sizeof *misses)
            *misses |= 1U << names->len;
        g_ptr_array_add(names, g_strdup(*name));
    }
}

static char **read_metrics(const char *text, bool *bars, guint *misses)
{
    GPtrArray *names = g_ptr_array_new();
    g_auto(GStrv) items = parse_list(text);
    *bars = false;
    *misses = 0;
    for (char **item = items; *item; item++) {
        g_autofree char *of_bars = look_argument(*item, "bars");
        g_auto(GStrv) listed = parse_list(of_bars ? of_bars : *item);
        for (char **entry = listed; *entry; entry++)
            add_metrics(names, *entry, misses);
        *bars |= of_bars != NULL;
    }

    g_ptr_array_add(names, NULL);
    return (char **)g_ptr_array_free(names, FALSE);
}

char **look_metrics(const char *text, bool *bars)
{
    guint misses;
    return read_metrics(text, bars, &misses);
}

guint look_misses(const char *text)
{
    bool bars;
    guint misses;
    g_strfreev(read_metrics(text, &bars, &misses));
    return misses;
}

char *look_metric_of_runs(const char *text, bool *misses)
{
    g_autofree char *metric = look_argument(text, "runs");
    char *share = metric ? look_argument(metric, "misses") : NULL;
    *misses = share != NULL;
    return share ? share : g_steal_pointer(&metric);
}

char **look_names(const char *text)
{
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    if (function && (g_str_equal(function, "runs") || g_strv_contains(look_forms, function)))
        return look_names(inner);

    bool bars;
    return look_metrics(text, &bars);
}

bool look_is_depth(const char *x)
{
    return g_strcmp0(x, "depth") == 0 && !metric_find(x);
}

const char *const look_forms[] = { "cdf", "ccdf", "histogram", "box", "rank", NULL };
