/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Figures with axes: which ones are drawn, and what their data say. */
#include "figure/plot.h"

#include <dlfcn.h>
#include <string.h>

#include "core/error.h"
#include "plot_results.h"

static char *two[] = { "tree", "mesh", NULL }, *one[] = { "default", NULL };
static char *swept[] = { "{\"failure.storm.fraction\": 0.1}", "{\"failure.storm.fraction\": 0.2}",
                         "{\"failure.storm.fraction\": 0.3}", NULL };
static char *plain[] = { "{}", NULL };

/* What the scenarios here have in common: the sweep writes its values as percentages. */
#define STORM "[failure storm]\nkind = crash\n[sweep]\nfailure.storm.fraction = 10 %, 20 %, 30 %\n"

/* Draws; the base names of the images with blanks between them. */
static char *draw(const Made *made, const char *format)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    (void)plot_results(&(PlotOrder){ .results = made->directory, .format = format }, drawn, &error);
    g_assert_no_error(error);
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < drawn->len; i++) {
        g_autofree char *base = g_path_get_basename(drawn->pdata[i]);
        g_assert_true(g_file_test(drawn->pdata[i], G_FILE_TEST_EXISTS));
        g_string_append_printf(names, "%s%s", i ? " " : "", base);
    }
    return g_string_free(names, FALSE);
}

/* Draws the only figure that the scenario asks for, called p, and returns one of its files. */
static char *drawn_file(const Made *made, const char *file)
{
    g_autofree char *names = draw(made, NULL);
    g_assert_cmpstr(names, ==, "p.svg summary.svg");
    return made_text(made, file);
}

static void assert_text(const char *svg, const char *text)
{
    g_autofree char *element = g_strdup_printf("<text>%s</text>", text);
    g_test_message("%s", element);
    g_assert_nonnull(strstr(svg, element));
}

/* The numbers of the row that starts with `start`. */
static void assert_row(const char *data, const char *start, const double *values, guint count, double tolerance)
{
    const char *row = strstr(data, start);
    g_test_message("%s", start);
    g_assert_nonnull(row);
    g_auto(GStrv) cells = g_strsplit_set(row + strlen(start), "\t\n", (int)count + 1);
    for (guint i = 0; i < count; i++)
        g_assert_cmpfloat_with_epsilon(g_ascii_strtod(cells[i], NULL), values[i], tolerance);
}

/* t(0.975, 3) = 3.1824463 and s = 0.0129099.  With h = t s / 2 = 0.0205426 the ends m of the interval of a share x
 * solve (x - m)^2 x (1 - x) = h^2 m (1 - m). */
static void a_sweep_has_a_curve_per_variant_in_percent(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[scenario]\ntitle = Storms\n" STORM "[plot p]\ny = delivery_ratio\n");
    made_runs(made, two, swept);
    g_autofree char *svg = drawn_file(made, "p.svg"), *data = made_text(made, "data/p.tsv");
    assert_text(svg, "nodes crashed (%)");
    assert_text(svg, "delivery ratio (%)");
    assert_text(svg, "tree");
    assert_text(svg, "mesh");
    g_assert_null(strstr(svg, "<text>Storms</text>"));              /* a title is drawn only on request */
    assert_row(data, "tree\t10\t", (double[]){ 97.5, 94.50038, 98.88290 }, 3, 1e-4);
    assert_row(data, "mesh\t30\t", (double[]){ 57.5, 55.43454, 59.53960 }, 3, 1e-4);
}

static void a_title_is_drawn_on_request(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[scenario]\ntitle = Storms\n" STORM "[plot p]\ntitle = yes\n");
    made_runs(made, two, swept);
    g_autofree char *svg = drawn_file(made, "p.svg");
    assert_text(svg, "Storms");
}

/* The caption says what is shown, the statistics and the failure.  The set-up has the comments above the variants. */
static void the_caption_stands_next_to_the_figure(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "# Who survives?\n#\n# More.\n\n# Not about the tree.\n\n# One path & 1 %.\n[variant tree]\n"
                        STORM "[overlay]\nnodes = 1000\n[plot p]\n");
    made_runs(made, two, swept);
    g_autofree char *svg = drawn_file(made, "p.svg"), *md = made_text(made, "p.caption.md");
    g_autofree char *tex = made_text(made, "p.caption.tex"), *setup = made_text(made, "setup.tex");
    g_assert_null(strstr(svg, " runs"));
    g_assert_null(strstr(md, "Who survives?"));
    g_assert_true(g_str_has_prefix(md, "Delivery ratio versus nodes crashed"));
    g_assert_nonnull(strstr(md, " at 0 s and stay down"));
    g_assert_nonnull(strstr(md, "Means of 4 runs; bands show 95 % confidence intervals."));
    g_assert_true(g_str_has_prefix(tex, "\\caption[{Delivery ratio"));
    g_assert_nonnull(strstr(setup, "One path \\& 1~\\%."));
    g_assert_nonnull(strstr(tex, ".}"));
    g_assert_nonnull(strstr(tex, "\\label{fig:p}"));
    made_scenario(made, "# Who survives?\n\n# One path.\n[variant tree]\n" STORM "# Only this figure.\n[plot p]\n"
                        "caption = yes\n");
    g_autofree char *own = drawn_file(made, "p.svg");
    g_assert_nonnull(strstr(own, ">Only this figure. Delivery ratio"));
    g_assert_null(strstr(own, "One path"));
}

static void durations_of_a_sweep_become_numbers_with_a_unit(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot p]\ny = latency_p99_ms\n");
    made_runs(made, two, (char *[]){ "{\"network.latency\": \"1 s\"}", "{\"network.latency\": \"250 ms\"}", NULL });
    g_autofree char *svg = drawn_file(made, "p.svg"), *data = made_text(made, "data/p.tsv");
    assert_text(svg, "network latency (s)");
    assert_text(svg, "latency p99 (ms)");
    const char *small = strstr(data, "tree\t0.25\t"), *large = strstr(data, "tree\t1\t");
    g_assert_true(small && large && small < large);                 /* ascending, not in the order of the file */
}

static void curves_that_cover_each_other_have_panels(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, STORM "[plot p]\n");
    made_runs(made, (char *[]){ "a", "b", "c", NULL }, swept);
    g_autofree char *before = drawn_file(made, "p.svg");
    g_autofree char *apart = g_build_filename(made->directory, "plots", "data", "panels.gp", NULL);
    g_assert_false(g_file_test(apart, G_FILE_TEST_EXISTS));
    made_exec(made, "UPDATE metric SET value = 1 WHERE run IN (SELECT id FROM run WHERE variant IN ('a', 'b'))");
    g_autofree char *after = drawn_file(made, "p.svg");
    g_assert_true(g_file_test(apart, G_FILE_TEST_EXISTS));
}

static void a_single_replication_has_no_interval(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot p]\ny = delivery_ratio\nx = variant\n");
    made_runs(made, two, plain);
    made_exec(made, "DELETE FROM metric WHERE run NOT IN (SELECT min(id) FROM run GROUP BY variant)");
    g_autofree char *data = drawn_file(made, "data/p.tsv");
    g_assert_nonnull(strstr(data, "\ntree\t2\t96\tNaN\tNaN\t"));
}

static void differences_are_paired_by_replication(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot p]\nx = difference\n");
    made_runs(made, two, plain);
    made_exec(made, "DELETE FROM metric WHERE run = 2");            /* replication 2 of tree is missing */
    made_exec(made, "UPDATE run SET status = 'pending' WHERE id = 2");
    g_autofree char *data = drawn_file(made, "data/p.tsv");
    assert_row(data, "\nmesh\t1\t", (double[]){ -20, -20, -20 }, 3, 1e-9);   /* the same in each pair */
}

/* Of 160 latencies 120 are 50 ms and 40 are 90 ms.  With 200 expected deliveries the curve ends at 80 %. */
static void a_latency_curve_ends_at_the_nodes_reached(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot p]\nx = cdf(latency)\n");
    made_runs(made, two, plain);
    made_exec(made, "UPDATE metric SET denominator = 50 WHERE name = 'delivery_ratio'");
    g_autofree char *data = drawn_file(made, "data/p.tsv"), *svg = made_text(made, "p.svg");
    assert_row(data, "tree\t50\t", (double[]){ 60 }, 1, 1e-9);
    assert_row(data, "tree\t100\t", (double[]){ 80 }, 1, 1e-9);
    assert_text(svg, "delivery ratio (%)");
}

static void other_forms_of_a_distribution(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot t]\nx = ccdf(latency)\n[plot h]\nx = histogram(load)\n[plot b]\nx = box(latency)\n");
    made_runs(made, two, plain);
    g_autofree char *names = draw(made, NULL), *tail = made_text(made, "data/t.tsv");
    g_autofree char *bins = made_text(made, "data/h.tsv");
    g_autofree char *boxes = made_text(made, "data/b.tsv");
    g_assert_cmpstr(names, ==, "t.svg h.svg b.svg summary.svg");
    assert_row(tail, "tree\t50\t", (double[]){ 25 }, 1, 1e-9);
    assert_row(bins, "tree\t2.5\t", (double[]){ 100 }, 1, 1e-9);
    assert_row(boxes, "\ntree\t2\t", (double[]){ 50, 50, 101.5, 50, 50 }, 5, 1e-9);  /* median, p1, p99, quartiles */
}

/* The variants differ by 0.2 everywhere, but by 0.3 at 20 %. */
static void a_distribution_shows_where_the_variants_differ_most(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, STORM "[plot p]\nx = cdf(latency)\n");
    made_runs(made, two, swept);
    made_exec(made, "UPDATE metric SET value = value + 0.1 WHERE name = 'delivery_ratio' AND run IN "
                    "(SELECT id FROM run WHERE variant = 'tree' AND point LIKE '%0.2%')");
    g_autofree char *chosen = drawn_file(made, "p.svg");
    assert_text(chosen, "nodes crashed: 20 %");
    made_scenario(made, STORM "[plot p]\nx = cdf(latency)\nat = 30 %\n");
    g_autofree char *named = drawn_file(made, "p.svg");
    assert_text(named, "nodes crashed: 30 %");
}

static void what_was_varied_chooses_the_figures(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "");
    made_runs(made, two, swept);
    made_overlay(made, 8);                                          /* tree, last point, replication 0 */
    g_autofree char *many = draw(made, NULL);
    g_assert_cmpstr(many, ==, "summary.svg spread.svg overlay.svg");
    g_autofree char *unlisted = made_text(made, "latency-p99-difference.svg");
    made_clear(made);
    made_runs(made, one, plain);
    g_autofree char *few = draw(made, NULL);
    g_assert_cmpstr(few, ==, "summary.svg spread.svg");
    made_clear(made);
    made_runs(made, two, (char *[]){ "{\"a.b\":1,\"c.d\":1}", "{\"a.b\":1,\"c.d\":2}", "{\"a.b\":2,\"c.d\":1}", NULL });
    g_autofree char *grid = draw(made, NULL), *cells = made_text(made, "data/nodes-reached.tsv");
    g_assert_true(g_str_has_prefix(grid, "summary.svg spread.svg nodes-reached.svg"));
    g_assert_nonnull(strstr(cells, "\td: 2\t"));                     /* the second key gives the panels */
}

static void failures_are_bands_in_time(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot p]\nx = time\n");
    made_runs(made, two, plain);
    made_exec(made, "INSERT INTO series SELECT run.id, 'delivery_ratio', t.value, t.value / 10.0 "
                    "FROM run, json_each('[0,2,4,6,8,10]') t;"
                    "INSERT INTO event VALUES(0, 2, 'storm', 'down', 1, NULL), (0, 2, 'storm', 'down', 2, NULL),"
                    "(0, 5, 'storm', 'up', 1, NULL), (0, 6, 'storm', 'up', 2, NULL),"
                    "(0, 7, 'cut', 'part', NULL, NULL);"
                    "INSERT INTO event SELECT id, time_s, failure, kind, node, other FROM event, run WHERE id > 0");
    g_autofree char *svg = drawn_file(made, "p.svg"), *labels = made_text(made, "data/p.labels.tsv");
    assert_text(svg, "red: 2 nodes crash, then network partitioned");    /* no room above the lines */
    g_assert_nonnull(strstr(labels, "from\t\t\t2\t0\nuntil\t\t\t6\t0\n"));
    g_assert_nonnull(strstr(labels, "from\t\t\t7\t0\nuntil\t\t\t7\t0\n"));          /* it does not end */
}

static void a_film_shows_the_spread(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    made_scenario(made, "");
    made_runs(made, one, plain);
    made_overlay(made, 0);
    PlotOrder order = { .results = made->directory, .animate = true };
    g_assert_true(plot_results(&order, drawn, &error));
    g_autofree char *film = made_text(made, "film.gif");
    g_assert_true(g_str_has_prefix(film, "GIF89a"));
    order.format = "pdf";
    g_assert_false(plot_results(&order, drawn, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_UNKNOWN);
}

static void refused(const char *results, const char *format, SimError code, const char *part)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    g_assert_false(plot_results(&(PlotOrder){ .results = results, .format = format }, drawn, &error));
    g_assert_error(error, SIM_ERROR, (int)code);
    g_test_message("%s", error->message);
    g_assert_nonnull(strstr(error->message, part));
}

static void results_that_cannot_be_used_are_refused(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autofree char *other = g_build_filename(made->directory, "other.db", NULL);
    refused(other, NULL, SIM_ERROR_FILE, "other.db");
    g_assert_true(g_file_set_contents(other, "no database, long enough to be looked at as one", -1, NULL));
    refused(other, NULL, SIM_ERROR_RESULT, "other.db");
    g_assert_true(g_file_set_contents(other, "", 0, NULL));
    refused(other, NULL, SIM_ERROR_RESULT, "other.db");
    made_scenario(made, "");
    refused(made->directory, NULL, SIM_ERROR_RESULT, "no finished run");
    made_runs(made, two, plain);
    made_exec(made, "UPDATE run SET point = '[1]'");
    refused(made->directory, NULL, SIM_ERROR_RESULT, "JSON object");
}

static void a_plot_of_unknown_things_is_refused(Made *made, gconstpointer unused)
{
    static const struct { const char *scenario; SimError code; const char *part; } rows[] = {
        { "[plot a]\ny = delivery_ration\n", SIM_ERROR_UNKNOWN,
          "[plot a] y: the results have no 'delivery_ration'; did" },
        { "[plot a]\nx = failure.storm.fraction\n", SIM_ERROR_UNKNOWN, "[plot a] x: the results have no" },
        { "[plot a]\nx = cdf(sleep)\n", SIM_ERROR_UNKNOWN, "[plot a] x: the results have no 'sleep'" },
        { "[plot a]\nx = pdf(latency)\n", SIM_ERROR_UNKNOWN, "[plot a] x: the results have no 'pdf(latency)'" },
        { "[plot a]\nx = time\n", SIM_ERROR_UNKNOWN, "[plot a] y: the results have no values of 'delivery_ratio' over" },
        { "[plot a]\nx = overlay\n", SIM_ERROR_RESULT, "recorded its overlay" },
        { "[plot a]\nx = cdf(latency)\nat = 5 %\n", SIM_ERROR_UNKNOWN, "no point '5 %'" },
        { "[plot a]\nx = variant\nformat = bmp\n", SIM_ERROR_UNKNOWN, "unknown format 'bmp'" },
        { "[plot a]\nx = difference\n", SIM_ERROR_RESULT, "two variants" },
    };
    (void)unused;
    made_runs(made, one, plain);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        made_scenario(made, rows[i].scenario);
        refused(made->directory, NULL, rows[i].code, rows[i].part);
    }
}

/* True in an environment of conda, and where GLib lies directly in /usr/lib.  Then Banyan needs no PATH to find it. */
static bool gnuplot_is_beside_glib(void)
{
    Dl_info glib;
    g_assert_true(dladdr(glib_check_version(0, 0, 0), &glib));
    g_autofree char *libraries = g_path_get_dirname(glib.dli_fname);
    g_autofree char *program = g_build_filename(libraries, "..", "bin", "gnuplot", NULL);
    return g_file_test(program, G_FILE_TEST_IS_EXECUTABLE);
}

static void a_missing_gnuplot_is_named_and_how_to_get_it(Made *made, gconstpointer unused)
{
    (void)unused;
    if (gnuplot_is_beside_glib()) {
        g_test_skip("gnuplot is installed beside GLib");
        return;
    }
    made_scenario(made, "[plot a]\nx = variant\n");
    made_runs(made, two, plain);
    g_autofree char *path = g_strdup(g_getenv("PATH"));
    g_assert_true(g_setenv("PATH", made->directory, TRUE));
    refused(made->directory, NULL, SIM_ERROR_MACHINE, "apt install gnuplot");
    g_assert_true(g_setenv("PATH", path, TRUE));
}

#define NUMBERS(n) "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < " #n ") "

static void fifty_thousand_rows_are_drawn(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot a]\nx = cdf(latency)\n[plot b]\nx = overlay\n[plot c]\nx = time\n");
    made_runs(made, one, plain);
    made_exec(made,
        "BEGIN;"
        NUMBERS(50000) "INSERT INTO histogram SELECT 0, 'latency', 1000 * i, 1000 * i + 1, 1 + i % 7 FROM n;"
        NUMBERS(10000) "INSERT INTO node SELECT 0, i, NULL, i % 100, i / 100, NULL FROM n;"
        NUMBERS(50000) "INSERT INTO link SELECT DISTINCT 0, i % 9000, 9000 + (i * 7) % 1000, 1 FROM n;"
        NUMBERS(50000) "INSERT INTO series SELECT 0, 'delivery_ratio', i, 0.5 FROM n;"
        "COMMIT");
    g_autofree char *names = draw(made, NULL);
    g_assert_cmpstr(names, ==, "a.svg b.svg c.svg summary.svg");
}

#define CASE(name) g_test_add("/plot/" #name, Made, NULL, made_new, name, made_free)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_sweep_has_a_curve_per_variant_in_percent);
    CASE(a_title_is_drawn_on_request);
    CASE(the_caption_stands_next_to_the_figure);
    CASE(durations_of_a_sweep_become_numbers_with_a_unit);
    CASE(curves_that_cover_each_other_have_panels);
    CASE(a_single_replication_has_no_interval);
    CASE(differences_are_paired_by_replication);
    CASE(a_latency_curve_ends_at_the_nodes_reached);
    CASE(other_forms_of_a_distribution);
    CASE(a_distribution_shows_where_the_variants_differ_most);
    CASE(what_was_varied_chooses_the_figures);
    CASE(failures_are_bands_in_time);
    CASE(a_film_shows_the_spread);
    CASE(results_that_cannot_be_used_are_refused);
    CASE(a_plot_of_unknown_things_is_refused);
    CASE(a_missing_gnuplot_is_named_and_how_to_get_it);
    CASE(fifty_thousand_rows_are_drawn);
    return g_test_run();
}
