/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the format DOT of Graphviz (https://graphviz.org/doc/info/lang.html): nodes, edges and their attributes.
 * Subgraphs are not kept; their nodes and edges become part of the graph. */
#include <string.h>

#include "graph/format/draft.h"

enum { DEPTH_MOST = 64, LINKS_MOST = 100000000 };

/* The defaults that a graph or subgraph sets itself.  They apply again when it is reopened. */
typedef struct {
    Owner *owner;                   /* also of the inner ones */
    GHashTable *of_nodes, *of_edges;
    GHashTable *inner;              /* maps the name of a subgraph in it to its Defaults */
} Defaults;

typedef struct {
    Draft *draft;
    const char *p;
    GString *word;                  /* the identifier that was read last */
    GHashTable *of_nodes, *of_edges;    /* default attributes of nodes and edges */
    GHashTable *subgraphs;          /* maps the name of a subgraph to its nodes, an array of NodeId */
    GHashTable *links;              /* only in a strict graph: maps a pair of nodes to (the number of its link + 1) */
    Defaults *own;
} Dot;

/* Skips blanks and comments.  A line that starts with # is also a comment. */
static void skip(Dot *dot)
{
    for (;; dot->p++) {
        const char *end = NULL;
        if (*dot->p == '#' || strncmp(dot->p, "//", 2) == 0) end = dot->p + strcspn(dot->p, "\n");
        else if (strncmp(dot->p, "/*", 2) == 0)
            end = strstr(dot->p + 2, "*/") ? strstr(dot->p + 2, "*/") + 1 : dot->p + strlen(dot->p);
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

/* Sets the attributes of a node, or of a link if `node` is NODE_NONE.  Sorts them by name, so that
 * the order of the columns does not depend on the hash table. */
static void set_attributes(Dot *dot, GHashTable *attributes, NodeId node, guint link)
{
    g_autoptr(GList) names = g_list_sort(g_hash_table_get_keys(attributes), (GCompareFunc)strcmp);
    for (GList *at = names; at; at = at->next) {
        const char *value = g_hash_table_lookup(attributes, at->data);
        if (node == NODE_NONE) {
            draft_link_text(dot->draft, link, at->data, value);
            continue;
        }
        g_autoptr(GString) text = g_string_new(value);
        const char *own = strcmp(at->data, "label") == 0 ? strstr(value, "\\N") : NULL;      /* the name of the node */
        if (own) g_string_insert(g_string_erase(text, own - value, 2), own - value, dot->draft->names->pdata[node]);
        draft_replace_text(dot->draft, node, at->data, text->str);
    }
}

static void attributes_add(GHashTable *to, GHashTable *from)
{
    GHashTableIter iter;
    gpointer name, value;
    g_hash_table_iter_init(&iter, from);
    while (g_hash_table_iter_next(&iter, &name, &value)) g_hash_table_insert(to, g_strdup(name), g_strdup(value));
}

/* Creates a table of attributes with a copy of those in `from`, which can be NULL. */
static GHashTable *attributes_new(GHashTable *from)
{
    GHashTable *to = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (from) attributes_add(to, from);
    return to;
}

static Defaults *defaults_new(Owner *owner)
{
    Defaults *defaults = owner_alloc(owner, Defaults, 1);
    *defaults = (Defaults){ owner, owner_take(owner, attributes_new(NULL)), owner_take(owner, attributes_new(NULL)),
                            owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)) };
    return defaults;
}

static Defaults *defaults_of_subgraph(Defaults *outer, const char *name)
{
    if (!g_hash_table_contains(outer->inner, name))
        g_hash_table_insert(outer->inner, g_strdup(name), defaults_new(outer->owner));
    return g_hash_table_lookup(outer->inner, name);
}

static bool statements(Dot *dot, Defaults *own, GArray *nodes, unsigned depth);

/* Keeps only the first occurrence of each node. */
static void remove_repeats(GArray *nodes)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    guint kept = 0;
    for (guint i = 0; i < nodes->len; i++)
        if (g_hash_table_add(seen, GUINT_TO_POINTER(g_array_index(nodes, NodeId, i))))
            g_array_index(nodes, NodeId, kept++) = g_array_index(nodes, NodeId, i);
    g_array_set_size(nodes, kept);
}

/* Reads an optional name and statements in brackets, and appends their nodes to `nodes`.  A subgraph also has the nodes
 * of earlier ones with its name; they matter only if it is the target of an edge, or an edge or attributes follow. */
static bool take_subgraph(Dot *dot, GArray *nodes, bool is_target, unsigned depth)
{
    skip(dot);
    bool named = *dot->p != '{';
    if (named && !take_word(dot)) return false;
    GArray *known = named ? g_hash_table_lookup(dot->subgraphs, dot->word->str) : NULL;
    g_autoptr(GArray) all = known ? g_array_ref(known) : g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autoptr(GArray) inside = g_array_new(FALSE, FALSE, sizeof(NodeId));
    if (named && !known) g_hash_table_insert(dot->subgraphs, g_strdup(dot->word->str), g_array_ref(all));
    g_autoptr(Owner) of_unnamed = named ? NULL : owner_new();
    Defaults *own = named ? defaults_of_subgraph(dot->own, dot->word->str) : defaults_new(of_unnamed);
    if (take(dot, "{") ? !statements(dot, own, inside, depth + 1)
                       : !known && !draft_fault(dot->draft, "'{' missing after subgraph")) return false;
    g_array_append_vals(all, inside->data, inside->len);

    skip(dot);
    GArray *members = is_target || !inside->len || *dot->p == '-' || *dot->p == '[' ? all : inside;
    remove_repeats(members);
    g_array_append_vals(nodes, members->data, members->len);
    return true;
}

/* Reads a subgraph, or nodes with commas between them, and appends these nodes to `nodes`. */
static bool take_ends(Dot *dot, GArray *nodes, bool is_target, unsigned depth)
{
    for (bool more = true; more; ) {
        skip(dot);
        bool quoted = *dot->p == '"';
        if (*dot->p == '{') return take_subgraph(dot, nodes, is_target, depth);
        if (!take_word(dot)) return false;
        if (!quoted && g_ascii_strcasecmp(dot->word->str, "subgraph") == 0)
            return take_subgraph(dot, nodes, is_target, depth);
        guint before = dot->draft->ids->len;
        NodeId node = draft_mention(dot->draft, dot->word->str);
        if (dot->draft->ids->len > before) set_attributes(dot, dot->of_nodes, node, 0);
        while (take(dot, ":"))                                  /* skip ports, such as `:n` in `a:n` */
            if (!take_word(dot)) return false;
        g_array_append_val(nodes, node);
        more = take(dot, ",") && (skip(dot), *dot->p != '}');
    }
    return true;
}

/* Graphviz draws the arrows of a link as its attribute `dir` says. */
static void set_way(Dot *dot, guint link, const char *dir)
{
    if (g_strcmp0(dir, "forward") == 0)
        draft_link_way(dot->draft, link, WAY_FORWARD);
    else if (g_strcmp0(dir, "back") == 0)
        draft_link_way(dot->draft, link, WAY_BACK);
    else if (g_strcmp0(dir, "both") == 0 || g_strcmp0(dir, "none") == 0)
        draft_link_way(dot->draft, link, WAY_BOTH);
}

/* Adds a link with the default attributes and with its own.  In a strict graph, a repeated link changes the first. */
static void add_link(Dot *dot, NodeId a, NodeId b, GHashTable *attributes, unsigned line)
{
    bool turn = !dot->draft->directed && b < a;
    guint64 low = turn ? b : a, high = turn ? a : b;
    gpointer pair = (gpointer)(guintptr)(low << 32 | (guint32)(high + low * 2654435761u)); /* the hash has 32 bits */
    guint link = dot->links ? GPOINTER_TO_UINT(g_hash_table_lookup(dot->links, pair)) : 0;
    g_autoptr(GHashTable) all = attributes_new(link ? NULL : dot->of_edges);
    if (!link) {
        draft_link_line(dot->draft, dot->draft->links.count, line);
        draft_link(dot->draft, a, b);
        link = (guint)dot->draft->links.count;
        if (dot->links) g_hash_table_insert(dot->links, pair, GUINT_TO_POINTER(link));
    }
    attributes_add(all, attributes);
    set_attributes(dot, all, NODE_NONE, link - 1);
    set_way(dot, link - 1, g_hash_table_lookup(all, "dir"));
}

/* Reads the rest of a statement such as "a -- b -- {c d} [latency=5]".  `from` contains its first nodes. */
static bool edges(Dot *dot, GArray *from, GArray *all, unsigned depth)
{
    unsigned line = dot->draft->text->line;
    g_auto(Edges) links = { 0 };
    g_autoptr(GArray) left = g_array_copy(from);
    g_autoptr(GHashTable) attributes = attributes_new(NULL);
    while (take(dot, "--") || take(dot, "->")) {
        g_autoptr(GArray) right = g_array_new(FALSE, FALSE, sizeof(NodeId));
        if (!take_ends(dot, right, true, depth)) return false;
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
    for (size_t i = 0; i < links.count; i++) add_link(dot, links.a[i], links.b[i], attributes, line);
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
        g_string_ascii_down(dot->word);
        if (*start != '"' && g_strv_contains(defaults, dot->word->str) && (skip(dot), *dot->p == '[')) {
            g_autoptr(GHashTable) given = attributes_new(NULL);
            char kind = *dot->word->str;
            if (!take_attributes(dot, given)) return false;
            if (kind == 'g') return true;
            attributes_add(kind == 'n' ? dot->of_nodes : dot->of_edges, given);
            attributes_add(kind == 'n' ? dot->own->of_nodes : dot->own->of_edges, given);
            return true;
        }
        dot->p = start;
        dot->draft->text->line = line;
    }
    g_autoptr(GArray) from = g_array_new(FALSE, FALSE, sizeof(NodeId));
    if (!take_ends(dot, from, false, depth)) return false;
    g_array_append_vals(nodes, from->data, from->len);
    skip(dot);
    if (strncmp(dot->p, "--", 2) == 0 || strncmp(dot->p, "->", 2) == 0) return edges(dot, from, nodes, depth);
    g_autoptr(GHashTable) attributes = attributes_new(NULL);
    if (!take_attributes(dot, attributes)) return false;
    for (guint i = 0; i < from->len; i++) set_attributes(dot, attributes, g_array_index(from, NodeId, i), 0);
    return true;
}

/* Reads statements up to the closing bracket, and appends their nodes to `nodes`.  Default attributes that are set
 * inside the brackets do not apply outside. */
static bool statements(Dot *dot, Defaults *own, GArray *nodes, unsigned depth)
{
    if (depth > DEPTH_MOST) return draft_fault(dot->draft, "more than 64 nested subgraphs");
    g_autoptr(GHashTable) of_nodes = attributes_new(dot->of_nodes), of_edges = attributes_new(dot->of_edges);
    attributes_add(of_nodes, own->of_nodes);
    attributes_add(of_edges, own->of_edges);
    Dot inner = { dot->draft, dot->p, dot->word, of_nodes, of_edges, dot->subgraphs, dot->links, own };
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
    g_autoptr(GHashTable) subgraphs =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_array_unref);
    g_autoptr(GHashTable) links = g_hash_table_new(NULL, NULL);
    Dot dot = { .draft = draft, .p = draft->text->data, .word = word, .subgraphs = subgraphs };
    draft->text->line = 1;
    if (!take_word(&dot)) return false;
    if (g_ascii_strcasecmp(word->str, "strict") == 0) dot.links = links;
    if (dot.links && !take_word(&dot)) return false;
    draft->arrows = draft->directed = g_ascii_strcasecmp(word->str, "digraph") == 0;
    if (!draft->directed && g_ascii_strcasecmp(word->str, "graph") != 0)
        return draft_fault(draft, "no 'graph { … }' or 'digraph { … }' found; use a DOT file");
    skip(&dot);
    if (*dot.p != '{' && !take_word(&dot)) return false;
    if (!take(&dot, "{")) return draft_fault(draft, "'{' missing after the name of the graph");
    if (!statements(&dot, defaults_new(draft->owner), nodes, 1)) return false;
    (void)take(&dot, ";");
    skip(&dot);
    if (*dot.p)
        draft_note(draft, "only the first graph is used; the text from line %u on is ignored", draft->text->line);
    return true;
}
