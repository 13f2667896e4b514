/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads files with classes of access links, one per line. */
#include <math.h>
#include <string.h>

#include "core/table/sheet.h"
#include "network/node_files.h"

enum { WHO, UPLOAD, DOWNLOAD, NAME, COLUMNS };

static const SheetColumn wanted[COLUMNS] = {
    { "share", "share|fraction|nodes|percent|percentage|proportion|weight|who|anteil", false, NULL },
    { "upload", "upload|up|uplink|upstream|ul", false, NULL },
    { "download", "download|down|downlink|downstream|dl", false, NULL },
    { "name", "name|class|label|type|access|technology|klasse", true, NULL },
};

static bool read_rate(Sheet *table, guint row, guint column, double *rate, GError **error)
{
    const char *cell = sheet_cell(table, row, column);
    *rate = INFINITY;
    if (cell_is_unlimited(cell)) return true;
    return sheet_quantity(table, row, column, UNIT_BANDWIDTH, rate, error) &&
           (*rate >= 1 ||
            sheet_fault(table, row, SIM_ERROR_RANGE, error, "'%s' is out of range; use 1 bit/s or more", cell));
}

/* Reads which nodes belong to the class, such as "20 %", "node 3" or "nodes 3..7". */
static bool read_who(Sheet *table, guint row, guint column, const Names *names, NetworkClass *class, GError **error)
{
    const char *text = sheet_cell(table, row, column);
    double share;
    class->first = class->last = NODE_NONE;
    if (g_ascii_strncasecmp(text, "node", 4) != 0) {
        if (!sheet_quantity(table, row, column, UNIT_SHARE, &share, error)) return false;
        class->up_to += share;
        return true;
    }
    g_auto(Nodes) nodes = { 0 };
    const char *blank = strpbrk(text, " \t");
    g_autoptr(GError) unknown = NULL;
    g_autofree char *numbers = blank && names ? names_replace(names, blank, &unknown) : g_strdup(blank);
    if (unknown) return sheet_fault(table, row, unknown->code, error, "%s", unknown->message);
    bool ok = numbers && nodes_parse(numbers, &nodes, NULL) && nodes.kind == NODES_LISTED && nodes.count == 1;
    if (ok) class->first = nodes.ranges[0].first, class->last = nodes.ranges[0].last;
    return ok || sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                             "'%s' selects no nodes; use a share, 'node N' or 'nodes A..B'", text);
}

/* Names the class of a row; without a name, by its number.  The name is part of metrics, so it must be unique.  `rows`
 * maps the earlier names to (their row + 1). */
static bool read_name(const Sheet *table, guint row, guint column, GHashTable *rows, NetworkClass *class,
                      GError **error)
{
    const char *name = sheet_cell(table, row, column), *end;
    if (*name) g_strlcpy(class->name, name, sizeof class->name);
    else g_snprintf(class->name, sizeof class->name, "%u", row + 1);
    if (!g_utf8_validate(class->name, -1, &end)) class->name[end - class->name] = '\0';
    guint other = GPOINTER_TO_UINT(g_hash_table_lookup(rows, class->name));
    g_hash_table_insert(rows, g_strdup(class->name), GUINT_TO_POINTER(row + 1));
    if (!other) return true;
    if (strlen(name) >= sizeof class->name)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error,
                           "the name '%s' is too long: its first %zu bytes are those "
                           "of line %u; use shorter names",
                           name, sizeof class->name - 1, sheet_row(table, other - 1)->line);
    return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                       "the name '%s' is repeated; it is also in line %u; give each "
                       "class its own name",
                       class->name, sheet_row(table, other - 1)->line);
}

NetworkClass *network_classes_named(const char *path, const Names *names, uint32_t *count, GError **error)
{
    g_auto(Sheet) table = { .takes_unit = true, .ignored = "latency|delay|rtt|loss|jitter" };
    g_autoptr(GArray) classes = g_array_new(FALSE, FALSE, sizeof(NetworkClass));
    g_autoptr(GHashTable) rows = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    guint at[COLUMNS];
    double sum = 0;
    if (!sheet_open(&table, path, 3, error) || !sheet_columns(&table, wanted, COLUMNS, at, error)) return NULL;
    if (table.titles && !sheet_check_filled(&table, error)) return NULL;
    for (guint row = 0; row < table.rows; row++) {
        NetworkClass class = { .up_to = sum };
        if (sheet_count(&table, row) < table.needed || (!table.titles && *sheet_cell(&table, row, COLUMNS)))
            return sheet_fault(&table, row, SIM_ERROR_SYNTAX, error, "wrong line; write 'SHARE, UPLOAD, DOWNLOAD' and, "
                               "if you like, ', NAME'"), NULL;
        if (!read_who(&table, row, at[WHO], names, &class, error) ||
            !read_rate(&table, row, at[UPLOAD], &class.upload, error) ||
            !read_rate(&table, row, at[DOWNLOAD], &class.download, error) ||
            !read_name(&table, row, at[NAME], rows, &class, error))
            return NULL;
        sum = class.up_to;
        g_array_append_val(classes, class);
    }
    if (fabs(sum - 1) > 1e-6) {
        g_autofree char *percent = format_number(round(sum * 1e8) / 1e6);
        return error_set(error, SIM_ERROR_RANGE, "%s: the shares sum to %s %%; change them to 100 %%", path,
                         percent), NULL;
    }
    sheet_tell(&table);
    *count = classes->len;
    return (NetworkClass *)g_array_free(g_steal_pointer(&classes), FALSE);
}

NetworkClass *network_classes_read(const char *path, uint32_t *count, GError **error)
{
    return network_classes_named(path, NULL, count, error);
}
