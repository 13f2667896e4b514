/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys loss = link(COLUMN) and link-bandwidth of [network]; see network/file_links.h. */
#pragma once
#include "scenario/make.h"

/* True if this key of a section has the value link(…), which names a column of the overlay's file. */
bool is_link_column(const Section *section, const char *key);

/* Hides these values from params_fill().  Call it before [network] is filled. */
void file_links_defer(const Making *making);

/* Adds the rules of the links, or notes the columns that are not used.  Call it after fits_network(). */
void file_links_fill(const Making *making);

/* Frees all rules, also those of sections. */
void network_links_free(NetworkSettings *network);

/* Returns a name such as "Bonn-Ulm" for messages.  Free it. */
char *file_link_name(const Topology *topology, NodeId a, NodeId b);
