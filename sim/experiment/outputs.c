/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/outputs.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/error.h"
#include "core/file_write.h"
#include "core/path.h"
#include "experiment/database/sql.h"
#include "experiment/outputs_private.h"

static char *described;    /* the directory of outputs_describe(), without symbolic links; NULL: none */
static GHashTable *inputs; /* set of the paths of outputs_protect(), without symbolic links */

/* ---- names ---- */

void output_clear(Output *output)
{
    g_free(output->path);
    g_free(output->record);
    g_free(output->key);
}

Output output_at(const char *directory, const char *name)
{
    g_autofree char *whole = path_absolute(directory, NULL);
    g_autofree char *parent = g_path_get_dirname(whole);
    g_autofree char *results = g_build_filename(parent, "results.db", NULL);
    bool in_plots = g_str_has_suffix(whole, "/plots") && g_file_test(results, G_FILE_TEST_EXISTS);

    g_autofree char *escaped = g_strescape(name, NULL);
    return (Output){ .path = g_build_filename(directory, name, NULL),
                     .record = g_build_filename(in_plots ? parent : directory, OUTPUTS_RECORD, NULL),
                     .key = g_strconcat(in_plots ? "plots/" : "", escaped, NULL) };
}

/* Returns the name of a file relative to the described results; NULL if it is outside their directory.  Free it. */
static char *described_name(const char *path)
{
    g_autofree char *parent = g_path_get_dirname(path);
    g_autofree char *base = g_path_get_basename(path);
    g_autofree char *real_parent = described ? realpath(parent, NULL) : NULL;
    if (!real_parent)
        return NULL;

    g_autofree char *real = g_build_filename(real_parent, base, NULL);
    g_autofree char *prefix = g_strconcat(described, "/", NULL);
    return g_str_has_prefix(real, prefix) ? g_strdup(real + strlen(prefix)) : NULL;
}

static Output output_to_write(const char *directory, const char *name)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    g_autofree char *inside = described_name(path);
    if (!inside)
        return output_at(directory, name);

    return (Output){ .path = g_steal_pointer(&path),
                     .record = g_build_filename(described, OUTPUTS_RECORD, NULL),
                     .key = g_strescape(inside, NULL),
                     .describes = true };
}

static Output output_named(const char *path)
{
    g_autofree char *directory = g_path_get_dirname(path);
    g_autofree char *name = g_path_get_basename(path);
    return output_to_write(strchr(path, '/') ? directory : "", name);
}

bool output_is_behind_link(const char *base, const char *name)
{
    for (const char *slash = strchr(name, '/'); slash; slash = strchr(slash + 1, '/')) {
        g_autofree char *directory = g_strdup_printf("%s/%.*s", base, (int)(slash - name), name);
        if (g_file_test(directory, G_FILE_TEST_IS_SYMLINK))
            return true;
    }
    return false;
}

void outputs_describe(const char *results)
{
    bool is_directory = g_file_test(results, G_FILE_TEST_IS_DIR);
    g_autofree char *directory = is_directory ? g_strdup(results) : g_path_get_dirname(results);
    g_autofree char *database = g_build_filename(directory, "results.db", NULL);

    /* A copy such as old.db is not the owner of its directory. */
    g_autofree char *base = g_path_get_basename(results);
    bool owns = output_exists(database) && (is_directory || strcmp(base, "results.db") == 0);
    free(described);
    described = owns ? realpath(directory, NULL) : NULL;
    outputs_protect(is_directory ? database : results);
}

void outputs_protect(const char *path)
{
    if (!inputs)
        inputs = g_hash_table_new_full(g_str_hash, g_str_equal, free, NULL);

    char *real = realpath(path, NULL);
    if (real)
        g_hash_table_add(inputs, real);
}

void outputs_protect_scenario(const char *path, const char *list)
{
    g_autofree char *absolute = path_absolute(path, NULL);
    g_autofree char *directory = g_path_get_dirname(absolute);
    outputs_protect(absolute);

    g_auto(GStrv) lines = g_strsplit(list, "\n", -1);
    for (char **line = lines; *line; line++) {
        const char *space = strchr(*line, ' ');
        g_autofree char *file = space ? path_absolute(space + 1, directory) : NULL;
        if (file)
            outputs_protect(file);
    }
}

bool output_is_input(const char *path)
{
    g_autofree char *real = inputs ? realpath(path, NULL) : NULL;
    return real && g_hash_table_contains(inputs, real);
}

/* ---- the user's files ---- */

static char *unused_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    const char *ending = strrchr(name, '.');
    if (!ending)
        ending = name + strlen(name);

    g_autofree char *directory = g_strndup(path, (gsize)(name - path));
    g_autofree char *stem = g_strndup(name, (gsize)(ending - name));
    for (unsigned number = 1;; number++) {
        g_autofree char *suffix = g_strdup_printf("-edited-%u%s", number, ending);
        g_autofree char *unused = file_derived_path(directory, "", stem, suffix);
        if (!output_exists(unused))
            return g_steal_pointer(&unused);
    }
}

static void note_kept(const char *path, const char *kept, OutputState state)
{
    enum { MOST_NAMED = 3 }; /* all files are unknown if .outputs is lost */
    static unsigned unknown;
    g_autofree char *from = error_text(path);
    g_autofree char *to = error_text(kept);

    if (state == OUTPUT_EDITED)
        g_printerr("note: your version of %s is kept as %s\n", from, to);
    else if (++unknown <= MOST_NAMED)
        g_printerr("note: %s may have been edited, and is kept as %s\n", from, to);
    else if (unknown == MOST_NAMED + 1)
        g_printerr("note: further files are kept in the same way\n");
}

static bool move(const char *path, const char *target, GError **error)
{
    file_remember_permissions(path);
    return g_rename(path, target) == 0 ||
           error_set(error, file_error_code(errno), "cannot move %s: %s", path, g_strerror(errno));
}

/* True for a file or link that Banyan must not destroy.  An empty file, such as one from mktemp, has nothing to lose. */
static bool must_keep(const Output *output, OutputState state)
{
    GStatBuf about;
    return state != OUTPUT_OWN && g_lstat(output->path, &about) == 0 && !S_ISDIR(about.st_mode) &&
           (about.st_size > 0 || !S_ISREG(about.st_mode));
}

static bool has_read_all(const char *path, GError **error)
{
    return !sql_failed() || error_set(error, SIM_ERROR_FILE, "%s was not written, because a query has failed", path);
}

/* Lets `writer` replace or remove the file.  One of the user gets another name first, and its own back after a failure. */
static bool change(const Output *output, OutputKind kind, OutputWriter *writer, const void *data, GError **error)
{
    if (output_is_input(output->path)) {
        g_autofree char *shown = error_text(output->path);
        return error_set(error, SIM_ERROR_FILE, "%s is an input of this command; choose another name for the output",
                         shown);
    }

    OutputState state = output_state(output, kind);
    if (!must_keep(output, state))
        return writer(output->path, data, error);

    g_autofree char *kept = unused_name(output->path);
    if (!move(output->path, kept, error))
        return false;

    bool done = writer(output->path, data, error);
    if (done || !move(kept, output->path, NULL))
        note_kept(output->path, kept, state);
    return done;
}

/* ---- writing ---- */

/* The new content of an output. */
typedef struct {
    const Output *output;
    const char *bytes;
    gsize length;
} Content;

static bool is_written(Content content)
{
    g_autoptr(GMappedFile) file = output_content(content.output->path);
    return file && g_mapped_file_get_length(file) == content.length &&
           (!content.length || memcmp(g_mapped_file_get_contents(file), content.bytes, content.length) == 0);
}

static bool record_and_write(const char *path, const void *data, GError **error)
{
    const Content *content = data;
    output_record_bytes(content->output, content->bytes, content->length);
    return file_write(path, content->bytes, (gssize)content->length, error);
}

static bool write_regular(Content content, OutputKind kind, GError **error)
{
    const Output *output = content.output;
    if (output->describes && kind != OUTPUT_EXPORT && !output_is_input(output->path))
        output_record_kind(output, kind);

    if (!is_written(content))
        return change(output, kind, record_and_write, &content, error);

    /* An equal text gets no checksum, because it can be the user's original, as with `plot --style`. */
    return kind == OUTPUT_TEXT ? file_write(output->path, content.bytes, (gssize)content.length, error)
                               : record_and_write(output->path, &content, error);
}

bool output_write(const char *directory, const char *name, OutputKind kind, const char *bytes, gssize length,
                  GError **error)
{
    g_auto(Output) output = output_to_write(directory, name);
    Content content = { &output, bytes, length < 0 ? strlen(bytes) : (gsize)length };
    if (!has_read_all(output.path, error))
        return false;

    if (kind == OUTPUT_EXPORT && output_is_input(output.path)) {
        g_autofree char *shown = error_text(output.path);
        g_printerr("note: %s is an input, so this export is omitted; to get it, choose another directory with -o\n",
                   shown);
        return true;
    }

    /* Results can come from other people, so no link is followed, and no reader is waited for. */
    GStatBuf about;
    if (g_lstat(output.path, &about) == 0 && (S_ISFIFO(about.st_mode) || S_ISCHR(about.st_mode)))
        return file_write_stream(output.path, bytes, content.length, false, error);
    return write_regular(content, kind, error);
}

bool output_write_named(const char *path, const char *text, GError **error)
{
    g_auto(Output) output = output_named(path);
    Content content = { &output, text, strlen(text) };
    if (!has_read_all(path, error))
        return false;

    return file_is_stream(path) ? file_write_stream(path, text, content.length, true, error)
                                : write_regular(content, OUTPUT_TEXT, error);
}

bool output_write_with(const char *path, OutputWriter *writer, const void *data, GError **error)
{
    if (file_is_stream(path))
        return writer(path, data, error);

    g_auto(Output) output = output_named(path);
    if (!change(&output, OUTPUT_TEXT, writer, data, error))
        return false;
    output_record_file(&output, OUTPUT_TEXT);
    return true;
}

/* ---- removing and moving ---- */

static bool remove_file(const char *path, const void *unused, GError **error)
{
    file_remember_permissions(path);
    return !output_is_regular(path) || g_unlink(path) == 0 ||
           error_set(error, SIM_ERROR_FILE, "cannot remove %s: %s", path, g_strerror(errno));
}

bool output_remove(const char *directory, const char *name, OutputKind kind, GError **error)
{
    g_auto(Output) output = output_at(directory, name);
    return !output_is_regular(output.path) || output_is_behind_link(directory, name) ||
           change(&output, kind, remove_file, NULL, error);
}

bool output_move(const char *directory, const StoredOutput *stored, const char *archive, GError **error)
{
    g_auto(Output) target = archive ? output_at(archive, stored->name) : (Output){ 0 };
    if (!target.path || output_exists(target.path) || output_is_behind_link(archive, stored->name))
        return output_remove(directory, stored->name, stored->kind, error);

    g_auto(Output) output = output_at(directory, stored->name);
    OutputState state = output_state(&output, stored->kind);
    g_autofree char *parent = g_path_get_dirname(target.path);
    if (g_mkdir_with_parents(parent, 0777) != 0)
        return error_set(error, file_error_code(errno), "cannot create %s: %s", parent, g_strerror(errno));
    if (!move(output.path, target.path, error))
        return false;

    if (state == OUTPUT_OWN)
        output_record_moved(&target, stored->kind);
    if (state == OUTPUT_EDITED)
        note_kept(output.path, target.path, state);
    return true;
}

/* ---- traces ---- */

bool output_begin_trace(const char *path, GError **error)
{
    g_auto(Output) output = output_named(path);
    bool is_reserved = output_is_export(output.key) || g_str_has_prefix(output.key, "results.db-");
    if (output.describes && is_reserved && !output_is_input(path)) {
        g_autofree char *shown = error_text(path);
        return error_set(error, SIM_ERROR_FILE, "%s is a file of the results; choose another name for the trace",
                         shown);
    }

    if (!change(&output, OUTPUT_TRACE, remove_file, NULL, error))
        return false;
    if (output.describes)
        output_record_kind(&output, OUTPUT_TRACE);
    file_restore_permissions(path);
    return true;
}

void output_end_trace(const char *path)
{
    g_auto(Output) output = output_named(path);
    output_record_file(&output, OUTPUT_TRACE);
}

bool outputs_are_temporary(void)
{
    return g_strcmp0(g_getenv("BANYAN_TEMPORARY"), "1") == 0;
}
