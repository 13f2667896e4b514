/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/write.h"

#include <math.h>
#include <string.h>

#include "core/each.h"
#include "core/error.h"
#include "core/file_write.h"
#include "core/owner.h"
#include "core/strv.h"
#include "graph/format/entities.h"

enum { COMPLETE_MOST = 20000 };

typedef struct Form Form;

/* A column of the node table that is written. */
typedef struct {
    guint column;
    const char *name;
    bool is_number;
} NodeColumn;

/* The file that is being written, and its content.  Write errors are reported when the file is closed. */
typedef struct {
    const Form *form;
    const Topology *topology;
    const Graph *graph;
    FILE *file;
    bool directed;              /* true if each direction of a link is written: their values differ, or one is missing */
    bool latencies;             /* at least one link has a latency */
    const double *weights;      /* for each link, if the form has no attributes; NULL: none */
    GHashTable *labels;         /* set of the labels written so far; only if the form needs labels */
    unsigned attributes;        /* number of attributes written for the current node or link */
    GraphCopy *copy;
    GPtrArray *ids;             /* of the nodes, as they are written */
    GPtrArray *node_keys, *link_keys;   /* the names of the attributes, as they are written */
    GArray *node_columns;       /* array of NodeColumn */
    GHashTable *rows;           /* maps the id of a node to (its row in the node table + 1) */
} Out;

/* How a format writes nodes, links and attributes. */
struct Form {
    const char *ending;                     /* ending of the file name, such as ".gml" */
    void (*head)(const Out *out);
    const char *node, *node_end;            /* texts before and after a node's attributes; NULL: no nodes are listed */
    const char *link;                       /* text before a link's attributes */
    const char *arc;                        /* text that replaces `link` in a directed graph; NULL: `link` is used */
    const char *link_end;                   /* text after a link's attributes */
    const char *list_end;                   /* text after the last attribute; NULL: none */
    const char *tail;
    bool needs_labels;                      /* true if NetworkX needs a unique label for each node */
    bool joins_x_and_y;                     /* true if one attribute, `pos`, contains both coordinates */
    char *(*id)(const char *id);            /* returns an id as it is written, or NULL if it cannot be; may be NULL */
    char *(*key)(const char *name);         /* returns the name of an attribute as it is written; NULL: unchanged */
    /* Writes one attribute; only GraphML uses `id`.  This function is NULL if the format has no attributes. */
    void (*attribute)(const Out *out, const char *id, const char *name, const char *value, bool is_number);
};

/* Returns the text as valid UTF-8, without control characters except tabs and line ends.  Free the result. */
static char *clean(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *out = g_string_new(NULL);
    for (const char *p = valid; *p; p++)
        if ((unsigned char)*p < 0x20 && !strchr("\t\n\r", *p)) g_string_append(out, "\xef\xbf\xbd");
        else g_string_append_c(out, *p);
    return g_string_free(out, FALSE);
}

/* Adds a text to GraphCopy.changed or .lost, once. */
static void report(GPtrArray *texts, const char *text)
{
    if (!g_ptr_array_find_with_equal_func(texts, text, g_str_equal, NULL)) g_ptr_array_add(texts, g_strdup(text));
}

static bool is_decimal(const char *text, bool whole)
{
    text += *text == '-';
    size_t digits = strspn(text, "0123456789");
    size_t places = !whole && text[digits] == '.' ? strspn(text + digits + 1, "0123456789") : 0;
    const char *rest = text + digits + (places ? places + 1 : 0);

    /* Without a point or a sign, a text such as 12e34 is rather a hexadecimal id. */
    if (!whole && g_ascii_tolower(*rest) == 'e' && isfinite(g_ascii_strtod(text, NULL))) {
        bool has_sign = rest[1] == '-' || rest[1] == '+';
        size_t exponent = strspn(rest + 1 + has_sign, "0123456789");
        if (exponent && (places || has_sign)) rest += 1 + has_sign + exponent;
    }
    return digits && (*text != '0' || digits == 1) && !*rest;
}

static const char *x_name(const Topology *topology) { return topology->geographic ? "Longitude" : "x"; }
static const char *y_name(const Topology *topology) { return topology->geographic ? "Latitude" : "y"; }

/* Declares an attribute in GraphML. Source: U. Brandes et al., "GraphML progress report", Graph Drawing 2001. */
static void graphml_key(const Out *out, const char *id, const char *owner, const char *name, bool is_number)
{
    g_autofree char *valid = clean(name), *safe = g_markup_escape_text(valid, -1);
    fprintf(out->file, "  <key id=\"%s\" for=\"%s\" attr.name=\"%s\" attr.type=\"%s\"/>\n", id, owner, safe,
            is_number ? "double" : "string");
}

static void graphml_head(const Out *out)
{
    const Topology *topology = out->topology;
    fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\">\n",
          out->file);
    if (topology->names) graphml_key(out, "name", "node", "label", false);
    if (topology->x) graphml_key(out, "x", "node", x_name(topology), true);
    if (topology->y) graphml_key(out, "y", "node", y_name(topology), true);
    for (guint c = 0; c < out->node_columns->len; c++) {
        const NodeColumn *column = &g_array_index(out->node_columns, NodeColumn, c);
        g_autofree char *id = g_strdup_printf("n%u", c);
        graphml_key(out, id, "node", column->name, column->is_number);
    }
    if (out->latencies) graphml_key(out, "latency", "edge", "latency", false);
    for (guint c = 0; c < topology->columns->len; c++) {
        const LinkColumn *column = topology->columns->pdata[c];
        g_autofree char *id = g_strdup_printf("c%u", c);
        graphml_key(out, id, "edge", out->link_keys->pdata[c], column->values != NULL);
    }
    fprintf(out->file, "  <graph edgedefault=\"%s\">\n", out->directed ? "directed" : "undirected");
}

static void graphml_attribute(const Out *out, const char *id, const char *name, const char *value, bool is_number)
{
    g_autofree char *safe = g_markup_escape_text(value, -1);
    fprintf(out->file, "<data key=\"%s\">%s</data>", id, safe);
}

static char *graphml_id(const char *id) { return g_markup_escape_text(id, -1); }

/* Starts a GML file.  Source: M. Himsolt, "GML: a portable graph file format", University of Passau, 1997. */
static void gml_head(const Out *out)
{
    fprintf(out->file, "graph [\n  directed %d\n", out->directed);
}

static char *gml_id(const char *id) { return is_decimal(id, true) ? g_strdup(id) : NULL; }

/* A key in GML has only letters, digits and "_", and starts with a letter.  A unit must stay its last word. */
static char *gml_key(const char *name)
{
    static const char *const reserved[] = { "source", "target", "id", NULL };
    g_autoptr(GString) plain = g_string_new(name);
    g_string_replace(plain, "µ", "u", 0);
    g_string_replace(plain, "μ", "u", 0);
    g_string_replace(plain, "bit/s", "bps", 0);

    GString *key = g_string_new(g_ascii_isalpha(*plain->str) && !g_strv_contains(reserved, name) ? "" : "column");
    bool after_gap = key->len > 0;
    for (const char *p = plain->str; *p; p++) {
        bool is_valid = g_ascii_isalnum(*p) || *p == '_';
        if (is_valid) g_string_append_printf(key, "%s%c", after_gap ? "_" : "", *p);
        after_gap = !is_valid;
    }
    return g_string_free(key, FALSE);
}

static void gml_attribute(const Out *out, const char *id, const char *name, const char *value, bool is_number)
{
    g_autofree char *encoded = entities_encode(value);
    fprintf(out->file, " %s", name);
    /* A number with an exponent needs a point. */
    const char *exponent = is_number && !strchr(value, '.') ? strpbrk(value, "eE") : NULL;
    if (exponent) fprintf(out->file, " %.*s.0%s", (int)(exponent - value), value, exponent);
    else fprintf(out->file, is_number ? " %s" : " \"%s\"", encoded);
}

/* Starts a file in the format DOT of Graphviz: https://graphviz.org/doc/info/lang.html */
static void dot_head(const Out *out)
{
    fputs(out->directed ? "digraph {\n" : "graph {\n", out->file);
}

static char *dot_quoted(const char *value)
{
    GString *text = g_string_new("\"");
    for (const char *p = value; *p; p++)
        if (*p == '"' || *p == '\\') g_string_append_printf(text, "\\%c", *p);
        else if (*p == '\n') g_string_append(text, "\\n");
        else if (*p != '\r') g_string_append_c(text, *p);
    return g_string_free(g_string_append_c(text, '"'), FALSE);
}

static char *dot_id(const char *id) { return is_decimal(id, true) ? g_strdup(id) : dot_quoted(id); }

static void dot_attribute(const Out *out, const char *id, const char *name, const char *value, bool is_number)
{
    g_autofree char *valid = clean(name), *key = dot_quoted(valid), *text = dot_quoted(value);
    fprintf(out->file, "%s%s=%s", out->attributes ? ", " : " [", key, text);
    if (strpbrk(value, "\r\n")) report(out->copy->changed, "a line break in a text is \\n");
}

static const Form forms[] = {
    { ".graphml", graphml_head, .node = "    <node id=\"%s\">", .node_end = "</node>\n", .attribute = graphml_attribute,
      .link = "    <edge source=\"%s\" target=\"%s\">", .link_end = "</edge>\n", .tail = "  </graph>\n</graphml>\n",
      .id = graphml_id },
    { ".gml", gml_head, .node = "  node [ id %s", .node_end = " ]\n", .attribute = gml_attribute, .needs_labels = true,
      .link = "  edge [ source %s target %s", .link_end = " ]\n", .tail = "]\n", .id = gml_id, .key = gml_key },
    { ".dot", dot_head, .node = "  %s", .node_end = ";\n", .attribute = dot_attribute, .joins_x_and_y = true,
      .link = "  %s -- %s", .arc = "  %s -> %s", .link_end = ";\n", .list_end = "]", .tail = "}\n", .id = dot_id },
    { ".edges", .link = "%s %s", .link_end = "\n", .tail = "" },
};

/* Writes one attribute, unless `value` is NULL. */
static void put(Out *out, const char *id, const char *name, const char *value, bool is_number)
{
    if (!value) return;
    g_autofree char *valid = clean(value);
    if (strcmp(valid, value) != 0) report(out->copy->lost, "control characters in texts");
    out->form->attribute(out, id, name, valid, is_number);
    out->attributes++;
}

static void put_number(Out *out, const char *id, const char *name, double value)
{
    g_autofree char *text = isfinite(value) ? format_number(value) : NULL;
    if (isinf(value)) report(out->copy->lost, "infinite values");
    put(out, id, name, text, true);
}

static void put_end(Out *out, const char *end)
{
    if (out->attributes && out->form->list_end) fputs(out->form->list_end, out->file);
    fputs(end, out->file);
    out->attributes = 0;
}

static void put_place(Out *out, double x, double y)
{
    if (!out->form->joins_x_and_y || out->topology->geographic) {
        put_number(out, "x", x_name(out->topology), x);
        put_number(out, "y", y_name(out->topology), y);
    }
    if (out->form->joins_x_and_y && isfinite(x) && isfinite(y)) {
        g_autofree char *first = format_number(x), *second = format_number(y);
        g_autofree char *both = g_strconcat(first, ",", second, NULL);
        put(out, "pos", "pos", both, false);
    }
}

/* The label is the name or the number of the node.  A repeated name gets the number after it. */
static void put_unique_label(Out *out, NodeId v)
{
    char *label = out->topology->names ? clean(out->topology->names[v]) : g_strdup_printf("%u", v);
    while (g_hash_table_contains(out->labels, label)) {
        string_reset(&label, g_strdup_printf("%s (%u)", label, v));
        report(out->copy->changed, "a repeated name has the number of its node after it");
    }
    g_hash_table_add(out->labels, label);
    put(out, "name", "label", label, false);
}

/* Returns the id that a node has in the file that it was read from.  Free it. */
static char *original_id(const Out *out, NodeId v)
{
    const Topology *topology = out->topology;
    if (topology->names) return g_strdup(topology->ids ? topology->ids->pdata[v] : topology->names[v]);
    return g_strdup_printf("%" G_GUINT64_FORMAT, out->copy->numbers ? out->copy->numbers[v] : v);
}

static void put_node_columns(Out *out, NodeId v)
{
    const Sheet *sheet = &out->copy->nodes->sheet;
    g_autofree char *original = original_id(out, v);
    guint row = GPOINTER_TO_UINT(g_hash_table_lookup(out->rows, original));
    for (guint c = 0; row && c < out->node_columns->len; c++) {
        const NodeColumn *column = &g_array_index(out->node_columns, NodeColumn, c);
        char id[16];
        g_snprintf(id, sizeof id, "n%u", c);
        if (sheet_cell_is_present(sheet, row - 1, column->column))
            put(out, id, column->name, sheet_cell(sheet, row - 1, column->column), column->is_number);
    }
}

static void put_node(Out *out, NodeId v)
{
    const Topology *topology = out->topology;
    fprintf(out->file, out->form->node, (char *)out->ids->pdata[v]);
    if (out->labels) put_unique_label(out, v);
    else if (topology->names) put(out, "name", "label", topology->names[v], false);
    if (topology->x) put_place(out, topology->x[v], topology->y[v]);
    if (out->node_columns->len) put_node_columns(out, v);
    put_end(out, out->form->node_end);
}

static void put_weight(const Out *out, uint32_t place)
{
    if (!out->weights && !out->latencies) return;
    g_autofree char *weight = format_number(out->weights ? out->weights[place]
                                                         : (double)graph_latency(out->graph, place) / SIM_MS);
    fprintf(out->file, " %s", weight);
}

/* The attribute `dir` of Graphviz refers to the order of the ends in the original file; the arrows replace it. */
static bool is_direction(const char *name, const char *value)
{
    static const char *const directions[] = { "forward", "back", "both", "none", NULL };
    return value && strcmp(name, "dir") == 0 && g_strv_contains(directions, value);
}

static void put_attributes(Out *out, uint32_t place)
{
    const GPtrArray *columns = out->topology->columns;
    g_autofree char *latency = out->latencies ? format_duration(graph_latency(out->graph, place)) : NULL;
    put(out, "latency", "latency", latency, false);
    for (guint c = 0; c < columns->len; c++) {
        const LinkColumn *column = columns->pdata[c];
        char id[16];
        g_snprintf(id, sizeof id, "c%u", c);
        const char *name = out->link_keys->pdata[c];
        if (!column->texts) put_number(out, id, name, column->values[place]);
        else if (!is_direction(name, column->texts[place])) put(out, id, name, column->texts[place], false);
    }
}

static void put_link(Out *out, NodeId from, uint32_t place)
{
    const Form *form = out->form;
    fprintf(out->file, out->directed && form->arc ? form->arc : form->link, (char *)out->ids->pdata[from],
            (char *)out->ids->pdata[out->graph->links[place].to]);
    if (form->attribute) put_attributes(out, place);
    else put_weight(out, place);
    put_end(out, form->link_end);
}

static bool places_differ(const Out *out, uint32_t i, uint32_t j)
{
    if (out->latencies && graph_latency(out->graph, i) != graph_latency(out->graph, j)) return true;
    FOR_POINTERS (const LinkColumn, column, out->topology->columns) {
        double a = column->values ? column->values[i] : 0, b = column->values ? column->values[j] : 0;
        if (a != b && !(isnan(a) && isnan(b))) return true;
        if (column->texts && g_strcmp0(column->texts[i], column->texts[j]) != 0) return true;
    }
    return false;
}

static bool directions_differ(const Out *out)
{
    const Graph *graph = out->graph;
    if (!out->latencies && !out->topology->columns->len) return false;
    for (NodeId v = 0; v < graph->nodes; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++)
            if (graph->links[i].to > v && places_differ(out, i, graph_reverse(graph, v, i))) return true;
    return false;
}

/* Ids that differ from the names are kept, if the form allows them all.  Otherwise the nodes are numbered. */
static void choose_ids(Out *out)
{
    const GPtrArray *ids = out->form->id ? out->topology->ids : NULL;
    for (NodeId v = 0; ids && v < ids->len; v++) {
        g_autofree char *valid = clean(ids->pdata[v]);
        char *id = strcmp(valid, ids->pdata[v]) == 0 && !strpbrk(valid, "\t\r\n") ? out->form->id(valid) : NULL;
        if (!id) {
            report(out->copy->lost, "the ids of the nodes, which this format does not allow");
            g_ptr_array_set_size(out->ids, 0);
            break;
        }
        g_ptr_array_add(out->ids, id);
    }

    for (NodeId v = out->ids->len; v < out->graph->nodes; v++) g_ptr_array_add(out->ids, g_strdup_printf("%u", v));
}

/* Appends the name under which an attribute is written, and returns it. */
static const char *add_key(const Out *out, GPtrArray *keys, const char *name)
{
    char *key = out->form->key ? out->form->key(name) : g_strdup(name);
    while (g_ptr_array_find_with_equal_func(keys, key, g_str_equal, NULL))
        string_reset(&key, g_strconcat("other_", key, NULL));

    if (strcmp(key, name) != 0)
        g_ptr_array_add(out->copy->changed, g_strdup_printf("the column '%s' is called '%s'", name, key));
    g_ptr_array_add(keys, key);
    return key;
}

/* True if put_node() writes an attribute of this name from the topology itself. */
static bool is_in_topology(const Out *out, const char *name)
{
    const Topology *topology = out->topology;
    if (strcmp(name, "label") == 0) return true;
    if (!topology->x) return false;
    if (out->form->joins_x_and_y && strcmp(name, "pos") == 0) return true;
    return (!out->form->joins_x_and_y || topology->geographic) &&
           (strcmp(name, x_name(topology)) == 0 || strcmp(name, y_name(topology)) == 0);
}

static void choose_node_columns(Out *out)
{
    const Sheet *sheet = &out->copy->nodes->sheet;
    for (guint row = 0; row < sheet->rows; row++)
        g_hash_table_insert(out->rows, (char *)sheet_cell(sheet, row, 0), GUINT_TO_POINTER(row + 1));

    for (guint c = 1; c < sheet->width; c++) {
        if (is_in_topology(out, sheet->titles[c])) continue;

        NodeColumn column = { c, add_key(out, out->node_keys, sheet->titles[c]), true };
        for (guint row = 0; row < sheet->rows; row++)
            column.is_number &= !sheet_cell_is_present(sheet, row, c) || is_decimal(sheet_cell(sheet, row, c), false);
        g_array_append_val(out->node_columns, column);
    }
}

static void out_prepare(Out *out, Owner *owner)
{
    out->ids = owner_take(owner, g_ptr_array_new_with_free_func(g_free));
    out->node_keys = owner_take(owner, g_ptr_array_new_with_free_func(g_free));
    out->link_keys = owner_take(owner, g_ptr_array_new_with_free_func(g_free));
    out->node_columns = owner_array(owner, NodeColumn);
    out->rows = owner_take(owner, g_hash_table_new(g_str_hash, g_str_equal));
    if (out->form->needs_labels)
        out->labels = owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL));

    choose_ids(out);
    if (out->topology->trees > 1) report(out->copy->lost, "which links belong to which tree");
    if (out->copy->nodes && out->form->attribute) choose_node_columns(out);
    for (guint c = 0; out->form->attribute && c < out->topology->columns->len; c++)
        add_key(out, out->link_keys, ((const LinkColumn *)out->topology->columns->pdata[c])->name);
}

static void print_graph(FILE *file, const void *data)
{
    Out out = *(const Out *)data;
    out.file = file;
    const Graph *graph = out.graph;
    const bool *against = out.topology->against;

    if (out.form->head) out.form->head(&out);
    for (NodeId v = 0; out.form->node && v < graph->nodes; v++) put_node(&out, v);
    for (NodeId v = 0; v < graph->nodes; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++)
            if (out.directed ? !against || !against[i] : graph->links[i].to > v) put_link(&out, v, i);
    fputs(out.form->tail, file);
}

void graph_copy_clear(GraphCopy *copy)
{
    g_clear_pointer(&copy->changed, g_ptr_array_unref);
    g_clear_pointer(&copy->lost, g_ptr_array_unref);
}

bool topology_write_copy(const Topology *topology, GraphCopy *copy, const char *path, GError **error)
{
    copy->changed = g_ptr_array_new_with_free_func(g_free);
    copy->lost = g_ptr_array_new_with_free_func(g_free);

    const Form *form = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++)
        if (g_str_has_suffix(path, forms[i].ending)) form = &forms[i];
    if (!form)
        return error_set(error, SIM_ERROR_UNKNOWN, "%s: unknown file ending; use .graphml, .gml, .dot or .edges", path);
    if (topology->complete && topology->nodes > COMPLETE_MOST)
        return error_set(error, SIM_ERROR_TOPOLOGY,
                         "%s: a complete overlay with %u nodes has too many links for a file; use up to %d nodes", path,
                         topology->nodes, COMPLETE_MOST);
    g_autoptr(Graph) all = topology->complete ? graph_new_complete(topology->nodes) : NULL;
    g_autoptr(Owner) owner = owner_new();
    Out out = { .form = form, .topology = topology, .graph = all ? all : topology->graph, .copy = copy };
    out_prepare(&out, owner);
    for (uint32_t i = 0; i < out.graph->first[out.graph->nodes] && !out.latencies; i++)
        out.latencies = out.graph->links[i].latency != 0;
    out.directed = topology->against || directions_differ(&out);
    g_autofree double *weights = form->attribute || out.latencies ? NULL : topology_edge_weights(topology, path, copy);
    out.weights = weights;
    return file_print(path, print_graph, &out, error);
}
