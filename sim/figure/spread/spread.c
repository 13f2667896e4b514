/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the form of the drawing, and writes the headings of its panels. */
#include <math.h>

#include "figure/font.h"
#include "figure/spread/spread_private.h"
#include "report/format/value.h"

enum { MAP_NODES_MOST = 2000 }; /* more could not be told apart */
enum { NAME_LINES_MOST = 3 };

/* A share, rounded as in the summary.  Only all is "100", and only none is "0".  Free the text. */
static char *percent_of(double share)
{
    if (share >= 1 || share <= 0)
        return g_strdup(share > 0 ? "100" : "0");
    return value_text(share, measure_scale("delivery_ratio", 1));
}

static char *counts_of(const Picture *picture)
{
    guint down = 0, up = 0;
    for (guint i = 0; i < picture->nodes; i++) {
        down += picture->node[i].state == PICTURE_DOWN;
        up += picture->node[i].state == PICTURE_REACHED;
    }
    return g_strdup_printf("%u up, %u down", up, down);
}

bool spread_shows_mean(const Picture *picture)
{
    if (isnan(picture->mean))
        return false;

    g_autofree char *own = percent_of(picture->reach);
    g_autofree char *mean = percent_of(picture->mean);
    return !g_str_equal(own, mean);
}

/* Returns a text such as "54.4 % reached (mean 55.0 %)".  Free it. */
static char *reach_of(const DeliveryTree *tree)
{
    const Picture *picture = tree->picture;
    if (picture->source == NODE_NONE)
        return counts_of(picture);
    if (!picture->expected)
        return g_strdup("no member is up");

    double share = (double)tree->in_time / picture->expected;
    const char *verb = tree->late ? "in time" : "reached";
    g_autofree char *own = percent_of(share);
    if (!spread_shows_mean(picture))
        return g_strdup_printf("%s %% %s", own, verb);
    g_autofree char *mean = percent_of(picture->mean);
    return g_strdup_printf("%s %% %s (mean %s %%)", own, verb, mean);
}

double spread_heading(const Drawing *spread, Pen *pen, guint panel, Place at, double room)
{
    const SpreadPanel *own = &spread->order->panels[panel];
    bool counts = spread->order->shade != SPREAD_TOPOLOGY && spread->order->shade != SPREAD_DEGREE;

    g_autofree char *clean = font_printable(own->name);
    g_auto(GStrv) name = font_wrap(clean, room, TEXT_BIG * PEN_MM_PER_PT);
    guint lines = MIN(g_strv_length(name), NAME_LINES_MOST);
    for (guint i = 0; pen && i < lines; i++) {
        g_autofree char *rest = g_strjoinv(" ", name + i);
        g_autofree char *line = pen_fit(i + 1 < lines ? name[i] : rest, TEXT_BIG, room);
        pen_text(pen, &(PenFont){ .size = TEXT_BIG, .colour = own->paint.name },
                 (Place){ at.x, at.y + 2.2 + i * PEN_LINE }, line);
    }

    g_autofree char *whole = counts ? reach_of(spread->trees[panel]) : g_strdup("");
    g_autofree char *reach = pen_fit(whole, TEXT_SMALL, room + 3);
    double last = lines ? pen_width(name[lines - 1], TEXT_BIG) : 0, y = at.y + 2.2 + (MAX(lines, 1) - 1) * PEN_LINE;
    bool beside = !*reach || (room > 45 && !name[lines] && last + pen_width(reach, TEXT_SMALL) + 2 < room);
    Place of_reach = beside ? (Place){ at.x + room, y } : (Place){ at.x, y + PEN_LINE };

    if (pen && *reach)
        pen_text(pen,
                 &(PenFont){ .size = TEXT_SMALL, .colour = PEN_SOFT, .anchor = beside ? CANVAS_RIGHT : CANVAS_LEFT },
                 of_reach, reach);
    return of_reach.y - at.y + 2.4;
}

static void trees_make(Drawing *spread)
{
    for (guint i = 0; i < spread->order->count; i++)
        spread->trees[i] = delivery_tree_new(spread->owner, spread->order->panels[i].picture);
}

/* True if a cascade cannot show what is asked for. */
static bool needs_map(const SpreadOrder *order)
{
    bool published = false;
    for (guint i = 0; i < order->count; i++)
        published |= order->panels[i].picture->source != NODE_NONE;
    return !published || order->shade == SPREAD_DEGREE;
}

/* Gives coordinates to the pictures that have none and are too large for rows. */
static void place_all(Drawing *spread)
{
    const SpreadOrder *order = spread->order;
    bool sampled = false;
    for (guint i = 0; i < order->count && order->shade != SPREAD_TOPOLOGY; i++) {
        sampled |= order->panels[i].picture->nodes > MAP_NODES_MOST;
        plot_picture_sample(order->panels[i].picture, MAP_NODES_MOST);
        plot_picture_add_new_links(order->panels[i].picture);
        if (order->shade != SPREAD_DEGREE)
            plot_picture_add_paths(order->panels[i].picture);
    }

    if (sampled)
        g_string_append_printf(spread->key, " Only %d nodes are shown and counted.", MAP_NODES_MOST);
    trees_make(spread);

    for (guint i = 0; i < order->count; i++)
        if (!map_fits_rows(spread, i))
            plot_picture_place(order->panels[i].picture);
}

double spread_draw(Canvas *canvas, const SpreadOrder *order, GString *key)
{
    g_assert(order->count >= 1 && order->count <= SPREAD_PANELS_MOST);

    g_autoptr(Owner) owner = owner_new();
    Drawing spread = { .order = order, .pen = pen_new(), .key = key, .owner = owner };
    trees_make(&spread);
    bool is_map = needs_map(order) || map_is_readable(&spread);
    if (is_map)
        place_all(&spread);

    double bottom = is_map ? map_draw(&spread) : cascade_draw(&spread);
    pen_finish(spread.pen, canvas);

    bool has_leavers = false;
    for (guint i = 0; i < order->count; i++)
        has_leavers |= order->panels[i].picture->members_left > 0;
    if (has_leavers)
        g_string_append(key, " Members that unsubscribed before their copy came count as misses, but are drawn as "
                             "non-members.");

    return bottom;
}

bool spread_fits_map(const SpreadOrder *order)
{
    g_autoptr(Owner) owner = owner_new();
    Drawing spread = { .order = order, .owner = owner };
    trees_make(&spread);
    return map_is_readable(&spread);
}

double spread_remark(Canvas *canvas, const char *text, double width, double top)
{
    g_autofree char *clean = font_printable(text);
    g_auto(GStrv) lines = font_wrap(g_strchug(clean), width - 2 * SPREAD_MARGIN, TEXT_SMALL * PEN_MM_PER_PT);

    Pen *pen = pen_new();
    guint count = g_strv_length(lines);
    for (guint i = 0; i < count; i++)
        pen_text(pen, &(PenFont){ .size = TEXT_SMALL, .colour = PEN_SOFT },
                 (Place){ SPREAD_MARGIN, top + 2 + i * PEN_LINE }, lines[i]);
    pen_finish(pen, canvas);
    return top + (count ? 0.8 : 0) + count * PEN_LINE;
}
