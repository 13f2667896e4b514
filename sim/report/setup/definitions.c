/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Defines the variants of a multicast study in a few words, for the caption of a figure. */
#include <string.h>

#include "report/format/layout.h"
#include "report/setup/setup_private.h"

enum {
    MAX_WORDS = 25,    /* longer definitions make a caption worse; the set-up has them */
    MAX_VARIANTS = 24, /* of the results; comparing more for each figure would take too long */
};

static void definition_clear(gpointer definition)
{
    g_free(((VariantDefinition *)definition)->text);
}

static guint count_words(const char *text)
{
    g_autoptr(GString) plain = g_string_new(text);
    g_string_replace(plain, NO_BREAK, " ", 0);

    g_auto(GStrv) words = g_strsplit(plain->str, " ", -1);
    return g_strv_length(words);
}

/* Adds a definition from phrases with semicolons between them, and returns its number of words. */
static guint add_definition(GArray *definitions, const char *label, const char *phrases)
{
    GString *text = g_string_new(phrases);
    g_string_replace(text, "; ", ", ", 0);

    VariantDefinition definition = { label, g_string_free(text, FALSE) };
    g_array_append_val(definitions, definition);
    return (label ? count_words(label) : 0) + count_words(definition.text);
}

/* Returns the number of words; more than MAX_WORDS if a variant needs several lines. */
static guint add_variants(GArray *definitions, const Samples *samples, const GArray *variants, const GPtrArray *lines)
{
    guint words = 0;
    for (guint i = 0; lines->len && i < variants->len; i++) {
        guint variant = g_array_index(variants, guint, i);
        const char *line = lines->pdata[variant];
        if (g_ascii_strcasecmp(line, samples_label(samples, variant)) == 0)
            continue;

        words += add_definition(definitions, samples_label(samples, variant), line);
        words += strchr(line, '\n') ? MAX_WORDS : 0;
    }
    return words;
}

static bool is_multicast(const Samples *samples)
{
    for (guint v = 0; v < samples->variants->len; v++)
        if (!settings_section(settings_of_variant(samples, v), "protocol"))
            return false;
    return true;
}

GArray *setup_definitions(const Samples *samples, const GArray *variants)
{
    GArray *definitions = g_array_new(FALSE, FALSE, sizeof(VariantDefinition));
    g_array_set_clear_func(definitions, definition_clear);
    if (samples->variants->len > MAX_VARIANTS || !is_multicast(samples))
        return definitions;

    g_auto(Description) setup = description_new(samples, NULL, NULL);
    setup.is_brief = true;
    setup.is_terse = true;
    g_auto(VariantLines) lines = variant_lines_new(&setup);

    guint words = add_variants(definitions, samples, variants, lines.own);
    if (words > MAX_WORDS)
        g_array_set_size(definitions, 0);

    const char *overlay = lines.shared[TOPIC_OVERLAY];
    const char *protocol = lines.shared[TOPIC_PROTOCOL];
    if (!*overlay && !*protocol)
        return definitions;

    g_autofree char *shared = g_strconcat(overlay, protocol, NULL);
    g_autofree char *sentence =
        g_strconcat(setup.variants > 1 ? "All variants: " : "Overlay and protocol: ", shared + strlen("; "), NULL);
    if (words + count_words(sentence) <= MAX_WORDS)
        add_definition(definitions, NULL, sentence);
    return definitions;
}
