/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_parts.h"

#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "report/figure/font.h"

enum { MOST_NAMED = 100, CROWDED = 200, MOST_LINKS = 8000, SHADES = OVERLAY_SHADES };

/* Lengths in px. */
#define BIG 10.67               /* font size: 8 pt */
#define SMALL 9.33              /* font size: 7 pt */

#define INK "#14181d"
#define FAINT "#a3abb5"
#define DOWN "#d4260a"
#define CUT_OFF "#ee8a00"

static const char *const shades[SHADES] = { "#1d4480", "#4a76b8", "#8fb0dc", "#c9d8ee" };

/* ---- heading and legend ---- */

static void cross(Canvas *canvas, double x, double y, double r)
{
    canvas_line(canvas, x - r, y - r, x + r, y + r);
    canvas_line(canvas, x - r, y + r, x + r, y - r);
}

static void add_source(const OverlayPanel *panel, double x, double y, double r)
{
    canvas_layer(panel->canvas, &(CanvasLook){ .fill = INK, .stroke = "#ffffff", .width = 1 });
    canvas_shape(panel->canvas, (double[]){ x, y - r, x + r, y, x, y + r, x - r, y }, 4);
}

/* Where the next item of a legend stands, px from its start. */
typedef struct { double x, y; } Pen;

/* Moves the pen past an item of the legend, and returns where this item stands in the figure. */
static Pen advance(const OverlayPanel *panel, Pen *pen, double width)
{
    if (pen->x > 0 && pen->x + width > panel->side + 8) *pen = (Pen){ 0, pen->y + OVERLAY_LINE };
    Pen at = { panel->left + pen->x, panel->top - panel->legend - 16.2 + pen->y };
    pen->x += width + 9;
    return at;
}

static void add_failed_link(const OverlayPanel *panel, Pen *pen)
{
    static const char words[] = "failed link";
    Pen at = advance(panel, pen, 17 + font_width(words, SMALL, false));
    if (!panel->canvas) return;
    canvas_layer(panel->canvas, &(CanvasLook){ .stroke = DOWN, .width = 1.5, .dashed = true });
    canvas_line(panel->canvas, at.x, at.y, at.x + 14, at.y);
    canvas_text(panel->canvas, at.x + 17, at.y + 3.5, &(CanvasFont){ .size = SMALL, .colour = INK }, words);
}

/* Draws one item of the legend: the mark of a state, and a text.  Without a canvas, only moves the pen. */
static void add_count(const OverlayPanel *panel, Pen *pen, PictureState state, const char *colour, const char *words)
{
    Pen at = advance(panel, pen, 10 + font_width(words, SMALL, false));
    double x = at.x, y = at.y;
    if (!panel->canvas) return;
    CanvasLook outline = { .stroke = colour, .fill = state == PICTURE_CUT_OFF ? "#ffffff" : NULL, .width = 1.7 };
    bool filled = state != PICTURE_DOWN && state != PICTURE_CUT_OFF;
    double radius = filled ? 3.4 : 0.8 * 3.4;
    canvas_layer(panel->canvas, filled ? &(CanvasLook){ .fill = colour } : &outline);
    if (state == PICTURE_SOURCE) add_source(panel, x + 3.5, y, 4.5);
    else if (state == PICTURE_DOWN) cross(panel->canvas, x + 3.5, y, radius);
    else canvas_disc(panel->canvas, x + 3.5, y, radius);
    canvas_text(panel->canvas, x + 10, y + 3.5, &(CanvasFont){ .size = SMALL, .colour = INK }, words);
}

/* Draws the legend: for each state of a node, its symbol and the number of nodes in this state.  Returns the height of
 * its lines after the first. */
static double add_counts(const OverlayPanel *panel)
{
    static const struct { PictureState state; bool later; const char *words, *colour; } rows[] = {
        { PICTURE_REACHED, false, "reached", NULL }, { PICTURE_CUT_OFF, false, "cut off", CUT_OFF },
        { PICTURE_DOWN, false, "down", DOWN }, { PICTURE_DOWN, true, "crashed meanwhile", CUT_OFF },
        { PICTURE_ASIDE, false, "not taking part", FAINT },
    };
    const Picture *picture = panel->picture;
    guint count[PICTURE_ASIDE + 1][2] = { { 0 } };
    for (guint i = 0; i < picture->nodes; i++) count[picture->node[i].state][picture->node[i].crashed_later]++;
    Pen pen = { 0, 0 };
    for (size_t i = 0; i < G_N_ELEMENTS(rows) && *panel->shaded_by; i++) {
        guint nodes = count[rows[i].state][rows[i].later];
        bool unknown = rows[i].state == PICTURE_ASIDE && picture->members_unknown;
        const char *state = unknown ? "cut off or not taking part" : i || picture->number >= 0 ? rows[i].words : "up";
        g_autofree char *words = g_strdup_printf("%u %s", nodes, state);
        if (nodes || !i) add_count(panel, &pen, rows[i].state, rows[i].colour ? rows[i].colour : panel->colour, words);
    }
    bool cut = false;
    for (guint i = 0; i < picture->links->len; i++) cut |= g_array_index(picture->links, PictureLink, i).cut > 0;
    if (cut && *panel->shaded_by) add_failed_link(panel, &pen);
    if (picture->source != NODE_NONE && pen.x + 12 + font_width("source", SMALL, false) <= panel->side)
        add_count(panel, &pen, PICTURE_SOURCE, INK, "source");
    return pen.y;
}

double overlay_legend_height(const OverlayPanel *panel) { return add_counts(panel); }

/* Draws a legend that shows the range of values for each shade of colour. */
static void add_shades(const OverlayPanel *panel)
{
    Pen pen = { 0, 0 };
    for (int i = 0; i < SHADES; i++) {
        g_autofree char *words = g_strdup_printf("%s%.3g%s", i ? "" : "up to ", panel->bounds[i],
                                                 i + 1 < SHADES ? "" : panel->unit);
        add_count(panel, &pen, PICTURE_REACHED, shades[i], words);
    }
}

/* ---- nodes and links ---- */

/* Sets the positions of the nodes in px.  If nodes have names, the margins leave room for the names. */
static void scale_places(OverlayPanel *panel, double widest)
{
    const Picture *picture = panel->picture;
    double border = widest > 0 ? 0.62 * widest + 4 : 2, radius = panel->side / 2 - border, most_x = 0.5, most_y = 0.5;
    panel->dot = CLAMP(radius * sqrt(G_PI / picture->nodes) * (widest > 0 ? 0.2 : 0.31), 1.1, 4.2);
    radius -= panel->dot;
    double height = panel->side / 2 - panel->dot - (widest > 0 ? 8 : 2);
    if (widest > 0) {
        most_x = most_y = 1e-9;
        for (guint i = 0; i < picture->nodes; i++) {
            most_x = fmax(most_x, fabs(picture->node[i].x - 0.5));
            most_y = fmax(most_y, fabs(picture->node[i].y - 0.5));
        }
    }
    for (guint i = 0; i < picture->nodes; i++) {
        panel->x[i] = panel->left + panel->side / 2 + (picture->node[i].x - 0.5) / most_x * radius;
        panel->y[i] = panel->top + panel->side / 2 + (picture->node[i].y - 0.5) / most_y * height;
    }
}

static void join(const OverlayPanel *panel, NodeId a, NodeId b)
{
    canvas_line(panel->canvas, panel->x[a], panel->y[a], panel->x[b], panel->y[b]);
}

/* Draws all links as thin lines, unless they are so many that they would form one grey area.  The path of the
 * publication is drawn above them, and cut links on top. */
static void add_links(const OverlayPanel *panel)
{
    const Picture *picture = panel->picture;
    guint links = picture->links->len, cut = 0;
    bool mesh = links > 1.5 * picture->nodes, crowded = picture->nodes > CROWDED;
    canvas_layer(panel->canvas, &(CanvasLook){ .stroke = FAINT, .width = crowded ? 0.5 : 0.7,
                                               .opacity = mesh ? fmin(0.55, 250.0 / links + 0.04) : 0.45 });
    for (guint i = 0; i < links; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        cut += link->cut;
        if (!link->cut && links <= MOST_LINKS) join(panel, link->a, link->b);
    }
    canvas_layer(panel->canvas, &(CanvasLook){ .stroke = panel->colour, .width = fmax(0.6, 0.32 * panel->dot),
                                               .opacity = 0.8 });
    for (guint i = 0; i < picture->nodes && !panel->values; i++)
        if (picture->node[i].sender != NODE_NONE && picture->node[i].state == PICTURE_REACHED)
            join(panel, picture->node[i].sender, i);
    if (!cut) return;
    canvas_layer(panel->canvas, &(CanvasLook){ .stroke = DOWN, .width = fmax(1, 0.4 * panel->dot), .dashed = true });
    for (guint i = 0; i < links; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        if (link->cut) join(panel, link->a, link->b);
    }
}

static int shade_of(const OverlayPanel *panel, NodeId node)
{
    int shade = 0;
    while (shade + 1 < SHADES && panel->values[node] > panel->bounds[shade]) shade++;
    return shade;
}

static void add_discs(const OverlayPanel *panel, PictureState state, const CanvasLook *look, double radius, int shade)
{
    canvas_layer(panel->canvas, look);
    for (guint i = 0; i < panel->picture->nodes; i++)
        if (panel->picture->node[i].state == state && (shade < 0 || shade_of(panel, i) == shade))
            canvas_disc(panel->canvas, panel->x[i], panel->y[i], radius);
}

/* Returns one value per node: true if the node is a neighbor of a node that has the publication. */
static bool *neighbors_of_reached(const Picture *picture)
{
    bool *is_neighbor = g_new0(bool, picture->nodes);
    for (guint i = 0; i < picture->links->len; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        is_neighbor[link->a] |= link->b == picture->source || picture->node[link->b].state == PICTURE_REACHED;
        is_neighbor[link->b] |= link->a == picture->source || picture->node[link->a].state == PICTURE_REACHED;
    }
    return is_neighbor;
}

static void add_crosses(const OverlayPanel *panel)
{
    const Picture *picture = panel->picture;
    g_autofree bool *is_neighbor = neighbors_of_reached(picture);
    for (int layer = 0; layer < 4; layer++) {
        bool strong = layer % 2, later = layer / 2;
        double width = strong ? fmax(0.9, 0.75 * panel->dot) : fmax(0.6, 0.42 * panel->dot);
        canvas_layer(panel->canvas,
                     &(CanvasLook){ .stroke = later ? CUT_OFF : DOWN, .width = width, .opacity = strong ? 0 : 0.6 });
        for (guint i = 0; i < picture->nodes; i++) {
            const PictureNode *node = &picture->node[i];
            if (node->state == PICTURE_DOWN && node->crashed_later == later && is_neighbor[i] == strong)
                cross(panel->canvas, panel->x[i], panel->y[i], panel->dot * (strong ? 1.12 : 0.8));
        }
    }
}

/* Draws the nodes.  Draws the failed ones last, so that the reached ones do not hide them. */
static void add_nodes(const OverlayPanel *panel)
{
    add_discs(panel, PICTURE_ASIDE, &(CanvasLook){ .fill = "#c9ced4" }, 0.7 * panel->dot, -1);
    for (int shade = 0; panel->values && shade < SHADES; shade++)
        add_discs(panel, PICTURE_REACHED, &(CanvasLook){ .fill = shades[shade] }, panel->dot, shade);
    if (!panel->values) add_discs(panel, PICTURE_REACHED, &(CanvasLook){ .fill = panel->colour }, panel->dot, -1);
    add_discs(panel, PICTURE_CUT_OFF,
              &(CanvasLook){ .stroke = CUT_OFF, .fill = "#ffffff", .width = fmax(0.7, 0.5 * panel->dot) },
              0.86 * panel->dot, -1);
    add_crosses(panel);
    if (panel->picture->source == NODE_NONE) return;
    add_source(panel, panel->x[panel->picture->source], panel->y[panel->picture->source], panel->dot + 2.2);
}

/* ---- colours by value ---- */

/* If the colours of the nodes show their degree or latency, computes these values.  Divides the values into ranges with
 * about equal numbers of nodes, one range for each shade. */
static void set_values(OverlayPanel *panel)
{
    const Picture *picture = panel->picture;
    bool degree = strcmp(panel->shaded_by, "degree") == 0;
    if (!degree && strcmp(panel->shaded_by, "latency") != 0) return;
    panel->values = g_new(double, picture->nodes);
    for (guint i = 0; i < picture->nodes; i++) panel->values[i] = degree ? 0 : picture->node[i].latency;
    panel->unit = degree ? " neighbors" : " ms";
    for (guint i = 0; i < picture->links->len && degree; i++) {
        panel->values[g_array_index(picture->links, PictureLink, i).a]++;
        panel->values[g_array_index(picture->links, PictureLink, i).b]++;
    }
    g_autoptr(GArray) sorted = g_array_new(FALSE, FALSE, sizeof(double));
    for (guint i = 0; i < picture->nodes; i++)
        if (picture->node[i].state == PICTURE_REACHED) g_array_append_val(sorted, panel->values[i]);
    g_array_sort(sorted, compare_doubles);
    for (guint i = 0; i < SHADES && sorted->len; i++)
        panel->bounds[i] = g_array_index(sorted, double, ((i + 1) * sorted->len + SHADES - 1) / SHADES - 1);
}

void overlay_panel(Canvas *canvas, const OverlayPanel *wanted)
{
    const Picture *picture = wanted->picture;
    Paint paint = *wanted->paint.line ? wanted->paint : paint_of(0);
    g_autofree double *x = g_new(double, picture->nodes), *y = g_new(double, picture->nodes);
    OverlayPanel panel = *wanted;
    panel.canvas = canvas;
    panel.colour = g_intern_string(paint.line);
    panel.top += OVERLAY_HEAD + panel.legend;
    panel.x = x, panel.y = y;
    double widest = picture->nodes <= MOST_NAMED ? overlay_names_widest(picture) : 0;
    scale_places(&panel, widest);
    set_values(&panel);
    g_autofree char *name = font_printable(panel.name);
    g_auto(GStrv) heading = font_wrap(name, panel.side, BIG, true);
    CanvasFont font = { .size = BIG, .colour = g_intern_string(paint.name), .bold = true };
    for (guint i = 0, lines = g_strv_length(heading); i < lines; i++)
        canvas_text(canvas, panel.left, panel.top - panel.legend - 28.7 - OVERLAY_LINE * (lines - 1 - i), &font,
                    heading[i]);
    if (panel.values) add_shades(&panel);
    else add_counts(&panel);
    add_links(&panel);
    add_nodes(&panel);
    if (widest > 0) overlay_names(&panel);
    g_free(panel.values);
}
