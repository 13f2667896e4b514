/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A section of a report: the keys that all runs share, those of each variant, and the sweep. */
#include <string.h>

#include "report/stored/settings.h"
#include "report/stored/supplied.h"
#include "scenario/ini.h"
#include "web/page/page_private.h"

static void start_phrase(GString *text)
{
    if (text->len)
        g_string_append(text, "; ");
}

static void add_item(GPtrArray *items, const char *title, const GString *text)
{
    if (text->len)
        g_ptr_array_add(items, g_strconcat(title, ": ", text->str, NULL));
}

static bool is_written(const Entry *entry)
{
    return entry && entry->value && entry->layer != LAYER_SUPPLIED;
}

static void add_section(GPtrArray *items, const Section *section)
{
    g_autoptr(GString) text = g_string_new("");
    for (guint i = 0; i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        if (!is_written(entry))
            continue;

        start_phrase(text);
        if (strcmp(entry->key, "kind") != 0) {
            g_string_append_printf(text, "%s = %s", entry->key, entry->value);
            continue;
        }

        const char *summary = page_summary(section->title, entry->value);
        g_string_append(text, entry->value);
        if (*summary)
            g_string_append_printf(text, " (%s)", summary);
    }
    add_item(items, section->title, text);
}

/* Lists the settings in which a variant differs from any other. */
static void add_variant(GPtrArray *items, const Samples *samples, guint variant)
{
    const Ini *shared = settings_shared(samples, NULL);
    const GPtrArray *sections = settings_of_variant(samples, variant)->sections;

    g_autoptr(GString) text = g_string_new("");
    for (guint s = 0; s < sections->len; s++) {
        const Section *section = sections->pdata[s];
        g_autofree char *prefix = g_strdelimit(g_strdup(section->title), " ", '.');
        for (guint i = 0; i < section->entries->len; i++) {
            const Entry *entry = &g_array_index(section->entries, Entry, i);
            if (!is_written(entry) || is_written(settings_entry(shared, section->title, entry->key)))
                continue;
            start_phrase(text);
            g_string_append_printf(text, "%s.%s = %s", prefix, entry->key, entry->value);
        }
    }

    g_autofree char *title = g_strconcat("variant ", samples_variant(samples, variant), NULL);
    add_item(items, title, text);
}

void page_setting(Page *page)
{
    const Samples *samples = page->samples;
    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);

    const GPtrArray *shared = settings_shared(samples, NULL)->sections;
    for (guint i = 0; i < shared->len; i++) {
        const Section *section = shared->pdata[i];
        if (section->type != section_kind("record"))
            add_section(items, section);
    }

    for (guint v = 0; v < samples->variants->len; v++)
        add_variant(items, samples, v);

    const Section *sweep = settings_section(settings_file(samples), "sweep");
    if (sweep)
        add_section(items, sweep);

    page_section(page, "Effective settings", "");
    page_list(page, items);

    g_autoptr(GPtrArray) supplied = supplied_lines_of_results(samples);
    if (supplied->len) {
        const char *set = settings_value(settings_shared(samples, NULL), "scenario", "defaults");
        g_autofree char *heading = set ? g_strdup_printf("Values supplied by defaults = %s:", set) : NULL;
        page_paragraph(page, heading ? heading : "Values supplied by the key defaults:");
        page_list(page, supplied);
    }
}
