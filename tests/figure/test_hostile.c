/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Results that somebody else wrote: drawing them neither crashes nor hangs, and executes and overwrites nothing. */
#include <string.h>
#include <unistd.h>

#include "core/error.h"
#include "plot_results.h"
#include "figure/plot.h"

static char *variants[] = { "default", NULL }, *points[] = { "{}", NULL };
static char *swept[] = { "{\"failure.storm.fraction\": 0.1}", "{\"failure.storm.fraction\": 0.2}", NULL };

/* A run whose overlay is complete, as `[plot p] x = PLOT` draws it. */
static void made_plot(Made *made, const char *x)
{
    g_autofree char *scenario = g_strdup_printf("[plot p]\nx = %s\n", x);
    made_scenario(made, scenario);
    made_runs(made, variants, points);
    made_overlay(made, 0);
}

/* Draws; the message of the error, or NULL. */
static char *problem(const Made *made)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    if (plot_results(&(PlotOrder){ .results = made->directory }, drawn, &error)) return NULL;
    g_test_message("%s", error->message);
    return g_strdup(error->message);
}

static void a_node_out_of_range_is_refused(Made *made, gconstpointer unused)
{
    (void)unused;
    static const char *const nodes[] = { "4294967295", "-1", "6", "'x'" };
    made_plot(made, "overlay");
    for (size_t i = 0; i < G_N_ELEMENTS(nodes); i++) {
        made_execf(made, "UPDATE node SET node = %s WHERE rowid = 4", nodes[i]);
        g_autofree char *why = problem(made);
        g_assert_nonnull(why);
        g_assert_nonnull(strstr(why, "table node"));
    }
}

static void links_and_events_of_unknown_nodes_are_left_out(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "overlay");
    made_exec(made, "INSERT INTO link VALUES(0, 4294967295, 1, 1), (0, -7, 99, 1);"
                    "INSERT INTO event VALUES(0, 1, NULL, 'down', 4294967295, NULL), (0, 1, NULL, NULL, 2, NULL);"
                    "INSERT INTO delivery(run, workload, publication, node, published_s, delivered_s, hops) VALUES(0, 'news', 1, 4294967295, 5, 5.1, 1), (0, 'news', 1, -1, 5, 5.1, -1);"
                    "UPDATE publication SET source = 4294967295");
    g_assert_null(problem(made));
}

static void a_negative_value_in_a_histogram_is_left_out(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "histogram(load)");
    made_exec(made, "INSERT INTO histogram VALUES(0, 'load', -9000000000, -8000000000, 3), (0, 'load', 1, 2, -5)");
    g_assert_null(problem(made));
}

static void absurd_times_fit_into_a_sequence(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "sequence");
    made_exec(made, "INSERT INTO packet VALUES(0, 0, 1e300, 'arrived', 0, 1, 'rpc', 'call', 'a', 1),"
                    "(0, 1e300, -1e300, NULL, 1, 0, 'rpc', 'call', 'b', 1),"
                    "(0, 1, 9e18, 'lost', 0, 1, 'x', 'y', NULL, 1);"
                    "INSERT INTO step VALUES(0, 1e300, NULL, 0, NULL, NULL, 0, 0, NULL),"
                    "(0, -1e300, 'proc.crash', 0, 'p', 'o', 0, 0, NULL)");
    g_assert_null(problem(made));
}

/* The view would never end. */
static void a_view_in_place_of_a_table_is_refused(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "variant");
    made_exec(made, "DROP TABLE metric; "
                    "CREATE VIEW metric AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) "
                    "SELECT 0 AS run, 'delivery_ratio' AS name, n AS value, 1 AS numerator, 1 AS denominator FROM r");
    g_autofree char *why = problem(made);
    g_assert_nonnull(why);
    g_assert_nonnull(strstr(why, "view"));
}

/* ---- texts ---- */

static void assert_nothing_ran(const Made *made)
{
    g_autofree char *inside = g_build_filename(made->directory, "plots", "pwned", NULL);
    g_autofree char *data = g_build_filename(made->directory, "plots", "data", "pwned", NULL);
    g_assert_false(g_file_test("pwned", G_FILE_TEST_EXISTS));
    g_assert_false(g_file_test(inside, G_FILE_TEST_EXISTS));
    g_assert_false(g_file_test(data, G_FILE_TEST_EXISTS));
}

static void texts_stay_text_in_every_format(Made *made, gconstpointer unused)
{
    (void)unused;
    static char *names[] = { "\"`touch pwned` $(touch pwned)\"", "system('touch p') \\TeX{} {/S a}",
                             "x_i^2 50 % & <b> \\n $x$", "#b|<c", NULL };
    static const char *const shown[] = { "\"`touch pwned` $(touch pwned)\"", "system('touch p') \\TeX{} {/S a}",
                                         "x_i^2 50 % &amp; &lt;b> \\n $x$", "#b|&lt;c" };
    made_scenario(made,
                  "[scenario]\ntitle = " HOSTILE "\n[plot ../../outside]\n[plot &&&&&&evil&`x`]\ncolumns = 2\ntitle = yes\n"
                  "format = svg, pdf, png, tex\n");
    made_runs(made, names, swept);
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    g_assert_true(plot_results(&(PlotOrder){ .results = made->directory, .columns = 2 }, drawn, &error));
    g_assert_cmpuint(drawn->len, ==, 5);
    g_autofree char *svg = made_text(made, "_-----evil--x-.svg"), *tex = made_text(made, "_-----evil--x--tex.tex");
    for (size_t i = 0; i < G_N_ELEMENTS(shown); i++) {
        g_autofree char *text = g_strdup_printf("<text>%s</text>", shown[i]);
        g_test_message("%s", text);
        g_assert_nonnull(strstr(svg, text));
    }
    g_assert_nonnull(strstr(tex, "x\\_i\\textasciicircum{}2 50 \\% \\& "
                                 "\\textless{}b\\textgreater{} \\textbackslash{}n \\$x\\$"));
    g_assert_null(strstr(tex, "\\TeX"));
    assert_nothing_ran(made);
}

static void no_cell_of_the_data_is_a_formula(Made *made, gconstpointer unused)
{
    (void)unused;
    static char *names[] = { "=1+1", "@SUM(A1)", "+a", "-b", NULL };
    made_scenario(made, "[plot p]\n");
    made_runs(made, names, swept);
    g_assert_null(problem(made));
    g_autofree char *svg = made_text(made, "p.svg");
    g_assert_nonnull(strstr(svg, "<text>=1+1</text>"));
    static const char *const files[] = { "data/p.tsv", "data/p.labels.tsv", "data/p.layout.tsv" };
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autofree char *text = made_text(made, files[i]);
        g_assert_false(g_regex_match_simple("(^|\t)([=@]|[-+][a-z])", text, G_REGEX_MULTILINE, 0));
    }
}

/* GMarkup reads XML: it refuses "]]>" in a text and characters that XML does not know. */
static void an_svg_is_well_formed_with_any_title(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "[plot p]\ntitle = a ]]> b \xef\xbf\xbf c \x01 d \xff e\n");
    made_runs(made, variants, points);
    g_assert_null(problem(made));
    g_autofree char *svg = made_text(made, "p.svg");
    GMarkupParser parser = { 0 };
    g_autoptr(GMarkupParseContext) context = g_markup_parse_context_new(&parser, 0, NULL, NULL);
    g_autoptr(GError) error = NULL;
    g_assert_true(g_markup_parse_context_parse(context, svg, -1, &error));
    g_assert_no_error(error);
    g_assert_null(strstr(svg, "]]>"));
    g_assert_null(strstr(svg, "\xef\xbf\xbf"));
}

/* ---- files ---- */

/* Writes DIR/plots/NAME, where somebody else's results could bring it. */
static char *planted(const Made *made, const char *name, const char *text)
{
    g_autofree char *plots = g_build_filename(made->directory, "plots", NULL);
    char *path = g_build_filename(plots, name, NULL);
    g_assert_cmpint(g_mkdir_with_parents(plots, 0777), ==, 0);
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
    return path;
}

static void a_script_among_the_results_is_not_executed(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "variant");
    g_autofree char *command = g_strdup_printf("system(\"touch %s/pwned\")\n", made->directory);
    g_autofree char *style = planted(made, "style.gp", command), *script = planted(made, "rows.gp", command);
    g_autofree char *trace = g_build_filename(made->directory, "pwned", NULL);
    g_assert_null(problem(made));
    g_assert_false(g_file_test(trace, G_FILE_TEST_EXISTS));
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    PlotOrder order = { .results = made->directory, .style = style };           /* the user names it: now it counts */
    (void)plot_results(&order, drawn, NULL);
    g_assert_true(g_file_test(trace, G_FILE_TEST_EXISTS));
}

static void symbolic_links_are_not_followed(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "variant");
    g_autofree char *victim = g_build_filename(made->directory, "victim", NULL), *text = NULL;
    g_autofree char *plots = g_build_filename(made->directory, "plots", NULL);
    g_autofree char *image = g_build_filename(plots, "p.svg", NULL);
    g_assert_true(g_file_set_contents(victim, "mine", -1, NULL));
    g_assert_cmpint(g_mkdir(plots, 0777), ==, 0);
    g_assert_cmpint(symlink(victim, image), ==, 0);
    g_assert_null(problem(made));
    g_assert_true(g_file_get_contents(victim, &text, NULL, NULL));
    g_assert_cmpstr(text, ==, "mine");
    g_assert_false(g_file_test(image, G_FILE_TEST_IS_SYMLINK));

    g_autofree char *aside = g_build_filename(made->directory, "aside", NULL);
    g_assert_cmpint(g_rename(plots, aside), ==, 0);
    g_assert_cmpint(symlink(aside, plots), ==, 0);
    g_autofree char *why = problem(made);
    g_assert_nonnull(why);
    g_assert_nonnull(strstr(why, "symbolic link"));
}

/* `gnuplot -c SCRIPT DATA IMAGE`, as a user would call it. */
static void a_figure_can_be_drawn_again_without_banyan(Made *made, gconstpointer unused)
{
    (void)unused;
    made_plot(made, "variant");
    g_assert_null(problem(made));
    g_autofree char *data = g_build_filename(made->directory, "plots", "data", NULL), *output = NULL;
    char *command[] = { "gnuplot", "-d", "-c", "rows.gp", "p.tsv", "../again.svg", NULL };
    int status = -1;
    g_assert_true(g_spawn_sync(data, command, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, &output, &status, NULL));
    g_assert_cmpstr(output, ==, "");
    g_assert_cmpint(status, ==, 0);
    g_autofree char *before = made_text(made, "p.svg"), *after = made_text(made, "again.svg");
    g_assert_cmpstr(before, ==, after);
}

#define CASE(name) g_test_add("/hostile/" #name, Made, NULL, made_new, name, made_free)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_node_out_of_range_is_refused);
    CASE(links_and_events_of_unknown_nodes_are_left_out);
    CASE(a_negative_value_in_a_histogram_is_left_out);
    CASE(absurd_times_fit_into_a_sequence);
    CASE(a_view_in_place_of_a_table_is_refused);
    CASE(texts_stay_text_in_every_format);
    CASE(no_cell_of_the_data_is_a_formula);
    CASE(an_svg_is_well_formed_with_any_title);
    CASE(a_script_among_the_results_is_not_executed);
    CASE(symbolic_links_are_not_followed);
    CASE(a_figure_can_be_drawn_again_without_banyan);
    return g_test_run();
}
