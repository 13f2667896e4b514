/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads snapshots of the Lightning Network (a payment network) in the format of the simulator CLoTH. A snapshot has two
 * files in one directory: channels_*.csv with the columns node1_id, node2_id and capacity (in millisatoshi), and
 * nodes_*.csv with the column id.
 *
 * Source: M. Conoscenti, A. Vetrò, J. C. De Martin, "CLoTH: a Lightning Network simulator", SoftwareX 15, 2021. */
#include <string.h>

#include "core/file.h"
#include "core/table/sheet.h"
#include "graph/format/draft.h"

/* Reads a table and sets places[i] to the position of the column titles[i]. */
static bool read_table(const Draft *draft, Sheet *table, const char *const *titles, guint *places)
{
    if (!sheet_read(table, draft->text, 2, draft->error)) return false;
    if (table->rows) sheet_take_header(table, 0);
    for (unsigned t = 0; titles[t]; t++) {
        for (places[t] = 0; places[t] < table->width && g_ascii_strcasecmp(table->titles[places[t]], titles[t]) != 0; )
            places[t]++;
        if (places[t] == table->width)
            return sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, draft->error,
                               "column '%s' missing in the first line", titles[t]);
    }
    return true;
}

static bool read_id(Draft *draft, const Sheet *table, guint row, guint column, uint64_t *id)
{
    draft->text->line = sheet_row(table, row)->line;
    return sheet_check_row(table, row, table->width, draft->error) &&
           (cell_whole(sheet_cell(table, row, column), id) || draft_read_id(draft, sheet_cell(table, row, column), id));
}

static bool read_nodes(Draft *draft)
{
    static const char *const titles[] = { "id", NULL };
    g_auto(Sheet) table = { 0 };
    guint place;
    uint64_t id;
    if (!read_table(draft, &table, titles, &place)) return false;
    for (guint row = 0; row < table.rows; row++)
        if (!read_id(draft, &table, row, place, &id) || !draft_node(draft, id)) return false;
    return true;
}

/* Returns the path of the file with the nodes, or NULL if it does not exist.  Its name has "nodes" instead of
 * "channels". */
static char *nodes_path(const char *path)
{
    g_autofree char *name = g_path_get_basename(path), *directory = g_path_get_dirname(path);
    char *word = strstr(name, "channels");
    if (!word) return NULL;
    g_autofree char *other = g_strdup_printf("%.*snodes%s", (int)(word - name), name, word + strlen("channels"));
    char *found = g_build_filename(directory, other, NULL);
    if (file_named) file_named(found);
    if (!g_file_test(found, G_FILE_TEST_EXISTS)) g_clear_pointer(&found, g_free);
    return found;
}

static bool read_nodes_file(Draft *draft, const char *path)
{
    g_auto(Text) text = { 0 };
    Text *channels = draft->text;
    draft->text = &text;
    bool ok = text_open(&text, path, draft->error) && read_nodes(draft);
    draft->text = channels;
    return ok;
}

/* Keeps the other columns of a channel, except for its ids. */
static void add_attributes(Draft *draft, const Sheet *table, guint capacity)
{
    for (guint c = 0; c < table->width; c++) {
        g_autofree char *words = title_words(table->titles[c]);
        if (c == capacity || !*table->titles[c] || g_str_has_suffix(words, "|id|")) continue;

        for (guint row = 0; row < table->rows; row++)
            draft_link_text(draft, row, table->titles[c], sheet_cell(table, row, c));
    }
}

/* Reads the channels and adds them as links.  If there is no file of nodes, appends them to `pairs` instead. */
static bool read_channels(Draft *draft, GArray *pairs)
{
    static const char *const titles[] = { "node1_id", "node2_id", "capacity", NULL };
    DraftColumn *capacities = draft_column(draft, "capacity");
    g_auto(Sheet) table = { 0 };
    guint places[3];
    IdPair pair;
    double capacity;
    if (!read_table(draft, &table, titles, places)) return false;
    for (guint row = 0; row < table.rows; row++) {
        if (!read_id(draft, &table, row, places[0], &pair.a) || !read_id(draft, &table, row, places[1], &pair.b) ||
            !sheet_number(&table, row, places[2], "capacity", &capacity, draft->error)) return false;
        draft_link_line(draft, row, draft->text->line);
        if (pairs) g_array_append_val(pairs, pair);
        else if (!draft_id_link(draft, pair.a, pair.b)) return false;
        draft_value(capacities, capacity);
    }
    add_attributes(draft, &table, places[2]);
    return true;
}

bool format_lightning(Draft *draft)
{
    g_autofree char *nodes = nodes_path(draft->text->file);
    if (nodes) return read_nodes_file(draft, nodes) && read_channels(draft, NULL);
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    if (!read_channels(draft, pairs)) return false;
    links_number(draft, pairs);
    draft_note(draft, "there is no file of nodes, so nodes without a channel are missing");
    return true;
}
