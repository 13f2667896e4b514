/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Routes the links of a map around its nodes.  A link through a node would read as two links to that node.
 *
 * Each link takes the flattest curve of a fixed family that keeps its distance from all other nodes. */
#include <math.h>

#include "figure/spread/spread_private.h"

enum {
    PIECES = 16,            /* straight pieces of a bent link */
    BEND_STEPS = 8,         /* to each side, for each control point */
    ROUTED_NODES_MAX = 150, /* larger maps have no room between their nodes */
    ROUTED_LINKS_MAX = 600,
};

#define CLEARANCE 1.35    /* between a link and the middle of a node, relative to its radius */
#define CLEARANCE_MIN 0.3 /* and between the link and the edge of the node, mm */

/* A link whose route is being chosen. */
typedef struct {
    const PlacedMap *map;
    double clearance;
    GArray *obstacles; /* array of Place: the nodes that some curve could touch */
} Routing;

static bool is_straight(const Route *route)
{
    return route->bends[0] == 0 && route->bends[1] == 0;
}

Place route_point(const Route *route, double t)
{
    double dx = route->to.x - route->from.x, dy = route->to.y - route->from.y;
    double aside = 0; /* relative to the length */
    if (!is_straight(route))
        aside = 3 * t * (1 - t) * ((1 - t) * route->bends[0] + t * route->bends[1]) / hypot(dx, dy);
    return (Place){ route->from.x + t * dx - aside * dy, route->from.y + t * dy + aside * dx };
}

void route_draw(Pen *pen, Stroke stroke, const char *colour, const Route *route)
{
    int pieces = is_straight(route) ? 1 : PIECES;
    for (int i = 0; i < pieces; i++)
        pen_line(pen, stroke, colour, route_point(route, (double)i / pieces),
                 route_point(route, (double)(i + 1) / pieces));
}

static double distance_to_segment(Place point, Place a, Place b)
{
    double dx = b.x - a.x, dy = b.y - a.y;
    double t = ((point.x - a.x) * dx + (point.y - a.y) * dy) / fmax(dx * dx + dy * dy, 1e-12);
    t = CLAMP(t, 0, 1);

    double x = a.x + t * dx - point.x, y = a.y + t * dy - point.y;
    return sqrt(x * x + y * y);
}

static bool is_inside(const PlacedMap *map, Place at)
{
    return at.x >= map->corner.x && at.x <= map->opposite.x && at.y >= map->corner.y && at.y <= map->opposite.y;
}

/* The distance from a route to the nearest obstacle, up to the clearance; -1 if it leaves the panel. */
static double room_of(const Routing *routing, const Route *route)
{
    double room = routing->clearance;
    Place from = route->from;
    for (int i = 1; i <= PIECES; i++) {
        Place to = route_point(route, (double)i / PIECES);
        if (!is_straight(route) && i < PIECES && !is_inside(routing->map, to))
            return -1;

        for (guint k = 0; k < routing->obstacles->len; k++)
            room = fmin(room, distance_to_segment(g_array_index(routing->obstacles, Place, k), from, to));
        from = to;
    }
    return room;
}

/* Tries curves of growing depth, arcs before S-curves.  If none is clear, takes the one that keeps most distance. */
static Route best_route(const Routing *routing, Route straight)
{
    Route best = straight;
    double most = room_of(routing, &straight);
    for (int depth = 1; depth <= BEND_STEPS && most < routing->clearance; depth++)
        for (int i = 0; i < 4 * (2 * depth + 1) && most < routing->clearance; i++) {
            double step = i % 2 ? -routing->clearance / 2 : routing->clearance / 2;
            int deep_end = i / 2 % 2, other_depth = depth - i / 4;

            Route route = straight;
            route.bends[deep_end] = step * depth;
            route.bends[1 - deep_end] = step * other_depth;
            double room = room_of(routing, &route);
            if (room > most) {
                most = room;
                best = route;
            }
        }
    return best;
}

static Route route_of(const PlacedMap *map, const PictureLink *link)
{
    Route straight = { map->at[link->a], map->at[link->b], { 0, 0 } };
    g_autoptr(GArray) obstacles = g_array_new(FALSE, FALSE, sizeof(Place));
    Routing routing = { map, fmax(CLEARANCE * map->radius, map->radius + CLEARANCE_MIN), obstacles };

    for (NodeId v = 0; v < map->picture->nodes; v++) {
        Place at = map->at[v];
        double to_ends = fmin(distance_to_segment(at, straight.from, straight.from),
                              distance_to_segment(at, straight.to, straight.to));

        /* No curve can avoid a node that touches an end of the link. */
        if (to_ends > routing.clearance &&
            distance_to_segment(at, straight.from, straight.to) < (1 + BEND_STEPS / 2.0) * routing.clearance)
            g_array_append_val(obstacles, at);
    }
    return best_route(&routing, straight);
}

Route *map_routes(const PlacedMap *map)
{
    const GArray *links = map->picture->links;
    bool has_room = map->picture->nodes <= ROUTED_NODES_MAX && links->len <= ROUTED_LINKS_MAX;

    Route *routes = g_new(Route, links->len + 1);
    for (guint i = 0; i < links->len; i++) {
        const PictureLink *link = &g_array_index(links, PictureLink, i);
        routes[i] = has_room ? route_of(map, link) : (Route){ map->at[link->a], map->at[link->b], { 0, 0 } };
    }
    return routes;
}
