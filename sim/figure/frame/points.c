/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the texts inside a panel: the labels of points and lines, and a small table. */
#include <string.h>

#include "core/each.h"
#include "figure/frame/label_placer.h"
#include "figure/frame/grid.h"

#define MARK 1.2       /* radius of a mark, mm */
#define RING 2.0       /* radius of a ring around a mark, mm */
#define SHARED 3.0     /* equal names of points that are closer than this are written once, mm */
#define TABLE_LINE 3.0 /* distance between the rows of a table, mm */

/* Layout; lengths are in mm. */
#define COLUMN_GAP 2     /* between the columns of a table */
#define TABLE_MARGIN 0.5 /* from the table to the x axis */

typedef struct {
    double x, y;
    const GridPoint *point;
    const char *text;
    bool named;
} PlacedPoint;

static PlacedPoint *placed_at(const GArray *spots, guint i)
{
    return &g_array_index(spots, PlacedPoint, i);
}

static bool named_nearby(const PlacedPoint *own, const GArray *spots)
{
    FOR_ITEMS (const PlacedPoint, spot, spots)
        if (spot->named && hypot(spot->x - own->x, spot->y - own->y) < SHARED && strcmp(spot->text, own->text) == 0)
            return true;
    return false;
}

/* Gives successive points of a curve whose marks cover each other one name, such as "0 % to 5 %". */
static void join_names(GArray *spots)
{
    for (guint first = 0, end; first < spots->len; first = end) {
        const PlacedPoint *start = placed_at(spots, first);
        for (end = first + 1; end < spots->len && placed_at(spots, end)->point->joined; end++)
            if (placed_at(spots, end)->point->ring || start->point->ring ||
                hypot(placed_at(spots, end)->x - start->x, placed_at(spots, end)->y - start->y) >= SHARED)
                break;

        bool differ = !g_str_equal(start->text, placed_at(spots, end - 1)->text);
        g_autofree char *text = g_strconcat(start->text, " to ", placed_at(spots, end - 1)->text, NULL);
        for (guint i = first; i < end && differ; i++)
            placed_at(spots, i)->text = g_intern_string(text);
    }
}

static void draw_bounds(LabelPlacer *placer, PlotSheet *sheet, const PlotAxis *y, const FrameBox *box,
                        const PlacedPoint *spot)
{
    const double slack = 0.01;
    bool inside = spot->x > box->left - slack && spot->x < box->left + box->width + slack &&
                  spot->y > box->top - slack && spot->y < box->top + box->height + slack;

    if (inside && spot->point->x_bound) {
        frame_bound_on(sheet, &(PlotAxis){ 0 }, spot->x, spot->y, false, spot->point->x_bound);
        placer_add_line(placer, spot->x, spot->y, spot->x + FRAME_BOUND, spot->y);
    }

    /* Near 100 %, an arrow would cross the title of the panel.  The caption still names the bound. */
    if (inside && spot->point->y_bound && (!y->is_share || y->missed || spot->y - FRAME_BOUND > box->top - 1)) {
        frame_bound_on(sheet, y, spot->x, spot->y, true, spot->point->y_bound);
        placer_add_line(placer, spot->x, spot->y, spot->x, spot->y + (y->missed ? FRAME_BOUND : -FRAME_BOUND));
    }
}

/* Registers the lines of the panel as obstacles, and draws its rings and extra marks.  Returns the points that have a
 * name (an array of PlacedPoint). */
static GArray *spots_of(LabelPlacer *placer, PlotSheet *sheet, const Grid *grid, const GridPanel *panel,
                        const FrameBox *box)
{
    GArray *spots = g_array_new(FALSE, FALSE, sizeof(PlacedPoint));
    PlacedPoint last = { 0 };
    FOR_ITEMS (const GridPoint, point, grid->points) {
        if (point->block < panel->first || point->block > panel->last)
            continue;

        PlacedPoint spot = { frame_x(box, grid->x, point->x), frame_y(box, grid->y, point->y), point, point->text,
                             false };
        if (point->joined)
            placer_add_line(placer, last.x, last.y, spot.x, spot.y);
        if (point->ring)
            frame_ring(sheet, spot.x, spot.y);
        if (point->mark)
            frame_mark(sheet, spot.x, spot.y, point->mark);
        if (point->bar)
            frame_error_bar(sheet, box, grid->y, spot.x, point->interval, point->bar);
        draw_bounds(placer, sheet, grid->y, box, &spot);
        if (point->text)
            g_array_append_val(spots, spot);
        last = spot;
    }
    return spots;
}

static void add_guides(LabelPlacer *placer, const Grid *grid, const FrameBox *box)
{
    FOR_ITEMS (const FrameGuide, guide, grid->guides) {
        double x = frame_x(box, grid->x, guide->at), y = frame_y(box, grid->y, guide->at);
        if (guide->vertical)
            placer_add_line(placer, x, box->top, x, box->top + box->height);
        else
            placer_add_line(placer, box->left, y, box->left + box->width, y);
    }
}

static void name_guides(LabelPlacer *placer, const Grid *grid, const FrameBox *box)
{
    for (guint i = 0; grid->named_points && i < grid->guides->len; i++) {
        const FrameGuide *guide = &g_array_index(grid->guides, FrameGuide, i);
        double y = frame_y(box, grid->y, guide->at);
        int colour = guide->floor ? FRAME_SOFT : FRAME_INK;
        if (!guide->vertical && !placer_label_line(placer, y, guide->text, colour, !guide->floor))
            (void)placer_label_line(placer, y, guide->word, colour, !guide->floor); /* the caption names it, too */
    }
}

/* One point also names the key, as in "fanout: 3", which explains the values at the others.  The outer points have most
 * room for that. */
static void name_key(LabelPlacer *placer, const Grid *grid, GArray *spots)
{
    for (int with_leader = 0; with_leader <= 1; with_leader++)
        for (guint i = 0; i < spots->len; i++) {
            PlacedPoint *spot = placed_at(spots, i % 2 ? spots->len - 1 - i / 2 : i / 2);
            if (!spot->point->is_value || spot->named)
                continue;

            g_autofree char *text = g_strconcat(grid->point_key, ": ", spot->text, NULL);
            spot->named = placer_label_point(placer, spot->x, spot->y, text, spot->point->colour, with_leader);
            if (spot->named)
                return;
        }
}

/* Returns where the curve with this look last crosses the height `edge` within the panel; NaN if it never does. */
static double last_crossing(const Grid *grid, const FrameBox *box, int look, double edge)
{
    double found = NAN;
    for (guint i = 1; i < grid->points->len; i++) {
        const GridPoint *to = &g_array_index(grid->points, GridPoint, i);
        double from_y = frame_y(box, grid->y, to[-1].y);
        double rise = frame_y(box, grid->y, to->y) - from_y;
        if (to->look != look || !to->joined || rise == 0)
            continue;

        double part = (edge - from_y) / rise;
        double x = (1 - part) * frame_x(box, grid->x, to[-1].x) + part * frame_x(box, grid->x, to->x);
        if (part >= 0 && part <= 1 && x >= box->left && x <= box->left + box->width)
            found = x;
    }
    return found;
}

static void name_exits(LabelPlacer *placer, const Grid *grid, const FrameBox *box, GArray *ends)
{
    for (guint i = ends->len; i-- > 0;) {
        const FrameName *name = &g_array_index(ends, FrameName, i);
        int side = axis_side(grid->y, name->end);
        double edge = side > 0 ? box->top : box->top + box->height;
        double x = side ? last_crossing(grid, box, name->look, edge) : NAN;
        if (!isnan(x) && placer_label_point(placer, x, edge + side * MARK, name->text, name->look, true))
            g_array_remove_index(ends, i);
    }
}

/* Labels the points.  Returns false if a label has no room. */
static bool name_spots(LabelPlacer *placer, const Grid *grid, GArray *spots)
{
    /* Leader lines are the last resort, and could be mistaken for the lines between points. */
    for (int with_leader = 0; with_leader <= !grid->lines; with_leader++)
        FOR_ITEMS (PlacedPoint, spot, spots)
            if (!named_nearby(spot, spots))
                spot->named =
                    placer_label_point(placer, spot->x, spot->y, spot->text, spot->point->colour, with_leader);

    for (guint i = 0; i < spots->len; i++)
        if (!named_nearby(placed_at(spots, i), spots))
            return false;
    return true;
}

/* Writes the table into the lower right corner, if this is free. */
static bool write_table(PlotSheet *sheet, const LabelPlacer *placer, const GArray *table, const FrameBox *box)
{
    double widths[GRID_COLUMNS] = { 0 }, all = 0;
    for (int c = 0; c < GRID_COLUMNS; c++) {
        for (guint r = 0; r < table->len; r++) {
            const char *text = g_array_index(table, GridRow, r).cells[c];
            if (text && *text)
                widths[c] = fmax(widths[c], FRAME_SMALL * frame_width(text) + COLUMN_GAP);
        }
        all += widths[c];
    }

    double height = TABLE_LINE * table->len;
    FrameBox corner = { box->left + box->width - all, box->top + box->height - height - TABLE_MARGIN, all, height };
    if (all > box->width || height > box->height / 2 || !placer_is_free(placer, &corner))
        return false;

    frame_fill(sheet, &corner, 0xffffff);
    for (guint r = 0; r < table->len; r++) {
        const GridRow *row = &g_array_index(table, GridRow, r);
        double x = corner.left;
        for (int c = 0; c < GRID_COLUMNS; c++) {
            x += widths[c];
            int colour = c ? FRAME_INK : row->look;
            frame_small(sheet, x, corner.top + TABLE_LINE * (r + 0.5), FRAME_RIGHT, r ? colour : FRAME_SOFT,
                        row->cells[c] ? row->cells[c] : "");
        }
    }
    return true;
}

bool grid_fill_panel(PlotSheet *sheet, const Grid *grid, const GridPanel *panel, const FrameBox *box, GArray *ends)
{
    enum { MOST = 200 }; /* more points leave no room for names */
    g_autoptr(LabelPlacer) placer = placer_new(sheet, box);
    g_autoptr(GArray) spots = spots_of(placer, sheet, grid, panel, box);
    if (spots->len > MOST)
        return false;

    if (grid->lines)
        join_names(spots);
    FOR_ITEMS (const PlacedPoint, spot, spots)
        placer_add_mark(placer, spot->x, spot->y, spot->point->ring ? RING : MARK, spot->text);

    add_guides(placer, grid, box);
    FOR_ITEMS (PlacedPoint, spot, spots) {
        if (spot->point->ring) /* the best point chooses its place first */
            spot->named = placer_label_point(placer, spot->x, spot->y, spot->text, spot->point->colour, true);
    }

    name_guides(placer, grid, box);
    name_exits(placer, grid, box, ends);
    name_key(placer, grid, spots);
    return grid->table ? write_table(sheet, placer, grid->table, box) : name_spots(placer, grid, spots);
}
