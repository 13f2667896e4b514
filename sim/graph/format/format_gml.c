/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads GML files, also those of NetworkX and the Topology Zoo.  Ignores lists within nodes and edges.
 *
 * Source: M. Himsolt, "GML: a portable graph file format", University of Passau, 1997. */
#include <string.h>

#include "graph/format/draft.h"
#include "graph/format/entities.h"

enum { DEPTH_MOST = 64 };

/* A key with its value. */
typedef struct Item Item;
struct Item {
    char *key;
    char *value;                    /* the value as in the file, including its quotes; NULL if the value is a list */
    Item *first;                    /* first entry of the list, if the value is a list */
    Item *next;                     /* next entry of the list that contains this entry */
    unsigned line;
};

typedef struct {
    Text *text;
    Draft *draft;
    const char *p;                  /* the next character to read */
    GPtrArray *items;               /* array of Item *: all items of the file, so that they can be freed at the end */
    unsigned lists;                 /* number of lists in nodes and edges; these lists are ignored */
    unsigned repeated;              /* number of repeated keys in nodes and edges */
    GError **error;
} Gml;

static void item_free(gpointer data)
{
    g_free(((Item *)data)->key);
    g_free(((Item *)data)->value);
    g_free(data);
}

static bool fault(const Gml *gml, unsigned line, const char *what)
{
    gml->text->line = line;
    return text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error, "%s", what);
}

static void skip_blanks(Gml *gml)
{
    for (; *gml->p; gml->p++) {
        if (*gml->p == '#') gml->p += strcspn(gml->p, "\n");
        if (*gml->p == '\n') gml->text->line += gml->p[1] != '\0';     /* the last line break starts no new line */
        else if (!g_ascii_isspace(*gml->p)) return;
    }
}

static bool take_key(Gml *gml, Item *item)
{
    const char *start = gml->p;
    if (g_ascii_isalpha(*start) || *start == '_')
        while (g_ascii_isalnum(*gml->p) || *gml->p == '_') gml->p++;
    item->key = g_strndup(start, (gsize)(gml->p - start));
    return gml->p > start || text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error, "'%.1s' is not a key; use a GML file",
                                        *start && *start > 0 ? start : "?");
}

/* Reads a number or a quoted string. */
static bool take_value(Gml *gml, Item *item)
{
    const char *start = gml->p, *end = *start == '"' ? strchr(start + 1, '"') : start + strcspn(start, " \t\r\n[]\"#");
    double value;
    if (!end) return fault(gml, gml->text->line, "closing quote missing");
    for (const char *p = start; p < end; p++) gml->text->line += *p == '\n';
    gml->p = end + (*start == '"');
    item->value = g_strndup(start, (gsize)(gml->p - start));
    item->line = gml->text->line;
    const char *magnitude = item->value + (*start == '-' || *start == '+');
    if (*start == '"' || text_is_number(item->value, &value) || g_ascii_strcasecmp(magnitude, "nan") == 0 ||
        g_ascii_strcasecmp(magnitude, "inf") == 0) return true;
    return *item->value ? text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error,
                                     "wrong value '%.40s'; write texts in quotes", item->value)
                        : fault(gml, item->line, "a key without a value");
}

/* Reads the entries of a list up to its closing bracket.  If `depth` is 0, reads up to the end of the file. */
static bool take_list(Gml *gml, Item *list, unsigned depth)
{
    if (depth > DEPTH_MOST) return fault(gml, gml->text->line, "more than 64 nested lists");
    for (Item **end = &list->first;; end = &(*end)->next) {
        skip_blanks(gml);
        if (*gml->p == ']' && depth) return gml->p++, true;
        if (!*gml->p && depth)
            return text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error, "']' missing for the list in line %u",
                              list->line);
        if (!*gml->p) return true;
        Item *item = *end = g_new0(Item, 1);
        g_ptr_array_add(gml->items, item);
        item->line = gml->text->line;
        if (!take_key(gml, item)) return false;
        skip_blanks(gml);
        bool is_list = *gml->p == '[';
        gml->p += is_list;
        if (!(is_list ? take_list(gml, item, depth + 1) : take_value(gml, item))) return false;
    }
}

/* Sets *id to the value of `key`, a whole number.  `missing` is the error message for a list without this key. */
static bool read_id(const Gml *gml, const Item *list, const char *key, const char *missing, uint64_t *id)
{
    bool found = false;
    for (const Item *i = list->first; i; i = i->next) {
        if (!i->value || strcmp(i->key, key) != 0) continue;
        gml->text->line = i->line;
        if (found) return text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error, "repeated key '%s'", key);
        if (!text_count(gml->text, i->value, key, G_MAXUINT64, id, gml->error)) return false;
        found = true;
    }
    return found || fault(gml, list->line, missing);
}

static char *text_of(const Item *item)
{
    bool quoted = *item->value == '"';
    char *text = g_strndup(item->value + quoted, strlen(item->value) - 2u * quoted);
    return quoted ? entities_decode(text) : text;
}

/* Stores the attributes of the last node or link.  NetworkX writes a list as a repeated key: only the first value is
 * stored, except for `pos`, which has two coordinates. */
static void read_attributes(Gml *gml, const Item *list, bool node)
{
    for (const Item *i = list->first; i; i = i->next) {
        bool is_id = node ? strcmp(i->key, "id") == 0 : strcmp(i->key, "source") == 0 || strcmp(i->key, "target") == 0;
        gml->lists += !i->value;
        if (is_id || !i->value) continue;
        g_autofree char *text = text_of(i);
        const Item *second = strcmp(i->key, "pos") == 0 && !strchr(text, ',') ? i->next : NULL;
        if (second && second->value && strcmp(second->key, "pos") == 0) {
            g_autofree char *first = g_steal_pointer(&text), *last = text_of(second);
            text = g_strjoin(",", first, last, NULL);
            i = second;
        }
        gml->repeated += !draft_text(gml->draft, node, i->key, text);
    }
}

static bool read_node(Gml *gml, const Item *node)
{
    uint64_t id;
    if (!read_id(gml, node, "id", "a node without an id", &id)) return false;
    gml->text->line = node->line;
    if (!draft_node(gml->draft, id, gml->error)) return false;
    read_attributes(gml, node, true);
    return true;
}

static bool read_edge(Gml *gml, const Item *edge)
{
    uint64_t source, target;
    NodeId a, b;
    if (!read_id(gml, edge, "source", "an edge without a source", &source) ||
        !read_id(gml, edge, "target", "an edge without a target", &target)) return false;
    gml->text->line = edge->line;
    if (!draft_find_id(gml->draft, source, &a, gml->error) || !draft_find_id(gml->draft, target, &b, gml->error))
        return false;
    draft_link(gml->draft, a, b);
    read_attributes(gml, edge, false);
    return true;
}

static bool read_graph(Gml *gml, const Item *graph)
{
    for (const Item *i = graph->first; i; i = i->next) {
        bool item = strcmp(i->key, "node") == 0 || strcmp(i->key, "edge") == 0;
        gml->text->line = i->line;
        if (item && i->value)
            return text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error, "'%s' without a list; write %s [ … ]", i->key,
                              i->key);
        if (strcmp(i->key, "node") == 0 && !read_node(gml, i)) return false;
        if (strcmp(i->key, "directed") != 0 || !i->value) continue;
        if (strcmp(i->value, "0") != 0 && strcmp(i->value, "1") != 0)
            return text_fault(gml->text, SIM_ERROR_SYNTAX, gml->error, "directed '%.40s' is out of range; use 0 or 1",
                              i->value);
        gml->draft->directed = *i->value == '1';
    }
    for (const Item *i = graph->first; i; i = i->next)
        if (strcmp(i->key, "edge") == 0 && !read_edge(gml, i)) return false;
    return true;
}

bool format_gml(Text *text, Draft *draft, GError **error)
{
    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(item_free);
    Gml gml = { .text = text, .draft = draft, .p = text->data, .items = items, .error = error };
    Item file = { .first = NULL };
    const Item *graph = NULL;
    unsigned graphs = 0;
    text->line = 1;
    if (!take_list(&gml, &file, 0)) return false;
    for (const Item *i = file.first; i; i = i->next)
        if (!i->value && strcmp(i->key, "graph") == 0 && !graphs++) graph = i;
    if (!graph) return fault(&gml, text->line, "no 'graph [ … ]' found");
    if (graphs > 1) draft_note(draft, "%u graphs in the file; only the first is used", graphs);
    if (!read_graph(&gml, graph)) return false;
    if (gml.repeated) draft_note(draft, "%u repeated key%s; only the first value is used", gml.repeated,
                                 gml.repeated == 1 ? "" : "s");
    if (gml.lists) draft_note(draft, "ignored %u list%s within nodes and edges", gml.lists, gml.lists == 1 ? "" : "s");
    return true;
}
