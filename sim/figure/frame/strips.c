/* SPDX-License-Identifier: GPL-3.0-or-later */
/* On wide paper, the name stands to the left of a strip, and the value to its right.  Otherwise both stand above it.
 * No text lies inside a strip, where the data could cover it.  Lengths are in mm. */
#include "figure/frame/strips.h"
#include "core/compare.h"
#include "core/each.h"

#define WIDE_PAPER 130.0
#define NAME_SHARE_MAX 0.25 /* of wide paper; longer names are wrapped */
#define TEXT_GAP 2.5        /* between two texts in a line */
#define STRIP_GAP 1.8       /* above and below a strip, for its outer tick labels */
#define ALL_HEIGHTS 60.0    /* the strips share this height, within the next two limits */
#define HEIGHT_MAX 34.0
#define HEIGHT_USUAL 11.0
#define HEIGHT_MIN 6.0

typedef struct {
    PlotSheet *sheet;
    const Strips *figure;
    bool is_wide;
    double names;  /* width of their column on wide paper */
    FrameBox box;  /* of the current strip */
    bool is_trial; /* the texts are only measured */
} Layout;

/* Returns the height of the text. */
static double write_text(const Layout *layout, FrameBox room, FrameAnchor anchor, int colour, const char *text)
{
    if (layout->is_trial)
        return frame_height(text, room.width);

    double x = anchor == FRAME_RIGHT ? room.left + room.width : room.left;
    return frame_text(layout->sheet, x, room.top, room.width, anchor, colour, text);
}

/* The room for a text as wide as the strips. */
static FrameBox line_at(const Layout *layout, double top)
{
    return (FrameBox){ layout->box.left, top, layout->box.width, FRAME_LINE };
}

/* ---- the names of failures ---- */

/* The first strip also has those that all strips share. */
static GArray *failures_of(const Strips *figure, guint strip)
{
    GArray *own = g_array_new(FALSE, FALSE, sizeof(GridFailure));
    for (guint i = 0; figure->failures && i < figure->failures->len; i++)
        if (g_array_index(figure->failures, GridFailure, i).curve == strip)
            g_array_append_val(own, g_array_index(figure->failures, GridFailure, i));

    g_array_sort(own, compare_doubles); /* by `from`, the first member */
    return own;
}

/* The place of a name above the middle of its failure, as far as the strip allows. */
static FrameBox place_of(const Layout *layout, const GridFailure *failure, double top)
{
    const FrameBox *box = &layout->box;
    double width = fmin(frame_width(failure->text), box->width);
    double middle = box->width * axis_share(layout->figure->x, (failure->from + failure->until) / 2);
    return (FrameBox){ box->left + CLAMP(middle - width / 2, 0, box->width - width), top, width, FRAME_LINE };
}

static bool names_touch(const Layout *layout, const GArray *failures)
{
    for (guint i = 1; i < failures->len; i++) {
        FrameBox previous = place_of(layout, &g_array_index(failures, GridFailure, i - 1), 0);
        FrameBox next = place_of(layout, &g_array_index(failures, GridFailure, i), 0);
        if (previous.left + previous.width + TEXT_GAP > next.left)
            return true;
    }
    return false;
}

static double list_failures(const Layout *layout, const GArray *failures, double top)
{
    g_autoptr(GString) list = g_string_new("dotted: ");
    for (guint i = 0; i < failures->len; i++) {
        const GridFailure *failure = &g_array_index(failures, GridFailure, i);
        if (i > 0)
            g_string_append(list, failure->from > failure[-1].from ? ", then " : "; ");
        g_string_append(list, failure->text);
    }
    return write_text(layout, line_at(layout, top), FRAME_LEFT, FRAME_INK, list->str);
}

static double write_failures(const Layout *layout, guint strip, double top)
{
    g_autoptr(GArray) failures = failures_of(layout->figure, strip);
    if (names_touch(layout, failures))
        return list_failures(layout, failures, top);

    double height = 0;
    FOR_ITEMS (const GridFailure, failure, failures)
        height = fmax(height, write_text(layout, place_of(layout, failure, top), FRAME_LEFT, FRAME_INK, failure->text));
    return height;
}

/* ---- names and values ---- */

static double write_name_above(const Layout *layout, const Strip *strip, double top)
{
    FrameBox of_name = line_at(layout, top);
    of_name.width -= fmin(frame_width(strip->value) + TEXT_GAP, of_name.width / 2);
    double height = write_text(layout, of_name, FRAME_LEFT, strip->look, strip->name);

    FrameBox of_value = { of_name.left + of_name.width, top, layout->box.width - of_name.width, FRAME_LINE };
    height = fmax(height, write_text(layout, of_value, FRAME_RIGHT, FRAME_INK, strip->value));

    g_autoptr(GString) notes = g_string_new("");
    for (int i = 0; i < STRIP_NOTES; i++)
        if (*strip->notes[i])
            g_string_append_printf(notes, "%s%s", notes->len ? "; " : "", strip->notes[i]);
    return height + write_text(layout, line_at(layout, top + height), FRAME_RIGHT, FRAME_SOFT, notes->str);
}

/* Writes all that stands above a strip, and returns its height. */
static double write_above(const Layout *layout, guint strip, double top)
{
    double height = STRIP_GAP;
    if (!layout->is_wide)
        height += write_name_above(layout, &layout->figure->strips[strip], top + height);
    height += write_failures(layout, strip, top + height);
    return height + (height > STRIP_GAP ? STRIP_GAP / 3 : STRIP_GAP);
}

static double value_height(const Strip *strip)
{
    double height = FRAME_LINE;
    for (int i = 0; i < STRIP_NOTES; i++)
        if (*strip->notes[i])
            height += FRAME_LINE;
    return height;
}

static void write_beside(const Layout *layout, const Strip *strip)
{
    double middle = layout->box.top + layout->box.height / 2;
    frame_text(layout->sheet, FRAME_EDGE + layout->names, middle - frame_height(strip->name, layout->names) / 2,
               layout->names, FRAME_RIGHT, strip->look, strip->name);

    double x = layout->box.left + layout->box.width + TEXT_GAP;
    double top = middle - value_height(strip) / 2;
    top += frame_text(layout->sheet, x, top, layout->sheet->width, FRAME_LEFT, FRAME_INK, strip->value);
    for (int i = 0; i < STRIP_NOTES; i++)
        top += frame_text(layout->sheet, x, top, layout->sheet->width, FRAME_LEFT, FRAME_SOFT, strip->notes[i]);
}

/* ---- the figure ---- */

static void divide_width(Layout *layout)
{
    const Strips *figure = layout->figure;
    double paper = layout->sheet->width;
    double values = frame_width(figure->heading);
    for (guint i = 0; layout->is_wide && i < figure->count; i++) {
        const Strip *strip = &figure->strips[i];
        layout->names = fmax(layout->names, fmin(frame_width(strip->name), NAME_SHARE_MAX * paper));
        values = fmax(values, frame_width(strip->value));
        for (int k = 0; k < STRIP_NOTES; k++)
            values = fmax(values, frame_width(strip->notes[k]));
    }

    double overhang = axis_widest_tick(figure->x, FRAME_LONG_AXIS, true) / 2;
    double numbers = axis_numbers_width(figure->y, HEIGHT_MIN);
    double left = (layout->names > 0 ? layout->names + TEXT_GAP : 0) + numbers + FRAME_TICK_GAP;
    layout->box.left = FRAME_EDGE + fmax(left, overhang);
    layout->box.width = paper - layout->box.left - (layout->is_wide ? TEXT_GAP + values : overhang) - FRAME_EDGE;
}

/* Writes the titles and the legends, and returns their height. */
static double write_head(const Layout *layout)
{
    const Strips *figure = layout->figure;
    PlotSheet *sheet = layout->sheet;
    double right = layout->box.left + layout->box.width;
    double top = frame_head(sheet, figure->y->title, figure->where);

    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(FrameName));
    FOR_ITEMS (const FrameGuide, guide, figure->guides) {
        FrameName name = { .text = guide->text, .look = guide->floor ? FRAME_SOFT : FRAME_DASHED };
        g_array_append_val(lines, name);
    }
    g_array_append_vals(lines, figure->formulas->data, figure->formulas->len);
    top += FRAME_EDGE + frame_legend(sheet, lines, top + FRAME_EDGE, true, false);
    top += frame_swatches(sheet, figure->legend, figure->colours, FRAME_EDGE, right, top);
    if (!layout->is_wide)
        return top + write_text(layout, line_at(layout, top), FRAME_RIGHT, FRAME_SOFT, figure->heading) - STRIP_GAP;

    Layout trial = *layout;
    trial.is_trial = true;
    double y = top + write_above(&trial, 0, top) - STRIP_GAP / 3 - FRAME_LINE / 2;
    frame_word(sheet, right + TEXT_GAP, y, FRAME_LEFT, FRAME_SOFT, figure->heading);
    return top;
}

static double strip_height(const Layout *layout, double head)
{
    const Strips *figure = layout->figure;
    Layout trial = *layout;
    trial.is_trial = true;

    double rest = head + FRAME_TICKS + frame_foot_height(layout->sheet, figure->x->title);
    double least = HEIGHT_MIN;
    for (guint i = 0; i < figure->count; i++) {
        const Strip *strip = &figure->strips[i];
        rest += write_above(&trial, i, 0);
        if (layout->is_wide)
            least = fmax(least, fmax(frame_height(strip->name, layout->names), value_height(strip)));
    }

    double usual = CLAMP(ALL_HEIGHTS / figure->count, HEIGHT_USUAL, HEIGHT_MAX);
    return frame_share_height(layout->sheet, rest, figure->count, usual, least);
}

void strips_place(PlotSheet *sheet, const Strips *figure)
{
    Layout layout = { .sheet = sheet, .figure = figure, .is_wide = sheet->width >= WIDE_PAPER };
    FrameBox *box = &layout.box;
    divide_width(&layout);
    double top = write_head(&layout);
    box->height = strip_height(&layout, top);

    g_autoptr(GArray) x_ticks = axis_ticks(figure->x, box->width, true);
    g_autoptr(GArray) y_ticks = axis_ticks(figure->y, box->height, false);
    frame_axis(sheet, 'x', figure->x, x_ticks);
    frame_axis(sheet, 'y', figure->y, y_ticks);

    for (guint i = 0; i < figure->count; i++) {
        box->top = top + write_above(&layout, i, top);
        top = box->top + box->height;
        frame_panel(sheet, box, i + 1, i + 1);
        frame_y_ticks(sheet, box, figure->y, y_ticks);
        if (layout.is_wide)
            write_beside(&layout, &figure->strips[i]);

        frame_guides(sheet, box, figure->x, figure->y, figure->guides);
    }

    frame_x_ticks(sheet, box, figure->x, x_ticks);
    frame_foot(sheet, figure->x->title, box->left + box->width / 2, top + FRAME_TICKS);
}
