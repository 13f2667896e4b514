/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes a variant that has no phrase of its own, by what the other variants change. */
#include "report/setup/sentences.h"

#include "core/strv.h"
#include "report/format/layout.h"

enum { MAX_CONTRASTS = 3 };

/* Links and nodes exist without their sections. */
static char *absence_text(const Section *section)
{
    if (g_str_equal(section->kind, "link"))
        return g_strdup_printf("no special settings for the link %s", section->name);
    if (g_str_equal(section->kind, "nodes"))
        return g_strdup_printf("no node set \"%s\"", section->name);
    return g_strdup_printf("without the %s \"%s\"", section->kind, section->name);
}

static char *unwritten_text(const Description *own, const Ini *settings, const Section *section, const char *key)
{
    if (section && g_str_equal(section->kind, "workload") && g_str_equal(key, "group"))
        return g_strdup("publications to all nodes");

    /* These sections only override the values of others. */
    if (section && (g_str_equal(section->kind, "nodes") || g_str_equal(section->kind, "link")))
        return g_strdup_printf("no special \"%s\" for the %s \"%s\"", key, section->kind, section->name);

    bool is_known = section && setting_param(settings, section, key, true);
    const char *usual = is_known ? setting_default(settings, section, key) : NULL;
    if (!usual || !*usual)
        return g_strdup_printf("\"%s\" is not set", key);
    return description_setting(own, settings, section, key, usual, usual);
}

static char *written_text(Description *own, const Ini *settings, const Section *section, const Entry *entry)
{
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    g_ptr_array_add(keys, (gpointer)entry->key);
    g_hash_table_remove_all(own->told);
    g_autoptr(GPtrArray) sentences = sentences_take_keys(own, section, keys);
    if (sentences->len)
        return g_strdup(((const Sentence *)sentences->pdata[0])->text);

    g_autoptr(GPtrArray) others = g_ptr_array_new();
    g_autofree char *words = value_excerpt(entry->value, others);
    return description_setting(own, settings, section, entry->key, entry->value, words);
}

static char *unchanged_text(const Description *setup, const GArray *differing, guint place)
{
    g_auto(Description) own = description_of_variant(setup, place);
    const Ini *settings = settings_of_variant(setup->samples, description_row(setup, place)->variant);
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0; i < differing->len && texts->len < MAX_CONTRASTS; i++) {
        SettingDifference difference = g_array_index(differing, SettingDifference, i);
        const Section *section = settings_section(settings, difference.section->title);
        const Entry *entry = section && difference.key ? section_entry(section, difference.key) : NULL;
        if (!section && difference.section->name) {
            if (!g_str_equal(difference.section->kind, "group")) /* its workload says so */
                texts_add_once(texts, absence_text(difference.section));
        } else if (entry && entry->value) {
            texts_add_once(texts, written_text(&own, settings, section, entry));
        } else if (!entry && difference.key) {
            texts_add_once(texts, unwritten_text(&own, settings, section, difference.key));
        }
    }
    if (!texts->len)
        return g_strdup("the common settings");

    g_autofree char *line = strings_join(texts, "; ", "; ");
    return phrase_unbroken(line);
}

void unchanged_lines_fill(const Description *setup, const GArray *differing, GPtrArray *lines)
{
    for (guint v = 0; v < lines->len; v++) {
        if (*(const char *)lines->pdata[v])
            continue;

        g_free(lines->pdata[v]);
        lines->pdata[v] = differing->len ? unchanged_text(setup, differing, v) : g_strdup("no changes");
    }
}
