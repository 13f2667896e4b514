/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Remembers what runs have shown.  The runs of the plan are known by their place in it, and changed runs by their
 * settings.  Only this process adds entries, in the order of its trials, so no answer depends on the workers. */
#include "world/why/ablation.h"

#include <inttypes.h>

#include "scenario/defaults/defaults.h"
#include "world/histograms.h"

enum { SMALL_BYTES = 1 << 16, LARGE_BYTES_MAX = 128 << 20 }; /* of one trial's findings; of all larger ones */

/* The keys of all tables are texts. */
struct WhyMemo {
    GHashTable *results;    /* RunResult * */
    GHashTable *mechanisms; /* Mechanisms * */
    GHashTable *findings;   /* GByteArray * */
    uint64_t large_bytes;
    Ablation *real;
};

static GHashTable *table_new(GDestroyNotify value_free)
{
    return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, value_free);
}

WhyMemo *why_memo_new(void)
{
    WhyMemo *memo = g_new(WhyMemo, 1);
    *memo = (WhyMemo){ .results = table_new((GDestroyNotify)result_free),
                       .mechanisms = table_new(g_free),
                       .findings = table_new((GDestroyNotify)g_byte_array_unref) };
    return memo;
}

void why_memo_free(WhyMemo *memo)
{
    g_clear_pointer(&memo->real, ablation_free);
    g_hash_table_unref(memo->results);
    g_hash_table_unref(memo->mechanisms);
    g_hash_table_unref(memo->findings);
    g_free(memo);
}

/* ---- the runs of the plan ---- */

static char *run_key(const WhyRun *run)
{
    return g_strdup_printf("%u %u %u", run->variant, run->point, run->replication);
}

RunResult *why_result_trim(RunResult *result)
{
    if (result)
        result_keep_summary(result, result->run_lengths);
    return result;
}

void why_memo_add_result(WhyMemo *memo, const WhyRun *run, RunResult *result)
{
    g_hash_table_insert(memo->results, run_key(run), result);
}

const RunResult *why_memo_result(const WhyMemo *memo, const WhyRun *run)
{
    g_autofree char *key = run_key(run);
    return g_hash_table_lookup(memo->results, key);
}

static char *mechanisms_key(const WhyRun *run, const WhyQuestion *question)
{
    g_autofree char *place = run_key(run);
    return g_strdup_printf("%s %u %s", place, question->publication, question->workload ? question->workload : "");
}

void memo_add_mechanisms(const WhyRun *run, const WhyQuestion *question, const Mechanisms *mechanisms)
{
    g_hash_table_insert(question->memo->mechanisms, mechanisms_key(run, question),
                        g_memdup2(mechanisms, sizeof *mechanisms));
}

const Mechanisms *why_memo_mechanisms(const WhyRun *run, const WhyQuestion *question)
{
    g_autofree char *key = mechanisms_key(run, question);
    return g_hash_table_lookup(question->memo->mechanisms, key);
}

void memo_add_real(WhyMemo *memo, Ablation *ablation)
{
    g_assert(!memo->real);
    memo->real = ablation;
}

Ablation *memo_take_real(WhyMemo *memo, const WhyRun *run)
{
    g_autoptr(Ablation) real = g_steal_pointer(&memo->real);
    bool is_same = real && real->run.variant == run->variant && real->run.point == run->point &&
                   real->run.replication == run->replication;
    return is_same ? g_steal_pointer(&real) : NULL;
}

/* ---- changed runs ---- */

static void setting_add(GTree *values, const char *section, const char *name, const char *key, const char *value)
{
    if (!g_str_equal(section, "scenario") || !g_str_equal(key, "drain"))
        g_tree_insert(values, g_strdup_printf("[%s %s] %s", section, name ? name : "", key), (gpointer)value);
}

static gint by_text(gconstpointer a, gconstpointer b, gpointer unused)
{
    return g_strcmp0(a, b);
}

static gboolean setting_append(gpointer key, gpointer value, gpointer text)
{
    g_string_append_printf(text, "%s = %s\n", (const char *)key, (const char *)value);
    return FALSE;
}

char *memo_settings(const Edited *edited, uint64_t seed)
{
    const Scenario *scenario = edited->scenario;
    g_autoptr(GTree) values = g_tree_new_full(by_text, NULL, g_free, NULL);
    GString *text = g_string_new("");
    g_string_printf(text, "seed %" PRIu64 ", drain %" G_GINT64_FORMAT "\n", seed, scenario->settings.drain);

    FOR_SECTIONS (section, edited->setting->sections) {
        if (section->name) /* the order of named sections matters */
            g_string_append_printf(text, "[%s]\n", section->title);
        FOR_ENTRIES (entry, section)
            setting_add(values, section->kind, section->name, entry->key, entry->value);
    }

    FOR_ITEMS (const Supplied, one, scenario->supplied)
        setting_add(values, one->section, one->name, one->param->name, one->value);

    g_tree_foreach(values, setting_append, text);
    return g_string_free(text, FALSE);
}

void memo_add_findings(WhyMemo *memo, const char *key, GByteArray *findings)
{
    uint64_t large = findings->len > SMALL_BYTES ? findings->len : 0;
    if (memo->large_bytes + large > LARGE_BYTES_MAX)
        return;

    memo->large_bytes += large;
    g_hash_table_insert(memo->findings, g_strdup(key), g_byte_array_ref(findings));
}

GByteArray *memo_findings(const WhyMemo *memo, const char *key)
{
    return g_hash_table_lookup(memo->findings, key);
}
