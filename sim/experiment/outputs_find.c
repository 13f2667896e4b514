/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the files that describe the results of a directory. */
#include <string.h>

#include "experiment/outputs_private.h"
#include "scenario/join/join.h"

#define CAPTION ".caption.md"

/* With the text that they begin with in all releases. */
static const struct {
    const char *name, *start;
} exports[] = {
    { "summary.csv", "variant," },
    { "summary.json", "{\n  \"scenario\"" },
    { "runs.csv", "variant," },
    { "quantiles.csv", "variant," },
};

typedef struct {
    const char *directory;
    const char *hash;  /* of the results; may be NULL */
    GArray *outputs;   /* of StoredOutput */
    GHashTable *names; /* set of their names */
} Search;

/* True if the text occurs in the first `limit` bytes of a file. */
static bool contains(const char *path, gsize limit, const char *text)
{
    g_autoptr(GMappedFile) file = output_content(path);
    gsize length = file ? MIN(g_mapped_file_get_length(file), limit) : 0;
    return length && memmem(g_mapped_file_get_contents(file), length, text, strlen(text));
}

bool output_is_export(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(exports); i++)
        if (strcmp(name, exports[i].name) == 0)
            return true;
    return false;
}

static bool is_missing(const char *results, const char *name)
{
    g_autofree char *path = g_build_filename(results, name, NULL);
    return !g_file_test(path, G_FILE_TEST_EXISTS);
}

bool outputs_lack_export(const char *results, bool is_joined)
{
    for (size_t i = 0; i < G_N_ELEMENTS(exports); i++)
        if (is_missing(results, exports[i].name))
            return true;
    return is_joined && is_missing(results, JOINED_FILE);
}

bool output_is_foreign(const char *directory, const char *name)
{
    g_auto(Output) output = output_at(directory, name);
    return output_state(&output, OUTPUT_TEXT) == OUTPUT_UNKNOWN;
}

void outputs_adopt_exports(const char *results)
{
    for (size_t i = 0; i < G_N_ELEMENTS(exports); i++) {
        g_auto(Output) output = output_at(results, exports[i].name);
        if (output_state(&output, OUTPUT_EXPORT) == OUTPUT_UNKNOWN && !output_is_input(output.path) &&
            contains(output.path, strlen(exports[i].start), exports[i].start))
            output_record_file(&output, OUTPUT_EXPORT);
    }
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

static void add_file(Search *search, const char *name, OutputKind kind)
{
    if (g_hash_table_contains(search->names, name) || !may_be_output(search->directory, name))
        return;

    StoredOutput output = { g_strdup(name), kind };
    g_array_append_val(search->outputs, output);
    g_hash_table_add(search->names, output.name);
}

/* The caption comes last, because it identifies the figure if moving is interrupted. */
static void add_figure(Search *search, const char *figure)
{
    static const struct {
        const char *directory, *ending;
        OutputKind kind;
    } files[] = {
        { "plots/data/", ".tsv", OUTPUT_DRAWING },
        { "plots/data/", ".labels.tsv", OUTPUT_DRAWING },
        { "plots/data/", ".layout.tsv", OUTPUT_DRAWING },
        { "plots/", ".svg", OUTPUT_DRAWING },
        { "plots/", ".pdf", OUTPUT_DRAWING },
        { "plots/", ".png", OUTPUT_DRAWING },
        { "plots/", "-tex.tex", OUTPUT_DRAWING },
        { "plots/", "-tex.pdf", OUTPUT_DRAWING },
        { "plots/", ".table.tex", OUTPUT_TEXT },
        { "plots/", ".table.md", OUTPUT_TEXT },
        { "plots/", ".caption.tex", OUTPUT_TEXT },
        { "plots/", CAPTION, OUTPUT_TEXT },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autofree char *name = g_strconcat(files[i].directory, figure, files[i].ending, NULL);
        add_file(search, name, files[i].kind);
    }
}

/* Adds the files that have a checksum.  The figures of earlier releases have none, and are found by their captions. */
static void add_figures(Search *search, const char *subdirectory)
{
    g_autofree char *path = g_build_filename(search->directory, subdirectory, NULL);
    g_autoptr(GDir) listing = g_dir_open(path, 0, NULL);
    if (!listing)
        return;

    for (const char *file = g_dir_read_name(listing); file; file = g_dir_read_name(listing)) {
        g_autofree char *name = g_build_filename(subdirectory, file, NULL);
        g_auto(Output) output = output_at(search->directory, name);

        if (g_str_has_suffix(file, CAPTION)) {
            g_autofree char *figure = g_strndup(file, strlen(file) - strlen(CAPTION));
            add_figure(search, figure);
        } else if (!g_hash_table_contains(search->names, name) &&
                   output_state(&output, OUTPUT_TEXT) != OUTPUT_UNKNOWN) {
            add_file(search, name, OUTPUT_TEXT);
        }
    }
}

static void add_export(Search *search, const char *name)
{
    g_auto(Output) output = output_at(search->directory, name);
    if (output_state(&output, OUTPUT_EXPORT) != OUTPUT_UNKNOWN)
        add_file(search, name, OUTPUT_EXPORT);
}

static void add_exports(Search *search)
{
    for (size_t i = 0; i < G_N_ELEMENTS(exports); i++)
        add_export(search, exports[i].name);
    add_export(search, JOINED_FILE);
}

/* With `-o .`, report.tex can be the user's own document. */
static void add_report(void *data, const char *name, const OutputKind *unused)
{
    Search *search = data;
    const char *hash = search->hash;
    if (!hash || !*hash || g_hash_table_contains(search->names, name) || !may_be_output(search->directory, name))
        return;

    g_autofree char *path = g_build_filename(search->directory, name, NULL);
    if (contains(path, G_MAXSIZE, hash))
        add_file(search, name, OUTPUT_TEXT);
}

static void add_recorded(void *search, const char *name, const OutputKind *kind)
{
    if (kind)
        add_file(search, name, *kind);
}

/* Earlier releases recorded at most the checksums. */
static void add_unrecorded(Search *search)
{
    static const char *const reports[] = { "report.html", "report.md", "report.tex" };
    for (size_t i = 0; i < G_N_ELEMENTS(reports); i++)
        add_report(search, reports[i], NULL);
    outputs_record_visit(search->directory, add_report, search);

    add_file(search, "sensitivity.svg", OUTPUT_DRAWING);
    add_file(search, "plots/why.svg", OUTPUT_DRAWING);
    add_figures(search, "plots");
    add_figures(search, "plots/data");
}

static void stored_output_clear(gpointer output)
{
    g_free(((StoredOutput *)output)->name);
}

GArray *outputs_find(const char *directory, const char *hash)
{
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    Search search = { directory, hash, g_array_new(FALSE, FALSE, sizeof(StoredOutput)), names };
    g_array_set_clear_func(search.outputs, stored_output_clear);

    outputs_record_visit(directory, add_recorded, &search);
    add_exports(&search);
    add_unrecorded(&search);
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

bool outputs_clear(const char *directory, const char *hash, const char *archive, GError **error)
{
    g_autoptr(GArray) outputs = outputs_find(directory, hash);
    return outputs_move(directory, outputs, archive, error);
}
