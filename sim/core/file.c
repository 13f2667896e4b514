/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/file.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/formatted.h"

enum { BLOCK = 1 << 16 };

/* Common binary files, recognised by their first bytes. */
static const struct { const char *start; gsize length; const char *what; } binaries[] = {
#define BINARY(start, what) { start, sizeof(start) - 1, what }
    BINARY("PK\3\4", "a ZIP file or Excel workbook; unpack it, or save the table as CSV"),
    BINARY("\xd0\xcf\x11\xe0", "an Excel workbook; save the table as CSV"),
    BINARY("BZh", "compressed with bzip2; unpack it with bunzip2"),
    BINARY("\xfd" "7zXZ", "compressed with xz; unpack it with unxz"),
    BINARY("\x28\xb5\x2f\xfd", "compressed with Zstandard; unpack it with unzstd"),
    BINARY("7z\xbc\xaf", "a 7-Zip archive; unpack it"),
    BINARY("\x93NUMPY", "a NumPy array; export it with numpy.savetxt(FILE, ARRAY, delimiter=',')"),
    BINARY("\x89HDF", "an HDF5 file; export the table as CSV"),
    BINARY("PAR1", "a Parquet file; export it with pandas: to_csv(FILE)"),
    BINARY("SQLite format 3", "an SQLite database; export the table as CSV"),
    BINARY("MATLAB 5.0", "a MATLAB file; export the table with writematrix(TABLE, FILE)"),
    BINARY("RDX", "an R data file; export the table with write.csv(TABLE, FILE)"),
    BINARY("RDA", "an R data file; export the table with write.csv(TABLE, FILE)"),
    BINARY("X\n\0\0\0", "an R data file; export the table with write.csv(TABLE, FILE)"),
    BINARY("\x80\2", "a Python pickle; export the graph with networkx.write_graphml(GRAPH, FILE)"),
    BINARY("\x80\3", "a Python pickle; export the graph with networkx.write_graphml(GRAPH, FILE)"),
    BINARY("\x80\4", "a Python pickle; export the graph with networkx.write_graphml(GRAPH, FILE)"),
    BINARY("\x80\5", "a Python pickle; export the graph with networkx.write_graphml(GRAPH, FILE)"),
    BINARY("%PDF", "a PDF document; export the table as CSV"),
    BINARY("\x89PNG", "an image; export the data itself, for example as CSV or GraphML"),
    BINARY("\xff\xd8\xff", "an image; export the data itself, for example as CSV or GraphML"),
    BINARY("<!DOCTYPE html", "a web page, not data; download the raw file instead"),
    BINARY("<!doctype html", "a web page, not data; download the raw file instead"),
    BINARY("<html", "a web page, not data; download the raw file instead"),
    BINARY("version https://git-lfs", "a Git LFS placeholder; download the real file with 'git lfs pull'"),
};

static G_GNUC_PRINTF(3, 4) bool fail(const char *path, GError **error, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    g_autofree char *shown = error_text(path);
    return error_set(error, SIM_ERROR_FILE, "%s: %s", shown, what);
}

/* Reads an open file to its end.  Returns NULL after a read error, or if it grows beyond FILE_MOST bytes. */
static GByteArray *read_bytes(int file, gsize expected)
{
    g_autoptr(GByteArray) bytes = g_byte_array_sized_new((guint)expected + 1);
    while (bytes->len <= FILE_MOST) {
        guint had = bytes->len;
        g_byte_array_set_size(bytes, had + (guint)MAX(expected - MIN(had, expected), BLOCK));
        ssize_t got = read(file, bytes->data + had, bytes->len - had);
        g_byte_array_set_size(bytes, had + (guint)MAX(got, 0));
        if (got == 0) return g_steal_pointer(&bytes);
        if (got < 0 && errno != EINTR) break;
    }
    return NULL;
}

/* Reads a whole file.  Returns NULL and sets *error if this is not possible.  O_NONBLOCK is for named
 * pipes: without it, open() would wait for a writer. */
static GByteArray *read_file(const char *path, GError **error)
{
    struct stat status;
    GByteArray *bytes = NULL;
    int file = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC | O_NOCTTY);
    if (file < 0) return fail(path, error, "%s", errno == ENOENT ? "file not found" : g_strerror(errno)), NULL;
    if (fstat(file, &status) != 0) fail(path, error, "%s", g_strerror(errno));
    else if (S_ISDIR(status.st_mode)) fail(path, error, "a directory, not a file");
    else if (!S_ISREG(status.st_mode)) fail(path, error, "not a regular file; copy its content to a file");
    else if ((guint64)status.st_size > FILE_MOST) fail(path, error, "larger than 1 GiB; use a smaller file");
    else if (!(bytes = read_bytes(file, (gsize)status.st_size)))
        fail(path, error, "cannot read the whole file; copy it to another disk");
    close(file);
    return bytes;
}

static bool starts_with(const GByteArray *bytes, gsize at, const char *start, gsize length)
{
    return bytes->len >= at + length && memcmp(bytes->data + at, start, length) == 0;
}

static bool is_gzip(const GByteArray *bytes, gsize at)
{
    return starts_with(bytes, at, "\x1f\x8b", 2);
}

/* Appends the content of gzip data to `plain`, until that has more than `most` bytes.  The data can have several parts,
 * and zeros as padding.  A run of NUL bytes ends the work, because no text has one. */
static bool unpack_into(GByteArray *plain, const GByteArray *packed, gsize most, GError **error)
{
    static const guint8 nuls[8];
    g_autoptr(GZlibDecompressor) gzip = g_zlib_decompressor_new(G_ZLIB_COMPRESSOR_FORMAT_GZIP);
    g_autofree guint8 *block = g_malloc(BLOCK);

    for (gsize at = 0, used, written; plain->len <= most;) {
        GConverterResult result = g_converter_convert(G_CONVERTER(gzip), packed->data + at, packed->len - at, block,
                                                      BLOCK, G_CONVERTER_INPUT_AT_END, &used, &written, error);
        if (result == G_CONVERTER_ERROR)
            return false;
        g_byte_array_append(plain, block, (guint)written);
        at += used;
        if (memchr(block, '\0', written) && memmem(block, written, nuls, sizeof nuls))
            break;
        if (result != G_CONVERTER_FINISHED)
            continue;

        while (at < packed->len && !packed->data[at])
            at++;
        if (!is_gzip(packed, at))
            return at == packed->len || error_set(error, SIM_ERROR_FILE, "other data after the gzip data");
        g_converter_reset(G_CONVERTER(gzip));
    }
    return true;
}

/* Unpacks a whole gzip file and frees `packed`. */
static GByteArray *unpack(GByteArray *packed, const char *path, GError **error)
{
    g_autoptr(GByteArray) plain = g_byte_array_new();
    g_autoptr(GError) reason = NULL;
    unpack_into(plain, packed, FILE_MOST, &reason);
    g_byte_array_unref(packed);

    if (reason)
        return fail(path, error, "damaged or incomplete gzip data; copy the file again (%s)", reason->message), NULL;
    if (plain->len > FILE_MOST)
        return fail(path, error, "larger than 1 GiB after unpacking; use a smaller file"), NULL;
    return g_steal_pointer(&plain);
}

/* Removes the byte order mark of UTF-8.  XML in UTF-16 declares this encoding, and is converted. */
static GByteArray *decode(GByteArray *bytes)
{
    if (starts_with(bytes, 0, "\xef\xbb\xbf", 3))
        return g_byte_array_remove_range(bytes, 0, 3);
    if (!starts_with(bytes, 0, "\xff\xfe<\0?\0", 6) && !starts_with(bytes, 0, "\xfe\xff\0<\0?", 6))
        return bytes;

    gsize size;
    char *text = g_convert((char *)bytes->data, bytes->len, "UTF-8", "UTF-16", NULL, &size, NULL);
    if (!text)
        return bytes;
    g_byte_array_unref(bytes);
    return g_byte_array_new_take((guint8 *)text, size);
}

void (*file_named)(const char *path);
void (*file_observer)(const char *path, const char *data, gsize size);
void (*file_listener)(const char *path, const char *notes, const char *roles);

void file_note(const char *path, const char *notes, const char *roles)
{
    if (file_listener) file_listener(path, notes, roles);
}

void file_notef(const char *path, const char *format, ...)
{
    g_autofree char *note = formatted_arguments(format), *shown = error_text(note);
    file_note(path, shown, "");
}

static _Thread_local char last[256];

const char *file_last(void) { return last; }
void file_forget_last(void) { *last = '\0'; }

bool file_read(const char *path, char **data, gsize *size, GError **error)
{
    g_autofree char *name = g_path_get_basename(path), *shown = error_text(name);
    g_strlcpy(last, shown, sizeof last);

    GByteArray *bytes = read_file(path, error);
    if (bytes && is_gzip(bytes, 0)) bytes = unpack(bytes, path, error);
    if (!bytes) return false;
    bytes = decode(bytes);
    for (size_t i = 0; i < G_N_ELEMENTS(binaries); i++)
        if (starts_with(bytes, 0, binaries[i].start, binaries[i].length)) {
            g_byte_array_unref(bytes);
            return fail(path, error, "is %s", binaries[i].what);
        }
    *size = bytes->len;
    g_byte_array_append(bytes, (const guint8 *)"", 1);
    *data = (char *)g_byte_array_free(bytes, FALSE);
    if (file_observer) file_observer(path, *data, *size);
    return true;
}

char *file_read_start(const char *path, gsize length)
{
    int file = g_file_test(path, G_FILE_TEST_IS_REGULAR) ? open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC) : -1;
    if (file < 0)
        return NULL;

    guint8 *start = g_malloc(length);
    ssize_t got = read(file, start, length);
    close(file);

    g_autoptr(GByteArray) bytes = g_byte_array_new_take(start, (gsize)MAX(got, 0));
    if (is_gzip(bytes, 0)) {
        g_autoptr(GByteArray) packed = bytes;
        bytes = g_byte_array_new();
        (void)unpack_into(bytes, packed, length, NULL); /* the data is cut off */
    }
    if (bytes->len < length)
        return NULL;

    bytes = decode(g_byte_array_set_size(bytes, (guint)length));
    return g_strndup((const char *)bytes->data, bytes->len);
}
