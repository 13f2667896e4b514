/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/outputs.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "core/error.h"

/* Has a line "SHA-256 NAME" for each content that was written.  A line is appended before its file is replaced, so
 * neither a crash nor a second command makes an output look edited. */
#define CHECKSUMS ".outputs"
#define CAPTION ".caption.md"

typedef struct {
    char *path;
    char *checksums; /* path of the hidden file */
    char *key;       /* the name of the output in that file */
} Output;

typedef enum { ABSENT, UNEDITED, EDITED, UNKNOWN } OutputState;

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

static char *checksum_line(const Output *output, const char *bytes, gsize length)
{
    g_autofree char *sum = g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)bytes, length);
    return g_strdup_printf("%s %s\n", sum, output->key);
}

/* A failure is harmless: the output then has no checksum. */
static void checksum_add(const Output *output, const char *bytes, gsize length)
{
    int file = open(output->checksums, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0666);
    if (file < 0)
        return;

    g_autofree char *line = checksum_line(output, bytes, length);
    if (write(file, line, strlen(line)) < 0)
        g_debug("%s: %s", output->checksums, g_strerror(errno));
    close(file);
}

/* Drops the lines of files that are gone. */
static void checksums_compact(const char *directory)
{
    g_autofree char *path = g_build_filename(directory, CHECKSUMS, NULL);
    g_autofree char *text = content_of(path, NULL);
    if (!text)
        return;

    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_autoptr(GString) kept = g_string_new("");
    for (char **line = lines; *line; line++) {
        const char *space = strchr(*line, ' ');
        if (!space || g_str_has_suffix(space, "\\"))
            continue;

        g_autofree char *name = g_strcompress(space + 1);
        g_autofree char *file = g_build_filename(directory, name, NULL);
        if (exists(file))
            g_string_append_printf(kept, "%s\n", *line);
    }
    (void)g_file_set_contents(path, kept->str, -1, NULL);
}

static OutputState state_of(const Output *output)
{
    gsize length = 0;
    g_autofree char *bytes = content_of(output->path, &length);
    if (!bytes)
        return is_regular(output->path) ? UNKNOWN : ABSENT;

    g_autofree char *known = content_of(output->checksums, NULL);
    g_autofree char *line = checksum_line(output, bytes, length);
    if (!known || !strstr(known, strchr(line, ' ')))
        return UNKNOWN;
    return strstr(known, line) ? UNEDITED : EDITED;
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
           error_set(error, SIM_ERROR_FILE, "cannot move %s: %s", path, g_strerror(errno));
}

static bool keep_if_edited(const Output *output, OutputKind kind, GError **error)
{
    OutputState state = state_of(output);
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
    g_auto(Output) output = output_at(directory, name);
    gsize size = length < 0 ? strlen(bytes) : (gsize)length;
    gsize old_size = 0;
    g_autofree char *old = content_of(output.path, &old_size);

    /* An equal file gets no new checksum, because it can be the user's original, as with `plot --style`. */
    if (!old || old_size != size || memcmp(old, bytes, size) != 0) {
        if (!keep_if_edited(&output, kind, error))
            return false;
        checksum_add(&output, bytes, size);
    }

    g_autoptr(GError) why = NULL;
    return g_file_set_contents_full(output.path, bytes, (gssize)size, G_FILE_SET_CONTENTS_CONSISTENT, 0666, &why) ||
           error_set(error, SIM_ERROR_FILE, "%s", why->message);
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
    const char *archive; /* NULL: remove the files */
    GError *error;       /* the first failure, after which nothing more is done */
} Clearing;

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

static void clear_file(Clearing *clearing, const char *name, OutputKind kind)
{
    g_auto(Output) output = output_at(clearing->directory, name);
    if (clearing->error || !is_regular(output.path) || is_behind_link(clearing->directory, name))
        return;

    g_auto(Output) target = clearing->archive ? output_at(clearing->archive, name) : (Output){ 0 };
    if (!target.path || exists(target.path) || is_behind_link(clearing->archive, name)) {
        (void)output_remove(clearing->directory, name, kind, &clearing->error);
        return;
    }

    OutputState state = state_of(&output);
    gsize length = 0;
    g_autofree char *unedited = state == UNEDITED ? content_of(output.path, &length) : NULL;
    if (unedited)
        checksum_add(&target, unedited, length);

    g_autofree char *parent = g_path_get_dirname(target.path);
    (void)g_mkdir_with_parents(parent, 0777);
    if (move(output.path, target.path, &clearing->error) && state == EDITED)
        note_kept(output.path, target.path, state);
}

/* The caption comes last, because it identifies the figure if this is interrupted. */
static void clear_figure(Clearing *clearing, const char *figure)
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
        clear_file(clearing, name, files[i].kind);
    }
}

/* Clears the files that have a checksum.  The figures of earlier releases have none, and are found by their captions. */
static void clear_figures(Clearing *clearing, const char *subdirectory)
{
    g_autofree char *path = g_build_filename(clearing->directory, subdirectory, NULL);
    g_autoptr(GDir) listing = g_dir_open(path, 0, NULL);
    if (!listing)
        return;

    for (const char *file = g_dir_read_name(listing); file; file = g_dir_read_name(listing)) {
        g_autofree char *name = g_build_filename(subdirectory, file, NULL);
        g_auto(Output) output = output_at(clearing->directory, name);

        if (g_str_has_suffix(file, CAPTION)) {
            g_autofree char *figure = g_strndup(file, strlen(file) - strlen(CAPTION));
            clear_figure(clearing, figure);
        } else if (state_of(&output) != UNKNOWN) {
            clear_file(clearing, name, OUTPUT_TEXT);
        }
    }
}

bool outputs_clear(const char *directory, const char *hash, const char *archive, GError **error)
{
    static const char *const reports[] = { "report.html", "report.md", "report.tex" };
    static const char *const derived[] = { "summary.csv",   "summary.json",    "runs.csv",
                                           "quantiles.csv", "sensitivity.svg", "plots/why.svg" };
    Clearing clearing = { .directory = directory, .archive = archive };

    /* With `-o .`, report.tex can be the user's own document. */
    for (size_t i = 0; hash && *hash && i < G_N_ELEMENTS(reports); i++) {
        g_autofree char *path = g_build_filename(directory, reports[i], NULL);
        g_autofree char *text = content_of(path, NULL);
        if (text && strstr(text, hash))
            clear_file(&clearing, reports[i], OUTPUT_TEXT);
    }

    for (size_t i = 0; i < G_N_ELEMENTS(derived); i++)
        clear_file(&clearing, derived[i], OUTPUT_DRAWING);
    clear_figures(&clearing, "plots");
    clear_figures(&clearing, "plots/data");
    checksums_compact(directory);

    if (clearing.error)
        g_propagate_error(error, clearing.error);
    return !clearing.error;
}

bool outputs_are_temporary(void)
{
    return g_strcmp0(g_getenv("BANYAN_TEMPORARY"), "1") == 0;
}
