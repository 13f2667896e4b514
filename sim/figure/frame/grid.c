/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/frame/grid.h"

#define NARROWEST 19.0 /* least width of a panel, mm */
#define ALIGNED 11.5   /* least room for the numbers left of aligned panels, mm */
#define LOWEST 11.0    /* least height of a panel, mm */

typedef struct {
    PlotSheet *sheet;
    const Grid *grid;
    guint across, down;
    bool at_ends;                    /* the names stand at the ends of the curves, not in a legend */
    bool guides_at_ends;             /* so do the names of the horizontal guides */
    GArray *ends;                    /* array of FrameName: all that stands to the right of the panels */
    double left, gap, width, height; /* of the panels */
    double over;                     /* height of what stands above each panel */
    GArray *x_ticks, *y_ticks;
} Placing;

/* The name of a failure or a vertical guide, above the first panel. */
typedef struct {
    double at;
    const char *text;
    int colour;
} Notice;

static guint guide_count(const Grid *grid)
{
    return grid->guides ? grid->guides->len : 0;
}
static const FrameGuide *guide_at(const Grid *grid, guint i)
{
    return &g_array_index(grid->guides, FrameGuide, i);
}
static const GridPanel *panel_at(const Grid *grid, guint i)
{
    return &g_array_index(grid->panels, GridPanel, i);
}

guint grid_across(guint count, double most)
{
    guint across = (guint)CLAMP(most, 1, MAX(count, 1)), down = (count + across - 1) / across;
    return down ? MAX((count + down - 1) / down, 1) : 1;
}

/* True if two curves end at the same height.  Only a legend with their dashes and marks then tells them apart. */
static bool ends_meet(const Grid *grid)
{
    for (guint a = 0; a < grid->names->len; a++)
        for (guint b = 0; b < a; b++)
            if (fabs(axis_share(grid->y, g_array_index(grid->names, FrameName, a).end) -
                     axis_share(grid->y, g_array_index(grid->names, FrameName, b).end)) < 0.015)
                return true;
    return false;
}

/* True if all curves end in the last panel, and the panels and the names fit next to each other. */
static bool ends_fit(const Placing *placing)
{
    const Grid *grid = placing->grid;
    for (guint i = 0; i < grid->names->len; i++)
        if (isnan(g_array_index(grid->names, FrameName, i).end))
            return false;
    const PlotSheet *sheet = placing->sheet;
    double room = sheet->width - placing->left - frame_ends_width(sheet, grid->names);
    double highest = sheet->height > 0 ? sheet->height - 24 : 52;
    return grid->names->len && room / grid->panels->len >= 30 && frame_ends_height(sheet, grid->names) <= highest;
}

/* Chooses what stands to the right of the panels. */
static void choose_ends(Placing *placing)
{
    const Grid *grid = placing->grid;
    guint last = grid->panels->len - 1;
    placing->at_ends = grid->column || (!grid->aligned && ends_fit(placing) && !ends_meet(grid));
    placing->guides_at_ends = !grid->named_points && !grid->aligned && (placing->at_ends || last == 0);
    if (placing->at_ends)
        g_array_append_vals(placing->ends, grid->names->data, grid->names->len);
    for (guint i = 0; placing->guides_at_ends && i < guide_count(grid); i++)
        for (guint panel = grid->column ? 0 : last; panel <= last && !guide_at(grid, i)->vertical; panel++) {
            FrameName name = { guide_at(grid, i)->word, FRAME_INK, guide_at(grid, i)->at, panel };
            g_array_append_val(placing->ends, name);
        }
}

/* Returns the names to the right of a panel (an array of FrameName). */
static GArray *ends_of(const Placing *placing, guint panel)
{
    GArray *names = g_array_new(FALSE, FALSE, sizeof(FrameName));
    for (guint i = 0; i < placing->ends->len; i++) {
        const FrameName *name = &g_array_index(placing->ends, FrameName, i);
        if (name->panel == panel && !isnan(name->end))
            g_array_append_vals(names, name, 1);
    }
    return names;
}

/* Chooses the number of panels in a row, their width, and the ticks of the x axis. */
static void divide_width(Placing *placing)
{
    const Grid *grid = placing->grid;
    double paper = placing->sheet->width, least = NARROWEST;
    for (guint i = 0; i < grid->panels->len; i++)
        least = fmax(least, fmin(frame_width(panel_at(grid, i)->title), 32));
    if (grid->names->len)
        least = fmax(least, 32);
    if (grid->column)
        placing->across = 1;
    else if (placing->at_ends)
        placing->across = MAX(grid->panels->len, 1);
    else
        placing->across = grid_across(grid->panels->len, (paper - placing->left + 1.5) / (least + 4.5));
    placing->down = (grid->panels->len + placing->across - 1) / placing->across;
    placing->gap = 4.5;
    for (int pass = 0; pass < 4; pass++) { /* the texts at the ends of an axis need room beside it */
        double right = placing->ends->len ? frame_ends_width(placing->sheet, placing->ends) : placing->gap / 2 + 0.3;
        if (grid->aligned)
            right = fmax(right, 4);
        placing->left = fmax(placing->left, placing->gap / 2);
        placing->width = (paper - placing->left - right + placing->gap) / placing->across - placing->gap;
        g_clear_pointer(&placing->x_ticks, g_array_unref);
        placing->x_ticks = axis_ticks(grid->x, placing->width, true);
        double needed = axis_widest(placing->x_ticks) + 1;
        if (needed <= placing->gap)
            break;
        placing->gap = needed;
    }
}

static int by_place(gconstpointer a, gconstpointer b)
{
    double x = ((const Notice *)a)->at, y = ((const Notice *)b)->at;
    return (x > y) - (x < y);
}

/* Returns the names of the failures and of the vertical guides, from left to right (an array of Notice). */
static GArray *notices_of(const Grid *grid)
{
    GArray *notices = g_array_new(FALSE, FALSE, sizeof(Notice));
    for (guint i = 0; grid->failures && i < grid->failures->len; i++) {
        const GridFailure *failure = &g_array_index(grid->failures, GridFailure, i);
        g_array_append_vals(notices, &(Notice){ (failure->from + failure->until) / 2, failure->text, FRAME_DOWN }, 1);
    }
    for (guint i = 0; i < guide_count(grid); i++)
        if (guide_at(grid, i)->vertical)
            g_array_append_vals(notices, &(Notice){ guide_at(grid, i)->at, guide_at(grid, i)->word, FRAME_INK }, 1);
    g_array_sort(notices, by_place);
    return notices;
}

/* Writes the notices above the first panel, right of its title.  Returns false if they do not fit. */
static bool write_notices(const Placing *placing, const GArray *notices, double y, bool write)
{
    const Grid *grid = placing->grid;
    const char *title = panel_at(grid, 0)->title;
    double taken = placing->left + (*title ? frame_width(title) : -2);
    for (guint i = 0; i < notices->len; i++) {
        const Notice *notice = &g_array_index(notices, Notice, i);
        double half = frame_width(notice->text) / 2, share = axis_share(grid->x, notice->at);
        double last = placing->left + placing->width + (placing->ends->len ? 1.5 : 2) - half;
        double middle = fmin(fmax(placing->left + share * placing->width, placing->left + half), last);
        if (middle - half < taken + 2 - 1e-6 || share < 0 || share > 1)
            return false;
        taken = middle + half;
        if (write)
            frame_word(placing->sheet, middle, y, FRAME_CENTER, notice->colour, notice->text);
    }
    return true;
}

/* Writes the legend of the curves and guides that have no name next to them, and returns its height. */
static double write_legend(const Placing *placing, double top, bool noticed)
{
    const Grid *grid = placing->grid;
    g_autoptr(GArray) names = g_array_new(FALSE, FALSE, sizeof(FrameName));
    if (!placing->at_ends)
        g_array_append_vals(names, grid->names->data, grid->names->len);
    for (guint i = 0; i < guide_count(grid); i++) {
        const FrameGuide *guide = guide_at(grid, i);
        FrameName name = { .text = guide->text, .look = guide->floor ? FRAME_SOFT : FRAME_DASHED };
        if (guide->vertical ? !noticed : !placing->guides_at_ends && !grid->named_points)
            g_array_append_val(names, name);
    }
    return names->len ? 1 + frame_legend(placing->sheet, names, top + 1, grid->lines, grid->marks) : 0;
}

/* Writes all that stands above the panels, and returns its height. */
static double write_head(const Placing *placing)
{
    const Grid *grid = placing->grid;
    PlotSheet *sheet = placing->sheet;
    g_autoptr(GArray) notices = notices_of(grid);
    bool noticed = notices->len && placing->across == 1 && write_notices(placing, notices, 0, false);
    double top = frame_head(sheet, grid->y->title, grid->where);
    top += write_legend(placing, top, noticed);
    if (noticed) {
        top += placing->over < FRAME_LINE + 1 ? 2.2 : 0;
        write_notices(placing, notices, top + placing->over - 3.1, true);
    }
    if (noticed || !grid->failures || !grid->failures->len)
        return top;
    g_autoptr(GString) list = g_string_new("red: ");
    for (guint i = 0; i < grid->failures->len; i++)
        g_string_append_printf(list, "%s%s", i ? ", then " : "", g_array_index(grid->failures, GridFailure, i).text);
    return top + frame_text(sheet, FRAME_EDGE, top, sheet->width - 2 * FRAME_EDGE, FRAME_LEFT, FRAME_DOWN, list->str);
}

static void write_ends(const Placing *placing, guint panel, const FrameBox *box)
{
    g_autoptr(GArray) names = ends_of(placing, panel);
    for (guint i = 0; i < names->len; i++) {
        FrameName *name = &g_array_index(names, FrameName, i);
        name->end = box->top + box->height * (1 - CLAMP(axis_share(placing->grid->y, name->end), 0, 1));
    }
    if (names->len)
        frame_ends(placing->sheet, names, box);
}

/* The height from the bottom of a panel to what stands above the next one.  A column has numbers only at its foot. */
static double under(const Grid *grid)
{
    return grid->column ? 0.8 : FRAME_TICKS - 1;
}

static bool write_panels(const Placing *placing, double top)
{
    const Grid *grid = placing->grid;
    PlotSheet *sheet = placing->sheet;
    FrameBox box = { .width = placing->width, .height = placing->height };
    bool complete = true;
    for (guint i = 0; i < grid->panels->len; i++) {
        const GridPanel *panel = panel_at(grid, i);
        guint row = i / placing->across, column = i % placing->across;
        box.left = placing->left + column * (placing->width + placing->gap);
        box.top = top + placing->over + row * (placing->over + placing->height + under(grid));
        frame_panel(sheet, &box, panel->first, panel->last);
        frame_text(sheet, box.left, box.top - 1.4 - frame_height(panel->title, box.width), box.width, FRAME_LEFT,
                   panel->colour, panel->title);
        for (guint g = 0; g < guide_count(grid); g++)
            frame_guide(sheet, &box, guide_at(grid, g)->vertical ? grid->x : grid->y, guide_at(grid, g));
        if (grid->points && !grid_fill_panel(sheet, grid, panel, &box))
            complete = false;
        if (!grid->column || i + 1 == grid->panels->len)
            frame_x_ticks(sheet, &box, grid->x, placing->x_ticks);
        if (!column)
            frame_y_ticks(sheet, &box, grid->y, placing->y_ticks);
        write_ends(placing, i, &box);
    }
    return complete;
}

/* Chooses the height of the panels, when the rest of the figure is `rest` high. */
static double panel_height(const Placing *placing, double rest)
{
    const Grid *grid = placing->grid;
    double usual = CLAMP(0.85 * placing->width, 16, placing->down > 1 ? 24 : 40), least = LOWEST;
    if (grid->panels->len == 1)
        usual = grid->height > 0 ? grid->height : CLAMP(0.3 * placing->sheet->width, 39, 51);
    for (guint i = 0; i < grid->panels->len; i++) {
        g_autoptr(GArray) names = ends_of(placing, i);
        least = fmax(least, frame_ends_height(placing->sheet, names) - 1);
    }
    return frame_share_height(placing->sheet, rest, placing->down, usual, least);
}

bool grid_place(PlotSheet *sheet, const Grid *grid)
{
    g_autoptr(GArray) ends = g_array_new(FALSE, FALSE, sizeof(FrameName));
    Placing placing = { .sheet = sheet, .grid = grid, .over = 3, .ends = ends };
    g_autoptr(GArray) dense = axis_ticks(grid->y, 1000, false), sparse = axis_ticks(grid->y, LOWEST, false);
    placing.left = FRAME_EDGE + fmax(axis_widest(dense), axis_widest(sparse)) + 1.5;
    if (grid->aligned)
        placing.left = fmax(placing.left, ALIGNED);
    choose_ends(&placing);
    divide_width(&placing);
    for (guint i = 0; i < grid->panels->len; i++)
        placing.over = fmax(placing.over, frame_height(panel_at(grid, i)->title, placing.width) + 2.8);
    double top = write_head(&placing);
    double around = top + placing.down * (placing.over + under(grid)) + FRAME_TICKS - under(grid);
    placing.height = panel_height(&placing, around + frame_foot_height(sheet, grid->x->title));
    placing.y_ticks = axis_ticks(grid->y, placing.height, false);
    PlotAxis x = *grid->x;
    x.zero = false; /* the data of curves has the place of 0 on this axis */
    frame_axis(sheet, 'x', &x, placing.x_ticks);
    frame_axis(sheet, 'y', grid->y, placing.y_ticks);
    bool complete = write_panels(&placing, top);
    double center = placing.left + (placing.across * (placing.width + placing.gap) - placing.gap) / 2;
    frame_foot(sheet, grid->x->title, center, around + placing.down * placing.height);
    g_array_unref(placing.x_ticks);
    g_array_unref(placing.y_ticks);
    return complete;
}
