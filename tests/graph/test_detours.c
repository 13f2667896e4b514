/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Long lists of few pairs, compared with closed forms and with the full matrix. */
#include "graph/detours.h"

#include <glib/gstdio.h>
#include <math.h>

#include "core/error.h"

enum { PLACES = 600 };

static Latencies *load(const GString *text, bool sparse)
{
    g_autofree char *path = NULL;
    g_close(g_file_open_tmp("banyan-XXXXXX.pairs", &path, NULL), NULL);
    g_assert_true(g_file_set_contents_full(path, text->str, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    Latencies *latencies = latencies_load(&(LatencyFile){ .path = path, .form = FORM_PAIRS, .sparse = sparse }, NULL);
    g_unlink(path);
    g_assert_nonnull(latencies);
    g_assert_true((latencies->pairs != NULL) == sparse);
    return latencies;
}

/* Forward a step costs 3, backward 5. */
static void a_ring_has_its_closed_form(void)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (int p = 0; p < PLACES; p++)
        g_string_append_printf(text, "%d %d 3\n%d %d 5\n", p, (p + 1) % PLACES, (p + 1) % PLACES, p);
    g_autoptr(Latencies) latencies = load(text, true);
    Detours *detours = detours_new(latencies, true, NULL);
    for (uint32_t step = 1; step < PLACES; step++)
        g_assert_cmpfloat(detours_latency(detours, 7, (7 + step) % PLACES), ==, MIN(3 * step, 5 * (PLACES - step)));
    g_assert_true(isnan(detours_latency(detours, 7, 7)));
    g_assert_cmpfloat(detours_least(detours), ==, 3);
    detours_free(detours);
}

/* A hub joins all places.  Some measured pairs are slower than the way over the hub, and have only one direction. */
static void two_hops_are_as_in_the_full_matrix(void)
{
    g_autoptr(GString) text = g_string_new("1 0 9.5\n5 5 0.25\n");
    for (int p = 1; p < PLACES; p++)
        g_string_append_printf(text, "0 %d %g\n", p, 1 + p % 17 * 0.1);
    for (int p = 1; p + 3 < PLACES; p += 2)
        g_string_append_printf(text, "%d %d %g\n", p, p + 3, 0.3 + p % 11);
    g_autoptr(Latencies) sparse = load(text, true), full = load(text, false);
    g_assert_cmpuint(latencies_holes(sparse), ==, latencies_holes(full));
    g_assert_true(latencies_fill(full, MISSING_REVERSE, NULL));
    Detours *detours = detours_new(sparse, true, NULL);
    for (uint32_t a = 0; a < PLACES; a++)
        for (uint32_t b = 0; b < PLACES; b++)
            if (a != b || a == 5)
                g_assert_cmpfloat(detours_latency(detours, a, b), ==, full->cells[a * PLACES + b]);
    detours_free(detours);
}

static void a_pair_without_a_path_is_an_error(void)
{
    g_autoptr(GString) text = g_string_new("1 0 4\n");
    for (int p = 1; p < PLACES; p++)
        g_string_append_printf(text, "0 %d 2\n", p);
    g_autoptr(Latencies) latencies = load(text, true);
    g_autoptr(GError) error = NULL;
    g_assert_null(detours_new(latencies, false, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_TOPOLOGY);
    g_assert_true(g_str_has_prefix(error->message, "there is no latency from 2 to 0,"));
}

#define CASE(name) g_test_add_func("/detours/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_ring_has_its_closed_form);
    CASE(two_hops_are_as_in_the_full_matrix);
    CASE(a_pair_without_a_path_is_an_error);
    return g_test_run();
}
