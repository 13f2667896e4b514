/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws overlays side by side: which nodes a publication reached, and why it did not reach the others. */
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "report/figure/font.h"
#include "report/figure/plot_parts.h"
#include "report/figure/plot_gnuplot.h"

/* Lengths in px. */
#define GAP (5 * CANVAS_MM)     /* distance between panels */
#define LINE 13.0               /* distance between lines of text */
#define BIG 10.67               /* font size: 8 pt */
#define SMALL 9.33              /* font size: 7 pt */

/* Writes a text in small letters from `y` downwards, and returns the height below it. */
static double add_remark(Canvas *canvas, const char *text, double width, double y)
{
    g_autofree char *clean = font_printable(text);
    g_auto(GStrv) lines = font_wrap(clean, width, SMALL, false);
    for (guint i = 0; lines[i]; i++, y += LINE)
        canvas_text(canvas, 0, y + 10, &(CanvasFont){ .size = SMALL, .colour = "#59626d" }, lines[i]);
    return y;
}

/* Draws the title, and below it `where`, which describes the sweep point.  Returns their total height in px. */
static double add_title(Canvas *canvas, const PlotAsk *ask, const char *where, double width)
{
    double y = 0;
    g_auto(GStrv) title = font_wrap(ask->title ? ask->title : "", width, BIG, false);
    CanvasFont font = { .size = BIG, .colour = "#14181d", .anchor = CANVAS_CENTER };
    for (guint i = 0; title[i]; i++, y += LINE) canvas_text(canvas, width / 2, y + 11, &font, title[i]);
    return add_remark(canvas, where, width, y);
}

/* What at least one of the pictures has. */
typedef struct {
    bool state[PICTURE_ASIDE + 1];
    bool published, links, live, cut, later;
    bool relayed;               /* a node got the message from one that is not in the group */
} Seen;

static Seen seen_in(const GPtrArray *pictures)
{
    Seen seen = { 0 };
    for (guint i = 0; i < pictures->len; i++) {
        const Picture *picture = pictures->pdata[i];
        for (guint k = 0; k < picture->links->len; k++) seen.cut |= g_array_index(picture->links, PictureLink, k).cut;
        for (guint k = 0; k < picture->nodes; k++) {
            const PictureNode *node = &picture->node[k];
            seen.state[node->state] = true;
            seen.later |= node->crashed_later;
            seen.relayed |= node->sender < picture->nodes && picture->node[node->sender].state == PICTURE_ASIDE;
        }
        seen.published |= picture->number >= 0;
        seen.links |= picture->links->len > 0;
        seen.live |= picture->live;
    }
    return seen;
}

/* Returns the caption of pictures whose colours show the degree or the latency.  Free it. */
static char *key_of_shades(const PlotAsk *ask, const GPtrArray *pictures, const Seen *seen)
{
    return g_strconcat("Each dot is a node", seen->links ? ", each line a link" : "", ".  Its shade shows ",
                       strcmp(ask->y, "degree") == 0 ? "its number of neighbors" : "when one message reached it",
                       pictures->len > 1 ? "; each panel has its own scale." : ".",
                       seen->state[PICTURE_CUT_OFF] ? "  A ring is a node that is up, but was not reached." : "",
                       seen->state[PICTURE_DOWN] ? "  A cross is a crashed node." : "", NULL);
}

/* Returns the part of the caption that explains the marks of this figure.  Free it. */
static char *key_of(Samples *samples, const PlotAsk *ask, const GPtrArray *pictures)
{
    Seen seen = seen_in(pictures);
    if (strcmp(ask->y, "degree") == 0 || strcmp(ask->y, "latency") == 0) return key_of_shades(ask, pictures, &seen);
    const char *end = seen.cut ? "; dashed red lines: failed links." : ".";
    if (!seen.published)
        return g_strconcat("Each dot is a node that is up at the end of the run, each cross one that is down",
                           seen.links ? ", each line a link" : "", end, NULL);
    const char *workload = ((const Picture *)pictures->pdata[0])->workload;
    for (guint i = 1; i < pictures->len; i++)
        if (g_strcmp0(workload, ((const Picture *)pictures->pdata[i])->workload) != 0) workload = NULL;
    g_autoptr(sqlite3_stmt) other = query_new(samples, "SELECT 1 FROM publication WHERE workload <> ? LIMIT 1", "s",
                                              workload);
    GString *key = g_string_new("One message");
    if (query_next(samples, other)) g_string_append_printf(key, " of the workload %s", workload);
    g_string_append_printf(key, " spreads from the source in the centre.  Coloured lines: path of the message%s%s",
                           !seen.links ? "; the other links are not drawn" :
                           seen.live ? "; grey lines: other links, at the end of the run" : "; grey lines: unused links",
                           end);
    if (seen.relayed)
        g_string_append(key, "  Nodes outside the group also pass the message on; its path to them is not drawn.");
    if (seen.state[PICTURE_CUT_OFF]) g_string_append(key, "  \"Cut off\" means that a node is up, but was not reached.");
    if (seen.state[PICTURE_DOWN] && seen.links)
        g_string_append(key, "  A bold cross marks a crashed node next to a reached node.");
    if (seen.later) g_string_append(key, "  \"Down\" counts the nodes at the moment when the message was sent; \"crashed "
                                         "meanwhile\" those that crashed after it, without the message.");
    return g_string_free(key, FALSE);
}

/* Adds a sentence on a failure that has no mark, with the panels that have it unless all do. */
static void add_unmarked(GString *text, const GPtrArray *pictures, const PlotRoles *roles, bool pause)
{
    g_autoptr(GString) names = g_string_new("");
    guint count = 0;
    for (guint i = 0; i < pictures->len; i++) {
        const Picture *picture = pictures->pdata[i];
        if (!(pause ? picture->paused : picture->partitioned)) continue;
        g_autofree char *name = plot_picture_name(roles, plot_cell(roles, i));
        g_string_append_printf(names, "%s%s", count++ ? "; " : " (", name);
    }
    g_string_append_c(names, ')');
    if (count) g_string_append_printf(text, " %s at this time%s; %s.", pause ? "Some nodes are paused" :
                                      "The network is partitioned", count < pictures->len ? names->str : "",
                                      pause ? "they are not marked" : "the parts are not marked");
}

/* Returns sentences on what a reader cannot see in the pictures.  Free the text. */
static char *remarks_of(const GPtrArray *pictures, const PlotRoles *roles)
{
    bool source_down = false;
    Extent sent = EXTENT_EMPTY;
    guint shown = 0;
    for (guint i = 0; i < pictures->len; i++) {
        const Picture *picture = pictures->pdata[i];
        source_down |= picture->unpublished;
        if (picture->number >= 0) extent_add(&sent, picture->published);
        if (picture->all > picture->nodes) shown = picture->nodes;
    }
    GString *text = g_string_new(roles->omitted->str);
    if (source_down) g_string_append(text, " The source is down in this run, so nothing is published.");
    add_unmarked(text, pictures, roles, false);
    add_unmarked(text, pictures, roles, true);
    if (sent.most > sent.least) {
        g_autofree char *first = measure_duration(sent.least), *last = measure_duration(sent.most);
        g_string_append_printf(text, " The panels show different moments, from %s to %s, because their runs did not "
                               "record the same one.", first, last);
    }
    if (shown) g_string_append_printf(text, " Only the %u nodes nearest to the source are shown and counted.", shown);
    return g_strchug(g_string_free(text, FALSE));
}

/* The name of a panel.  A swept value alone, such as "3", gets the name of its key.  Free it. */
static char *panel_name(const PlotRoles *roles, guint i)
{
    g_autofree char *name = plot_picture_name(roles, plot_cell(roles, i));
    return g_strconcat(roles->by, *roles->by ? ": " : "", name, NULL);
}

/* The height of the names of the panels above their usual heading, px. */
static double names_height(const PlotRoles *roles, double side)
{
    guint most = 1;
    for (guint i = 0; i < roles->cells->len; i++) {
        g_autofree char *name = panel_name(roles, i), *clean = font_printable(name);
        g_auto(GStrv) lines = font_wrap(clean, side, BIG, true);
        most = MAX(most, g_strv_length(lines));
    }
    return OVERLAY_LINE * (most - 1);
}

PlotSheet *plot_overlay(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(PlotRoles) roles = NULL;
    g_autoptr(GPtrArray) pictures = plot_pictures(samples, ask, &roles);
    if (!pictures) return NULL;
    double paper = ask->width > 0 ? ask->width : pictures->len > 1 ? PLOT_TWO_COLUMNS : PLOT_ONE_COLUMN;
    guint across = pictures->len == 4 ? MIN(2, grid_across(4, paper / 42)) : grid_across(pictures->len, paper / 52);
    if (pictures->len == 2 && paper >= 80) across = 2;
    /* Two pictures are enlarged to the width of the paper.  The legend of a picture needs 55 mm. */
    double width = (paper > 135 && across < 3 ? 135 : fmax(paper, 60 * across - 5)) * CANVAS_MM;
    double side = (width - GAP * (across - 1)) / across, names = names_height(roles, side);
    g_autoptr(Canvas) canvas = canvas_new(width);
    canvas_paper(canvas, paper, 0);
    g_autofree char *where = plot_roles_heading(roles), *remarks = remarks_of(pictures, roles);
    double legend = 0;
    for (guint i = 0; i < pictures->len; i++)
        legend = fmax(legend, overlay_legend_height(&(OverlayPanel){ .picture = pictures->pdata[i], .side = side,
                                                                     .shaded_by = ask->y }));
    double top = add_title(canvas, ask, roles->where, width), step = names + OVERLAY_HEAD + legend + side;
    for (guint i = 0; i < pictures->len; i++) {
        g_autofree char *name = panel_name(roles, i);
        guint row = i / across;
        OverlayPanel panel = { .picture = pictures->pdata[i], .name = name, .shaded_by = ask->y, .side = side,
                               .paint = paint_of_variant(samples, plot_cell(roles, i)->variant),
                               .left = i % across * (side + GAP), .top = top + names + row * step, .legend = legend };
        overlay_panel(canvas, &panel);
    }
    guint rows = (pictures->len + across - 1) / across;
    double height = add_remark(canvas, remarks, width, top + step * rows);
    g_autofree char *marks = key_of(samples, ask, pictures);
    g_autofree char *key = g_strconcat("The overlay in one run", *where ? " (" : "", where, *where ? "). " : ". ",
                                       marks, remarks[roles->omitted->len] ? " " : "",
                                       g_strchug(remarks + roles->omitted->len), NULL);
    PlotSheet *sheet = plot_caption_sheet(canvas, samples, ask, key, width, height);
    plot_roles_tell(roles, sheet);
    return sheet;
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
