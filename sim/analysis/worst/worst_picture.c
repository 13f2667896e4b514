/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the overlay of each variant with its worst failures. */
#include <math.h>
#include <stdlib.h>

#include "experiment/database/database.h"
#include "figure/plot_gnuplot.h"
#include "analysis/worst/worst_text.h"
#include "figure/spread/spread.h"
#include "scenario/groups.h"

/* If members come and go, few deliveries may only mean few subscribers. */
static bool is_worse(const RunResult *result, const PublicationRow *a, const PublicationRow *b)
{
    if (result->subscriptions->len)
        return a->expected - a->delivered > b->expected - b->delivered;
    return a->delivered < b->delivered;
}

/* Returns the publication to show: the worst of those whose deliveries were recorded. */
static const PublicationRow *shown_publication(const RunResult *result)
{
    const PublicationRow *found = NULL;
    guint delivered = 0;
    for (guint i = 0; i < result->publications->len; i++)
        delivered += g_array_index(result->publications, PublicationRow, i).delivered;
    bool has_only_one = delivered > result->deliveries->len && result->deliveries->len;
    const DeliveryRow *only = has_only_one ? &g_array_index(result->deliveries, DeliveryRow, 0) : NULL;

    FOR_ITEMS (const PublicationRow, row, result->publications) {
        if (only && (row->publication != only->publication || !g_str_equal(row->workload, only->workload)))
            continue;
        if (!found || is_worse(result, row, found))
            found = row;
    }
    return found;
}

/* Marks the nodes that the failures of the scenario keep down at this time. */
static void add_own_failures(Picture *picture, const RunResult *result, SimTime time)
{
    static const char *const downs[] = { "down", "leave", "absent", NULL };
    static const char *const ups[] = { "up", "restart", "join", NULL };
    FOR_ITEMS (const EventRow, row, result->events)
        if (row->node < picture->nodes && row->time_s <= (double)time / 1e9)
            picture->node[row->node].failures += g_strv_contains(downs, row->kind) - g_strv_contains(ups, row->kind);
}

static void add_copy(Picture *picture, const PublicationRow *shown, const ArrivalRow *row)
{
    if (row->publication != shown->publication || !g_str_equal(row->workload, shown->workload))
        return;

    PictureNode *node = &picture->node[row->node];
    node->arrival = (double)(row->delivered - row->published) / SIM_MS;
    node->latency = row->reason ? NAN : node->arrival;
    node->sender = row->sender;
    node->hops = row->hops;
}

static void add_copies(Picture *picture, const PublicationRow *shown, const RunResult *result)
{
    FOR_ITEMS (const DeliveryRow, row, result->deliveries)
        add_copy(picture, shown,
                 &(ArrivalRow){ row->workload, row->publication, row->node, row->sender, row->published, row->delivered,
                                row->hops, NULL });
    for (guint i = 0; i < result->arrivals->len; i++)
        add_copy(picture, shown, &g_array_index(result->arrivals, ArrivalRow, i));
}

static PictureState state_of(const Picture *picture, const Worst *worst, NodeId v)
{
    if (v == picture->source)
        return PICTURE_SOURCE;
    if (!isnan(picture->node[v].latency))
        return PICTURE_REACHED;
    if (picture->node[v].failures > 0)
        return PICTURE_DOWN;
    return worst->members[v] ? PICTURE_CUT_OFF : PICTURE_ASIDE;
}

/* Returns the group of a publication if its members come and go; else NULL. */
static const Group *changing_group(const Scenario *scenario, const PublicationRow *shown)
{
    FOR_PARTS (workload, scenario->workloads) {
        const Group *group = workload_group(scenario, workload);
        if (group && group_changes(group) && g_strcmp0(workload->name, shown->workload) == 0)
            return group;
    }
    return NULL;
}

/* Draws as members only those that were subscribed from the publication until their copy came, or else the last one. */
static void keep_subscribers(Picture *picture, const PublicationRow *shown, const Group *group, const GArray *sessions)
{
    double last = 0;
    for (NodeId v = 0; v < picture->nodes; v++)
        last = fmax(last, picture->node[v].arrival);

    g_autofree bool *is_member = g_new0(bool, picture->nodes);
    FOR_ITEMS (const SubscriptionRow, row, sessions) {
        double remaining = row->end < 0 ? INFINITY : (double)(row->end - shown->published) / SIM_MS;
        if (row->begin > shown->published || remaining <= 0 || !g_str_equal(row->name, group->name))
            continue;

        const PictureNode *node = &picture->node[row->node];
        bool lacks_copy = node->state == PICTURE_CUT_OFF || node->state == PICTURE_ASIDE;
        bool has_left = lacks_copy && remaining <= fmin(node->arrival, last);
        is_member[row->node] = !has_left;
        picture->members_left += has_left;
    }

    for (NodeId v = 0; v < picture->nodes; v++) {
        PictureNode *node = &picture->node[v];
        if (node->state == PICTURE_SOURCE || node->state == PICTURE_DOWN)
            continue;

        if (!is_member[v]) {
            node->state = PICTURE_ASIDE;
            node->latency = NAN;
        } else if (node->state == PICTURE_ASIDE) {
            node->state = PICTURE_CUT_OFF;
        }
    }
}

static Picture *picture_of(const WorstAnswer *answer, const Scenario *scenario, const Worst *worst)
{
    const RunResult *result = worst->result;
    const PublicationRow *shown = shown_publication(result);
    Picture *picture = plot_picture_new(result->nodes->len);
    picture->source = shown->source;
    picture->number = shown->publication;
    picture->expected = shown->expected;
    picture->copies = (double)shown->payload_messages;
    picture->placed = true;

    add_own_failures(picture, result, shown->published);
    for (guint i = 0; i < worst->victims->len; i++)
        picture->node[g_array_index(worst->victims, NodeId, i)].failures++;
    add_copies(picture, shown, result);

    for (NodeId v = 0; v < picture->nodes; v++) {
        PictureNode *node = &picture->node[v];
        const NodeRow *row = &g_array_index(result->nodes, NodeRow, v);
        node->name = g_strdup(row->name);
        node->site = v < result->sites->len ? g_intern_string(g_array_index(result->sites, SiteRow, v).site) : NULL;
        node->x = row->x;
        node->y = row->y;
        picture->placed &= isfinite(row->x) && isfinite(row->y);
        node->state = state_of(picture, worst, v);
    }

    const Group *group = changing_group(scenario, shown);
    if (group)
        keep_subscribers(picture, shown, group, result->subscriptions);

    FOR_ITEMS (const LinkRow, row, result->links) {
        GraphElement spot = { row->a, row->b };
        bool cut = bsearch(&spot, worst->spots, answer->size, sizeof spot, graph_element_compare) != NULL;
        PictureLink link = { .a = row->a, .b = row->b, .cut = cut };
        g_array_append_val(picture->links, link);
    }
    g_array_sort(picture->links, picture_links_compare);

    picture->grouped = result->members->len > 0;
    g_autofree bool *outside = g_new0(bool, picture->nodes);
    for (guint i = 0; i < result->outsiders->len; i++)
        outside[g_array_index(result->outsiders, OutsiderRow, i).node] = true;
    plot_picture_remove(picture, outside);
    return picture;
}

static char *panel_title(const Worst *worst)
{
    enum { MAX_NAMED = 2 };
    const char *what = worst->complete ? "the worst" : "the worst found";
    if (!worst->domains || g_strv_length(worst->domains) > MAX_NAMED)
        return g_strdup(what);

    g_autofree char *names = g_strjoinv(", ", worst->domains);
    return g_strdup_printf("%s (%s)", what, names);
}

bool worst_draw(const WorstAnswer *answer, const char *file, GError **error)
{
    g_autoptr(GPtrArray) pictures = g_ptr_array_new_with_free_func((GDestroyNotify)plot_picture_free);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    SpreadPanel panels[SPREAD_PANELS_MOST];
    SpreadOrder order = { panels, MIN(answer->plan->variant_count, SPREAD_PANELS_MOST), SPREAD_STATE, PLOT_ONE_COLUMN,
                          0 };

    for (guint v = 0; v < order.count; v++) {
        g_autofree char *what = panel_title(&answer->found[v]);
        bool named = answer->plan->variant_count > 1;
        g_ptr_array_add(names,
                        named ? g_strdup_printf("%s: %s", plan_variant_label(answer->plan, v), what) : g_strdup(what));
        const Scenario *scenario = answer->plan->scenarios[v * answer->plan->point_count + answer->point];
        g_ptr_array_add(pictures, picture_of(answer, scenario, &answer->found[v]));
        panels[v] = (SpreadPanel){ pictures->pdata[v], names->pdata[v], paint_of(v) };
    }

    g_autoptr(Canvas) canvas = canvas_new(order.width * CANVAS_MM);
    g_autoptr(GString) key = g_string_new("");
    double bottom = spread_draw(canvas, &order, key);
    g_autoptr(PlotSheet) sheet = canvas_sheet(canvas, spread_remark(canvas, key->str, order.width, bottom) * CANVAS_MM);

    return database_make_directory(answer->directory, error) && plot_gnuplot_save(sheet, file, error);
}
