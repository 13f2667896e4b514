/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/caveat.h"

#include <math.h>
#include <string.h>

#include "report/layout.h"
#include "report/sweep.h"
#include "report/table.h"

/* Metrics that begin with `prefix` count only the cases in `share`.  This matters if the share is below `enough`. */
typedef struct { const char *prefix, *share; double enough; const char *text; } Caveat;

#define SO_FAR(what) "The time to reach " what " counts only the publications that got so far."

static const Caveat caveats[] = {
    { "latency_", "delivery_ratio", 0.9, "Latency counts only the nodes that were reached." },
    { "rpc_latency_", "rpc_success_ratio", 0.9, "Call latency counts only the successful calls." },
    { "recovery_ms", "recovered_share", 1, "Time to recover counts only the failures with a recovery." },
    { "detection_", "detected_share", 0.9, "Time to detect counts only the crashes that were detected." },
    { "reach_50_ms", "reach_50_share", 1, SO_FAR("50 %") },
    { "reach_90_ms", "reach_90_share", 1, SO_FAR("90 %") },
    { "reach_99_ms", "reach_99_share", 1, SO_FAR("99 %") },
    { "reach_all_p50_ms", "reach_all_share", 1, SO_FAR("all nodes") },
    { "reach_all_max_ms", "reach_all_share", 1, SO_FAR("all nodes") },
};

/* Where a metric leaves out most. */
typedef struct { const Caveat *caveat; double share; guint variant, point; } Worst;

/* Returns the index of the share for the same section as `metric`, or else of the share for the whole run; or -1. */
static int share_of(const Samples *samples, const char *metric, const Caveat *caveat)
{
    g_autofree char *own = g_strconcat(caveat->share, strchr(metric, '['), NULL);
    int found = samples_find(samples->metrics, own);
    return found >= 0 ? found : samples_find(samples->metrics, caveat->share);
}

/* Without a row in `caveats`, the share is that of the runs that have a value. */
static Worst worst_of(const Samples *samples, guint metric)
{
    const char *name = samples_metric(samples, metric);
    Worst worst = { .share = 1 };
    for (size_t i = 0; i < G_N_ELEMENTS(caveats); i++)
        if (g_str_has_prefix(name, caveats[i].prefix)) worst.caveat = &caveats[i];
    int share = worst.caveat ? share_of(samples, name, worst.caveat) : -1;
    if (share < 0) worst.caveat = NULL;
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++) {
            guint count, runs;
            if (!samples_of(samples, v, p, metric, &count)) continue;
            samples_of(samples, v, p, (guint)MAX(samples_find(samples->metrics, "events"), 0), &runs);
            double value = share < 0 ? (double)count / MAX(runs, 1) : samples_mean(samples, v, p, (guint)share).value;
            if (value < worst.share) worst = (Worst){ worst.caveat, value, v, p };
        }
    return worst;
}

const char *caveat_of(const Samples *samples, const char *metric)
{
    int found = samples_find(samples->metrics, metric);
    Worst worst = found < 0 ? (Worst){ 0 } : worst_of(samples, (guint)found);
    return worst.caveat && worst.share < worst.caveat->enough ? worst.caveat->text : NULL;
}

static char *text_of(const Samples *samples, guint metric, const Worst *worst)
{
    g_autofree char *noun = measure_noun(samples_metric(samples, metric)), *label = table_clean(noun);
    g_autofree char *share = measure_value("delivery_ratio", worst->share);
    g_autofree char *phrase = sweep_phrase(samples, worst->point);
    g_autofree char *name = table_clean(samples_label(samples, worst->variant));
    GString *out = g_string_new("");
    if (worst->caveat) g_string_append_len(out, worst->caveat->text, (gssize)strlen(worst->caveat->text) - 1);
    else g_string_printf(out, "A mean counts only the runs that have a value; for %s", label);
    g_string_append_printf(out, ": %s", share);
    if (samples->variants->len > 1) g_string_append_printf(out, " for %s", name);
    if (*phrase) g_string_append_printf(out, " with %s", phrase);
    g_string_append_c(out, '.');
    return g_string_free(out, FALSE);
}

char **caveat_list(const Samples *samples, const GArray *chosen)
{
    g_autoptr(GStrvBuilder) list = g_strv_builder_new();
    g_autoptr(GHashTable) said = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < chosen->len; i++) {
        guint metric = g_array_index(chosen, guint, i);
        Worst worst = worst_of(samples, metric);
        if (worst.share >= (worst.caveat ? worst.caveat->enough : 1)) continue;
        if (!g_hash_table_add(said, (gpointer)(worst.caveat ? worst.caveat->text : ""))) continue;
        g_autofree char *text = text_of(samples, metric, &worst);
        g_strv_builder_add(list, text);
    }
    return g_strv_builder_end(list);
}
