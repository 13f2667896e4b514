/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The files beside a figure: its narrow copy for a page, and its flag for Python. */
#include "figure/plot.h"
#include "plot_results.h"
#include "report/invented.h"

#define RESULTS "hops_mean: 3 4; delivery_ratio: 0.9 0.8; row b; hops_mean: 5 6; delivery_ratio: 0.7 0.6"
#define PLOT "[plot p]; x = variant; y = hops_mean;"

static void draw(const Made *made, const char *results, PlotOrder order)
{
    g_autoptr(Samples) samples = invent(results);
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GError) error = NULL;
    order.directory = made->directory;
    (void)plot_samples(&order, samples, drawn, &error);
    g_assert_no_error(error);
}

static bool has_file(const Made *made, const char *name)
{
    g_autofree char *path = g_build_filename(made->directory, name, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

static void only_a_default_beside_a_section_is_flagged(Made *made, gconstpointer unused)
{
    draw(made, PLOT RESULTS, (PlotOrder){ .flags_by_name = true });
    g_assert_true(has_file(made, "p.svg"));
    g_assert_false(has_file(made, "p.by-name"));
    g_assert_true(has_file(made, "summary.by-name"));
}

static void a_wide_figure_keeps_its_file_beside_the_narrow_copy(Made *made, gconstpointer unused)
{
    g_autoptr(GArray) entries = g_array_new(FALSE, FALSE, sizeof(PlotEntry));
    draw(made, PLOT "size = 2 columns;" RESULTS, (PlotOrder){ .for_page = true, .entries = entries });
    g_assert_true(has_file(made, "p.svg"));
    g_assert_true(has_file(made, "p" PLOT_NARROW ".svg"));
}

#define CASE(name) g_test_add("/file_names/" #name, Made, NULL, made_new, name, made_free)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(only_a_default_beside_a_section_is_flagged);
    CASE(a_wide_figure_keeps_its_file_beside_the_narrow_copy);
    return g_test_run();
}
