/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/spread/pen.h"

#include <stdlib.h>
#include <string.h>

#include "core/intern.h"
#include "figure/font.h"

enum { LEVELS = 32 };

typedef enum { MARK_LINE, MARK_BOX, MARK_DISC, MARK_TEXT } MarkKind;

static const struct {
    int layer;
    double width;
} strokes[] = {
    /* width in px */
    [STROKE_GRID] = { 0, 0.7 },  [STROKE_GAP] = { 2, 0.4 },       [STROKE_THIN] = { 3, 0.6 },
    [STROKE_AXIS] = { 4, 0.8 },  [STROKE_DASHED] = { 5, 1.1 },    [STROKE_PATH] = { 6, 1.3 },
    [STROKE_CROSS] = { 8, 1.3 }, [STROKE_HIGHLIGHT] = { 2, 4.5 },
};
enum { LAYER_BOXES = 1, LAYER_DISCS = 7, LAYER_TEXTS = 9 };

#define BASELINE_OFFSET 0.35 /* from the middle of a line of text, relative to the font size */

typedef struct {
    MarkKind kind;
    int height;         /* layer × LEVELS + level */
    const char *colour; /* interned */
    Place a, b;         /* b.x is the radius of a disc */
    Stroke stroke;
    PenFont font;
    const char *text; /* interned */
} Mark;

struct Pen {
    GArray *marks; /* array of Mark */
};

Pen *pen_new(void)
{
    return g_memdup2(&(Pen){ g_array_new(FALSE, FALSE, sizeof(Mark)) }, sizeof(Pen));
}

static void add(Pen *pen, int layer, int level, Mark mark)
{
    g_assert(level >= 0 && level < LEVELS);

    mark.height = layer * LEVELS + level;
    mark.colour = g_intern_string(mark.colour);
    g_array_append_val(pen->marks, mark);
}

void pen_line(Pen *pen, Stroke stroke, const char *colour, Place from, Place to)
{
    add(pen, strokes[stroke].layer, 0,
        (Mark){ .kind = MARK_LINE, .colour = colour, .a = from, .b = to, .stroke = stroke });
}

void pen_box(Pen *pen, int level, const char *colour, Place corner, Place opposite)
{
    add(pen, LAYER_BOXES, level, (Mark){ .kind = MARK_BOX, .colour = colour, .a = corner, .b = opposite });
}

void pen_disc(Pen *pen, int level, const char *colour, Place centre, double radius)
{
    add(pen, LAYER_DISCS, level, (Mark){ .kind = MARK_DISC, .colour = colour, .a = centre, .b.x = radius });
}

void pen_text(Pen *pen, const PenFont *font, Place at, const char *text)
{
    add(pen, LAYER_TEXTS, 0,
        (Mark){ .kind = MARK_TEXT, .colour = font->colour, .a = at, .font = *font, .text = g_intern_string(text) });
}

double pen_width(const char *text, TextSize size)
{
    return font_width(text, size * PEN_MM_PER_PT, false);
}

char *pen_fit(const char *text, TextSize size, double room)
{
    g_autofree char *clean = font_printable(text);
    return font_shorten(clean, room, size * PEN_MM_PER_PT, false);
}

const char *pen_pale(const char *colour, double share)
{
    g_assert(colour[0] == '#');
    unsigned long given = strtoul(colour + 1, NULL, 16), mixed = 0;
    for (int shift = 0; shift < 24; shift += 8) {
        double part = (double)(given >> shift & 0xff);
        mixed |= (unsigned long)(part + (255 - part) * share + 0.5) << shift;
    }
    return intern_taken(g_strdup_printf("#%06lx", mixed));
}

/* Texts keep the order in which they are read. */
static gint by_layer(gconstpointer a, gconstpointer b)
{
    const Mark *x = a, *y = b;
    if (x->height != y->height)
        return x->height - y->height;
    return x->kind == MARK_TEXT ? 0 : strcmp(x->colour, y->colour);
}

static void layer_begin(Canvas *canvas, const Mark *mark)
{
    CanvasLook line = { .stroke = mark->colour,
                        .width = strokes[mark->stroke].width,
                        .dashed = mark->stroke == STROKE_DASHED };
    CanvasLook area = { .fill = mark->colour };
    canvas_layer(canvas, mark->kind == MARK_LINE ? &line : &area);
}

static void text_draw(Canvas *canvas, const Mark *mark)
{
    CanvasFont font = { .size = mark->font.size * PEN_MM_PER_PT * CANVAS_MM,
                        .colour = mark->colour,
                        .halo = mark->font.halo,
                        .anchor = mark->font.anchor };
    canvas_text(canvas, mark->a.x * CANVAS_MM, mark->a.y * CANVAS_MM + BASELINE_OFFSET * font.size, &font, mark->text);
}

static void mark_draw(Canvas *canvas, const Mark *mark)
{
    double x0 = mark->a.x * CANVAS_MM, y0 = mark->a.y * CANVAS_MM;
    double x1 = mark->b.x * CANVAS_MM, y1 = mark->b.y * CANVAS_MM;
    switch (mark->kind) {
    case MARK_LINE:
        canvas_line(canvas, x0, y0, x1, y1);
        break;
    case MARK_BOX:
        canvas_shape(canvas, (const double[]){ x0, y0, x1, y0, x1, y1, x0, y1 }, 4);
        break;
    case MARK_DISC:
        canvas_disc(canvas, x0, y0, x1);
        break;
    case MARK_TEXT:
        text_draw(canvas, mark);
        break;
    }
}

void pen_finish(Pen *pen, Canvas *canvas)
{
    g_array_sort(pen->marks, by_layer);
    for (guint i = 0; i < pen->marks->len; i++) {
        const Mark *mark = &g_array_index(pen->marks, Mark, i);
        if (mark->kind != MARK_TEXT && (i == 0 || by_layer(mark - 1, mark) != 0))
            layer_begin(canvas, mark);
        mark_draw(canvas, mark);
    }

    g_array_unref(pen->marks);
    g_free(pen);
}
