/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/result.h"

#include <math.h>
#include <string.h>

#define COLUMN(Row, type, name) { #name, COLUMN_##type, offsetof(Row, name), sizeof(Result##type) },
#define COLUMNS_OF(table, array, Row, COLUMNS, unique) \
    static const Column table##_columns[] = { COLUMNS(COLUMN, Row) { NULL, 0, 0, 0 } };
RESULT_TABLES(COLUMNS_OF)

#define TABLE(table, array, Row, COLUMNS, unique) \
    { #table, offsetof(RunResult, array), sizeof(Row), table##_columns, unique },
const ResultTable result_tables[] = { RESULT_TABLES(TABLE) { NULL, 0, 0, NULL, NULL } };

RunResult *result_new(void)
{
    RunResult *result = g_new0(RunResult, 1);
    for (const ResultTable *table = result_tables; table->name; table++)
        *(GArray **)(void *)((char *)result + table->array) = g_array_new(FALSE, FALSE, (guint)table->row_size);
    result->texts = g_string_chunk_new(1024);
    return result;
}

void result_free(RunResult *result)
{
    if (!result) return;
    for (const ResultTable *table = result_tables; table->name; table++) g_array_unref(result_array(result, table));
    if (result->packed) g_byte_array_unref(result->packed);
    if (result->findings) g_byte_array_unref(result->findings);
    g_string_chunk_free(result->texts);
    g_free(result);
}

const MetricRow *result_metric_row(const RunResult *result, const char *name)
{
    for (guint i = 0; i < result->metrics->len; i++)
        if (strcmp(g_array_index(result->metrics, MetricRow, i).name, name) == 0)
            return &g_array_index(result->metrics, MetricRow, i);
    return NULL;
}

double result_metric(const RunResult *result, const char *name)
{
    const MetricRow *row = result_metric_row(result, name);
    return row ? row->value : NAN;
}

const char *result_text(RunResult *result, const char *text)
{
    return text ? g_string_chunk_insert_const(result->texts, text) : NULL;
}
