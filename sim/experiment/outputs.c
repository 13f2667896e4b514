/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/outputs.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/error.h"
#include "core/file_write.h"

/* Has a line "SHA-256 NAME" for each content that was written.  A line is appended before its file is replaced, so
 * neither a crash nor a second command makes an output look edited.  A line "KIND NAME" says that the file describes
 * the results next to it. */
#define CHECKSUMS ".outputs"
#define CAPTION ".caption.md"

typedef struct {
    char *path;
    char *checksums; /* path of the hidden file */
    char *key;       /* the name of the output in that file */
    bool recorded;   /* it describes the results next to that file */
} Output;

typedef enum { ABSENT, UNEDITED, EDITED, UNKNOWN } OutputState;

static const char *const kind_words[] = {
    [OUTPUT_TEXT] = "text", [OUTPUT_DRAWING] = "drawing", [OUTPUT_TRACE] = "trace", [OUTPUT_EXPORT] = "export"
};

static char *described; /* the directory of outputs_describe(), without symbolic links; NULL: none */

static void output_clear(Output *output)
{
    g_free(output->path);
    g_free(output->checksums);
    g_free(output->key);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Output, output_clear)

static Output output_at(const char *directory, const char *name)
{
    g_autofree char *whole = g_canonicalize_filename(directory, NULL);
    g_autofree char *parent = g_path_get_dirname(whole);
    g_autofree char *results = g_build_filename(parent, "results.db", NULL);
    bool in_plots = g_str_has_suffix(whole, "/plots") && g_file_test(results, G_FILE_TEST_EXISTS);

    g_autofree char *escaped = g_strescape(name, NULL);
    return (Output){ .path = g_build_filename(directory, name, NULL),
                     .checksums = g_build_filename(in_plots ? parent : directory, CHECKSUMS, NULL),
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
                     .checksums = g_build_filename(described, CHECKSUMS, NULL),
                     .key = g_strescape(inside, NULL),
                     .recorded = true };
}

static bool exists(const char *path)
{
    GStatBuf about;
    return g_lstat(path, &about) == 0;
}

static bool is_regular(const char *path)
{
    GStatBuf about;
    return g_lstat(path, &about) == 0 && S_ISREG(about.st_mode);
}

/* Returns NULL for anything but a readable regular file.  `length` may be NULL. */
static char *content_of(const char *path, gsize *length)
{
    char *bytes = NULL;
    if (is_regular(path))
        (void)g_file_get_contents(path, &bytes, length, NULL);
    return bytes;
}

/* ---- checksums ---- */

/* Returns NULL if the hidden file is missing.  Version control may have changed its line ends. */
static char *checksums_read(const char *path)
{
    g_autofree char *text = content_of(path, NULL);
    if (!text)
        return NULL;

    g_auto(GStrv) pieces = g_strsplit(text, "\r", -1);
    return g_strjoinv("", pieces);
}

static char *checksum_line(const Output *output, const char *bytes, gsize length)
{
    g_autofree char *sum = g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)bytes, length);
    return g_strdup_printf("%s %s\n", sum, output->key);
}

/* A failure is harmless: the output then has no checksum, or stays where it is. */
static void line_add(const Output *output, const char *line)
{
    int file = open(output->checksums, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0666);
    if (file < 0)
        return;

    if (write(file, line, strlen(line)) < 0)
        g_debug("%s: %s", output->checksums, g_strerror(errno));
    close(file);
}

static void checksum_add(const Output *output, const char *bytes, gsize length)
{
    g_autofree char *line = checksum_line(output, bytes, length);
    line_add(output, line);
}

static char *kind_line(const Output *output, OutputKind kind)
{
    return g_strdup_printf("%s %s\n", kind_words[kind], output->key);
}

static void kind_add(const Output *output, OutputKind kind)
{
    g_autofree char *line = kind_line(output, kind);
    line_add(output, line);
}

static bool has_kind(const Output *output, OutputKind kind)
{
    g_autofree char *known = checksums_read(output->checksums);
    g_autofree char *line = kind_line(output, kind);
    return known && strstr(known, line);
}

static char **lines_of(const char *directory)
{
    g_autofree char *path = g_build_filename(directory, CHECKSUMS, NULL);
    g_autofree char *text = checksums_read(path);
    return g_strsplit(text ? text : "", "\n", -1);
}

/* Returns NULL for a damaged line.  Free the name. */
static char *name_in_line(const char *line)
{
    const char *space = strchr(line, ' ');
    return space && !g_str_has_suffix(space, "\\") ? g_strcompress(space + 1) : NULL;
}

/* Returns false for a line with a checksum. */
static bool kind_in_line(const char *line, OutputKind *kind)
{
    for (size_t i = 0; i < G_N_ELEMENTS(kind_words); i++) {
        if (g_str_has_prefix(line, kind_words[i])) {
            *kind = (OutputKind)i;
            return true;
        }
    }
    return false;
}

/* Drops repeated lines, and those of files that are gone. */
static void checksums_compact(const char *directory)
{
    g_auto(GStrv) lines = lines_of(directory);
    if (!*lines)
        return;

    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GString) kept = g_string_new("");
    for (char **line = lines; *line; line++) {
        g_autofree char *name = name_in_line(*line);
        g_autofree char *file = name ? g_build_filename(directory, name, NULL) : NULL;
        if (file && exists(file) && g_hash_table_add(seen, *line))
            g_string_append_printf(kept, "%s\n", *line);
    }

    g_autofree char *path = g_build_filename(directory, CHECKSUMS, NULL);
    (void)file_write(path, kept->str, -1, NULL);
}

static OutputState state_of(const Output *output, OutputKind kind)
{
    if (!is_regular(output->path))
        return ABSENT;
    if (kind == OUTPUT_TRACE) /* it can be huge, and has no checksum */
        return UNKNOWN;

    gsize length = 0;
    g_autofree char *bytes = content_of(output->path, &length);
    g_autofree char *known = checksums_read(output->checksums);
    if (!bytes || !known)
        return UNKNOWN;

    g_autofree char *line = checksum_line(output, bytes, length);
    if (strstr(known, line))
        return UNEDITED;

    const char *ending = strchr(line, ' ');
    for (const char *at = strstr(known, ending); at; at = strstr(at + 1, ending)) {
        const char *start = at;
        while (start > known && start[-1] != '\n')
            start--;
        if (at - start == ending - line) /* a checksum, not a kind */
            return EDITED;
    }
    return UNKNOWN;
}

/* ---- the record of the files that describe results ---- */

void outputs_describe(const char *results)
{
    bool is_directory = g_file_test(results, G_FILE_TEST_IS_DIR);
    g_autofree char *directory = is_directory ? g_strdup(results) : g_path_get_dirname(results);
    g_autofree char *database = g_build_filename(directory, "results.db", NULL);

    /* A copy such as old.db is not the owner of its directory. */
    g_autofree char *base = g_path_get_basename(results);
    bool owns = exists(database) && (is_directory || strcmp(base, "results.db") == 0);
    free(described);
    described = owns ? realpath(directory, NULL) : NULL;
}

void output_record_in(const char *results, const char *name, OutputKind kind)
{
    g_auto(Output) output = output_at(results, name);
    kind_add(&output, kind);
}

void output_record(const char *path, OutputKind kind)
{
    g_autofree char *name = described_name(path);
    if (name)
        output_record_in(described, name, kind);
}

/* ---- one file ---- */

static char *unused_name(const char *path)
{
    const char *dot = strrchr(path, '.');
    if (!dot || strchr(dot, '/'))
        dot = path + strlen(path);

    for (unsigned number = 1;; number++) {
        g_autofree char *name = g_strdup_printf("%.*s-edited-%u%s", (int)(dot - path), path, number, dot);
        if (!exists(name))
            return g_steal_pointer(&name);
    }
}

static void note_kept(const char *path, const char *kept, OutputState state)
{
    enum { MOST_NAMED = 3 }; /* no output of an earlier release has a checksum */
    static unsigned unknown;
    g_autofree char *from = error_text(path);
    g_autofree char *to = error_text(kept);

    if (state == EDITED)
        g_printerr("note: your version of %s is kept as %s\n", from, to);
    else if (++unknown <= MOST_NAMED)
        g_printerr("note: %s may have been edited, and is kept as %s\n", from, to);
    else if (unknown == MOST_NAMED + 1)
        g_printerr("note: further files are kept in the same way\n");
}

static bool move(const char *path, const char *target, GError **error)
{
    return g_rename(path, target) == 0 ||
           error_set(error, file_error_code(errno), "cannot move %s: %s", path, g_strerror(errno));
}

static bool keep_if_edited(const Output *output, OutputKind kind, GError **error)
{
    OutputState state = state_of(output, kind);
    if (state != EDITED && (state != UNKNOWN || kind != OUTPUT_TEXT))
        return true;

    GStatBuf about;
    if (g_stat(output->path, &about) == 0 && about.st_size == 0) /* such as a file from mktemp */
        return true;

    g_autofree char *kept = unused_name(output->path);
    if (!move(output->path, kept, error))
        return false;
    note_kept(output->path, kept, state);
    return true;
}

bool output_write(const char *directory, const char *name, OutputKind kind, const char *bytes, gssize length,
                  GError **error)
{
    g_auto(Output) output = output_to_write(directory, name);
    gsize size = length < 0 ? strlen(bytes) : (gsize)length;
    gsize old_size = 0;
    g_autofree char *old = content_of(output.path, &old_size);

    /* An equal file gets no new checksum, because it can be the user's original, as with `plot --style`. */
    if (!old || old_size != size || memcmp(old, bytes, size) != 0) {
        if (!keep_if_edited(&output, kind, error))
            return false;
        checksum_add(&output, bytes, size);
    }
    if (output.recorded && !has_kind(&output, kind))
        kind_add(&output, kind);

    return file_write(output.path, bytes, (gssize)size, error);
}

bool output_remove(const char *directory, const char *name, OutputKind kind, GError **error)
{
    g_auto(Output) output = output_at(directory, name);
    if (!keep_if_edited(&output, kind, error))
        return false;
    return !is_regular(output.path) || g_unlink(output.path) == 0 ||
           error_set(error, SIM_ERROR_FILE, "cannot remove %s: %s", output.path, g_strerror(errno));
}

/* ---- all outputs of a results directory ---- */

typedef struct {
    const char *directory;
    GArray *outputs;   /* of StoredOutput */
    GHashTable *names; /* set of their names */
} Search;

/* True if a directory on the way from `base` to the file `name` is a symbolic link. */
static bool is_behind_link(const char *base, const char *name)
{
    for (const char *slash = strchr(name, '/'); slash; slash = strchr(slash + 1, '/')) {
        g_autofree char *directory = g_strdup_printf("%s/%.*s", base, (int)(slash - name), name);
        if (g_file_test(directory, G_FILE_TEST_IS_SYMLINK))
            return true;
    }
    return false;
}

/* Results can come from other people, so the record may name any path. */
static bool may_be_output(const char *directory, const char *name)
{
    g_autofree char *absolute = g_canonicalize_filename(name, "/");
    if (strcmp(absolute + 1, name) != 0 || g_str_has_prefix(name, "results.db") || g_str_has_prefix(name, "earlier/"))
        return false;

    g_autofree char *path = g_build_filename(directory, name, NULL);
    return is_regular(path) && !is_behind_link(directory, name);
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
        } else if (!g_hash_table_contains(search->names, name) && state_of(&output, OUTPUT_TEXT) != UNKNOWN) {
            add_file(search, name, OUTPUT_TEXT);
        }
    }
}

/* With `-o .`, report.tex can be the user's own document. */
static void add_report(Search *search, const char *name, const char *hash)
{
    if (!hash || !*hash || g_hash_table_contains(search->names, name) || !may_be_output(search->directory, name))
        return;

    g_autofree char *path = g_build_filename(search->directory, name, NULL);
    g_autofree char *text = content_of(path, NULL);
    if (text && strstr(text, hash))
        add_file(search, name, OUTPUT_TEXT);
}

static void add_recorded(Search *search, char *const *lines)
{
    for (char *const *line = lines; *line; line++) {
        g_autofree char *name = name_in_line(*line);
        OutputKind kind;
        if (name && kind_in_line(*line, &kind))
            add_file(search, name, kind);
    }
}

/* Earlier releases recorded at most the checksums. */
static void add_unrecorded(Search *search, char *const *lines, const char *hash)
{
    static const char *const reports[] = { "report.html", "report.md", "report.tex" };
    for (size_t i = 0; i < G_N_ELEMENTS(reports); i++)
        add_report(search, reports[i], hash);
    for (char *const *line = lines; *line; line++) {
        g_autofree char *name = name_in_line(*line);
        if (name)
            add_report(search, name, hash);
    }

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
    static const char *const exports[] = { "summary.csv", "summary.json", "runs.csv", "quantiles.csv" };
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    Search search = { directory, g_array_new(FALSE, FALSE, sizeof(StoredOutput)), names };
    g_array_set_clear_func(search.outputs, stored_output_clear);

    g_auto(GStrv) lines = lines_of(directory);
    add_recorded(&search, lines);
    add_unrecorded(&search, lines, hash);
    for (size_t i = 0; i < G_N_ELEMENTS(exports); i++)
        add_file(&search, exports[i], OUTPUT_EXPORT);
    return search.outputs;
}

static bool move_output(const char *directory, const StoredOutput *stored, const char *archive, GError **error)
{
    g_auto(Output) target = archive ? output_at(archive, stored->name) : (Output){ 0 };
    if (!target.path || exists(target.path) || is_behind_link(archive, stored->name))
        return output_remove(directory, stored->name, stored->kind, error);

    g_auto(Output) output = output_at(directory, stored->name);
    OutputState state = state_of(&output, stored->kind);
    gsize length = 0;
    g_autofree char *unedited = state == UNEDITED ? content_of(output.path, &length) : NULL;
    if (unedited)
        checksum_add(&target, unedited, length);
    if (stored->kind != OUTPUT_EXPORT)
        kind_add(&target, stored->kind);

    g_autofree char *parent = g_path_get_dirname(target.path);
    if (g_mkdir_with_parents(parent, 0777) != 0)
        return error_set(error, file_error_code(errno), "cannot create %s: %s", parent, g_strerror(errno));
    if (!move(output.path, target.path, error))
        return false;
    if (state == EDITED)
        note_kept(output.path, target.path, state);
    return true;
}

bool outputs_move(const char *directory, const GArray *outputs, const char *archive, GError **error)
{
    bool done = true;
    for (guint i = 0; done && i < outputs->len; i++)
        done = move_output(directory, &g_array_index(outputs, StoredOutput, i), archive, error);

    checksums_compact(directory);
    return done;
}

bool outputs_clear(const char *directory, const char *hash, const char *archive, GError **error)
{
    g_autoptr(GArray) outputs = outputs_find(directory, hash);
    return outputs_move(directory, outputs, archive, error);
}

bool outputs_are_temporary(void)
{
    return g_strcmp0(g_getenv("BANYAN_TEMPORARY"), "1") == 0;
}
