/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The format: a text with the domain of the failure, or NULL.  A failure continues with its code and message.  A result
 * continues with its own fields, its tables, each with the number of rows and all columns, its packed rows, and
 * its findings. */
#include "experiment/workers/wire.h"

#include <string.h>

#include "core/error.h"

enum { SHARING_MOST = 16 };     /* rows per text; the limit keeps a damaged count of rows from exhausting the memory */

static void put(GByteArray *bytes, const void *data, size_t size) { g_byte_array_append(bytes, data, (guint)size); }

/* Appends the byte 0 if `text` is NULL.  Otherwise appends the byte 1, the text and a NUL. */
static void put_text(GByteArray *bytes, const char *text)
{
    put(bytes, &(guint8){ text != NULL }, 1);
    if (text) put(bytes, text, strlen(text) + 1);
}

static void *cell_at(const ResultTable *table, const Column *column, const GArray *array, guint row)
{
    return array->data + row * table->row_size + column->offset;
}

/* Appends each text with the number of consecutive rows that have it. */
static void put_texts(GByteArray *bytes, const ResultTable *table, const Column *column, const GArray *array)
{
    for (guint row = 0, count; row < array->len; row += count) {
        const char *text = *(ResultTEXT *)cell_at(table, column, array, row);
        count = 1;
        while (count < SHARING_MOST && row + count < array->len &&
               *(ResultTEXT *)cell_at(table, column, array, row + count) == text) count++;
        put(bytes, &count, sizeof count);
        put_text(bytes, text);
    }
}

static void put_numbers(GByteArray *bytes, const ResultTable *table, const Column *column, const GArray *array)
{
    size_t start = bytes->len, end = start + (size_t)array->len * column->size;
    g_assert(end <= G_MAXUINT);
    g_byte_array_set_size(bytes, (guint)end);
    for (guint row = 0; row < array->len; row++)
        memcpy(bytes->data + start + row * column->size, cell_at(table, column, array, row), column->size);
}

static void put_table(GByteArray *bytes, const ResultTable *table, const GArray *array)
{
    put(bytes, &array->len, sizeof array->len);
    for (const Column *column = table->columns; column->name && array->len; column++) {
        if (column->type == COLUMN_TEXT) put_texts(bytes, table, column, array);
        else put_numbers(bytes, table, column, array);
    }
}

static void put_array(GByteArray *bytes, const GByteArray *array)
{
    guint size = array ? array->len : 0;
    put(bytes, &size, sizeof size);
    if (size) put(bytes, array->data, size);
}

void wire_write(GByteArray *bytes, const RunResult *result, const GError *failure)
{
    put_text(bytes, failure ? g_quark_to_string(failure->domain) : NULL);
    if (failure) {
        put(bytes, &failure->code, sizeof failure->code);
        put_text(bytes, failure->message);
        return;
    }
    put(bytes, &result->event_count, sizeof result->event_count);
    put(bytes, &result->wall_s, sizeof result->wall_s);
    put(bytes, &result->used, sizeof result->used);
    put_text(bytes, result->one_thread);
    for (const ResultTable *table = result_tables; table->name; table++)
        put_table(bytes, table, result_array(result, table));
    put_array(bytes, result->packed);
    put_array(bytes, result->findings);
}

typedef struct {
    const guint8 *at, *end;
    RunResult *result;          /* owns the texts that are read */
    bool broken;                /* true if the bytes have ended too early */
} Reader;

static void take(Reader *reader, void *out, size_t size)
{
    reader->broken |= (size_t)(reader->end - reader->at) < size;
    if (reader->broken) return;
    memcpy(out, reader->at, size);
    reader->at += size;
}

static const char *take_text(Reader *reader)
{
    guint8 exists = 0;
    take(reader, &exists, 1);
    if (!exists) return NULL;
    const guint8 *text = reader->at, *nul = memchr(text, '\0', (size_t)(reader->end - text));
    reader->broken = !nul;
    if (!nul) return NULL;
    reader->at = nul + 1;
    return g_string_chunk_insert_const(reader->result->texts, (const char *)text);
}

static void take_texts(Reader *reader, const ResultTable *table, const Column *column, GArray *array)
{
    for (guint row = 0; row < array->len && !reader->broken;) {
        guint count = 0;
        take(reader, &count, sizeof count);
        const char *text = take_text(reader);
        reader->broken |= !count || count > array->len - row;
        for (; count && !reader->broken; count--) *(ResultTEXT *)cell_at(table, column, array, row++) = text;
    }
}

static void take_table(Reader *reader, const ResultTable *table, GArray *array)
{
    guint count = 0;
    take(reader, &count, sizeof count);
    reader->broken |= (size_t)(reader->end - reader->at) < count / SHARING_MOST;
    if (reader->broken || !count) return;
    g_array_set_size(array, count);
    for (const Column *column = table->columns; column->name; column++) {
        if (column->type == COLUMN_TEXT) take_texts(reader, table, column, array);
        else for (guint row = 0; row < count; row++) take(reader, cell_at(table, column, array, row), column->size);
    }
}

static GByteArray *take_array(Reader *reader)
{
    guint size = 0;
    take(reader, &size, sizeof size);
    reader->broken |= (size_t)(reader->end - reader->at) < size;
    if (reader->broken || !size) return NULL;
    GByteArray *array = g_byte_array_append(g_byte_array_sized_new(size), reader->at, size);
    reader->at += size;
    return array;
}

RunResult *wire_read(const guint8 *bytes, gsize length, GError **error)
{
    g_autoptr(RunResult) result = result_new();
    Reader reader = { .at = bytes, .end = bytes + length, .result = result };
    const char *domain = take_text(&reader), *message = NULL;
    int code = 0;
    if (domain) {
        take(&reader, &code, sizeof code);
        message = take_text(&reader);
    } else {
        take(&reader, &result->event_count, sizeof result->event_count);
        take(&reader, &result->wall_s, sizeof result->wall_s);
        take(&reader, &result->used, sizeof result->used);
        result->one_thread = take_text(&reader);
        for (const ResultTable *table = result_tables; table->name; table++)
            take_table(&reader, table, result_array(result, table));
        result->packed = take_array(&reader);
        result->findings = take_array(&reader);
    }
    if (reader.broken || reader.at != reader.end || (domain && !message))
        error_set(error, SIM_ERROR_MACHINE, "a worker process sent a damaged result (%zu bytes)", length);
    else if (domain) g_set_error_literal(error, g_quark_from_string(domain), code, message);
    else return g_steal_pointer(&result);
    return NULL;
}
