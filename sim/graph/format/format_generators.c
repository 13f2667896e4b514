/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Four text formats with a header, then one line per node, then one line per link.
 *
 *     BRITE       id x y indegree outdegree AS type
 *                 id from to length delay bandwidth AS-from AS-to type [U or D]
 *     GT-ITM      index name x y …                       (its format "alt")
 *                 from to length …
 *     Inet 3.0    [R or N] id x y                        (in some files, R marks a router)
 *                 from to distance
 *     REPETITA    label x y
 *                 label src dest weight bw delay         (one line per direction; src, dest: indexes of nodes)
 *
 * Sources: A. Medina, A. Lakhina, I. Matta, J. Byers, "BRITE: universal topology generation from a user's perspective",
 * Boston University BUCS-TR-2001-003; E. Zegura, K. Calvert, S. Bhattacharjee, "How to model an internetwork", INFOCOM
 * 1996; J. Winick and S. Jamin, "Inet-3.0: Internet topology generator", University of Michigan CSE-TR-456-02; S. Gay,
 * P. Schaus, S. Vissicchio, "REPETITA: repeatable experiments for performance evaluation of traffic-engineering
 * algorithms", 2017. */
#include <math.h>
#include <string.h>

#include "graph/format/draft.h"

typedef struct {
    Text *text;
    Draft *draft;
    GError **error;
    const char *link;               /* the fields of a link, for error messages */
    bool labels;                    /* each link starts with a label, which is ignored */
    bool extra_fields;              /* true if lines can have additional fields at the end, which are ignored */
    uint64_t marks[2];              /* format Inet: numbers of node lines that start with "N" and with "R" */
} Reader;

/* Splits a line into `wanted` fields. */
static bool split(const Reader *reader, char *line, char **fields, unsigned wanted, const char *what, const char *form)
{
    unsigned count = text_fields(line, fields, wanted);
    if (count == wanted || (reader->extra_fields && count > wanted)) return true;
    return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "%u fields; write a %s as '%s'", count, what,
                      form);
}

static bool add_node(const Reader *reader, const char *id, const char *x, const char *y)
{
    uint64_t number;
    double at_x, at_y;
    if (!text_count(reader->text, id, "node id", G_MAXUINT64, &number, reader->error) ||
        !text_number(reader->text, x, "x", &at_x, reader->error) ||
        !text_number(reader->text, y, "y", &at_y, reader->error) ||
        !draft_node(reader->draft, number, reader->error)) return false;
    draft_place(reader->draft, at_x, at_y);
    return true;
}

/* Adds a link.  The fields are the ids of its two nodes, and its value in each column. */
static bool add_link(const Reader *reader, char *const *fields)
{
    const GPtrArray *columns = reader->draft->columns;
    uint64_t id;
    NodeId ends[2];
    double value;
    for (int i = 0; i < 2; i++)
        if (!text_count(reader->text, fields[i], "node id", G_MAXUINT64, &id, reader->error) ||
            !draft_find_id(reader->draft, id, &ends[i], reader->error)) return false;
    for (guint i = 0; i < columns->len; i++) {
        DraftColumn *column = columns->pdata[i];
        if (!text_number(reader->text, fields[i + 2], column->name, &value, reader->error)) return false;
        draft_value(column, value);
    }
    draft_link(reader->draft, ends[0], ends[1]);
    return true;
}

static bool read_link(Reader *reader, char *line)
{
    char *fields[6];
    return split(reader, line, fields, reader->labels + 2 + reader->draft->columns->len, "link", reader->link) &&
           add_link(reader, fields + reader->labels);
}

/* Passes the next `count` lines that are not blank to read(). */
static bool read_lines(Reader *reader, const char *what, uint64_t count, bool (*read)(Reader *, char *line))
{
    for (uint64_t i = 0; i < count; i++) {
        char *line = text_filled_line(reader->text);
        if (!line)
            return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "%s missing: the header declares %"
                              G_GUINT64_FORMAT ", but the file has only %" G_GUINT64_FORMAT, what, count, i);
        if (!read(reader, line)) return false;
    }
    return true;
}

/* Reads the links, which are the last lines of the file. */
static bool read_links(Reader *reader, uint64_t count, bool (*read)(Reader *, char *line))
{
    if (!read_lines(reader, "links", count, read)) return false;
    return !text_filled_line(reader->text) ||
           text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error,
                      "more than %" G_GUINT64_FORMAT " links; correct the number in the header", count);
}

/* Reads a line such as "Nodes: ( 5 )".  The count must be equal to the one in the first line. */
static bool brite_count(const Reader *reader, char *line, const char *word, uint64_t declared)
{
    char *fields[4];
    uint64_t count;
    unsigned n = text_fields(line, fields, 4);
    if (n != 4 || strcmp(fields[0], word) != 0 || strcmp(fields[1], "(") != 0 || strcmp(fields[3], ")") != 0)
        return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "wrong header; write '%s ( COUNT )'", word);
    if (!text_count(reader->text, fields[2], "count", G_MAXINT32, &count, reader->error)) return false;
    return count == declared ||
           text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "the count is %" G_GUINT64_FORMAT
                      " here, but %" G_GUINT64_FORMAT " in the first line; correct one of them", count,
                      declared);
}

static bool brite_header(const Reader *reader, uint64_t *nodes, uint64_t *links)
{
    Text *text = reader->text;
    char *fields[7], *line = text_filled_line(text);
    if (text_fields(line, fields, 7) != 7 || strcmp(fields[0], "Topology:") != 0 || strcmp(fields[1], "(") != 0 ||
        strcmp(fields[3], "Nodes,") != 0 || strcmp(fields[5], "Edges") != 0 || strcmp(fields[6], ")") != 0)
        return text_fault(text, SIM_ERROR_SYNTAX, reader->error,
                          "wrong header; write 'Topology: ( n Nodes, m Edges )'");
    if (!text_count(text, fields[2], "number of nodes", NODE_NONE - 1, nodes, reader->error) ||
        !text_count(text, fields[4], "number of links", G_MAXINT32, links, reader->error)) return false;
    while ((line = text_filled_line(text)))
        if (g_str_has_prefix(line, "Nodes:")) return brite_count(reader, line, "Nodes:", *nodes);
    return text_fault(text, SIM_ERROR_SYNTAX, reader->error, "line 'Nodes: ( %" G_GUINT64_FORMAT " )' missing",
                      *nodes);
}

static bool brite_node(Reader *reader, char *line)
{
    char *fields[7];
    return split(reader, line, fields, 7, "node", "id x y indegree outdegree AS type") &&
           add_node(reader, fields[0], fields[1], fields[2]);
}

static bool brite_link(Reader *reader, char *line)
{
    char *fields[10];
    unsigned count = text_fields(line, fields, 10);
    bool directed = count == 10 && strcmp(fields[9], "D") == 0;
    if (count != 9 && count != 10)
        return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "%u fields; write a link as 'id from to "
                          "length delay bandwidth AS-from AS-to type U'", count);
    if (count == 10 && !directed && strcmp(fields[9], "U") != 0)
        return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error,
                          "unknown mark '%s'; use U (undirected) or D (directed)", fields[9]);
    if (reader->draft->links->len && directed != reader->draft->directed)
        return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error,
                          "the file mixes undirected (U) and directed (D) links; use only one kind");
    reader->draft->directed = directed;
    return add_link(reader, fields + 1);
}

bool format_brite(Text *text, Draft *draft, GError **error)
{
    Reader reader = { .text = text, .draft = draft, .error = error };
    uint64_t nodes, links;
    if (!brite_header(&reader, &nodes, &links)) return false;
    draft_column(draft, "length");
    draft_column(draft, "delay");
    draft_column(draft, "bandwidth");
    if (!read_lines(&reader, "nodes", nodes, brite_node)) return false;
    char *line = text_filled_line(text);
    if (!line) return text_fault(text, SIM_ERROR_SYNTAX, error, "line 'Edges: ( COUNT )' missing");
    return brite_count(&reader, line, "Edges:", links) && read_links(&reader, links, brite_link);
}

static bool gt_itm_header(Text *text, uint64_t *nodes, uint64_t *links, GError **error)
{
    char *fields[2], *line = text_filled_line(text);
    if (!g_str_has_prefix(line, "GRAPH "))
        return text_fault(text, SIM_ERROR_SYNTAX, error, "wrong header; write 'GRAPH (#nodes #edges …):'");
    line = text_filled_line(text);
    if (!line || text_fields(line, fields, 2) < 2)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "numbers of nodes and edges missing after GRAPH");
    if (!text_count(text, fields[0], "number of nodes", NODE_NONE - 1, nodes, error) ||
        !text_count(text, fields[1], "number of edges", G_MAXUINT32, links, error)) return false;
    line = text_filled_line(text);
    if (line && g_str_has_prefix(line, "VERTICES")) return true;
    return text_fault(text, SIM_ERROR_SYNTAX, error, "line 'VERTICES (index name …):' missing");
}

static bool gt_itm_node(const Reader *reader, char *line)
{
    char *fields[4];
    if (!split(reader, line, fields, 4, "node", "index name x y") ||
        !add_node(reader, fields[0], fields[2], fields[3])) return false;
    g_ptr_array_add(reader->draft->names, g_strdup(fields[1]));
    return true;
}

bool format_gt_itm(Text *text, Draft *draft, GError **error)
{
    Reader reader = { .text = text, .draft = draft, .error = error, .link = "from to length", .extra_fields = true };
    uint64_t nodes, links;
    char *line;
    if (!gt_itm_header(text, &nodes, &links, error)) return false;
    draft_column(draft, "length");
    while ((line = text_filled_line(text)) && !g_str_has_prefix(line, "EDGES"))
        if (!gt_itm_node(&reader, line)) return false;
    if (!line)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "line 'EDGES (from-node to-node …):' missing");
    while ((line = text_filled_line(text)))
        if (!read_link(&reader, line)) return false;
    if (nodes != draft->ids->len)
        draft_note(draft, "the header says %" G_GUINT64_FORMAT " nodes, but the list has %u", nodes, draft->ids->len);
    if (links == 2 * (uint64_t)draft->links->len)
        draft_note(draft, "the header counts each of the %u links twice", draft->links->len);
    else if (links != draft->links->len)
        draft_note(draft, "the header says %" G_GUINT64_FORMAT " links, but the list has %u", links, draft->links->len);
    return true;
}

static bool inet_node(Reader *reader, char *line)
{
    char *fields[4], **field = fields;
    unsigned count = text_fields(line, fields, 4);
    bool router = strcmp(fields[0], "R") == 0;
    if (count == 4 && (router || strcmp(fields[0], "N") == 0)) field++, reader->marks[router]++;
    else if (count != 3)
        return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "%u fields; write a node as 'id x y'", count);
    return add_node(reader, field[0], field[1], field[2]);
}

bool format_inet(Text *text, Draft *draft, GError **error)
{
    Reader reader = { .text = text, .draft = draft, .error = error, .link = "from to distance" };
    uint64_t nodes, links;
    char *fields[2];
    unsigned count = text_fields(text_filled_line(text), fields, 2);
    if (count != 2)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "%u fields; write the numbers of nodes and links", count);
    draft_column(draft, "distance");
    if (!text_count(text, fields[0], "number of nodes", NODE_NONE - 1, &nodes, error) ||
        !text_count(text, fields[1], "number of links", G_MAXINT32, &links, error) ||
        !read_lines(&reader, "nodes", nodes, inet_node) || !read_links(&reader, links, read_link)) return false;
    if (reader.marks[0] || reader.marks[1])
        draft_note(draft, "%" G_GUINT64_FORMAT " nodes have the mark R (router), %" G_GUINT64_FORMAT " the mark N",
                   reader.marks[1], reader.marks[0]);
    return true;
}

/* Reads a line such as "NODES 5", and the line with the column names after it. */
static bool repetita_header(const Reader *reader, const char *word, const char *titles, uint64_t *count)
{
    char *fields[2], *line = text_filled_line(reader->text);
    if (!line || text_fields(line, fields, 2) != 2 || strcmp(fields[0], word) != 0)
        return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "line '%s COUNT' missing", word);
    if (!text_count(reader->text, fields[1], "count", G_MAXINT32, count, reader->error)) return false;
    line = text_filled_line(reader->text);
    if (line && g_str_has_prefix(line, "label ")) return true;
    return text_fault(reader->text, SIM_ERROR_SYNTAX, reader->error, "column names missing; write '%s'", titles);
}

static bool repetita_node(Reader *reader, char *line)
{
    Draft *draft = reader->draft;
    char *fields[3], id[16];
    g_snprintf(id, sizeof id, "%u", draft->ids->len);
    if (!split(reader, line, fields, 3, "node", "label x y") || !add_node(reader, id, fields[1], fields[2]))
        return false;
    g_ptr_array_add(draft->names, g_strdup(fields[0]));
    return true;
}

/* Decides if x and y are degrees, because REPETITA does not define their unit.  In files from the Topology
 * Zoo they are degrees; in files from Rocketfuel they are all 0. */
static void judge_places(Draft *draft)
{
    const double *x = (const double *)draft->x->data, *y = (const double *)draft->y->data;
    bool same = true, degrees = true;
    for (guint i = 0; i < draft->x->len; i++) {
        same = same && x[i] == x[0] && y[i] == y[0];
        degrees = degrees && fabs(x[i]) <= 180 && fabs(y[i]) <= 90;
    }
    draft->geographic = degrees && !same;
    if (draft->geographic)
        draft_note(draft, "x and y are read as longitude and latitude, because they are in the range of degrees");
    if (!same || draft->x->len < 2) return;
    g_array_set_size(draft->x, 0);
    g_array_set_size(draft->y, 0);
    draft_note(draft, "all nodes have the same coordinates, which are ignored");
}

bool format_repetita(Text *text, Draft *draft, GError **error)
{
    Reader reader = { .text = text, .draft = draft, .error = error, .link = "label src dest weight bw delay",
                      .labels = true };
    uint64_t nodes, links;
    draft->directed = true;
    draft_column(draft, "weight");
    draft_column(draft, "bw");
    draft_column(draft, "delay");
    if (!repetita_header(&reader, "NODES", "label x y", &nodes) ||
        !read_lines(&reader, "nodes", nodes, repetita_node) ||
        !repetita_header(&reader, "EDGES", reader.link, &links) || !read_links(&reader, links, read_link)) return false;
    judge_places(draft);
    return true;
}
