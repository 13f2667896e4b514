/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/frame/rows.h"

#include "core/each.h"
#include "report/format/value.h"

enum { SPACIOUS = 6 }; /* up to this number, rows are further apart */

/* Shares of the paper's width.  Longer texts are wrapped, so that the panel keeps about a third. */
#define NAMES_SHARE_MAX 0.42
#define WORDS_SHARE_MAX 0.27
#define TEXTS_SHARE_MAX 0.62
#define SHORT_TITLE_SHARE 0.3 /* a title up to this width also stays left of the panel */

/* Layout; lengths are in mm. */
#define COLUMN_GAP 2         /* between the columns of numbers */
#define NAMES_WIDTH_MIN 10   /* names are never wrapped to less */
#define PANEL_GAP 3          /* from the panel to the texts on both sides */
#define TEXT_PADDING 0.4     /* both sides of a text together */
#define LABELLED_ROW_MIN 4.2 /* the bar of a lower row has no room for numbers */
#define GUIDE_LABEL_GAP 0.5  /* from the label of a guide to the panel */
#define HEADING_GAP 0.6      /* below the column headings */
#define SIDE_GAP 1.5         /* from the middle of the axis to the label of either side */
#define SIDE_MARGIN 3        /* the part of each half of the paper that such a label cannot use */
#define SIDE_SHARE_MIN 0.75  /* this share of the label must be on its own side of 0 */
#define COMPACT_ROW_HEIGHT 4.6
#define SPACIOUS_ROW_HEIGHT 7

/* The parts of bars have these colours in all rows; plots/rows.gp gets them as labels. */
static const struct {
    uint32_t rgb;
    bool dark;
} shades[ROWS_PARTS] = {
    { 0x1d2f4f, true }, { 0xa9c0e2, false }, { 0x7f8c1d, true }, { 0x5483c6, true },  { 0xd9c9a8, false },
    { 0x8c3b2e, true }, { 0xe8a87c, false }, { 0x5e4b8b, true }, { 0x9fd3c7, false }, { 0x666666, true },
};

/* The widths of the columns of texts. */
typedef struct {
    double names, more, words;
} Columns;

static const FrameRow *row_at(const FrameRows *rows, guint i)
{
    return &g_array_index(rows->rows, FrameRow, i);
}

static guint part_count(const FrameRows *rows)
{
    return g_strv_length((char **)rows->parts);
}

static double head_width(const char *head)
{
    return head ? FRAME_SMALL * frame_width(head) : 0;
}

PlotSheet *rows_sheet_new(double width, double height)
{
    return plot_sheet_new("rows.gp", width, height,
                          "row\ty\tvalue\tlow\thigh\tinner low\tinner high\tin words\tshare or parts");
}

/* Words in place of a value can extend into their empty row, so that stacked panels keep the same width. */
static bool words_use_row(const FrameRows *rows, const FrameRow *row)
{
    return isnan(row->value) && !row->more && !rows->sides[0];
}

static double words_room(const FrameRows *rows, const FrameRow *row, const Columns *room)
{
    return words_use_row(rows, row) ? frame_width(row->words) : room->words;
}

/* Sets the left side and the width of the panel. */
static Columns divide_width(const PlotSheet *sheet, const FrameRows *rows, FrameBox *box)
{
    Columns room = { 0, head_width(rows->heads[0]), head_width(rows->heads[1]) };
    FOR_ITEMS (const FrameRow, row, rows->rows) {
        if (row->words || frame_width(row->name) < SHORT_TITLE_SHARE * sheet->width)
            room.names = fmax(room.names, frame_width(row->name));
        if (!row->words)
            continue;

        room.more = fmax(room.more, row->more ? frame_width(row->more) : 0);
        room.words = fmax(room.words, frame_width(words_use_row(rows, row) ? "00.0" : row->words));
    }

    room.words = fmin(room.words, WORDS_SHARE_MAX * sheet->width);
    double numbers = room.words + (room.more > 0 ? room.more + COLUMN_GAP : 0);
    room.names = fmin(room.names, fmin(fmax(TEXTS_SHARE_MAX * sheet->width - numbers, NAMES_WIDTH_MIN),
                                       NAMES_SHARE_MAX * sheet->width));

    double overhang = axis_widest_tick(&rows->axis, FRAME_LONG_AXIS, true) / 2 + FRAME_EDGE;
    box->left = fmax(FRAME_EDGE + room.names + PANEL_GAP, overhang);
    box->width = sheet->width - box->left - fmax(FRAME_EDGE + numbers + PANEL_GAP, overhang);
    return room;
}

static void write_data(PlotSheet *sheet, const FrameRows *rows, guint i)
{
    const FrameRow *row = row_at(rows, i);
    double low = rows->axis.log && !rows->axis.zero && row->low < rows->axis.low ? rows->axis.low : row->low;
    const double *parts = row->parts;

    char kinds[] = "snnnnnnsnnnnnnnnnn";
    kinds[8 + (rows->axis.missed ? 1 : part_count(rows))] = '\0';
    plot_sheet_row(sheet, kinds, *row->name ? row->name : "-", (double)(rows->rows->len - i), row->value, low,
                   row->high, row->inner_low, row->inner_high, row->printed ? row->printed : row->words,
                   rows->axis.missed ? row->stored : parts[0], parts[1], parts[2], parts[3], parts[4], parts[5],
                   parts[6], parts[7], parts[8], parts[9]);
}

/* Writes its length into each part of a bar that has room for it. */
static void name_parts(PlotSheet *sheet, const FrameRows *rows, const FrameRow *row, const FrameBox *line)
{
    double start = 0;
    for (guint k = 0; k < part_count(rows); k++) {
        g_autofree char *text = value_text(row->parts[k] / rows->axis.scale.factor, rows->axis.scale);
        double left = fmax(frame_x(line, &rows->axis, start), line->left);
        double right = fmin(frame_x(line, &rows->axis, start + row->parts[k]), line->left + line->width);
        if (right - left >= FRAME_SMALL * frame_width(text) + TEXT_PADDING && line->height > LABELLED_ROW_MIN)
            frame_small(sheet, (left + right) / 2, line->top + line->height / 2, FRAME_CENTER,
                        shades[k].dark ? FRAME_WHITE : FRAME_INK, text);
        start += row->parts[k];
    }
}

static void write_row(PlotSheet *sheet, const FrameRows *rows, guint i, const FrameBox *box, const Columns *room)
{
    const FrameRow *row = row_at(rows, i);
    double step = box->height / rows->rows->len, top = box->top + i * step, paper = sheet->width - 2 * FRAME_EDGE;
    FrameBox line = { box->left, top, box->width, step };
    if (!row->words) {
        if (FRAME_EDGE + frame_width(row->name) + PANEL_GAP > box->left + TEXT_PADDING) /* the grid gives way */
            frame_fill(sheet, &(FrameBox){ box->left - TEXT_PADDING, top, box->width + 2 * TEXT_PADDING, step },
                       0xffffff);
        frame_text(sheet, FRAME_EDGE, top + step - frame_height(row->name, paper), paper, FRAME_LEFT, FRAME_INK,
                   row->name);
        return;
    }

    int look = frame_look(sheet, &row->paint, 0);
    double right = sheet->width - FRAME_EDGE, zero = axis_share(&rows->axis, 0);
    frame_block(sheet, look, row->hollow);
    write_data(sheet, rows, i);

    double share = axis_share(&rows->axis, row->value);
    if (row->bound && share >= 0 && share <= 1)
        frame_bound_on(sheet, &rows->axis, frame_x(box, &rows->axis, row->value), top + step / 2, false, look);

    frame_text(sheet, box->left - PANEL_GAP, top + (step - frame_height(row->name, room->names)) / 2, room->names,
               FRAME_RIGHT, look, row->name);
    double width = words_room(rows, row, room);
    frame_text(sheet, right, top + (step - frame_height(row->words, width)) / 2, width, FRAME_RIGHT, FRAME_INK,
               row->words);
    if (row->more)
        frame_word(sheet, right - room->words - COLUMN_GAP, top + step / 2, FRAME_RIGHT, FRAME_INK, row->more);

    if (!rows->guides->len)
        name_parts(sheet, rows, row, &line);
    if (rows->sides[0] && zero >= 0 && zero <= 1)
        frame_line(sheet, frame_x(box, &rows->axis, 0), top, frame_x(box, &rows->axis, 0), top + step, FRAME_INK);

    FOR_ITEMS (const FrameGuide, guide, rows->guides) {
        bool crosses_words = frame_x(box, &rows->axis, guide->at) > right - width - FRAME_EDGE;
        if (!crosses_words)
            frame_guide(sheet, &line, &rows->axis, guide);
    }
}

/* Writes the legend of the parts and the names of the guides and columns, and moves the panel below them. */
static void write_heads(PlotSheet *sheet, const FrameRows *rows, FrameBox *box, const Columns *room)
{
    g_assert(part_count(rows) <= ROWS_PARTS);

    FrameSwatch swatches[ROWS_PARTS];
    double right = sheet->width - FRAME_EDGE;
    for (guint k = 0; k < part_count(rows); k++) {
        swatches[k] = (FrameSwatch){ rows->parts[k], shades[k].rgb };
        plot_sheet_number(sheet, "shade", shades[k].rgb);
    }

    if (part_count(rows))
        box->top +=
            frame_swatches(sheet, swatches, part_count(rows), box->left, right - room->words - COLUMN_GAP, box->top);
    FOR_ITEMS (const FrameGuide, guide, rows->guides) {
        const char *text = frame_width(guide->text) <= sheet->width / 2 ? guide->text : guide->word;
        double half = fmin(frame_width(text), right - FRAME_EDGE) / 2;
        double x = CLAMP(frame_x(box, &rows->axis, guide->at), half + FRAME_EDGE, right - half);
        box->top += frame_text(sheet, x, box->top - GUIDE_LABEL_GAP, 2 * half, FRAME_CENTER, FRAME_INK, text);
    }
    if (!rows->heads[1])
        return;

    if (rows->guides->len || !part_count(rows))
        box->top += FRAME_LINE;
    frame_small(sheet, right, box->top - FRAME_LINE / 2, FRAME_RIGHT, FRAME_SOFT, rows->heads[1]);
    if (rows->heads[0])
        frame_small(sheet, right - room->words - COLUMN_GAP, box->top - FRAME_LINE / 2, FRAME_RIGHT, FRAME_SOFT,
                    rows->heads[0]);
    box->top += HEADING_GAP;
}

/* The height that the texts of a row need. */
static double least_height(const PlotSheet *sheet, const FrameRows *rows, const Columns *room)
{
    double least = FRAME_LINE + TEXT_PADDING, paper = sheet->width - 2 * FRAME_EDGE;
    FOR_ITEMS (const FrameRow, row, rows->rows) {
        least = fmax(least, frame_height(row->name, row->words ? room->names : paper) + TEXT_PADDING);
        if (row->words)
            least = fmax(least, frame_height(row->words, words_room(rows, row, room)) + TEXT_PADDING);
    }
    return least;
}

/* Labels the negative and the positive side of the axis.  `half` is the maximum width of each label. */
static void write_sides(PlotSheet *sheet, const FrameRows *rows, const FrameBox *box, double half)
{
    double middle = box->left + box->width / 2, zero = frame_x(box, &rows->axis, 0);
    for (int i = 0; i < 2; i++) {
        double reach = fmax(box->width / 2, fmin(frame_width(rows->sides[i]), half) + SIDE_GAP);
        double inner = reach - SIDE_SHARE_MIN * fmin(frame_width(rows->sides[i]), half);
        if (i ? middle + inner < zero : middle - inner > zero)
            continue; /* it would stand on the wrong side */
        frame_text(sheet, i ? middle + reach : middle - reach, box->top + box->height + FRAME_TICKS, half,
                   i ? FRAME_RIGHT : FRAME_LEFT, FRAME_SOFT, rows->sides[i]);
    }
}

void rows_place(PlotSheet *sheet, const FrameRows *rows)
{
    guint count = rows->rows->len, first = sheet->blocks + 1;
    FrameBox box = { .top = frame_head(sheet, rows->heading, rows->where) + 1 };
    Columns room = divide_width(sheet, rows, &box);
    write_heads(sheet, rows, &box, &room);

    double middle = box.left + box.width / 2,
           half = fmax(box.width / 2 - SIDE_GAP, fmin(middle, sheet->width - middle) - SIDE_MARGIN);
    double sides = rows->sides[0] ? fmax(frame_height(rows->sides[0], half), frame_height(rows->sides[1], half)) : 0;
    double rest = box.top + FRAME_TICKS + sides + frame_foot_height(sheet, rows->axis.title);
    box.height =
        count * frame_share_height(sheet, rest, count, count > SPACIOUS ? COMPACT_ROW_HEIGHT : SPACIOUS_ROW_HEIGHT,
                                   least_height(sheet, rows, &room));

    g_autoptr(GArray) ticks = axis_ticks(&rows->axis, box.width, true);
    plot_sheet_number(sheet, "form", rows->form);
    plot_sheet_number(sheet, "stack", part_count(rows));
    frame_axis(sheet, 'x', &rows->axis, ticks);
    frame_axis(sheet, 'y', &(PlotAxis){ .low = 0.5, .high = count + 0.5 }, NULL);

    for (guint i = 0; i < count; i++)
        write_row(sheet, rows, i, &box, &room);
    frame_panel(sheet, &box, first, sheet->blocks);

    frame_x_ticks(sheet, &box, &rows->axis, ticks);
    if (rows->sides[0])
        write_sides(sheet, rows, &box, half);
    frame_foot(sheet, rows->axis.title, middle, box.top + box.height + FRAME_TICKS + sides);
}
