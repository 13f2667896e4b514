/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/wire.h"

#include <string.h>

#include "core/error.h"

/* A worker sends a result in three parts: this struct, all texts (`size` bytes), and the rows of all tables.  Each
 * text ends with a NUL.  In the struct and in the rows, a text is replaced by 1 + its offset, and NULL by 0. */
typedef struct {
    uint64_t size, event_count, one_thread;
    uint64_t domain, code, message;     /* the failure; domain is 0 if there is none */
    double wall_s;
} Head;

typedef struct {
    GByteArray *texts;
    GHashTable *positions;              /* maps each text to its position */
} Texts;

static uint64_t put_text(const Texts *texts, const char *text)
{
    if (!text) return 0;
    gpointer position = g_hash_table_lookup(texts->positions, text);
    if (position) return GPOINTER_TO_SIZE(position);
    position = GSIZE_TO_POINTER((gsize)texts->texts->len + 1);
    g_hash_table_insert(texts->positions, (gpointer)text, position);
    g_byte_array_append(texts->texts, (const guint8 *)text, (guint)strlen(text) + 1);
    return GPOINTER_TO_SIZE(position);
}

static void put_table(GByteArray *rows, const Texts *texts, const ResultTable *table, const GArray *array)
{
    uint64_t count = array->len, text;
    g_byte_array_append(rows, (const guint8 *)&count, sizeof count);
    for (guint i = 0; i < count; i++)
        for (const Column *column = table->columns; column->name; column++) {
            const void *cell = array->data + i * table->row_size + column->offset;
            if (column->type == COLUMN_TEXT) text = put_text(texts, *(const ResultTEXT *)cell), cell = &text;
            g_byte_array_append(rows, cell, column->size);
        }
}

void wire_write(GByteArray *bytes, const RunResult *result, const GError *failure)
{
    g_autoptr(GByteArray) rows = g_byte_array_new(), all = g_byte_array_new();
    g_autoptr(GHashTable) positions = g_hash_table_new(g_str_hash, g_str_equal);
    const Texts texts = { all, positions };
    Head head = { 0 };
    if (failure) {
        head.domain = put_text(&texts, g_quark_to_string(failure->domain));
        head.code = (uint64_t)failure->code;
        head.message = put_text(&texts, failure->message);
    } else {
        head.event_count = result->event_count;
        head.wall_s = result->wall_s;
        head.one_thread = put_text(&texts, result->one_thread);
        for (const ResultTable *table = result_tables; table->name; table++)
            put_table(rows, &texts, table, result_array(result, table));
    }
    head.size = all->len;
    g_byte_array_append(bytes, (const guint8 *)&head, sizeof head);
    g_byte_array_append(bytes, all->data, all->len);
    g_byte_array_append(bytes, rows->data, rows->len);
}

typedef struct {
    const guint8 *at, *end;
    const char *texts;
    uint64_t size;                      /* number of bytes at `texts` */
    bool broken;                        /* the bytes end too early, or contain a position outside `texts` */
} Reader;

static void take(Reader *reader, void *out, size_t size)
{
    reader->broken |= (size_t)(reader->end - reader->at) < size;
    if (reader->broken) return;
    memcpy(out, reader->at, size);
    reader->at += size;
}

static const char *text_at(Reader *reader, uint64_t position)
{
    reader->broken |= position > reader->size;
    return position && !reader->broken ? reader->texts + position - 1 : NULL;
}

static void take_table(Reader *reader, const ResultTable *table, GArray *array)
{
    uint64_t count = 0, text = 0;
    take(reader, &count, sizeof count);
    for (uint64_t i = 0; i < count && !reader->broken; i++) {
        g_array_set_size(array, (guint)i + 1);
        for (const Column *column = table->columns; column->name; column++) {
            void *cell = array->data + i * table->row_size + column->offset;
            take(reader, column->type == COLUMN_TEXT ? &text : cell, column->size);
            if (column->type == COLUMN_TEXT) *(ResultTEXT *)cell = text_at(reader, text);
        }
    }
}

RunResult *wire_read(const guint8 *bytes, gsize length, GError **error)
{
    g_autoptr(RunResult) result = result_new();
    Reader reader = { .at = bytes, .end = bytes + length };
    Head head = { 0 };
    take(&reader, &head, sizeof head);
    reader.broken |= head.size > (size_t)(reader.end - reader.at) || (head.size && reader.at[head.size - 1]);
    if (!reader.broken) {
        reader.size = head.size;
        reader.texts = g_string_chunk_insert_len(result->texts, (const char *)reader.at, (gssize)head.size);
        reader.at += head.size;
    }
    const char *domain = text_at(&reader, head.domain), *message = text_at(&reader, head.message);
    result->event_count = head.event_count;
    result->wall_s = head.wall_s;
    result->one_thread = text_at(&reader, head.one_thread);
    for (const ResultTable *table = result_tables; table->name && !domain; table++)
        take_table(&reader, table, result_array(result, table));
    if (reader.broken || reader.at != reader.end || !domain != !message)
        return error_set(error, SIM_ERROR_MACHINE, "a worker process sent a damaged result (%" G_GSIZE_FORMAT " bytes)",
                         length), NULL;
    if (!domain) return g_steal_pointer(&result);
    g_set_error_literal(error, g_quark_from_string(domain), (int)head.code, message);
    return NULL;
}
