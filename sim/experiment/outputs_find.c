/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the files that describe the results of a directory. */
#include <string.h>

#include "experiment/outputs_private.h"
#include "scenario/join/join.h"

const char *const output_exports[] = { "summary.csv", "summary.json", "runs.csv", "quantiles.csv", NULL };

typedef struct {
    const char *directory;
    GArray *outputs;   /* of StoredOutput */
    GHashTable *names; /* set of their names */
} Search;

bool output_is_export(const char *name)
{
    return g_strv_contains(output_exports, name);
}

bool output_is_foreign(const char *directory, const char *name)
{
    g_auto(Output) output = output_at(directory, name);
    return output_state(&output, OUTPUT_TEXT) == OUTPUT_UNKNOWN;
}

/* Results can come from other people, so the record may name any path. */
static bool may_be_output(const char *directory, const char *name)
{
    g_autofree char *absolute = g_canonicalize_filename(name, "/");
    if (strcmp(absolute + 1, name) != 0 || g_str_has_prefix(name, "results.db") || g_str_has_prefix(name, "earlier/"))
        return false;

    g_autofree char *path = g_build_filename(directory, name, NULL);
    return output_is_regular(path) && !output_is_behind_link(directory, name) && !output_is_input(path);
}

static void add_file(void *data, const char *name, OutputKind kind)
{
    Search *search = data;
    if (g_hash_table_contains(search->names, name) || !may_be_output(search->directory, name))
        return;

    StoredOutput output = { g_strdup(name), kind };
    g_array_append_val(search->outputs, output);
    g_hash_table_add(search->names, output.name);
}

static void add_export(Search *search, const char *name)
{
    g_auto(Output) output = output_at(search->directory, name);
    if (output_state(&output, OUTPUT_EXPORT) != OUTPUT_UNKNOWN)
        add_file(search, name, OUTPUT_EXPORT);
}

static void stored_output_clear(gpointer output)
{
    g_free(((StoredOutput *)output)->name);
}

GArray *outputs_find(const char *directory)
{
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    Search search = { directory, g_array_new(FALSE, FALSE, sizeof(StoredOutput)), names };
    g_array_set_clear_func(search.outputs, stored_output_clear);

    outputs_record_visit(directory, add_file, &search);
    for (const char *const *name = output_exports; *name; name++)
        add_export(&search, *name);
    add_export(&search, JOINED_FILE);
    return search.outputs;
}

bool outputs_move(const char *directory, const GArray *outputs, const char *archive, GError **error)
{
    bool done = true;
    for (guint i = 0; done && i < outputs->len; i++)
        done = output_move(directory, &g_array_index(outputs, StoredOutput, i), archive, error);

    outputs_record_compact(directory);
    return done;
}

bool outputs_clear(const char *directory, const char *archive, GError **error)
{
    g_autoptr(GArray) outputs = outputs_find(directory);
    return outputs_move(directory, outputs, archive, error);
}
