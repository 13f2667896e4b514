/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>

#include "figure/plot_parts.h"
#include "figure/view/view.h"

enum { MOST_NODES = 2000, MOST_LINKS = 8000 };

#define NEVER 1e12              /* latency of nodes that were not reached, ms */

static void add_panel(PlotSheet *sheet, Picture *picture)
{
    plot_picture_sample(picture, MOST_NODES);
    plot_picture_place(picture);
    g_autofree double *x = g_new0(double, picture->nodes), *y = g_new0(double, picture->nodes);
    (void)plot_picture_frame(picture, x, y);
    plot_sheet_block(sheet);
    for (guint i = 0; i < picture->links->len && picture->links->len <= MOST_LINKS; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        plot_sheet_row(sheet, "nnnn", x[link->a], y[link->a], x[link->b] - x[link->a], y[link->b] - y[link->a]);
    }
    /* gnuplot needs at least one link, so add one that is outside the visible area. */
    if (sheet->block_empty) plot_sheet_row(sheet, "nnnn", 9.0, 9.0, 0.0, 0.0);
    plot_sheet_block(sheet);
    for (guint i = 0; i < picture->nodes; i++) {
        const PictureNode *node = &picture->node[i];
        double state = MAX((int)node->state - 1, 0);            /* 0: up, 1: down, 2: source, 3: not a member */
        plot_sheet_row(sheet, "nnnn", x[i], y[i], isnan(node->latency) ? NEVER : node->latency, state);
    }
}

PlotSheet *plot_film(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(PlotRoles) roles = NULL;
    g_autoptr(GPtrArray) pictures = plot_pictures(samples, ask, &roles);
    if (!pictures) return NULL;
    PlotSheet *sheet = plot_sheet_new("film.gp", view_width(ask, pictures->len > 1), 0, "see film.gp");
    plot_roles_tell(roles, sheet);
    double last = 1, nodes = 1;
    for (guint i = 0; i < pictures->len; i++) {
        Picture *picture = pictures->pdata[i];
        g_autofree char *name = plot_picture_name(roles, plot_cell(roles, i));
        Paint paint = plot_cell_paint(samples, roles, plot_cell(roles, i));
        plot_sheet_mark(sheet, "curve", name, paint.number + 1.0);
        g_autofree char *colours = g_strdup_printf("0x%s 0x%s", paint.line + 1, paint.name + 1);
        plot_sheet_text(sheet, "paint", paint.own || paint.number >= 8 ? colours : "-");
        add_panel(sheet, picture);
        nodes = fmax(nodes, picture->nodes);
        for (guint n = 0; n < picture->nodes; n++) last = fmax(last, picture->node[n].latency);
    }
    guint across = pictures->len > 3 ? (pictures->len + 1) / 2 : pictures->len;
    guint rows = (pictures->len + across - 1) / across;
    plot_sheet_number(sheet, "nodes", nodes);
    plot_sheet_number(sheet, "span", 1.05 * last);
    plot_sheet_number(sheet, "width", sheet->width);
    plot_sheet_number(sheet, "height", 6 + rows * (sheet->width / across + 4));
    return sheet;
}
