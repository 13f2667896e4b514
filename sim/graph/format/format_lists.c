/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two formats for sparse graphs:
 *
 *     adjacency list   a line "a b c …" or "a: b, c, …" for the links from a to b, c, …; NetworkX also has a form
 *                      with one line per link
 *     Matrix Market    a line "row column value" for each entry of the adjacency matrix
 *
 * Source: R. Boisvert, R. Pozo, K. Remington, "The Matrix Market exchange formats: initial design", NISTIR 5935,
 * 1996. */
#include <math.h>
#include <string.h>

#include "graph/format/draft.h"

enum { MAX_UNCHECKED_ROWS = 1 << 20 }; /* this many nodes fit in memory even if the header is wrong */

/* Returns the next name of a line, which can be a tuple such as (0, 1); NULL after the last. */
static char *next_name(char **line)
{
    char *name = *line + strspn(*line, " \t\r,;[]"), *close = *name == '(' ? strchr(name, ')') : NULL;
    char *end = close ? close + 1 : name + strcspn(name, " \t\r,;[]");
    if (!*name || *name == '#')
        return NULL;

    *line = end + (*end != '\0');
    *end = '\0';
    if (end > name + 1 && end[-1] == ':')
        end[-1] = '\0';
    return strcmp(name, ":") == 0 || strcmp(name, "->") == 0 ? next_name(line) : name;
}

/* If all names are whole numbers, numbers the nodes by them, as in an edge list. */
static void sort_numbers(Draft *draft)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    uint64_t *ids = (uint64_t *)draft->ids->data, id;
    size_t links = draft->links.count;
    for (guint v = 0; v < draft->ids->len; v++)
        if (!parse_count(draft->names->pdata[v], &id, NULL))
            return;

    for (guint v = 0; v < draft->ids->len; v++)
        parse_count(draft->names->pdata[v], &ids[v], NULL);
    for (size_t i = 0; i < links; i++)
        g_array_append_vals(pairs, &(IdPair){ ids[draft->links.a[i]], ids[draft->links.b[i]] }, 1);
    for (guint v = 0; v < draft->ids->len; v++)
        g_array_append_vals(pairs, &(IdPair){ ids[v], ids[v] }, 1);

    g_array_set_size(draft->ids, 0);
    g_ptr_array_set_size(draft->names, 0);
    links_number(draft, pairs);
    draft->links.count = links; /* the other pairs only add the nodes without links */
}

/* True for a line such as "10.0.0.1,7001 10.0.0.1,7002".  NetworkX splits it only at the blanks. */
static bool mixes_separators(const char *line)
{
    if (!strpbrk(line, ",;") || strchr(line, '('))
        return false;

    bool blank = false, comma = false;
    for (const char *p = line; *p && *p != '#'; p++) {
        if (strchr(" \t,;:>", *p))
            continue;

        size_t blanks = strspn(p + 1, " \t");
        blank |= blanks && !strchr(",;:-#\r", p[1 + blanks]);
        comma |= (p[1] == ',' || p[1] == ';') && p[2] && !g_ascii_isspace(p[2]);
    }
    return blank && comma;
}

/* True if each line has exactly one colon, as in "0:1,2".  Names such as host:80 would bring more. */
static bool has_colon_after_nodes(const char *text)
{
    for (const char *line = text; *line; line += strcspn(line, "\n")) {
        line += strspn(line, " \t\r\n");
        if (!*line || *line == '#')
            continue;

        const char *colon = line + strcspn(line, ": \t,;\n");
        if (*colon != ':' || colon[1 + strcspn(colon + 1, ":\n")] == ':')
            return false;
    }
    return true;
}

bool format_adjlist(Draft *draft)
{
    bool multiline = strchr(draft->text->data, '{') != NULL;
    bool has_colons = !multiline && has_colon_after_nodes(draft->text->data);
    NodeId from = NODE_NONE;
    draft->directed = true;

    for (char *line; (line = text_data_line(draft->text));) {
        char *attributes = strchr(line, '{');
        if (attributes)
            *attributes++ = '\0';

        if (!draft->ambiguous && mixes_separators(line)) {
            draft->ambiguous = true;
            draft->rival = "commas and semicolons separate names, as blanks do; within a name, replace them by '_'";
        }

        if (has_colons)
            g_strdelimit(line, ":", ' ');

        char *name = next_name(&line);
        if (!name || (attributes && from == NODE_NONE))
            return draft_fault(draft, "node missing; write 'NODE NEIGHBOR …'");

        NodeId node = draft_mention(draft, name);
        if (attributes)
            draft_link(draft, from, node);
        else
            from = node;
        if (attributes && !link_read_dictionary(draft, (guint)draft->links.count - 1, attributes))
            return false;
        while (!multiline && (name = next_name(&line)))
            draft_link(draft, from, draft_mention(draft, name));
    }

    sort_numbers(draft);
    return true;
}

typedef struct {
    bool dense, symmetric, pattern;
    uint64_t rows, columns, entries;
} MatrixMarketHeader;

static char *market_line(Draft *draft)
{
    char *line;
    do
        line = text_data_line(draft->text);
    while (line && *line == '%');
    return line;
}

static bool read_sizes(Draft *draft, MatrixMarketHeader *m)
{
    const char *start = draft->text->data + strspn(draft->text->data, " \t\r\n");
    g_autofree char *banner = g_ascii_strdown(start, *start == '%' ? (gssize)strcspn(start, "\n") : 0);
    *m = (MatrixMarketHeader){ .dense = strstr(banner, " array"),
                               .pattern = strstr(banner, "pattern"),
                               .symmetric = strstr(banner, "symmetric") || strstr(banner, "hermitian") };

    char *line = market_line(draft), *fields[3];
    if (!line || text_fields(line, fields, 3) != 3u - m->dense)
        return draft_fault(draft, "sizes missing; write 'ROWS COLUMNS%s'", m->dense ? "" : " ENTRIES");
    if (!draft_read_count(draft, fields[0], "number of rows", G_MAXINT32 / 2, &m->rows) ||
        !draft_read_count(draft, fields[1], "number of columns", G_MAXINT32 / 2, &m->columns) ||
        (!m->dense && !draft_read_count(draft, fields[2], "number of entries", G_MAXUINT64, &m->entries)))
        return false;

    if (m->dense)
        m->entries = m->symmetric ? m->rows * (m->rows + 1) / 2 : m->rows * m->columns;
    if (m->rows != m->columns)
        return draft_fault(draft, "%s rows, but %s columns; use a square matrix", fields[0], fields[1]);

    /* A wrong number could use all memory.  Therefore a large number must not exceed the file size in bytes. */
    return m->rows <= MAX_UNCHECKED_ROWS || m->rows <= draft->text->size ||
           draft_fault(draft, "the number of rows is too large for this file; correct it");
}

/* Reads a value (NaN if absent) and its zero-based row and column.  For a dense matrix, the caller advances `at`. */
static bool read_entry(Draft *draft, const MatrixMarketHeader *m, char *line, uint64_t at[2], double *value)
{
    char *fields[3];
    unsigned count = text_fields(line, fields, 3);
    *value = NAN;
    if (m->dense)
        return draft_read_number(draft, fields[0], "value", value);

    if (count < 2)
        return draft_fault(draft, "wrong entry; write 'ROW COLUMN' or 'ROW COLUMN VALUE'");
    for (int i = 0; i < 2; i++) {
        if (!draft_read_count(draft, fields[i], i ? "column" : "row", m->rows, &at[i]))
            return false;
        if (!at[i]--)
            return draft_fault(draft, "%s 0 is out of range; count from 1", i ? "column" : "row");
    }
    return count < 3 || m->pattern || draft_read_number(draft, fields[2], "value", value);
}

bool format_matrix_market(Draft *draft)
{
    MatrixMarketHeader m;
    uint64_t count = 0, at[2] = { 0, 0 };
    if (!read_sizes(draft, &m))
        return false;

    for (uint64_t id = 1; id <= m.rows; id++)
        g_array_append_val(draft->ids, id);
    DraftColumn *weights = draft_column(draft, "weight");
    draft->directed = !m.symmetric;

    for (char *line; (line = market_line(draft)); count++) {
        double value;
        if (count == m.entries)
            return draft_fault(draft, "more than %" G_GUINT64_FORMAT " entries; correct the line with the sizes",
                               count);
        if (!read_entry(draft, &m, line, at, &value))
            return false;

        if (!m.dense || value != 0) {
            draft_link(draft, (NodeId)at[0], (NodeId)at[1]);
            draft_value(weights, value);
        }
        if (m.dense && ++at[0] == m.rows) {
            at[1]++;
            at[0] = m.symmetric ? at[1] : 0; /* column by column */
        }
    }

    draft_default_weights(draft, weights);
    return count == m.entries || draft_fault(draft,
                                             "entries missing: the header declares %" G_GUINT64_FORMAT
                                             ", but the file has only %" G_GUINT64_FORMAT,
                                             m.entries, count);
}
