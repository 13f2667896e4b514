/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/sweep_domains.h"

#include <string.h>

#include "core/declared.h"
#include "core/intern.h"
#include "failure/domains.h"
#include "registry/plugins.h"
#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/exposure/written.h"

const char *domains_drawn_noun(const Ini *settings, const char *title, const char *key)
{
    const Variant *kind = settings_value(settings, title, key) ? written_kind(settings_section(settings, title)) : NULL;
    if (!kind || registry_is_added(kind) || !params_find(kind->params, DOMAINS_KEY))
        return NULL;

    const Param *param = params_find(kind->params, key);
    if (!key_is(param, KEY_AMOUNT) && !key_is(param, KEY_ROUGH_AMOUNT))
        return NULL;

    g_auto(DomainRule) rule;
    (void)domain_rule_parse(settings_value(settings, title, DOMAINS_KEY), &rule);
    return intern_taken(table_clean(domain_rule_noun(&rule)));
}

/* What a swept key draws.  All nouns are interned. */
typedef struct {
    const char *noun;      /* of any row; NULL if no row draws domains */
    bool differs;          /* another row has another noun */
    bool value_decides;    /* the rows with one value have one noun */
    const char **of_value; /* for each value, the noun of a row that has it, or NULL */
} Nouns;

static void nouns_clear(Nouns *nouns)
{
    g_free((gpointer)nouns->of_value);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Nouns, nouns_clear)

static Nouns nouns_of(const Samples *samples, const SweepKey *key)
{
    Nouns nouns = { .value_decides = true };
    const char *dot = strrchr(key->key, '.');
    if (!g_str_has_prefix(key->key, "failure.") || dot == strchr(key->key, '.'))
        return nouns;

    g_autofree char *title = sweep_section_title(key->key, dot);
    if (!settings_entry(settings_shared(samples, NULL), title, DOMAINS_KEY))
        return nouns;

    nouns.of_value = g_new0(const char *, key->count);
    FOR_ROWS (row, samples) {
        const char *noun = domains_drawn_noun(settings_of(samples, row), title, dot + 1);
        if (!noun)
            continue;

        const char **of_value = &nouns.of_value[key->places[row.point]];
        nouns.differs |= nouns.noun && nouns.noun != noun;
        nouns.value_decides &= !*of_value || *of_value == noun;
        nouns.noun = *of_value = noun;
    }

    if (!nouns.differs && g_strcmp0(nouns.noun, domain_rule_noun(&(DomainRule){ .kind = DOMAINS_OFF })) == 0)
        nouns.noun = NULL;
    return nouns;
}

static bool counts_different_things(const Nouns *nouns, const SweepKey *key)
{
    return nouns->differs && nouns->value_decides && g_str_has_suffix(key->key, ".count");
}

const char *domains_heading(const Samples *samples, const SweepKey *key)
{
    g_auto(Nouns) nouns = nouns_of(samples, key);
    if (!nouns.noun)
        return NULL;
    if (counts_different_things(&nouns, key))
        return "victims";

    g_autofree char *plural = domain_noun_for(nouns.differs ? DOMAINS_NOUN : nouns.noun, 2);
    return intern_taken(g_strconcat(plural, " hit", NULL));
}

bool domains_name_counts(const Samples *samples, SweepKey *key)
{
    g_auto(Nouns) nouns = nouns_of(samples, key);
    if (!counts_different_things(&nouns, key))
        return false;

    for (guint i = 0; i < key->count; i++) {
        SweepValue *value = &key->values[i];
        g_autofree char *noun = domain_noun_for(nouns.of_value[i] ? nouns.of_value[i] : "node", value->value);
        value->text = owner_take(samples->owner, g_strconcat(value->text, NO_BREAK, noun, NULL));
    }
    return true;
}

int domains_named_by(const Samples *samples, const SweepKey *key)
{
    if (!key->of_failure || !key->zipped || !g_str_equal(key->name, DOMAINS_KEY))
        return -1;

    for (guint i = 0; i < key->count; i++) {
        g_auto(DomainRule) rule;
        (void)domain_rule_parse(key->values[i].raw, &rule);
        if (rule.kind == DOMAINS_BLOCKS) /* "1 block" does not tell of how many */
            return -1;
    }

    int count = sweep_find_sibling(samples, key, "count");
    if (count < 0)
        return -1;

    g_auto(Nouns) nouns = nouns_of(samples, sweep_key(samples, (guint)count));
    return counts_different_things(&nouns, sweep_key(samples, (guint)count)) ? count : -1;
}
