/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws how one publication spread, with a panel for each picture: as a map of the overlay where that can be read,
 * and otherwise as a cascade over time, which works at any size.
 *
 * A picture (Picture) is the data of one publication in one run: the overlay, and the state and first copy of each
 * node. */
#pragma once
#include "figure/canvas.h"
#include "figure/plot_picture.h"
#include "report/paint.h"

enum { SPREAD_PANELS_MOST = 8 };

typedef struct {
    Picture *picture; /* a map of a large overlay keeps only the nodes near the source */
    const char *name;
    Paint paint;
} SpreadPanel;

typedef enum {
    SPREAD_STATE,    /* the nodes have the colour of their panel */
    SPREAD_LATENCY,  /* on a map, their shades show when they were reached */
    SPREAD_DEGREE,   /* always a map; the shades show the numbers of neighbors */
    SPREAD_TOPOLOGY, /* a map without counts and legend */
} SpreadShade;

typedef struct {
    const SpreadPanel *panels;
    guint count; /* 1 to SPREAD_PANELS_MOST */
    SpreadShade shade;
    double width; /* mm */
    double top;   /* where the drawing begins on the canvas, mm */
} SpreadOrder;

/* Draws the panels, and returns where they end, in mm; that is at most about 175 mm below `top`.  Adds sentences for a
 * caption to `key`, each after a space. */
double spread_draw(Canvas *canvas, const SpreadOrder *order, GString *key);

/* True if a publication in these panels can be read as a map. */
bool spread_fits_map(const SpreadOrder *order);

/* True if maps of the panels have names of nodes or sites, for which each needs the width of a column. */
bool spread_has_names(const SpreadOrder *order);

/* Writes a text in small letters below `top`, in lines that fit into `width`.  Returns where it ends; all in mm. */
double spread_remark(Canvas *canvas, const char *text, double width, double top);

/* True if the heading of a panel adds the mean delivery ratio, because that of its publication differs. */
bool spread_shows_mean(const Picture *picture);
