/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Property: a list of links or latencies with a known header is read back exactly, whatever its other columns hold.
 * The tables are small and their values resemble their ids, because such tables also look like matrices. */
#include <glib/gstdio.h>
#include <math.h>
#include <string.h>

#include "dataset/latencies.h"
#include "graph/format/load.h"

enum { TABLES = 500, TABLES_IF_SLOW = 20000, NODES = 7, MAX_EXTRAS = 4 };
enum { FROM, TO, VALUE, FIRST_EXTRA };

#define PICK(random, array) (array)[g_rand_int_range(random, 0, G_N_ELEMENTS(array))]

static const char *const end_titles[][2] = {
    { "source", "target" },      { "Source", "Target" }, { "from", "to" },         { "src", "dst" },
    { "source", "destination" }, { "node1", "node2" },   { "sender", "receiver" }, { "src_host", "dst_host" },
};
static const char *const value_titles[] = { "delay", "latency", "rtt", "latency_ms" };
static const char *const extra_titles[] = { "type", "cost", "id", "label", "capacity", "owner", "a", "b", "hops" };
static const char *const name_sets[][NODES] = {
    { "0", "1", "2", "3", "4", "5", "6" },
    { "1", "2", "3", "4", "5", "6", "7" },
    { "a", "b", "c", "d", "x", "s", "t" },
    { "Oslo", "Rome", "us", "eu", "source", "target", "hub" },
};

typedef struct {
    const char *const *names;
    int values[NODES][NODES]; /* 0: no link */
    guint links;
    const char *value_title;
    GString *text;
} Table;

static const char *extra_cell(GRand *random, const Table *table, int sort, bool may_be_empty)
{
    static const char *const numbers[] = { "0", "1", "2", "3", "4", "5", "2.5" };
    static const char *const words[] = { "fiber", "radio", "x", "NA" };
    switch (sort) {
    case 0:
        return PICK(random, numbers);
    case 1:
        return table->names[g_rand_int_range(random, 0, NODES)];
    case 2:
        return may_be_empty && g_rand_boolean(random) ? "" : PICK(random, words);
    default:
        return "fiber";
    }
}

static void row_append(GString *text, const char *const *cells, const int *order, int width, char separator)
{
    for (int c = 0; c < width; c++)
        g_string_append_printf(text, "%s%c", cells[order[c]], c + 1 < width ? separator : '\n');
}

static void table_draw(Table *table, GRand *random)
{
    static const char separators[] = { ',', ',', ';', '\t', ' ' };
    char separator = PICK(random, separators);
    const char *const *ends = PICK(random, end_titles);
    table->names = PICK(random, name_sets);
    table->value_title = PICK(random, value_titles);

    const char *cells[FIRST_EXTRA + MAX_EXTRAS] = { ends[0], ends[1], table->value_title };
    int order[G_N_ELEMENTS(cells)] = { 0 }, sorts[G_N_ELEMENTS(cells)] = { 0 };
    int width = FIRST_EXTRA + g_rand_int_range(random, 0, MAX_EXTRAS + 1);
    guint first_title = g_rand_int(random) % G_N_ELEMENTS(extra_titles);
    bool shuffled = g_rand_boolean(random);
    for (int c = 0; c < width; c++) {
        int other = shuffled ? g_rand_int_range(random, 0, c + 1) : c;
        order[c] = order[other];
        order[other] = c;
        sorts[c] = g_rand_int_range(random, 0, 4);
        if (c >= FIRST_EXTRA)
            cells[c] = extra_titles[(first_title + (guint)c) % G_N_ELEMENTS(extra_titles)];

        /* To the left of the ends, the titles a and b would be the ends. */
        if (shuffled && strcmp(cells[c], "b") == 0)
            cells[c] = "c";
    }
    row_append(table->text, cells, order, width, separator);

    for (guint links = (guint)g_rand_int_range(random, 1, 9); table->links < links;) {
        int a = g_rand_int_range(random, 0, NODES);
        int b = g_rand_int_range(random, 0, NODES);
        if (a == b || table->values[a][b])
            continue;

        table->values[a][b] = table->values[b][a] = g_rand_int_range(random, 1, 10);
        table->links++;
        g_autofree char *value = g_strdup_printf("%d", table->values[a][b]);
        cells[FROM] = table->names[a];
        cells[TO] = table->names[b];
        cells[VALUE] = value;
        for (int c = FIRST_EXTRA; c < width; c++)
            cells[c] = extra_cell(random, table, sorts[c], separator != ' ');
        row_append(table->text, cells, order, width, separator);
    }
}

/* Returns the written value for two nodes of a reader; -1 if one of them is unknown.  Without names, ids count from 0. */
static int written_value(const Table *table, char *const *names, guint a, guint b)
{
    g_autofree char *from = names ? g_strdup(names[a]) : g_strdup_printf("%u", a);
    g_autofree char *to = names ? g_strdup(names[b]) : g_strdup_printf("%u", b);
    for (int i = 0; i < NODES; i++)
        for (int j = 0; j < NODES; j++)
            if (strcmp(table->names[i], from) == 0 && strcmp(table->names[j], to) == 0)
                return table->values[i][j];
    return -1;
}

static bool links_are_read(const Table *table, const char *path, GError **error)
{
    g_autoptr(Topology) topology = topology_load(path, FORMAT_AUTO, error);
    const LinkColumn *column = topology ? topology_column(topology, table->value_title) : NULL;
    if (!column || !column->values)
        return false;

    const Graph *graph = topology->graph;
    for (NodeId a = 0; a < graph->nodes; a++) {
        if (graph->first[a] == graph->first[a + 1])
            return false;
        for (uint32_t i = graph->first[a]; i < graph->first[a + 1]; i++)
            if (column->values[i] != written_value(table, topology->names, a, graph->links[i].to))
                return false;
    }
    return graph_links(graph) == table->links;
}

static bool latencies_are_read(const Table *table, const char *path, GError **error)
{
    g_autoptr(Latencies) matrix = latencies_load(&(LatencyFile){ .path = path }, error);
    guint filled = 0;
    for (guint i = 0; matrix && i < matrix->rows * matrix->rows; i++) {
        double value = isnan(matrix->cells[i]) ? 0 : matrix->cells[i];
        if (value != written_value(table, matrix->names, i / matrix->rows, i % matrix->rows))
            return false;
        filled += value > 0;
    }
    return filled == 2 * table->links;
}

static void check_tables(bool (*is_read)(const Table *, const char *, GError **), guint32 seed)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(seed);
    g_autofree char *directory = g_dir_make_tmp("banyan-headers-XXXXXX", NULL);
    for (int i = 0; i < (g_test_slow() ? TABLES_IF_SLOW : TABLES); i++) {
        g_autoptr(GString) text = g_string_new(NULL);
        Table table = { .text = text };
        table_draw(&table, random);

        g_autofree char *path = g_build_filename(directory, i % 2 ? "list.csv" : "list.txt", NULL);
        g_autoptr(GError) error = NULL;
        g_assert_true(g_file_set_contents_full(path, text->str, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
        if (!is_read(&table, path, &error)) {
            g_autofree char *shown = g_strescape(text->str, NULL);
            g_test_message("%s: %s", shown, error ? error->message : "misread");
            g_test_fail();
        }
        g_unlink(path);
    }
    g_rmdir(directory);
}

static void test_edge_lists(void)
{
    check_tables(links_are_read, 1);
}

static void test_latency_lists(void)
{
    check_tables(latencies_are_read, 2);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/headers/edge lists are read back", test_edge_lists);
    g_test_add_func("/headers/latency lists are read back", test_latency_lists);
    return g_test_run();
}
