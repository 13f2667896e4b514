/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads files with one link per line: "a b", "a b weight" (https://snap.stanford.edu/data), or "a b {'weight': 5}"
 * (NetworkX).  There can be an arrow between the nodes.  The first line can contain the numbers of nodes and links. */
#include <string.h>

#include "graph/format/draft.h"

typedef struct {
    Draft *draft;
    GArray *pairs;                  /* array of IdPair; empty if the nodes have names */
    unsigned columns;               /* number of fields per link: 2, or 3 if the links have weights */
    bool named;
    IdPair header;                  /* the two numbers in the first line, if the links below have three fields */
    unsigned header_end;            /* line number of the first link after `header`; 0 if `header` is not set */
    const char *comment;            /* the line "# Nodes: 5 Edges: 7" of the file; NULL if there is none */
} Reader;

static bool is_name(const char *field)
{
    double value;
    return !text_is_number(field, &value);
}

static unsigned drop_arrow(char **fields, unsigned count)
{
    static const char *const arrows[] = { "<->", "->", "<-", "--", "-", "<>", "=>", NULL };
    if (count < 3 || !g_strv_contains(arrows, fields[1])) return count;
    for (unsigned i = 1; i + 1 < MIN(count, 4); i++) fields[i] = fields[i + 1];
    return count - 1;
}

/* Finds the end of the Python value at `p`: the comma or bracket after it. */
static char *value_end(char *p)
{
    char quote = 0;
    for (unsigned depth = 0; *p && (quote || depth || !strchr(",}", *p)); p++) {
        if (quote && *p == '\\' && p[1]) p++;
        else if (quote) quote = *p == quote ? 0 : quote;
        else if (*p == '\'' || *p == '"') quote = *p;
        else if (strchr("[({", *p)) depth++;
        else if (strchr("])}", *p) && depth) depth--;
    }
    return p;
}

static char *unquoted(char *text)
{
    g_strstrip(text);
    size_t length = strlen(text);
    if (length < 2 || !strchr("'\"", *text) || text[length - 1] != *text) return text;
    text[length - 1] = '\0';
    return text + 1;
}

/* Reads the attributes of the last link, such as {'weight': 5, 'delay': '3 ms'}. */
static bool read_attributes(Draft *draft, char *p)
{
    for (p += strspn(p, " {"); *p && *p != '}'; p += strspn(p, " ,")) {
        char *colon = strchr(p, ':'), *end = colon ? value_end(colon + 1) : NULL;
        if (!colon || !*end) return draft_fault(draft, "'}' missing after the attributes");
        bool last = *end == '}';
        *colon = *end = '\0';
        draft_text(draft, false, unquoted(p), unquoted(colon + 1));
        if (last) return true;
        p = end + 1;
    }
    return true;
}

static bool add_link(Reader *reader, char **fields)
{
    Draft *draft = reader->draft;
    IdPair pair;
    if (reader->pairs->len == G_MAXINT32)
        return text_fault(draft->text, SIM_ERROR_RANGE, draft->error, "more than 2147483647 links");
    if (reader->named) {
        draft_mention_link(draft, fields[0], fields[1]);
        return true;
    }
    if (!draft_read_id(draft, fields[0], &pair.a) || !draft_read_id(draft, fields[1], &pair.b)) return false;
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
    char *fields[4], *attributes = strchr(line, '{');
    if (attributes) *attributes++ = '\0';
    unsigned count = drop_arrow(fields, text_fields(line, fields, 4));
    if (count < 2 || count > 3)
        return draft_fault(draft, "%u field%s; write 'a b' or 'a b weight'", count, count == 1 ? "" : "s");
    if (!reader->columns) {
        reader->columns = count;
        reader->named = is_name(fields[0]) || is_name(fields[1]);
    } else if (count == 3 && reader->columns == 2 && reader->pairs->len == 1) {
        reader->header = g_array_index(reader->pairs, IdPair, 0);
        reader->header_end = draft->text->line;
        reader->columns = 3;
        g_array_set_size(reader->pairs, 0);
        g_array_set_size(draft->links, 0);
        g_ptr_array_set_size(draft->columns, 0);
    }
    if (count != reader->columns) return wrong_width(draft, count, reader->columns);
    if (!add_link(reader, fields)) return false;
    if (count == 3) {
        double weight;
        if (!draft_read_number(draft, fields[2], "weight", &weight)) return false;
        draft_value(draft->columns->len ? draft->columns->pdata[0] : draft_column(draft, "weight"), weight);
    }
    return !attributes || read_attributes(draft, attributes);
}

/* Detects a header: a first line that looks like a link, but contains the numbers of nodes and links. */
static bool find_header(Reader *reader)
{
    GArray *pairs = reader->pairs;
    g_autoptr(GHashTable) ids = g_hash_table_new(NULL, NULL);
    IdPair first = reader->header;
    if (!reader->header_end && pairs->len) first = g_array_index(pairs, IdPair, 0);
    guint skipped = !reader->header_end, links = pairs->len - MIN(skipped, pairs->len);
    uint64_t largest = 0;
    if (first.b != links || links < 2 || (skipped && reader->columns == 3)) links = 0;
    for (guint i = skipped; links && i < pairs->len; i++) {
        const IdPair *pair = &g_array_index(pairs, IdPair, i);
        largest = MAX(largest, MAX(pair->a, pair->b));
        g_hash_table_add(ids, (gpointer)(guintptr)pair->a);
        g_hash_table_add(ids, (gpointer)(guintptr)pair->b);
    }
    uint64_t nodes = g_hash_table_size(ids);
    bool found = links && (first.a == nodes || first.a == largest || first.a == largest + 1);
    if (found && skipped) g_array_remove_index(pairs, 0);
    for (guint i = 0; found && skipped && i < reader->draft->columns->len; i++) {
        const DraftColumn *column = reader->draft->columns->pdata[i];
        if (column->texts && column->texts->len) g_ptr_array_remove_index(column->texts, 0);
    }
    if (found)
        draft_note(reader->draft, "the first line is read as a header: %" G_GUINT64_FORMAT " nodes and %u links",
                   first.a, links);
    if (found || !reader->header_end) return true;
    reader->draft->text->line = reader->header_end;
    return wrong_width(reader->draft, 3, 2);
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
    if (!reader.named) {
        if (!find_header(&reader)) return false;
        links_number(draft, pairs);
    }
    note_comment(&reader, "Nodes:", draft->ids->len);
    note_comment(&reader, "Edges:", draft->links->len);
    return true;
}
