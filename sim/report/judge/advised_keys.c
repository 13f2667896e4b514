/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/advised_keys.h"

#include "core/error.h"
#include "report/format/layout.h"
#include "report/stored/settings.h"
#include "scenario/advice.h"
#include "scenario/layers.h"
#include "world/features/note_topics.h"

enum { PLACES_MOST = 8 };

/* The keys that the remarks advise.  Results store only a remark's topic and text. */
static const struct {
    const char *topic, *section, *keys;
} advised[] = {
    { REMARK_NOTE "over-congestion", "protocol", "over-congestion" },
    { REMARK_IDLE, "protocol", "over-idle" },
    { REMARK_NOTE "suspicions", "protocol", "timeout suspect-busy" },
    { REMARK_LATE_REPAIR, "protocol", "heartbeat" },
    { REMARK_NOTE REMARK_STORE "buffer", "protocol", "buffer" },
    { REMARK_NOTE REMARK_STORE "keep", "protocol", "keep" },
    { REMARK_NOTE REMARK_STORE "window", "protocol", "window" },
    { REMARK_NOTE REMARK_STORE "availability", "protocol", "availability" },
    { REMARK_NOTE REMARK_STORE "mcache-gossip", "protocol", "mcache-len mcache-gossip" },
    { REMARK_NOTE "lists", "protocol", "keep" },
    { REMARK_NOTE "timeout", "protocol", "timeout" },
    { REMARK_NOTE "send-window", "protocol", "timeout" },
    { REMARK_CROWDED, "protocol", "max-degree" },
    { REMARK_NOTE "new-root", "protocol", "new-root" },
    { REMARK_NOTE "out-degree", "protocol", "out-degree" },
    { REMARK_NOTE "max-size", "protocol", "max-size" },
    { REMARK_NOTE "udp-buffer-size", "protocol", "udp-buffer-size" },
    { REMARK_NOTE "ways", "overlay", "ways" },
    { REMARK_NOTE "buckets", "overlay", "kind" },
    { REMARK_NOTE "unused-nodes", "overlay", "nodes" },
    { REMARK_NOTE "uploads", "network", "upload" },
    { REMARK_NOTE "members apart", "group", "overlay" },
    { REMARK_END, "scenario", "drain duration" },
    { REMARK_HELD, "scenario", "drain duration" },
    { REMARK_ROUNDS_LEFT, "scenario", "drain duration" },
    { REMARK_NOTE "drain", "scenario", "drain" },
    { REMARK_NOTE "restarts", "scenario", "drain" },
    { REMARK_NOTE "suspicions", "scenario", "drain" },
    { REMARK_RESTART_CUTS_COST, "scenario", "cost-window" },
    { REMARK_NOTE "first floods", "scenario", "warmup" },
    { REMARK_NOTE "failure in warm-up", "scenario", "warmup" },
    { REMARK_NOTE "contact", "scenario", "settle" },
    { REMARK_FORMING, "scenario", "settle" },
    { REMARK_FORMING, "workload", "start" },
    { REMARK_NOTE REMARK_FORMING, "scenario", "settle" },
    { REMARK_NOTE REMARK_FORMING, "workload", "start" },
    { ADVISED_OPEN_LOOP, "rpc-client", "loop" },
};

/* `variants` is an array of uint32_t. */
static void append_key(GString *text, const Layers *layers, const GArray *variants, const Edit *key)
{
    Layer layer = advice_layer(layers, key);
    g_autoptr(GPtrArray) places = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < variants->len && (layer == LAYER_VARIANT || !places->len); i++) {
        uint32_t variant = g_array_index(variants, uint32_t, i);
        if (advice_is_overridden(layers, variant, key))
            g_ptr_array_add(places, advice_written_place(layers, variant, key));
    }
    if (!places->len)
        return;

    g_autofree char *path = advice_path(key);
    const char *everywhere = layers->origins ? "in each file" : "in each [variant]";
    g_autofree char *list = places->len > PLACES_MOST ? g_strdup(everywhere) : layout_list(places);
    if (layers->origins)
        g_string_append_printf(text, " Change %s %s.", path, list);
    else
        g_string_append_printf(text, " In this scenario, change %s %s, which overrides [%s].", path, list,
                               key->section);
}

static void append_section(GString *text, const Layers *layers, const GArray *variants, const char *kind,
                           const char *key)
{
    if (!section_kind(kind)->named) {
        append_key(text, layers, variants, &(Edit){ .section = kind, .key = key });
        return;
    }

    FOR_SECTIONS (section, layers->of_runs) {
        if (g_str_equal(section->kind, kind))
            append_key(text, layers, variants, &(Edit){ .section = kind, .name = section->name, .key = key });
    }
}

static void append_topic(GString *text, const Layers *layers, const GArray *variants, const char *topic)
{
    for (size_t i = 0; i < G_N_ELEMENTS(advised); i++) {
        if (!g_str_equal(advised[i].topic, topic))
            continue;

        g_auto(GStrv) keys = g_strsplit(advised[i].keys, " ", -1);
        for (char **key = keys; *key; key++)
            append_section(text, layers, variants, advised[i].section, *key);
    }
}

char *advised_keys_text(const Samples *samples, const char *topic, const guint *runs)
{
    const Layers *layers = settings_layers(samples);
    g_autoptr(GArray) variants = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (uint32_t v = 0; layers->variants[v]; v++) {
        int stored = samples_find(samples->variants, layers->variants[v]);
        if (stored >= 0 && (!runs || runs[stored]))
            g_array_append_val(variants, v);
    }

    g_autoptr(GString) text = g_string_new("");
    append_topic(text, layers, variants, topic);
    return error_text(text->str);
}

void advised_keys_of_run(const Plan *plan, uint32_t variant, const RunResult *result, GPtrArray *texts)
{
    g_autoptr(GArray) variants = g_array_new(FALSE, FALSE, sizeof variant);
    g_array_append_val(variants, variant);

    g_autoptr(GString) text = g_string_new("");
    for (guint i = 0; i < result->remarks->len; i++)
        append_topic(text, plan->layers, variants, g_array_index(result->remarks, RemarkRow, i).topic);

    if (text->len)
        g_ptr_array_add(texts, error_text(text->str + 1));
}
