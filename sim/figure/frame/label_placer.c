/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/frame/label_placer.h"

#include <string.h>

#include "core/each.h"

#define MARK_GAP 1.2   /* distance from the middle of a mark to its name */
#define HALF_TEXT 1.45 /* half the height of a name */
#define PADDING 0.3    /* kept free around lines, and beside names */

/* Layout; lengths are in mm. */
#define OVERHANG_LEFT 1 /* a label may extend this far beyond its panel */
#define OVERHANG_RIGHT 2
#define OVERHANG_TOP 1.3
#define AXIS_CLEARANCE 0.2        /* between a label and the x axis */
#define DIAGONAL_INSET 0.8        /* a diagonal label moves this much closer vertically */
#define LEADER_START 0.8          /* from the middle of a mark to its leader line */
#define LEADER_END 0.4            /* from that line to the label */
#define NEAR_GAP (MARK_GAP + 0.1) /* the two distances that are tried without a leader line */
#define FAR_GAP (MARK_GAP + 1.1)
#define LINE_LABEL_INDENT 0.4 /* from the y axis to the label of a horizontal line */
#define LINE_LABEL_GAP 0.5    /* from that line to its label */

typedef struct {
    double x, y, half_width, half_height;
} Area;
typedef struct {
    double x0, y0, x1, y1;
} Line;
typedef struct {
    Area area;
    const char *name;
} Mark;

struct LabelPlacer {
    PlotSheet *sheet;
    FrameBox box;
    GArray *lines, *marks, *names; /* arrays of Line, Mark and Area */
};

LabelPlacer *placer_new(PlotSheet *sheet, const FrameBox *box)
{
    LabelPlacer *placer = g_new(LabelPlacer, 1);
    *placer = (LabelPlacer){ sheet, *box, g_array_new(FALSE, FALSE, sizeof(Line)),
                             g_array_new(FALSE, FALSE, sizeof(Mark)), g_array_new(FALSE, FALSE, sizeof(Area)) };
    return placer;
}

void placer_free(LabelPlacer *placer)
{
    g_array_unref(placer->lines);
    g_array_unref(placer->marks);
    g_array_unref(placer->names);
    g_free(placer);
}

void placer_add_line(LabelPlacer *placer, double x0, double y0, double x1, double y1)
{
    Line line = { x0, y0, x1, y1 };
    g_array_append_val(placer->lines, line);
}

void placer_add_mark(LabelPlacer *placer, double x, double y, double radius, const char *name)
{
    Mark mark = { { x, y, radius, radius }, name };
    g_array_append_val(placer->marks, mark);
}

static bool touch(const Area *a, const Area *b)
{
    return fabs(a->x - b->x) < a->half_width + b->half_width && fabs(a->y - b->y) < a->half_height + b->half_height;
}

/* Separating axis test: the two coordinate axes, and the normal of the line. */
static bool crosses(const Area *area, const Line *line)
{
    double dx = line->x1 - line->x0, dy = line->y1 - line->y0;
    Area around = { line->x0 + dx / 2, line->y0 + dy / 2, fabs(dx) / 2 + PADDING, fabs(dy) / 2 + PADDING };
    double reach = fabs(dy) * (area->half_width + PADDING) + fabs(dx) * (area->half_height + PADDING);
    return touch(area, &around) && fabs(dy * (area->x - line->x0) - dx * (area->y - line->y0)) < reach;
}

/* True if the name can stand in the area, and no mark with another name is nearer to it than its own. */
static bool is_free(const LabelPlacer *placer, const Area *area, const char *name)
{
    Area wider = { area->x, area->y, area->half_width + 1, area->half_height + 1 };
    for (guint i = 0; i < placer->names->len; i++)
        if (touch(area, &g_array_index(placer->names, Area, i)))
            return false;

    FOR_ITEMS (const Mark, mark, placer->marks)
        if (touch(name && strcmp(mark->name, name) != 0 ? &wider : area, &mark->area))
            return false;

    for (guint i = 0; i < placer->lines->len; i++)
        if (crosses(area, &g_array_index(placer->lines, Line, i)))
            return false;
    return true;
}

bool placer_is_free(const LabelPlacer *placer, const FrameBox *box)
{
    Area area = { box->left + box->width / 2, box->top + box->height / 2, box->width / 2, box->height / 2 };
    return is_free(placer, &area, NULL);
}

static bool is_inside(const LabelPlacer *placer, const Area *area)
{
    const FrameBox *box = &placer->box;
    return area->x - area->half_width >= box->left - OVERHANG_LEFT &&
           area->x + area->half_width <= box->left + box->width + OVERHANG_RIGHT &&
           area->y - HALF_TEXT >= box->top - OVERHANG_TOP &&
           area->y + HALF_TEXT <= box->top + box->height - AXIS_CLEARANCE;
}

/* Writes the name at the side of the area that is nearest to `x`, because most fonts are narrower than the area. */
static void write_name(LabelPlacer *placer, const Area *area, double x, const char *text, int colour)
{
    double reach = area->half_width - PADDING;
    if (area->x - reach >= x)
        frame_word(placer->sheet, area->x - reach, area->y, FRAME_LEFT, colour, text);
    else if (area->x + reach <= x)
        frame_word(placer->sheet, area->x + reach, area->y, FRAME_RIGHT, colour, text);
    else
        frame_word(placer->sheet, area->x, area->y, FRAME_CENTER, colour, text);

    g_array_append_vals(placer->names, area, 1);
}

static bool crosses_names(const LabelPlacer *placer, const Line *line)
{
    for (guint i = 0; i < placer->names->len; i++)
        if (crosses(&g_array_index(placer->names, Area, i), line))
            return true;
    return false;
}

/* Tries the eight sides of a mark, at the distance `gap`. */
static bool name_around(LabelPlacer *placer, double x, double y, const char *text, int colour, double gap, bool leader)
{
    static const int directions[][2] = { { 1, 0 },  { -1, 0 },  { 0, -1 }, { 0, 1 },
                                         { 1, -1 }, { -1, -1 }, { 1, 1 },  { -1, 1 } };

    double half = frame_width(text) / 2 + PADDING;
    for (size_t i = 0; i < G_N_ELEMENTS(directions); i++) {
        double dx = directions[i][0], dy = directions[i][1], rise = dx != 0 && !leader ? gap - DIAGONAL_INSET : gap;
        Area area = { x + dx * (half + gap), y + dy * (HALF_TEXT + rise), half, HALF_TEXT };
        Line line = { x + dx * LEADER_START, y + dy * LEADER_START, x + dx * (gap - LEADER_END),
                      y + dy * (gap - LEADER_END) };
        if (!is_inside(placer, &area) || !is_free(placer, &area, text) || (leader && crosses_names(placer, &line)))
            continue;

        write_name(placer, &area, x, text, colour);
        if (leader) {
            frame_line(placer->sheet, line.x0, line.y0, line.x1, line.y1, FRAME_FAINT);
            g_array_append_val(placer->lines, line);
        }
        return true;
    }
    return false;
}

bool placer_label_point(LabelPlacer *placer, double x, double y, const char *text, int colour, bool leader)
{
    enum { FARTHEST = 14 };
    if (name_around(placer, x, y, text, colour, NEAR_GAP, false) ||
        name_around(placer, x, y, text, colour, FAR_GAP, false))
        return true;

    for (int gap = 3; leader && gap <= FARTHEST; gap++)
        if (name_around(placer, x, y, text, colour, gap, true))
            return true;
    return false;
}

bool placer_label_line(LabelPlacer *placer, double y, const char *text, int colour, bool below)
{
    double half = frame_width(text) / 2 + PADDING;
    for (int step = 0; step + 2 * half < placer->box.width; step++)
        for (int side = -1; side <= (below ? 1 : -1); side += 2) {
            Area area = { placer->box.left + LINE_LABEL_INDENT + step + half, y + side * (HALF_TEXT + LINE_LABEL_GAP),
                          half, HALF_TEXT };
            if (!is_inside(placer, &area) || !is_free(placer, &area, text))
                continue;
            write_name(placer, &area, placer->box.left, text, colour);
            return true;
        }
    return false;
}
