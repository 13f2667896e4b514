/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A topology that is being read: nodes and links in the order of the file.
 *
 * Used only by the readers of graph/format/.  A reader adds nodes and links with their
 * attributes; draft_finish() turns them into a topology.
 */
#pragma once
#include "core/text.h"
#include "graph/format/load.h"

/* An attribute with its values for all nodes, or for all links.  The values are numbers or texts.  If all texts contain
 * numbers, draft_finish() converts them. */
typedef struct {
    char *name;
    GArray *values;             /* array of double; `values` is NULL in a column of texts */
    GPtrArray *texts;           /* array of char *; NULL in a column of numbers.  A missing value is NULL, or is beyond
                                 * the end of the array */
} DraftColumn;

typedef struct { NodeId a, b; } DraftLink;

typedef struct {
    Text *text;                 /* the file; owned by the caller */
    GArray *ids;                /* array of uint64_t: the id of each node; its length is the number of nodes */
    GHashTable *by_id;          /* maps an id to the index of its node + 1; for draft_node() */
    GHashTable *by_name;        /* maps an id that is a text to the index of its node + 1; for draft_named_node() */
    GPtrArray *names;           /* array of char *, one per node, NULL for a node without a name; empty if the
                                 * format has no names */
    GArray *x, *y;              /* array of double, one per node, NaN if unknown; empty if the format has no
                                 * coordinates */
    bool geographic;            /* x is the longitude, y the latitude, in degrees */
    bool directed;              /* links have a direction, from a to b */
    GArray *links;              /* array of DraftLink */
    GPtrArray *columns,         /* array of DraftColumn *: attributes of the links */
              *attributes;      /* array of DraftColumn *: attributes of the nodes */
    bool full;                  /* true if the file has too many attributes, so that some are ignored */
    GStringChunk *strings;      /* memory of all texts */
    GString *notes;
} Draft;

/* One function per format, such as format_gml().  It reads the whole text into a draft.  Returns false and sets *error
 * for a text in another format. */
#define FORMAT_FUNCTION(constant, function, name) bool format_##function(Text *text, Draft *draft, GError **error);
TOPOLOGY_FORMAT_LIST(FORMAT_FUNCTION)

Draft *draft_new(Text *text);
void draft_free(Draft *draft);

/* Adds a node whose id is a number.  Returns false and sets *error if the id is repeated. */
bool draft_node(Draft *draft, uint64_t id, GError **error);
bool draft_named_node(Draft *draft, const char *id, GError **error);

/* Returns the node with this text id.  Adds the node if it is new. */
NodeId draft_mention(Draft *draft, const char *id);

/* Find a node by its id, which is a number or a text.  Return false and set *error if there is none. */
bool draft_find_id(const Draft *draft, uint64_t id, NodeId *out, GError **error);
bool draft_find_name(const Draft *draft, const char *id, NodeId *out, GError **error);

/* Adds the coordinates of the node that was added last. */
void draft_place(Draft *draft, double x, double y);

void draft_link(Draft *draft, NodeId a, NodeId b);
/* Adds a link between two nodes whose ids are texts.  Returns false and sets *error if an id is NULL or unknown. */
bool draft_named_link(Draft *draft, const char *from, const char *to, GError **error);

/* Sets an attribute of the last node if `node` is true, else of the last link.  If the attribute already has a value,
 * keeps this value and returns false.  Only the first ATTRIBUTES_MOST attributes are stored. */
enum { ATTRIBUTES_MOST = 500 };
bool draft_text(Draft *draft, bool node, const char *name, const char *value);

/* Sets an attribute of any node; a new value replaces the old one. */
void draft_replace_text(Draft *draft, NodeId node, const char *name, const char *value);

/* Adds a column of numbers for the links.  Call draft_value() once per link and column. */
DraftColumn *draft_column(Draft *draft, const char *name);
void draft_value(DraftColumn *column, double value);
void draft_note(Draft *draft, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* A link between numbered nodes, for formats without a list of nodes. */
typedef struct { uint64_t a, b; } IdPair;

/* Adds a node for each id in `pairs` (an array of IdPair), in ascending order, and a link for each pair.  The ids can
 * be large numbers. */
void links_number(Draft *draft, const GArray *pairs);

/* Sets names and coordinates from the attributes of the nodes, for example `label`, `Longitude`
 * and `Latitude`, and converts columns of texts to numbers.  Part of draft_finish(). */
void draft_interpret(Draft *draft);

/* Converts the draft to a topology; afterwards only draft_free() is allowed.  Returns NULL and sets *error
 * (SIM_ERROR_TOPOLOGY) if there are no nodes or too many links.  The time is
 * O(links log(degree)). */
Topology *draft_finish(Draft *draft, GError **error);
