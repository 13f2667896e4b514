/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws overlays side by side: which nodes a publication reached, and why it did not reach the others. */
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "report/figure/font.h"
#include "report/figure/plot_private.h"
#include "report/figure/plot_gnuplot.h"

/* Lengths in px. */
#define GAP (5 * CANVAS_MM)     /* distance between panels */
#define LINE 13.0               /* distance between lines of text */
#define BIG 10.67               /* font size: 8 pt */
#define SMALL 9.33              /* font size: 7 pt */

/* Draws the title, and below it `where`, which describes the sweep point.  Returns their total height in px. */
static double add_title(Canvas *canvas, const PlotAsk *ask, const char *where, double width)
{
    double y = 0;
    g_auto(GStrv) title = font_wrap(ask->title ? ask->title : "", width, BIG, false);
    CanvasFont font = { .size = BIG, .colour = "#14181d", .anchor = CANVAS_CENTER };
    for (guint i = 0; title[i]; i++, y += LINE) canvas_text(canvas, width / 2, y + 11, &font, title[i]);
    if (!*where) return y;
    g_autofree char *text = font_shorten(where, width, SMALL, false);
    canvas_text(canvas, 0, y + 10, &(CanvasFont){ .size = SMALL, .colour = "#59626d" }, text);
    return y + LINE;
}

/* Returns the part of the caption that explains the marks of this figure.  Free it. */
static char *key_of(const PlotAsk *ask, const GPtrArray *pictures)
{
    if (strcmp(ask->y, "degree") == 0 || strcmp(ask->y, "latency") == 0)
        return g_strdup("Each dot is a node, each line a link.");
    bool cut = false, seen[PICTURE_ASIDE + 1] = { false };
    for (guint i = 0; i < pictures->len; i++) {
        const Picture *picture = pictures->pdata[i];
        for (guint k = 0; k < picture->links->len; k++) cut |= g_array_index(picture->links, PictureLink, k).cut;
        for (guint k = 0; k < picture->nodes; k++) seen[picture->node[k].state] = true;
    }
    GString *key = g_string_new("One message spreads from the source in the centre.  Coloured lines: path of the "
                                "message; grey lines: unused links");
    g_string_append(key, cut ? "; dashed red lines: failed links." : ".");
    if (seen[PICTURE_CUT_OFF]) g_string_append(key, "  \"Cut off\" means that a node is up, but was not reached.");
    if (seen[PICTURE_DOWN]) g_string_append(key, "  A bold cross marks a crashed node next to a reached node.");
    return g_string_free(key, FALSE);
}

PlotSheet *plot_overlay(Samples *samples, const PlotAsk *ask)
{
    g_autofree char *where = NULL;
    g_autoptr(GArray) slices = NULL;
    g_autoptr(GPtrArray) pictures = plot_pictures(samples, ask->at, &slices, &where);
    if (!pictures) return NULL;
    bool wide = ask->columns ? ask->columns == 2 : pictures->len > 1;
    guint across = pictures->len == 4 ? 2 : MIN(pictures->len, 3);
    double width = (!wide ? 85 : across < 3 ? 135 : 175) * CANVAS_MM, side = (width - GAP * (across - 1)) / across;
    g_autoptr(Canvas) canvas = canvas_new(width);
    double top = add_title(canvas, ask, where, width);
    for (guint i = 0; i < pictures->len; i++) {
        const PlotSlice *slice = &g_array_index(slices, PlotSlice, i);
        OverlayPanel panel = { .picture = pictures->pdata[i], .name = slice->name, .shaded_by = ask->y, .side = side,
                               .variant = samples->variants->len > 1 ? slice->variant : 0,
                               .left = i % across * (side + GAP), .top = top + i / across * (side + OVERLAY_HEAD) };
        overlay_panel(canvas, &panel);
    }
    double height = top + (OVERLAY_HEAD + side) * ((pictures->len + across - 1) / across);
    g_autofree char *key = key_of(ask, pictures);
    return canvas_sheet(canvas, plot_caption_draw(canvas, samples, ask, key, width, height));
}

/* ---- a topology without results ---- */

static Picture *picture_of(const Topology *topology)
{
    Picture *picture = plot_picture_new(topology->nodes);
    double least[2] = { INFINITY, INFINITY }, most[2] = { -INFINITY, -INFINITY };
    for (NodeId v = 0; v < topology->nodes; v++) {
        least[0] = fmin(least[0], topology->x[v]), most[0] = fmax(most[0], topology->x[v]);
        least[1] = fmin(least[1], topology->y[v]), most[1] = fmax(most[1], topology->y[v]);
        if (topology->names) picture->node[v].name = g_strdup(topology->names[v]);
        for (uint32_t i = topology->graph->first[v]; i < topology->graph->first[v + 1]; i++) {
            PictureLink link = { v, topology->graph->links[i].to, 0 };
            if (link.b > v) g_array_append_val(picture->links, link);
        }
    }
    for (NodeId v = 0; v < topology->nodes; v++) {
        picture->node[v].x = most[0] > least[0] ? (topology->x[v] - least[0]) / (most[0] - least[0]) : 0.5;
        picture->node[v].y = most[1] > least[1] ? (most[1] - topology->y[v]) / (most[1] - least[1]) : 0.5;
    }
    return picture;
}

bool plot_picture_draw(const Topology *topology, const char *title, const char *file, GError **error)
{
    const char *dot = strrchr(file, '.');
    if (!dot || !g_strv_contains((const char *const[]){ "svg", "pdf", "png", NULL }, dot + 1))
        return error_set(error, SIM_ERROR_SYNTAX, "%s: unknown format; use .svg, .pdf or .png", file);
    if (!topology->graph)
        return error_set(error, SIM_ERROR_TOPOLOGY, "a complete overlay links every pair of nodes; nothing to draw");
    double width = 85 * CANVAS_MM;
    g_autoptr(Picture) picture = picture_of(topology);
    g_autoptr(Canvas) canvas = canvas_new(width);
    overlay_panel(canvas, &(OverlayPanel){ .picture = picture, .name = title, .shaded_by = "", .side = width });
    g_autoptr(PlotSheet) sheet = canvas_sheet(canvas, OVERLAY_HEAD + width);
    return plot_gnuplot_save(sheet, file, error);
}
