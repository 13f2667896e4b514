/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the names of curves: at their ends, or as a legend. */
#include "core/compare.h"
#include "core/each.h"
#include "figure/frame/frame.h"

#define SAMPLE 7.5          /* length of the line in a legend */
#define LEADER 6.0          /* distance from a panel to the names at the ends of its curves */
#define ENDS_SHARE_MAX 0.32 /* of the paper's width; longer names are wrapped, so that the panel stays wide */

/* Layout; lengths are in mm. */
#define MARK_SAMPLE 2.5   /* width of a legend symbol without a line */
#define SAMPLE_GAP 1.2    /* from the symbol to its text */
#define ENTRY_GAP 3       /* between the entries of a legend */
#define ROW_GAP 0.4       /* between its rows */
#define SWATCH_GAP 0.7    /* from a swatch to its text */
#define END_LABEL_GAP 2.2 /* from a panel to labels that need no leader line */
#define LEADER_START 1.2  /* from a panel to a leader line */
#define LEADER_END 0.6    /* from that line to its label */

static FrameName *name_at(const GArray *names, guint i)
{
    return &g_array_index(names, FrameName, i);
}

static double widest_of(const GArray *names)
{
    double widest = 0;
    for (guint i = 0; i < names->len; i++)
        widest = fmax(widest, frame_width(name_at(names, i)->text));
    return widest;
}

double frame_legend_width(const GArray *names)
{
    double width = 0;
    for (guint i = 0; i < names->len; i++)
        width += SAMPLE + SAMPLE_GAP + frame_width(name_at(names, i)->text) + ENTRY_GAP;
    return width;
}

double frame_legend(PlotSheet *sheet, const GArray *names, double top, bool lines, bool marks)
{
    double room = sheet->width - 2 * FRAME_EDGE, sample = lines ? SAMPLE : MARK_SAMPLE, around = sample + SAMPLE_GAP;
    double all = frame_legend_width(names) - names->len * (SAMPLE - sample) - ENTRY_GAP;

    /* Names that need several lines stand in columns. */
    double text = fmin(widest_of(names), room - around), x = 0, y = 0, high = 0;
    FOR_ITEMS (const FrameName, name, names) {
        double width = around + (all <= room ? frame_width(name->text) : text);
        if (x > 0 && x + width > room + 1e-6) {
            x = 0;
            y += high;
            high = 0;
        }

        double left = FRAME_EDGE + x, middle = top + y + FRAME_LINE / 2;
        high = fmax(high, frame_height(name->text, text) + ROW_GAP);
        x += width + ENTRY_GAP;

        if (lines || name->look <= 0)
            frame_line(sheet, left, middle, left + sample, middle, name->look);
        if (marks && name->look > 0)
            frame_mark(sheet, left + sample / 2, middle, name->look);
        frame_text(sheet, left + around, top + y, text, FRAME_LEFT, name->look, name->text);
    }
    return y + high;
}

double frame_swatches(PlotSheet *sheet, const FrameSwatch *swatches, guint count, double left, double right, double top)
{
    const double side = 2.2, gap = 2.0;
    double all = -gap, y = top + FRAME_LINE / 2;
    for (guint i = 0; i < count; i++)
        all += side + SWATCH_GAP + FRAME_SMALL * frame_width(swatches[i].text) + gap;

    double x = fmax(fmin(left, right - all), FRAME_EDGE);
    for (guint i = 0; i < count; i++) {
        double width = side + SWATCH_GAP + FRAME_SMALL * frame_width(swatches[i].text);
        if (i && x + width > right + 1e-6) {
            x = FRAME_EDGE;
            y += FRAME_LINE;
        }
        frame_fill(sheet, &(FrameBox){ x, y - side / 2, side, side }, swatches[i].rgb);
        frame_small(sheet, x + side + SWATCH_GAP, y, FRAME_LEFT, FRAME_INK, swatches[i].text);
        x += width + gap;
    }
    return y + FRAME_LINE / 2 - top;
}

static double ends_room(const PlotSheet *sheet, const GArray *names)
{
    double room = 0;
    for (guint i = 0; i < names->len; i++)
        room = fmax(room, frame_wrapped_width(name_at(names, i)->text, ENDS_SHARE_MAX * sheet->width));
    return room;
}

double frame_ends_width(const PlotSheet *sheet, const GArray *names)
{
    return LEADER + ends_room(sheet, names) + FRAME_EDGE;
}

double frame_ends_height(const PlotSheet *sheet, const GArray *names)
{
    double room = ends_room(sheet, names), height = 0;
    for (guint i = 0; i < names->len; i++)
        height += frame_height(name_at(names, i)->text, room);
    return height;
}

static int by_end(gconstpointer a, gconstpointer b)
{
    return COMPARE(((const FrameName *)a)->end, ((const FrameName *)b)->end);
}

void frame_ends(PlotSheet *sheet, GArray *names, const FrameBox *box, bool as_samples)
{
    double room = ends_room(sheet, names), right = box->left + box->width, limit = -INFINITY;
    g_autofree double *tops = g_new(double, names->len + 1);

    g_array_sort(names, by_end);
    for (guint i = 0; i < names->len; i++) { /* move names down until they do not touch */
        tops[i] = fmax(name_at(names, i)->end - FRAME_LINE / 2, limit);
        limit = tops[i] + frame_height(name_at(names, i)->text, room);
    }

    limit = box->top + box->height + 1;
    for (guint i = names->len; i-- > 0;) /* and up if they are below the panel */
        limit = tops[i] = fmin(tops[i], limit - frame_height(name_at(names, i)->text, room));

    bool moved = as_samples;
    for (guint i = 0; i < names->len; i++)
        moved = moved || fabs(tops[i] + FRAME_LINE / 2 - name_at(names, i)->end) > FRAME_LINE / 2;

    for (guint i = 0; i < names->len; i++) {
        const FrameName *name = name_at(names, i);
        double middle = tops[i] + FRAME_LINE / 2;
        frame_text(sheet, right + (moved ? LEADER : END_LABEL_GAP), tops[i], room, FRAME_LEFT, name->look, name->text);
        int look = as_samples && name->look > 0 ? name->look : FRAME_FAINT;
        if (moved) /* without a mark, which would look like one more point of the curve */
            frame_line(sheet, right + LEADER_START, name->end, right + LEADER - LEADER_END, middle, look);
    }
}
