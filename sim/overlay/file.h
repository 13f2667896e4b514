/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a scenario needs to know about an overlay from a file, to match its nodes with those of other files. */
#pragma once
#include "graph/format/nodes.h"
#include "overlay/overlay.h"

typedef enum { NUMBERS_POSITION, NUMBERS_FILE } Numbering;

/* The configuration of the overlay owns all members. */
typedef struct {
    char *path;
    const Topology *used; /* the nodes and links that runs use */
    uint64_t *numbers;    /* the file's number of each used node; NULL: the file has no such numbers */
    Names *names, *ids;   /* of the used nodes; NULL if Topology has none */
    GraphDetails details;
    bool directed;       /* publications follow the arrows */
    bool ignores_arrows; /* the file seems to mean its directions, but the scenario does not mention them */
} OverlayFile;

/* Returns NULL if the overlay is of another kind, or if `config` is NULL. */
const OverlayFile *overlay_file_of(const Variant *kind, const void *config);

/* Returns a share or bit/s for each of used->graph->links; NULL after an error.  The configuration owns the array. */
const double *overlay_file_values(const OverlayFile *file, const LinkQuantity *quantity, GError **error);
