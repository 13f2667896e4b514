/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The format: a text with the domain of the failure, or NULL.  A failure continues with its code and message.  A result
 * continues with its own fields, its tables, each with the number of rows and all cells, its packed rows, and
 * its findings. */
#include "experiment/workers/wire.h"

#include <string.h>

#include "core/error.h"

static void put(GByteArray *bytes, const void *data, size_t size) { g_byte_array_append(bytes, data, (guint)size); }

/* Appends the byte 0 if `text` is NULL.  Otherwise appends the byte 1, the text and a NUL. */
static void put_text(GByteArray *bytes, const char *text)
{
    put(bytes, &(guint8){ text != NULL }, 1);
    if (text) put(bytes, text, strlen(text) + 1);
}

static void put_table(GByteArray *bytes, const ResultTable *table, const GArray *array)
{
    put(bytes, &array->len, sizeof array->len);
    for (guint i = 0; i < array->len; i++)
        for (const Column *column = table->columns; column->name; column++) {
            const void *cell = array->data + i * table->row_size + column->offset;
            if (column->type == COLUMN_TEXT) put_text(bytes, *(const ResultTEXT *)cell);
            else put(bytes, cell, column->size);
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

static void take_table(Reader *reader, const ResultTable *table, GArray *array)
{
    guint count = 0;
    take(reader, &count, sizeof count);
    for (guint i = 0; i < count && !reader->broken; i++) {
        g_array_set_size(array, i + 1);
        for (const Column *column = table->columns; column->name; column++) {
            void *cell = array->data + i * table->row_size + column->offset;
            if (column->type == COLUMN_TEXT) *(ResultTEXT *)cell = take_text(reader);
            else take(reader, cell, column->size);
        }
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
