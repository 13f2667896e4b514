/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/traffic.h"

#include <math.h>

#include "core/each.h"
#include "core/intern.h"
#include "report/format/value.h"
#include "report/outside_window.h"
#include "report/stored/query.h"
#include "report/stored/sweep.h"

enum { MAX_KINDS = 40 }; /* rows of one table; no built-in combination has more */

typedef struct {
    const char *layer, *kind; /* interned */
    double messages, bytes;   /* sums over all runs */
} KindTotal;

/* Returns an array of KindTotal by descending bytes at each index point * variants + variant. */
static GPtrArray *read_cells(const Samples *samples)
{
    static const char sql[] =
        "SELECT variant, point, layer, kind, total(messages), total(bytes) FROM traffic JOIN run ON run.id = "
        "traffic.run WHERE " QUERY_RUNS " GROUP BY variant, point, layer, kind ORDER BY 6 DESC, 5 DESC, layer, kind";
    GPtrArray *cells = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    for (guint i = 0; i < row_count(samples); i++)
        g_ptr_array_add(cells, g_array_new(FALSE, FALSE, sizeof(KindTotal)));

    g_autoptr(sqlite3_stmt) row = query_of_runs(samples, sql, NULL);
    for (RowId id; query_next_row(samples, row, 0, &id);) {
        KindTotal total = { intern_taken(table_clean(query_text(row, 2))),
                            intern_taken(table_clean(query_text(row, 3))), query_number(row, 4), query_number(row, 5) };
        g_array_append_val(cells->pdata[id.point * samples->variants->len + id.variant], total);
    }
    return cells;
}

static KindTotal sum_from(const GArray *kinds, guint first)
{
    KindTotal sum = { 0 };
    for (guint i = first; i < kinds->len; i++) {
        sum.messages += g_array_index(kinds, KindTotal, i).messages;
        sum.bytes += g_array_index(kinds, KindTotal, i).bytes;
    }
    return sum;
}

double traffic_segment_bytes(const Samples *samples, RowId row)
{
    if (samples_find(samples->metrics, "bytes") < 0)
        return 0;

    g_autoptr(GArray) runs = samples_runs(samples, row, "bytes_per_byte");
    double sum = 0;
    g_autoptr(OutsideWindow) outside = outside_window_read(samples, row);
    FOR_ITEMS (const Sample, run, runs) {
        uint32_t replication = run->replication;
        sum += run->numerator + outside_window_amount(outside, replication, "bytes") +
               outside_window_amount(outside, replication, "segment_bytes");
        sum -= samples_named_at(samples, row, "bytes", replication);
    }
    return runs->len ? sum / runs->len : 0;
}

static void add_mean(Table *table, double mean)
{
    table_take(table, value_text(mean, (Scale){ .factor = 1, .unit = "", .whole = mean == round(mean) }));
}

static void add_share(Table *table, double part, double whole)
{
    table_take(table, value_text(whole > 0 ? part / whole : 0, (Scale){ .factor = 100, .unit = "%" }));
}

static void add_amounts(Table *table, const KindTotal *part, const KindTotal *all, double runs)
{
    add_mean(table, part->messages / runs);
    add_share(table, part->messages, all->messages);
    add_mean(table, part->bytes / runs);
    add_share(table, part->bytes, all->bytes);
}

/* A run without a row for a kind has sent none, so all runs count in each mean. */
static Table *table_of(const Samples *samples, RowId row, const GArray *kinds)
{
    double runs = fmax((double)samples_named(samples, row, "messages").count, 1);
    KindTotal all = sum_from(kinds, 0);
    Table *table = table_new("llrrrr");
    table_row(table, "kind", "layer", "messages", "% of messages", "bytes", "% of bytes", NULL);

    guint listed = kinds->len <= MAX_KINDS ? kinds->len : MAX_KINDS - 1;
    for (guint i = 0; i < listed; i++) {
        const KindTotal *kind = &g_array_index(kinds, KindTotal, i);
        table_row(table, kind->kind, kind->layer, NULL);
        add_amounts(table, kind, &all, runs);
    }

    if (listed < kinds->len) {
        KindTotal rest = sum_from(kinds, listed);
        table_take(table, g_strdup_printf("%u more kinds", kinds->len - listed));
        table_add(table, "");
        add_amounts(table, &rest, &all, runs);
    }

    table_begin_totals(table);
    table_row(table, "total", "", NULL);
    add_amounts(table, &all, &all, runs);

    double segment_bytes = traffic_segment_bytes(samples, row);
    if (segment_bytes > 0) {
        table_row(table, "plus segment overhead", "", "", "", NULL);
        add_mean(table, segment_bytes);
        add_share(table, segment_bytes, all.bytes / runs);
    }
    return table;
}

static char *title_of(const Samples *samples, RowId row)
{
    g_autoptr(GString) title = g_string_new("Messages by kind, mean per run");
    bool has_variants = samples->variants->len > 1;
    if (has_variants)
        g_string_append_printf(title, ": %s", samples_label(samples, row.variant));

    g_autofree char *setting = sweep_label(samples, row.point, G_MAXUINT, G_MAXUINT);
    if (*setting)
        g_string_append_printf(title, "%s %s", has_variants ? "," : ":", setting);
    return table_clean(title->str);
}

void traffic_add_to_document(Document *document, const Samples *samples)
{
    enum { MAX_TABLES = 8 };
    g_autoptr(GPtrArray) cells = read_cells(samples);
    guint variants = samples->variants->len, count = 0, last_point = 0;
    for (guint i = 0; i < cells->len; i++) {
        if (!((const GArray *)cells->pdata[i])->len)
            continue;

        count++;
        last_point = i / variants;
    }

    guint shown = 0;
    for (guint i = count > MAX_TABLES ? last_point * variants : 0; i < cells->len; i++) {
        if (!((const GArray *)cells->pdata[i])->len)
            continue;

        RowId row = { i % variants, i / variants };
        g_autofree char *title = title_of(samples, row);
        document_table(document, title, table_of(samples, row, cells->pdata[i]));
        if (shown++ == 0)
            document_table_label(document, "traffic");
    }

    if (shown < count)
        document_note(document, "", "The table traffic of results.db also has the other sweep points.");
}
