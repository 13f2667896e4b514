/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <glib/gstdio.h>
#include <string.h>

#include "graph/format/load.h"
#include "registry.h"
#include "scenario/given.h"

extern const Overlay overlay_file;

/* Configuration and errors of [overlay] kind = file. */
typedef struct { void *config; char *faults; } Made;

static Made make_rule(const char *path, const char *format, const char *directory, const char *disconnected)
{
    const Variant *variant = &overlay_file.variant;
    Faults *faults = faults_new("s.ini");
    Keys *keys = keys_new(faults, "overlay", 3, directory);
    if (path) keys_add(keys, "path", path, 5);
    if (format) keys_add(keys, "format", format, 6);
    if (disconnected) keys_add(keys, "disconnected", disconnected, 7);
    Made made = { g_malloc0(variant->config_size), NULL };
    params_fill(variant->params, keys, made.config);
    if (!faults_count(faults)) variant->check(made.config, keys);
    made.faults = faults_text(faults);
    keys_free(keys);
    faults_free(faults);
    return made;
}

static Made make(const char *path, const char *format, const char *directory)
{
    return make_rule(path, format, directory, NULL);
}

static void unmake(Made *made)
{
    overlay_file.variant.clear(made->config);
    params_clear(overlay_file.variant.params, made->config);
    g_free(made->config);
    g_free(made->faults);
}

static void each_run_gets_its_own_copy(void)
{
    g_autofree char *here = g_get_current_dir();
    Made made = make("topologies/baltic.gml", "gml", here);
    g_assert_cmpstr(made.faults, ==, "");
    g_assert_cmpuint(overlay_file.nodes(made.config), ==, 8);
    g_assert_null(overlay_file.notes(made.config));
    OverlayScope scope = { .nodes = 8, .seed = 1 };
    g_autoptr(Topology) first = overlay_file.build(made.config, &scope, NULL);
    first->graph->links[0].latency = 9;
    g_autoptr(Topology) second = overlay_file.build(made.config, &scope, NULL);
    g_assert_cmpuint(second->graph->links[0].latency, ==, 0);
    g_assert_cmpuint(second->nodes, ==, 8);
    unmake(&made);
    g_assert_cmpstr(second->names[0], ==, "Oslo");          /* the topology does not depend on the configuration */
    g_assert_cmpstr(topology_column(second, "latency")->name, ==, "latency");
}

static void a_path_is_relative_to_the_scenario(void)
{
    g_autofree char *here = g_get_current_dir(), *below = g_build_filename(here, "scenarios", NULL);
    Made made = make("../topologies/baltic.net", "pajek", below);
    g_assert_cmpstr(made.faults, ==, "");
    g_assert_cmpuint(overlay_file.nodes(made.config), ==, 8);
    unmake(&made);
}

static void skipped_data_is_reported_in_one_line(void)
{
    g_autofree char *here = g_get_current_dir();
    Made made = make("topologies/baltic.orbis", "orbis", here);
    g_assert_cmpstr(overlay_file.notes(made.config), ==,
                    "baltic.orbis: the header says 5 nodes and 8 links, but the list has 8 and 11");
    unmake(&made);
}

static void errors_name_the_key_and_the_line(void)
{
    static const struct { const char *path, *format, *fault; } rows[] = {
        { NULL, "gml", "s.ini:3: [overlay] path: 'path' is missing" },
        { "topologies/baltic.gml", "gmll", "s.ini:6: [overlay] format: unknown value 'gmll'; did you mean 'gml'?" },
        { "topologies/none.gml", "gml", "s.ini:5: [overlay] path: file 'topologies/none.gml' (" },
        { "topologies", "gml", "is a directory" },
        { "topologies/baltic.gml", "brite",
          "topologies/baltic.gml:1: wrong header; write 'Topology: ( n Nodes, m Edges )'" },
    };
    g_autofree char *here = g_get_current_dir();
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Made made = make(rows[i].path, rows[i].format, here);
        g_test_message("%s", made.faults);
        g_assert_nonnull(strstr(made.faults, rows[i].fault));
        unmake(&made);
    }
}

static void several_components_are_refused_before_the_run(void)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *directory = g_dir_make_tmp("banyan-XXXXXX", &error);
    g_assert_no_error(error);
    g_autofree char *path = g_build_filename(directory, "two.edgelist", NULL);
    g_assert_true(g_file_set_contents(path, "0 1\n2 3\n", -1, NULL));
    static const struct { const char *rule, *fault; } rows[] = {
        { NULL, "s.ini:5: [overlay] path: the graph has 2 components" },
        { "refuse", "s.ini:7: [overlay] disconnected: the graph has 2 components" },
        { "keep", NULL }, { "largest", NULL },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Made made = make_rule("two.edgelist", "edgelist", directory, rows[i].rule);
        if (rows[i].fault) g_assert_nonnull(strstr(made.faults, rows[i].fault));
        else g_assert_cmpstr(made.faults, ==, "");
        unmake(&made);
    }
    g_assert_cmpint(g_unlink(path), ==, 0);
    g_assert_cmpint(g_rmdir(directory), ==, 0);
}

static void the_choices_list_all_formats(void)
{
    g_auto(GStrv) names = g_strsplit(params_find(overlay_file.variant.params, "format")->choices, "|", -1);
    g_assert_cmpuint(g_strv_length(names), ==, FORMATS + 1);
    g_assert_cmpstr(names[FORMAT_GRAPHML], ==, "graphml");
    g_assert_cmpstr(names[FORMAT_SIF], ==, "sif");
    g_assert_cmpstr(names[FORMAT_AUTO], ==, "auto");
    g_assert_true(overlay_file.from_file);
}

static void numbers_get_a_warning_only_if_the_file_has_none(void)
{
    static const struct {
        const char *links, *line;
        bool warns;
    } rows[] = {
        { "10 20\n20 30\n", "numbers = file\n", false },
        { "oslo riga\nriga kiel\n", "numbers = file\n", true },
        { "oslo riga\nriga kiel\n", "", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_free(given_file("links.edges", rows[i].links, -1));
        g_autofree char *text =
            g_strconcat(NETWORK FLOOD NEWS "[overlay]\nkind = file\npath = links.edges\n", rows[i].line, NULL);
        g_autoptr(Plan) plan = given_good(text);
        g_autofree char *warnings = g_strjoinv("\n", plan->warnings);
        g_assert_cmpint(strstr(warnings, "numbers: has no effect") != NULL, ==, rows[i].warns);
    }
    given_remove();
}

#define CASE(name) g_test_add_func("/overlay/file/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(each_run_gets_its_own_copy);
    CASE(a_path_is_relative_to_the_scenario);
    CASE(skipped_data_is_reported_in_one_line);
    CASE(errors_name_the_key_and_the_line);
    CASE(several_components_are_refused_before_the_run);
    CASE(the_choices_list_all_formats);
    CASE(numbers_get_a_warning_only_if_the_file_has_none);
    return g_test_run();
}
