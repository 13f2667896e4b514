/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/logs.h"

#include <string.h>

#include "dataset/pair_ends.h"

enum { HEADER_ROWS = 2 };                          /* a row above the header can group its titles */
enum { MAX_COLUMNS = 200, MAX_TITLE_BYTES = 200 }; /* they bound the search in a large table */

/* Returns the title of a column of latencies; else NULL.  Failed probes can have hidden that its row is a header. */
static const char *title_of_latencies(const Sheet *table, const guint ends[2], guint column)
{
    if (!sheet_has_numbers(table, 0, column))
        return NULL;
    if (table->titles && title_rank_latency(table->titles[column]) >= TITLE_LATENCY)
        return table->titles[column];

    for (guint row = 0; row < MIN(table->rows, HEADER_ROWS) && !sheet_has_value(table, row); row++) {
        const char *cell = sheet_cell(table, row, column);
        if (strlen(cell) <= MAX_TITLE_BYTES && title_rank_latency(cell) >= TITLE_LATENCY)
            return pair_ends_recur(table, row, ends) ? NULL : cell;
    }
    return NULL;
}

/* True if most cells of a column are also in the other, or if both together number some nodes without a gap. */
static bool has_nodes(const Sheet *table, guint column, guint other)
{
    g_autoptr(GHashTable) others = sheet_column_set(table, 0, other);
    g_autoptr(GHashTable) all = sheet_column_set(table, 0, other);
    guint shared = 0;
    for (guint row = 0; row < table->rows; row++) {
        shared += g_hash_table_contains(others, sheet_cell(table, row, column));
        g_hash_table_add(all, (char *)sheet_cell(table, row, column));
    }

    g_autoptr(GList) names = g_hash_table_get_keys(all);
    uint64_t number;
    for (const GList *name = names; name; name = name->next)
        if (!cell_whole(name->data, &number) || number > g_hash_table_size(all))
            return 2 * shared >= table->rows;
    return true;
}

bool log_has_timestamps(const Sheet *table, guint column)
{
    const char *cell = sheet_cell(table, table->rows - 1, column);
    return g_regex_match_simple("^([[:alnum:]]{1,9}[-/., ]+){2}[0-9]{2,4},?[ T][0-9]{1,2}:", cell, G_REGEX_RAW, 0);
}

static bool has_times(const Sheet *table, guint column)
{
    return log_has_timestamps(table, column) ||
           (table->titles && title_match(table->titles[column], "timestamp|time|date|datetime") > TITLE_PART);
}

LogEvidence log_evidence(const Sheet *table, const guint ends[2])
{
    for (guint end = 0; end < 2; end++) {
        const char *title = title_of_latencies(table, ends, ends[end]);
        if (title)
            return (LogEvidence){ true, title_unit(title, UNIT_TIME) || !has_nodes(table, ends[end], ends[!end]), "",
                                  false };
    }

    if (!table->rows || has_times(table, ends[0]) == has_times(table, ends[1]))
        return (LogEvidence){ 0 };

    LogEvidence log = { true, true, "", false };
    for (guint column = 0; column < MIN(table->width, MAX_COLUMNS); column++)
        if (title_of_latencies(table, ends, column))
            return log;

    guint values = sheet_last_numbers(table);
    if (values == SHEET_NONE)
        return (LogEvidence){ .has_events = log_has_timestamps(table, ends[0]) || log_has_timestamps(table, ends[1]) };
    if (values <= ends[1] || !log_has_timestamps(table, ends[0]))
        return (LogEvidence){ 0 };

    g_snprintf(log.choice, sizeof log.choice, ", value = %u", values + 1);
    for (guint column = 0; column < values; column++)
        if (sheet_has_numbers(table, 0, column))
            g_strlcpy(log.choice, ", value = COLUMN", sizeof log.choice);
    return log;
}
