/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/glossary.h"

#include <string.h>

#include "figure/plot_gnuplot.h"

/* Turns "[the rule](network.md#overload)" into "the rule (network.md in the manual)".  Free the text. */
static char *without_markdown(const char *text)
{
    g_autoptr(GRegex) link = g_regex_new("\\[([^]]*)\\]\\(([^)#]*)[^)]*\\)", 0, 0, NULL);
    return g_regex_replace(link, text, -1, 0, "\\1 (\\2 in the manual)", 0, NULL);
}

const GPtrArray *glossary_entries(void)
{
    static GPtrArray *entries;
    if (entries)
        return entries;

    entries = g_ptr_array_new();
    const char *rule = strstr(plot_script_text("glossary.md"), "|---|");
    g_assert(rule);

    g_autoptr(GRegex) row = g_regex_new("^\\| (.+?) \\| (.+) \\|$", G_REGEX_MULTILINE, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    for (g_regex_match(row, rule, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_autofree char *meaning = g_match_info_fetch(match, 2);
        GlossaryEntry *entry = g_new(GlossaryEntry, 1);
        entry->heading = g_match_info_fetch(match, 1);
        entry->words = g_strsplit(entry->heading, ", ", -1);
        entry->meaning = without_markdown(meaning);
        g_ptr_array_add(entries, entry);
    }
    return entries;
}

/* Returns the word in small letters, without blanks and hyphens.  Free it. */
static char *folded(const char *word)
{
    GString *letters = g_string_new("");
    for (const char *c = word; *c; c++)
        if (*c != ' ' && *c != '-')
            g_string_append_c(letters, g_ascii_tolower(*c));
    return g_string_free(letters, FALSE);
}

const char *glossary_match(const GlossaryEntry *entry, const char *name)
{
    g_autofree char *wanted = folded(name);
    for (char **word = entry->words; *word; word++) {
        g_autofree char *singular = folded(*word);
        g_autofree char *plural = g_strconcat(singular, "s", NULL);
        if (g_str_equal(wanted, singular) || g_str_equal(wanted, plural))
            return *word;
    }
    return NULL;
}
