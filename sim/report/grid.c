/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/grid.h"

#include <string.h>

#include "report/layout.h"

enum { GAP = 3 };                       /* number of spaces between two columns */
enum { NARROWEST = 12 };                /* minimum width of a heading, in characters */

struct Grid {
    guint columns;
    GPtrArray *texts;                   /* two texts (char *) for each heading, then two for each cell, row by row */
};

/* Widths in one column, in characters. */
typedef struct {
    guint tail;                         /* width of the longest decimal part, such as ".25" */
    guint half;                         /* width of the longest confidence interval, such as "± 6" */
    guint all;                          /* width of the whole column */
} Width;

/* A heading over the columns `first` to `last`. */
typedef struct { guint first, last; GPtrArray *lines; } Heading;

static void clear_heading(void *data) { g_ptr_array_unref(((Heading *)data)->lines); }

Grid *grid_new(void)
{
    Grid *grid = g_new(Grid, 1);
    *grid = (Grid){ 0, g_ptr_array_new_with_free_func(g_free) };
    return grid;
}

void grid_free(Grid *grid)
{
    g_ptr_array_unref(grid->texts);
    g_free(grid);
}

void grid_column(Grid *grid, const char *group, const char *name)
{
    grid->columns++;
    grid_cell(grid, group, name);
}

void grid_cell(Grid *grid, const char *text, const char *half)
{
    g_ptr_array_add(grid->texts, g_strdup(text));
    g_ptr_array_add(grid->texts, g_strdup(half));
}

/* Returns the number or text in a cell.  In row 0, it is the upper heading of the column. */
static const char *text_at(const Grid *grid, guint row, guint c)
{
    return grid->texts->pdata[2 * (row * grid->columns + c)];
}

static const char *half_at(const Grid *grid, guint row, guint c)
{
    return grid->texts->pdata[2 * (row * grid->columns + c) + 1];
}

static guint rows_of(const Grid *grid) { return grid->texts->len / 2 / grid->columns; }

/* Returns the length of the decimal point and the digits after it: 3 for "7.25". */
static guint tail_of(const char *text)
{
    const char *point = strchr(text, '.');
    return point && g_ascii_isdigit(text[strlen(text) - 1]) ? layout_width(point) : 0;
}

static Width width_of(const Grid *grid, guint c)
{
    Width width = { 0 };
    guint head = 0;
    for (guint row = 1; row < rows_of(grid); row++) {
        guint tail = c ? tail_of(text_at(grid, row, c)) : 0;
        head = MAX(head, layout_width(text_at(grid, row, c)) - tail);
        width.tail = MAX(width.tail, tail);
        width.half = MAX(width.half, layout_width(half_at(grid, row, c)));
    }
    width.all = MAX(head + width.tail + (width.half ? width.half + 1 : 0), layout_width(half_at(grid, 0, c)));
    return width;
}

static guint room_of(const Width *widths, guint first, guint last)
{
    guint room = GAP * (last - first);
    for (guint c = first; c <= last; c++) room += widths[c].all;
    return room;
}

/* Makes the headings of the first `count` columns.  If a heading is wider than the columns below it, widens the last of
 * these columns. */
static GArray *headings_of(const Grid *grid, guint count, Width *widths)
{
    GArray *headings = g_array_new(FALSE, FALSE, sizeof(Heading));
    g_array_set_clear_func(headings, clear_heading);
    for (guint first = 0; first < count; ) {
        const char *group = text_at(grid, 0, first);
        Heading heading = { .first = first, .last = first };
        while (*group && heading.last + 1 < count && strcmp(text_at(grid, 0, heading.last + 1), group) == 0)
            heading.last++;
        guint room = room_of(widths, first, heading.last), most = 0;
        heading.lines = layout_wrap(group, MAX(room, NARROWEST));
        for (guint i = 0; i < heading.lines->len; i++) most = MAX(most, layout_width(heading.lines->pdata[i]));
        if (most > room) widths[heading.last].all += most - room;
        g_array_append_val(headings, heading);
        first = heading.last + 1;
    }
    return headings;
}

static void write_headings(const GArray *headings, const Width *widths, GString *out)
{
    guint height = 0;
    for (guint i = 0; i < headings->len; i++) height = MAX(height, g_array_index(headings, Heading, i).lines->len);
    for (guint line = 0; line < height; line++) {
        for (guint i = 0; i < headings->len; i++) {
            const Heading *heading = &g_array_index(headings, Heading, i);
            guint above = height - heading->lines->len;
            const char *text = line < above ? "" : heading->lines->pdata[line - above];
            g_string_append_printf(out, "%*s", i ? GAP : 0, "");
            layout_pad(out, text, room_of(widths, heading->first, heading->last), !i);
        }
        layout_trim(out);
        g_string_append_c(out, '\n');
    }
}

static void write_names(const Grid *grid, guint count, const Width *widths, GString *out)
{
    bool any = false;
    for (guint c = 0; c < count; c++) any = any || *half_at(grid, 0, c);
    if (!any) return;
    for (guint c = 0; c < count; c++) {
        g_string_append_printf(out, "%*s", c ? GAP : 0, "");
        layout_pad(out, half_at(grid, 0, c), widths[c].all, !c);
    }
    layout_trim(out);
    g_string_append_c(out, '\n');
}

/* Writes a number, aligned at its decimal point, and the half-width of its confidence interval. */
static void write_cell(const char *number, const char *half, Width width, GString *out)
{
    g_autofree char *text = g_strdup_printf("%s%*s", number, (int)(width.tail - tail_of(number)), "");
    layout_pad(out, text, GAP + width.all - (width.half ? width.half + 1 : 0), false);
    if (width.half) g_string_append_c(out, ' ');
    layout_pad(out, half, width.half, true);
}

char *grid_text(const Grid *grid, guint width)
{
    GString *out = g_string_new("");
    guint count = grid->columns;
    g_autofree Width *widths = g_new0(Width, count);
    g_autoptr(GArray) headings = NULL;
    for (;;) {
        for (guint c = 0; c < count; c++) widths[c] = width_of(grid, c);
        headings = headings_of(grid, count, widths);
        if (room_of(widths, 0, count - 1) <= width || headings->len <= 2) break;
        count = g_array_index(headings, Heading, headings->len - 1).first;
        g_array_unref(headings);
    }
    write_headings(headings, widths, out);
    write_names(grid, count, widths, out);
    for (guint row = 1; row < rows_of(grid); row++) {
        layout_pad(out, text_at(grid, row, 0), widths[0].all, true);
        for (guint c = 1; c < count; c++) write_cell(text_at(grid, row, c), half_at(grid, row, c), widths[c], out);
        layout_trim(out);
        g_string_append_c(out, '\n');
    }
    return g_string_free(out, FALSE);
}

Table *grid_table(const Grid *grid)
{
    g_autofree char *columns = g_strnfill(grid->columns, 'r');
    *columns = 'l';
    Table *table = table_new(columns);
    for (guint i = 0; i < grid->texts->len; i += 2) {
        const char *first = grid->texts->pdata[i], *second = grid->texts->pdata[i + 1];
        table_take(table, g_strconcat(first, *first && *second ? " " : "", second, NULL));
    }
    return table;
}
