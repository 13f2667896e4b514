/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads .net files of Pajek, with the sections *Vertices, *Arcs, *Edges, *Arcslist, *Edgeslist and *Matrix.  An arc has
 * a direction, an edge has none.  If a file has arcs and edges, each edge becomes two arcs.
 *
 * Source: V. Batagelj and A. Mrvar, "Pajek: program for large network analysis", Connections 21, 1998. */
#include <math.h>
#include <string.h>

#include "graph/format/draft.h"

enum { UNLISTED_MOST = 1 << 20 };

typedef enum { BEFORE, VERTICES, ARCS, EDGES, ARCS_LIST, EDGES_LIST, MATRIX, OTHER } Part;

typedef struct {
    Draft *draft;
    Part part;
    unsigned *lines;                /* for each vertex, the number of the line that describes it; 0: none */
    uint64_t count,                 /* number of vertices */
             first_mode,            /* in a two-mode network, the number of vertices of the first kind; else 0 */
             row;                   /* number of matrix rows read so far */
    unsigned more;                  /* number of further networks in the file */
    bool placed;                    /* true if some vertex has coordinates */
    GArray *edges;                  /* array of size_t: the indices of the undirected links */
    DraftColumn *weights;           /* weight of each link; NaN if it has none */
} Pajek;

static bool start_vertices(Pajek *pajek, const char *count)
{
    if (pajek->part != BEFORE) return draft_fault(pajek->draft, "repeated *Vertices; write it once, before the links");
    if (!count) return draft_fault(pajek->draft, "number of vertices missing; write *Vertices NUMBER");
    if (!draft_read_count(pajek->draft, count, "number of vertices", G_MAXINT32, &pajek->count)) return false;
    /* A wrong number could use all memory.  Therefore a large number must not exceed the file size in bytes. */
    if (pajek->count > UNLISTED_MOST && pajek->count > pajek->draft->text->size)
        return draft_fault(pajek->draft, "the number of vertices is too large for this file; correct it");
    pajek->lines = g_new0(unsigned, pajek->count + 1);
    g_ptr_array_set_size(pajek->draft->names, (gint)pajek->count);
    for (uint64_t id = 1; id <= pajek->count; id++) {
        g_array_append_val(pajek->draft->ids, id);
        draft_place(pajek->draft, NAN, NAN);
    }
    pajek->part = VERTICES;
    return true;
}

static bool vertices_missing(Pajek *pajek, char *line)
{
    return draft_fault(pajek->draft, "*Vertices missing; write it before all other lines");
}

static uint64_t matrix_rows(const Pajek *pajek) { return pajek->first_mode ? pajek->first_mode : pajek->count; }

static bool check_matrix(Pajek *pajek)
{
    return pajek->part != MATRIX || pajek->row == matrix_rows(pajek) ||
           draft_fault(pajek->draft, "the matrix ends before its last row");
}

static bool skip_line(Pajek *pajek, char *line) { return true; }

static bool start_part(Pajek *pajek, char *line)
{
    static const char *const names[] = {
        [ARCS] = "*arcs", [EDGES] = "*edges", [ARCS_LIST] = "*arcslist", [EDGES_LIST] = "*edgeslist",
        [MATRIX] = "*matrix",
    };
    static const char *const others[] = {
        "*partition", "*vector", "*permutation", "*cluster", "*hierarchy", "*network", NULL
    };
    char *fields[3];
    unsigned count = text_fields(line, fields, 3);
    g_autofree char *name = g_ascii_strdown(fields[0], -1);
    if (strcmp(name, "*network") == 0 && !pajek->lines) return pajek->part = BEFORE, true;
    if (g_strv_contains(others, name)) {
        /* A project has further networks and data about the vertices, each with its own *Vertices. */
        if (pajek->lines && strcmp(name, "*network") == 0 && !pajek->more++)
            draft_note(pajek->draft, "several networks in the file; only the first is used");
        return check_matrix(pajek) && (pajek->part = OTHER, true);
    }
    if (pajek->part == OTHER) return true;
    if (strcmp(name, "*vertices") == 0)
        return start_vertices(pajek, count > 1 ? fields[1] : NULL) &&
               (count < 3 || !g_ascii_isdigit(*fields[2]) ||
                draft_read_count(pajek->draft, fields[2], "number of vertices", pajek->count, &pajek->first_mode));
    if (pajek->part == BEFORE) return vertices_missing(pajek, line);
    if (!check_matrix(pajek)) return false;
    pajek->row = 0;
    for (pajek->part = ARCS; pajek->part <= MATRIX; pajek->part++)
        if (g_ascii_strcasecmp(fields[0], names[pajek->part]) == 0) return true;
    return draft_fault(pajek->draft, "unknown section '%s'; use *Arcs, *Edges, *Arcslist, *Edgeslist or *Matrix",
                       fields[0]);
}

static bool find_vertex(Pajek *pajek, const char *field, NodeId *out)
{
    uint64_t number;
    if (!draft_read_count(pajek->draft, field, "vertex", G_MAXUINT64, &number)) return false;
    if (!number || number > pajek->count)
        return text_fault(pajek->draft->text, SIM_ERROR_TOPOLOGY, pajek->draft->error,
                          "vertex %s is out of range; use 1 to %" G_GUINT64_FORMAT, field, pajek->count);
    *out = (NodeId)(number - 1);
    return true;
}

/* Reads a line such as `1 "Oslo" 10.75 59.91`.  The name and the coordinates are optional. */
static bool read_vertex(Pajek *pajek, char *line)
{
    Draft *draft = pajek->draft;
    char *start = line + strspn(line, " \t"), *p = start + strcspn(start, " \t"), *fields[2];
    NodeId node = 0;
    double x, y;
    if (*p) *p++ = '\0';
    if (!find_vertex(pajek, start, &node)) return false;
    if (pajek->lines[node])
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error, "repeated vertex %s; it is also in line %u",
                          start, pajek->lines[node]);
    pajek->lines[node] = draft->text->line;
    p += strspn(p, " \t");
    if (!*p) return true;
    bool quoted = *p == '"';
    char *name = p + quoted, *end = quoted ? strchr(name, '"') : name + strcspn(name, " \t");
    if (!end) return draft_fault(draft, "closing quote missing");
    draft->names->pdata[node] = g_string_chunk_insert_len(draft->strings, name, end - name);
    if (text_fields(end + quoted, fields, 2) >= 2 && text_is_number(fields[0], &x) && text_is_number(fields[1], &y)) {
        g_array_index(draft->x, double, node) = x;
        g_array_index(draft->y, double, node) = y;
        pajek->placed = true;
    }
    return true;
}

static void add_link(Pajek *pajek, NodeId a, NodeId b, bool arc, double weight)
{
    if (arc) pajek->draft->arrows = pajek->draft->directed = true;
    else g_array_append_val(pajek->edges, pajek->draft->links.count);
    draft_link(pajek->draft, a, b);
    draft_value(pajek->weights, weight);
}

static bool read_pair(Pajek *pajek, char *line)
{
    char *fields[3];
    NodeId a = 0, b = 0;
    double weight = NAN;
    unsigned count = text_fields(line, fields, 3);
    if (count < 2) return draft_fault(pajek->draft, "wrong link; write 'FROM TO' or 'FROM TO WEIGHT'");
    if (!find_vertex(pajek, fields[0], &a) || !find_vertex(pajek, fields[1], &b)) return false;
    /* Without a weight, the parameters of the drawing can follow at once, such as the color in "1 2 c Blue". */
    bool drawing = count > 3 && g_ascii_isalpha(*fields[2]);
    if (count > 2 && !drawing && !draft_read_number(pajek->draft, fields[2], "weight", &weight)) return false;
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
    uint64_t column = pajek->first_mode;        /* a two-mode matrix links the first kind of vertices to the second */
    if (pajek->row == matrix_rows(pajek)) return draft_fault(pajek->draft, "more rows in the matrix than vertices");
    for (char *field = strtok_r(line, " \t", &line); field; field = strtok_r(NULL, " \t", &line), column++) {
        double weight;
        if (!draft_read_number(pajek->draft, field, "weight", &weight)) return false;
        if (column < pajek->count && weight != 0) add_link(pajek, (NodeId)pajek->row, (NodeId)column, true, weight);
    }
    pajek->row++;
    if (column == pajek->count) return true;
    return draft_fault(pajek->draft, "%" G_GUINT64_FORMAT " numbers in a row; write %" G_GUINT64_FORMAT,
                       column - pajek->first_mode, pajek->count - pajek->first_mode);
}

static bool read_lines(Pajek *pajek)
{
    static bool (*const read[])(Pajek *, char *line) = {
        [BEFORE] = vertices_missing, [VERTICES] = read_vertex, [ARCS] = read_pair, [EDGES] = read_pair,
        [ARCS_LIST] = read_list, [EDGES_LIST] = read_list, [MATRIX] = read_row, [OTHER] = skip_line,
    };
    for (char *line; (line = text_filled_line(pajek->draft->text)); ) {
        char first = line[strspn(line, " \t")];
        if (first != '%' && !(first == '*' ? start_part(pajek, line) : read[pajek->part](pajek, line))) return false;
    }
    return pajek->lines ? check_matrix(pajek) : draft_fault(pajek->draft, "no *Vertices found");
}

/* Adds the opposite direction of each undirected link.  Needed if the file also has directed links. */
static void turn_edges(Pajek *pajek)
{
    for (guint e = 0; e < pajek->edges->len; e++) {
        size_t i = g_array_index(pajek->edges, size_t, e);
        NodeId a = pajek->draft->links.a[i], b = pajek->draft->links.b[i];
        if (a != b) add_link(pajek, b, a, true, g_array_index(pajek->weights->values, double, i));
    }
    draft_note(pajek->draft, "the file has arcs and edges; each edge is used as two arcs");
}

bool format_pajek(Draft *draft)
{
    g_autoptr(GArray) edges = g_array_new(FALSE, FALSE, sizeof(size_t));
    Pajek pajek = { .draft = draft, .edges = edges, .weights = draft_column(draft, "weight") };
    bool ok = read_lines(&pajek);
    if (ok && draft->directed && edges->len) turn_edges(&pajek);
    draft_default_weights(draft, pajek.weights);
    if (!pajek.placed) g_array_set_size(draft->x, 0), g_array_set_size(draft->y, 0);
    g_free(pajek.lines);
    return ok;
}
