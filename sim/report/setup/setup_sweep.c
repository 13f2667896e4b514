/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Explains the swept keys, from their help and from the phrases of their values. */
#include <string.h>

#include "core/arrivals.h"
#include "core/declared.h"
#include "core/phrase.h"
#include "report/stored/sweep.h"
#include "report/stored/sweep_title.h"
#include "report/setup/setup_private.h"
#include "report/exposure/written.h"

/* Returns the first alternative of a phrase that needs no value; NULL if there is none.  Free it. */
static char *general_phrase(const char *phrase)
{
    g_auto(GStrv) alternatives = g_strsplit(phrase ? phrase : "", "|", -1);
    for (char **text = alternatives; *text; text++)
        if (**text && !strchr(*text, '{'))
            return phrase_form(*text, false);
    return NULL;
}

/* Returns NULL if the value has no phrase, or if other keys choose among several. */
static char *phrase_of_choice(const Param *param, const char *value,
                              const KeyPhrase *(*row_of)(const Param *, unsigned))
{
    g_autofree char *condition = g_strconcat(param->name, " = ", value, NULL);
    g_autofree char *narrower = g_strconcat(condition, " and ", NULL);

    const KeyPhrase *row;
    for (unsigned i = 0; (row = row_of(param, i)); i++) {
        if (row->when && g_str_has_prefix(row->when, narrower))
            return NULL;
        if (g_strcmp0(row->when, condition) == 0)
            return general_phrase(row->text);
    }
    return NULL;
}

/* The phrase of a choice, or else its contrast; NULL for other keys. */
static char *words_of_choice(const Param *param, const char *value)
{
    if (param->type != PARAM_CHOICE)
        return NULL;
    return phrase_of_choice(param, value, key_phrase) ?: phrase_of_choice(param, value, key_contrast);
}

/* Returns NULL if the value needs no explanation, or has none. */
static char *explain_value(const Section *section, const Param *param, const char *value)
{
    if (param == section->type->kind) {
        const Variant *kind = written_kind(section);
        char *phrase = kind && !g_str_equal(section->kind, "failure") ? general_phrase(kind_phrase(kind)) : NULL;
        return phrase || !kind ? phrase : g_strdup(kind->summary);
    }

    return words_of_choice(param, value) ?: value_meaning(param, value);
}

/* Adds the line "NAME: TEXT" unless `lines` has it.  Takes `text`, which may be NULL. */
static void add_line(GPtrArray *lines, const char *name, char *text)
{
    if (text)
        texts_add_once(lines, g_strconcat(name, ": ", text, NULL));
    g_free(text);
}

/* The help of a switch says what holds if it is on.  A help that only repeats the heading is left out. */
static void add_meaning(GPtrArray *lines, const char *heading, const Param *param)
{
    g_autofree char *meaning = key_meaning(param);
    g_autofree char *as_count = g_strconcat("number of ", heading, NULL);
    if (g_strcmp0(meaning, heading) == 0 || g_strcmp0(meaning, as_count) == 0)
        return;

    g_autofree char *name = g_strconcat(heading, param->type == PARAM_BOOL ? " \"yes\"" : "", NULL);
    add_line(lines, name, g_steal_pointer(&meaning));
}

/* The variants can have different kinds, in which the key has different meanings. */
static void explain_in_row(GPtrArray *lines, const Ini *settings, const char *title, const char *key,
                           const char *heading, bool is_brief)
{
    const char *value = settings_value(settings, title, key);
    if (!value)
        return;

    const Section *section = settings_section(settings, title);
    bool is_kind = g_str_equal(key, "kind");
    const Param *param = is_kind ? section->type->kind : setting_param(settings, section, key, true);
    if (!param)
        return;

    /* The heading and the sentence of a failure already explain the key that selects its targets. */
    bool has_own_heading = key_is(param, KEY_HEADING) && (key_is(param, KEY_AMOUNT) || param->type == PARAM_NODES);
    bool is_built_in_share = g_str_equal(key, "fraction") && setting_param(settings, section, key, false);
    if (g_str_equal(section->kind, "failure") && (has_own_heading || is_built_in_share))
        return;

    /* On the terminal, a heading that is a standard term needs no definition. */
    bool is_clear = is_brief && param->type != PARAM_BOOL &&
                    key_term(section->kind, settings_value(settings, title, "kind"), key) != NULL;
    g_autofree char *own_phrase = words_of_choice(param, value);
    bool is_rate = key_is(param, KEY_TAKES_RATE) && arrivals_text_is_rate(value);
    if (is_rate && param->type == PARAM_DURATION_LAW)
        add_line(lines, heading, g_strdup("mean rate of random arrivals (a Poisson process)"));
    else if (!is_rate && !is_kind && !is_clear && !own_phrase)
        add_meaning(lines, heading, param);

    g_autofree char *name = g_strdup_printf("%s \"%s\"", heading, value);
    add_line(lines, name, explain_value(section, param, value));
}

static void explain_key(Description *setup, const SweepKey *swept)
{
    const char *dot = path_key_dot(swept->key);
    if (!dot)
        return;

    g_autoptr(GString) title = g_string_new_len(swept->key, dot - swept->key);
    g_string_replace(title, ".", " ", 1);

    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < setup->rows->len; i++)
        explain_in_row(lines, description_settings(setup, i), title->str, dot + 1, swept->heading, setup->is_brief);

    for (guint i = 0; i < lines->len; i++) {
        phrase_new_line(setup);
        phrase_value(setup, "; ", lines->pdata[i]);
    }
}

void setup_add_sweep(Description *setup)
{
    for (guint k = 0; k < setup->samples->keys->len; k++)
        explain_key(setup, sweep_key(setup->samples, k));
}
