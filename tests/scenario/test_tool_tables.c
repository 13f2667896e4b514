/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of spelling hints, of the families of `choose` and of the costs of `check` name only what exists, and lack
 * no protocol. */
#include <string.h>

#include "analysis/choose/families.h"
#include "core/synonym.h"
#include "fail.h"
#include "scenario/metrics.h"
#include "scenario/sections.h"
#include "world/estimate/costs.h"

/* The protocols that `banyan choose` does not search. */
static const char *const without_family[] = {
    "broker", "lookup", "managed-flood", "memberlist", "reverse-path", "rumour", NULL,
};

/* Fails the test and returns NULL if there is no such kind. */
static const Variant *expect_kind(const char *section, const char *name)
{
    const Category *category = category_of(section);
    const Variant *kind = category ? category_find(category, name, NULL) : NULL;
    if (!kind)
        test_fail_printf("[%s] has no kind '%s'", section, name);
    return kind;
}

static const Param *key_of(const SectionKind *type, const Variant *kind, const char *key)
{
    return type ? vocabulary_find(&(Vocabulary){ .kind = type, .variant = kind }, key) : NULL;
}

/* `value` may be NULL. */
static bool accepts(const Param *key, const char *value)
{
    if (!key || !value)
        return key != NULL;

    g_auto(GStrv) choices = g_strsplit(key->choices ? key->choices : "", "|", -1);
    return g_strv_contains((const char *const *)choices, value);
}

static bool some_key_accepts(const char *key, const char *value)
{
    for (const SectionKind *type = section_kinds(); type->name; type++)
        if (accepts(key_of(type, NULL, key), value))
            return true;
    return false;
}

static bool key_exists(const KeySynonyms *row)
{
    if (!row->section)
        return !row->kind && some_key_accepts(row->key, NULL);

    if (row->kind) {
        const Variant *kind = expect_kind(row->section, row->kind);
        return kind && params_find(kind->params, row->key);
    }

    const SectionKind *type = section_kind(row->section);
    return type && params_find(type->params, row->key);
}

static void synonyms_lead_to_existing_names(void)
{
    for (const KindSynonyms *row = kind_synonyms; row->words; row++)
        expect_kind(row->section, row->kind);

    for (const KeySynonyms *row = key_synonyms; row->words; row++)
        if (!key_exists(row))
            test_fail_printf("'%s' lead to the unknown key '%s'", row->words, row->key);

    for (const ValueSynonyms *row = value_synonyms; row->words; row++)
        if (!some_key_accepts(row->key, row->value))
            test_fail_printf("no key accepts '%s = %s'", row->key, row->value);

    for (const MetricSynonyms *row = metric_synonyms; row->words; row++)
        if (!metric_find(row->metric))
            test_fail_printf("'%s' is not a metric", row->metric);
}

static void advice_belongs_to_existing_kinds(void)
{
    for (const WordAdvice *row = word_advice; row->words; row++) {
        g_assert_nonnull(section_kind(row->section));

        g_auto(GStrv) kinds = g_strsplit(row->kinds ? row->kinds : "", " ", -1);
        for (char **kind = kinds; *kind; kind++)
            expect_kind(row->section, *kind);
    }
}

/* tests/analysis/choose/test_limit.c checks the values. */
static void families_name_existing_keys(void)
{
    for (const Family *family = families; family->name; family++) {
        const Variant *protocol = expect_kind("protocol", family->protocol);
        if (family > families)
            g_assert_cmpstr(family[-1].name, <, family->name);

        for (const FamilyKey *row = family->keys; row->key; row++) {
            g_auto(GStrv) path = g_strsplit(row->key, ".", 2);
            const Variant *kind = strcmp(path[0], "protocol") == 0 ? protocol : NULL;
            if (path[1] && !key_of(section_kind(path[0]), kind, path[1]))
                test_fail_printf("the family %s has the unknown key %s", family->name, row->key);
        }
    }
}

static bool has_family(const char *protocol)
{
    for (const Family *family = families; family->name; family++)
        if (strcmp(family->protocol, protocol) == 0)
            return true;
    return false;
}

static void every_protocol_is_searched_or_left_out(void)
{
    for (const char *const *name = without_family; *name; name++)
        expect_kind("protocol", *name);

    for (guint i = 0; protocols[i]; i++) {
        const char *name = protocols[i]->variant.name;
        if (has_family(name) == g_strv_contains(without_family, name))
            test_fail_printf("list %s either in analysis/choose/families.c or in without_family", name);
    }
}

static void every_protocol_has_a_cost(void)
{
    for (guint i = 0; protocols[i]; i++) {
        const Variant *kind = &protocols[i]->variant;
        g_autofree void *config = g_malloc0(kind->config_size);
        if (message_cost(kind, config)->protocol != protocols[i])
            test_fail_printf("%s needs a row in world/estimate/costs.c", kind->name);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/hints/synonyms lead to existing names", synonyms_lead_to_existing_names);
    g_test_add_func("/hints/advice belongs to existing kinds", advice_belongs_to_existing_kinds);
    g_test_add_func("/families/name existing keys", families_name_existing_keys);
    g_test_add_func("/families/every protocol is searched or left out", every_protocol_is_searched_or_left_out);
    g_test_add_func("/costs/every protocol has one", every_protocol_has_a_cost);
    return g_test_run();
}
