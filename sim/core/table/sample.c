/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/sample.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "core/file.h"
#include "core/table/from_yaml.h"
#include "core/table/json.h"

enum { SAMPLE_BYTES = 2 << 20 };

/* Returns 0 after a failure.  Of a gzip file with several parts, only the last counts (ISIZE in RFC 1952). */
static guint64 unpacked_size(const char *path)
{
    int file = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return 0;

    char magic[2];
    guint32 trailer;
    off_t size = lseek(file, 0, SEEK_END);
    bool is_gzip = pread(file, magic, sizeof magic, 0) == sizeof magic && memcmp(magic, "\x1f\x8b", sizeof magic) == 0;
    if (is_gzip && pread(file, &trailer, sizeof trailer, size - (off_t)sizeof trailer) == sizeof trailer)
        size = GUINT32_FROM_LE(trailer);

    close(file);
    return (guint64)MAX(size, 0);
}

bool table_sample_may_be_square(const Text *sample, unsigned width)
{
    return unpacked_size(sample->file) >= (guint64)width * width;
}

static bool cut_document(Text *sample, unsigned width)
{
    if (!json_begins(sample->data))
        text_yaml_start_to_json(sample);

    /* Deeper rows can be other data, with the table after them. */
    unsigned depth = json_cut_after_wide_rows(sample, width);
    return json_begins(sample->data) && (depth == 1 || table_sample_may_be_square(sample, width));
}

bool table_sample_open(Text *sample, const char *path, unsigned width)
{
    *sample = (Text){ .file = g_strdup(path), .data = file_read_start(path, SAMPLE_BYTES) };
    if (!sample->data)
        return false;

    sample->size = strlen(sample->data);
    if (json_begins(sample->data) || text_is_yaml(sample))
        return cut_document(sample, width);

    /* The last line is incomplete. */
    while (sample->size && !strchr("\r\n", sample->data[sample->size - 1]))
        sample->size--;
    sample->data[sample->size] = '\0';
    if (!sample->size || text_mend(sample))
        return false;

    sample->next = sample->data;
    return !text_is_yaml(sample); /* its line ends can have hidden this */
}
