/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/file.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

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

static bool fail(const char *path, GError **error, const char *what)
{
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

/* Reads a whole file, and sets *status.  Returns NULL and sets *error if this is not possible.  O_NONBLOCK is for named
 * pipes: without it, open() would wait for a writer. */
static GByteArray *read_file(const char *path, struct stat *status, GError **error)
{
    GByteArray *bytes = NULL;
    int file = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC | O_NOCTTY);
    if (file < 0) return fail(path, error, errno == ENOENT ? "file not found" : g_strerror(errno)), NULL;
    if (fstat(file, status) != 0) fail(path, error, g_strerror(errno));
    else if (S_ISDIR(status->st_mode)) fail(path, error, "a directory, not a file");
    else if (!S_ISREG(status->st_mode)) fail(path, error, "not a regular file; copy its content to a file");
    else if ((guint64)status->st_size > FILE_MOST) fail(path, error, "larger than 1 GiB; use a smaller file");
    else if (!(bytes = read_bytes(file, (gsize)status->st_size)))
        fail(path, error, "cannot read the whole file; copy it to another disk");
    close(file);
    return bytes;
}

typedef enum { UNPACK_DONE, UNPACK_DAMAGED, UNPACK_TOO_LARGE } UnpackEnd;

/* Unpacks one part ("member") of a gzip file and appends it to `plain`.  *at is the position of the part in `packed`,
 * and is moved to its end.  Stops at a run of NUL bytes, which not even a text in UTF-16 has. */
static UnpackEnd unpack_member(const GByteArray *packed, gsize *at, GByteArray *plain, GError **error)
{
    static const guint8 nuls[8];
    g_autoptr(GZlibDecompressor) gzip = g_zlib_decompressor_new(G_ZLIB_COMPRESSOR_FORMAT_GZIP);
    g_autofree guint8 *block = g_malloc(BLOCK);

    for (GConverterResult result = G_CONVERTER_CONVERTED; result != G_CONVERTER_FINISHED;) {
        gsize used, written;
        result = g_converter_convert(G_CONVERTER(gzip), packed->data + *at, packed->len - *at, block, BLOCK,
                                     G_CONVERTER_INPUT_AT_END, &used, &written, error);
        if (result == G_CONVERTER_ERROR)
            return UNPACK_DAMAGED;
        if (plain->len + written > FILE_MOST)
            return UNPACK_TOO_LARGE;

        g_byte_array_append(plain, block, (guint)written);
        *at += used;
        if (memchr(block, '\0', written) && memmem(block, written, nuls, sizeof nuls)) {
            *at = packed->len;
            break;
        }
    }
    return UNPACK_DONE;
}

static bool is_gzip(const guint8 *data, gsize size) { return size > 2 && data[0] == 0x1f && data[1] == 0x8b; }

static bool is_same_version(const struct stat *one, const struct stat *other)
{
    return one->st_dev == other->st_dev && one->st_ino == other->st_ino && one->st_size == other->st_size &&
           one->st_ctim.tv_sec == other->st_ctim.tv_sec && one->st_ctim.tv_nsec == other->st_ctim.tv_nsec;
}

/* Unpacks a whole gzip file and frees `packed`.  Skips the zero bytes that some programs add as padding. */
static GByteArray *unpack(GByteArray *packed, const char *path, const struct stat *status, GError **error)
{
    /* Each sweep point reads the file again, but should not wait for the same refusal. */
    static _Thread_local struct stat too_large;
    UnpackEnd end = is_same_version(status, &too_large) ? UNPACK_TOO_LARGE : UNPACK_DONE;

    gsize at = 0;
    g_autoptr(GByteArray) plain = g_byte_array_new();
    g_autoptr(GError) reason = NULL;
    while (end == UNPACK_DONE && is_gzip(packed->data + at, packed->len - at)) {
        end = unpack_member(packed, &at, plain, &reason);
        while (at < packed->len && !packed->data[at])
            at++;
    }

    bool has_rest = at < packed->len;
    g_byte_array_unref(packed);
    if (end == UNPACK_DONE && !has_rest)
        return g_steal_pointer(&plain);

    if (end == UNPACK_TOO_LARGE) {
        too_large = *status;
        fail(path, error, "larger than 1 GiB after unpacking; use a smaller file");
    } else if (end == UNPACK_DAMAGED) {
        g_autofree char *what =
            g_strdup_printf("damaged or incomplete gzip data; copy the file again (%s)", reason->message);
        fail(path, error, what);
    } else {
        fail(path, error, "other data after the gzip data; compress the file again");
    }
    return NULL;
}

/* Recognises UTF-16 without a byte order mark: every second byte of Latin letters is 0.  Returns its name or NULL. */
static const char *unmarked_utf16(const GByteArray *bytes)
{
    guint zeros[2] = { 0, 0 }, count = MIN(bytes->len, 200);
    for (guint i = 0; i < count; i++) zeros[i % 2] += !bytes->data[i];
    if (bytes->len % 2 || count < 8 || (zeros[0] && zeros[1]) || zeros[0] + zeros[1] < count * 2 / 5) return NULL;
    return zeros[0] ? "UTF-16BE" : "UTF-16LE";
}

/* Removes a byte order mark and converts UTF-16, which Windows programs call "Unicode text". */
static GByteArray *to_utf8(GByteArray *bytes, const char *path, GError **error)
{
    bool utf16 = bytes->len >= 2 && (bytes->data[0] ^ bytes->data[1]) == 1 && (bytes->data[0] | bytes->data[1]) == 0xff;
    if (bytes->len >= 3 && memcmp(bytes->data, "\xef\xbb\xbf", 3) == 0) return g_byte_array_remove_range(bytes, 0, 3);
    const char *encoding = utf16 ? "UTF-16" : unmarked_utf16(bytes);
    if (!encoding) return bytes;
    gsize size;
    char *text = g_convert((char *)bytes->data, bytes->len, "UTF-8", encoding, NULL, &size, NULL);
    g_byte_array_unref(bytes);
    if (text) return g_byte_array_new_take((guint8 *)text, size);
    return fail(path, error, "damaged UTF-16 text; save it as UTF-8"), NULL;
}

void (*file_named)(const char *path);
void (*file_observer)(const char *path, const char *data, gsize size);
void (*file_listener)(const char *path, const char *notes, const char *roles);

void file_note(const char *path, const char *notes, const char *roles)
{
    if (file_listener) file_listener(path, notes, roles);
}

static _Thread_local char last[256];

const char *file_last(void) { return last; }
void file_forget_last(void) { *last = '\0'; }

bool file_read(const char *path, char **data, gsize *size, GError **error)
{
    g_autofree char *name = g_path_get_basename(path), *shown = error_text(name);
    g_strlcpy(last, shown, sizeof last);

    struct stat status;
    GByteArray *bytes = read_file(path, &status, error);
    if (bytes && is_gzip(bytes->data, bytes->len)) bytes = unpack(bytes, path, &status, error);
    if (bytes) bytes = to_utf8(bytes, path, error);
    if (!bytes) return false;
    for (size_t i = 0; i < G_N_ELEMENTS(binaries); i++)
        if (bytes->len >= binaries[i].length && memcmp(bytes->data, binaries[i].start, binaries[i].length) == 0) {
            g_autofree char *what = g_strconcat("is ", binaries[i].what, NULL);
            g_byte_array_unref(bytes);
            return fail(path, error, what);
        }
    *size = bytes->len;
    g_byte_array_append(bytes, (const guint8 *)"", 1);
    *data = (char *)g_byte_array_free(bytes, FALSE);
    if (file_observer) file_observer(path, *data, *size);
    return true;
}

/* Unpacks what it can of truncated gzip data, up to `length` bytes.  Frees `packed`. */
static GByteArray *unpack_start(GByteArray *packed, gsize length)
{
    g_autoptr(GZlibDecompressor) gzip = g_zlib_decompressor_new(G_ZLIB_COMPRESSOR_FORMAT_GZIP);
    guint8 *plain = g_malloc(length);
    gsize used = 0;
    gsize written = 0;
    g_converter_convert(G_CONVERTER(gzip), packed->data, packed->len, plain, length, G_CONVERTER_NO_FLAGS, &used,
                        &written, NULL);

    g_byte_array_unref(packed);
    return g_byte_array_new_take(plain, written);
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
    if (is_gzip(bytes->data, bytes->len))
        bytes = unpack_start(bytes, length);
    if (bytes->len < length)
        return NULL;

    bytes = to_utf8(bytes, path, NULL);
    return bytes ? g_strndup((const char *)bytes->data, bytes->len) : NULL;
}
