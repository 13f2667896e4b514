/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/canvas.h"

#include <string.h>

#include "core/each.h"
#include "core/owner.h"
#include "figure/font.h"
#include "report/format/table.h"

#define FONTS "Inter, 'Liberation Sans', Arial, sans-serif"

#define HALO " stroke=\"#ffffff\" stroke-width=\"2.2\" stroke-linejoin=\"round\" paint-order=\"stroke\""

typedef enum { NOTHING, LINES, SHAPES, DISCS, TEXTS } Kind;

/* A group of elements with the same kind and look.  It is stored twice: as SVG, and as rows of data for gnuplot. */
typedef struct {
    Kind kind;
    CanvasLook look;
    CanvasFont font;
    GString *svg, *rows;
} Layer;

struct Canvas {
    double width;
    double paper_width, paper_height;       /* mm; height 0: that of the drawing */
    GArray *layers;             /* array of Layer, the lowest first */
    GString *values;
    Owner *owner;               /* of the canvas and all its parts */
};

Canvas *canvas_new(double width)
{
    Owner *owner = owner_new();
    Canvas *canvas = owner_alloc(owner, Canvas, 1);
    canvas->owner = owner;
    canvas->width = width;
    canvas->paper_width = width > 100 * CANVAS_MM ? PLOT_TWO_COLUMNS : PLOT_ONE_COLUMN;
    canvas->layers = owner_array(owner, Layer);
    canvas->values = owner_string(owner, "");
    return canvas;
}

GString *canvas_values(Canvas *canvas) { return canvas->values; }

void canvas_paper(Canvas *canvas, double width, double height)
{
    canvas->paper_width = width;
    canvas->paper_height = height;
}

void canvas_free(Canvas *canvas)
{
    owner_free(canvas->owner);
}

static Layer *layer_add(Canvas *canvas, Kind kind, const CanvasLook *look)
{
    Layer layer = { .kind = kind, .look = *look, .svg = owner_string(canvas->owner, NULL),
                    .rows = owner_string(canvas->owner, NULL) };
    g_array_append_val(canvas->layers, layer);
    return &g_array_index(canvas->layers, Layer, canvas->layers->len - 1);
}

void canvas_layer(Canvas *canvas, const CanvasLook *look)
{
    layer_add(canvas, NOTHING, look);
}

/* Returns the top layer.  If this layer has elements of another kind, first adds a new layer with the same look. */
static Layer *layer_for(Canvas *canvas, Kind kind)
{
    g_assert(canvas->layers->len);
    Layer *top = &g_array_index(canvas->layers, Layer, canvas->layers->len - 1);
    if (top->kind == NOTHING) top->kind = kind;
    return top->kind == kind ? top : layer_add(canvas, kind, &top->look);
}

/* Formats a number with at most two decimals, and with a decimal point in every locale. */
static const char *number(char text[G_ASCII_DTOSTR_BUF_SIZE], double value)
{
    g_ascii_formatd(text, G_ASCII_DTOSTR_BUF_SIZE, "%.2f", value);
    size_t length = strlen(text);
    while (text[length - 1] == '0') text[--length] = '\0';
    if (text[length - 1] == '.') text[length - 1] = '\0';
    return strcmp(text, "-0") == 0 ? "0" : text;
}

/* Appends `format` with each # replaced by the next value. */
static void append(GString *out, const char *format, const double *values)
{
    char text[G_ASCII_DTOSTR_BUF_SIZE];
    for (const char *c = format; *c; c++) {
        if (*c == '#') g_string_append(out, number(text, *values++));
        else g_string_append_c(out, *c);
    }
}

void canvas_line(Canvas *canvas, double x0, double y0, double x1, double y1)
{
    Layer *layer = layer_for(canvas, LINES);
    append(layer->svg, "M#,#L#,#", (double[]){ x0, y0, x1, y1 });
    append(layer->rows, "#\t#\t#\t#\n", (double[]){ x0, y0, x1 - x0, y1 - y0 });
}

void canvas_disc(Canvas *canvas, double x, double y, double radius)
{
    Layer *layer = layer_for(canvas, DISCS);
    append(layer->svg, "<circle cx=\"#\" cy=\"#\" r=\"#\"/>", (double[]){ x, y, radius });
    append(layer->rows, "#\t#\t#\n", (double[]){ x, y, radius });
}

void canvas_shape(Canvas *canvas, const double *corners, guint count)
{
    Layer *layer = layer_for(canvas, SHAPES);
    if (layer->rows->len) g_string_append_c(layer->rows, '\n');
    for (guint i = 0; i <= count; i++) {
        const double *corner = corners + 2 * (i % count);
        if (i < count) append(layer->svg, i ? "L#,#" : "M#,#", corner);
        append(layer->rows, "#\t#\n", corner);
    }
    g_string_append_c(layer->svg, 'Z');
}

static bool font_equal(const CanvasFont *a, const CanvasFont *b)
{
    return a->size == b->size && a->colour == b->colour && a->bold == b->bold && a->halo == b->halo &&
           a->anchor == b->anchor;
}

void canvas_text(Canvas *canvas, double x, double y, const CanvasFont *font, const char *text)
{
    static const char *const anchors[] = { "", " text-anchor=\"middle\"", " text-anchor=\"end\"" };
    Layer *layer = canvas->layers->len ? &g_array_index(canvas->layers, Layer, canvas->layers->len - 1) : NULL;
    if (!layer || layer->kind != TEXTS || !font_equal(&layer->font, font)) {
        layer = layer_add(canvas, TEXTS, &(CanvasLook){ 0 });
        layer->font = *font;
    }
    g_autofree char *clean = font_printable(text), *escaped = g_markup_escape_text(clean, -1);
    append(layer->svg, "<text x=\"#\" y=\"#\" font-size=\"#\"", (double[]){ x, y, font->size });
    g_string_append_printf(layer->svg, "%s%s%s fill=\"%s\">%s</text>\n", anchors[font->anchor],
                           font->bold ? " font-weight=\"600\"" : "", font->halo ? HALO : "", font->colour, escaped);
    append(layer->rows, "#\t#\t", (double[]){ x, y - 0.35 * font->size });
    plot_sheet_append(layer->rows, clean);
    g_string_append_c(layer->rows, '\t');
    g_autofree char *tex = table_escape(clean, TABLE_LATEX);
    plot_sheet_append(layer->rows, tex);
    g_string_append_c(layer->rows, '\n');
}

/* ---- output ---- */

static void append_svg(GString *out, const Layer *layer)
{
    if (layer->kind == TEXTS) {
        g_string_append(out, layer->svg->str);
        return;
    }
    const CanvasLook *look = &layer->look;
    g_string_append_printf(out, "<%s fill=\"%s\"", layer->kind == DISCS ? "g" : "path",
                           look->fill ? look->fill : "none");
    if (look->stroke) {
        g_string_append_printf(out, " stroke=\"%s\"", look->stroke);
        append(out, " stroke-width=\"#\"", &look->width);
        if (look->dashed) g_string_append(out, " stroke-dasharray=\"4 2.5\"");
    }
    if (layer->kind == DISCS) g_string_append_printf(out, ">%s</g>\n", layer->svg->str);
    else g_string_append_printf(out, " d=\"%s\"/>\n", layer->svg->str);
}

/* Converts the colour "#rrggbb" to the form "0xttrrggbb" of gnuplot, where the transparency tt is 0.  The result must
 * not begin with "#", because "#" has a special meaning in TeX. */
static char *gnuplot_colour(const char *colour)
{
    return colour ? g_strconcat("0x00", colour + 1, NULL) : g_strdup("none");
}

/* Describes a layer for plots/canvas.gp.  For texts, the fields are: kind, colour, size in pt, bold, anchor.  For all
 * other layers: kind, line colour, fill colour, line width, dashed. */
static char *describe(const Layer *layer, double zoom)
{
    static const char *const kinds[] = { "none", "lines", "shapes", "discs", "texts" };
    char size[G_ASCII_DTOSTR_BUF_SIZE];
    if (layer->kind == TEXTS)
        return g_strdup_printf("texts 0x%s %s %d %d", layer->font.colour + 1,
                               number(size, layer->font.size * 0.75 * zoom), layer->font.bold, (int)layer->font.anchor);
    g_autofree char *stroke = gnuplot_colour(layer->look.stroke);
    g_autofree char *fill = gnuplot_colour(layer->look.fill);
    return g_strdup_printf("%s %s %s %s %d", kinds[layer->kind], stroke, fill,
                           number(size, layer->look.width * 0.75 * zoom), layer->look.dashed);
}

PlotSheet *canvas_sheet(const Canvas *canvas, double height)
{
    double paper = canvas->paper_width * CANVAS_MM, zoom = paper / canvas->width;
    if (canvas->paper_height > 0) {
        zoom = MIN(zoom, canvas->paper_height * CANVAS_MM / height);
        height = canvas->paper_height * CANVAS_MM / zoom;
    }
    const char *header = canvas->values->len ? canvas->values->str : "see canvas.gp";
    PlotSheet *sheet = plot_sheet_new("canvas.gp", canvas->paper_width, canvas->paper_height, header);
    GString *svg = g_string_new("<svg xmlns=\"http://www.w3.org/2000/svg\" ");
    append(svg, "width=\"#mm\" height=\"#mm\" viewBox=\"0 0 # #\" font-family=\"" FONTS "\">\n",
           (double[]){ paper / CANVAS_MM, height * zoom / CANVAS_MM, paper / zoom, height });
    g_string_append(svg, "<rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n");
    FOR_ITEMS (const Layer, layer, canvas->layers) {
        if (layer->kind == NOTHING) continue;
        append_svg(svg, layer);
        g_autofree char *look = describe(layer, zoom);
        plot_sheet_text(sheet, "layer", look);
        plot_sheet_block(sheet);
        g_string_append(sheet->data, layer->rows->str);
        sheet->block_empty = false;
    }
    g_string_append(svg, "</svg>\n");
    sheet->svg = g_string_free(svg, FALSE);
    plot_sheet_number(sheet, "height", height * zoom / CANVAS_MM);
    plot_sheet_number(sheet, "width", sheet->width);
    plot_sheet_number(sheet, "zoom", zoom);
    return sheet;
}
