/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads snapshots of the Lightning Network (a payment network) in the format of the simulator CLoTH. A snapshot has two
 * files in one directory: channels_*.csv with the columns node1_id, node2_id and capacity (in millisatoshi), and
 * nodes_*.csv with the column id.
 *
 * Source: M. Conoscenti, A. Vetrò, J. C. De Martin, "CLoTH: a Lightning Network simulator", SoftwareX 15, 2021. */
#include <string.h>

#include "core/csv.h"
#include "graph/format/draft.h"

/* Reads the first line and sets places[i] to the position of the column titles[i]. */
static bool find_titles(const Draft *draft, Csv *table, const char *const *titles, guint *places)
{
    if (!csv_next(table, draft->error)) return false;
    for (unsigned t = 0; titles[t]; t++)
        if (!g_ptr_array_find_with_equal_func(table->fields, titles[t], g_str_equal, &places[t]))
            return draft_fault(draft, "column '%s' missing in the first line", titles[t]);
    return true;
}

static bool read_nodes(Draft *draft)
{
    static const char *const titles[] = { "id", NULL };
    g_auto(Csv) table = { 0 };
    guint place;
    uint64_t id;
    csv_start(&table, draft->text);
    if (!find_titles(draft, &table, titles, &place)) return false;
    for (guint width = table.fields->len; csv_next(&table, draft->error); ) {
        if (!table.fields->len) return true;
        if (!csv_check_width(&table, width, draft->error) ||
            !draft_read_id(draft, csv_field(&table, place), &id) || !draft_node(draft, id)) return false;
    }
    return false;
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
    if (!g_file_test(found, G_FILE_TEST_EXISTS)) g_clear_pointer(&found, g_free);
    return found;
}

static bool read_nodes_file(Draft *draft, const char *path)
{
    g_auto(Text) text = { 0 };
    Text *channels = draft->text;
    draft->text = &text;
    bool ok = text_open(&text, path, draft->error) && text_check_encoding(&text, draft->error) && read_nodes(draft);
    draft->text = channels;
    return ok;
}

/* Reads the channels and adds them as links.  If there is no file of nodes, appends them to `pairs` instead. */
static bool read_channels(Draft *draft, GArray *pairs)
{
    static const char *const titles[] = { "node1_id", "node2_id", "capacity", NULL };
    DraftColumn *capacities = draft_column(draft, "capacity");
    g_auto(Csv) table = { 0 };
    guint places[3];
    IdPair pair;
    double capacity;
    csv_start(&table, draft->text);
    if (!find_titles(draft, &table, titles, places)) return false;
    for (guint width = table.fields->len; csv_next(&table, draft->error); ) {
        if (!table.fields->len) return true;
        if (!csv_check_width(&table, width, draft->error) ||
            !draft_read_id(draft, csv_field(&table, places[0]), &pair.a) ||
            !draft_read_id(draft, csv_field(&table, places[1]), &pair.b) ||
            !draft_read_number(draft, csv_field(&table, places[2]), "capacity", &capacity)) return false;
        if (pairs) g_array_append_val(pairs, pair);
        else if (!draft_id_link(draft, pair.a, pair.b)) return false;
        draft_value(capacities, capacity);
    }
    return false;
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
