/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/coordinates.h"
#include "graph/written.h"

static GArray *read_text(const char *text, GError **error)
{
    char *directory = written_directory();
    g_autofree char *path = g_build_filename(directory, "x", NULL);
    written_file(path, text, -1);
    GArray *read = coordinates_load(path, error);
    written_away(directory);
    return read;
}

static void all_forms_give_the_same_points(void)
{
    static const char *const texts[] = {
        "# ms\n1.5 -2\n\n  3\t4e1\n",
        "1.5,-2\r\n3, 40",
        ("<?xml version='1.0'?><nodelist dimensions=\"2\" rootnodes=\"1\">\n<node isroot=\"1\"><coord> 1.5 </coord>\n"
         "<coord>-2</coord></node><node ip='1'><coord>3</coord><coord>40.0</coord></node></nodelist>"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(GArray) read = read_text(texts[i], &error);
        g_assert_no_error(error);
        g_assert_cmpuint(read->len, ==, 2);
        g_assert_cmpfloat(g_array_index(read, Coordinates, 0).x, ==, 1.5);
        g_assert_cmpfloat(g_array_index(read, Coordinates, 0).y, ==, -2);
        g_assert_cmpfloat(g_array_index(read, Coordinates, 1).x, ==, 3);
        g_assert_cmpfloat(g_array_index(read, Coordinates, 1).y, ==, 40);
    }
}

static void wrong_files_are_refused_with_their_line(void)
{
    static const struct { const char *text; int code; const char *message; } rows[] = {
        { "1 2\n3\n", SIM_ERROR_SYNTAX, "2: 1 field; write 'x y'" },
        { "1 2 3\n", SIM_ERROR_SYNTAX, "1: 3 fields; write 'x y'" },
        { "1 2\n3 inf\n", SIM_ERROR_SYNTAX, "2: coordinate 'inf'" },
        { "# none\n", SIM_ERROR_TOPOLOGY, "1: no coordinates" },
        { "<nodelist>\n</nodelist>", SIM_ERROR_SYNTAX, "1: wrong number of dimensions" },
        { "<nodelist dimensions='3'/>", SIM_ERROR_SYNTAX, "1: wrong number of dimensions" },
        { "<nodelist dimensions='2'/>", SIM_ERROR_TOPOLOGY, "1: no coordinates" },
        { "<nodelist dimensions='2'>\n<node><coord>1</coord>\n</node></nodelist>", SIM_ERROR_SYNTAX,
          "2: a node with 1 coordinates" },
        { "<nodelist dimensions='2'>\n<coord>1</coord></nodelist>", SIM_ERROR_TOPOLOGY, "1: no coordinates found" },
        { "<nodelist dimensions='2'>\n<node><coord>a</coord></node></nodelist>", SIM_ERROR_SYNTAX,
          "2: coordinate 'a'" },
        { "<nodelist dimensions='2'>\n<node><coord>1", SIM_ERROR_SYNTAX, "2: invalid XML" },
        { "<graphml/>", SIM_ERROR_SYNTAX, "1: <graphml> instead of <nodelist>" },
        { "\x81 1\n", SIM_ERROR_SYNTAX, "1: not UTF-8 text" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *expected = g_strconcat("/x:", rows[i].message, NULL);
        g_assert_null(read_text(rows[i].text, &error));
        g_test_message("%s", error->message);
        g_assert_error(error, SIM_ERROR, rows[i].code);
        g_assert_nonnull(strstr(error->message, expected));
    }
    g_autoptr(GError) missing = NULL;
    g_assert_null(coordinates_load("/nonexistent/x", &missing));
    g_assert_error(missing, SIM_ERROR, SIM_ERROR_FILE);
}

static void incomplete_files_do_not_crash_the_reader(void)
{
    static const char text[] = "<nodelist dimensions=\"2\"><node isroot=\"1\"><coord> 1.5 </coord>"
                               "<coord>-2</coord></node></nodelist>";
    for (size_t cut = 1; cut < sizeof text; cut++) {
        g_autofree char *part = g_strndup(text, cut);
        g_autoptr(GError) error = NULL;
        g_autoptr(GArray) read = read_text(part, &error);
        g_assert_true((read != NULL) == (cut == sizeof text - 1));
    }
}

static void great_circles_have_known_lengths(void)
{
    const double km = 5000;             /* latency of 1 km of fibre, in ns */
    g_assert_cmpfloat_with_epsilon(great_circle_ns(0, 0, 180, 0) / km, 20015.114, 1e-3);     /* half the equator */
    g_assert_cmpfloat_with_epsilon(great_circle_ns(0, 0, 0, 90) / km, 10007.557, 1e-3);
    g_assert_cmpfloat_with_epsilon(great_circle_ns(179.5, 0, -179.5, 0) / km, 111.195, 1e-3);
    g_assert_cmpfloat(great_circle_ns(5, 50, 5, 50), ==, 0);
}

#define CASE(name) g_test_add_func("/load/coordinates/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(all_forms_give_the_same_points);
    CASE(wrong_files_are_refused_with_their_line);
    CASE(incomplete_files_do_not_crash_the_reader);
    CASE(great_circles_have_known_lengths);
    return g_test_run();
}
