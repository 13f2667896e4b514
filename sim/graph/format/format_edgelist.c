/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads files with one link per line: "a b", "a b weight" (https://snap.stanford.edu/data), or "a b {'weight': 5}"
 * (NetworkX).  There can be an arrow between the nodes.  The first line can contain the numbers of nodes and links. */
#include <math.h>
#include <string.h>

#include "core/each.h"
#include "core/table/literal.h"
#include "core/table/sheet.h"
#include "graph/format/draft.h"

typedef struct {
    Draft *draft;
    GArray *pairs;                  /* array of IdPair; empty if the nodes have names */
    unsigned columns;               /* number of fields per link: 2, or 3 if the links have weights */
    bool named;
    bool began_numbered;            /* the first links had only numbers */
    bool has_heads;                 /* some link has an arrow; without one, dashes only separate the nodes */
    bool counted;                   /* the first line has only the number of nodes */
    unsigned first_line;            /* line number of the first link */
    unsigned after_header;          /* line number of the second link if only the first one has no weight, else 0 */
    const char *comment;            /* the line "# Nodes: 5 Edges: 7" of the file; NULL if there is none */
} Reader;

bool link_is_arrow(const char *field)
{
    for (const char *p = field; *p; p = g_utf8_next_char(p))
        if (!g_utf8_strchr("-<>=~–—←→↔", -1, g_utf8_get_char(p))) return false;
    return *field;
}

/* Returns WAY_BOTH also for a dash without a head. */
static LinkWay way_of_arrow(const char *arrow)
{
    bool forward = strchr(arrow, '>') || strstr(arrow, "→");
    bool back = strchr(arrow, '<') || strstr(arrow, "←");
    if (forward == back) return WAY_BOTH;
    return forward ? WAY_FORWARD : WAY_BACK;
}

/* Removes the arrow between the two nodes, and gives its direction to the next link. */
static unsigned take_arrow(Reader *reader, char **fields, unsigned count)
{
    if (count < 3 || !link_is_arrow(fields[1])) return count;
    LinkWay way = way_of_arrow(fields[1]);
    draft_link_way(reader->draft, reader->draft->links.count, way);
    reader->has_heads |= way != WAY_BOTH || strchr(fields[1], '<') || strstr(fields[1], "←") || strstr(fields[1], "↔");

    for (unsigned i = 1; i + 1 < MIN(count, 4); i++) fields[i] = fields[i + 1];
    return count - 1;
}

unsigned link_fields(char *line, char **fields, unsigned room)
{
    unsigned count = 0;
    bool tuples = true;
    for (char *p = line + strspn(line, " \t\r"); *p; p += strspn(p, " \t\r")) {
        if (*p == '#' && count > 1) break;
        char *close = *p == '"' ? strchr(p + 1, '"') : *p == '(' && tuples ? strchr(p, ')') : NULL;
        tuples = tuples && (*p != '(' || close);
        bool quoted = close && *p == '"' && (!close[1] || g_ascii_isspace(close[1]));
        if (count < room) fields[count] = p + quoted;
        count++;
        if (close) p = close;
        if (!quoted) p += strcspn(p, " \t\r");
        if (*p) *p++ = '\0';
    }
    return count;
}

bool link_read_dictionary(Draft *draft, guint link, char *p)
{
    for (p += strspn(p, " {"); *p && *p != '}'; p += strspn(p, " ,")) {
        char *colon = strchr(p, ':'), *end = colon ? (char *)literal_end(colon + 1, ",}") : NULL;
        if (!colon || !*end) return draft_fault(draft, "'}' missing after the attributes");
        bool last = *end == '}';
        *colon = *end = '\0';
        g_autofree char *name = literal_text(p), *value = literal_text(colon + 1);
        draft_link_text(draft, link, name, value);
        if (last) return true;
        p = end + 1;
    }
    return true;
}

/* Turns the numbers of the earlier links into names. */
static void switch_to_names(Reader *reader, const char *name)
{
    Draft *draft = reader->draft;
    g_autofree char *shown = error_text(name);
    draft_note(draft, "'%s' in line %u is no number, so all nodes are read as names", shown, draft->text->line);

    draft->links.count = 0;
    FOR_ITEMS (const IdPair, pair, reader->pairs) {
        g_autofree char *from = g_strdup_printf("%" G_GUINT64_FORMAT, pair->a);
        g_autofree char *to = g_strdup_printf("%" G_GUINT64_FORMAT, pair->b);
        draft_typed_link(draft, from, to);
    }

    g_array_set_size(reader->pairs, 0);
    reader->named = reader->began_numbered = true;
}

/* Returns a number such as 007 as switch_to_names() has spelled it; else NULL.  Free it. */
static char *respelled(const Reader *reader, const char *field)
{
    uint64_t id;
    return reader->began_numbered && cell_whole(field, &id) ? g_strdup_printf("%" G_GUINT64_FORMAT, id) : NULL;
}

static bool add_link(Reader *reader, char **fields)
{
    Draft *draft = reader->draft;
    if (reader->pairs->len == G_MAXINT32)
        return text_fault(draft->text, SIM_ERROR_RANGE, draft->error, "more than 2147483647 links");

    uint64_t ids[2] = { 0, 0 };
    for (int i = 0; i < 2 && !reader->named; i++) {
        double number;
        if (cell_whole(fields[i], &ids[i])) continue;
        if (!text_is_number(fields[i], &number)) switch_to_names(reader, fields[i]);
        else if (!draft_read_id(draft, fields[i], &ids[i])) return false;
    }
    if (reader->named) {
        g_autofree char *from = respelled(reader, fields[0]), *to = respelled(reader, fields[1]);
        draft_typed_link(draft, from ? from : fields[0], to ? to : fields[1]);
        return true;
    }

    IdPair pair = { ids[0], ids[1] };
    g_array_append_val(reader->pairs, pair);
    draft_link(draft, 0, 0);            /* links_number() replaces this link */
    return true;
}

static bool wrong_width(const Draft *draft, unsigned here, unsigned first)
{
    return draft_fault(draft, "this line has %u fields, but the first link has %u; use the same number in all lines",
                       here, first);
}

static bool read_line(Reader *reader, char *line)
{
    Draft *draft = reader->draft;
    char *fields[4], *attributes = line + strcspn(line, "{#");
    attributes = *attributes == '#' && attributes[1] == ' ' ? NULL : strchr(attributes, '{');
    double number;
    uint64_t nodes;
    if (attributes) *attributes++ = '\0';
    unsigned count = take_arrow(reader, fields, link_fields(line, fields, 4));
    if (count == 1 && !reader->columns && !reader->counted && cell_whole(fields[0], &nodes)) {
        draft_note(draft, "the first line is read as the number of nodes, and is not used");
        return reader->counted = true;
    }
    if (count < 2 || count > 3)
        return draft_fault(draft, "%u field%s; write 'a b' or 'a b weight'", count, count == 1 ? "" : "s");
    if (!reader->columns) {
        reader->columns = count;
        reader->first_line = draft->text->line;
        reader->named = !text_is_number(fields[0], &number) || !text_is_number(fields[1], &number);
    } else if (count == 3 && reader->columns == 2 && reader->pairs->len == 1) {
        reader->after_header = draft->text->line;
        reader->columns = 3;
        g_ptr_array_set_size(draft->columns, 0);
        draft_value(draft_column(draft, "weight"), NAN);
    }
    if (count != reader->columns) return wrong_width(draft, count, reader->columns);
    if (!add_link(reader, fields)) return false;
    if (count == 3) {
        if (!draft_read_number(draft, fields[2], "weight", &number)) return false;
        draft_value(draft->columns->len ? draft->columns->pdata[0] : draft_column(draft, "weight"), number);
    }
    return !attributes || link_read_dictionary(draft, (guint)draft->links.count - 1, attributes);
}

/* True if the first pair is not a link, but contains the numbers of nodes and links. */
static bool is_header(const IdPair *pairs, guint count)
{
    if (count < 3 || pairs[0].b != count - 1) return false;
    g_autoptr(GHashTable) ids = g_hash_table_new(NULL, NULL);
    uint64_t largest = 0, nodes = pairs[0].a;
    for (guint i = 1; i < count; i++) {
        largest = MAX(largest, MAX(pairs[i].a, pairs[i].b));
        g_hash_table_add(ids, (gpointer)(guintptr)pairs[i].a);
        g_hash_table_add(ids, (gpointer)(guintptr)pairs[i].b);
    }
    return nodes == g_hash_table_size(ids) || nodes == largest || nodes == largest + 1;
}

/* True if the first pair could count the nodes and links, although not exactly. */
static bool may_be_header(const IdPair *pairs, guint count)
{
    for (guint i = 1; i < count; i++)
        if (MAX(pairs[i].a, pairs[i].b) > MIN(pairs[0].a, pairs[0].b + 1)) return false;
    return count > 2;
}

/* Removes the first link, which was a header. */
static void drop_header(Draft *draft, GArray *pairs)
{
    draft_note(draft, "the first line is read as a header: %" G_GUINT64_FORMAT " nodes and %u links",
               g_array_index(pairs, IdPair, 0).a, pairs->len - 1);
    g_array_remove_index(pairs, 0);
    if (draft->link_lines) g_array_remove_index(draft->link_lines, 0);
    if (draft->ways->len) g_byte_array_remove_index(draft->ways, 0);
    FOR_POINTERS (const DraftColumn, column, draft->columns) {
        if (column->values) g_array_remove_index(column->values, 0);
        else if (column->texts->len) g_ptr_array_remove_index(column->texts, 0);
    }
}

/* Compares the number after `word` in the comment of the file with the real number, and adds a note if they differ.
 * The data sets of SNAP often have wrong numbers there. */
static void note_comment(const Reader *reader, const char *word, guint counted)
{
    const char *at = reader->comment ? strstr(reader->comment, word) : NULL;
    guint64 declared = at ? g_ascii_strtoull(at + strlen(word), NULL, 10) : counted;
    if (declared != counted)
        draft_note(reader->draft, "the header says %s %" G_GUINT64_FORMAT ", but the list has %u", word, declared,
                   counted);
}

bool format_edgelist(Draft *draft)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    Reader reader = { .draft = draft, .pairs = pairs };
    draft->directed = true;
    for (char *line; (line = text_filled_line(draft->text)); ) {
        bool comment = strchr("#%", line[strspn(line, " \t")]);
        if (!comment && !read_line(&reader, line)) return false;
        if (comment && !reader.comment && strstr(line, "Nodes:")) reader.comment = line;
    }
    if (!reader.has_heads) g_byte_array_set_size(draft->ways, 0);
    bool has_counts = !reader.counted && is_header((const IdPair *)pairs->data, pairs->len);
    if (has_counts && reader.after_header) {
        drop_header(draft, pairs);
    } else if (has_counts && reader.columns == 2) {
        draft->text->line = reader.first_line;
        return draft_fault(draft, "this line can be a link, or count the nodes and links; for a link, write "
                                  "format = csv; else begin the line with #");
    } else if (reader.after_header) {
        draft->text->line = reader.after_header;
        return wrong_width(draft, 3, 2);
    } else if (!reader.counted && reader.columns == 2 && may_be_header((const IdPair *)pairs->data, pairs->len)) {
        draft->rival = "if the first line counts the nodes and links, write format = orbis";
    }
    if (!reader.named) links_number(draft, pairs);
    note_comment(&reader, "Nodes:", draft->ids->len);
    note_comment(&reader, "Edges:", (guint)draft->links.count);
    return true;
}
