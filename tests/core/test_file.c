/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Files that users bring: compressed, in other encodings, in other formats, or harmful. */
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>

#include "core/file.h"

static char *directory, *path;

static void write_file(const void *data, gssize size)
{
    g_assert_true(g_file_set_contents(path, data, size, NULL));
}

/* The text of the file, or NULL and the message without the path. */
static char *read_text(char **message)
{
    char *data = NULL;
    gsize size = 0;
    g_autoptr(GError) error = NULL;
    if (file_read(path, &data, &size, &error)) {
        g_assert_cmpuint(size, ==, strlen(data));
        return data;
    }
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
    g_assert_true(g_str_has_prefix(error->message, path));
    *message = g_strdup(error->message + strlen(path));
    return NULL;
}

static void assert_refused(const char *expected)
{
    g_autofree char *message = NULL, *text = read_text(&message);
    g_assert_null(text);
    g_test_message("%s", message);
    g_assert_nonnull(strstr(message, expected));
}

static void assert_read(const char *expected)
{
    g_autofree char *message = NULL, *text = read_text(&message);
    g_assert_null(message);
    g_assert_cmpstr(text, ==, expected);
}

/* Appends `data` as one member of a gzip file. */
static void pack(GByteArray *file, const char *data, gsize size)
{
    g_autoptr(GZlibCompressor) gzip = g_zlib_compressor_new(G_ZLIB_COMPRESSOR_FORMAT_GZIP, 9);
    GConverterResult result;
    do {
        guint8 block[4096];
        gsize used, written;
        result = g_converter_convert(G_CONVERTER(gzip), data, size, block, sizeof block, G_CONVERTER_INPUT_AT_END,
                                     &used,
                                     &written, NULL);
        g_assert_cmpint(result, !=, G_CONVERTER_ERROR);
        g_byte_array_append(file, block, (guint)written);
        data += used;
        size -= used;
    } while (result != G_CONVERTER_FINISHED);
}

static void all_members_of_a_gzip_file_are_read(void)
{
    static const char zeroes[512] = { 0 };
    g_autoptr(GByteArray) file = g_byte_array_new();
    pack(file, "0 1\n", 4);
    pack(file, "1 2\n", 4);
    pack(file, "", 0);                          /* bgzip ends a file like this */
    g_byte_array_append(file, (const guint8 *)zeroes, sizeof zeroes);
    write_file(file->data, file->len);
    assert_read("0 1\n1 2\n");
    g_byte_array_append(file, (const guint8 *)"rest", 4);
    write_file(file->data, file->len);
    assert_refused("other data after the gzip data");
    write_file(file->data, 30);
    assert_refused("damaged or incomplete");
}

/* Writes a small gzip file that unpacks to so many MiB, and `extra` more bytes. */
static void write_blank_lines(guint mebibytes, gsize extra)
{
    enum { MIB = 1 << 20 };
    g_autofree char *data = g_strnfill(MIB, '\n');
    g_autoptr(GByteArray) member = g_byte_array_new();
    g_autoptr(GByteArray) file = g_byte_array_new();
    pack(member, data, MIB);

    for (guint i = 0; i < mebibytes; i++)
        g_byte_array_append(file, member->data, member->len);
    pack(file, data, extra);
    write_file(file->data, file->len);
}

static void only_the_unpacked_size_is_limited(void)
{
    guint mebibytes = g_test_slow() ? 1024 : 80;
    g_autofree char *data = NULL;
    gsize size;
    write_blank_lines(mebibytes, 0);
    g_assert_true(file_read(path, &data, &size, NULL));
    g_assert_cmpuint(size, ==, (gsize)mebibytes << 20);
    g_clear_pointer(&data, g_free);

    if (g_test_slow()) {
        write_blank_lines(mebibytes, 1);
        assert_refused("larger than 1 GiB after unpacking");
    }
}

static void a_byte_order_mark_is_removed(void)
{
    write_file("\xef\xbb\xbf" "a\xc3\xa4\n", 7);
    assert_read("a\xc3\xa4\n");
}

static void binary_formats_get_advice(void)
{
    static const struct { const char *start, *advice; } rows[] = {
        { "PK\3\4xl/workbook", "save the table as CSV" }, { "BZh91AY", "bunzip2" }, { "\x93NUMPY", "numpy.savetxt" },
        { "\x80\4\x95", "networkx.write_graphml" }, { "<!DOCTYPE html><p>", "is a web page" },
        { "version https://git-lfs.github.com/spec/v1\n", "git lfs pull" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        write_file(rows[i].start, -1);
        assert_refused(rows[i].advice);
    }
}

/* A named pipe would wait for a writer, and /dev/zero never ends. */
static void only_regular_files_are_read(void)
{
    char *data;
    gsize size;
    g_autoptr(GError) error = NULL;
    g_assert_false(file_read("/dev/zero", &data, &size, &error));
    g_assert_cmpstr(error->message, ==, "/dev/zero: not a regular file; copy its content to a file");
    g_unlink(path);
    assert_refused(": file not found");
    g_assert_cmpint(mkfifo(path, 0600), ==, 0);
    assert_refused(": not a regular file");
    g_unlink(path);
    g_assert_cmpint(g_mkdir(path, 0700), ==, 0);
    assert_refused(": a directory, not a file");
    g_rmdir(path);
}

/* The name of a file, or its content, must not control the terminal. */
static void messages_are_one_short_line(void)
{
    g_autofree char *long_text = g_strnfill(5000, 'x');
    static const struct { const char *text, *shown; } rows[] = {
        { "a\nb\tc", "a\\nb\\x09c" }, { "\x1b[31mred", "\\x1b[31mred" }, { "\xc2\x9b" "2J", "\\x9b2J" },
        { "\xe2\x80\xae" "abc", "\\x202eabc" }, { "Z\xc3\xbcrich", "Z\xc3\xbcrich" }, { "\xff", "\xef\xbf\xbd" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *shown = error_text(rows[i].text);
        g_assert_cmpstr(shown, ==, rows[i].shown);
    }
    g_autofree char *shown = error_text(long_text);
    g_assert_cmpuint(strlen(shown), <, 1000);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    directory = g_dir_make_tmp("banyan-XXXXXX", NULL);
    path = g_build_filename(directory, "x", NULL);
#define CASE(name) g_test_add_func("/file/" #name, name)
    CASE(all_members_of_a_gzip_file_are_read);
    CASE(only_the_unpacked_size_is_limited);
    CASE(a_byte_order_mark_is_removed);
    CASE(binary_formats_get_advice);
    CASE(messages_are_one_short_line);
    CASE(only_regular_files_are_read);
    int status = g_test_run();
    g_unlink(path);
    g_rmdir(directory);
    return status;
}
