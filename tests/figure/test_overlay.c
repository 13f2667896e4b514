/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Drawings of overlays: the state at the publication that is drawn, and where nodes and names are. */
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "plot_results.h"
#include "figure/spread/spread.h"

static char *one[] = { "default", NULL }, *plain[] = { "{}", NULL };

static Picture *read_picture(Made *made)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Samples) samples = samples_read(made->directory, SAMPLES_ALL, &error);
    g_assert_no_error(error);
    Picture *picture = plot_picture_read(samples, 0, NULL);
    g_assert_no_error(samples->error);
    g_assert_nonnull(picture);
    return picture;
}

static void assert_states(const Picture *picture, const PictureState *states)
{
    for (guint i = 0; i < picture->nodes; i++) {
        g_test_message("node %u", i);
        g_assert_cmpint(picture->node[i].state, ==, states[i]);
    }
}

/* Node 1 is down at the second publication, so that 2, 3 and 4 are cut off, and up again at the end of the run. */
static void the_state_is_that_of_the_publication(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "");
    made_runs(made, one, plain);
    made_overlay(made, 0);
    made_exec(made, "INSERT INTO event VALUES(0, 9, 'storm', 'up', 1, NULL), (0, 9, 'storm', 'down', 5, NULL)");
    g_autoptr(Picture) picture = read_picture(made);
    assert_states(picture,
                  (PictureState[]){ PICTURE_SOURCE, PICTURE_DOWN, PICTURE_CUT_OFF, PICTURE_CUT_OFF, PICTURE_CUT_OFF,
                                             PICTURE_REACHED });
    g_assert_cmpuint(picture->node[5].sender, ==, 0);
    g_assert_cmpfloat_with_epsilon(picture->node[5].latency, 100, 1e-6);
}

static void a_node_that_crashes_on_the_way_is_down(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "");
    made_runs(made, one, plain);
    made_overlay(made, 0);
    made_exec(made, "DELETE FROM event; DELETE FROM publication WHERE publication = 1; "
                    "DELETE FROM delivery WHERE publication = 1;"
                    "INSERT INTO event VALUES(0, 0.15, 'storm', 'down', 4, NULL), (0, 0.15, 'storm', 'down', 1, NULL),"
                    "(0, 0.05, 'storm', 'cut', 3, 2)");
    g_autoptr(Picture) picture = read_picture(made);
    assert_states(picture,
                  (PictureState[]){ PICTURE_SOURCE, PICTURE_REACHED, PICTURE_REACHED, PICTURE_CUT_OFF, PICTURE_DOWN,
                                             PICTURE_REACHED });
    for (guint i = 0; i < picture->links->len; i++) {
        const PictureLink *link = &g_array_index(picture->links, PictureLink, i);
        g_assert_cmpint(link->cut, ==, link->a == 2 && link->b == 3);
    }
}

/* A binary tree of 6,000 nodes: the 2,000 nearest to the root stay. */
static void a_large_overlay_is_drawn_in_part(Made *made, gconstpointer unused)
{
    (void)made;
    (void)unused;
    g_autoptr(Picture) picture = plot_picture_new(6000);
    for (NodeId i = 1; i < 6000; i++) {
        PictureLink link = { .a = (i - 1) / 2, .b = i };
        g_array_append_val(picture->links, link);
    }
    plot_picture_sample(picture, 2000);
    g_assert_cmpuint(picture->nodes, ==, 2000);
    g_assert_cmpuint(picture->links->len, ==, 1999);
    for (guint i = 0; i < 2000; i++) g_assert_cmpuint(picture->node[i].id, ==, i);
}

/* 60 long names in one column of a paper. */
static void names_neither_touch_nor_leave_the_picture(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Picture) picture = plot_picture_new(60);
    for (NodeId i = 0; i < 60; i++) {
        picture->node[i].name = g_strdup_printf("City %u", i * i);
        PictureLink link = { .a = i ? (i - 1) / 3 : 0, .b = i };
        if (i) g_array_append_val(picture->links, link);
    }
    plot_picture_place(picture);
    g_autoptr(Canvas) canvas = canvas_new(85 * CANVAS_MM);
    g_autoptr(GString) key = g_string_new("");
    SpreadOrder order = { &(SpreadPanel){ picture, "cities", paint_of(0) }, 1, SPREAD_TOPOLOGY, 85, 0 };
    double bottom = spread_draw(canvas, &order, key);
    g_autoptr(PlotSheet) sheet = canvas_sheet(canvas, bottom * CANVAS_MM);
    g_assert_nonnull(strstr(sheet->svg, ">City 0<"));
    g_assert_true(strstr(sheet->svg, ">City 3481<") || strstr(key->str, "left out"));
    g_autofree char *file = g_build_filename(made->directory, "names.svg", NULL), *problems = NULL;
    g_assert_true(g_file_set_contents(file, sheet->svg, -1, NULL));
    char *command[] = { "tests/figure/texts", file, NULL };
    int status = -1;
    g_assert_true(g_spawn_sync(NULL, command, NULL, G_SPAWN_DEFAULT, NULL, NULL, &problems, NULL, &status, NULL));
    g_assert_cmpstr(problems, ==, "");
    g_assert_cmpint(status, ==, 0);
}

static void a_topology_is_drawn_into_one_file(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autofree char *file = g_build_filename(made->directory, "ring.svg", NULL), *svg = NULL;
    g_autofree char *other = g_build_filename(made->directory, "ring.jpg", NULL);
    g_autoptr(Topology) ring = topology_new(3, graph_new(3, (NodeId[]){ 0, 1, 2 }, (NodeId[]){ 1, 2, 0 }, 3));
    g_autoptr(Topology) complete = topology_new(3, NULL);
    g_autoptr(GError) error = NULL;
    ring->x = g_memdup2((double[]){ 0, 1, 2 }, 3 * sizeof(double));
    ring->y = g_memdup2((double[]){ 0, 2, 0 }, 3 * sizeof(double));
    g_assert_true(plot_picture_draw(ring, "A <ring>", file, &error));
    g_assert_no_error(error);
    g_assert_true(g_file_get_contents(file, &svg, NULL, NULL));
    g_assert_nonnull(strstr(svg, ">A &lt;ring&gt;</text>"));
    g_autoptr(GDir) directory = g_dir_open(made->directory, 0, NULL);
    for (const char *name; (name = g_dir_read_name(directory));)
        g_assert_true(g_str_has_prefix(name, "results.db") || strcmp(name, "ring.svg") == 0 ||
                      strcmp(name, ".outputs") == 0);
    g_assert_false(plot_picture_draw(ring, "", other, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_SYNTAX);
    g_clear_error(&error);
    g_assert_false(plot_picture_draw(complete, "", file, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_TOPOLOGY);
}

#define CASE(name) g_test_add("/overlay/" #name, Made, NULL, made_new, name, made_free)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(the_state_is_that_of_the_publication);
    CASE(a_node_that_crashes_on_the_way_is_down);
    CASE(a_large_overlay_is_drawn_in_part);
    CASE(names_neither_touch_nor_leave_the_picture);
    CASE(a_topology_is_drawn_into_one_file);
    return g_test_run();
}
