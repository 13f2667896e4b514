/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the overlay of each variant with its worst failures. */
#include <math.h>
#include <stdlib.h>

#include "experiment/database.h"
#include "report/figure/plot_gnuplot.h"
#include "report/figure/plot_parts.h"
#include "report/question/worst_text.h"

enum { PANELS_MOST = 12, NODES_MOST = 2000 };

/* Returns the publication to show: of those whose deliveries were recorded, the one that reached the fewest nodes. */
static const PublicationRow *shown_publication(const RunResult *result)
{
    const PublicationRow *found = NULL;
    guint delivered = 0;
    for (guint i = 0; i < result->publications->len; i++)
        delivered += g_array_index(result->publications, PublicationRow, i).delivered;
    const DeliveryRow *only = delivered > result->deliveries->len && result->deliveries->len
                                  ? &g_array_index(result->deliveries, DeliveryRow, 0) : NULL;
    for (guint i = 0; i < result->publications->len; i++) {
        const PublicationRow *row = &g_array_index(result->publications, PublicationRow, i);
        if (only && (row->publication != only->publication || !g_str_equal(row->workload, only->workload))) continue;
        if (!found || row->delivered < found->delivered) found = row;
    }
    return found;
}

/* Marks the nodes that the failures of the scenario keep down at this time. */
static void add_own_failures(Picture *picture, const RunResult *result, SimTime time)
{
    static const char *const downs[] = { "down", "leave", "absent", NULL };
    static const char *const ups[] = { "up", "restart", "join", NULL };
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        if (row->node < picture->nodes && row->time_s <= (double)time / 1e9)
            picture->node[row->node].failures += g_strv_contains(downs, row->kind) - g_strv_contains(ups, row->kind);
    }
}

static Picture *picture_of(const WorstAnswer *answer, const Worst *worst)
{
    const RunResult *result = worst->result;
    const PublicationRow *shown = shown_publication(result);
    Picture *picture = plot_picture_new(result->nodes->len);
    picture->source = shown->source;
    add_own_failures(picture, result, shown->published);
    for (uint32_t i = 0; !answer->links && i < answer->size; i++) picture->node[worst->spots[i].a].failures++;
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        if (row->publication != shown->publication || !g_str_equal(row->workload, shown->workload)) continue;
        picture->node[row->node].latency = (double)(row->delivered - row->published) / SIM_MS;
        picture->node[row->node].sender = row->sender;
    }
    for (NodeId v = 0; v < picture->nodes; v++) {
        PictureNode *node = &picture->node[v];
        node->name = g_strdup(g_array_index(result->nodes, NodeRow, v).name);
        node->state = v == shown->source ? PICTURE_SOURCE : !isnan(node->latency) ? PICTURE_REACHED
                    : node->failures > 0 ? PICTURE_DOWN : worst->members[v] ? PICTURE_CUT_OFF : PICTURE_ASIDE;
    }
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        Spot spot = { row->a, row->b };
        bool cut = bsearch(&spot, worst->spots, answer->size, sizeof spot, spot_compare) != NULL;
        PictureLink link = { row->a, row->b, cut };
        g_array_append_val(picture->links, link);
    }
    plot_picture_sample(picture, NODES_MOST);
    plot_picture_place(picture);
    return picture;
}

bool worst_draw(const WorstAnswer *answer, const char *directory, GPtrArray *drawn, GError **error)
{
    guint count = MIN(answer->plan->variant_count, PANELS_MOST), across = count == 4 ? 2 : MIN(count, 3);
    guint rows = (count + across - 1) / across;
    double gap = 5 * CANVAS_MM, width = (count == 1 ? 85 : across < 3 ? 135 : 175) * CANVAS_MM;
    double side = (width - gap * (across - 1)) / across, step = OVERLAY_HEAD + side + gap;
    g_autoptr(Canvas) canvas = canvas_new(width);
    for (guint v = 0; v < count; v++) {
        const Worst *worst = &answer->found[v];
        g_autoptr(Picture) picture = picture_of(answer, worst);
        bool named = answer->plan->variant_count > 1;
        g_autofree char *name = g_strdup_printf("%s%s%s", named ? answer->plan->variants[v] : "", named ? ": " : "",
                                                picture->nodes < worst->result->nodes->len ? "near the source"
                                                : worst->complete ? "the worst" : "the worst found");
        guint row = v / across;
        overlay_panel(canvas, &(OverlayPanel){ .picture = picture, .name = name, .paint = paint_of(v), .shaded_by = "",
                                               .side = side, .left = v % across * (side + gap),
                                               .top = row * step });
    }
    g_autoptr(PlotSheet) sheet = canvas_sheet(canvas, rows * step - gap);
    g_ptr_array_add(drawn, g_build_filename(directory, "worst.svg", NULL));
    return database_make_directory(directory, error) && plot_gnuplot_save(sheet, drawn->pdata[drawn->len - 1], error);
}
