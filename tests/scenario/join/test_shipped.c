/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each shipped scenario with variants, split into one file for each and joined again, has the settings of the original.
 * Equal fingerprints mean equal runs; test_runs.py also simulates them. */
#include <string.h>

#include "core/fault.h"
#include "core/temporary.h"
#include "experiment/update/reusable.h"
#include "scenario/join/join.h"
#include "scenario/layers.h"

static void append_section(GString *text, const Section *section)
{
    g_string_append_printf(text, "[%s]\n", section->title);
    for (guint i = 0; i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        if (!g_str_equal(entry->key, "title"))
            g_string_append_printf(text, "%s = %s\n", entry->key, entry->value);
    }
}

/* Returns the paths that the parts would have next to the original.  Their texts are in `scratch`. */
static char **split(const Plan *plan, const char *scratch)
{
    g_autofree char *directory = g_path_get_dirname(plan->path);
    char **paths = g_new0(char *, plan->variant_count + 1);
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        g_autoptr(Faults) notes = faults_new("");
        g_autoptr(Ini) setting = layers_merge_written(plan->layers, v, notes);
        g_autoptr(GString) text = g_string_new("");
        for (guint i = 0; i < setting->sections->len; i++)
            append_section(text, setting->sections->pdata[i]);

        /* A figure can ask for more series. */
        for (guint i = 0; i < plan->layers->file->sections->len; i++) {
            const Section *section = plan->layers->file->sections->pdata[i];
            if (g_strv_contains((const char *const[]){ "case", "sweep", "plot", NULL }, section->kind))
                append_section(text, section);
        }

        g_autofree char *variable = g_strdup_printf("BANYAN_SCENARIO_FROM_%u", v);
        g_autofree char *file = g_build_filename(scratch, variable, NULL);
        g_assert_true(g_file_set_contents_full(file, text->str, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
        g_setenv(variable, file, TRUE);
        paths[v] = g_strdup_printf("%s/%s.ini", directory, plan->variants[v]);
    }
    return paths;
}

/* Returns the checksums of the input files, without their names.  Free the text. */
static char *input_checksums(const Plan *plan)
{
    g_auto(GStrv) lines = g_strsplit(plan->inputs, "\n", -1);
    for (char **line = lines; *line; line++)
        (*line)[strcspn(*line, " ")] = '\0';
    return g_strjoinv("\n", lines);
}

/* joined.ini stands in another directory, so only its paths may differ. */
static void check_elsewhere(const Plan *original, const Plan *joined, const char *scratch)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *text = join_text_in(joined, scratch);
    g_autofree char *path = g_build_filename(scratch, "joined.ini", NULL);
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), path, NULL, &error);
    g_assert_no_error(error);

    g_autofree char *inputs = input_checksums(plan);
    g_autofree char *original_inputs = input_checksums(original);
    g_assert_cmpstr(inputs, ==, original_inputs);
    if (!*inputs)
        g_assert_cmpstr(plan->hash, ==, original->hash);
}

static bool check_scenario(const char *path)
{
    /* Some scenarios need a plug-in, or are questions for `choose`. */
    g_autoptr(Plan) original = plan_read(path, NULL, NULL);
    if (!original || original->variant_count < 2)
        return false;

    g_test_message("%s", path);
    g_autoptr(GError) error = NULL;
    char *scratch = temporary_directory_new(&error);
    g_auto(GStrv) paths = split(original, scratch);
    g_autoptr(Plan) joined = join_plan(paths, NULL, NULL, &error);
    g_assert_no_error(error);

    g_autofree char *fingerprints = reusable_fingerprints(joined);
    g_autofree char *original_fingerprints = reusable_fingerprints(original);
    g_assert_cmpstr(fingerprints, ==, original_fingerprints);
    g_assert_cmpstr(joined->hash, ==, original->hash);
    g_assert_cmpuint(joined->replications, ==, original->replications);

    check_elsewhere(original, joined, scratch);
    temporary_directory_free(scratch);
    return true;
}

static guint check_directory(const char *path)
{
    g_autoptr(GDir) directory = g_dir_open(path, 0, NULL);
    guint count = 0;
    for (const char *name; directory && (name = g_dir_read_name(directory));) {
        g_autofree char *entry = g_build_filename(path, name, NULL);
        if (g_str_has_suffix(name, ".ini"))
            count += check_scenario(entry);
        else if (!g_str_equal(name, "results") && (g_test_slow() || !g_str_equal(name, "papers")))
            count += check_directory(entry);
    }
    return count;
}

static void split_scenarios_join_to_the_original(void)
{
    guint count = check_directory("scenarios");
    g_test_message("%u scenarios", count);
    g_assert_cmpuint(count, >, 50);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/join/split_scenarios_join_to_the_original", split_scenarios_join_to_the_original);
    return g_test_run();
}
