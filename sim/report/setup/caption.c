/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of the set-up that a caption needs: what fails, and the deadline. */
#include <string.h>

#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/setup/setup_private.h"
#include "report/stored/sweep_scope.h"
#include "scenario/look.h"

enum {
    MAX_SHARED = 4,    /* further failures of all variants are only counted */
    MAX_DIFFERING = 2, /* more failures of only some variants are given as ranges */
    MAX_NAMED = 3,     /* more variants with such a failure are only counted */
    MAX_CASES = 6,     /* further cases are only counted */
};

typedef struct {
    guint place;       /* of the variant among the rows of a sweep point */
    const char *title; /* of the section */
} FailureOfVariant;

typedef struct {
    const char *sentence; /* interned */
    FailureOfVariant first;
    GPtrArray *variants; /* their labels (const char *) */
    GPtrArray *keys;     /* in which they differ although the sentence is the same, in quotation marks (char *) */
} CaptionFailure;

/* The name of a failure does not matter, but a variant can have two equal ones. */
static CaptionFailure *find_or_add(Owner *owner, GArray *distinct, FailureOfVariant own, const char *label,
                                   const char *sentence)
{
    FOR_ITEMS (CaptionFailure, failure, distinct)
        if (g_str_equal(failure->sentence, sentence) && !g_ptr_array_find(failure->variants, label, NULL))
            return failure;

    CaptionFailure failure = { g_intern_string(sentence), own, owner_pointers(owner),
                               owner_pointers_with(owner, g_free) };
    g_array_append_val(distinct, failure);
    return &g_array_index(distinct, CaptionFailure, distinct->len - 1);
}

static bool has_effect(const Description *setup, guint row, const char *title, const char *key)
{
    return settings_entry(description_settings(setup, row), title, key) &&
           !variant_ignores(setup->samples, description_row(setup, row)->variant, title, key);
}

/* Compares two failures at the sweep point that begins with the row `start`. */
static void add_differing_keys(GPtrArray *keys, const Description *setup, guint start, FailureOfVariant a,
                               FailureOfVariant b)
{
    const Ini *first = description_settings(setup, start + a.place);
    const Ini *second = description_settings(setup, start + b.place);
    const Section *of_first = settings_section(first, a.title);
    const Section *of_second = settings_section(second, b.title);
    if (!of_first || !of_second)
        return;

    g_autoptr(GArray) differences = section_differences(first, of_first, second, of_second);
    FOR_ITEMS (const SettingDifference, found, differences)
        if (has_effect(setup, start + a.place, a.title, found->key) ||
            has_effect(setup, start + b.place, b.title, found->key))
            texts_add_once(keys, g_strdup_printf("\"%s\"", found->key));
}

/* A sentence leaves out some keys, so failures with the same one can still differ. */
static void include(GArray *distinct, const Description *setup, FailureOfVariant own, const char *sentence)
{
    const char *label = samples_label(setup->samples, description_row(setup, own.place)->variant);
    CaptionFailure *failure = find_or_add(setup->owner, distinct, own, label, sentence);
    for (guint start = 0; failure->variants->len && start < setup->rows->len; start += setup->variants)
        add_differing_keys(failure->keys, setup, start, failure->first, own);

    g_ptr_array_add(failure->variants, (gpointer)label);
}

/* Returns each distinct CaptionFailure. */
static GArray *failures_of(const Description *setup)
{
    GArray *distinct = g_array_new(FALSE, FALSE, sizeof(CaptionFailure));

    for (guint place = 0; place < setup->variants; place++) {
        g_auto(Description) own = description_of_variant(setup, place);
        FOR_SECTIONS (section, own.sections) {
            g_autofree char *sentence = failure_sentence(&own, section);
            if (sentence)
                include(distinct, setup, (FailureOfVariant){ place, section->title }, sentence);
        }
    }
    return distinct;
}

static void add_failure(Description *setup, const CaptionFailure *failure)
{
    phrase_value(setup, "; ", failure->sentence);
    g_autofree char *keys = layout_list(failure->keys);
    if (failure->variants->len == setup->variants) {
        if (*keys)
            g_string_append_printf(setup->text, " (the variants differ in %s)", keys);
        return;
    }

    g_autofree char *list = layout_list(failure->variants);
    g_autofree char *names = table_clean(list);
    if (failure->variants->len <= MAX_NAMED)
        g_string_append_printf(setup->text, " (in %s", names);
    else
        g_string_append_printf(setup->text, " (in %u of the variants", failure->variants->len);
    g_string_append_printf(setup->text, "%s%s)", *keys ? ", which differ in " : "", keys);
}

static void add_further(Description *setup, guint count)
{
    phrase_count(setup, "; and ", (Range){ count, count }, "further failure");
}

static bool is_in_all(const Description *setup, const GArray *distinct, const char *sentence)
{
    FOR_ITEMS (const CaptionFailure, failure, distinct)
        if (failure->variants->len == setup->variants && g_str_equal(failure->sentence, sentence))
            return true;
    return false;
}

static const Ini *variant_settings(const Description *setup, guint place)
{
    return settings_of_variant(setup->samples, description_row(setup, place)->variant);
}

static bool is_set(const Section *section, const char *key)
{
    const Entry *entry = section_entry(section, key);
    return entry && g_strcmp0(entry->value, "off") != 0;
}

/* True if one sentence can be right for a failure of two variants: they have the same kind, and set the same keys. */
static bool have_same_form(const Description *setup, const char *title, guint a, guint b)
{
    const Section *of_a = settings_section(variant_settings(setup, a), title);
    const Section *of_b = settings_section(variant_settings(setup, b), title);
    if (!of_a || !of_b)
        return false;

    g_autoptr(GArray) differences =
        section_differences(variant_settings(setup, a), of_a, variant_settings(setup, b), of_b);
    FOR_ITEMS (const SettingDifference, difference, differences)
        if (g_str_equal(difference->key, "kind") || !is_set(of_a, difference->key) || !is_set(of_b, difference->key))
            return false;
    return true;
}

/* Returns the distinct sentences (char *) of a section, each for all variants in which it has the same form. */
static GPtrArray *merged_sentences(const Description *setup, const char *title)
{
    GPtrArray *sentences = g_ptr_array_new_with_free_func(g_free);
    g_autofree bool *is_taken = g_new0(bool, setup->variants);
    for (guint first = 0; first < setup->variants; first++) {
        const Section *section = settings_section(variant_settings(setup, first), title);
        if (is_taken[first] || !section)
            continue;

        g_autoptr(GArray) places = g_array_new(FALSE, FALSE, sizeof(guint));
        for (guint place = first; place < setup->variants; place++) {
            if (!is_taken[place] && have_same_form(setup, title, first, place)) {
                is_taken[place] = true;
                g_array_append_val(places, place);
            }
        }

        g_auto(Description) alike = description_of_variants(setup, places);
        alike.is_terse = true;
        char *sentence = failure_sentence(&alike, section);
        if (sentence)
            texts_add_once(sentences, sentence);
    }
    return sentences;
}

/* Describes each section of a failure for several variants at once, as in "10-30 % of the nodes crash". */
static void add_differing(Description *setup, const GArray *distinct)
{
    g_autoptr(GHashTable) titles = g_hash_table_new(g_str_hash, g_str_equal);
    guint count = 0;
    for (guint place = 0; place < setup->variants; place++) {
        FOR_SECTIONS_OF (section, variant_settings(setup, place), "failure") {
            if (!g_hash_table_add(titles, (gpointer)section->title))
                continue;

            g_autoptr(GPtrArray) sentences = merged_sentences(setup, section->title);
            for (guint s = 0, before = count; s < sentences->len; s++) {
                const char *words = !count ? "; depending on the variant, " : count > before ? "; or " : "; ";
                if (!is_in_all(setup, distinct, sentences->pdata[s]) && count++ < MAX_SHARED)
                    phrase_value(setup, words, sentences->pdata[s]);
            }
        }
    }
    if (count > MAX_SHARED)
        add_further(setup, count - MAX_SHARED);
}

static void add_failures(Description *setup)
{
    g_autoptr(GArray) distinct = failures_of(setup);
    guint differing = 0;
    for (guint i = 0; i < distinct->len; i++)
        differing += g_array_index(distinct, CaptionFailure, i).variants->len < setup->variants;

    guint shared = 0;
    FOR_ITEMS (const CaptionFailure, failure, distinct) {
        bool is_shared = failure->variants->len == setup->variants;
        shared += is_shared;
        if (is_shared ? shared <= MAX_SHARED : differing <= MAX_DIFFERING)
            add_failure(setup, failure);
    }

    if (shared > MAX_SHARED)
        add_further(setup, shared - MAX_SHARED);
    if (differing > MAX_DIFFERING)
        add_differing(setup, distinct);
    if (!distinct->len)
        g_string_append(setup->text, "; no node fails");
}

/* False if a row has a model of loss, such as gilbert-elliott. */
static bool losses_are_shares(const Description *setup)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const char *text = settings_value(description_settings(setup, i), "network", "loss");
        if (text && !look_value(text, &(double){ 0 }, &(Unit){ UNIT_NONE }))
            return false;
    }
    return true;
}

static void add_loss(Description *setup)
{
    KeyValues loss = description_values(setup, "network", "loss");
    bool are_shares = losses_are_shares(setup);
    if (!loss.text || (are_shares && loss.percent.max == 0))
        return;

    gsize start = setup->text->len;
    if (!are_shares || !loss.base) /* the common value would hide how far a variant changes it */
        phrase_amount(setup, "; loss ", "network", "loss");
    if (setup->text->len > start)
        return;

    char most[G_ASCII_DTOSTR_BUF_SIZE];
    if (are_shares)
        g_string_append_printf(setup->text, "; loss up to %s" NO_BREAK "%%",
                               g_ascii_formatd(most, sizeof most, "%.6g", loss.percent.max));
    else
        phrase_key(setup, "; loss ", "network", "loss");
}

static void add_conditions(Description *setup)
{
    add_loss(setup);
    add_failures(setup);
    phrase_key(setup, "; deadline ", "scenario", "deadline");
}

/* The failures of the cases do not happen together, so each case gets a sentence. */
static void add_cases(Description *setup, const SweepKey *cases)
{
    guint shown = 0;
    g_autoptr(GPtrArray) rows = description_rows_by_case(setup, cases);
    for (guint i = 0; i < cases->count; i++) {
        g_auto(Description) own = description_of_case(setup, rows->pdata[i]);
        if (!own.rows->len || ++shown > MAX_CASES)
            continue;

        add_conditions(&own);
        own.is_brief = true;
        setup_add_case_keys(&own);
        phrase_value(setup, ". Case \"", cases->values[i].text);
        g_string_append_printf(setup->text, "\": %s", own.text->str + strlen("; "));
    }
    if (shown > MAX_CASES)
        g_string_append_printf(setup->text, ". The set-up describes all %u cases", shown);
}

char *setup_caption(const Samples *samples, const GArray *variants, const GArray *points)
{
    g_auto(Description) setup = description_new(samples, variants, points);
    if (sweep_cases(samples))
        add_cases(&setup, sweep_cases(samples));
    else
        add_conditions(&setup);

    /* Each phrase follows a separator of two characters. */
    char *text = g_strconcat(setup.text->str + strlen("; "), ".", NULL);
    *text = g_ascii_toupper(*text);
    return text;
}
