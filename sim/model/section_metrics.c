/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/section_metrics.h"

/* Both map a keyword to its rows, and are filled before main(). */
static GHashTable *accounts, *needs;

static void rows_add(GHashTable **table, const Variant *kind, const void *rows)
{
    if (!*table)
        *table = g_hash_table_new(g_str_hash, g_str_equal);

    bool is_first = g_hash_table_insert(*table, (gpointer)kind->name, (gpointer)rows);
    g_assert(is_first);
}

void kind_accounts_add(const Variant *kind, const KindAccounts *rows, size_t count)
{
    g_assert(count == 1);
    rows_add(&accounts, kind, rows);
}

void kind_needs_add(const Variant *kind, const MetricNeed *rows, size_t count)
{
    g_assert(!rows[count - 1].metrics);
    rows_add(&needs, kind, rows);
}

bool account_has_section_name(const ModelSection *section, const ModelCheck *check, const char *object)
{
    return g_str_equal(section->name, object);
}

bool section_may_have_account(const ModelSection *section, const ModelCheck *check, const char *object)
{
    const KindAccounts *row = g_hash_table_lookup(accounts, section->section);
    return row && row->test(section, check, object);
}

const char *section_unmet_need(const ModelSection *section, const ModelCheck *check, const char *metric)
{
    for (const MetricNeed *need = g_hash_table_lookup(needs, section->section); need && need->metrics; need++) {
        g_auto(GStrv) names = g_strsplit(need->metrics, " ", -1);
        if (g_strv_contains((const char *const *)names, metric) && !need->is_met(section, check))
            return need->text;
    }
    return NULL;
}
