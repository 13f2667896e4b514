/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of links, as written by pandas, Excel, Gephi and R: two columns for the ends of a
 * link, further columns for its attributes. */
#include "core/csv.h"
#include "graph/format/draft.h"

typedef struct {
    Csv table;
    Draft *draft;
    GPtrArray *cells;               /* array of char *: all fields of all links */
    GPtrArray *titles;              /* array of char *: the name of each column */
    guint from, to;                 /* indices of the two columns that contain the ends of a link */
} Reader;

/* Names of the columns with the ends of a link, in lower case. */
static const struct { const char *from, *to; } ends[] = {
    { "source", "target" }, { "from", "to" }, { "src", "dst" }, { "source", "destination" }, { "src", "dest" },
    { "node1", "node2" }, { "node_1", "node_2" }, { "node1_id", "node2_id" }, { "a", "b" }, { "u", "v" }, { "i", "j" },
    { "start", "end" }, { "origin", "destination" }, { "fromnodeid", "tonodeid" }, { "from_node", "to_node" },
    { "source_id", "target_id" }, { "x", "y" }, { "head", "tail" }, { "node_a", "node_b" }, { "node a", "node b" },
};

static const char *title(const Reader *reader, guint column) { return reader->titles->pdata[column]; }

/* Returns the column with this name, or the number of columns if there is none. */
static guint find_title(const Reader *reader, const char *name)
{
    guint i = 0;
    while (i < reader->titles->len && g_ascii_strcasecmp(title(reader, i), name) != 0) i++;
    return i;
}

/* Finds the two columns with the ends of a link, by titles such as "source" and "target".  Without such titles, a
 * table with two or three columns uses its first two columns, and a wider table is an error. */
static bool find_ends(Reader *reader)
{
    guint width = reader->titles->len;
    for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
        reader->from = find_title(reader, ends[i].from);
        reader->to = find_title(reader, ends[i].to);
        if (reader->from < width && reader->to < width) return true;
    }
    reader->from = !*title(reader, 0) && width > 2 ? 1 : 0;     /* skip the column of row numbers that pandas adds */
    reader->to = reader->from + 1;
    if (width - reader->from > 3) {
        g_ptr_array_add(reader->titles, NULL);
        g_autofree char *names = g_strjoinv(", ", (char **)reader->titles->pdata);
        return draft_fault(reader->draft,
                           "the columns are %s; rename the two with the nodes of a link to source and target", names);
    }
    draft_note(reader->draft, "the columns %s and %s are read as the ends of a link", title(reader, reader->from),
               title(reader, reader->to));
    return true;
}

static bool is_header(const Reader *reader)
{
    double value;
    for (guint i = 0; i < reader->table.fields->len; i++)
        if (csv_is_number(&reader->table, csv_field(&reader->table, i), &value)) return false;
    /* Look for known titles.  A single letter such as "a" does not count, because it can also be the name of a node. */
    for (guint i = 0; i < reader->table.fields->len; i++)
        for (size_t e = 0; e < G_N_ELEMENTS(ends); e++)
            if (ends[e].from[1] && g_ascii_strcasecmp(csv_field(&reader->table, i), ends[e].from) == 0) return true;
    return reader->table.fields->len > 2;       /* three or more fields without any number are column names */
}

static bool read_rows(Reader *reader)
{
    static const char *const defaults[] = { "source", "target", "weight" };
    const GPtrArray *fields = reader->table.fields;
    if (!csv_next(&reader->table, reader->draft->error)) return false;
    if (fields->len < 2) return draft_fault(reader->draft, "1 column; write at least 'source,target'");
    bool header = is_header(reader);
    for (guint i = 0; i < fields->len; i++) {
        const char *name = header ? fields->pdata[i] : i < G_N_ELEMENTS(defaults) ? defaults[i] : NULL;
        g_ptr_array_add(reader->titles, name ? g_strdup(name) : g_strdup_printf("column%u", i + 1));
    }
    if (header && !csv_next(&reader->table, reader->draft->error)) return false;
    /* The program R writes no title above the row names, so the first line has one field less than the others. */
    if (fields->len == reader->titles->len + 1) g_ptr_array_insert(reader->titles, 0, g_strdup(""));
    while (fields->len) {
        if (!csv_check_width(&reader->table, reader->titles->len, reader->draft->error)) return false;
        for (guint i = 0; i < fields->len; i++) g_ptr_array_add(reader->cells, fields->pdata[i]);
        if (!csv_next(&reader->table, reader->draft->error)) return false;
    }
    return true;
}

/* Fails if an end of the first link is a number such as 59.9.  Then the column probably contains coordinates, not
 * nodes. */
static bool check_ends(const Reader *reader)
{
    for (guint end = 0; end < 2 && reader->cells->len; end++) {
        const char *field = reader->cells->pdata[end ? reader->to : reader->from];
        uint64_t id;
        double value;
        if (!csv_is_number(&reader->table, field, &value) || parse_count(field, &id, NULL)) continue;
        return draft_fault(reader->draft, "'%s' in column %u is not a node id; rename the two columns with the nodes "
                           "of a link to source and target", field, (end ? reader->to : reader->from) + 1);
    }
    return true;
}

/* Appends all links to `pairs`.  Returns false if an end of a link is not a whole number. */
static bool read_numbers(const Reader *reader, GArray *pairs)
{
    for (guint i = 0; i < reader->cells->len; i += reader->titles->len) {
        IdPair pair;
        if (!parse_count(reader->cells->pdata[i + reader->from], &pair.a, NULL) ||
            !parse_count(reader->cells->pdata[i + reader->to], &pair.b, NULL)) return false;
        g_array_append_val(pairs, pair);
    }
    return true;
}

/* Sets one attribute of the last link; a decimal comma becomes a point. */
static bool set_value(Reader *reader, guint column, char *field)
{
    const char *name = title(reader, column);
    double value;
    if (!*field || !*name) return true;
    if (csv_is_number(&reader->table, field, &value)) {
        if (!csv_number(&reader->table, field, name, &value, reader->draft->error)) return false;
        g_strdelimit(field, ",", '.');
    }
    draft_text(reader->draft, false, name, field);
    return true;
}

static bool add_links(Reader *reader)
{
    Draft *draft = reader->draft;
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    bool numbered = read_numbers(reader, pairs);
    guint type = find_title(reader, "type"), width = reader->titles->len;
    draft->directed = true;
    for (guint i = 0; i < reader->cells->len; i += width) {
        char **cells = (char **)reader->cells->pdata + i;
        if (!*cells[reader->from] || !*cells[reader->to])
            return draft_fault(draft, "link %zu has an end without a name", draft->links.count + 1);
        if (numbered) draft_link(draft, 0, 0);          /* links_number() replaces this link */
        else draft_mention_link(draft, cells[reader->from], cells[reader->to]);
        for (guint c = 0; c < width; c++)
            if (c != reader->from && c != reader->to && c != type && !set_value(reader, c, cells[c])) return false;
        if (type < width && g_ascii_strcasecmp(cells[type], "undirected") == 0) draft->directed = false;
    }
    if (numbered) links_number(draft, pairs);
    return true;
}

bool format_csv(Draft *draft)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new(), titles = g_ptr_array_new_with_free_func(g_free);
    Reader reader = { .draft = draft, .cells = cells, .titles = titles };
    csv_start(&reader.table, draft->text);
    bool ok = read_rows(&reader) && find_ends(&reader) && check_ends(&reader) && add_links(&reader);
    if (ok && reader.table.commas) draft_note(draft, "numbers have decimal commas");
    csv_clear(&reader.table);
    return ok;
}
