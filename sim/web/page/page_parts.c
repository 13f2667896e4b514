/* SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "experiment/database/database.h"
#include "figure/plot_parts.h"
#include "report/format/layout.h"
#include "report/stored/repeat.h"
#include "report/stored/settings.h"
#include "web/page/page_private.h"

enum { MOST_FAILURES = 100, MOST_RUNS = 12 };

void page_failures(Page *page)
{
    Samples *samples = page->samples;
    g_autoptr(PlotRoles) roles = plot_roles(samples, &(PlotAsk){ 0 }, &(RoleRules){ .table = "event",
        .most_curves = MOST_RUNS, .most_panels = 1, .most_parts = MOST_RUNS });
    if (!roles) return;
    const char *where = roles->where;
    g_autoptr(Table) table = table_new("rllrl");
    table_row(table, "time (s)", "failure", "event", "count", "run", NULL);
    guint count = 0;
    for (guint i = 0; i < roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        const char *name = roles->names->pdata[cell->curve];
        g_autoptr(sqlite3_stmt) rows = query_new(
            samples, "SELECT time_s, failure, kind, count(*) FROM event WHERE run = ? GROUP BY time_s, failure, kind "
            "ORDER BY time_s, failure, kind", "i", plot_recorded_run(samples, cell->variant, cell->point, "node"));
        while (query_next(samples, rows)) {
            if (count++ >= MOST_FAILURES) continue;
            for (int c = 0; c < 4; c++) table_add(table, query_text(rows, c));
            table_add(table, *name ? name : "all");
        }
    }
    if (!count && page->format == TABLE_HTML) return;
    page_section(page, "Failures", "");
    g_autofree char *run = g_strconcat("The table shows one replication", *where ? ", " : "", where, ".", NULL);
    page_paragraph(page, count ? run : "No failures in these runs.");
    if (count) page_table(page, g_steal_pointer(&table));
    if (count && roles->omitted->len) page_paragraph(page, roles->omitted->str);
    if (count <= MOST_FAILURES) return;
    g_autofree char *more = g_strdup_printf("The table 'event' of results.db has %u more rows.",
                                            count - MOST_FAILURES);
    page_paragraph(page, more);
}

static void add_meta(Table *table, const Samples *samples, const char *words, const char *key)
{
    g_autofree char *value = database_meta(samples->db, key);
    g_auto(GStrv) lines = g_strsplit(value ? value : "", "\n", -1);
    for (guint i = 0; lines[i]; i++) table_row(table, i ? "" : words, lines[i], NULL);
}

void page_repeat(Page *page)
{
    const Samples *samples = page->samples;
    g_autofree char *replications = g_strdup_printf("%u", samples->replications);
    Table *table = table_new("ll");
    table_row(table, "setting", "value", NULL);
    add_meta(table, samples, "seed", "seed");
    table_row(table, "replications", replications, NULL);
    add_meta(table, samples, "banyan", "version");
    add_meta(table, samples, "libraries", "libraries");
    add_meta(table, samples, "hash of the scenario", "hash");
    add_meta(table, samples, "set on the command line", "overrides");
    page_section(page, "Reproduction", "");
    page_table(page, table);
    g_autofree char *command = repeat_command(samples);
    page_code(page, command);
    g_autofree char *caveat = repeat_caveat(samples);
    if (caveat) page_paragraph(page, caveat);
    page_paragraph(page, "The scenario:");
    page_code(page, samples->text);
}
