/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the format DOT of Graphviz (https://graphviz.org/doc/info/lang.html): nodes, edges and their attributes.
 * Subgraphs are not kept; their nodes and edges become part of the graph. */
#include <string.h>

#include "graph/format/draft.h"

enum { DEPTH_MOST = 64, LINKS_MOST = 100000000 };

typedef struct {
    Draft *draft;
    const char *p;
    GString *word;                  /* the identifier that was read last */
    GHashTable *of_nodes, *of_edges;    /* default attributes of nodes and edges */
} Dot;

/* Skips blanks and comments.  A line that starts with # is also a comment. */
static void skip(Dot *dot)
{
    for (;; dot->p++) {
        const char *end = NULL;
        if (*dot->p == '#' || strncmp(dot->p, "//", 2) == 0) end = dot->p + strcspn(dot->p, "\n");
        else if (strncmp(dot->p, "/*", 2) == 0)
            end = strstr(dot->p, "*/") ? strstr(dot->p, "*/") + 1 : dot->p + strlen(dot->p);
        for (; end && dot->p < end; dot->p++) dot->draft->text->line += *dot->p == '\n';
        if (*dot->p == '\n') dot->draft->text->line++;
        else if (!*dot->p || (!end && !g_ascii_isspace(*dot->p))) return;
    }
}

static bool take(Dot *dot, const char *token)
{
    skip(dot);
    if (strncmp(dot->p, token, strlen(token)) != 0) return false;
    dot->p += strlen(token);
    return true;
}

/* Reads a quoted text.  Joins texts that have a + between them, such as "a" + "b". */
static bool take_quoted(Dot *dot)
{
    do {
        skip(dot);
        if (*dot->p++ != '"') return draft_fault(dot->draft, "quoted text missing after '+'");
        for (; *dot->p != '"'; dot->p++) {
            if (!*dot->p) return draft_fault(dot->draft, "closing quote missing");
            bool escaped = *dot->p == '\\' && dot->p[1];
            if (escaped && strchr("\"\\\n", dot->p[1])) dot->p++;
            dot->draft->text->line += *dot->p == '\n';
            /* A \ at the end of a line continues the text in the next line.  Leave out both the \ and the line end. */
            if (!escaped || *dot->p != '\n') g_string_append_c(dot->word, *dot->p);
        }
        dot->p++;
    } while (take(dot, "+"));
    return true;
}

/* Reads an HTML label, such as <<b>text</b>>. */
static bool take_html(Dot *dot)
{
    unsigned depth = 0;
    do {
        if (!*dot->p) return draft_fault(dot->draft, "'>' missing");
        depth += *dot->p == '<';
        depth -= *dot->p == '>';
        dot->draft->text->line += *dot->p == '\n';
        g_string_append_c(dot->word, *dot->p++);
    } while (depth);
    return true;
}

/* Reads an identifier into dot->word; returns false and sets *error if there is none. */
static bool take_word(Dot *dot)
{
    skip(dot);
    g_string_truncate(dot->word, 0);
    if (*dot->p == '"') return take_quoted(dot);
    if (*dot->p == '<') return take_html(dot);
    const char *start = dot->p;
    if (*dot->p == '-') dot->p++;
    while (g_ascii_isalnum(*dot->p) || *dot->p == '_' || *dot->p == '.' || (guchar)*dot->p >= 0x80) dot->p++;
    g_string_append_len(dot->word, start, dot->p - start);
    return dot->p > start || draft_fault(dot->draft, "unexpected '%.1s'; write a name", *start ? start : "}");
}

/* Reads all following lists of attributes, such as "[name=value, …]", into `out`. */
static bool take_attributes(Dot *dot, GHashTable *out)
{
    while (take(dot, "["))
        while (!take(dot, "]")) {
            if (!take_word(dot)) return false;
            g_autofree char *name = g_strdup(dot->word->str);
            g_string_assign(dot->word, "true");
            if (take(dot, "=") && !take_word(dot)) return false;
            g_hash_table_replace(out, g_steal_pointer(&name), g_strdup(dot->word->str));
            (void)(take(dot, ",") || take(dot, ";"));
        }
    return true;
}

static int by_name(gconstpointer a, gconstpointer b) { return strcmp(a, b); }

/* Sets the attributes of a node, or of the last link if `node` is NODE_NONE.  Sorts them by name, so that
 * the order of the columns does not depend on the hash table. */
static void set_attributes(Dot *dot, GHashTable *attributes, NodeId node)
{
    g_autoptr(GList) names = g_list_sort(g_hash_table_get_keys(attributes), by_name);
    for (GList *at = names; at; at = at->next) {
        const char *value = g_hash_table_lookup(attributes, at->data);
        if (node == NODE_NONE) draft_text(dot->draft, false, at->data, value);
        else draft_replace_text(dot->draft, node, at->data, value);
    }
}

/* Creates a table of attributes with a copy of those in `from`, which can be NULL. */
static GHashTable *attributes_new(GHashTable *from)
{
    GHashTable *to = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    GHashTableIter iter;
    gpointer name, value;
    if (!from) return to;
    g_hash_table_iter_init(&iter, from);
    while (g_hash_table_iter_next(&iter, &name, &value)) g_hash_table_insert(to, g_strdup(name), g_strdup(value));
    return to;
}

static bool statements(Dot *dot, GArray *nodes, unsigned depth);

/* Reads what follows the word "graph" or "subgraph": an optional name, and statements in brackets. */
static bool take_body(Dot *dot, GArray *nodes, unsigned depth, const char *after)
{
    skip(dot);
    if (*dot->p != '{' && !take_word(dot)) return false;
    return take(dot, "{") ? statements(dot, nodes, depth + 1) : draft_fault(dot->draft, "'{' missing after %s", after);
}

/* Reads a node or a subgraph, and appends its nodes to `nodes`. */
static bool take_ends(Dot *dot, GArray *nodes, unsigned depth)
{
    if (take(dot, "{")) return statements(dot, nodes, depth + 1);
    if (!take_word(dot)) return false;
    if (g_ascii_strcasecmp(dot->word->str, "subgraph") == 0) return take_body(dot, nodes, depth, "subgraph");
    guint before = dot->draft->ids->len;
    NodeId node = draft_mention(dot->draft, dot->word->str);
    if (dot->draft->ids->len > before) set_attributes(dot, dot->of_nodes, node);
    while (take(dot, ":"))                                  /* skip ports, such as `:n` in `a:n` */
        if (!take_word(dot)) return false;
    g_array_append_val(nodes, node);
    return true;
}

/* Reads the rest of a statement such as "a -- b -- {c d} [latency=5]".  `from` contains its first nodes. */
static bool edges(Dot *dot, GArray *from, GArray *all, unsigned depth)
{
    g_auto(Edges) links = { 0 };
    g_autoptr(GArray) left = g_array_copy(from);
    g_autoptr(GHashTable) attributes = attributes_new(dot->of_edges);
    while (take(dot, "--") || take(dot, "->")) {
        g_autoptr(GArray) right = g_array_new(FALSE, FALSE, sizeof(NodeId));
        if (!take_ends(dot, right, depth)) return false;
        if ((guint64)left->len * right->len + links.count + dot->draft->links.count > LINKS_MOST)
            return draft_fault(dot->draft, "more than 100000000 links; use an edge list");
        for (guint i = 0; i < left->len; i++)
            for (guint j = 0; j < right->len; j++)
                edges_add(&links, g_array_index(left, NodeId, i), g_array_index(right, NodeId, j));
        g_array_append_vals(all, right->data, right->len);
        g_array_unref(left);
        left = g_steal_pointer(&right);
    }
    if (!take_attributes(dot, attributes)) return false;
    for (size_t i = 0; i < links.count; i++) {
        draft_link(dot->draft, links.a[i], links.b[i]);
        set_attributes(dot, attributes, NODE_NONE);
    }
    return true;
}

static bool statement(Dot *dot, GArray *nodes, unsigned depth)
{
    static const char *const defaults[] = { "node", "edge", "graph", NULL };
    const char *start = dot->p;
    unsigned line = dot->draft->text->line;
    if (*start != '{') {
        if (!take_word(dot)) return false;
        if (take(dot, "=")) return take_word(dot);          /* skip an attribute of the graph */
        if (*start != '"' && g_strv_contains(defaults, dot->word->str) && (skip(dot), *dot->p == '[')) {
            g_autoptr(GHashTable) unused = attributes_new(NULL);
            return take_attributes(dot, *start == 'g' ? unused : *start == 'n' ? dot->of_nodes : dot->of_edges);
        }
        dot->p = start;
        dot->draft->text->line = line;
    }
    g_autoptr(GArray) from = g_array_new(FALSE, FALSE, sizeof(NodeId));
    if (!take_ends(dot, from, depth)) return false;
    g_array_append_vals(nodes, from->data, from->len);
    skip(dot);
    if (strncmp(dot->p, "--", 2) == 0 || strncmp(dot->p, "->", 2) == 0) return edges(dot, from, nodes, depth);
    g_autoptr(GHashTable) attributes = attributes_new(NULL);
    if (!take_attributes(dot, attributes)) return false;
    if (from->len == 1) set_attributes(dot, attributes, g_array_index(from, NodeId, 0));
    return true;
}

/* Reads statements up to the closing bracket, and appends their nodes to `nodes`.  Default attributes that are set
 * inside the brackets do not apply outside. */
static bool statements(Dot *dot, GArray *nodes, unsigned depth)
{
    if (depth > DEPTH_MOST) return draft_fault(dot->draft, "more than 64 nested subgraphs");
    g_autoptr(GHashTable) of_nodes = attributes_new(dot->of_nodes), of_edges = attributes_new(dot->of_edges);
    Dot inner = { dot->draft, dot->p, dot->word, of_nodes, of_edges };
    while (!take(&inner, "}")) {
        if (!*inner.p) return draft_fault(dot->draft, "'}' missing at the end of the file");
        if (!take(&inner, ";") && !take(&inner, ",") && !statement(&inner, nodes, depth)) return false;
    }
    dot->p = inner.p;
    return true;
}

bool format_dot(Draft *draft)
{
    g_autoptr(GArray) nodes = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autoptr(GString) word = g_string_new(NULL);
    Dot dot = { .draft = draft, .p = draft->text->data, .word = word };
    draft->text->line = 1;
    if (!take_word(&dot)) return false;
    if (g_ascii_strcasecmp(word->str, "strict") == 0 && !take_word(&dot)) return false;
    draft->directed = g_ascii_strcasecmp(word->str, "digraph") == 0;
    if (!draft->directed && g_ascii_strcasecmp(word->str, "graph") != 0)
        return draft_fault(draft, "no 'graph { … }' or 'digraph { … }' found; use a DOT file");
    return take_body(&dot, nodes, 0, "the name of the graph");
}
