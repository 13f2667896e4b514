/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/sample.h"

#include <string.h>

#include "core/file.h"
#include "core/table/from_yaml.h"
#include "core/table/json.h"

enum { SAMPLE_BYTES = 2 << 20 };

bool table_sample_open(Text *sample, const char *path)
{
    *sample = (Text){ .file = g_strdup(path), .data = file_read_start(path, SAMPLE_BYTES) };
    if (!sample->data)
        return false;

    /* The last line is incomplete. */
    sample->size = strlen(sample->data);
    while (sample->size && !strchr("\r\n", sample->data[sample->size - 1]))
        sample->size--;
    sample->data[sample->size] = '\0';
    if (!sample->size || text_mend(sample))
        return false;

    sample->next = sample->data;
    return !json_begins(sample->data) && !text_is_yaml(sample);
}
