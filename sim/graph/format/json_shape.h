/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides which shape of a graph a value in JSON has, if any.  Used only by format_json.c. */
#pragma once

#include "core/table/json.h"

#define JSON_SHAPES "write {\"nodes\": […], \"links\": [{\"source\": …, \"target\": …}]}, a list of such links, " \
                    "{\"nodes\": [{\"id\": …, \"peers\": […]}]}, or {\"a\": [\"b\"], \"b\": []} with each node as a key"

/* Returns the name of the member in which a node lists its peers; NULL if it has none. */
const char *json_peers_key(JsonNode *node);

/* True for a list or an object of nodes, some of which list their peers. */
bool json_has_peers(JsonNode *nodes);

/* True for an object that maps each node to its neighbors. */
bool json_is_adjacency(JsonObject *map);

/* True for an object whose neighbors are no keys, as {"hub": ["x", "y"]}, unless it looks like a table or settings. */
bool json_may_be_adjacency(JsonObject *map);

/* True for a square list of lists of numbers that is no list of links. */
bool json_is_matrix(JsonArray *rows);

/* False if a list has rows that are hardly links: places, or the numbers of a matrix or a table. */
bool json_are_links(JsonArray *rows);

/* Returns the name of the member that has the data, if the object only wraps it; else NULL. */
const char *json_wrapped_key(JsonObject *object);
