/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes each case by itself.  The other fields of the set-up leave out what a case adds. */
#include "report/setup/sentences.h"
#include "report/setup/setup_sections.h"
#include "scenario/cases.h"

bool cases_change_failures(const Samples *samples)
{
    FOR_SECTIONS_OF (failure, settings_shared(samples, NULL), "failure")
        if (any_layer_sets(settings_layers(samples)->of_cases, failure->title, NULL))
            return true;

    return false;
}

/* Returns the settings of the first row in which the case has set a key; NULL if there is none.  The phrases of a
 * communication model leave out a key that varies, so the other cases tell their values too. */
static const Ini *settings_with_own_key(const Description *own, const Section *section, const char *key)
{
    bool is_told_by_all =
        section_role(section->kind) && any_layer_sets(settings_layers(own->samples)->of_cases, section->title, key);
    for (guint i = 0; i < own->rows->len; i++) {
        const Entry *entry = settings_entry(description_settings(own, i), section->title, key);
        if (entry && (entry->layer == LAYER_CASE || (is_told_by_all && entry->layer == LAYER_FILE)))
            return description_settings(own, i);
    }
    return NULL;
}

/* Appends the keys (const char *) for which the set-up has no sentence. */
static void add_plain_keys(Description *own, const Section *section, const GPtrArray *keys)
{
    for (guint i = 0; i < keys->len; i++) {
        const Ini *settings = settings_with_own_key(own, section, keys->pdata[i]);
        const Section *written = settings_section(settings, section->title);
        const char *value = section_entry(written, keys->pdata[i])->value;
        g_autofree char *words = value_words(value);
        g_autofree char *text = description_setting(own, settings, written, keys->pdata[i], value, words);

        if (i == 0)
            phrase_value(own, "; ", section->title);
        phrase_value(own, i ? ", " : ": ", text);
    }
}

static void add_section(Description *own, const Section *section)
{
    const Ini *settings = NULL;
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    FOR_ENTRIES (entry, section) {
        const Ini *with_key = settings_with_own_key(own, section, entry->key);
        settings = settings ? settings : with_key;
        if (with_key)
            g_ptr_array_add(keys, (gpointer)entry->key);
    }
    if (!settings)
        return;

    g_autofree char *before = g_strdup(own->text->str); /* the sentences use the text as their buffer */
    g_autoptr(GPtrArray) sentences = sentences_take_keys(own, settings_section(settings, section->title), keys);
    g_string_assign(own->text, before);
    for (guint i = 0; i < sentences->len; i++)
        g_string_append_printf(own->text, "; %s", ((const Sentence *)sentences->pdata[i])->text);
    add_plain_keys(own, section, keys);
}

void setup_add_case_keys(Description *own)
{
    FOR_SECTIONS (section, own->sections)
        if (!g_str_equal(section->kind, "failure"))
            add_section(own, section);
}
