/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the terminal and captions have in place of the set-up: short phrases, keys as they are written, and no idle limits.
 *
 * A limit is idle if it is a default store that was large enough, or a `count` or `calls` of over ten times what any
 * run planned. */
#include <string.h>

#include "core/declared.h"
#include "protocol/extensible.h"
#include "report/exposure/drawn_values.h"
#include "report/exposure/written.h"
#include "report/judge/result_warnings.h"
#include "report/judge/store_limit.h"
#include "report/setup/setup_private.h"
#include "report/stored/account.h"
#include "world/features/note_topics.h"

enum { MAX_QUOTED_LENGTH = 48 };

/* True if no run has come near the number of calls or messages that a sender may make. */
static bool is_out_of_reach(const Samples *samples, const RowId *row, const Section *sender, const char *key)
{
    const double safety_factor = 10;
    Estimate planned = samples_named(samples, *row, account_metric(ACCOUNT_PLANNED, sender->name));
    double unwanted = account_count(samples, *row, ACCOUNT_UNWANTED, sender->name);
    double limit = value_constant(written_value(sender, key));
    return planned.count && planned.most > 0 && safety_factor * (planned.most + unwanted) < limit;
}

/* All rows count, so that variants with the same limit keep the same words. */
static bool is_never_reached(const Description *setup, const char *title, const char *key)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const Section *sender = settings_section(description_settings(setup, i), title);
        if (sender && !is_out_of_reach(setup->samples, description_row(setup, i), sender, key))
            return false;
    }
    return true;
}

/* If one variant writes a limit, the reader needs that of the others too. */
static bool is_written(const Samples *samples, const char *title, const char *key)
{
    for (guint v = 0; v < samples->variants->len; v++) {
        const Entry *entry = settings_entry(settings_of_variant(samples, v), title, key);
        if (entry && entry->layer != LAYER_SUPPLIED)
            return true;
    }
    return false;
}

static bool store_was_too_small(const Description *setup, const Param *store)
{
    for (guint i = 0; i < setup->rows->len; i++)
        if (catch_up_limit(setup->samples, *description_row(setup, i)) == store)
            return true;

    g_autofree char *topic = g_strconcat(REMARK_NOTE REMARK_STORE, store->name, NULL);
    return runs_have_remark(setup->samples, topic);
}

static bool tells_idle_limit(const Description *setup, guint variant, const Phrase *phrase)
{
    const Ini *settings = settings_of_variant(setup->samples, variant);
    const Section *section = settings_section(settings, phrase->section);
    const char *blank = strrchr(phrase->keys, ' ');
    const char *key = blank ? blank + 1 : phrase->keys;
    const Param *param = section ? setting_param(settings, section, key, false) : NULL;
    if (!param)
        return false;
    if (section->type->model)
        return key_is(param, KEY_AMOUNT) && is_never_reached(setup, section->title, key);

    return !blank && key_is(param, KEY_CAPACITY) && !is_written(setup->samples, section->title, key) &&
           !store_was_too_small(setup, param);
}

/* The own keys of an extension are all that sets it apart from its base, so they stay. */
static bool tells_plugin_default(const Description *setup, guint variant, const Phrase *phrase)
{
    const Ini *settings = settings_of_variant(setup->samples, variant);
    const Section *section = settings_section(settings, phrase->section);
    return section && !section_entry(section, phrase->keys) && setting_param(settings, section, phrase->keys, true) &&
           !setting_param(settings, section, phrase->keys, false) && !kind_is_extension(written_kind(section));
}

/* A caption has the kinds, the phrases with a terse form, and what the scenario has written.  A single overlay has
 * room for its name. */
static const char *terse_phrase(const Description *setup, guint variant, const Phrase *phrase)
{
    g_auto(GStrv) keys = g_strsplit(phrase->keys, " ", -1);
    bool is_kind = g_strcmp0(*keys, "kind") == 0;
    bool is_only_overlay = is_kind && setup->variants == 1 && g_str_equal(phrase->section, "overlay");
    if (phrase->terse && !is_only_overlay)
        return phrase->terse;

    bool is_wanted = is_kind || *phrase->contrast;
    for (char **key = keys; *key; key++) {
        const Entry *entry = settings_entry(settings_of_variant(setup->samples, variant), phrase->section, *key);
        is_wanted |= entry && entry->layer != LAYER_SUPPLIED;
    }
    return is_wanted ? phrase->brief : "";
}

const char *description_phrase(const Description *setup, guint variant, const Phrase *phrase)
{
    if (setup->is_terse)
        return terse_phrase(setup, variant, phrase);
    if (!setup->is_brief)
        return phrase->text;
    return tells_idle_limit(setup, variant, phrase) || tells_plugin_default(setup, variant, phrase) ? ""
                                                                                                    : phrase->brief;
}

char *description_setting(const Description *setup, const Ini *settings, const Section *section, const char *key,
                          const char *written, const char *words)
{
    if (!setup->is_brief)
        return setting_words(settings, section, key, words);
    return g_strconcat(key, " = ", strlen(written) <= MAX_QUOTED_LENGTH ? written : words, NULL);
}
