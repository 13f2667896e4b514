/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes each variant in one line: overlay, protocol, the other keys in which it differs, and transport.  What all
 * variants share goes to the set-up.
 *
 * The words come from the phrases that the results have stored.  Plug-ins and results before 0.8.0 have none, so they
 * show the names of their kinds. */
#include <string.h>

#include "core/intern.h"
#include "report/answer/answer.h"
#include "report/setup/sentences.h"
#include "report/setup/setup_sections.h"

/* A part of a line. */
typedef struct {
    char *text;
    char *identity;   /* equal in two variants if the item means the same in both */
    SetupTopic topic; /* TOPIC_COUNT: the set-up has its own words for it */
    bool is_entry;    /* it describes a whole section, and has a line of its own */
    const char *slot; /* interned; an item replaces another with the same slot; may be NULL */
} Item;

/* What the phrases of all variants of the results have in common. */
typedef struct {
    GHashTable *ambiguous; /* set of claim_of(): variants have the phrase with different values of the key */
    GHashTable *counts;    /* identity of a phrase → the number of variants that have it */
    GHashTable *contrasts; /* set of the keys whose KEY_CONTRASTS differ between variants */
} PhraseUsage;

typedef struct {
    const Description *setup;
    const PhraseUsage *usage;
    GHashTable *differing; /* set of the slot_of() each key in which the variants differ */
    guint variant;
    const Ini *settings; /* of all its sweep points */
    GArray *items;       /* Item */
    GHashTable *told;    /* set of the keys, such as "overlay.arity", whose values an item tells */
} Line;

bool contrast_is_written(const Ini *settings, const Phrase *phrase)
{
    const Entry *entry = settings_entry(settings, phrase->section, phrase->contrast);
    return *phrase->text && entry && entry->layer != LAYER_SUPPLIED;
}

/* Returns phrase number i of a variant; NULL after the last. */
static const Phrase *phrase_at(const Samples *samples, guint variant, guint i)
{
    const VariantPhrases *all = variant_phrases(samples, variant);
    return all && i < all->phrases->len ? &g_array_index(all->phrases, Phrase, i) : NULL;
}

/* The "timeout 3 s" of one protocol is not that of another. */
static char *identity_of(const Ini *settings, const char *section, const char *text)
{
    const char *kind = settings_value(settings, section, "kind");
    return g_strjoin("\n", section, kind ? kind : "", text, NULL);
}

/* Takes `key`. */
static void count_one(GHashTable *counts, char *key)
{
    guint count = GPOINTER_TO_UINT(g_hash_table_lookup(counts, key));
    g_hash_table_insert(counts, key, GUINT_TO_POINTER(count + 1));
}

/* Identifies the claim that a phrase tells the value of a key.  Free it. */
static char *claim_of(const Phrase *phrase, const char *key)
{
    return g_strjoin("\n", phrase->section, key, phrase->text, NULL);
}

/* `values` maps each claim to the first value that a variant has given to its key. */
static void check_claims(PhraseUsage *usage, GHashTable *values, const Ini *settings, const Phrase *phrase)
{
    g_auto(GStrv) keys = g_strsplit(phrase->keys, " ", -1);
    for (char **key = keys; *key; key++) {
        const char *value = settings_value(settings, phrase->section, *key);
        g_autofree char *claim = claim_of(phrase, *key);
        const char *first = g_hash_table_lookup(values, claim);
        if (value && !first)
            g_hash_table_insert(values, g_steal_pointer(&claim), (gpointer)value);
        else if (value && strcmp(value, first) != 0)
            g_hash_table_add(usage->ambiguous, g_steal_pointer(&claim));
    }
}

static PhraseUsage phrase_usage_new(const Description *setup)
{
    const Samples *samples = setup->samples;
    PhraseUsage usage = { description_table_new(setup), description_table_new(setup), description_table_new(setup) };
    GHashTable *values = description_table_new(setup);
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal); /* key of a contrast → its latest text */
    for (guint v = 0; v < samples->variants->len; v++) {
        const Phrase *phrase;
        for (guint i = 0; (phrase = phrase_at(samples, v, i)); i++) {
            count_one(usage.counts, identity_of(settings_of_variant(samples, v), phrase->section, phrase->text));
            check_claims(&usage, values, settings_of_variant(samples, v), phrase);

            const char *other = g_hash_table_lookup(seen, phrase->contrast);
            if (other && strcmp(other, phrase->text) != 0)
                g_hash_table_add(usage.contrasts, g_strdup(phrase->contrast));
            g_hash_table_insert(seen, (gpointer)phrase->contrast, (gpointer)phrase->text);
        }
    }
    return usage;
}

/* ---- the items of one variant ---- */

static const char *slot_of(const char *section, const char *key)
{
    return intern_taken(g_strconcat(section, ".", key, NULL));
}

static void item_clear(gpointer data)
{
    Item *item = data;
    g_free(item->text);
    g_free(item->identity);
}

/* `section` is "" if the item belongs to no kind. */
static void add_item(Line *line, const char *section, const char *text, SetupTopic topic)
{
    Item item = { phrase_unbroken(text), identity_of(line->settings, section, text), topic, false, NULL };
    g_array_append_val(line->items, item);
}

/* A phrase does not tell how a key differs, such as the directory of a file, if all variants have the phrase, or if
 * another has it with another value. */
static void mark_told(Line *line, const Phrase *phrase)
{
    g_autofree char *identity = identity_of(line->settings, phrase->section, phrase->text);
    guint count = GPOINTER_TO_UINT(g_hash_table_lookup(line->usage->counts, identity));
    if (count == line->setup->samples->variants->len)
        return;

    g_auto(GStrv) keys = g_strsplit(phrase->keys, " ", -1);
    for (char **key = keys; *key; key++) {
        g_autofree char *claim = claim_of(phrase, *key);
        if (!g_hash_table_contains(line->usage->ambiguous, claim))
            g_hash_table_add(line->told, g_strconcat(phrase->section, ".", *key, NULL));
    }
}

/* Returns true if one of the phrases is that of the kind. */
static bool add_phrases(Line *line, const char *section, SetupTopic topic)
{
    bool has_kind = false;
    const Phrase *phrase;
    for (guint i = 0; (phrase = phrase_at(line->setup->samples, line->variant, i)); i++) {
        if (strcmp(phrase->section, section) != 0)
            continue;

        g_auto(GStrv) keys = g_strsplit(phrase->keys, " ", -1);
        has_kind |= g_strv_contains((const char *const *)keys, "kind");
        mark_told(line, phrase);

        bool is_wanted = !*phrase->contrast || g_hash_table_contains(line->usage->contrasts, phrase->contrast) ||
                         contrast_is_written(line->settings, phrase);
        const char *text = description_phrase(line->setup, line->variant, phrase);
        if (!is_wanted || !*text)
            continue;

        add_item(line, section, text, topic);
        if (g_strcmp0(keys[0], "kind") != 0) /* variants of different kinds are not alike */
            g_array_index(line->items, Item, line->items->len - 1).slot = slot_of(section, keys[0]);
    }
    return has_kind;
}

static void add_kind(Line *line, const char *section, SetupTopic topic)
{
    if (!settings_section(line->settings, section))
        return;

    guint first = line->items->len;
    bool has_phrase = add_phrases(line, section, topic) && line->items->len > first;
    const char *kind = settings_value(line->settings, section, "kind");
    if (has_phrase || !kind)
        return;

    g_autofree char *text = g_strdup_printf("the %s \"%s\"", section, kind);
    Item item = { phrase_unbroken(text), identity_of(line->settings, section, text), topic, false, NULL };
    g_array_insert_val(line->items, first, item);
    g_hash_table_add(line->told, g_strconcat(section, ".kind", NULL));
}

/* Returns the value (const char *, or NULL) that each variant (guint; NULL: all) gives to a key.  Free the array. */
static GPtrArray *values_of(const Samples *samples, const GArray *variants, const Section *section, const char *key)
{
    GPtrArray *values = g_ptr_array_new();
    for (guint i = 0; i < (variants ? variants->len : samples->variants->len); i++) {
        const Ini *settings = settings_of_variant(samples, variants ? g_array_index(variants, guint, i) : i);
        g_ptr_array_add(values, (gpointer)settings_value(settings, section->title, key));
    }
    return values;
}

/* The words of a key suffice for an unnamed section, and for the only workload. */
static bool needs_name(const Ini *settings, const Section *section)
{
    if (!g_str_equal(section->kind, "workload"))
        return section->name != NULL;

    g_autoptr(GPtrArray) sections = settings_sections(settings, "workload");
    return sections->len > 1;
}

/* Two settings are the same item only if their whole values are equal. */
static void add_setting(GArray *items, const Description *setup, guint variant, const char *title, const char *key,
                        const GPtrArray *others)
{
    const Ini *settings = settings_of_variant(setup->samples, variant);
    const Section *section = settings_section(settings, title);
    const char *value = settings_value(settings, title, key);
    g_autofree char *excerpt = value_excerpt(value, others);
    g_autofree char *whole = g_str_equal(excerpt, value) ? value_words(value) : NULL;
    g_autofree char *words = description_setting(setup, settings, section, key, value, whole ? whole : excerpt);

    g_autoptr(GString) text = g_string_new(words);
    if (needs_name(settings, section))
        g_string_append_printf(text, " (%s \"%s\")", section->kind, section->name);
    if (variant_ignores(setup->samples, variant, title, key))
        g_string_append(text, " (no effect)");

    Item item = { phrase_unbroken(text->str), g_strjoin("\n", title, key, value, NULL), TOPIC_COUNT, false,
                  slot_of(title, key) };
    g_array_append_val(items, item);
}

/* True if the variant sets a key in which the variants differ, and which the items so far leave open. */
static bool is_own_key(const Line *line, const Section *section, const Entry *entry)
{
    if (!entry->value || entry->layer != LAYER_VARIANT ||
        !g_hash_table_contains(line->differing, slot_of(section->title, entry->key)))
        return false;

    g_autofree char *prefix = g_strdelimit(g_strdup(section->title), " ", '.');
    g_autofree char *path = g_strconcat(prefix, ".", entry->key, NULL);
    return !g_hash_table_contains(line->told, path);
}

/* Two sentences are the same item only if the values of their keys are equal. */
static void add_sentence(Line *line, const Section *section, const Sentence *sentence)
{
    g_autoptr(GString) keys = g_string_new("");
    GString *identity = g_string_new(section->title);
    FOR_POINTERS (const char, key, sentence->keys) {
        g_string_append_printf(keys, " %s", key);
        g_string_append_printf(identity, "\n%s\n%s", key, section_entry(section, key)->value);
    }

    Item item = { g_strdup(sentence->text), g_string_free(identity, FALSE), TOPIC_COUNT, false,
                  slot_of(section->title, keys->str + 1) };
    g_array_append_val(line->items, item);
}

static void add_section_keys(Line *line, Description *own, const Section *section)
{
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    FOR_ENTRIES (entry, section)
        if (is_own_key(line, section, entry))
            g_ptr_array_add(keys, (gpointer)entry->key);
    if (!keys->len)
        return;

    g_autoptr(GPtrArray) sentences = sentences_take_keys(own, section, keys);
    for (guint i = 0; i < sentences->len; i++)
        add_sentence(line, section, sentences->pdata[i]);

    for (guint i = 0; i < keys->len; i++) {
        g_autoptr(GPtrArray) others = values_of(line->setup->samples, NULL, section, keys->pdata[i]);
        add_setting(line->items, line->setup, line->variant, section->title, keys->pdata[i], others);
    }
}

static void add_differing_keys(Line *line)
{
    g_auto(Description) own = description_of_variant(line->setup, line->variant);
    FOR_SECTIONS (section, line->settings->sections)
        if (!section_role(section->kind) && !g_str_equal(section->kind, "failure"))
            add_section_keys(line, &own, section);
}

/* True for a messaging scenario in which all hosts reach each other directly. */
static bool has_only_hosts(const Samples *samples)
{
    const Entry *kind = settings_entry(settings_shared(samples, NULL), "overlay", "kind");
    return (!kind || g_strcmp0(kind->value, "complete") == 0) && choice_of_models(samples);
}

static GArray *items_of(const Description *setup, const PhraseUsage *usage, GHashTable *differing, guint variant)
{
    GHashTable *told = description_table_new(setup);
    const Ini *settings = settings_of_variant(setup->samples, variant);
    Line line = { setup, usage, differing, variant, settings, g_array_new(FALSE, FALSE, sizeof(Item)), told };
    g_array_set_clear_func(line.items, item_clear);

    g_autofree char *transport = transport_text(setup, variant);
    if (transport)
        g_hash_table_add(told, g_strdup("protocol.over"));

    if (!has_only_hosts(setup->samples))
        add_kind(&line, "overlay", TOPIC_OVERLAY);
    if (exchange_bypasses_overlay(setup->samples, variant))
        add_item(&line, "", "messages go directly, not along the overlay", TOPIC_OVERLAY);
    add_kind(&line, "protocol", TOPIC_PROTOCOL);
    (void)add_phrases(&line, "group", TOPIC_PROTOCOL);
    (void)add_phrases(&line, "network", TOPIC_NETWORK);
    add_differing_keys(&line);
    if (transport)
        add_item(&line, "", transport, TOPIC_PROTOCOL);
    return line.items;
}

static void add_entries(GArray *items, const GPtrArray *entries)
{
    for (guint i = 0; i < entries->len; i++) {
        Item item = { g_strdup(entries->pdata[i]), g_strdup(entries->pdata[i]), TOPIC_COUNT, true, NULL };
        g_array_append_val(items, item);
    }
}

/* ---- all variants ---- */

static bool is_shared(const Description *setup, const Item *item, GHashTable *counts)
{
    return !item->is_entry && GPOINTER_TO_UINT(g_hash_table_lookup(counts, item->identity)) >= setup->variants;
}

static char *join_shared(const Description *setup, const GArray *items, GHashTable *counts, SetupTopic topic)
{
    GString *text = g_string_new("");
    for (guint i = 0; items && i < items->len; i++) {
        const Item *item = &g_array_index(items, Item, i);
        if (item->topic == topic && is_shared(setup, item, counts))
            g_string_append_printf(text, "; %s", item->text);
    }
    return g_string_free(text, FALSE);
}

static bool has_item(const GArray *items, const Item *wanted, bool or_replacement)
{
    for (guint i = 0; items && i < items->len; i++) {
        const Item *item = &g_array_index(items, Item, i);
        if (g_str_equal(item->identity, wanted->identity) ||
            (or_replacement && item->slot && item->slot == wanted->slot))
            return true;
    }
    return false;
}

/* Leaves out the items of `except`, which may be NULL. */
static char *join_own(const Description *setup, const GArray *items, GHashTable *counts, const GArray *except)
{
    GString *text = g_string_new("");
    FOR_ITEMS (const Item, item, items) {
        if (is_shared(setup, item, counts) || has_item(except, item, false))
            continue;

        if (text->len)
            g_string_append(text, item->is_entry ? "\n" : "; ");
        g_string_append(text, item->text);
    }
    return g_string_free(text, FALSE);
}

/* Like settings_differing(), but a caption leaves the failures to setup_caption(). */
static GArray *differing_keys(const Description *setup, const GArray *variants)
{
    GArray *differing = settings_differing(setup->samples, variants);
    for (guint i = differing->len; setup->is_terse && i-- > 0;)
        if (g_str_equal(g_array_index(differing, SettingDifference, i).section->kind, "failure"))
            g_array_remove_index(differing, i);
    return differing;
}

/* Appends to the items of each of these variants (guint) its values of the keys in which they differ. */
static void add_differences(const Description *setup, const GArray *variants, const GPtrArray *all)
{
    g_autoptr(GArray) differing = differing_keys(setup, variants);
    FOR_ITEMS (const SettingDifference, difference, differing) {
        const Section *section = difference->section;
        if (!difference->key)
            continue;

        g_autoptr(GPtrArray) values = values_of(setup->samples, variants, section, difference->key);
        g_autofree char *name = g_strconcat("the ", section->kind, " is named \"", section->name, "\"", NULL);
        for (guint i = 0; i < variants->len; i++) {
            guint variant = g_array_index(variants, guint, i);
            GArray *items = all->pdata[variant];
            if (values->pdata[i] && !difference->is_unmatched) {
                add_setting(items, setup, variant, section->title, difference->key, values);
            } else if (values->pdata[i] && !has_item(items, &(Item){ .identity = name }, false)) {
                Item item = { phrase_unbroken(name), g_strdup(name), TOPIC_COUNT, false, NULL };
                g_array_append_val(items, item);
            }
        }
    }
}

/* Phrases are short, so variants with different settings can have the same line. */
static void tell_apart(const Description *setup, const GPtrArray *all, GHashTable *counts)
{
    g_autoptr(GHashTable) groups =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_array_unref);
    for (guint v = 0; v < all->len; v++) {
        g_autofree char *line = join_own(setup, all->pdata[v], counts, NULL);
        if (!g_hash_table_contains(groups, line))
            g_hash_table_insert(groups, g_strdup(line), g_array_new(FALSE, FALSE, sizeof(guint)));
        g_array_append_val(g_hash_table_lookup(groups, line), v);
    }

    g_autoptr(GList) alike = g_hash_table_get_values(groups);
    for (const GList *group = alike; group; group = group->next)
        add_differences(setup, group->data, all);
}

/* True if `items` differ from `base`, but keep or replace each of its items. */
static bool builds_on(const GArray *items, const GArray *base)
{
    guint kept = 0;
    FOR_ITEMS (const Item, item, base) {
        if (!has_item(items, item, true))
            return false;
        kept += has_item(items, item, false);
    }
    return kept < items->len;
}

/* On the terminal, and in a long list, a variant that resembles an earlier one names only its differences. */
static void refer_to_earlier(const Description *setup, const GPtrArray *all, GHashTable *counts, GPtrArray *lines)
{
    enum { MIN_VARIANTS = 4, MAX_DISTANCE = 8, MIN_SAVING = 25 };
    for (guint v = 1; !setup->is_terse && (setup->is_brief || all->len >= MIN_VARIANTS) && v < all->len; v++) {
        for (guint base = v - MIN(v, MAX_DISTANCE); base < v; base++) {
            if (!builds_on(all->pdata[v], all->pdata[base]))
                continue;

            g_autofree char *name = phrase_unbroken(samples_label(setup->samples, base));
            g_autofree char *differences = join_own(setup, all->pdata[v], counts, all->pdata[base]);
            g_autofree char *text = g_strdup_printf("like \"%s\", but %s", name, differences);
            if (strlen(text) + MIN_SAVING > strlen(lines->pdata[v]))
                continue;

            g_free(lines->pdata[v]);
            lines->pdata[v] = g_steal_pointer(&text);
        }
    }
}

VariantLines variant_lines_new(const Description *setup)
{
    g_autoptr(GArray) differing = differing_keys(setup, NULL);
    g_autoptr(GHashTable) slots = g_hash_table_new(NULL, NULL);
    FOR_ITEMS (const SettingDifference, difference, differing)
        g_hash_table_add(slots, (gpointer)slot_of(difference->section->title, difference->key));

    PhraseUsage usage = phrase_usage_new(setup);
    SectionEntries sections = section_entries_new(setup);
    g_autoptr(GPtrArray) own_failures = failures_of_variants(setup);
    GHashTable *counts = description_table_new(setup);
    g_autoptr(GPtrArray) all = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    for (guint v = 0; v < setup->variants; v++) {
        GArray *items = items_of(setup, &usage, slots, v);
        add_entries(items, sections.own->pdata[v]);
        if (!setup->is_terse)
            add_entries(items, own_failures->pdata[v]);
        g_ptr_array_add(all, items);
        for (guint i = 0; i < items->len; i++)
            count_one(counts, g_strdup(g_array_index(items, Item, i).identity));
    }

    VariantLines lines = { .own = owner_pointers_with(setup->owner, g_free) };
    for (SetupTopic topic = 0; topic < TOPIC_COUNT; topic++)
        lines.shared[topic] =
            owner_take(setup->owner, join_shared(setup, all->len ? all->pdata[0] : NULL, counts, topic));

    tell_apart(setup, all, counts);
    bool has_lines = all->len > 1 && (differing->len || !setup->is_terse);
    for (guint v = 0; has_lines && v < all->len; v++)
        g_ptr_array_add(lines.own, join_own(setup, all->pdata[v], counts, NULL));

    refer_to_earlier(setup, all, counts, lines.own);
    unchanged_lines_fill(setup, differing, lines.own);
    return lines;
}
