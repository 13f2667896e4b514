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
    Draft *draft;
    const char *link;               /* names of the fields of a link, such as "from to length"; for error messages */
    bool labels;                    /* each link starts with a label, which is ignored */
    bool extra_fields;              /* true if lines can have additional fields at the end, which are ignored */
    uint64_t marks[2];              /* format Inet: marks[0] counts the nodes marked "N", marks[1] those marked "R" */
} Reader;

/* Splits a line into `wanted` fields. */
static bool split(const Reader *reader, char *line, char **fields, unsigned wanted, const char *what, const char *form)
{
    unsigned count = text_fields(line, fields, wanted);
    if (count == wanted || (reader->extra_fields && count > wanted)) return true;
    return draft_fault(reader->draft, "%u fields; write a %s as '%s'", count, what, form);
}

/* Adds a node.  `name` is NULL if the format has no names. */
static bool add_node(Draft *draft, const char *id, const char *name, const char *x, const char *y)
{
    uint64_t number;
    double at_x, at_y;
    if (!draft_read_id(draft, id, &number) || !draft_read_number(draft, x, "x", &at_x) ||
        !draft_read_number(draft, y, "y", &at_y) || !draft_node(draft, number)) return false;
    draft_place(draft, at_x, at_y);
    if (name) g_ptr_array_add(draft->names, g_string_chunk_insert(draft->strings, name));
    return true;
}

/* Adds a link.  The fields are the ids of its two nodes, and its value in each column. */
static bool add_link(Draft *draft, char *const *fields)
{
    uint64_t from, to;
    double value;
    if (!draft_read_id(draft, fields[0], &from) || !draft_read_id(draft, fields[1], &to)) return false;
    if (!draft_id_link(draft, from, to)) return false;
    for (guint i = 0; i < draft->columns->len; i++) {
        DraftColumn *column = draft->columns->pdata[i];
        if (!draft_read_number(draft, fields[i + 2], column->name, &value)) return false;
        draft_value(column, value);
    }
    return true;
}

static bool read_link(Reader *reader, char *line)
{
    char *fields[6];
    return split(reader, line, fields, reader->labels + 2 + reader->draft->columns->len, "link", reader->link) &&
           add_link(reader->draft, fields + reader->labels);
}

/* Passes the next `count` lines that are not blank to read(). */
static bool read_lines(Reader *reader, const char *what, uint64_t count, bool (*read)(Reader *, char *line))
{
    for (uint64_t i = 0; i < count; i++) {
        char *line = text_filled_line(reader->draft->text);
        if (!line)
            return draft_fault(reader->draft, "%s missing: the header declares %" G_GUINT64_FORMAT
                               ", but the file has only %" G_GUINT64_FORMAT, what, count, i);
        if (!read(reader, line)) return false;
    }
    return true;
}

/* Reads the links, which are the last lines of the file. */
static bool read_links(Reader *reader, uint64_t count, bool (*read)(Reader *, char *line))
{
    if (!read_lines(reader, "links", count, read)) return false;
    if (!text_filled_line(reader->draft->text)) return true;
    return draft_fault(reader->draft, "more than %" G_GUINT64_FORMAT " links; correct the number in the header", count);
}

/* Reads a line such as "Nodes: ( 5 )".  The count must be equal to the one in the first line. */
static bool brite_count(const Draft *draft, char *line, const char *word, uint64_t declared)
{
    char *fields[4];
    uint64_t count;
    unsigned n = text_fields(line, fields, 4);
    if (n != 4 || strcmp(fields[0], word) != 0 || strcmp(fields[1], "(") != 0 || strcmp(fields[3], ")") != 0)
        return draft_fault(draft, "wrong header; write '%s ( COUNT )'", word);
    if (!draft_read_count(draft, fields[2], "count", G_MAXINT32, &count)) return false;
    return count == declared || draft_fault(draft, "the count is %" G_GUINT64_FORMAT " here, but %" G_GUINT64_FORMAT
                                            " in the first line; correct one of them", count, declared);
}

static bool brite_header(const Draft *draft, uint64_t *nodes, uint64_t *links)
{
    char *fields[7], *line = text_filled_line(draft->text);
    if (text_fields(line, fields, 7) != 7 || strcmp(fields[0], "Topology:") != 0 || strcmp(fields[1], "(") != 0 ||
        strcmp(fields[3], "Nodes,") != 0 || strcmp(fields[5], "Edges") != 0 || strcmp(fields[6], ")") != 0)
        return draft_fault(draft, "wrong header; write 'Topology: ( n Nodes, m Edges )'");
    if (!draft_read_count(draft, fields[2], "number of nodes", NODE_NONE - 1, nodes) ||
        !draft_read_count(draft, fields[4], "number of links", G_MAXINT32, links)) return false;
    while ((line = text_filled_line(draft->text)))
        if (g_str_has_prefix(line, "Nodes:")) return brite_count(draft, line, "Nodes:", *nodes);
    return draft_fault(draft, "line 'Nodes: ( %" G_GUINT64_FORMAT " )' missing", *nodes);
}

static bool brite_node(Reader *reader, char *line)
{
    char *fields[7];
    return split(reader, line, fields, 7, "node", "id x y indegree outdegree AS type") &&
           add_node(reader->draft, fields[0], NULL, fields[1], fields[2]);
}

static bool brite_link(Reader *reader, char *line)
{
    Draft *draft = reader->draft;
    char *fields[10];
    unsigned count = text_fields(line, fields, 10);
    bool directed = count == 10 && strcmp(fields[9], "D") == 0;
    if (count != 9 && count != 10)
        return draft_fault(draft, "%u fields; write a link as '%s'", count, reader->link);
    if (count == 10 && !directed && strcmp(fields[9], "U") != 0)
        return draft_fault(draft, "unknown mark '%s'; use U (undirected) or D (directed)", fields[9]);
    if (draft->links.count && directed != draft->directed)
        return draft_fault(draft, "the file mixes undirected (U) and directed (D) links; use only one kind");
    draft->arrows = draft->directed = directed;
    return add_link(draft, fields + 1);
}

bool format_brite(Draft *draft)
{
    Reader reader = { .draft = draft, .link = "id from to length delay bandwidth AS-from AS-to type U" };
    uint64_t nodes, links;
    draft_column(draft, "length");
    draft_column(draft, "delay");
    draft_column(draft, "bandwidth");
    if (!brite_header(draft, &nodes, &links) || !read_lines(&reader, "nodes", nodes, brite_node)) return false;
    char *line = text_filled_line(draft->text);
    if (!line) return draft_fault(draft, "line 'Edges: ( COUNT )' missing");
    return brite_count(draft, line, "Edges:", links) && read_links(&reader, links, brite_link);
}

static bool gt_itm_header(const Draft *draft, uint64_t *nodes, uint64_t *links)
{
    char *fields[2], *line = text_filled_line(draft->text);
    if (!g_str_has_prefix(line, "GRAPH ")) return draft_fault(draft, "wrong header; write 'GRAPH (#nodes #edges …):'");
    line = text_filled_line(draft->text);
    if (!line || text_fields(line, fields, 2) < 2)
        return draft_fault(draft, "numbers of nodes and edges missing after GRAPH");
    if (!draft_read_count(draft, fields[0], "number of nodes", NODE_NONE - 1, nodes) ||
        !draft_read_count(draft, fields[1], "number of edges", G_MAXUINT32, links)) return false;
    line = text_filled_line(draft->text);
    if (line && g_str_has_prefix(line, "VERTICES")) return true;
    return draft_fault(draft, "line 'VERTICES (index name …):' missing");
}

bool format_gt_itm(Draft *draft)
{
    Reader reader = { .draft = draft, .link = "from to length", .extra_fields = true };
    uint64_t nodes, links;
    char *line, *fields[4];
    if (!gt_itm_header(draft, &nodes, &links)) return false;
    draft_column(draft, "length");
    while ((line = text_filled_line(draft->text)) && !g_str_has_prefix(line, "EDGES"))
        if (!split(&reader, line, fields, 4, "node", "index name x y") ||
            !add_node(draft, fields[0], fields[1], fields[2], fields[3])) return false;
    if (!line) return draft_fault(draft, "line 'EDGES (from-node to-node …):' missing");
    while ((line = text_filled_line(draft->text)))
        if (!read_link(&reader, line)) return false;
    if (nodes != draft->ids->len)
        draft_note(draft, "the header says %" G_GUINT64_FORMAT " nodes, but the list has %u", nodes, draft->ids->len);
    size_t listed = draft->links.count;
    if (links == 2 * listed) draft_note(draft, "the header counts each of the %zu links twice", listed);
    else if (links != listed)
        draft_note(draft, "the header says %" G_GUINT64_FORMAT " links, but the list has %zu", links, listed);
    return true;
}

static bool inet_node(Reader *reader, char *line)
{
    char *fields[4], **field = fields;
    unsigned count = text_fields(line, fields, 4);
    bool router = strcmp(fields[0], "R") == 0;
    if (count == 4 && (router || strcmp(fields[0], "N") == 0)) field++, reader->marks[router]++;
    else if (count != 3) return draft_fault(reader->draft, "%u fields; write a node as 'id x y'", count);
    return add_node(reader->draft, field[0], NULL, field[1], field[2]);
}

bool format_inet(Draft *draft)
{
    Reader reader = { .draft = draft, .link = "from to distance" };
    uint64_t nodes, links;
    char *fields[2];
    unsigned count = text_fields(text_filled_line(draft->text), fields, 2);
    if (count != 2) return draft_fault(draft, "%u fields; write the numbers of nodes and links", count);
    draft_column(draft, "distance");
    if (!draft_read_count(draft, fields[0], "number of nodes", NODE_NONE - 1, &nodes) ||
        !draft_read_count(draft, fields[1], "number of links", G_MAXINT32, &links) ||
        !read_lines(&reader, "nodes", nodes, inet_node) || !read_links(&reader, links, read_link)) return false;
    if (reader.marks[0] || reader.marks[1])
        draft_note(draft, "%" G_GUINT64_FORMAT " nodes have the mark R (router), %" G_GUINT64_FORMAT " the mark N",
                   reader.marks[1], reader.marks[0]);
    return true;
}

/* Reads a line such as "NODES 5", and the line with the column names after it. */
static bool repetita_header(const Draft *draft, const char *word, const char *titles, uint64_t *count)
{
    char *fields[2], *line = text_filled_line(draft->text);
    if (!line || text_fields(line, fields, 2) != 2 || strcmp(fields[0], word) != 0)
        return draft_fault(draft, "line '%s COUNT' missing", word);
    if (!draft_read_count(draft, fields[1], "count", G_MAXINT32, count)) return false;
    line = text_filled_line(draft->text);
    return (line && g_str_has_prefix(line, "label ")) || draft_fault(draft, "column names missing; write '%s'", titles);
}

static bool repetita_node(Reader *reader, char *line)
{
    char *fields[3], id[16];
    g_snprintf(id, sizeof id, "%u", reader->draft->ids->len);
    return split(reader, line, fields, 3, "node", "label x y") &&
           add_node(reader->draft, id, fields[0], fields[1], fields[2]);
}

/* REPETITA does not define the unit of x and y.  This function treats them as degrees if their range fits.  It removes
 * them if all nodes have the same position. */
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

bool format_repetita(Draft *draft)
{
    Reader reader = { .draft = draft, .link = "label src dest weight bw delay", .labels = true };
    uint64_t nodes, links;
    draft->directed = true;
    draft_column(draft, "weight");
    draft_column(draft, "bw");
    draft_column(draft, "delay");
    if (!repetita_header(draft, "NODES", "label x y", &nodes) || !read_lines(&reader, "nodes", nodes, repetita_node))
        return false;
    if (!repetita_header(draft, "EDGES", reader.link, &links) || !read_links(&reader, links, read_link)) return false;
    judge_places(draft);
    return true;
}
