/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds what an unknown key means: a synonym, a key of another section, a misspelling, or a longer form of a key. */
#include <string.h>

#include "core/suggest.h"
#include "core/synonym.h"
#include "protocol/extensible.h"
#include "registry/plugins.h"
#include "scenario/hint/hint.h"
#include "scenario/normalize.h"

enum { ENTRIES_SEARCHED = 100 }; /* of each section; see HINT_MAX_SECTIONS */

/* At most one of `advice` and `key` is set. */
typedef struct {
    const char *advice;
    const Param *key;
    const char *section; /* title of the section that has `key`; NULL: the same section */
    bool misspelled;
} Hint;

typedef const Param *KeySearch(const Vocabulary *words, const char *word);

/* Returns the names of the keys; those of the kind come first. */
static GPtrArray *key_names(const Vocabulary *words)
{
    GPtrArray *names = g_ptr_array_new();
    for (const Param *p = words->variant ? words->variant->params : NULL; p && p->type; p++)
        g_ptr_array_add(names, (gpointer)p->name);

    g_autoptr(GPtrArray) keys = vocabulary_keys(words);
    FOR_POINTERS (const Param, key, keys)
        if (!g_ptr_array_find_with_equal_func(names, key->name, g_str_equal, NULL))
            g_ptr_array_add(names, (gpointer)key->name);
    return names;
}

static bool is_synonym_of_any_key(const char *word)
{
    for (const KeySynonyms *row = key_synonyms; row->words; row++)
        if (synonyms_contain(row->words, word))
            return true;
    return false;
}

/* Returns the name of the kind whose table has the key; NULL for a key of the section itself. */
static const char *kind_with_key(const SectionKind *section, const Param *key)
{
    const Category *category = category_of(section->name);
    for (guint i = 0; category && category->variants[i]; i++)
        if (params_find(category->variants[i]->params, key->name) == key)
            return category->variants[i]->name;
    return NULL;
}

static bool means_key(const SectionKind *section, const Param *key, const char *word)
{
    return key_has_synonym(section->name, kind_with_key(section, key), key->name, word);
}

const Param *vocabulary_match(const Vocabulary *words, const char *word)
{
    const Param *named = vocabulary_find(words, word);
    if (named || !is_synonym_of_any_key(word))
        return named;

    for (const Param *p = words->variant ? words->variant->params : NULL; p && p->type; p++)
        if (means_key(words->kind, p, word))
            return p;

    g_autoptr(GPtrArray) keys = vocabulary_keys(words);
    for (guint i = 0; i < keys->len; i++)
        if (means_key(words->kind, keys->pdata[i], word))
            return keys->pdata[i];
    return NULL;
}

static const Param *match_spelling(const Vocabulary *words, const char *word)
{
    g_autoptr(GPtrArray) names = key_names(words);
    const char *nearest = suggest_nearest(word, (char *const *)names->pdata, names->len);
    return nearest ? vocabulary_find(words, nearest) : NULL;
}

/* Matches one part of a compound such as block-size or latency-ms.  The last part is usually the head noun. */
static const Param *match_part(const Vocabulary *words, const char *word)
{
    g_auto(GStrv) parts = g_strsplit(word, "-", -1);
    KeySearch *const searches[] = { vocabulary_find, vocabulary_match };
    for (size_t s = 0; s < G_N_ELEMENTS(searches); s++)
        for (guint i = g_strv_length(parts); i-- > 0;) {
            const Param *key = strlen(parts[i]) > 1 ? searches[s](words, parts[i]) : NULL;
            if (key && key != words->kind->kind)
                return key;
        }
    return NULL;
}

/* Matches the head noun of a key of the kind, as `timeout` does probe-timeout. */
static const Param *match_head(const Vocabulary *words, const char *word)
{
    g_autofree char *ending = g_strconcat("-", word, NULL);
    for (const Param *p = words->variant ? words->variant->params : NULL; p && p->type; p++)
        if (g_str_has_suffix(p->name, ending))
            return p;
    return NULL;
}

static const Section *first_section(const Ini *file, const SectionKind *type)
{
    if (!type->named)
        return ini_section(file, type, NULL);

    for (guint i = 0; i < MIN(file->sections->len, HINT_MAX_SECTIONS); i++) {
        const Section *section = file->sections->pdata[i];
        if (section->type == type)
            return section;
    }
    return NULL;
}

/* Searches the kinds that variants and the sweep give to a section. */
static const Param *search_varied_kinds(const Ini *file, Vocabulary words, const char *word, KeySearch *search)
{
    g_autofree char *prefix = g_strconcat(words.kind->name, ".", NULL);
    for (guint i = 0; i < MIN(file->sections->len, HINT_MAX_SECTIONS); i++) {
        const GArray *entries = ((const Section *)file->sections->pdata[i])->entries;
        for (guint k = 0; k < MIN(entries->len, ENTRIES_SEARCHED); k++) {
            const Entry *entry = &g_array_index(entries, Entry, k);
            if (!g_str_has_prefix(entry->key, prefix) || !g_str_has_suffix(entry->key, ".kind"))
                continue;

            g_auto(GStrv) names = parse_list(entry->value);
            for (char **name = names; *name; name++) {
                words.variant = category_find(category_of(words.kind->name), *name, NULL);
                const Param *key = words.variant ? search(&words, word) : NULL;
                if (key)
                    return key;
            }
        }
    }
    return NULL;
}

/* Without a known kind, a vocabulary has the keys of all kinds.  This search leaves out those that are not in use. */
static const Param *search_kinds_in_use(const Ini *file, Vocabulary words, const char *word, KeySearch *search)
{
    const Param *key = search(&words, word);
    if (!key || words.variant || !words.kind->kind || !kind_with_key(words.kind, key))
        return key;
    return search_varied_kinds(file, words, word, search);
}

/* Searches the other sections of the file, and those that every scenario has implicitly. */
static Hint search_other_sections(const Ini *file, const Vocabulary *own, const char *word, KeySearch *search)
{
    if (!own->kind->affects_runs || own->kind->model || params_find(own->kind->params, word))
        return (Hint){ 0 };

    for (const SectionKind *type = section_kinds(); type->name; type++) {
        const Section *section = first_section(file, type);
        if (type == own->kind || !type->affects_runs || section_borrows(type) || (type->named && !section))
            continue;

        Vocabulary words = section ? section_vocabulary(section) : (Vocabulary){ .kind = type };
        const Param *key = search_kinds_in_use(file, words, word, search);
        if (key && key != type->kind)
            return (Hint){ .key = key, .section = section ? section->title : type->name };
    }
    return (Hint){ 0 };
}

/* Declared words and exact names come before similar ones. */
static Hint hint_find(const Ini *file, const Vocabulary *words, const char *word)
{
    const char *of_section = key_advice(words->kind->name, NULL, word);
    Hint hint = { .advice = words->variant ? key_advice(words->kind->name, words->variant->name, word) : NULL };
    if (!hint.advice && !words->kind->kind) /* in a section with kinds, their keys come before its advice */
        hint.advice = of_section;
    if (hint.advice)
        return hint;

    hint.key = vocabulary_match(words, word);
    if (!hint.key && of_section && !match_spelling(words, word))
        return (Hint){ .advice = of_section };
    if (!hint.key)
        hint.key = match_head(words, word);
    if (!hint.key)
        hint = search_other_sections(file, words, word, vocabulary_find);
    if (!hint.key)
        hint = (Hint){ .key = match_spelling(words, word), .misspelled = true };
    if (!hint.key && is_synonym_of_any_key(word))
        hint = search_other_sections(file, words, word, vocabulary_match);
    if (!hint.key)
        hint = (Hint){ .key = match_part(words, word) };
    return hint;
}

const Param *unknown_key_meant(const Ini *file, const Vocabulary *words, const char *key)
{
    g_autofree char *word = typed_word(key);
    Hint hint = hint_find(file, words, word);
    return hint.section ? NULL : hint.key;
}

/* A synonym can differ in meaning, as `duration` does from `until`, so its hint quotes the help text. */
static char *hint_text(const Hint *hint, const Vocabulary *words, const char *word)
{
    if (hint->advice)
        return g_strconcat("; ", hint->advice, NULL);
    if (!hint->key || hint->misspelled) {
        g_autoptr(GPtrArray) names = key_names(words);
        g_autofree char *hint_or_list = suggest_from(word, names);
        if (!words->variant || names->len <= SUGGEST_LISTED ||
            suggest_nearest(word, (char *const *)names->pdata, names->len))
            return g_steal_pointer(&hint_or_list);
        return g_strdup_printf("%s ('banyan explain %s' lists all)", hint_or_list, words->variant->name);
    }

    const char *help = hint->key->help ? hint->key->help : "";
    int clause = (int)strcspn(help, ";");
    if (hint->section)
        return g_strdup_printf("; did you mean '[%s] %s'? (%.*s)", hint->section, hint->key->name, clause, help);
    return g_strdup_printf("; did you mean '%s'? (%.*s)", hint->key->name, clause, help);
}

/* The error for a key of [nodes NAME] that does not begin with a section. */
static char *borrowed_key_text(const Vocabulary *words, const char *word)
{
    const struct {
        const char *prefix;
        Vocabulary words;
    } owners[] = {
        { "", { .kind = words->kind } },
        { "protocol.", { .kind = section_kind("protocol"), .variant = words->variant } },
        { "network.", { .kind = section_kind("network") } },
    };

    KeySearch *const searches[] = { vocabulary_find, vocabulary_match };
    for (size_t s = 0; s < G_N_ELEMENTS(searches); s++)
        for (size_t i = 0; i < G_N_ELEMENTS(owners); i++) {
            const Param *key = searches[s](&owners[i].words, word);
            if (key)
                return g_strdup_printf("unknown key; did you mean '%s%s'?", owners[i].prefix, key->name);
        }
    return g_strdup("unknown key; use members, protocol.KEY or network.KEY");
}

/* The bridge to Python knows the attributes of a class that are not keys. */
static char *advice_of_plugin(const Variant *kind, const char *key)
{
    typedef char *Advice(const Variant *kind, const char *key);
    Advice *advice = kind ? (Advice *)registry_table("banyan_key_advice") : NULL;
    return advice ? advice(kind, key) : NULL;
}

/* Names the other kinds that have a key: " (it is a key of 'gossip')".  Returns "" if there are none. */
static char *other_kinds_with(const Vocabulary *words, const char *key)
{
    enum { KINDS_NAMED = 3 };
    const Category *category = category_of(words->kind->name);
    g_autoptr(GPtrArray) kinds = g_ptr_array_new();
    for (guint i = 0; category && category->variants[i]; i++)
        if (params_find(category->variants[i]->params, key))
            g_ptr_array_add(kinds, (gpointer)category->variants[i]->name);
    if (!kinds->len)
        return g_strdup("");

    GString *text = g_string_new(NULL);
    g_string_printf(text, " (it is a key of '%s'", (char *)kinds->pdata[0]);
    for (guint i = 1; i < MIN(kinds->len, KINDS_NAMED); i++)
        g_string_append_printf(text, "%s'%s'", i + 1 == kinds->len ? " and " : ", ", (char *)kinds->pdata[i]);
    g_string_append(text, kinds->len > KINDS_NAMED ? " and others)" : ")");
    return g_string_free(text, FALSE);
}

/* A single number is a node in `nodes`, but a count in `members`.  So the hint for one of these keys in place of the
 * other gives the line that selects the same nodes.  Returns NULL for other keys. */
static char *same_nodes_text(const Vocabulary *words, const char *word, const Entry *entry)
{
    const Param *members = vocabulary_find(words, "members");
    const Param *nodes = vocabulary_find(words, "nodes");
    if (!entry->value)
        return NULL;

    g_auto(GStrv) swept = entry->layer == LAYER_SWEEP ? parse_list(entry->value) : NULL;
    g_autofree char *value = error_text(swept && *swept ? *swept : entry->value);
    bool is_number = *value && !value[strspn(value, "0123456789")];

    bool means_nodes = synonyms_contain("nodes node ids range", word) || (g_str_equal(word, "id") && is_number);
    if (members && members->type == PARAM_MEMBERS && means_nodes) {
        if (!is_number)
            return g_strdup_printf("unknown key; write members = %s", value);
        return g_strdup_printf("unknown key; write members = %s..%s for node %s, or members = %s for so many "
                               "random nodes",
                               value, value, value, value);
    }

    if (nodes && nodes->type == PARAM_NODES && is_number && g_str_equal(word, "members"))
        return g_strdup_printf("unknown key; write nodes = random(%s) for so many random nodes, or nodes = %s for "
                               "node %s",
                               value, value, value);
    return NULL;
}

char *unknown_key_text(const Ini *file, const Vocabulary *outer, const Entry *entry)
{
    Vocabulary words = *outer;
    g_autofree char *word = typed_word(vocabulary_enter(&words, entry->key));
    char *same_nodes = same_nodes_text(&words, word, entry);
    if (same_nodes)
        return same_nodes;
    if (section_borrows(words.kind))
        return borrowed_key_text(&words, word);

    g_autofree char *advice = advice_of_plugin(words.variant, word);
    Hint hint = advice ? (Hint){ .advice = advice } : hint_find(file, &words, word);
    g_autofree char *remedy = hint_text(&hint, &words, word);
    if (!words.variant)
        return g_strconcat("unknown key", remedy, NULL);

    bool settled = hint.advice || (hint.key && !hint.section && !hint.misspelled);
    g_autofree char *others = settled ? g_strdup("") : other_kinds_with(&words, word);
    g_autofree char *text = g_strdup_printf("unknown key of '%s'%s%s", words.variant->name,
                                            hint.section ? others : remedy, hint.section ? remedy : others);
    if (advice || !extensible_of(words.variant))
        return g_steal_pointer(&text);
    return g_strconcat(text, g_str_has_suffix(text, "?") ? "  " : ".  ", EXTENSION_ADVICE, NULL);
}

char *implied_kind_text(const Ini *file, const Vocabulary *words, const char *key)
{
    if (search_other_sections(file, words, key, vocabulary_find).key)
        return NULL;

    const Category *category = category_of(words->kind->name);
    g_autoptr(GString) kinds = g_string_new("");
    for (guint i = 0; category->variants[i]; i++)
        if (params_find(category->variants[i]->params, key))
            g_string_append_printf(kinds, "%s%s", kinds->len ? ", " : "", category->variants[i]->name);
    if (!kinds->len)
        return NULL;

    return g_strdup_printf("unknown key of '%s', which applies if 'kind' is missing; remove the key, or add a kind "
                           "that has it: %s",
                           words->variant->name, kinds->str);
}
