/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A topology that is being read: nodes and links in the order of the file.
 *
 * Used only by the readers of graph/format/.  A reader adds nodes and links with their
 * attributes; draft_finish() turns them into a topology.  Functions that fail return false and set the draft's error.
 */
#pragma once
#include "core/owner.h"
#include "core/text.h"
#include "graph/edges.h"
#include "graph/format/load_guess.h"
#include "graph/format/nodes.h"

#define CHOOSE_ENDS "table(FILE, from = COLUMN, to = COLUMN)"

enum { LINK_VALUES_MOST = 8 };          /* without titles, a longer row is no link */

/* The direction in which a link from a to b leads.  WAY_OF_FILE: the link itself has no mark. */
typedef enum { WAY_OF_FILE, WAY_FORWARD, WAY_BACK, WAY_BOTH } LinkWay;

/* An attribute with its values for all nodes, or for all links.  The values are numbers or texts.  If all texts contain
 * numbers, draft_finish() converts them. */
typedef struct {
    char *name;
    GArray *values;             /* array of double; NULL if the values are texts */
    GPtrArray *texts;           /* array of char *; NULL if the values are numbers.  Missing texts at the end can be
                                 * left out; other missing texts are NULL */
} DraftColumn;

typedef struct {
    Owner *owner;               /* of the arrays and tables below */
    Text *text;                 /* the file; owned by the caller */
    GError **error;             /* receives the error if reading fails */
    GArray *ids;                /* array of uint64_t: the id of each node; its length is the number of nodes */
    GHashTable *by_id;          /* maps a numeric id to (node number + 1) */
    GHashTable *by_name;        /* maps a text id to (node number + 1) */
    GPtrArray *names;           /* array of char *: the name of each node, or NULL; empty if there are no names */
    GArray *x, *y;              /* arrays of double: the coordinates of each node, or NaN; empty if there are none */
    bool geographic;            /* x is the longitude, y the latitude, in degrees */
    bool directed;              /* links have a direction, from a to b */
    bool arrows;                /* the file says so itself; a table only has a first and a second column */
    bool ignores_marks;         /* the members of a link are only its attributes, even one such as `directed` */
    bool follows_arrows;        /* the scenario has directed = yes */
    double no_link;             /* as in GraphOptions */
    bool is_matrix, has_no_link;        /* these three as in GraphDetails */
    double placeholder;
    LinkWay declared;           /* of the links without a mark; WAY_OF_FILE: forward if `directed` is true, else both */
    GByteArray *ways;           /* a LinkWay for each link; missing elements are WAY_OF_FILE */
    Edges links;
    GPtrArray *columns,         /* array of DraftColumn *: attributes of the links */
              *attributes;      /* array of DraftColumn *: attributes of the nodes */
    GPtrArray *details;         /* like `attributes`, but they never give names or coordinates */
    GArray *lines;              /* array of unsigned: the line in which each node was added */
    GArray *link_lines;         /* the same for the links, or 0 if unknown; NULL without GraphOptions.quantity */
    GHashTable *value_lines;    /* with `link_lines`, in JSON and YAML: see json_load_lines(); else NULL */
    GArray *table_lines;        /* the same for json_table_lines() */
    const TableSource *source;  /* the columns that the user has chosen; may be NULL */
    bool typed;                 /* the names of the nodes come from a table or list that people edit */
    bool guessed;               /* neither the user nor a word in the file has said what its lines or lists mean */
    const char *rival;          /* for a guess: another reading, and how to choose it; may be NULL */
    TableEvidence evidence;
    char *short_row;            /* from suspects_short_row(); may be NULL */
    bool has_suspects, has_untitled_values;     /* as in GraphDetails */
    bool ambiguous;             /* `rival` applies even if the user has set the format */
    bool stakes;                /* some node that lists its peers has a stake */
    bool full;                  /* true if the file has too many attributes, so that some are ignored */
    GStringChunk *strings;      /* memory of all names and texts */
    GString *notes;
} Draft;

/* One function per format, such as format_gml().  It reads the whole text into the draft. */
#define FORMAT_FUNCTION(constant, function, name) bool format_##function(Draft *draft);
TOPOLOGY_FORMAT_LIST(FORMAT_FUNCTION)

/* For formats in which each link can have its own direction. */
void draft_link_way(Draft *draft, size_t link, LinkWay way);

/* Returns the direction of a link, which is never WAY_OF_FILE. */
LinkWay draft_way_of(const Draft *draft, size_t link);

/* Returns what a column or member such as `type` or `directed` says with this value, which may be NULL. */
LinkWay link_way_of_mark(const char *key, const char *value);

/* Returns Topology.against for the graph of the draft. */
bool *draft_against(const Draft *draft, const Graph *graph);

Draft *draft_new(Text *text, GError **error);
void draft_free(Draft *draft);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Draft, draft_free)

/* Reports a syntax error in the current line, and returns false.  The arguments are those of printf(). */
#define draft_fault(draft, ...) text_fault((draft)->text, SIM_ERROR_SYNTAX, (draft)->error, __VA_ARGS__)

/* These functions parse a field of the current line.  `what` describes the field in the error message. */
bool draft_read_count(const Draft *draft, const char *field, const char *what, uint64_t most, uint64_t *out);
bool draft_read_number(const Draft *draft, const char *field, const char *what, double *out);
bool draft_read_id(const Draft *draft, const char *field, uint64_t *out);

/* These functions add a node whose id is a number or a text.  They fail if the id is repeated or NULL. */
bool draft_node(Draft *draft, uint64_t id);
bool draft_named_node(Draft *draft, const char *id);

/* Returns the node with this text id.  Adds the node if it is new. */
NodeId draft_mention(Draft *draft, const char *id);

/* Sets *out to the node with this text id.  Fails if there is none. */
bool draft_find_name(const Draft *draft, const char *id, NodeId *out);

/* Adds the coordinates of the node that was added last. */
void draft_place(Draft *draft, double x, double y);

/* Records the line of a link, unless it has one.  A reader that adds its links later calls this for each in turn. */
static inline void draft_link_line(Draft *draft, size_t link, unsigned line)
{
    if (draft->link_lines && draft->link_lines->len == link)
        g_array_append_val(draft->link_lines, line);
}

/* The same for a link from the row of a Sheet that has this line. */
void draft_link_row(Draft *draft, size_t link, unsigned line);

static inline void draft_link(Draft *draft, NodeId a, NodeId b)
{
    draft_link_line(draft, draft->links.count, draft->text->line);
    edges_add(&draft->links, a, b);
}

/* These functions add a link between two nodes, given by their ids.  They fail if an id is unknown or NULL. */
bool draft_id_link(Draft *draft, uint64_t from, uint64_t to);
bool draft_named_link(Draft *draft, const char *from, const char *to);

/* Also adds new nodes.  Names that differ only in blanks or in the form of an accent are one name. */
void draft_typed_link(Draft *draft, const char *from, const char *to);

/* Sets an attribute of the last node if `node` is true, else of the last link.  If the attribute already has a value,
 * keeps this value and returns false.  Does nothing if `name` or `value` is NULL. */
bool draft_text(Draft *draft, bool node, const char *name, const char *value);

/* Sets one of the `details` of the last node.  Does nothing if `value` is NULL. */
void draft_detail(Draft *draft, const char *name, const char *value);

/* Sets an attribute of `node`.  If the attribute already has a value, replaces it. */
void draft_replace_text(Draft *draft, NodeId node, const char *name, const char *value);

/* Sets an attribute of a link, given by its position in the file.  Replaces an earlier value. */
void draft_link_text(Draft *draft, guint link, const char *name, const char *value);

/* Reads attributes of a link as NetworkX writes them: {'weight': 5, 'delay': '3 ms'}.  `text` starts after the opening
 * bracket, and is changed. */
bool link_read_dictionary(Draft *draft, guint link, char *text);

/* Splits a line of an edge list like text_fields().  A field can be in quotes or in parentheses, and a comment can
 * follow the fields. */
unsigned link_fields(char *line, char **fields, unsigned room);

/* Gives links without a weight the weight 1, or removes the column if no link has a weight.  A loss or bandwidth has no
 * such default. */
void draft_default_weights(Draft *draft, DraftColumn *weights);

/* Adds a column of numbers for the links.  Call draft_value() once per link and column. */
DraftColumn *draft_column(Draft *draft, const char *name);
DraftColumn *draft_column_named(const GPtrArray *columns, const char *name);    /* NULL: there is none */
static inline void draft_value(DraftColumn *column, double value) { g_array_append_val(column->values, value); }
void draft_note(Draft *draft, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* A link between numbered nodes, for formats without a list of nodes. */
typedef struct { uint64_t a, b; } IdPair;

/* Adds the nodes that occur in `pairs` (an array of IdPair), sorted by id, and one link per pair.  Link i replaces link
 * i of the draft and keeps its attributes. */
void links_number(Draft *draft, const GArray *pairs);

/* Like pair_ends_find(), for titles such as node and parent.  The left column is the first end. */
guint parents_find_header(const Sheet *table, guint ends[2]);

/* Like pair_ends_adopt_comment(), for a table of parents that has a row for its root. */
bool parents_adopt_comment(Sheet *table);

/* If one of the ends is a column of parents, removes the rows that have no parent, and returns their nodes.  If there
 * are any, makes the parent the first end.  Free the array. */
GPtrArray *parents_take_roots(Sheet *table, guint ends[2]);

/* True for a field such as "-", "->" or "<--->". */
bool link_is_arrow(const char *field);

/* Returns the id of a node in the file, as a text.  Free it. */
char *draft_id_text(const Draft *draft, NodeId node);

/* Looks for what the file can hardly mean, and adds notes.  Fails if the reading is a guess and certainly wrong. */
bool draft_check_sense(Draft *draft);

/* Reads the whole text with the reader of this format. */
bool draft_read(Draft *draft, TopologyFormat format);

/* Returns the ids and attributes of the nodes as a table whose rows have no names yet.  The ids come first. */
NodeTable *draft_node_table(const Draft *draft, TopologyFormat format);
static inline bool draft_describes_nodes(const Draft *draft) { return draft->attributes->len || draft->details->len; }

/* Replaces all columns of the links by one with this quantity: shares, or bit/s.  Fails at the first wrong cell. */
bool draft_keep_quantity(Draft *draft, const LinkQuantity *quantity);

/* Converts the draft to a topology; afterwards only draft_free() is allowed.  Fails and returns NULL if there are no
 * nodes or too many links.  The time is O(links log(degree)). */
Topology *draft_finish(Draft *draft);
