/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/frame/grid.h"

#define NARROWEST 19.0          /* least width of a panel, mm */
#define LOWEST 11.0             /* least height of a panel, mm */

typedef struct {
    PlotSheet *sheet;
    const Grid *grid;
    guint across, down;
    bool at_ends;               /* the names stand at the ends of the curves, not in a legend */
    double left, gap, width, height;    /* of the panels */
    double over;                /* height of what stands above each panel */
    GArray *x_ticks, *y_ticks;
} Placing;

static const GridPanel *panel_at(const Grid *grid, guint i) { return &g_array_index(grid->panels, GridPanel, i); }

guint grid_across(guint count, double most)
{
    guint across = (guint)CLAMP(most, 1, MAX(count, 1)), down = (count + across - 1) / across;
    return down ? MAX((count + down - 1) / down, 1) : 1;
}

/* True if two curves without marks end at the same height.  Only a legend with their dashes then tells them apart. */
static bool ends_meet(const Grid *grid)
{
    for (guint a = 0; a < grid->names->len && !grid->marks; a++)
        for (guint b = 0; b < a; b++)
            if (fabs(axis_share(grid->y, g_array_index(grid->names, FrameName, a).end) -
                     axis_share(grid->y, g_array_index(grid->names, FrameName, b).end)) < 0.015) return true;
    return false;
}

/* True if all curves end in the last panel, and the panels and the names fit next to each other. */
static bool ends_fit(const Placing *placing)
{
    const Grid *grid = placing->grid;
    for (guint i = 0; i < grid->names->len; i++)
        if (isnan(g_array_index(grid->names, FrameName, i).end)) return false;
    const PlotSheet *sheet = placing->sheet;
    double room = sheet->width - placing->left - frame_ends_width(sheet, grid->names);
    double highest = sheet->height > 0 ? sheet->height - 24 : 52;
    return grid->names->len && room / grid->panels->len >= 30 && frame_ends_height(sheet, grid->names) <= highest;
}

/* Chooses the number of panels in a row, their width, and the ticks of the x axis. */
static void divide_width(Placing *placing)
{
    const Grid *grid = placing->grid;
    double paper = placing->sheet->width, least = NARROWEST;
    placing->at_ends = ends_fit(placing) && !ends_meet(grid);
    for (guint i = 0; i < grid->panels->len; i++) least = fmax(least, fmin(frame_width(panel_at(grid, i)->title), 32));
    if (grid->names->len) least = fmax(least, 32);
    placing->across = placing->at_ends ? MAX(grid->panels->len, 1)
                                       : grid_across(grid->panels->len, (paper - placing->left + 1.5) / (least + 4.5));
    placing->down = (grid->panels->len + placing->across - 1) / placing->across;
    placing->gap = 4.5;
    for (int pass = 0; pass < 4; pass++) {              /* the texts at the ends of an axis need room beside it */
        double right = placing->at_ends ? frame_ends_width(placing->sheet, grid->names) : placing->gap / 2 + 0.3;
        placing->left = fmax(placing->left, placing->gap / 2);
        placing->width = (paper - placing->left - right + placing->gap) / placing->across - placing->gap;
        g_clear_pointer(&placing->x_ticks, g_array_unref);
        placing->x_ticks = axis_ticks(grid->x, placing->width, true);
        double needed = axis_widest(placing->x_ticks) + 1;
        if (needed <= placing->gap) break;
        placing->gap = needed;
    }
}

/* Writes the names of the failures above the only panel.  Returns false, and writes nothing, if they do not fit. */
static bool name_failures(const Placing *placing, double y, bool write)
{
    const Grid *grid = placing->grid;
    double taken = placing->left - 2;
    for (guint i = 0; i < grid->failures->len; i++) {
        const GridFailure *failure = &g_array_index(grid->failures, GridFailure, i);
        double half = frame_width(failure->text) / 2, share = axis_share(grid->x, (failure->from + failure->until) / 2);
        double last = placing->left + placing->width + (placing->at_ends ? 1.5 : 2) - half;
        double middle = fmin(fmax(placing->left + share * placing->width, placing->left + half), last);
        if (middle - half < taken + 2 - 1e-6 || share < 0 || share > 1) return false;
        taken = middle + half;
        if (write) frame_word(placing->sheet, middle, y, FRAME_CENTER, FRAME_DOWN, failure->text);
    }
    return true;
}

/* Writes all that stands above the panels, and returns its height. */
static double write_head(const Placing *placing)
{
    const Grid *grid = placing->grid;
    PlotSheet *sheet = placing->sheet;
    double top = frame_head(sheet, grid->y->title, grid->where);
    if (!placing->at_ends && grid->names->len)
        top += 1 + frame_legend(sheet, grid->names, top + 1, grid->lines, grid->marks);
    if (!grid->failures || !grid->failures->len) return top;
    if (grid->panels->len == 1 && !*panel_at(grid, 0)->title && name_failures(placing, 0, false))
        return name_failures(placing, top + 2.4, true), top + 2.2;
    g_autoptr(GString) list = g_string_new("red: ");
    for (guint i = 0; i < grid->failures->len; i++)
        g_string_append_printf(list, "%s%s", i ? ", then " : "", g_array_index(grid->failures, GridFailure, i).text);
    return top + frame_text(sheet, FRAME_EDGE, top, sheet->width - 2 * FRAME_EDGE, FRAME_LEFT, FRAME_DOWN, list->str);
}

static void write_guides(const Placing *placing, const FrameBox *box)
{
    const Grid *grid = placing->grid;
    for (int i = 0; grid->guides && i < 3; i++) {
        double share = axis_share(i ? grid->y : grid->x, grid->guides[i]);
        double x = box->left + share * box->width, y = box->top + (1 - share) * box->height;
        if (!(share >= 0 && share <= 1)) continue;
        if (i) frame_line(placing->sheet, box->left, y, box->left + box->width, y, FRAME_DASHED);
        else frame_line(placing->sheet, x, box->top, x, box->top + box->height, FRAME_SOFT);
    }
}

static void write_panels(const Placing *placing, double top)
{
    const Grid *grid = placing->grid;
    FrameBox box = { .width = placing->width, .height = placing->height };
    bool named = true;
    for (guint i = 0; i < grid->panels->len; i++) {
        const GridPanel *panel = panel_at(grid, i);
        guint row = i / placing->across, column = i % placing->across;
        box.left = placing->left + column * (placing->width + placing->gap);
        box.top = top + placing->over + row * (placing->over + placing->height + FRAME_TICKS - 1);
        frame_panel(placing->sheet, &box, panel->first, panel->last);
        frame_text(placing->sheet, box.left, box.top - 1.4 - frame_height(panel->title, box.width), box.width,
                   FRAME_LEFT, panel->colour, panel->title);
        write_guides(placing, &box);
        if (grid->points && !grid_name_points(placing->sheet, grid, panel, &box)) named = false;
        frame_x_ticks(placing->sheet, &box, grid->x, placing->x_ticks);
        if (!column) frame_y_ticks(placing->sheet, &box, grid->y, placing->y_ticks);
    }
    if (!named) plot_sheet_explain(placing->sheet, "Only some points have room for their name.");
    if (!placing->at_ends) return;
    for (guint i = 0; i < grid->names->len; i++) {
        FrameName *name = &g_array_index(grid->names, FrameName, i);
        name->end = box.top + box.height * (1 - CLAMP(axis_share(grid->y, name->end), 0, 1));
    }
    frame_ends(placing->sheet, grid->names, &box, grid->marks);
}

void grid_place(PlotSheet *sheet, const Grid *grid)
{
    Placing placing = { .sheet = sheet, .grid = grid, .over = 3 };
    g_autoptr(GArray) dense = axis_ticks(grid->y, 1000, false), sparse = axis_ticks(grid->y, LOWEST, false);
    placing.left = FRAME_EDGE + fmax(axis_widest(dense), axis_widest(sparse)) + 1.5;
    divide_width(&placing);
    for (guint i = 0; i < grid->panels->len; i++)
        placing.over = fmax(placing.over, frame_height(panel_at(grid, i)->title, placing.width) + 2.8);
    double top = write_head(&placing), each = placing.over + FRAME_TICKS - 1;
    double rest = top + placing.down * each + 1 + frame_foot_height(sheet, grid->x->title);
    double usual = grid->panels->len == 1 ? CLAMP(0.3 * sheet->width, 39, 51)
                                          : CLAMP(0.85 * placing.width, 16, placing.down > 1 ? 24 : 40);
    double least = fmax(LOWEST, placing.at_ends ? frame_ends_height(sheet, grid->names) - 1 : 0);
    placing.height = frame_share_height(sheet, rest, placing.down, usual, least);
    placing.y_ticks = axis_ticks(grid->y, placing.height, false);
    frame_axis(sheet, 'x', grid->x, placing.x_ticks);
    frame_axis(sheet, 'y', grid->y, placing.y_ticks);
    write_panels(&placing, top);
    double center = placing.left + (placing.across * (placing.width + placing.gap) - placing.gap) / 2;
    frame_foot(sheet, grid->x->title, center, top + placing.down * (each + placing.height) + 1);
    g_array_unref(placing.x_ticks);
    g_array_unref(placing.y_ticks);
}
