/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds names and coordinates in the attributes of the nodes, and converts columns of texts to numbers. */
#include <math.h>
#include <string.h>

#include "graph/format/draft.h"

/* Reads a number, or a word for a missing or infinite value, such as "nan" or "inf". */
static bool read_number(const char *text, double *out)
{
    const char *magnitude = text + (*text == '-' || *text == '+');
    *out = NAN;
    if (text_is_number(text, out) || g_ascii_strcasecmp(magnitude, "nan") == 0) return true;
    if (g_ascii_strcasecmp(magnitude, "inf") != 0 && g_ascii_strcasecmp(magnitude, "infinity") != 0) return false;
    *out = *text == '-' ? -INFINITY : INFINITY;
    return true;
}

static const char *text_at(const DraftColumn *column, guint item)
{
    const char *text = item < column->texts->len ? column->texts->pdata[item] : NULL;
    return text && *text ? text : NULL;
}

/* Replaces texts by numbers if the column has at least one text and all texts are numbers. */
static void convert_column(DraftColumn *column, guint items)
{
    if (column->values) return;
    g_autoptr(GArray) values = g_array_sized_new(FALSE, FALSE, sizeof(double), items);
    bool some = false;
    for (guint i = 0; i < items; i++) {
        const char *text = text_at(column, i);
        double value = NAN;
        if (text && !read_number(text, &value)) return;
        some = some || text;
        g_array_append_val(values, value);
    }
    if (!some) return;
    column->values = g_steal_pointer(&values);
    g_clear_pointer(&column->texts, g_ptr_array_unref);
}

/* Returns the attribute with one of these names, which are separated by |.  Ignores upper and lower case.
 * Returns NULL if there is none. */
static const DraftColumn *find(const Draft *draft, const char *names)
{
    g_auto(GStrv) wanted = g_strsplit(names, "|", -1);
    for (char **name = wanted; *name; name++)
        for (guint i = 0; i < draft->attributes->len; i++) {
            const DraftColumn *column = draft->attributes->pdata[i];
            if (g_ascii_strcasecmp(column->name, *name) == 0) return column;
        }
    return NULL;
}

static void take_names(Draft *draft)
{
    const DraftColumn *labels = find(draft, "label|name");
    if (!labels) return;
    g_ptr_array_set_size(draft->names, (gint)draft->ids->len);
    for (guint node = 0; node < draft->ids->len; node++) {
        const char *label = text_at(labels, node);
        if (!label) continue;
        g_free(draft->names->pdata[node]);
        draft->names->pdata[node] = g_strdup(label);
    }
}

static double coordinate(const DraftColumn *column, guint node)
{
    const char *text = text_at(column, node);
    double value = NAN;
    return text && text_is_number(text, &value) ? value : NAN;
}

/* Reads both coordinates from one text, such as "1.5,2" (Graphviz) or "[1.5, 2]" (NetworkX). */
static void position(const DraftColumn *column, guint node, double *x, double *y)
{
    const char *text = text_at(column, node);
    char *fields[2];
    g_autofree char *copy = g_strdup(text ? text : "");
    g_strdelimit(copy, "[](),;!", ' ');
    if (text_fields(copy, fields, 2) < 2 || !text_is_number(fields[0], x) || !text_is_number(fields[1], y))
        *x = *y = NAN;
}

/* Sets the coordinates from the attributes of the nodes.  Longitudes and latitudes count as degrees only if all of them
 * are in the valid range, because some files store pixels under these names. */
static void take_places(Draft *draft)
{
    static const struct { const char *x, *y; bool geographic; } pairs[] = {
        { "longitude|long|lon|lng", "latitude|lat", true }, { "x|xpos|pos_x|x_coord", "y|ypos|pos_y|y_coord", false }
    };
    const DraftColumn *x = NULL, *y = NULL, *both = find(draft, "pos|position|coordinates|coords");
    unsigned p = 0, off = 0;
    for (; p < G_N_ELEMENTS(pairs) && !(x && y); p++) x = find(draft, pairs[p].x), y = find(draft, pairs[p].y);
    if (draft->x->len || (!(x && y) && !both)) return;
    bool degrees = x && y && pairs[p - 1].geographic;
    for (guint node = 0; node < draft->ids->len; node++) {
        double at_x, at_y;
        if (x && y) at_x = coordinate(x, node), at_y = coordinate(y, node);
        else position(both, node, &at_x, &at_y);
        if (isnan(at_x) || isnan(at_y)) at_x = at_y = NAN;
        off += degrees && (fabs(at_x) > 180 || fabs(at_y) > 90);
        draft_place(draft, at_x, at_y);
    }
    draft->geographic = degrees && !off;
    if (off)
        draft_note(draft, "%s and %s are not read as degrees, because they are out of range for %u node%s", x->name,
                   y->name, off, off == 1 ? "" : "s");
}

void draft_interpret(Draft *draft)
{
    take_names(draft);
    take_places(draft);
    for (guint i = 0; i < draft->columns->len; i++) convert_column(draft->columns->pdata[i], draft->links->len);
}
