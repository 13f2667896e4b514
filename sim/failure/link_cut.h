/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `links` of the failure `link-cut`, whose ends can be sets of nodes. */
#pragma once
#include "core/variant.h"

#define LINK_ARROW "->"

/* A link of which at least one end is a set, or which is cut in only one direction. */
typedef struct {
    Nodes ends[2];
    bool is_one_way; /* only the messages from the first end to the second are dropped */
} SetLink;

bool link_cut_is_links(const Param *param);

/* Returns the links (SetLink) that have a set or an arrow; NULL if the failure has none, or is of another kind.  The
 * configuration owns the array. */
const GArray *link_cut_set_links(const Variant *kind, const void *config);

/* Returns the next hyphen from `from` on that is outside parentheses and double quotes; NULL if there is none. */
const char *link_next_hyphen(const char *from);

/* Returns what joins the ends of a link at this hyphen: LINK_ARROW or "-". */
const char *link_separator(const char *hyphen);

/* Reads a node, a range, all, nodes(NAME), members(GROUP), or a list in parentheses.  Clear the result. */
bool link_end_read(const char *text, Nodes *end);

/* ---- for the key as it is written, with the names of nodes ---- */

bool links_have_sets(const char *links); /* or arrows */

/* Returns the two ends of a link; NULL if only the names of the nodes can tell where the first ends.  Free them. */
char **link_written_ends(const char *link);

#define LINK_FORMS \
    "write two different nodes, for example 0-5, or two sets, as in place(east)-place(west) or 0..9-10..19; " \
    "0->5 cuts one direction"
