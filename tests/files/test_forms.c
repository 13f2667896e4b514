/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each kind of table is written in random ordinary forms.  Its loader must return the values that were written. */
#include <math.h>

#include "dataset/cities.h"
#include "dataset/coordinates.h"
#include "dataset/latencies.h"
#include "dataset/trace.h"
#include "files/forms.h"
#include "graph/format/load.h"
#include "network/files.h"
#include "network/network.h"

static const char *const places[] = { "Oslo", "Malmö", "New York", "São Paulo", "eu-west-1", "Kiel" };

#define CELL(data, row, column, ...) g_snprintf((data)->cells[row][column], sizeof(data)->cells[0][0], __VA_ARGS__)
#define SAY(...) g_string_append_printf(said, __VA_ARGS__)

static void set_titles(Data *data, int rows, const char *titles)
{
    g_auto(GStrv) list = g_strsplit(titles, ",", -1);
    *data = (Data){ .rows = rows + 1, .columns = (int)g_strv_length(list) };
    for (int c = 0; list[c]; c++)
        CELL(data, 0, c, "%s", list[c]);
}

/* A number from 1 to 3000.  The first one of a table has a fraction, so that its decimal mark is certain. */
static double amount(GRand *random, bool first)
{
    return g_rand_int_range(random, 1, 3000) + (first ? 0.5 : g_rand_int_range(random, 0, 4) / 4.0);
}

/* A kind has two functions.  The first makes a table and says what is in it, the second says what the loader finds. */
static void make_matrix(GRand *random, Data *data, GString *said)
{
    int count = g_rand_int_range(random, 3, 7);
    const char *unit = chance(random, 3) ? " ms" : "";
    *data = (Data){ .rows = count + 1, .columns = count + 1, .matrix = true };
    CELL(data, 0, 0, "Source");
    for (int a = 0; a < count; a++) {
        CELL(data, 0, a + 1, "%s", places[a]);
        CELL(data, a + 1, 0, "%s", places[a]);
        for (int b = 0; b < count; b++) {
            double value = amount(random, a + b == 1);
            if (a == b)
                continue;
            CELL(data, a + 1, b + 1, "#%g%s", value, unit);
            SAY("%s>%s %g\n", places[a], places[b], value);
        }
    }
}

static void make_pairs(GRand *random, Data *data, GString *said, const char *titles)
{
    set_titles(data, 12, titles);
    for (int a = 0, row = 1; a < 4; a++)
        for (int b = 0; b < 4; b++) {
            if (a == b)
                continue;
            double value = amount(random, row == 1);
            CELL(data, row, 0, "%s", places[a]);
            CELL(data, row, 1, "%s", places[b]);
            CELL(data, row++, 2, "#%g", value);
            SAY("%s>%s %g\n", places[a], places[b], value);
        }
}

static void make_list(GRand *random, Data *data, GString *said)
{
    make_pairs(random, data, said, "from,to,rtt");
}
static void make_links(GRand *random, Data *data, GString *said)
{
    make_pairs(random, data, said, "source,target,delay");
}

static bool load_latencies(const char *path, GString *said, GError **error)
{
    g_autoptr(Latencies) l = latencies_load(&(LatencyFile){ .path = path }, error);
    for (uint32_t i = 0; l && i < l->rows * l->rows; i++)
        if (!isnan(l->cells[i]))
            SAY("%s>%s %g\n", l->names[i / l->rows], l->names[i % l->rows], l->cells[i]);
    return l;
}

static bool load_links(const char *path, GString *said, GError **error)
{
    g_autoptr(Topology) topology = topology_load(path, FORMAT_AUTO, error);
    double ns[12];
    if (!topology)
        return false;
    const Graph *graph = topology->graph;
    g_assert_cmpuint(graph->first[graph->nodes], ==, G_N_ELEMENTS(ns));
    if (!topology_latencies(topology, "delay", "ms", ns, error))
        return false;
    for (NodeId a = 0; a < graph->nodes; a++)
        for (uint32_t i = graph->first[a]; i < graph->first[a + 1]; i++)
            SAY("%s>%s %g\n", topology->names[a], topology->names[graph->links[i].to], ns[i] / 1e6);
    return true;
}

static void make_cities(GRand *random, Data *data, GString *said)
{
    set_titles(data, 5, chance(random, 2) ? "city,lat,lon,population" : "name,latitude,longitude,weight");
    for (int i = 0; i < 5; i++) {
        double values[] = { g_rand_int_range(random, -89, 89) + 0.25, g_rand_int_range(random, -179, 179) + 0.5,
                            g_rand_int_range(random, 1, 9999999) };
        CELL(data, i + 1, 0, "%s", places[i]);
        for (int c = 0; c < 3; c++)
            CELL(data, i + 1, c + 1, "#%.10g", values[c]);
        SAY("%s %g %g %.0f\n", places[i], values[0], values[1], values[2]);
    }
}

static bool load_cities(const char *path, GString *said, GError **error)
{
    g_autoptr(GArray) towns = cities_load(path, COORDINATES_REFUSE, error);
    for (guint i = 0; towns && i < towns->len; i++) {
        const Town *town = &g_array_index(towns, Town, i);
        SAY("%s %g %g %.0f\n", town->name, town->latitude, town->longitude, town->weight);
    }
    return towns;
}

static void make_coordinates(GRand *random, Data *data, GString *said)
{
    set_titles(data, 6, "x,y");
    for (int row = 1; row <= 6; row++) {
        double x = amount(random, row == 1), y = -amount(random, false);
        CELL(data, row, 0, "#%g", x);
        CELL(data, row, 1, "#%g", y);
        SAY("%g %g\n", x, y);
    }
}

static bool load_coordinates(const char *path, GString *said, GError **error)
{
    g_autoptr(GArray) points = coordinates_load(path, error);
    for (guint i = 0; points && i < points->len; i++)
        SAY("%g %g\n", g_array_index(points, Coordinates, i).x, g_array_index(points, Coordinates, i).y);
    return points;
}

static void make_classes(GRand *random, Data *data, GString *said)
{
    static const double shares[] = { 12.5, 37.5, 50 };
    bool titled = chance(random, 2);
    set_titles(data, 3, titled ? "share (%),upload (Mbps),download (Mbit/s),name" : "share,upload,download,name");
    for (int i = 0; i < 3; i++) {
        double up = amount(random, false), down = amount(random, false);
        CELL(data, i + 1, 0, "#%g%s", shares[i], titled ? "" : " %");
        CELL(data, i + 1, 1, "#%g%s", up, titled ? "" : " Mbit/s");
        CELL(data, i + 1, 2, "#%g%s", down, titled ? "" : " Mbps");
        CELL(data, i + 1, 3, "%s", places[i]);
        SAY("%s %g %g %g\n", places[i], shares[i], up, down);
    }
}

static bool load_classes(const char *path, GString *said, GError **error)
{
    uint32_t count;
    g_autofree NetworkClass *list = network_classes_read(path, &count, error);
    for (uint32_t i = 0; list && i < count; i++)
        SAY("%s %g %g %g\n", list[i].name, 100 * (list[i].up_to - (i ? list[i - 1].up_to : 0)), list[i].upload / 1e6,
            list[i].download / 1e6);
    return list;
}

static void make_churn(GRand *random, Data *data, GString *said)
{
    static const char *const dates[] = { "%F %T",     "%FT%TZ", "%d.%m.%Y %T", "%m/%d/%Y %I:%M:%S %p",
                                         "%F %T UTC", "%s",     "%s000" };
    const char *date = chance(random, 3) ? NULL : PICK(random, dates);
    set_titles(data, 8, chance(random, 2) ? "time,node,event" : "timestamp,peer_id,status");
    for (int i = 0, seconds = 0; i < 8; i++, seconds += g_rand_int_range(random, 1, 100)) {
        g_autoptr(GDateTime) time = g_date_time_new_from_unix_utc(1711367900 + seconds); /* 25 March 2024 */
        g_autofree char *text = date ? g_date_time_format(time, date) : g_strdup_printf("#%d", seconds);
        CELL(data, i + 1, 0, "%s", text);
        CELL(data, i + 1, 1, "%s", places[i % 4]);
        CELL(data, i + 1, 2, "%s", i < 4 ? "Leave" : "join");
        SAY("%d %d %d\n", i % 4, seconds, i >= 4);
    }
}

static bool load_churn(const char *path, GString *said, GError **error)
{
    g_autoptr(Trace) trace = trace_load(path, TRACE_GUESS, error);
    for (guint i = 0; trace && i < trace->changes->len; i++) {
        const TraceChange *change = &g_array_index(trace->changes, TraceChange, i);
        SAY("%u %g %d\n", change->node, (double)(change->time - trace->first) / 1e9, change->up);
    }
    return trace;
}

static void make_values(GRand *random, Data *data, GString *said)
{
    bool titled = chance(random, 2);
    set_titles(data, 6, titled ? "delay_ms" : "delay");
    for (int row = 1; row <= 6; row++) {
        double value = amount(random, row == 1);
        CELL(data, row, 0, "#%g%s", value, titled ? "" : " ms");
        SAY("%g\n", value);
    }
}

static bool load_values(const char *path, GString *said, GError **error)
{
    g_autofree char *call = g_strdup_printf("empirical(%s)", path);
    Distribution law;
    if (!distribution_parse(call, UNIT_TIME, "/", &law, error))
        return false;
    for (uint32_t i = 0; i < law.count; i++)
        SAY("%g\n", law.values[i] / 1e6);
    distribution_clear(&law);
    return true;
}

typedef struct {
    const char *name;
    void (*make)(GRand *random, Data *data, GString *said);
    bool (*load)(const char *path, GString *said, GError **error);
} Kind;

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static char *sorted_lines(const GString *text)
{
    g_auto(GStrv) lines = g_strsplit(text->str, "\n", -1);
    qsort(lines, g_strv_length(lines), sizeof *lines, by_text);
    return g_strjoinv("\n", lines);
}

static void every_form_gives_the_written_values(gconstpointer data)
{
    const Kind *kind = data;
    char *path = file_write("table.txt", "", 0);
    for (guint32 seed = 1; seed <= (g_test_slow() ? 20000u : 400u); seed++) {
        g_autoptr(GRand) random = g_rand_new_with_seed(seed);
        g_autoptr(GString) written = g_string_new(NULL), found = g_string_new(NULL);
        g_autoptr(GError) error = NULL;
        g_autofree char *shown = NULL;
        Data table;
        kind->make(random, &table, written);
        g_autoptr(GBytes) bytes = random_form(random, &table, &shown);
        FILE *file = fopen(path, "we");
        g_assert_true(file && fwrite(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes), 1, file) && !fclose(file));
        bool read = kind->load(path, found, &error);
        g_autofree char *expected = sorted_lines(written), *seen = sorted_lines(found);
        if (read && strcmp(expected, seen) == 0)
            continue;
        g_test_message("seed %u: %s\n%s", seed, error ? error->message : seen, g_strdelimit(shown, "\r", '\n'));
        g_test_fail();
        break;
    }
    file_remove(path);
}

int main(int argc, char **argv)
{
    static const Kind kinds[] = {
        { "matrix", make_matrix, load_latencies },
        { "pairs", make_list, load_latencies },
        { "links", make_links, load_links },
        { "cities", make_cities, load_cities },
        { "coordinates", make_coordinates, load_coordinates },
        { "classes", make_classes, load_classes },
        { "churn", make_churn, load_churn },
        { "values", make_values, load_values },
    };
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        g_autofree char *name = g_strconcat("/forms/every_form_gives_the_written_values/", kinds[i].name, NULL);
        g_test_add_data_func(name, &kinds[i], every_form_gives_the_written_values);
    }
    return g_test_run();
}
