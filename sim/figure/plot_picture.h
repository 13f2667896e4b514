/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An overlay at the time of one publication: positions of its nodes, and which of them the publication reached. */
#pragma once
#include "graph/topology.h"
#include "figure/plot_setting.h"

typedef enum {
    PICTURE_REACHED,            /* without a publication: is up at the end of the run */
    PICTURE_CUT_OFF,            /* was up, but the publication did not reach it */
    PICTURE_DOWN,               /* was down when the publication was made, or went down before it arrived */
    PICTURE_SOURCE,
    PICTURE_ASIDE,              /* not a member of the group */
} PictureState;

typedef struct {
    NodeId a, b;                /* a < b */
    int cut;                    /* number of failures that cut the link */
    bool is_new;                /* the overlay lacks it, but it carried a first copy, as after a repair */
} PictureLink;

typedef struct {
    NodeId id;                  /* number of the node in the run */
    char *name;                 /* NULL if the node has only a number */
    const char *site;           /* from g_intern_string(); NULL if the network has no sites */
    PictureState state;
    int failures;               /* number of failures that keep the node down */
    bool crashed_later;         /* is PICTURE_DOWN, but was still up when the publication was made */
    double latency;             /* ms from the publication to its first delivery; NaN if not reached */
    double arrival;             /* ms until its first copy, also if that came late or to a relay; NaN: none came */
    NodeId sender;              /* sender of the first copy; NODE_NONE if none came */
    guint hops;                 /* of the first copy */
    bool apart;                 /* a partition separated it from the source */
    double x, y;                /* coordinates, y upwards; only if Picture.placed */
} PictureNode;

typedef struct {
    guint nodes;
    PictureNode *node;
    const char *workload;       /* name of the workload that made the publication; interned */
    gint64 number;              /* number of the publication in its workload; -1: no publication was made */
    double published;           /* time of the publication, s */
    guint expected;             /* number of the members that were up then, without the source */
    guint members_down;         /* number of the members of a group that were down then; 0 if they are not listed */
    double copies;              /* number of copies that were sent; NaN: not known */
    double reach;               /* its delivery ratio */
    double mean;                /* mean delivery ratio of such publications in all runs; NaN: not known */
    double deadline;            /* s; NaN: none */
    double failure_left;        /* s until the failure ends during which it was made; NaN: none, or it does not end */
    bool during;                /* it was made during a failure, and earlier publications were not */
    bool before;                /* it had spread before the first failure of the run */
    bool by_standby;            /* its source had taken the stream over */
    bool grouped;               /* it is for a group, and not for all nodes */
    bool placed;                /* all nodes have coordinates */
    bool unpublished;           /* the scenario has a workload, but its source was down for every publication */
    bool members_unknown;       /* some nodes in the state PICTURE_ASIDE are members that were cut off */
    bool partitioned;           /* the network was partitioned when the publication was made, or before it had spread */
    bool has_only_paths;        /* the overlay is complete, and `links` has only those with a first copy */
    bool live;                  /* the overlay maintains itself, so `links` are those of one moment */
    guint members_left;         /* number of the members that unsubscribed before their copy arrived */
    guint paused;               /* number of the nodes that stood still when the publication was made */
    const char *failed_domains; /* the result of failed_domains() at the publication */
    NodeId source;              /* node that published; NODE_NONE: no publication was made */
    GArray *links;              /* array of PictureLink, sorted */
} Picture;

Picture *plot_picture_new(guint nodes);
void plot_picture_free(Picture *picture);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Picture, plot_picture_free)

/* The order of Picture.links, for qsort() and bsearch(). */
int picture_links_compare(const void *x, const void *y);

/* Returns the link between two nodes; NULL if there is none. */
PictureLink *plot_picture_link(const Picture *picture, NodeId a, NodeId b);

/* The graph of the links.  If there are none, as in a complete overlay, it has the paths of the first copies. */
Graph *plot_picture_graph(const Picture *picture);

/* Chooses the publication that pictures of these runs show: of those that all of them have recorded, the one whose
 * reach is nearest to the means, if possible during a failure.  With `seeks_harm`, a failure in mid-stream gets its
 * earliest publication with the lowest reach instead.  Returns a picture without nodes that names it. */
Picture *plot_picture_typical(Samples *samples, const gint64 *runs, guint count, bool seeks_harm);

/* Reads the overlay of a run, and which nodes one publication reached.  Returns NULL if the run recorded no nodes.
 * Shows the publication of the picture `like` if the run has recorded it, and else a typical one.  `like` may be
 * NULL. */
Picture *plot_picture_read(Samples *samples, gint64 run, const Picture *like);

/* Adds the links that carried a first copy, but that a static overlay lacks. */
void plot_picture_add_new_links(Picture *picture);

/* A complete overlay has no stored links.  Gives it those that carried a first copy. */
void plot_picture_add_paths(Picture *picture);

/* Gives the nodes coordinates if they have none: those of graph_layout(). */
void plot_picture_place(Picture *picture);

/* Sets x[i] and y[i] to the place of each node in a frame from 0 to 1, y downwards.  Returns the height of the frame
 * divided by its width.  The picture must be placed. */
double plot_picture_frame(const Picture *picture, double *x, double *y);

/* Removes the nodes for which `removed` is true, and their links.  The others keep their order and their `id`. */
void plot_picture_remove(Picture *picture, const bool *removed);

/* Removes all but the `most` nodes that are nearest to the source, and the links of the removed nodes. */
void plot_picture_sample(Picture *picture, guint most);

/* Draws a topology into `file` (.svg, .pdf or .png), for `banyan topology --draw`.  On failure, returns false and sets
 * *error: SIM_ERROR_SYNTAX for any other extension, SIM_ERROR_TOPOLOGY if there are no links to draw, SIM_ERROR_MACHINE
 * if gnuplot fails. */
bool plot_picture_draw(const Topology *topology, const char *title, const char *file, GError **error);
