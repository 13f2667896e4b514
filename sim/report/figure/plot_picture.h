/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An overlay at the time of one publication: positions of its nodes, and which of them the publication reached. */
#pragma once
#include "graph/topology.h"
#include "report/figure/plot_setting.h"

typedef enum {
    PICTURE_REACHED,            /* without a publication: is up at the end of the run */
    PICTURE_CUT_OFF,            /* was up, but the publication did not reach it */
    PICTURE_DOWN,               /* was down when the publication was made, or went down before it arrived */
    PICTURE_SOURCE,
    PICTURE_ASIDE,              /* not a member of the group, or not yet part of the overlay */
} PictureState;

typedef struct { NodeId a, b; int cut; } PictureLink;          /* cut: number of failures that cut the link */

typedef struct {
    NodeId id;                  /* number of the node in the run */
    char *name;                 /* NULL if the node has only a number */
    PictureState state;
    int failures;               /* number of failures that keep the node down */
    bool crashed_later;         /* is PICTURE_DOWN, but was still up when the publication was made */
    bool absent;                /* has not joined the overlay yet */
    double latency;             /* ms from the publication to its first delivery; NaN if not reached */
    NodeId sender;              /* sender of the first delivery; NODE_NONE if not reached */
    double x, y;                /* position from 0 to 1, y downwards; set by plot_picture_place() */
    /* The breadth-first tree whose root is the source; only plot_picture.c uses these members. */
    NodeId parent;
    guint depth, children;
    bool unlinked;              /* has no link to its parent */
} PictureNode;

typedef struct {
    guint nodes;
    guint all;                  /* number of nodes before plot_picture_sample(); only plot_pictures() sets it */
    PictureNode *node;
    char *workload;             /* name of the workload that made the publication */
    gint64 number;              /* number of the publication in its workload; -1: no publication was made */
    double published;           /* time of the publication, s */
    bool unpublished;           /* the scenario has a workload, but its source was down for every publication */
    bool members_unknown;       /* some nodes in the state PICTURE_ASIDE are members that were cut off */
    bool partitioned;           /* the network was partitioned when the publication was made, or before it had spread */
    bool live;                  /* the overlay maintains itself, so `links` are those at the end of the run */
    guint paused;               /* number of the nodes that stood still when the publication was made */
    NodeId source;              /* node that published; NODE_NONE: no publication was made */
    GArray *links;              /* array of PictureLink */
} Picture;

Picture *plot_picture_new(guint nodes);
void plot_picture_free(Picture *picture);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Picture, plot_picture_free)

/* Reads the overlay of a run, and which nodes one publication reached.  Returns NULL if the run recorded no nodes.
 * If possible, uses the same publication as the picture `like` (may be NULL), so that the two can be compared.
 * Otherwise uses a typical publication, preferably one that was made during a failure. */
Picture *plot_picture_read(Samples *samples, gint64 run, const Picture *like);

/* Places the nodes in rings around the source, one ring per hop.  In a tree, the leaves are in the outermost ring,
 * and the same links and source give the same positions.  In a mesh, they follow the path of the publication. */
void plot_picture_place(Picture *picture);

/* Removes all but the `most` nodes that are nearest to the source, and the links of the removed nodes. */
void plot_picture_sample(Picture *picture, guint most);

/* Draws a topology into `file` (.svg, .pdf or .png), for `banyan topology --draw`.  On failure, returns false and sets
 * *error: SIM_ERROR_SYNTAX for any other extension, SIM_ERROR_TOPOLOGY if there are no links to draw, SIM_ERROR_MACHINE
 * if gnuplot fails. */
bool plot_picture_draw(const Topology *topology, const char *title, const char *file, GError **error);
