/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the names of single points next to them, where they touch no line, mark or other name. */
#include <string.h>

#include "report/frame/grid.h"

#define MARK 1.2                /* radius of a mark, mm */
#define TEXT 1.45               /* half the height of a name, mm */
#define SHARED 3.0              /* equal names of points that are closer than this are written once, mm */

typedef struct { double x, y, half_width, half_height; } Area;
typedef struct { double x, y; const GridPoint *point; const char *text; bool named; } Spot;

static Spot *spot_at(const GArray *spots, guint i) { return &g_array_index(spots, Spot, i); }

static bool touch(const Area *a, const Area *b)
{
    return fabs(a->x - b->x) < a->half_width + b->half_width && fabs(a->y - b->y) < a->half_height + b->half_height;
}

/* True if the line from `a` to `b` passes through the area. */
static bool crosses(const Area *area, const Spot *a, const Spot *b)
{
    double dx = b->x - a->x, dy = b->y - a->y;
    Area around = { a->x + dx / 2, a->y + dy / 2, fabs(dx) / 2 + 0.3, fabs(dy) / 2 + 0.3 };
    double reach = fabs(dy) * (area->half_width + 0.3) + fabs(dx) * (area->half_height + 0.3);
    return touch(area, &around) && fabs(dy * (area->x - a->x) - dx * (area->y - a->y)) < reach;
}

/* True if the name of `own` can stand in the area, and no point with another name is nearer to it. */
static bool is_free(const Area *area, const Spot *own, const GArray *spots, const GArray *taken)
{
    Area wider = { area->x, area->y, area->half_width + 1, area->half_height + 1 };
    for (guint i = 0; i < taken->len; i++)
        if (touch(area, &g_array_index(taken, Area, i))) return false;
    for (guint i = 0; i < spots->len; i++) {
        const Spot *spot = spot_at(spots, i);
        bool other = strcmp(spot->text, own->text) != 0;
        if (touch(other ? &wider : area, &(Area){ spot->x, spot->y, MARK, MARK })) return false;
        if (i && spot->point->joined && crosses(area, spot_at(spots, i - 1), spot)) return false;
    }
    return true;
}

static bool name_spot(PlotSheet *sheet, const FrameBox *box, const Spot *spot, const GArray *spots, GArray *taken)
{
    static const int ways[][2] = { { 0, -1 }, { 0, 1 }, { 1, 0 }, { -1, 0 }, { 1, -1 }, { -1, -1 }, { 1, 1 }, { -1, 1 } };
    double half = frame_width(spot->text) / 2 + 0.3;
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(ways); i++) {
        const int *way = ways[i % G_N_ELEMENTS(ways)];
        double gap = MARK + (i < G_N_ELEMENTS(ways) ? 0.1 : 1.1);
        Area area = { spot->x + way[0] * (half + gap), spot->y + way[1] * (TEXT + gap), half, TEXT };
        bool inside = area.x - half >= box->left - 1 && area.x + half <= box->left + box->width + 2 &&
                      area.y - TEXT >= box->top - 1.3 && area.y + TEXT <= box->top + box->height - 0.2;
        if (!inside || !is_free(&area, spot, spots, taken)) continue;
        frame_word(sheet, area.x, area.y, FRAME_CENTER, FRAME_SOFT, spot->text);
        g_array_append_val(taken, area);
        return true;
    }
    return false;
}

static bool named_nearby(const Spot *own, const GArray *spots)
{
    for (guint i = 0; i < spots->len; i++) {
        const Spot *spot = spot_at(spots, i);
        if (spot->named && hypot(spot->x - own->x, spot->y - own->y) < SHARED &&
            strcmp(spot->text, own->text) == 0) return true;
    }
    return false;
}

/* Gives successive points of a curve whose marks cover each other one name, such as "0 % to 5 %". */
static void join_names(GArray *spots)
{
    for (guint first = 0, end; first < spots->len; first = end) {
        const Spot *start = spot_at(spots, first);
        for (end = first + 1; end < spots->len && spot_at(spots, end)->point->joined; end++)
            if (hypot(spot_at(spots, end)->x - start->x, spot_at(spots, end)->y - start->y) >= SHARED) break;
        g_autofree char *text = g_strconcat(start->text, " to ", spot_at(spots, end - 1)->text, NULL);
        for (guint i = first; i < end && end > first + 1; i++) spot_at(spots, i)->text = g_intern_string(text);
    }
}

bool grid_name_points(PlotSheet *sheet, const Grid *grid, const GridPanel *panel, const FrameBox *box)
{
    enum { MOST = 200 };        /* more points leave no room for names */
    g_autoptr(GArray) spots = g_array_new(FALSE, FALSE, sizeof(Spot)), taken = g_array_new(FALSE, FALSE, sizeof(Area));
    for (guint i = 0; i < grid->points->len; i++) {
        const GridPoint *point = &g_array_index(grid->points, GridPoint, i);
        Spot spot = { box->left + box->width * axis_share(grid->x, point->x),
                      box->top + box->height * (1 - axis_share(grid->y, point->y)), point, point->text, false };
        if (point->block >= panel->first && point->block <= panel->last) g_array_append_val(spots, spot);
    }
    if (spots->len > MOST) return false;
    join_names(spots);
    for (guint i = 0; i < spots->len; i++) {
        Spot *spot = spot_at(spots, i);
        spot->named = !named_nearby(spot, spots) && name_spot(sheet, box, spot, spots, taken);
    }
    for (guint i = 0; i < spots->len; i++)
        if (!named_nearby(spot_at(spots, i), spots)) return false;
    return true;
}
