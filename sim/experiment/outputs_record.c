/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The hidden file .outputs.
 *
 * It has a line "SHA-256 NAME" for each content that was written.  A line is appended before its file is replaced, so
 * neither a crash nor a second command makes an output look edited.  A line "KIND NAME" says that the file describes
 * the results next to it.  A trace gets its checksum after its run; until then, any content is Banyan's.  In
 * earlier/, a line "TAG results.db" says which runs the copy has (update/archive.h).  A line
 * "STAMP summary.csv" ties all exports to the content of results.db from which they were made. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/file_write.h"
#include "experiment/outputs_private.h"
#include "scenario/join/join.h"

static const char *const kind_words[] = {
    [OUTPUT_TEXT] = "text", [OUTPUT_DRAWING] = "drawing", [OUTPUT_TRACE] = "trace", [OUTPUT_EXPORT] = "export"
};

GMappedFile *output_content(const char *path)
{
    return output_is_regular(path) ? g_mapped_file_new(path, FALSE, NULL) : NULL;
}

/* ---- lines ---- */

/* Version control may have changed the line ends. */
static char **lines_of(const char *record)
{
    g_autofree char *text = NULL;
    if (output_is_regular(record))
        (void)g_file_get_contents(record, &text, NULL, NULL);
    return g_strsplit_set(text ? text : "", "\r\n", -1);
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

void outputs_record_visit(const char *directory, void (*visit)(void *data, const char *name, OutputKind kind),
                          void *data)
{
    g_autofree char *record = g_build_filename(directory, OUTPUTS_RECORD, NULL);
    g_auto(GStrv) lines = lines_of(record);
    for (char **line = lines; *line; line++) {
        g_autofree char *name = name_in_line(*line);
        OutputKind kind;
        if (name && kind_in_line(*line, &kind))
            visit(data, name, kind);
    }
}

void outputs_record_compact(const char *directory)
{
    g_autofree char *record = g_build_filename(directory, OUTPUTS_RECORD, NULL);
    g_auto(GStrv) lines = lines_of(record);
    if (!*lines)
        return;

    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GString) kept = g_string_new("");
    for (char **line = lines; *line; line++) {
        g_autofree char *name = name_in_line(*line);
        g_autofree char *file = name ? g_build_filename(directory, name, NULL) : NULL;
        if (file && output_exists(file) && g_hash_table_add(seen, *line))
            g_string_append_printf(kept, "%s\n", *line);
    }
    (void)file_write(record, kept->str, -1, NULL);
}

/* ---- the index of the record that was read last; an experiment can have a trace for each of many runs ---- */

static struct {
    struct stat about;
    GHashTable *lines;  /* set of all lines */
    GHashTable *others; /* maps a key to the OutputState of a content without a checksum */
} indexed;

static bool is_indexed(const struct stat *about)
{
    return indexed.lines && about->st_dev == indexed.about.st_dev && about->st_ino == indexed.about.st_ino &&
           about->st_size == indexed.about.st_size && about->st_mtim.tv_sec == indexed.about.st_mtim.tv_sec &&
           about->st_mtim.tv_nsec == indexed.about.st_mtim.tv_nsec;
}

static void index_add(const char *line)
{
    const char *space = strchr(line, ' ');
    if (!space)
        return;

    OutputKind kind;
    g_hash_table_add(indexed.lines, g_strdup(line));
    if (!kind_in_line(line, &kind))
        g_hash_table_insert(indexed.others, g_strdup(space + 1), GINT_TO_POINTER(OUTPUT_EDITED));
    else if (kind == OUTPUT_TRACE)
        g_hash_table_insert(indexed.others, g_strdup(space + 1), GINT_TO_POINTER(OUTPUT_OWN));
}

static void index_load(const char *record)
{
    struct stat about = { 0 };
    if (lstat(record, &about) == 0 && is_indexed(&about))
        return;

    g_clear_pointer(&indexed.lines, g_hash_table_unref);
    g_clear_pointer(&indexed.others, g_hash_table_unref);
    indexed.about = about;
    indexed.lines = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    indexed.others = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

    g_auto(GStrv) lines = lines_of(record);
    for (char **line = lines; *line; line++)
        index_add(*line);
}

static bool has_line(const Output *output, const char *word)
{
    g_autofree char *line = g_strconcat(word, " ", output->key, NULL);
    index_load(output->record);
    return g_hash_table_contains(indexed.lines, line);
}

/* After `cp -al` or `cp -as`, an appended line would also describe the files of the other directory.  A symbolic link can
 * lead to any file, so it is never followed. */
static void unshare_record(const char *record)
{
    struct stat about;
    g_autofree char *text = NULL;
    if (lstat(record, &about) != 0)
        return;

    if (S_ISLNK(about.st_mode))
        (void)unlink(record);
    else if (S_ISREG(about.st_mode) && about.st_nlink > 1 && g_file_get_contents(record, &text, NULL, NULL))
        (void)file_write(record, text, -1, NULL);
}

/* A failure is harmless: the output is then kept like a file of the user. */
static void line_add(const Output *output, const char *word)
{
    unshare_record(output->record);
    int file = open(output->record, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0666);
    if (file < 0)
        return;

    struct stat about;
    bool was_indexed = fstat(file, &about) == 0 && is_indexed(&about);
    g_autofree char *line = g_strconcat(word, " ", output->key, "\n", NULL);
    size_t length = strlen(line);
    if (write(file, line, length) < 0)
        g_debug("%s: %s", output->record, g_strerror(errno));

    if (was_indexed && fstat(file, &about) == 0 && about.st_size == indexed.about.st_size + (off_t)length) {
        line[length - 1] = '\0';
        index_add(line);
        indexed.about = about;
    }
    close(file);
}

/* ---- checksums ---- */

/* A trace can be huge, so its middle gets a faster hash.  Returns NULL if the file cannot be read. */
static char *checksum_of(const char *path, OutputKind kind)
{
    const gsize end_length = 1 << 16;
    g_autoptr(GMappedFile) file = output_content(path);
    if (!file)
        return NULL;

    const guchar *bytes = (const guchar *)g_mapped_file_get_contents(file);
    gsize length = g_mapped_file_get_length(file);
    if (kind != OUTPUT_TRACE || length <= 2 * end_length)
        return g_compute_checksum_for_data(G_CHECKSUM_SHA256, bytes, length);

    g_autoptr(GBytes) middle = g_bytes_new_static(bytes + end_length, length - 2 * end_length);
    guint hash = g_bytes_hash(middle);

    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_checksum_update(sum, (const guchar *)&hash, sizeof hash);
    g_checksum_update(sum, (const guchar *)&length, sizeof length);
    g_checksum_update(sum, bytes, (gssize)end_length);
    g_checksum_update(sum, bytes + length - end_length, (gssize)end_length);
    return g_strdup(g_checksum_get_string(sum));
}

OutputState output_state(const Output *output, OutputKind kind)
{
    if (!output_exists(output->path))
        return OUTPUT_ABSENT;

    index_load(output->record);
    OutputState other = (OutputState)GPOINTER_TO_INT(g_hash_table_lookup(indexed.others, output->key));
    g_autofree char *sum = other == OUTPUT_ABSENT ? NULL : checksum_of(output->path, kind);
    if (!sum)
        return OUTPUT_UNKNOWN;
    return has_line(output, sum) ? OUTPUT_OWN : other;
}

void output_record_bytes(const Output *output, const char *bytes, gsize length)
{
    g_autofree char *sum = g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)bytes, length);
    if (!has_line(output, sum))
        line_add(output, sum);
}

void output_record_file(const Output *output, OutputKind kind)
{
    g_autofree char *sum = checksum_of(output->path, kind);
    if (sum)
        line_add(output, sum);
}

void output_record_kind(const Output *output, OutputKind kind)
{
    if (kind == OUTPUT_TRACE || !has_line(output, kind_words[kind]))
        line_add(output, kind_words[kind]);
}

void output_record_moved(const Output *output, OutputKind kind)
{
    if (kind != OUTPUT_EXPORT)
        line_add(output, kind_words[kind]);
    output_record_file(output, kind);
}

/* ---- copies of results.db, which can be as large as a trace ---- */

void output_record_results(const char *directory, char *const *tags)
{
    g_auto(Output) output = output_at(directory, "results.db");
    for (char *const *tag = tags; *tag; tag++)
        line_add(&output, *tag);
    output_record_file(&output, OUTPUT_TRACE);
}

bool output_results_are_intact(const char *directory)
{
    g_auto(Output) output = output_at(directory, "results.db");
    return output_state(&output, OUTPUT_TRACE) == OUTPUT_OWN;
}

bool output_results_have_tag(const char *directory, const char *tag)
{
    g_auto(Output) output = output_at(directory, "results.db");
    return has_line(&output, tag);
}

/* ---- exports that are up to date ---- */

/* Adds the size of a file, and a fast hash of its content after `offset` bytes.  A missing file adds nothing. */
static void add_content(GChecksum *sum, const char *directory, const char *name, gsize offset)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    g_autoptr(GMappedFile) file = output_content(path);
    gsize length = file ? g_mapped_file_get_length(file) : 0;
    if (length <= offset)
        return;

    g_autoptr(GBytes) content = g_bytes_new_static(g_mapped_file_get_contents(file) + offset, length - offset);
    g_autofree char *line = g_strdup_printf("%s %zu %u\n", name, length, g_bytes_hash(content));
    g_checksum_update(sum, (const guchar *)line, -1);
}

/* Returns NULL if the file results.db may not have all runs, because it is a link or has a log.  Free the text. */
static char *stamp_of_exports(const char *directory, const char *view)
{
    g_autofree char *database = g_build_filename(directory, "results.db", NULL);
    g_autofree char *log = g_strconcat(database, "-wal", NULL);
    if (!output_is_regular(database) || output_exists(log))
        return NULL;

    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_checksum_update(sum, (const guchar *)view, -1);
    add_content(sum, directory, "results.db", DATABASE_HEADER);
    add_content(sum, directory, JOINED_FILE, 0);
    for (const char *const *name = output_exports; *name; name++) {
        g_autofree char *path = g_build_filename(directory, *name, NULL);
        if (!output_is_regular(path)) /* a pipe gets its export each time */
            return NULL;
        add_content(sum, directory, *name, 0);
    }
    return g_strdup(g_checksum_get_string(sum));
}

void outputs_record_exports(const char *directory, const char *view)
{
    g_auto(Output) output = output_at(directory, output_exports[0]);
    g_autofree char *stamp = stamp_of_exports(directory, view);
    if (stamp)
        line_add(&output, stamp);
}

bool outputs_have_exports(const char *directory, const char *view)
{
    g_auto(Output) output = output_at(directory, output_exports[0]);
    g_autofree char *stamp = stamp_of_exports(directory, view);
    return stamp && has_line(&output, stamp);
}
