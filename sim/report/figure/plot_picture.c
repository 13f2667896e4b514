/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_picture.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"

Picture *plot_picture_new(guint nodes)
{
    Picture *picture = g_new0(Picture, 1);
    picture->nodes = nodes;
    picture->node = g_new(PictureNode, nodes);
    picture->source = NODE_NONE;
    picture->number = -1;
    picture->links = g_array_new(FALSE, TRUE, sizeof(PictureLink));
    for (guint i = 0; i < nodes; i++) picture->node[i] = (PictureNode){ .id = i, .latency = NAN, .sender = NODE_NONE };
    return picture;
}

void plot_picture_free(Picture *picture)
{
    for (guint i = 0; i < picture->nodes; i++) g_free(picture->node[i].name);
    g_free(picture->node);
    g_free(picture->workload);
    g_array_unref(picture->links);
    g_free(picture);
}

/* ---- a tree from the source ---- */

/* Makes a graph of the links.  With `by_path`, or if no links were recorded because the overlay is complete, a node
 * that was reached has only the links on which the publication came and went. */
static Graph *graph_of(const Picture *picture, bool by_path)
{
    guint count = 0;
    g_autofree NodeId *a = g_new(NodeId, picture->links->len + picture->nodes);
    g_autofree NodeId *b = g_new(NodeId, picture->links->len + picture->nodes);
    g_autofree bool *attached = g_new0(bool, picture->nodes);
    for (guint i = 0; i < picture->nodes && (by_path || !picture->links->len); i++) {
        attached[i] = i == picture->source || picture->node[i].sender != NODE_NONE;
        if (picture->node[i].sender != NODE_NONE) a[count] = i, b[count++] = picture->node[i].sender;
    }
    for (guint i = 0; i < picture->links->len; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        if (attached[link->a] && attached[link->b]) continue;
        if (attached[link->a] || attached[link->b]) attached[link->a] = attached[link->b] = true;
        a[count] = link->a, b[count++] = link->b;
    }
    return graph_new(picture->nodes, a, b, count);
}

static void visit(Picture *picture, NodeId node, NodeId parent)
{
    PictureNode *visited = &picture->node[node], *from = parent == NODE_NONE ? NULL : &picture->node[parent];
    visited->parent = parent;
    visited->depth = from ? from->depth + 1 : 0;
    visited->children = 0;
    if (from) from->children++;
}

/* Makes a breadth-first tree over all nodes with the source as its root: sets parent, depth and number of children of
 * each node.  If the overlay has separate parts, the source is also the parent of the first node of each other part.
 * Returns all nodes in the order of the tree, the source first. */
static NodeId *tree_of(Picture *picture, bool by_path)
{
    guint nodes = picture->nodes, count = 0;
    NodeId *order = g_new(NodeId, nodes), source = picture->source == NODE_NONE ? 0 : picture->source;
    g_autoptr(Graph) graph = graph_of(picture, by_path);
    g_autofree bool *seen = g_new0(bool, nodes);
    for (guint i = 0, next = 0; i < nodes; i++) {
        NodeId root = (source + i) % nodes;
        if (seen[root]) continue;
        seen[root] = true;
        visit(picture, order[count++] = root, i ? source : NODE_NONE);
        picture->node[root].unlinked = i > 0;
        for (; next < count; next++)
            for (uint32_t k = graph->first[order[next]]; k < graph->first[order[next] + 1]; k++) {
                NodeId to = graph->links[k].to;
                if (seen[to]) continue;
                seen[to] = true;
                visit(picture, order[count++] = to, order[next]);
            }
    }
    return order;
}

/* ---- positions of the nodes ---- */

/* True for a node without links, such as one that a live overlay has removed.  These are spread over the circle. */
static bool is_alone(const Picture *picture, NodeId node)
{
    return picture->node[node].unlinked && !picture->node[node].children;
}

/* Returns the angle of each node around the source; 1 is a full circle.  The leaves of the tree are spread evenly over
 * the circle.  Every other node gets the middle angle of the leaves below it. */
static double *angles_of(const Picture *picture, const NodeId *order)
{
    guint nodes = picture->nodes, alone = 0;
    double *angle = g_new0(double, nodes);
    g_autofree double *leaves = g_new0(double, nodes), *start = g_new0(double, nodes), *next = g_new0(double, nodes);
    for (guint i = nodes; i-- > 0;) {                       /* backwards: children before their parents */
        const PictureNode *node = &picture->node[order[i]];
        if (!node->children && !is_alone(picture, order[i])) leaves[order[i]] = 1;
        alone += is_alone(picture, order[i]);
        if (node->parent != NODE_NONE) leaves[node->parent] += leaves[order[i]];
    }
    for (guint i = 0, placed = 0; i < nodes; i++) {
        NodeId node = order[i], parent = picture->node[node].parent;
        if (parent != NODE_NONE) start[node] = next[parent], next[parent] += leaves[node];
        next[node] = start[node];
        angle[node] = is_alone(picture, node) ? (placed++ + 0.5) / alone
                                              : (start[node] + leaves[node] / 2) / fmax(leaves[order[0]], 1);
    }
    return angle;
}

typedef struct { NodeId node; double angle; } Seat;

static int by_angle(const void *a, const void *b)
{
    const Seat *x = a, *y = b;
    return x->angle != y->angle ? compare_doubles(&x->angle, &y->angle) : compare_u32(&x->node, &y->node);
}

/* Places `count` nodes in a ring; `inner` is the number of nodes inside the ring.  The area of the ring is proportional
 * to `count`.  To spread the nodes evenly, moves each along the ring by at most `most_shift` circles. */
static void place_ring(Picture *picture, Seat *seats, guint count, guint inner, double most_shift)
{
    double nodes = picture->nodes, r0 = sqrt(inner / nodes), r1 = sqrt((inner + count) / nodes);
    guint rows = (guint)fmax(1, round((r1 - r0) / sqrt(G_PI / nodes)));
    qsort(seats, count, sizeof *seats, by_angle);
    for (guint i = 0; i < count; i++) {
        guint row = rows > 2 ? i * 2 % rows + (rows % 2 == 0 && i * 2 / rows % 2) : i % rows;
        double radius = r0 + (r1 - r0) * (row + 0.5) / rows, angle = seats[i].angle;
        if (count > 3 * rows) angle += CLAMP((i + 0.5) / count - angle, -most_shift, most_shift);
        picture->node[seats[i].node].x = 0.5 + 0.5 * radius * sin(angle * 2 * G_PI);
        picture->node[seats[i].node].y = 0.5 - 0.5 * radius * cos(angle * 2 * G_PI);
    }
}

/* Moves two nodes apart if they are closer than `room`.  The source stays in the centre. */
static void push_apart(Picture *picture, NodeId a, NodeId b, double room)
{
    PictureNode *first = &picture->node[a], *second = &picture->node[b];
    double dx = second->x - first->x, dy = second->y - first->y;
    if (dx == 0 && dy == 0) dx = room / 100;
    double apart = sqrt(dx * dx + dy * dy), push = (room - apart) / apart / 2;
    if (push > 0 && first->parent != NODE_NONE) first->x -= push * dx, first->y -= push * dy;
    if (push > 0 && second->parent != NODE_NONE) second->x += push * dx, second->y += push * dy;
}

/* Moves each node towards its parent by the share `pull` of their distance, and then away from all that are
 * nearer than `room`. */
static void settle(Picture *picture, Seat *seats, double pull, double room)
{
    for (guint i = 0; i < picture->nodes; i++) {
        PictureNode *node = &picture->node[i];
        if (node->parent != NODE_NONE && !node->unlinked) {
            PictureNode *parent = &picture->node[node->parent];
            double share = pull * fmin(4.0 / parent->children, 1);      /* the children of a hub need room */
            double dx = share * (parent->x - node->x), dy = share * (parent->y - node->y);
            node->x += dx, node->y += dy;
            if (parent->parent != NODE_NONE) parent->x -= dx, parent->y -= dy;
        }
        seats[i] = (Seat){ i, node->x };
    }
    qsort(seats, picture->nodes, sizeof *seats, by_angle);          /* from left to right */
    for (guint i = 0; i < picture->nodes; i++)
        for (guint k = i + 1; k < picture->nodes && seats[k].angle - seats[i].angle < room; k++)
            push_apart(picture, seats[i].node, seats[k].node, room);
    for (guint i = 0; i < picture->nodes; i++) {
        PictureNode *node = &picture->node[i];
        double dx = node->x - 0.5, dy = node->y - 0.5, beyond = fmax(2 * sqrt(dx * dx + dy * dy), 1);
        node->x = 0.5 + dx / beyond, node->y = 0.5 + dy / beyond;
    }
}

/* True if the nodes that have links form nearly a tree. */
static bool is_nearly_tree(const Picture *picture)
{
    g_autofree bool *linked = g_new0(bool, picture->nodes);
    guint count = 0;
    for (guint i = 0; i < picture->links->len; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        count += (guint)!linked[link->a] + (guint)!linked[link->b];
        linked[link->a] = linked[link->b] = true;
    }
    return picture->links->len < 1.25 * count;
}

void plot_picture_place(Picture *picture)
{
    enum { PULLS = 40, ROUNDS = 50 };
    if (!picture->nodes) return;
    /* In a mesh, the rings follow the path of the publication, whose lines would otherwise cross. */
    bool is_tree = is_nearly_tree(picture);
    g_autofree NodeId *order = tree_of(picture, !is_tree);
    g_autofree double *angle = angles_of(picture, order);
    g_autofree Seat *seats = g_new(Seat, picture->nodes);
    guint rim = 0, inner = 1;
    for (guint i = 0; i < picture->nodes; i++) rim = MAX(rim, picture->node[i].depth);
    double twist = 0;           /* rotation of the ring; it grows, so that a chain of nodes becomes a spiral */
    for (guint ring = 1; ring <= rim; ring++) {
        guint count = 0;
        for (guint i = 1; i < picture->nodes; i++) {
            const PictureNode *node = &picture->node[order[i]];
            bool outermost = is_tree ? !node->children : is_alone(picture, order[i]);
            if ((outermost ? rim : node->depth) == ring) seats[count++] = (Seat){ order[i], angle[order[i]] };
        }
        if (count < 3 && is_tree) twist += sqrt(G_PI / picture->nodes) / (2 * G_PI * sqrt((inner + 0.5) / picture->nodes));
        for (guint i = 0; i < count; i++) seats[i].angle += twist;
        place_ring(picture, seats, count, inner, is_tree ? 0.02 : 0);
        inner += count;
    }
    picture->node[order[0]].x = picture->node[order[0]].y = 0.5;
    /* Many nodes that pull would crush each other.  In a tree, only nodes that touch move. */
    double pull = is_tree ? 0 : fmin(0.08, 10.0 / picture->nodes), room = (is_tree ? 0.66 : 0.86) / sqrt(picture->nodes);
    for (int i = 0; i < ROUNDS; i++) settle(picture, seats, pull * MAX(PULLS - i, 0) / PULLS, room);
}

/* ---- a part of a large overlay ---- */

void plot_picture_sample(Picture *picture, guint most)
{
    if (picture->nodes <= most) return;
    g_autofree NodeId *order = tree_of(picture, false);
    g_autofree NodeId *number = g_new(NodeId, picture->nodes);        /* new number of each node; NODE_NONE: removed */
    qsort(order, most, sizeof *order, compare_u32);
    for (guint i = 0; i < picture->nodes; i++) number[order[i]] = i < most ? i : NODE_NONE;
    for (NodeId i = 0; i < picture->nodes; i++) {
        PictureNode *node = &picture->node[i];
        if (node->sender != NODE_NONE) node->sender = number[node->sender];
        if (number[i] == NODE_NONE) g_free(node->name);
        else picture->node[number[i]] = *node;
    }
    guint links = 0;
    for (guint i = 0; i < picture->links->len; i++) {
        PictureLink link = g_array_index(picture->links, PictureLink, i);
        link.a = number[link.a];
        link.b = number[link.b];
        if (link.a != NODE_NONE && link.b != NODE_NONE) g_array_index(picture->links, PictureLink, links++) = link;
    }
    g_array_set_size(picture->links, links);
    if (picture->source != NODE_NONE) picture->source = number[picture->source];
    picture->nodes = most;
}
