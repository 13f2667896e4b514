/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/frame/rows.h"

enum { SPACIOUS = 6 };          /* up to this number, rows are further apart */

static const FrameRow *row_at(const FrameRows *rows, guint i) { return &g_array_index(rows->rows, FrameRow, i); }

/* Sets the left side and the width of the panel.  Returns the room for the names, and sets *words to that for the
 * values. */
static double divide_width(const PlotSheet *sheet, const FrameRows *rows, FrameBox *box, double *words)
{
    double names = 0;
    *words = 0;
    for (guint i = 0; i < rows->rows->len; i++) {
        const FrameRow *row = row_at(rows, i);
        if (row->words) names = fmax(names, frame_width(row->name)), *words = fmax(*words, frame_width(row->words));
    }
    *words = fmin(*words, 0.27 * sheet->width);
    names = fmin(names, fmin(0.62 * sheet->width - *words, 0.42 * sheet->width));
    g_autoptr(GArray) ticks = axis_ticks(&rows->axis, 1000, true);
    double overhang = axis_widest(ticks) / 2 + FRAME_EDGE;
    box->left = fmax(FRAME_EDGE + names + 3, overhang);
    box->width = sheet->width - box->left - fmax(FRAME_EDGE + *words + 3, overhang);
    return names;
}

static void write_row(PlotSheet *sheet, const FrameRows *rows, guint i, const FrameBox *box, const double room[2])
{
    const FrameRow *row = row_at(rows, i);
    double step = box->height / rows->rows->len, top = box->top + i * step, paper = sheet->width - 2 * FRAME_EDGE;
    if (!row->words) {
        frame_text(sheet, FRAME_EDGE, top + step - frame_height(row->name, paper), paper, FRAME_LEFT, FRAME_INK,
                   row->name);
        return;
    }
    int look = frame_look(sheet, &row->paint);
    frame_block(sheet, look, row->hollow);
    double low = rows->axis.log && !rows->axis.zero && row->low < rows->axis.low ? rows->axis.low : row->low;
    plot_sheet_row(sheet, "snnnnnn", *row->name ? row->name : "-", (double)(rows->rows->len - i), row->value, low,
                   row->high, row->inner_low, row->inner_high);
    frame_text(sheet, box->left - 3, top + (step - frame_height(row->name, room[0])) / 2, room[0], FRAME_RIGHT, look,
               row->name);
    frame_text(sheet, sheet->width - FRAME_EDGE, top + (step - frame_height(row->words, room[1])) / 2, room[1],
               FRAME_RIGHT, FRAME_INK, row->words);
    double share = axis_share(&rows->axis, rows->wanted ? rows->wanted_at : 0), x = box->left + share * box->width;
    if ((rows->sides[0] || rows->wanted) && share >= 0 && share <= 1)
        frame_line(sheet, x, top, x, top + step, rows->wanted ? FRAME_DASHED : FRAME_INK);
}

void rows_place(PlotSheet *sheet, const FrameRows *rows)
{
    guint count = rows->rows->len;
    FrameBox box = { .top = frame_head(sheet, rows->heading, rows->where) + 1 };
    double room[2], least = FRAME_LINE + 0.4, paper = sheet->width - 2 * FRAME_EDGE;
    room[0] = divide_width(sheet, rows, &box, &room[1]);
    for (guint i = 0; i < count; i++) {
        const FrameRow *row = row_at(rows, i);
        least = fmax(least, frame_height(row->name, row->words ? room[0] : paper) + 0.8);
        if (row->words) least = fmax(least, frame_height(row->words, room[1]) + 0.8);
    }
    if (rows->wanted) {
        double x = box.left + box.width * axis_share(&rows->axis, rows->wanted_at);
        double half = frame_width(rows->wanted) / 2;
        frame_word(sheet, CLAMP(x, half, sheet->width - half), box.top + 1.2, FRAME_CENTER, FRAME_INK, rows->wanted);
        box.top += FRAME_LINE;
    }
    double middle = box.left + box.width / 2, half = fmax(box.width / 2 - 1.5, fmin(middle, sheet->width - middle) - 3);
    double sides = rows->sides[0] ? fmax(frame_height(rows->sides[0], half), frame_height(rows->sides[1], half)) : 0;
    double rest = box.top + FRAME_TICKS + sides + frame_foot_height(sheet, rows->axis.title);
    box.height = count * frame_share_height(sheet, rest, count, count > SPACIOUS ? 4.6 : 7, least);
    g_autoptr(GArray) ticks = axis_ticks(&rows->axis, box.width, true);
    frame_axis(sheet, 'x', &rows->axis, ticks);
    frame_axis(sheet, 'y', &(PlotAxis){ .low = 0.5, .high = count + 0.5 }, NULL);
    for (guint i = 0; i < count; i++) write_row(sheet, rows, i, &box, room);
    frame_panel(sheet, &box, 1, (guint)sheet->looks);
    frame_x_ticks(sheet, &box, &rows->axis, ticks);
    double below = box.top + box.height + FRAME_TICKS;
    for (int i = 0; i < 2 && rows->sides[0]; i++) {
        double reach = fmax(box.width / 2, fmin(frame_width(rows->sides[i]), half) + 1.5);
        double inner = reach - 0.75 * fmin(frame_width(rows->sides[i]), half);
        double zero = box.left + box.width * axis_share(&rows->axis, 0);
        if (i ? middle + inner < zero : middle - inner > zero) continue;        /* it would stand on the wrong side */
        frame_text(sheet, i ? middle + reach : middle - reach, below, half, i ? FRAME_RIGHT : FRAME_LEFT, FRAME_SOFT,
                   rows->sides[i]);
    }
    frame_foot(sheet, rows->axis.title, middle, below + sides);
}
