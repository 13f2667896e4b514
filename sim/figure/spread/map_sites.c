/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Groups the nodes of a map by site: the sites are boxes in a grid, and the nodes of each form a ring. */
#include <math.h>
#include <string.h>

#include "figure/spread/spread_private.h"

enum {
    SITES_MOST = 16,      /* more boxes have no room for their names */
    RING_NODES_MOST = 72, /* on a ring as wide as the panel; more would touch each other */
};

/* Shares of a grid cell. */
#define BOX_MARGIN 0.05
#define RING_RADIUS 0.36

#define RING_TWIST 0.2 /* radians; without it, links between sites pass through the nodes of others */
#define BOX_COLOUR "#b9c0c9"

#define NAME_OFFSET (TEXT_TINY * PEN_MM_PER_PT * 0.6) /* from a box to the middle of its name, mm */

/* The sites, in the order of their first nodes. */
typedef struct {
    const char *names[SITES_MOST];
    guint sizes[SITES_MOST];
    guint count; /* 0: the picture has no sites, or too many */
    guint columns, rows;
} SiteGrid;

/* Returns grid->count for a new site.  Names are interned, so their pointers can be compared. */
static guint site_index(const SiteGrid *grid, const char *name)
{
    guint site = 0;
    while (site < grid->count && grid->names[site] != name)
        site++;
    return site;
}

static SiteGrid grid_of(const Picture *picture)
{
    SiteGrid grid = { .columns = 1, .rows = 1 };
    for (NodeId v = 0; v < picture->nodes; v++) {
        guint site = site_index(&grid, picture->node[v].site);
        if (!picture->node[v].site || site == SITES_MOST)
            return (SiteGrid){ .columns = 1, .rows = 1 };

        grid.names[site] = picture->node[v].site;
        grid.sizes[site]++;
        grid.count = MAX(grid.count, site + 1);
    }

    while (grid.columns * grid.columns < grid.count)
        grid.columns++;
    while (grid.rows * grid.columns < grid.count)
        grid.rows++;
    return grid;
}

bool map_groups_sites(const Picture *picture)
{
    SiteGrid grid = grid_of(picture);
    for (guint site = 0; site < grid.count; site++)
        if (grid.sizes[site] * grid.columns > RING_NODES_MOST)
            return false;
    return grid.count > 1;
}

/* In cells.  An incomplete last row is centred. */
static Place cell_centre(const SiteGrid *grid, guint site)
{
    guint row = site / grid->columns;
    guint in_row = MIN(grid->columns, grid->count - row * grid->columns);
    return (Place){ site % grid->columns + 0.5 + (grid->columns - in_row) / 2.0, row + 0.5 };
}

double map_sites_layout(const Picture *picture, Place *at)
{
    SiteGrid grid = grid_of(picture);
    guint placed[SITES_MOST] = { 0 };

    for (NodeId v = 0; v < picture->nodes; v++) {
        guint site = site_index(&grid, picture->node[v].site);
        g_assert(site < grid.count);
        Place centre = cell_centre(&grid, site);

        /* The first nodes are the gateways of an overlay by site, so they face the other sites. */
        double inwards = atan2(grid.rows / 2.0 - centre.y, grid.columns / 2.0 - centre.x);
        double angle = inwards + RING_TWIST + 2 * G_PI * placed[site]++ / grid.sizes[site];
        double radius = grid.sizes[site] > 1 ? RING_RADIUS : 0;
        at[v] =
            (Place){ (centre.x + radius * cos(angle)) / grid.columns, (centre.y + radius * sin(angle)) / grid.rows };
    }
    return (double)grid.rows / grid.columns;
}

static void box_draw(Pen *pen, Place corner, Place opposite)
{
    const Place corners[] = { corner, { opposite.x, corner.y }, opposite, { corner.x, opposite.y }, corner };
    for (size_t i = 1; i < G_N_ELEMENTS(corners); i++)
        pen_line(pen, STROKE_THIN, BOX_COLOUR, corners[i - 1], corners[i]);
}

bool map_site_is_numbered(const char *name)
{
    return !name[strspn(name, G_CSET_DIGITS)];
}

static void name_draw(Pen *pen, const char *name, Place corner, Place opposite, bool name_below)
{
    g_autofree char *whole = g_strconcat(map_site_is_numbered(name) ? "site " : "", name, NULL);
    g_autofree char *label = pen_fit(whole, TEXT_TINY, opposite.x - corner.x);
    Place at = { corner.x, name_below ? opposite.y + NAME_OFFSET : corner.y - NAME_OFFSET };
    pen_text(pen, &(PenFont){ .size = TEXT_TINY, .colour = PEN_SOFT, .halo = true }, at, label);
}

void map_sites_draw(Pen *pen, const Picture *picture, Place origin, Place size)
{
    SiteGrid grid = grid_of(picture);
    Place cell = { size.x / grid.columns, size.y / grid.rows };
    double half = 0.5 - BOX_MARGIN;

    for (guint site = 0; site < grid.count; site++) {
        Place centre = cell_centre(&grid, site);
        Place corner = { origin.x + (centre.x - half) * cell.x, origin.y + (centre.y - half) * cell.y };
        Place opposite = { origin.x + (centre.x + half) * cell.x, origin.y + (centre.y + half) * cell.y };
        box_draw(pen, corner, opposite);

        /* The name of an inner row needs room between two boxes. */
        guint row = site / grid.columns;
        bool is_last = row > 0 && row == grid.rows - 1;
        if (row == 0 || is_last || 2 * BOX_MARGIN * cell.y >= NAME_OFFSET)
            name_draw(pen, grid.names[site], corner, opposite, is_last);
    }
}
