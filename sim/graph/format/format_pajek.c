/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads .net files of Pajek, with the sections *Vertices, *Arcs, *Edges, *Arcslist, *Edgeslist and *Matrix.  An arc has
 * a direction, an edge has none.  If a file has arcs and edges, each edge becomes two arcs.
 *
 * Source: V. Batagelj and A. Mrvar, "Pajek: program for large network analysis", Connections 21, 1998. */
#include <math.h>
#include <string.h>

#include "graph/format/draft.h"

enum { UNLISTED_MOST = 1 << 20 };

typedef enum { BEFORE, VERTICES, ARCS, EDGES, ARCS_LIST, EDGES_LIST, MATRIX } Part;

/* `line` is the number of the line that describes the vertex; 0 if the file has no such line. */
typedef struct { unsigned line; char *name; double x, y; } Vertex;

typedef struct {
    Text *text;
    Draft *draft;
    Part part;
    Vertex *vertices;
    uint64_t count,                 /* number of vertices */
             row;                   /* number of matrix rows read so far */
    bool arcs, edges;
    GArray *two_way;                /* array of bool: true if the link has both directions (a Pajek edge, not an arc) */
    DraftColumn *weights;           /* the column `weight`; NaN for a missing value */
    GError **error;
} Pajek;

static bool fault(const Pajek *pajek, const char *what)
{
    return text_fault(pajek->text, SIM_ERROR_SYNTAX, pajek->error, "%s", what);
}

static bool start_vertices(Pajek *pajek, const char *count)
{
    if (pajek->part != BEFORE) return fault(pajek, "repeated *Vertices; write it once, before the links");
    if (!count) return fault(pajek, "number of vertices missing; write *Vertices NUMBER");
    if (!text_count(pajek->text, count, "number of vertices", G_MAXINT32, &pajek->count, pajek->error)) return false;
    /* A wrong number of vertices could use all memory.  So a large graph must have at least one byte in the file per
     * vertex. */
    if (pajek->count > UNLISTED_MOST && pajek->count > pajek->text->size)
        return fault(pajek, "the number of vertices is too large for this file; correct it");
    pajek->vertices = g_new0(Vertex, pajek->count + 1);
    for (uint64_t i = 0; i < pajek->count; i++) pajek->vertices[i].x = pajek->vertices[i].y = NAN;
    pajek->part = VERTICES;
    return true;
}

static bool start_part(Pajek *pajek, char *line)
{
    static const struct { const char *name; Part part; } parts[] = {
        { "*arcs", ARCS }, { "*edges", EDGES }, { "*arcslist", ARCS_LIST }, { "*edgeslist", EDGES_LIST },
        { "*matrix", MATRIX },
    };
    char *fields[2];
    unsigned count = text_fields(line, fields, 2);
    if (g_ascii_strcasecmp(fields[0], "*network") == 0 && pajek->part == BEFORE) return true;
    if (g_ascii_strcasecmp(fields[0], "*vertices") == 0) return start_vertices(pajek, count > 1 ? fields[1] : NULL);
    if (pajek->part == BEFORE) return fault(pajek, "*Vertices missing; write it before all other lines");
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        if (g_ascii_strcasecmp(fields[0], parts[i].name) == 0) {
            pajek->part = parts[i].part;
            pajek->row = 0;
            return true;
        }
    return text_fault(pajek->text, SIM_ERROR_SYNTAX, pajek->error, "unknown section '%s'; use *Arcs, *Edges, "
                      "*Arcslist, *Edgeslist or *Matrix", fields[0]);
}

static bool find_vertex(Pajek *pajek, const char *field, NodeId *out)
{
    uint64_t number;
    if (!text_count(pajek->text, field, "vertex", G_MAXUINT64, &number, pajek->error)) return false;
    if (!number || number > pajek->count)
        return text_fault(pajek->text, SIM_ERROR_TOPOLOGY, pajek->error, "vertex %s is out of range; use 1 to %"
                          G_GUINT64_FORMAT, field, pajek->count);
    *out = (NodeId)(number - 1);
    return true;
}

/* Returns the name at `p` without its quotes, and sets *after to the text after it.  Free the result.  Returns
 * NULL and sets *error if the closing quote is missing. */
static char *take_name(Pajek *pajek, char *p, char **after)
{
    bool quoted = *p == '"';
    char *start = p + quoted, *end = quoted ? strchr(start, '"') : start + strcspn(start, " \t");
    if (!end) return fault(pajek, "closing quote missing"), NULL;
    *after = end + quoted;
    return g_strndup(start, (gsize)(end - start));
}

static bool read_vertex(Pajek *pajek, char *line)
{
    char *start = line + strspn(line, " \t"), *p = start + strcspn(start, " \t"), *fields[2];
    NodeId node = 0;
    double x, y;
    if (*p) *p++ = '\0';
    if (!find_vertex(pajek, start, &node)) return false;
    Vertex *vertex = &pajek->vertices[node];
    if (vertex->line)
        return text_fault(pajek->text, SIM_ERROR_TOPOLOGY, pajek->error, "repeated vertex %s; it is also in line %u",
                          start, vertex->line);
    vertex->line = pajek->text->line;
    p += strspn(p, " \t");
    if (!*p) return true;
    vertex->name = take_name(pajek, p, &p);
    if (!vertex->name) return false;
    if (text_fields(p, fields, 2) >= 2 && text_is_number(fields[0], &x) && text_is_number(fields[1], &y))
        vertex->x = x, vertex->y = y;
    return true;
}

static void add_link(Pajek *pajek, NodeId a, NodeId b, bool arc, double weight)
{
    bool two_way = !arc;
    draft_link(pajek->draft, a, b);
    g_array_append_val(pajek->two_way, two_way);
    draft_value(pajek->weights, weight);
    if (arc) pajek->arcs = true;
    else pajek->edges = true;
}

static bool read_pair(Pajek *pajek, char *line)
{
    char *fields[3];
    NodeId a = 0, b = 0;
    double weight = NAN;
    unsigned count = text_fields(line, fields, 3);
    if (count < 2) return fault(pajek, "wrong link; write 'FROM TO' or 'FROM TO WEIGHT'");
    if (!find_vertex(pajek, fields[0], &a) || !find_vertex(pajek, fields[1], &b)) return false;
    if (count > 2 && !text_number(pajek->text, fields[2], "weight", &weight, pajek->error)) return false;
    add_link(pajek, a, b, pajek->part == ARCS, weight);
    return true;
}

static bool read_list(Pajek *pajek, char *line)
{
    char *field = strtok_r(line, " \t", &line);
    NodeId a = 0, b = 0;
    if (!find_vertex(pajek, field, &a)) return false;
    while ((field = strtok_r(NULL, " \t", &line))) {
        if (!find_vertex(pajek, field, &b)) return false;
        add_link(pajek, a, b, pajek->part == ARCS_LIST, NAN);
    }
    return true;
}

static bool read_row(Pajek *pajek, char *line)
{
    uint64_t column = 0;
    if (pajek->row == pajek->count) return fault(pajek, "more rows in the matrix than vertices");
    for (char *field = strtok_r(line, " \t", &line); field; field = strtok_r(NULL, " \t", &line), column++) {
        double weight;
        if (!text_number(pajek->text, field, "weight", &weight, pajek->error)) return false;
        if (column < pajek->count && weight != 0) add_link(pajek, (NodeId)pajek->row, (NodeId)column, true, weight);
    }
    pajek->row++;
    if (column == pajek->count) return true;
    return text_fault(pajek->text, SIM_ERROR_SYNTAX, pajek->error, "%" G_GUINT64_FORMAT " numbers in a row; write %"
                      G_GUINT64_FORMAT, column, pajek->count);
}

static bool read_lines(Pajek *pajek)
{
    char *line;
    while ((line = text_filled_line(pajek->text))) {
        const char *start = line + strspn(line, " \t");
        bool ok = *start == '%' ? true
                : *start == '*' ? start_part(pajek, line)
                : pajek->part == BEFORE ? fault(pajek, "*Vertices missing; write it before all other lines")
                : pajek->part == VERTICES ? read_vertex(pajek, line)
                : pajek->part == MATRIX ? read_row(pajek, line)
                : pajek->part == ARCS || pajek->part == EDGES ? read_pair(pajek, line) : read_list(pajek, line);
        if (!ok) return false;
    }
    if (pajek->part == BEFORE) return fault(pajek, "no *Vertices found");
    if (pajek->part == MATRIX && pajek->row < pajek->count)
        return fault(pajek, "the file ends before the last row of the matrix");
    return true;
}

/* For a file with arcs and edges: adds a link in the opposite direction for each edge. */
static void turn_edges(Pajek *pajek)
{
    guint links = pajek->draft->links->len;
    for (guint i = 0; i < links; i++) {
        DraftLink link = g_array_index(pajek->draft->links, DraftLink, i);
        double weight = g_array_index(pajek->weights->values, double, i);
        if (g_array_index(pajek->two_way, bool, i) && link.a != link.b)
            add_link(pajek, link.b, link.a, true, weight);
    }
    draft_note(pajek->draft, "the file has arcs and edges; each edge is used as two arcs");
}

static void add_vertices(Pajek *pajek)
{
    Draft *draft = pajek->draft;
    bool placed = false;
    for (uint64_t i = 0; i < pajek->count; i++) {
        const Vertex *vertex = &pajek->vertices[i];
        uint64_t id = i + 1;
        g_array_append_val(draft->ids, id);
        g_ptr_array_add(draft->names, g_strdup(vertex->name));
        placed = placed || !isnan(vertex->x);
    }
    for (uint64_t i = 0; placed && i < pajek->count; i++)
        draft_place(draft, pajek->vertices[i].x, pajek->vertices[i].y);
}

bool format_pajek(Text *text, Draft *draft, GError **error)
{
    g_autoptr(GArray) two_way = g_array_new(FALSE, FALSE, sizeof(bool));
    Pajek pajek = { .text = text, .draft = draft, .two_way = two_way, .weights = draft_column(draft, "weight"),
        .error = error };
    bool ok = read_lines(&pajek);
    if (ok) add_vertices(&pajek);
    if (ok && pajek.arcs && pajek.edges) turn_edges(&pajek);
    draft->directed = pajek.arcs;
    for (uint64_t i = 0; pajek.vertices && i < pajek.count; i++) g_free(pajek.vertices[i].name);
    g_free(pajek.vertices);
    return ok;
}
