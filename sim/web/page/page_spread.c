/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the data of overlay.js: overlays, and how one publication spread over each of them.
 *
 * "worlds":  [{ "nodes": N, "source", "links": [a, b, a, b, …], "names": [text or null, …] or null, "of": N }]
 * "spreads": [null or { "world", "at": [µs, …], "by": [node, …], "down": [node, …], "aside": [node, …],
 *                       "later": N, "unsure": 0 or 1, "cuts": [a, b, …], "why": see page_why() }]
 * "drawn":   [index of the drawn run among the replications, …]
 *
 * Nodes are indices from 0.  `at` (time of the delivery) and `by` (sender) are -1 for a node that was not reached.
 * `late` lists the nodes whose first copy came after the deadline.  `before`: no failure had begun yet.
 * `standby`: the source had taken the stream over.  `unsent`: it was down.
 * `number` names the publication, and `due` is its time in ms.
 * `caught` has pairs of a node in `down` and the time of the copy that it got nevertheless, ms.
 * `later` of the nodes in `down` crashed after the publication was made.
 * `sourceCrashed`: so did the source, with copies still to send; it is not in `down`.
 * `aside` lists the nodes that are not members; with `unsure`, some of them are members that were cut off.
 * Those that relay the publication have `at` and `by`, too.
 * The nodes outside the overlay of a group are left out.
 * A large overlay shows only the `nodes` nodes nearest to the source; `of` is its full size.
 */
#include <math.h>

#include "core/each.h"
#include "figure/plot_picture.h"
#include "web/page/page_private.h"

enum { ALL_NODES = 36000, ALL_LINKS = 50000 };      /* limits for all overlays together; keep the page below 1.5 MB */
enum { LEAST_NODES = 300, MOST_NODES = 4000 };      /* range of the limit for the nodes of one overlay */

typedef struct {
    const Page *page;
    guint most;                 /* maximum number of nodes that the page shows per overlay */
    guint links;                /* number of links in all elements of `worlds` */
    GPtrArray *worlds;          /* nodes and links of the overlays, as JSON texts (char *) */
    int *drawn;                 /* for each variant and sweep point: index of the run that is shown; -1: none */
    GPtrArray *typical;         /* a Picture for each sweep point: names the publication that all variants show */
} Spreads;

/* ---- the nodes and links of an overlay ("world" in the JSON data) ---- */

/* Adds the coordinates of a small overlay, each from -1000 to 1000 and with y downwards. */
static void add_places(JsonBuilder *json, const Picture *picture)
{
    enum { PLACED_MOST = 150 };
    if (!picture->placed || picture->nodes > PLACED_MOST || !picture->links->len || picture->live) return;
    g_autofree double *x = g_new0(double, picture->nodes), *y = g_new0(double, picture->nodes);
    double aspect = plot_picture_frame(picture, x, y);
    json_add(json, "places: [");
    for (guint i = 0; i < picture->nodes; i++)
        json_add(json, "%d, %d", (int)lround(1000 * (2 * x[i] - 1) * fmin(1 / aspect, 1)),
                 (int)lround(1000 * (2 * y[i] - 1) * fmin(aspect, 1)));
    json_add(json, "],");
}

static char *world_text(const Picture *picture, guint all)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ nodes: %d, of: %d, source: %t, links: [", picture->nodes, all, (gint64)picture->source);
    FOR_ITEMS (const PictureLink, link, picture->links)
        json_add(json, "%d, %d", link->a, link->b);
    json_add(json, "],");
    add_places(json, picture);
    json_add(json, "names:");
    bool named = picture->node[picture->nodes - 1].id != picture->nodes - 1;
    for (guint i = 0; i < picture->nodes; i++) named = named || picture->node[i].name;
    if (named) json_add(json, "[");
    else json_builder_add_null_value(json);
    for (guint i = 0; i < picture->nodes && named; i++) {
        g_autofree char *number = g_strdup_printf("n%u", picture->node[i].id);
        json_add(json, "%s", picture->node[i].name ? picture->node[i].name : number);
    }
    json_add(json, named ? "]}" : "}");
    return json_end(json);
}

/* Returns the index of the picture's overlay in spreads->worlds, and adds the overlay if it is new.  Leaves out its
 * links if the page would have too many. */
static guint world_of(Spreads *spreads, Picture *picture, guint all)
{
    g_autofree char *text = world_text(picture, all);
    int known = samples_find(spreads->worlds, text);
    if (known >= 0) return (guint)known;
    if (picture->links->len + spreads->links > ALL_LINKS && picture->links->len) {
        g_array_set_size(picture->links, 0);
        return world_of(spreads, picture, all);
    }
    spreads->links += picture->links->len;
    g_ptr_array_add(spreads->worlds, g_steal_pointer(&text));
    return spreads->worlds->len - 1;
}

/* ---- the spread of a publication ---- */

static void add_state(JsonBuilder *json, const Picture *picture, PictureState state)
{
    for (guint i = 0; i < picture->nodes; i++)
        if (picture->node[i].state == state) json_add(json, "%d", i);
}

/* The time of a node's delivery, or of the first copy at a relay that is not a member, ms; NaN: there is none. */
static double time_of(const PictureNode *node)
{
    if (node->state == PICTURE_ASIDE) return node->arrival;
    return node->state == PICTURE_REACHED ? node->latency : NAN;
}

static void add_spread(JsonBuilder *json, const Picture *picture, guint world)
{
    json_add(json, "{ world: %d, number: %t, due: %f, unsent: %d, at: [", world, picture->number,
             1000 * picture->published, picture->unpublished);
    for (guint i = 0; i < picture->nodes; i++) {
        double time = time_of(&picture->node[i]);
        json_add(json, "%t", i == picture->source ? 0 : time < 1e12 ? (gint64)llround(1000 * time) : -1);
    }
    json_add(json, "], by: [");
    for (guint i = 0; i < picture->nodes; i++) {
        bool known = !isnan(time_of(&picture->node[i])) && picture->node[i].sender != NODE_NONE;
        json_add(json, "%d", known ? (int)picture->node[i].sender : -1);
    }
    json_add(json, "], late: [");
    for (guint i = 0; i < picture->nodes; i++)
        if (picture->node[i].state == PICTURE_CUT_OFF && !isnan(picture->node[i].arrival)) json_add(json, "%d", i);
    json_add(json, "], down: [");
    add_state(json, picture, PICTURE_DOWN);
    json_add(json, "], caught: [");
    for (guint i = 0; i < picture->nodes; i++)
        if (picture->node[i].state == PICTURE_DOWN && !isnan(picture->node[i].arrival))
            json_add(json, "[%d, %f]", i, picture->node[i].arrival);
    guint later = 0;
    for (guint i = 0; i < picture->nodes; i++) later += picture->node[i].crashed_later;
    json_add(json, "], later: %d, before: %d, standby: %d, unsure: %d, aside: [", later, picture->before,
             picture->by_standby,
             picture->members_unknown);
    add_state(json, picture, PICTURE_ASIDE);
    json_add(json, "], cuts: [");
    FOR_ITEMS (const PictureLink, link, picture->links)
        if (link->cut) json_add(json, "%d, %d", link->a, link->b);
    json_add(json, "]");
}

/* Returns the position of the run with the id `run` among the runs of a variant at a sweep point; -1 if it is
 * missing. */
static int place_of_run(const Page *page, gint64 run, guint variant, guint point)
{
    g_autoptr(sqlite3_stmt) row = query_new(page->samples, "SELECT replication FROM run WHERE id = ?", "i", run);
    guint count, replication;
    const Sample *list = samples_of(page->samples, (RowId){ variant, point }, g_array_index(page->chosen, guint, 0), &count);
    if (!query_next(page->samples, row) || !query_index(row, 0, G_MAXINT32, &replication)) return -1;
    for (guint i = 0; i < count; i++)
        if (list[i].replication == replication) return (int)i;
    return -1;
}

static void add_result(JsonBuilder *json, Spreads *spreads, guint variant, guint point)
{
    Samples *samples = spreads->page->samples;
    gint64 run = plot_recorded_run(samples, variant, point, "node");
    g_autoptr(Picture) picture = plot_picture_read(samples, run, spreads->typical->pdata[point]);
    spreads->drawn[variant * samples->points->len + point] =
        picture ? place_of_run(spreads->page, run, variant, point) : -1;
    if (!picture || picture->source == NODE_NONE) {
        json_builder_add_null_value(json);
        return;
    }
    guint all = picture->nodes;
    plot_picture_sample(picture, spreads->most);
    add_spread(json, picture, world_of(spreads, picture, all));
    page_why(json, spreads->page->why, run, picture);
    json_add(json, "}");
}

static Picture *typical_at(Samples *samples, guint point)
{
    g_autofree gint64 *runs = g_new0(gint64, samples->variants->len + 1);
    for (guint v = 0; v < samples->variants->len; v++) runs[v] = plot_recorded_run(samples, v, point, "node");
    return plot_picture_typical(samples, runs, samples->variants->len, true);
}

bool page_spreads(JsonBuilder *json, const Page *page)
{
    guint points = page->samples->points->len, cells = page->samples->variants->len * points;
    g_autoptr(GPtrArray) worlds = g_ptr_array_new_with_free_func(g_free);
    g_autofree int *drawn = g_new(int, cells + 1);
    g_autoptr(GPtrArray) typical = g_ptr_array_new_with_free_func((GDestroyNotify)plot_picture_free);
    for (guint p = 0; p < points; p++) g_ptr_array_add(typical, typical_at(page->samples, p));
    Spreads spreads = { .page = page, .most = CLAMP(ALL_NODES / MAX(cells, 1), LEAST_NODES, MOST_NODES),
                        .worlds = worlds, .drawn = drawn, .typical = typical };
    json_add(json, "spreads: [");
    for (guint cell = 0; cell < cells; cell++) add_result(json, &spreads, cell / points, cell % points);
    json_add(json, "], worlds: [");
    for (guint i = 0; i < worlds->len; i++) json_add(json, "%j", worlds->pdata[i]);
    json_add(json, "], drawn: [");
    for (guint cell = 0; cell < cells; cell++) json_add(json, "%d", drawn[cell]);
    json_add(json, "]");
    return worlds->len > 0;
}
