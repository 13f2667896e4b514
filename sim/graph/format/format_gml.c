/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads GML files, also those of NetworkX and the Topology Zoo.  Ignores lists within nodes and edges.
 *
 * Source: M. Himsolt, "GML: a portable graph file format", University of Passau, 1997. */
#include <string.h>

#include "core/excerpt.h"
#include "core/table/sheet.h"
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
    Draft *draft;
    const char *p;                  /* the next character to read */
    GPtrArray *memory;              /* all items with their keys and values, so that they can be freed at the end */
    unsigned lists;                 /* number of lists in nodes and edges; these lists are ignored */
    unsigned repeated;              /* number of repeated keys in nodes and edges */
    bool escapes;                   /* true if \" can be a quote within a string */
} Gml;

static void skip_blanks(Gml *gml)
{
    for (; *gml->p; gml->p++) {
        if (*gml->p == '#') gml->p += strcspn(gml->p, "\n");
        if (*gml->p == '\n') gml->draft->text->line += gml->p[1] != '\0';  /* do not count \n at the end of the file */
        else if (!g_ascii_isspace(*gml->p)) return;
    }
}

/* Returns a copy of the text from `start` to the current position. */
static char *copy_from(Gml *gml, const char *start)
{
    char *copy = g_strndup(start, (gsize)(gml->p - start));
    g_ptr_array_add(gml->memory, copy);
    return copy;
}

static bool take_key(Gml *gml, Item *item)
{
    const char *start = gml->p;
    if (g_ascii_isalpha(*start) || *start == '_')
        while (g_ascii_isalnum(*gml->p) ||
               (*gml->p && strchr("_.-", *gml->p) && (*gml->p == '_' || g_ascii_isalpha(gml->p[1]))))
            gml->p++;
    item->key = copy_from(gml, start);
    return gml->p > start || draft_fault(gml->draft, "'%.1s' is not a key; use a GML file", *start > 0 ? start : "?");
}

/* Returns the quote that ends the string at `start`, or NULL.  Some programs write a quote in a string as \". */
static const char *string_end(const Gml *gml, const char *start)
{
    const char *end = strchr(start + 1, '"');
    while (gml->escapes && end && end[-1] == '\\' && end[1 + strcspn(end + 1, "\"\n")] == '"') {
        unsigned quotes = 0;
        for (const char *p = end + 1; *p && *p != '\n' && p < end + 1000; p++) quotes += *p == '"' && p[-1] != '\\';
        if (quotes % 2 == 0) break;
        end = strchr(end + 1, '"');
    }
    return end;
}

/* Reads a number, a word or a quoted string. */
static bool take_value(Gml *gml, Item *item)
{
    const char *start = gml->p;
    const char *end = *start == '"' ? string_end(gml, start) : start + strcspn(start, " \t\r\n[]\"#");
    if (!end) return draft_fault(gml->draft, "closing quote missing");
    for (const char *p = start; p < end; p++) gml->draft->text->line += *p == '\n';
    gml->p = end + (*start == '"');
    item->value = copy_from(gml, start);
    item->line = gml->draft->text->line;
    return *item->value || draft_fault(gml->draft, "a key without a value");
}

/* Reads the entries of a list up to its closing bracket.  If `depth` is 0, reads up to the end of the file. */
static bool take_list(Gml *gml, Item *list, unsigned depth)
{
    if (depth > DEPTH_MOST) return draft_fault(gml->draft, "more than 64 nested lists");
    for (Item **end = &list->first;; end = &(*end)->next) {
        skip_blanks(gml);
        if (*gml->p == ']' && depth) return gml->p++, true;
        if (!*gml->p) return !depth || draft_fault(gml->draft, "']' missing for the list in line %u", list->line);
        Item *item = *end = g_new0(Item, 1);
        g_ptr_array_add(gml->memory, item);
        item->line = gml->draft->text->line;
        if (!take_key(gml, item)) return false;
        skip_blanks(gml);
        bool is_list = *gml->p == '[';
        gml->p += is_list;
        if (!(is_list ? take_list(gml, item, depth + 1) : take_value(gml, item))) return false;
    }
}

static char *text_of(const Item *item)
{
    bool quoted = *item->value == '"';
    char *text = g_strndup(item->value + quoted, strlen(item->value) - 2u * quoted);
    return quoted ? entities_decode(text) : text;
}

/* Sets *id to the value of `key`; free it.  `missing` is the error message for a list without this key. */
static bool read_id(Draft *draft, const Item *list, const char *key, const char *missing, char **id)
{
    for (const Item *i = list->first; i; i = i->next) {
        uint64_t number;
        if (!i->value || strcmp(i->key, key) != 0) continue;
        draft->text->line = i->line;
        if (*id) return draft_fault(draft, "repeated key '%s'", key);
        *id = cell_whole(i->value, &number) ? g_strdup_printf("%" G_GUINT64_FORMAT, number) : text_of(i);
    }
    draft->text->line = list->line;
    return *id || draft_fault(draft, "%s", missing);
}

/* True if all ids of nodes, sources and targets are whole numbers, as the format demands. */
static bool has_whole_ids(const Item *graph)
{
    uint64_t number;
    for (const Item *i = graph->first; i; i = i->next)
        for (const Item *k = i->first; k; k = k->next) {
            bool is_id = strcmp(i->key, "node") == 0 ? strcmp(k->key, "id") == 0
                                                     : strcmp(i->key, "edge") == 0 && (strcmp(k->key, "source") == 0 ||
                                                                                       strcmp(k->key, "target") == 0);
            if (is_id && k->value && !cell_whole(k->value, &number)) return false;
        }
    return true;
}

static uint64_t number_of(const char *id) { return g_ascii_strtoull(id, NULL, 10); }

/* Stores the attributes of the last node or link.  If a key is repeated, stores only its first value.  The exception is
 * `pos`: NetworkX writes this key twice, for x and for y. */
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

/* Graphviz marks a two-way link of a directed graph with graphics [ arrow "both" ]. */
static void read_arrow(Draft *draft, const Item *edge)
{
    for (const Item *list = edge->first; list; list = list->next)
        for (const Item *i = strcmp(list->key, "graphics") == 0 ? list->first : NULL; i; i = i->next)
            if (strcmp(i->key, "arrow") == 0 && g_strcmp0(i->value, "\"both\"") == 0)
                draft_link_way(draft, draft->links.count - 1, WAY_BOTH);
}

static bool read_graph(Gml *gml, const Item *graph)
{
    Draft *draft = gml->draft;
    bool whole = has_whole_ids(graph);
    for (const Item *i = graph->first; i; i = i->next) {
        bool node = strcmp(i->key, "node") == 0;
        draft->text->line = i->line;
        if (i->value && (node || strcmp(i->key, "edge") == 0))
            return draft_fault(draft, "'%s' without a list; write %s [ … ]", i->key, i->key);
        if (node) {
            g_autofree char *id = NULL;
            if (!read_id(draft, i, "id", "a node without an id", &id) ||
                !(whole ? draft_node(draft, number_of(id)) : draft_named_node(draft, id))) return false;
            read_attributes(gml, i, true);
        } else if (i->value && strcmp(i->key, "directed") == 0) {
            if (strcmp(i->value, "0") != 0 && strcmp(i->value, "1") != 0)
                return draft_fault(draft, "directed '%.*s' is out of range; use 0 or 1", EXCERPT(i->value, 40));
            draft->arrows = draft->directed = *i->value == '1';
        }
    }
    for (const Item *i = graph->first; i; i = i->next) {
        if (strcmp(i->key, "edge") != 0) continue;
        g_autofree char *source = NULL, *target = NULL;
        if (!read_id(draft, i, "source", "an edge without a source", &source) ||
            !read_id(draft, i, "target", "an edge without a target", &target) ||
            !(whole ? draft_id_link(draft, number_of(source), number_of(target))
                    : draft_named_link(draft, source, target)))
            return false;
        read_attributes(gml, i, false);
        read_arrow(draft, i);
    }
    return true;
}

/* In the standard, a backslash is an ordinary character, so a string can end with it.  Only a file that cannot be read
 * in this way is read with escaped quotes. */
static bool take_file(Gml *gml, Item *file)
{
    Text *text = gml->draft->text;
    text->line = 1;
    if (take_list(gml, file, 0)) return true;
    if (!strstr(text->data, "\\\"")) return false;
    g_clear_error(gml->draft->error);
    gml->escapes = true;
    gml->p = text->data;
    text->line = 1;
    return take_list(gml, file, 0);
}

bool format_gml(Draft *draft)
{
    g_autoptr(GPtrArray) memory = g_ptr_array_new_with_free_func(g_free);
    Gml gml = { .draft = draft, .p = draft->text->data, .memory = memory };
    Item file = { .first = NULL };
    const Item *graph = NULL;
    unsigned graphs = 0;
    if (!take_file(&gml, &file)) return false;
    for (const Item *i = file.first; i; i = i->next)
        if (!i->value && strcmp(i->key, "graph") == 0 && !graphs++) graph = i;
    if (!graph) return draft_fault(draft, "no 'graph [ … ]' found");
    if (graphs > 1) draft_note(draft, "%u graphs in the file; only the first is used", graphs);
    if (!read_graph(&gml, graph)) return false;
    if (gml.repeated) draft_note(draft, "%u repeated key%s; only the first value is used", gml.repeated,
                                 gml.repeated == 1 ? "" : "s");
    if (gml.lists) draft_note(draft, "ignored %u list%s within nodes and edges", gml.lists, gml.lists == 1 ? "" : "s");
    return true;
}
