/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The written bandwidths, service times and heartbeats in a caption.  They set the scale of a figure: where overload
 * begins, and how soon a failure is noticed. */
#include <string.h>

#include "report/setup/setup_private.h"

enum {
    MAX_LIMITS = 4, /* further ones are only counted */
    MAX_VALUES = 3, /* more values of one key are not listed */
};

typedef struct {
    const char *key, *name, *scope;
} Limit;

static const Limit limits[] = {
    { "upload", "upload", " per node" },
    { "download", "download", " per node" },
    { "rate", "rate limit", "" },
    { "link-bandwidth", "link bandwidth", "" },
    { "site-upload", "site uplink", "" },
    { "site-download", "site downlink", "" },
    { "bandwidth", "link bandwidth", "" },
    { "processing", "processing time", " per message" },
    { "send-processing", "processing time", " per message sent" },
    { "service-time", "service time", "" },
    { "heartbeat", "heartbeat", "" },
};

/* `key` may be that of a node set, such as "network.upload".  Returns NULL if it is no limit. */
static const Limit *limit_of(const Section *section, const char *key)
{
    const char *dot = strchr(key, '.');
    bool is_of_network = g_str_equal(section->kind, "network") || g_str_has_prefix(key, "network.");
    if (!is_of_network && g_str_equal(dot ? dot + 1 : key, "rate")) /* a load, and no bandwidth */
        return NULL;

    for (size_t i = 0; i < G_N_ELEMENTS(limits); i++)
        if (g_str_equal(limits[i].key, dot ? dot + 1 : key))
            return &limits[i];
    return NULL;
}

/* Appends the distinct values (char *) that the scenario has written, and returns the number of rows with one.  The
 * figure names a swept value, and the sentence of a case names its own. */
static guint collect_values(GPtrArray *values, const Description *setup, const char *title, const char *key)
{
    guint rows = 0;
    for (guint i = 0; i < setup->rows->len; i++) {
        const Entry *entry = settings_entry(description_settings(setup, i), title, key);
        if (!entry || entry->layer == LAYER_SUPPLIED || entry->layer == LAYER_SWEEP || entry->layer == LAYER_CASE ||
            variant_ignores(setup->samples, description_row(setup, i)->variant, title, key))
            continue;

        g_autofree char *value = value_words(entry->value);
        if (!g_ptr_array_find_with_equal_func(values, value, g_str_equal, NULL))
            g_ptr_array_add(values, g_steal_pointer(&value));
        rows++;
    }
    return rows;
}

static void add_values(Description *setup, const Section *section, const Limit *limit, const GPtrArray *values)
{
    g_string_append_printf(setup->text, "; %s ", limit->name);
    if (values->len > MAX_VALUES) {
        g_string_append(setup->text, "varies");
    } else {
        for (guint i = 0; i < values->len; i++)
            phrase_value(setup, !i ? "" : i + 1 < values->len ? ", " : " or ", values->pdata[i]);
        g_string_append(setup->text, limit->scope);
    }

    if (section->name) {
        phrase_value(setup, " for \"", section->name);
        g_string_append_c(setup->text, '"');
    }
}

void caption_add_limits(Description *setup)
{
    guint count = 0;
    for (guint s = 0; s < setup->sections->len; s++) {
        const Section *section = setup->sections->pdata[s];
        for (guint k = 0; k < section->entries->len; k++) {
            const char *key = g_array_index(section->entries, Entry, k).key;
            const Limit *limit = limit_of(section, key);
            g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func(g_free);
            guint rows = limit ? collect_values(values, setup, section->title, key) : 0;
            if (!rows || ++count > MAX_LIMITS)
                continue;

            add_values(setup, section, limit, values);
            if (rows < setup->rows->len)
                g_string_append(setup->text, " (where it applies)");
        }
    }

    if (count > MAX_LIMITS)
        phrase_count(setup, "; and ", (Range){ count - MAX_LIMITS, count - MAX_LIMITS }, "further limit");
}
