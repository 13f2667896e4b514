/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/phrase.h"

#include <string.h>

#include "core/declared.h"

void kind_phrase_add(const Variant *kind, const char *const *texts, size_t count)
{
    for (size_t i = 0; i < count; i++)
        declared_add(DECLARED_PHRASE, kind, texts[i]);
}

void key_phrases_add(const Param *params, const KeyPhrase *rows, size_t count)
{
    for (size_t i = 0; i < count; i++)
        declared_for_keys(DECLARED_PHRASE, params, rows[i].keys, &rows[i]);
}

void key_contrasts_add(const Param *params, const KeyPhrase *rows, size_t count)
{
    for (size_t i = 0; i < count; i++)
        declared_for_keys(DECLARED_CONTRAST, params, rows[i].keys, &rows[i]);
}

const char *kind_phrase(const Variant *kind)
{
    return declared_row(DECLARED_PHRASE, kind, 0);
}

const KeyPhrase *key_phrase(const Param *param, unsigned i)
{
    return declared_row(DECLARED_PHRASE, param, i);
}

const KeyPhrase *key_contrast(const Param *param, unsigned i)
{
    return declared_row(DECLARED_CONTRAST, param, i);
}

static char *form_of(const char *text, bool is_brief, bool is_terse)
{
    static GRegex *briefly, *tersely;
    if (!briefly) {
        briefly = g_regex_new(BRIEFLY("(.*?)", "(.*?)"), G_REGEX_RAW, 0, NULL);
        tersely = g_regex_new(TERSELY("(.*?)", "(.*?)"), G_REGEX_RAW, 0, NULL);
    }

    g_autofree char *chosen = g_regex_replace(briefly, text, -1, 0, is_brief ? "\\2" : "\\1", 0, NULL);
    return g_regex_replace(tersely, chosen, -1, 0, is_terse ? "\\2" : "\\1", 0, NULL);
}

char *phrase_form(const char *text, bool is_brief)
{
    return form_of(text, is_brief, false);
}

char *phrase_terse(const char *text)
{
    return strchr(text, *GLOSS("")) ? form_of(text, true, true) : NULL;
}

char **phrase_split(const char *text)
{
    return g_strsplit_set(text, "{}", -1);
}

char *placeholder_key(const char *placeholder)
{
    return g_strndup(placeholder, strcspn(placeholder, "<>*"));
}

char *range_words(const char *low, const char *high)
{
    const char *unit = low + strcspn(low, " ");
    if (g_str_equal(unit, high + strcspn(high, " ")) || g_str_has_prefix(low, "0 "))
        return g_strdup_printf("%.*s-%s", (int)(unit - low), low, high);
    return g_strdup_printf("%s to %s", low, high);
}
