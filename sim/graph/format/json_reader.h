/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the reader of JSON and YAML (format_json.c). */
#pragma once

#include "core/table/members.h"
#include "graph/format/draft.h"

/* json_shape.c: decides which shape of a graph a value in JSON has, if any. */

#define JSON_SHAPES \
    "write {\"nodes\": […], \"links\": [{\"source\": …, \"target\": …}]}, a list of such links, " \
    "{\"nodes\": [{\"id\": …, \"peers\": […]}]}, or {\"a\": [\"b\"], \"b\": []} with each node as a key"

#define JSON_PARTS "nodes|edges|links" /* an object with one of these members is a graph */

/* Sets `ends` to the two nodes of a link such as {"source": …, "target": …}.  False if it has no such members. */
bool json_link_ends(JsonObject *link, JsonNode *ends[2]);

/* Returns the first graph of {"graphs": […]}, as the JSON Graph Format has it; or NULL. */
JsonNode *json_first_graph(JsonObject *object);

/* True if the object, or the graph that it wraps, has a list of links beside nodes or other collections. */
bool json_is_more_than_table(JsonObject *object);

/* Returns a key such as "neighbors" whose value is a text, at most `depth` levels below `value`; or NULL. */
const char *json_text_for_list(JsonNode *value, unsigned depth);

/* Returns the name of the member in which a node lists its peers; NULL if it has none. */
const char *json_peers_key(JsonNode *node);

/* True for a list or an object of nodes, some of which list their peers. */
bool json_has_peers(JsonNode *nodes);

/* True for an object that maps each node to its neighbors. */
bool json_is_adjacency(JsonObject *map);

/* True for an object with lists of names, as {"hub": ["x", "y"]}, unless they look like the columns of a table. */
bool json_may_be_adjacency(JsonObject *map);

/* True if each key has a value for each key, also for itself. */
bool json_is_full_matrix(JsonObject *map);

/* Returns NaN if the element is missing or not a number. */
double json_number_at(JsonArray *row, guint i);

/* True for `size` lists of `size` numbers. */
bool json_is_square(JsonArray *rows, guint size);

/* True for a square list of lists of numbers that is no list of links. */
bool json_is_matrix(JsonArray *rows);

/* False if a list has rows that are unlikely to be links: places, or the numbers of a matrix or a table. */
bool json_are_links(JsonArray *rows);

/* Returns the name of the member that has the data, if the object only wraps it; else NULL. */
const char *json_wrapped_key(JsonObject *object);

/* json_arrows.c: what a graph in JSON says about the directions of its links. */

/* Takes the default direction from a graph, or from an object that wraps one.  `object` may be NULL. */
void json_read_graph_way(Draft *draft, JsonObject *object);

/* Takes the direction of the last link from its object, which may be NULL. */
void json_read_link_way(Draft *draft, JsonObject *link);

/* json_lists.c: applies the rules of peer_lists.h to the lists in JSON and YAML. */

/* Returns false if each value is one node.  Adds the note, and replaces nested lists of nodes by flat ones.
 * `values` has a JsonNode or NULL for each owner. */
bool json_lists_settle(Draft *draft, const GPtrArray *owners, const GPtrArray *values, const char *title);

/* The same for the peers of `nodes`, but only if some are nested.  Returns false if it has changed nothing. */
bool json_lists_flatten_peers(Draft *draft, const GPtrArray *ids, const GPtrArray *nodes);
