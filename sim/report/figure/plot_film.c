/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "report/figure/plot_figure.h"
#include "report/figure/plot_picture.h"

enum { MOST_LINKS = 8000 };

#define NEVER 1e12              /* latency of nodes that were not reached, ms */

static void add_panel(PlotSheet *sheet, const Picture *picture)
{
    plot_sheet_block(sheet);
    for (guint i = 0; i < picture->links->len && picture->links->len <= MOST_LINKS; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        plot_sheet_row(sheet, "nnnn", picture->node[link->a].x, picture->node[link->a].y,
                       picture->node[link->b].x - picture->node[link->a].x,
                       picture->node[link->b].y - picture->node[link->a].y);
    }
    /* gnuplot needs at least one link, so add one that is outside the visible area. */
    if (sheet->block_empty) plot_sheet_row(sheet, "nnnn", 9.0, 9.0, 0.0, 0.0);
    plot_sheet_block(sheet);
    for (guint i = 0; i < picture->nodes; i++) {
        const PictureNode *node = &picture->node[i];
        double state = MAX((int)node->state - 1, 0);            /* 0: up, 1: down, 2: source, 3: not a member */
        plot_sheet_row(sheet, "nnnn", node->x, node->y, isnan(node->latency) ? NEVER : node->latency, state);
    }
}

PlotSheet *plot_film(Samples *samples, const PlotAsk *ask)
{
    g_autofree char *where = NULL;
    g_autoptr(GArray) slices = NULL;
    g_autoptr(GPtrArray) pictures = plot_pictures(samples, ask->at, &slices, &where);
    if (!pictures) return NULL;
    PlotSheet *sheet = plot_sheet_new("film.gp", pictures->len > 1 ? 2 : 1, "see film.gp");
    double last = 1, nodes = 1;
    for (guint i = 0; i < pictures->len; i++) {
        const Picture *picture = pictures->pdata[i];
        plot_sheet_mark(sheet, "curve", g_array_index(slices, PlotSlice, i).name, i + 1.0);
        add_panel(sheet, picture);
        nodes = fmax(nodes, picture->nodes);
        for (guint n = 0; n < picture->nodes; n++) last = fmax(last, picture->node[n].latency);
    }
    guint across = pictures->len > 3 ? (pictures->len + 1) / 2 : pictures->len;
    guint rows = (pictures->len + across - 1) / across;
    plot_sheet_number(sheet, "nodes", nodes);
    plot_sheet_number(sheet, "span", 1.05 * last);
    plot_sheet_number(sheet, "height", 6 + rows * ((sheet->columns == 2 ? 175.0 : 85.0) / across + 4));
    return sheet;
}
