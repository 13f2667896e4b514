/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The written bandwidths, service times and heartbeats in a caption.  They set the scale of a figure: where overload
 * begins, and how soon a failure is noticed. */
#include <string.h>

#include "report/setup/setup_private.h"

enum { MAX_LIMITS = 4 }; /* further ones are only counted */

/* `key` may be that of a node set, such as "network.upload".  Returns NULL if it is no limit. */
static const char *limit_name(const Section *section, const char *key)
{
    static const char *const names[][2] = {
        { "upload", "upload" },
        { "download", "download" },
        { "site-upload", "site uplink" },
        { "site-download", "site downlink" },
        { "bandwidth", "link bandwidth" },
        { "link-bandwidth", "link bandwidth" },
        { "processing", "processing time" },
        { "send-processing", "processing time of a send" },
        { "service-time", "service time" },
        { "heartbeat", "heartbeat" },
    };

    /* In other sections, `rate` is a load. */
    if (g_str_equal(key, g_str_equal(section->kind, "network") ? "rate" : "network.rate"))
        return "rate limit";

    const char *dot = strchr(key, '.');
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        if (g_str_equal(names[i][0], dot ? dot + 1 : key))
            return names[i][1];
    return NULL;
}

/* Appends the distinct values that the scenario has written, joined by "or", unless there are none.  The figure names a
 * swept value, and the sentence of a case names its own. */
static void add_values(Description *setup, const char *words, const char *title, const char *key)
{
    g_autoptr(GHashTable) values = g_hash_table_new(g_str_hash, g_str_equal);
    guint rows = 0;
    for (guint i = 0; i < setup->rows->len; i++) {
        const Entry *entry = settings_entry(description_settings(setup, i), title, key);
        if (!entry || entry->layer == LAYER_SUPPLIED || entry->layer == LAYER_SWEEP || entry->layer == LAYER_CASE ||
            variant_ignores(setup->samples, description_row(setup, i)->variant, title, key))
            continue;

        if (g_hash_table_add(values, (gpointer)entry->value))
            phrase_distribution(setup, rows ? " or " : words, entry->value);
        rows++;
    }

    if (rows && rows < setup->rows->len)
        g_string_append(setup->text, " (where it applies)");
}

void caption_add_limits(Description *setup)
{
    guint count = 0;
    FOR_SECTIONS (section, setup->sections) {
        for (guint k = 0; k < section->entries->len; k++) {
            const char *key = g_array_index(section->entries, Entry, k).key;
            const char *name = limit_name(section, key);
            if (!name)
                continue;

            gsize start = setup->text->len;
            g_autofree char *owner = section->name ? g_strdup_printf("of \"%s\" ", section->name) : NULL;
            g_autofree char *words = g_strconcat("; ", name, " ", owner, NULL);
            add_values(setup, words, section->title, key);
            if (setup->text->len > start && ++count > MAX_LIMITS)
                g_string_truncate(setup->text, start);
        }
    }

    if (count > MAX_LIMITS)
        phrase_count(setup, "; and ", (Range){ count - MAX_LIMITS, count - MAX_LIMITS }, "further limit");
}
